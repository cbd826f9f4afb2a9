/* Whether this node's key signed what its sign log lacks, and whether another
 * process has the key. SPEC wire 5.6, consensus 16.
 *
 * Two processes with one key never have a connection to each other. So every
 * validator sends back what one of them calls, by all connections it has with
 * that key. The answer is signed over the caller's name: nobody can make it
 * but a process that has the key and lives. */
#include "node/state.h"

#include "node/driver/sign_recovery.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "net/codec.h"
#include "node/driver/drive.h"
#include "node/epoch/transition.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ALIVE_DOMAIN "bcai-gov/alive/1"
/* A process that lost its connection to the other one has it back by then. */
#define CALL_MS 30000u

void sign_recovery_init(struct node *n)
{
	struct writer w;

	n->recall.began_ms = clock_mono_ms();
	random_bytes(n->recall.instance, INSTANCE_BYTES);
	writer_init(&w, n->recall.instance, INSTANCE_BYTES);
	write_u64(&w, clock_wall_ms());
}

/* voter u32 || instance 16 || epoch u32 || view u64 */
struct bytes sign_recovery_question(const struct node *n, struct arena *a,
				    const struct certificate_request *request)
{
	uint8_t *data = arena_alloc(a, CALL_BYTES_MAX);
	struct writer w;

	assert(data);
	writer_init(&w, data, CALL_BYTES_MAX);
	write_u32(&w, n->me);
	write_bytes(&w, n->recall.instance, INSTANCE_BYTES);
	write_u32(&w, request->epoch);
	write_u64(&w, request->view);
	assert(!w.bad);
	return (struct bytes){data, w.size};
}

/* An answer may come when the next epoch has begun and the question was asked
 * again there, and one that says "nothing" names no epoch by itself. Those of
 * epoch 0 are as they always were; no record begins with a zero. */
struct bytes sign_recovery_records(const struct node *n, struct arena *a,
				   struct bytes records)
{
	struct writer w;
	uint8_t *data;

	if (n->voters.epoch == 0)
		return records;
	data = arena_alloc(a, 4 + records.size);
	assert(data);
	writer_init(&w, data, 4 + records.size);
	write_u32(&w, n->voters.epoch);
	write_bytes(&w, records.data, records.size);
	return (struct bytes){data, w.size};
}

static uint32_t take_epoch(struct bytes *records)
{
	uint32_t epoch;
	struct reader r;

	if (records->size < 4 || records->data[0] != 0)
		return 0;
	reader_init(&r, records->data, 4);
	epoch = read_u32(&r);
	records->data += 4;
	records->size -= 4;
	return epoch;
}

/* --- For others --- */

static void pass_back(struct node *n, const struct public_key *peer,
		      const struct key_call *call)
{
	(void)net_send_links(n->net, peer, call->kind,
			     (struct bytes){call->body, call->size});
}

static void keep_call(struct node *n, const struct public_key *peer,
		      uint32_t voter, uint8_t kind, struct bytes body)
{
	struct key_call *call = &n->recall.calls[voter][kind == WIRE_ALIVE];

	assert(body.size <= CALL_BYTES_MAX);
	call->heard_ms = clock_mono_ms();
	call->kind = kind;
	call->size = body.size;
	memcpy(call->body, body.data, body.size);
	pass_back(n, peer, call);
}

/* Perhaps the other one, which took the connection over. */
static void pass_back_kept(struct node *n, const struct public_key *peer,
			   uint32_t voter)
{
	for (int i = 0; i < 2; i++) {
		const struct key_call *call = &n->recall.calls[voter][i];

		if (call->heard_ms &&
		    clock_mono_ms() < call->heard_ms + CALL_MS)
			pass_back(n, peer, call);
	}
}

void sign_recovery_turn(struct node *n, const struct electorate *old)
{
	const size_t size = sizeof(n->recall.calls);
	struct key_call(*calls)[2] = mem_copy(n->recall.calls, size);

	memset(n->recall.calls, 0, size);
	for (uint32_t i = 0; i < n->voters.count; i++) {
		int was = electorate_find(old, &n->voters.voters[i].key);

		if (was >= 0)
			memcpy(n->recall.calls[i], calls[was],
			       sizeof(calls[was]));
	}
	free(calls);
}

void sign_recovery_on_peer(struct node *n, const struct public_key *peer)
{
	struct consensus_event ev = {.kind = CONSENSUS_PEER};
	int voter = electorate_find(&n->voters, peer);

	if (voter < 0)
		return;
	pass_back_kept(n, peer, (uint32_t)voter);
	ev.from = (uint32_t)voter;
	ev.mute = !net_peer_recalls(n->net, peer);
	drive_event(n, &ev);
}

/* --- With one's own key --- */

static void alive_digest(struct hash *out, const struct node *n,
			 const uint8_t instance[INSTANCE_BYTES])
{
	struct hasher h;

	hasher_init(&h, ALIVE_DOMAIN);
	hasher_add(&h, n->genesis_hash.b, HASH_BYTES);
	hasher_add(&h, instance, INSTANCE_BYTES);
	hasher_final(&h, out);
}

/* Does the other one stop, and not this one? It calls when it starts; but what
 * it called may come late, when this one has just started. Then the name tells
 * who is older. */
static bool is_senior(const struct node *n,
		      const uint8_t instance[INSTANCE_BYTES])
{
	int order = memcmp(n->recall.instance, instance, INSTANCE_BYTES);

	return order < 0 ||
	       (order > 0 && clock_mono_ms() > n->recall.began_ms + CALL_MS);
}

/* Somebody starts with this node's key, and knows itself by that index. */
static void answer_call(struct node *n, const struct public_key *peer,
			uint32_t voter, const uint8_t instance[INSTANCE_BYTES])
{
	uint8_t body[CALL_BYTES_MAX];
	struct signature signature;
	struct hash digest;
	struct writer w;

	if (!is_senior(n, instance))
		return;
	if (lasting_is_due(&n->recall.second_process, clock_mono_ms()))
		log_warn(NODE, "another process starts with this node's key; "
			       "it is told that the key is in use");
	alive_digest(&digest, n, instance);
	sign_message(&signature, n->key, digest.b, HASH_BYTES);
	writer_init(&w, body, sizeof(body));
	write_u32(&w, voter);
	write_bytes(&w, instance, INSTANCE_BYTES);
	write_bytes(&w, signature.b, SIGNATURE_BYTES);
	assert(!w.bad);
	(void)net_send_links(n->net, peer, WIRE_ALIVE,
			     (struct bytes){body, w.size});
}

void sign_recovery_on_question(struct node *n, const struct public_key *peer,
			       struct bytes body)
{
	struct consensus_event ev = {.kind = CONSENSUS_RECALL};
	uint8_t instance[INSTANCE_BYTES];
	struct public_key caller;
	struct reader r;
	uint32_t voter;
	bool early;
	int now;

	reader_init(&r, body.data, body.size);
	voter = read_u32(&r);
	read_copy(&r, instance, INSTANCE_BYTES);
	ev.request.epoch = read_u32(&r);
	ev.request.view = read_u64(&r);
	if (!reader_done(&r)) {
		net_peer_penalise(n->net, peer, 20, "a malformed recall");
		return;
	}
	if (!epoch_key(n, ev.request.epoch, voter, &caller))
		return;
	if (public_key_equal(&caller, secret_key_public(n->key))) {
		answer_call(n, peer, voter, instance);
		return;
	}
	if (!public_key_equal(&caller, peer))
		return;
	transition_tell(n, peer, ev.request.epoch);
	early = epoch_keeps(n, ev.request.epoch, peer, WIRE_RECALL, body);
	now = electorate_find(&n->voters, peer);
	if (now < 0)
		return;
	keep_call(n, peer, (uint32_t)now, WIRE_RECALL, body);
	ev.from = (uint32_t)now;
	if (early)
		return;
	late_votes_check_voter(n, ev.from);
	drive_event(n, &ev);
}

void sign_recovery_on_alive(struct node *n, const struct public_key *peer,
			    struct bytes body)
{
	uint8_t instance[INSTANCE_BYTES];
	struct signature signature;
	struct hash digest;
	struct reader r;
	int voter;

	reader_init(&r, body.data, body.size);
	(void)read_u32(&r); /* The signature tells whose it is in any epoch. */
	read_copy(&r, instance, INSTANCE_BYTES);
	read_copy(&r, signature.b, SIGNATURE_BYTES);
	if (!reader_done(&r)) {
		net_peer_penalise(n->net, peer, 20, "a malformed answer");
		return;
	}
	alive_digest(&digest, n, instance);
	if (sign_verify(secret_key_public(n->key), digest.b, HASH_BYTES,
			&signature)) {
		if (memcmp(instance, n->recall.instance, INSTANCE_BYTES) == 0)
			node_fail(n, ERR_KEY_ELSEWHERE, NODE_KEY_ELSEWHERE);
		return;
	}
	voter = electorate_find(&n->voters, peer);
	if (voter >= 0 && sign_verify(peer, digest.b, HASH_BYTES, &signature))
		keep_call(n, peer, (uint32_t)voter, WIRE_ALIVE, body);
}

/* --- What others hold --- */

void sign_recovery_on_records(struct node *n, const struct public_key *peer,
			      struct bytes body)
{
	struct consensus_event ev = {.kind = CONSENSUS_RECORDS};
	struct consensus_status c;

	ev.from = (uint32_t)electorate_find(&n->voters, peer);
	if (take_epoch(&body) != n->voters.epoch ||
	    !consensus_wants_records(n->consensus))
		return;
	ev.records = body;
	consensus_status(n->consensus, &c);
	if (!voter_set_has(&c.untold, ev.from))
		return; /* It has told: by its other connection. */
	if (consensus_records_verify(body, n->me, &n->voters, &n->genesis_hash,
				     drive_verify, n) == ERR_OK)
		drive_event(n, &ev);
	else
		net_peer_penalise(n->net, peer, 100,
				  "records that do not hold");
}

/* --- For people --- */

/* "validators 0, 2" */
static void name_untold(const struct node *n, const struct voter_set *who,
			char *out, size_t size)
{
	size_t used = 0;

	out[0] = '\0';
	for (uint32_t i = 0; i < n->voters.count && used + 16 < size; i++) {
		if (voter_set_has(who, i))
			used += (size_t)snprintf(
				out + used, size - used, "%s%u",
				used ? ", " : "validators ", i);
	}
}

bool sign_recovery_waits(const struct node *n, char out[ERR_TEXT_BYTES])
{
	struct consensus_status c;
	char who[96];

	consensus_status(n->consensus, &c);
	name_untold(n, &c.untold, who, sizeof(who));
	if (c.log_is_old)
		snprintf(out, ERR_TEXT_BYTES,
			 "keys/sign.log lacks what this key signed, as after "
			 "a restored backup; it signs by itself when the "
			 "others have told that. Not yet: %s",
			 who);
	else if (c.recalling)
		snprintf(out, ERR_TEXT_BYTES,
			 "it signs as soon as a quorum has told what this key "
			 "signed before. Not yet: %s",
			 who);
	return c.log_is_old || c.recalling;
}

void sign_recovery_watch(struct node *n)
{
	char waits[ERR_TEXT_BYTES];
	struct consensus_status c;

	if (!n->recall.log_is_old && !consensus_wants_records(n->consensus))
		return;
	consensus_status(n->consensus, &c);
	if (c.log_is_old == n->recall.log_is_old)
		return;
	n->recall.log_is_old = c.log_is_old;
	if (sign_recovery_waits(n, waits) && c.log_is_old)
		log_warn(NODE, "NOT SIGNING: %s", waits);
	else
		log_info(NODE, "it is known what this key signed: signing "
			       "again");
}
