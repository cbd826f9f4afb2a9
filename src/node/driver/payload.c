/* Payloads: building one, judging one, fetching what is missing.
 *
 * A payload is good when every batch it lists is held: checked, and written
 * to the store or the sign log before the vote's record is (SPEC consensus 3).
 */
#include "node/state.h"

#include "node/driver/payload.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "net/codec.h"
#include "net/inflow.h"
#include "node/commit/commit.h"
#include "node/driver/bandwidth.h"
#include "node/driver/clocks.h"
#include "node/driver/drive.h"
#include "node/driver/evidence.h"
#include "node/epoch/upgrade.h"
#include "node/mempool/seal.h"
#include "node/pruning/pruning.h"
#include "node/sync/sync.h"

#include <stdlib.h>
#include <string.h>

/* Ask again for what did not come within this time. */
#define ASK_AGAIN_MS  150
#define GROWING_WAITS 4u

static const struct public_key *peer_for(struct node *n, uint32_t preferred,
					 uint32_t attempt)
{
	uint32_t i =
		attempt == 0 && preferred < n->voters.count
			? preferred
			: (preferred == CONSENSUS_OBSERVER ? 0 : preferred) +
				  attempt;

	for (uint32_t tried = 0; tried < n->voters.count; tried++, i++) {
		const struct voter *v = &n->voters.voters[i % n->voters.count];

		if (i % n->voters.count != n->me &&
		    net_peer_is_up(n->net, &v->key))
			return &v->key;
	}
	return NULL;
}

static void ask_peer(struct node *n, const struct public_key *peer,
		     uint8_t kind, struct bytes body)
{
	if (peer && net_send(n->net, peer, wire_kind_class(kind), kind,
			     body.data, body.size) != ERR_OK)
		log_debug(NODE, "failed to send a %s message",
			  wire_kind_name(kind));
}

void payload_request_block(struct node *n, const struct hash *digest,
			   uint32_t from)
{
	const struct wire_block_request m = {.digest = *digest};
	struct bytes body = wire_encode_block_request(node_arena(n, 0), &m);
	const uint32_t turn = blockpool_expect(n->blocks, digest);

	ask_peer(n, peer_for(n, from, turn), WIRE_BLOCK_REQUEST, body);
}

/* First from who sent the block that lists it, then from its origin, then from
 * the others. Of an old block the validators may have kept nothing. */
static void request_batch(struct node *n, const struct batch_ref *ref,
			  struct pooled_block *b)
{
	const struct wire_batch_request m = {.origin = ref->origin,
					     .sequence = ref->sequence,
					     .digest = ref->digest};
	struct bytes body = wire_encode_batch_request(node_arena(n, 0), &m);
	const struct public_key *peer =
		b->attempts == 0 ? peer_for(n, b->from, 0)
				 : peer_for(n, epoch_voter_of(n, ref->origin),
					    b->attempts - 1);

	if (!peer || net_peer_first(n->net, peer) > b->header.height)
		peer = sync_pick_peer(n, b->header.height - 1);
	if (peer)
		b->asked = *peer;
	ask_peer(n, peer, WIRE_BATCH_REQUEST, body);
}

/* Whether the block is finalised, and the next to be applied. */
static bool is_head(const struct node *n, const struct pooled_block *b)
{
	const struct commit_item *next = n->commit.queue;

	return next && hash_equal(&next->digest, &b->digest);
}

static bool is_synced(const struct node *n, const struct pooled_block *b)
{
	return is_head(n, b) && n->commit.queue->synced;
}

/* The batches of a synced block come from several validators. Other peers' data
 * is no progress, because anybody could delay a repeated request with it. */
static struct transfer_sample batch_inflow(struct node *n,
					   const struct pooled_block *b)
{
	struct transfer_sample s = net_inflow(n->net, &b->asked);

	for (uint32_t i = 0; is_synced(n, b) && i < n->voters.count; i++) {
		const struct public_key *key = &n->voters.voters[i].key;

		if (!public_key_equal(key, &b->asked))
			s.peer_bytes += net_inflow(n->net, key).peer_bytes;
	}
	return s;
}

/* A repeated request duplicates the batches that are on their way. But a faulty
 * leader must not delay consensus by sending slowly, so the wait for a live
 * block only grows with each attempt: 150 ms, 600 ms, 2.4 s and so on. */
static bool is_request_due(struct node *n, struct pooled_block *b, uint64_t now)
{
	struct transfer_pace pace = n->sync.pace;

	if (now < b->asked_ms + ASK_AGAIN_MS)
		return false;
	if (b->attempts == 0 ||
	    (!is_synced(n, b) && b->attempts <= GROWING_WAITS &&
	     now >= b->asked_ms + ((uint64_t)ASK_AGAIN_MS
				   << (2 * (b->attempts - 1)))))
		return true;
	b->timer.allows_grace = is_synced(n, b);
	return transfer_timer_expired(&b->timer, &pace, batch_inflow(n, b));
}

/* Whether the missing batch must be requested now. */
static bool claim_request(struct node *n, const struct batch_ref *ref,
			  uint64_t transit_ms, uint64_t now)
{
	const uint32_t origin = epoch_voter_of(n, ref->origin);
	const struct awaited_facts facts = {
		.transit_ms = transit_ms,
		.is_origin_up =
			origin < n->voters.count &&
			net_peer_is_up(n->net, &n->voters.voters[origin].key),
		.is_coming = batchpool_is_coming(n->batches, ref)};

	return awaited_claim(&n->payload.awaited, &ref->digest, facts, now);
}

/* --- Batches that their origin should not have sent --- */

void payload_invalid_batch(void *context, const struct batch_ref *ref,
			   struct bytes raw, uint32_t bad)
{
	struct node *n = context;
	struct public_key origin;
	char label[NODE_LABEL_BYTES];

	if (lasting_is_due(&n->payload.bad_batches, clock_mono_ms()))
		log_warn(NODE,
			 "transaction %u in batch %llu of validator %s is "
			 "invalid",
			 bad, (unsigned long long)ref->sequence,
			 label_of_origin(label, n, ref->origin));
	if (upgrade_may_accuse(n) &&
	    ledger_origin_key(n->ledger, ref->origin, &origin))
		net_peer_penalise(n->net, &origin, 100,
				  "sent a batch with an invalid transaction");
	verify_note_invalid_batch(n, ref, raw, bad);
	evidence_of_batch(n, raw, bad);
	payload_batch_changed(n);
}

void payload_forged_batch(void *context, const struct batch_ref *ref,
			  const struct public_key *sender)
{
	struct node *n = context;
	char label[NODE_LABEL_BYTES];

	if (lasting_is_due(&n->payload.bad_batches, clock_mono_ms()))
		log_warn(NODE,
			 "batch %llu lacks a valid signature of its origin, "
			 "validator %s",
			 (unsigned long long)ref->sequence,
			 label_of_origin(label, n, ref->origin));
	if (upgrade_may_blame(n))
		net_peer_penalise(n->net, sender, 100,
				  "sent a batch that its origin did not sign");
	payload_batch_changed(n);
}

/* --- Judging --- */

static void verdict(struct node *n, const struct hash *digest,
		    enum payload_verdict v)
{
	struct consensus_event ev = {.kind = CONSENSUS_PAYLOAD};

	ev.payload.digest = *digest;
	ev.payload.verdict = v;
	drive_event(n, &ev);
}

/* The body must be there after a restart, before our vote for it is. */
static void store_candidate(struct node *n, struct pooled_block *b)
{
	struct store_key key = key_candidate(b->header.view, &b->digest);
	struct write_job *job;
	struct bytes payload;
	struct writer w;
	uint8_t *value;
	size_t room;

	if (b->stored && !writeahead_withholds(n, b))
		return;
	b->stored = true;
	payload = blockpool_payload(b);
	room = BLOCK_HEADER_BYTES + payload.size;
	value = mem_alloc(room);
	writer_init(&w, value, room);
	block_header_write(&w, &b->header);
	write_bytes(&w, payload.data, payload.size);
	assert(!w.bad);
	job = write_job_new();
	blockstore_put(&job->changes, &key, value, w.size);
	if (!writeahead_block(n, &job, b, (struct bytes){value, w.size}))
		drive_write(n, &job, NULL, NULL, NULL);
	free(value);
	free((void *)payload.data);
}

bool payload_complete(struct node *n, struct pooled_block *b)
{
	uint64_t now = clock_mono_ms();
	bool ask = is_request_due(n, b, now);
	uint32_t missing = 0, awaited = 0, requested = 0;
	uint64_t transit_ms = 0;

	for (uint32_t i = 0; i < b->ref_count; i++) {
		const struct batch_ref *ref = &b->refs[i];
		const struct pooled_batch *batch =
			batchpool_find(n->batches, &ref->digest);

		if (batch && batch->state == BATCH_HELD)
			continue;
		/* A stored batch that is not in the pool is finalised already.
		 * The store is read only when a request is due, so that a
		 * reference to a nonexistent batch costs little. */
		if (!batch && ask && pruning_has_batch(n, ref))
			continue;
		missing++;
		if (!batch && is_head(n, b))
			awaited_note_lag(&n->payload.awaited, now);
		if (batch || !ask)
			continue;
		if (awaited + requested == 0 && !is_synced(n, b))
			transit_ms = bandwidth_transit_ms(n);
		if (claim_request(n, ref, transit_ms, now)) {
			request_batch(n, ref, b);
			requested++;
		} else {
			awaited++;
		}
	}
	if (awaited > 0 && requested == 0) {
		b->asked_ms = now;
	} else if (missing > 0 && ask) {
		b->asked_ms = now;
		b->attempts++;
		transfer_timer_start(&b->timer, batch_inflow(n, b),
				     ASK_AGAIN_MS, (uint64_t)LIMIT_BATCH_BYTES);
	} else if (missing < b->missing) {
		/* Each batch that arrives leaves time for the next one. */
		b->timer.max_bytes =
			b->timer.credited_bytes + (uint64_t)LIMIT_BATCH_BYTES;
	}
	b->missing = missing;
	if (missing > 0)
		payload_retry_later(n);
	return missing == 0;
}

/* What a later version of the protocol brings makes no sense before it:
 * programs that do not know it say so, too (SPEC ledger 11.3). */
static bool is_premature(const struct node *n, const struct pooled_block *b)
{
	uint32_t version = governance_protocol(ledger_governance(n->ledger),
					       b->header.height);

	for (uint32_t i = 0; i < b->ref_count; i++) {
		const struct pooled_batch *batch =
			batchpool_find(n->batches, &b->refs[i].digest);

		if (batch && batch->since > version)
			return true;
	}
	return false;
}

/* Does the state say by which version the block is judged? Until then one may
 * be decided. */
static bool is_next(const struct node *n, const struct pooled_block *b)
{
	return b->header.height <= ledger_last_block(n->ledger)->height + 1;
}

/* A reference that is not the batch's own cannot be served to anybody later. */
bool payload_is_invalid(struct node *n, const struct pooled_block *b)
{
	for (uint32_t i = 0; i < b->ref_count; i++) {
		const struct batch_ref *ref = &b->refs[i];
		const struct pooled_batch *batch =
			batchpool_find(n->batches, &ref->digest);

		if (!epoch_origin(n, ref->origin))
			return true;
		if (batch && (batch->state == BATCH_INVALID ||
			      !batch_ref_equal(&batch->ref, ref)))
			return true;
	}
	return is_next(n, b) && is_premature(n, b);
}

static void judge(struct node *n, struct pooled_block *b)
{
	enum epoch_verdict next = epoch_judge(n, &b->header);

	if (next == EPOCH_BAD || payload_is_invalid(n, b)) {
		b->wanted = false;
		verdict(n, &b->digest, PAYLOAD_INVALID);
	} else if (payload_complete(n, b) && next == EPOCH_GOOD &&
		   !is_premature(n, b)) {
		b->wanted = false;
		store_candidate(n, b);
		verdict(n, &b->digest, PAYLOAD_VALID);
	}
}

struct wanted_list {
	struct node *n;
	struct hash digests[64];
	size_t count;
};

static void add_wanted(void *context, struct pooled_block *b)
{
	struct wanted_list *l = context;

	if (b->wanted && l->count < 64)
		l->digests[l->count++] = b->digest;
}

void payload_retry_later(struct node *n)
{
	if (!ev_is_active(&n->retry))
		node_arm(n, &n->retry, clock_mono_ms() + ASK_AGAIN_MS);
}

void payload_judge_again(struct node *n)
{
	struct wanted_list l = {.n = n};

	blockpool_each(n->blocks, add_wanted, &l);
	for (size_t i = 0; i < l.count; i++) {
		struct pooled_block *b =
			blockpool_find(n->blocks, &l.digests[i]);

		if (b && b->wanted)
			judge(n, b);
	}
}

void payload_batch_changed(struct node *n)
{
	payload_judge_again(n);
	commit_run(n);
	node_update_work(n);
}

/* References ascend by origin. */
static uint32_t count_origins(const struct pooled_block *b)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < b->ref_count; i++)
		count += i == 0 || b->refs[i].origin != b->refs[i - 1].origin;
	return count;
}

/* A lower bound, because a batch can arrive after its block. */
static uint32_t count_txs(const struct node *n, const struct pooled_block *b)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < b->ref_count; i++) {
		const struct pooled_batch *batch =
			batchpool_find(n->batches, &b->refs[i].digest);

		count += batch && batch->count > 0 ? batch->count : 1;
	}
	return count;
}

void payload_block_known(struct node *n, struct pooled_block *b)
{
	for (uint32_t i = 0; i < b->ref_count; i++)
		batchpool_proposed(n->batches, &b->refs[i].digest);
	/* Views must be able to bear the wait. */
	pacing_set_peers(
		&n->pacing, n->voters.count == 1,
		ledger_params(n->ledger)->value[NETWORK_CONSENSUS_DELTA_MS] >=
				PACING_QUICK_MS &&
			clocks_are_within(n, PACING_NEAR_MS));
	/* A proposal for a distant view would hide all proposals before it. */
	if (n->consensus && b->header.view <= consensus_view(n->consensus) + 1)
		pacing_proposed(&n->pacing, b->header.view, count_origins(b),
				count_txs(n, b), clock_mono_ms());
	if (b->wanted)
		judge(n, b);
}

struct batch_search {
	const struct hash *digest;
	bool found;
};

static void find_in_block(void *context, struct pooled_block *b)
{
	struct batch_search *s = context;

	for (uint32_t i = 0; b->wanted && i < b->ref_count; i++)
		s->found |= hash_equal(&b->refs[i].digest, s->digest);
}

bool payload_wants_batch(void *context, const struct hash *digest)
{
	struct node *n = context;
	struct batch_search s = {.digest = digest};

	blockpool_each(n->blocks, find_in_block, &s);
	return s.found || commit_wants_batch(n, digest);
}

/* The pool has all others that the store has. */
bool payload_had_batch(void *context, const struct batch_ref *ref)
{
	const struct node *n = context;

	return pruning_has_batch(n, ref);
}

static void answer_payload(struct node *n, const struct consensus_ask *ask)
{
	struct pooled_block *b = blockpool_find(n->blocks, &ask->digest);
	struct err_text text;

	if (!lost_history_permits(n, &ask->header) ||
	    epoch_judge(n, &ask->header) == EPOCH_BAD) {
		verdict(n, &ask->digest, PAYLOAD_INVALID);
		return;
	}
	if (!b && hash_is_zero(&ask->header.payload) &&
	    blockpool_add(n->blocks, &b, &ask->header, (struct bytes){NULL, 0},
			  &text) != ERR_OK)
		return; /* Full; asked again. */
	if (!b) {
		payload_request_block(n, &ask->digest, ask->from);
		return;
	}
	b->wanted = true;
	judge(n, b);
}

static void answer_block(struct node *n, const struct consensus_ask *ask)
{
	struct pooled_block *b = blockpool_find(n->blocks, &ask->digest);
	struct consensus_event ev = {.kind = CONSENSUS_BLOCK,
				     .from = CONSENSUS_OBSERVER};

	if (!b) {
		payload_request_block(n, &ask->digest, ask->from);
		return;
	}
	ev.block = b->header;
	drive_event(n, &ev);
}

/* --- Building --- */

/* Batches that blocks between the parent and the root list already. */
static void list_ancestors(struct node *n, const struct hash *parent,
			   int change)
{
	struct hash at = *parent;
	const struct block_header *h;

	/* The batches of durable blocks have left the pool. */
	while ((h = consensus_block(n->consensus, &at)) &&
	       h->height > commit_durable_height(n)) {
		const struct pooled_block *b = blockpool_find(n->blocks, &at);

		for (uint32_t i = 0; b && i < b->ref_count; i++)
			batchpool_list(n->batches, &b->refs[i].digest, change);
		at = h->parent;
	}
}

/* The state does not show yet what the blocks that wait to be applied achieve.
 */
static bool state_needs_block(struct node *n, const struct consensus_ask *ask,
			      uint64_t wall_ms)
{
	const uint64_t due = node_next_deadline_ms(n);
	const bool parent_meets_deadline =
		ask->parent_time_ms >= due &&
		ask->parent_time_ms > ledger_last_block(n->ledger)->time_ms;

	if (n->commit.queue)
		return false;
	return (due > 0 && due <= wall_ms && !parent_meets_deadline) ||
	       epoch_wants_blocks(n) || clocks_need_block(n);
}

/* A view that has failed may have listed more than the links can carry. */
static uint64_t origin_limit(struct node *n, const struct consensus_ask *ask)
{
	const struct block_header *parent =
		consensus_block(n->consensus, &ask->digest);

	return bandwidth_origin_bytes(n,
				      parent && parent->epoch == n->voters.epoch
					      ? ask->view - parent->view - 1
					      : 0);
}

static void build(struct node *n, const struct consensus_ask *ask,
		  struct consensus_event *ev)
{
	struct batch_ref *refs = mem_alloc(LIMIT_BLOCK_BATCHES * sizeof(*refs));
	uint64_t wall = clocks_now_ms(n);
	size_t count;

	list_ancestors(n, &ask->digest, 1);
	count = batchpool_collect(n->batches, refs, LIMIT_BLOCK_BATCHES,
				  origin_limit(n, ask));
	list_ancestors(n, &ask->digest, -1);
	ev->built.view = n->payload.built_view = ask->view;
	ev->built.time_ms =
		wall > ask->parent_time_ms ? wall : ask->parent_time_ms + 1;
	ev->built.nothing = count == 0 && !ask->may_be_empty &&
			    !state_needs_block(n, ask, wall);
	lost_history_mark(n, ev, ask);
	if (epoch_may_name(n, ev->built.time_ms, &ev->built.set_change))
		ev->built.nothing = false;
	else
		memset(&ev->built.set_change, 0, HASH_BYTES);
	if (!ev->built.nothing)
		clock_hold_on_build(n, ev->built.time_ms - ask->parent_time_ms);
	if (count > 0) {
		payload_root(&ev->built.payload, refs, count);
		n->payload.built_count = count;
		memcpy(n->payload.built, refs, count * sizeof(*refs));
	} else {
		n->payload.built_count = 0;
	}
	free(refs);
}

static void answer_build(struct node *n, const struct consensus_ask *ask)
{
	struct consensus_event ev = {.kind = CONSENSUS_BUILT};

	seal_for_own_block(n);
	build(n, ask, &ev);
	drive_event(n, &ev);
}

/* No vote on what this program cannot judge, and no block of its own there. */
static bool is_beyond(const struct node *n, const struct consensus_ask *ask)
{
	const struct block_header *parent;

	if (ask->kind == ASK_BLOCK)
		return false;
	if (ask->kind == ASK_PAYLOAD)
		return upgrade_is_beyond(n, ask->header.height);
	parent = consensus_block(n->consensus, &ask->digest);
	return upgrade_is_beyond(
		n, (parent ? parent->height : commit_final_height(n)) + 1);
}

void payload_answer(struct node *n, const struct consensus_ask *ask)
{
	if (is_beyond(n, ask))
		return;
	switch (ask->kind) {
	case ASK_PAYLOAD:
		answer_payload(n, ask);
		break;
	case ASK_BUILD:
		answer_build(n, ask);
		break;
	case ASK_BLOCK:
		answer_block(n, ask);
		break;
	}
}

void payload_left_out(struct node *n, const char *what,
		      const struct err_text *text)
{
	if (lasting_is_due(&n->payload.full_blockpool, clock_mono_ms()))
		log_error(NODE, "dropped %s: %s", what, text->text);
}

/* One that is said again after the database was lost was not built now: what it
 * lists comes from the others, if they have it. */
void payload_keep_own(struct node *n, const struct block_header *header)
{
	struct bytes payload = blockpool_encode(
		n->payload.built,
		hash_is_zero(&header->payload) ? 0 : n->payload.built_count);
	struct pooled_block *b;
	struct err_text text = {""};
	enum err e = blockpool_add(n->blocks, &b, header, payload, &text);

	if (e == ERR_OK) {
		b->from = n->me;
		store_candidate(n, b);
		payload_block_known(n, b);
	} else if (e == ERR_BUSY) {
		writeahead_release(n); /* The vote for it leaves. */
		payload_left_out(n, "a block built by this node", &text);
	}
	free((void *)payload.data);
}

bool payload_has_built(const struct node *n, uint64_t view)
{
	if (view != n->payload.built_view)
		return true;
	for (size_t i = 0; i < n->payload.built_count; i++) {
		if (!batchpool_raw(n->batches, &n->payload.built[i].digest)
			     .data)
			return false;
	}
	return true;
}

void payload_on_pruned(struct node *n)
{
	if (lasting_is_over(&n->payload.full_blockpool))
		log_info(NODE, "the block pool has free capacity again");
}

void payload_on_epoch(struct node *n)
{
	n->payload.built_view = 0;
	n->payload.built_count = 0;
}
