/* The network side of signing-history recovery, and detection of a second
 * process with the same key (SPEC wire 5.6, consensus 16).
 *
 * Two processes with one key are never connected to each other. So every
 * validator echoes a RECALL or ALIVE message (a "call") on all connections that
 * it has with that key. The ALIVE response signs the caller's instance id, so
 * only a running process that has the key can produce it. */
#include "node/state.h"

#include "node/driver/sign_recovery.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "net/codec.h"
#include "node/driver/drive.h"
#include "node/epoch/transition.h"
#include "node/monitor/peer_reports.h"

#include <stdlib.h>
#include <string.h>

#define ALIVE_DOMAIN "bcai-gov/alive/1"
/* How long calls are kept: enough for a process to regain a connection that the
 * other process took over. */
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

/* Prefix a response with its epoch. A response can arrive after the request was
 * repeated in the next epoch, and an empty response would not identify its
 * epoch. Epoch 0 has no prefix, for compatibility. The prefix is unambiguous
 * because no record starts with a zero byte. */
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

/* --- Echoing other validators' calls --- */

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

/* Echo recent calls on a new connection, which may be a second process. */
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
	drive_event(n, &ev);
}

/* --- Calls with this node's key --- */

static void alive_digest(struct hash *out, const struct node *n,
			 const uint8_t instance[INSTANCE_BYTES])
{
	struct hasher h;

	hasher_init(&h, ALIVE_DOMAIN);
	hasher_add(&h, n->genesis_hash.b, HASH_BYTES);
	hasher_add(&h, instance, INSTANCE_BYTES);
	hasher_final(&h, out);
}

/* True if the other process must stop and this process continues. A process
 * calls when it starts, but an old call can arrive just after this process has
 * started. In that period the instance ids decide which is older. */
static bool is_senior(const struct node *n,
		      const uint8_t instance[INSTANCE_BYTES])
{
	int order = memcmp(n->recall.instance, instance, INSTANCE_BYTES);

	return order < 0 ||
	       (order > 0 && clock_mono_ms() > n->recall.began_ms + CALL_MS);
}

/* Respond to a process that is starting with this node's key and uses the
 * validator index `voter`. */
static void answer_call(struct node *n, const struct public_key *peer,
			uint32_t voter, const uint8_t instance[INSTANCE_BYTES])
{
	if (!is_senior(n, instance))
		return;
	if (lasting_is_due(&n->recall.second_process, clock_mono_ms()))
		log_warn(NODE, "another process is starting with this node's "
			       "key; notifying it that the key is in use");
	n->recall.alive.is_pending = true;
	n->recall.alive.peer = *peer;
	n->recall.alive.voter = voter;
	memcpy(n->recall.alive.instance, instance, INSTANCE_BYTES);
	sign_recovery_on_signature(n);
}

void sign_recovery_on_signature(struct node *n)
{
	const uint8_t *instance = n->recall.alive.instance;
	uint8_t body[CALL_BYTES_MAX];
	struct signature signature;
	struct hash digest;
	struct writer w;

	if (!n->recall.alive.is_pending)
		return;
	alive_digest(&digest, n, instance);
	if (!signer_sign(n->signer, &signature, SIGNER_NOTICE,
			 (struct bytes){digest.b, HASH_BYTES}))
		return;
	n->recall.alive.is_pending = false;
	writer_init(&w, body, sizeof(body));
	write_u32(&w, n->recall.alive.voter);
	write_bytes(&w, instance, INSTANCE_BYTES);
	write_bytes(&w, signature.b, SIGNATURE_BYTES);
	assert(!w.bad);
	(void)net_send_links(n->net, &n->recall.alive.peer, WIRE_ALIVE,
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
		net_peer_penalise(n->net, peer, 20,
				  "sent a malformed signing-history request");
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
	(void)read_u32(&r); /* The signature identifies the key in any epoch. */
	read_copy(&r, instance, INSTANCE_BYTES);
	read_copy(&r, signature.b, SIGNATURE_BYTES);
	if (!reader_done(&r)) {
		net_peer_penalise(n->net, peer, 20,
				  "sent a malformed key-in-use notice");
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

/* --- Records from peers --- */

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
		return; /* Already responded on its other connection. */
	if (recovery_ignores(n, peer) &&
	    ((consensus_records_are_ahead(n->consensus, body) &&
	      !peer_reports_of(n, peer).report.has_all_blocks) ||
	     net_peer_height(n->net, peer) > commit_final_height(n)))
		return;
	if (consensus_records_verify(body, n->me, &n->voters, &n->genesis_hash,
				     drive_verify, n) == ERR_OK)
		drive_event(n, &ev);
	else
		net_peer_penalise(n->net, peer, 100,
				  "sent invalid signing-history records");
}
