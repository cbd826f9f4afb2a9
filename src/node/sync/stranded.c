/* Verification of the heights of peers that have pruned the next block, and the
 * diagnosis of a stranded node. */
#include "node/state.h"

#include "node/sync/stranded.h"
#include "base/clock.h"
#include "base/log.h"
#include "ledger/epochs.h"
#include "ledger/snapshot.h"
#include "net/codec.h"
#include "net/inflow.h"
#include "node/commit/commit.h"

#include <inttypes.h>

/* The timeout of a request, and the minimum interval between peers. */
#define REQUEST_MS 1500u
/* Epoch proofs verified per response, which bounds the event loop's work. */
#define PROOFS_MAX 4u
/* Time for a peer that has the next block to connect or to respond. The first
 * applies if validators report the pruning, the second if other peers do, and
 * the third if some peers claim the block but do not send it. */
#define CONFIRMED_MS   3000u
#define UNCONFIRMED_MS 8000u
#define SILENT_MS      30000u

/* --- Proof of the network's height --- */

static void send_request(struct node *n, enum snapshot_topic topic,
			 uint64_t number)
{
	struct stranded_state *s = &n->stranded;
	uint8_t raw[SNAPSHOT_QUESTION_BYTES];
	struct writer w;

	s->request = (struct snapshot_question){(uint8_t)topic, number, 0};
	s->is_pending = true;
	s->sent_ms = clock_mono_ms();
	transfer_timer_start(&s->timer, net_inflow(n->net, &s->peer),
			     REQUEST_MS, SNAPSHOT_CHUNK_BYTES_MAX);
	writer_init(&w, raw, sizeof(raw));
	snapshot_question_write(&w, &s->request);
	if (net_send(n->net, &s->peer, wire_kind_class(WIRE_SNAPSHOT_REQUEST),
		     WIRE_SNAPSHOT_REQUEST, raw, w.size) != ERR_OK)
		log_debug(NET, "failed to request a checkpoint certificate");
}

/* From now on, only the height that the peer has proven counts. */
static void end_request(struct node *n)
{
	struct stranded_state *s = &n->stranded;

	s->is_pending = false;
	claims_discount(n->stranded.claims, &s->peer);
}

/* Returns true if it has sent a further request. */
static bool take_offer(struct node *n, struct reader *response)
{
	struct stranded_state *s = &n->stranded;
	const struct bytes raw =
		read_blob(response, CHECKPOINT_CERTIFICATE_BYTES_MAX);
	struct checkpoint_certificate c;
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	checkpoint_certificate_read(&r, &c);
	if (!reader_done(&r) || c.checkpoint.height <= s->proven)
		return false;
	if (c.checkpoint.epoch > s->voters.epoch) {
		send_request(n, SNAPSHOT_EPOCHS, s->voters.epoch + 1);
		return true;
	}
	if (checkpoint_certificate_verify(&c, &s->voters, &n->genesis_hash,
					  epochs_check_signature,
					  NULL) == ERR_OK)
		s->proven = c.checkpoint.height;
	return false;
}

/* Returns true if it has sent a further request. */
static bool take_epochs(struct node *n, struct reader *response)
{
	struct stranded_state *s = &n->stranded;
	uint64_t end_height;

	for (uint32_t i = 0; i < PROOFS_MAX && reader_left(response) > 0; i++) {
		if (epochs_step(&s->voters, &end_height,
				read_blob(response, reader_left(response)),
				&n->genesis_hash) != ERR_OK)
			return false;
		if (end_height > s->proven)
			s->proven = end_height;
	}
	send_request(n, SNAPSHOT_OFFER, 0);
	return true;
}

void stranded_on_response(struct node *n, const struct public_key *peer,
			  struct bytes body)
{
	const struct stranded_state *s = &n->stranded;
	struct snapshot_question q;
	struct reader r;

	reader_init(&r, body.data, body.size);
	snapshot_question_read(&r, &q);
	if (!s->is_pending || !public_key_equal(peer, &s->peer) || r.bad ||
	    q.topic != s->request.topic || q.number != s->request.number)
		return;
	if (read_u8(&r) != SNAPSHOT_HERE || reader_left(&r) == 0 ||
	    !(q.topic == SNAPSHOT_OFFER ? take_offer(n, &r)
					: take_epochs(n, &r)))
		end_request(n);
}

static void request_proof(struct node *n, uint64_t height, uint64_t now_ms)
{
	struct stranded_state *s = &n->stranded;
	const struct public_key *peer;

	if (now_ms < s->sent_ms + REQUEST_MS)
		return;
	if (s->is_pending && s->request.topic == SNAPSHOT_EPOCHS &&
	    !sync_is_overdue(n, &s->timer, &s->peer))
		return;
	if (s->is_pending)
		end_request(n);
	peer = claims_pick_pruned(n->stranded.claims, height);
	if (!peer)
		return;
	if (s->voters.count == 0 || s->voters.epoch < n->voters.epoch)
		s->voters = n->voters;
	s->peer = *peer;
	send_request(n, SNAPSHOT_OFFER, 0);
}

/* Certificates of a history that a rollback has abandoned remain valid, and any
 * peer can replay them. They must not keep a quorum from voting. */
uint64_t stranded_proven(const struct node *n)
{
	uint64_t weight = claims_weight(n->stranded.claims);

	if (node_is_validator(n) && !recovery_holds(n))
		weight += n->voters.voters[n->me].weight;
	return weight < electorate_quorum(&n->voters) ? n->stranded.proven : 0;
}

/* --- Diagnosis --- */

/* A height that the network has certainly reached. */
static uint64_t verified_height(const struct node *n)
{
	const uint64_t believed = claims_believed(n->stranded.claims);
	const uint64_t proven = sync_proven(n);

	return believed > proven ? believed : proven;
}

bool sync_is_stranded(const struct node *n)
{
	return n->stranded.is_stranded;
}

void sync_why_stranded(const struct node *n, struct err_text *text)
{
	const uint64_t height = commit_durable_height(n);
	const bool is_archive =
		n->config->keep_ms == 0 && height > commit_base(n);

	err_set(text, ERR_PRUNED,
		"peers are at height %" PRIu64
		" but no longer serve block %" PRIu64
		"; add a peer that stores it, or %s",
		verified_height(n), height + 1,
		is_archive ? "follow \"A stranded archive node\" in "
			     "doc/operations/disk.md; keep db, which may be "
			     "the only copy of the older blocks"
			   : "stop this node and run \"bcai-gov db wipe\" to "
			     "start from a state snapshot; it keeps the old "
			     "blocks");
}

static uint64_t patience_ms(const struct node *n, enum claims_source source,
			    uint64_t height)
{
	if (source != CLAIMS_PRUNED)
		return SILENT_MS;
	return claims_believed(n->stranded.claims) > height ? CONFIRMED_MS
							    : UNCONFIRMED_MS;
}

void stranded_init(struct node *n, struct claims *claims)
{
	n->stranded.claims = claims;
	n->stranded.available_ms = clock_mono_ms();
}

/* Uses the durable height, because a block may be finalised here and still lack
 * its batches. */
void stranded_tick(struct node *n)
{
	const uint64_t now = clock_mono_ms(), height = commit_durable_height(n);
	struct stranded_state *s = &n->stranded;
	const enum claims_source source =
		claims_source(n->stranded.claims, height, now);
	const uint64_t patience = patience_ms(n, source, height);
	struct err_text why;

	request_proof(n, height, now);
	if (source == CLAIMS_NOT_PRUNED || verified_height(n) <= height)
		s->available_ms = now;
	s->is_stranded = now >= s->available_ms + patience &&
			 now >= n->commit.applied_ms + patience;
	if (s->is_stranded && lasting_is_due(&s->warning, now)) {
		sync_why_stranded(n, &why);
		log_warn(NODE, "cannot catch up: %s", why.text);
	} else if (n->commit.applied_ms + CONFIRMED_MS > now &&
		   lasting_is_over(&s->warning)) {
		log_info(NODE, "block sync has resumed");
	}
}
