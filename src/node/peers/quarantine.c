#include "node/state.h"

#include "base/clock.h"
#include "base/log.h"
#include "crypto/keyed_uthash.h"
#include "node/driver/receive.h"
#include "node/monitor/peer_reports.h"

#include <stdlib.h>
#include <sys/param.h>

/* How long messages are kept. Without a known gap, a peer is admitted after
 * this time even if it has shown nothing. */
#define HOLD_MS 2000U
/* A validator's kept messages may fill this part of a buffer. */
#define BUFFER_SHARES 4U
/* The longest pause between two requests for a comparison. */
#define REQUEST_MAX_MS 32000U

struct quarantined {
	struct public_key key;
	uint64_t up_ms;
	bool is_admitted;

	struct {
		uint64_t height;
		struct hash digest;
		enum { TIP_NONE, TIP_UNCOMPARED, TIP_OWN, TIP_OTHER } state;
		uint64_t time_ms; /* of the block, in state TIP_OWN */
	} tip;
	bool has_match;
	uint64_t match_ms; /* of the newest block that both nodes have */
	uint64_t conflict;

	uint64_t requested; /* the height of an unanswered request, or 0 */
	uint64_t request_due_ms;
	struct next_epoch_buffer held;
	uint64_t held_since_ms;
	UT_hash_handle hh;
};

static struct quarantined *find(const struct node *n,
				const struct public_key *peer)
{
	struct quarantined *p = NULL;

	HASH_FIND(hh, n->quarantine.by_key, peer, sizeof(*peer), p);
	return p;
}

static bool is_validator(const struct node *n, const struct quarantined *p)
{
	return electorate_find(&n->voters, &p->key) >= 0;
}

/* --- Comparing --- */

/* Returns false for a block that is pruned, or still being written. */
static bool find_own_block(const struct node *n, uint64_t height,
			   struct hash *digest, uint64_t *time_ms)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const struct commit_item *item = n->commit.queue;
	struct block_header header;

	if (height == last->height) {
		*digest = last->digest;
		*time_ms = last->time_ms;
		return true;
	}
	while (item && item->header.height != height)
		item = item->next;
	if (item)
		header = item->header;
	else if (blockstore_header(n->store, &header, height))
		return false;
	block_digest(digest, &n->genesis_hash, &header);
	*time_ms = header.time_ms;
	return true;
}

static void note_conflict(struct node *n, struct quarantined *p,
			  uint64_t height)
{
	if (p->conflict > 0)
		return;
	p->conflict = height;
	history_on_conflict(n, &p->key, height);
	if (node_is_validator(n))
		sync_on_tip(n, &p->key, sync_claimed_height(n, &p->key));
}

/* Returns false if this node cannot compare that height. `time_ms` is set to
 * the time of its own block. */
static bool compare(struct node *n, struct quarantined *p, uint64_t height,
		    const struct hash *other, uint64_t *time_ms)
{
	struct hash own = *other;

	*time_ms = 0;
	if (height > commit_final_height(n) ||
	    (height > 0 && !find_own_block(n, height, &own, time_ms)))
		return false;
	if (!hash_equal(&own, other)) {
		note_conflict(n, p, height);
		return true;
	}
	/* Histories that agree at one height agree at all lower heights. */
	if (height >= p->conflict)
		p->conflict = 0;
	p->has_match = true;
	p->match_ms = MAX(p->match_ms, *time_ms);
	return true;
}

static void compare_tip(struct node *n, struct quarantined *p)
{
	if (p->tip.state == TIP_UNCOMPARED &&
	    p->tip.height <= commit_final_height(n) &&
	    serve_may_read(n, &p->key) &&
	    compare(n, p, p->tip.height, &p->tip.digest, &p->tip.time_ms))
		p->tip.state = p->conflict > 0 ? TIP_OTHER : TIP_OWN;
}

/* The peer's block at the greatest height that both nodes may have, or 0 if the
 * peer cannot serve a block that would show it. */
static uint64_t height_to_request(const struct node *n,
				  const struct quarantined *p)
{
	const uint64_t own = commit_durable_height(n);
	const uint64_t other = net_peer_height(n->net, &p->key);
	const uint64_t first = net_peer_first(n->net, &p->key);

	if (first > own + 1 || other < commit_base(n))
		return 0;
	return MAX(MIN(own, other), first);
}

/* Nothing shows the history of a peer that is ahead until this node reaches its
 * height. The pauses double, because a block can be large. */
static void request_comparison(struct node *n, struct quarantined *p)
{
	const uint64_t now_ms = clock_mono_ms();
	const uint64_t height = height_to_request(n, p);
	const bool is_new = p->request_due_ms == 0;

	if (!node_is_validator(n) || !is_validator(n, p) || p->conflict > 0 ||
	    height == 0 || now_ms < p->request_due_ms ||
	    (!is_new && n->sync.syncing) ||
	    (net_peer_height(n->net, &p->key) <= commit_final_height(n) &&
	     (p->tip.state != TIP_NONE || now_ms < p->up_ms + HOLD_MS)))
		return;
	p->requested = height;
	p->request_due_ms =
		now_ms + MIN(MAX(now_ms - p->up_ms, HOLD_MS), REQUEST_MAX_MS);
	history_request_block(n, &p->key, height);
}

/* --- Admitting --- */

/* Before the first block after a gap, only a peer with the same blocks is safe,
 * because further blocks may be the abandoned ones. */
static bool is_level(const struct node *n, const struct quarantined *p,
		     uint64_t gap_ms)
{
	const struct block_header *next =
		consensus_block(n->consensus, &p->tip.digest);

	return quarantine_is_level(n, &p->key) ||
	       (next && next->time_ms >= gap_ms);
}

static bool may_admit(const struct node *n, const struct quarantined *p)
{
	const uint64_t gap_ms = rollback_end_ms(n);
	const struct peer_facts peer = peer_reports_of(n, &p->key);
	const uint64_t reported_ms = peer.report.gap_until_ms;

	if (p->conflict > 0)
		return false;
	if (rollback_is_pending(n))
		return is_level(n, p, gap_ms);
	/* The delay lets this node hear from the others, and adopt the gap. */
	if (reported_ms > ledger_last_block(n->ledger)->time_ms)
		return is_level(n, p, reported_ms) &&
		       clock_mono_ms() >= p->up_ms + HOLD_MS;
	/* A peer that reports a gap after its last block has abandoned its old
	 * votes, and may need this node to finalise the first new block. */
	if (gap_ms > 0)
		return p->match_ms >= gap_ms || (p->tip.state == TIP_OWN &&
						 reported_ms > p->tip.time_ms);
	/* The peer's report may still reveal a gap, and machines can return to
	 * snapshots without anybody's knowledge. */
	return (p->has_match && peer.has_report) || !node_is_validator(n) ||
	       !is_validator(n, p) || commit_durable_height(n) == 0 ||
	       height_to_request(n, p) == 0 ||
	       clock_mono_ms() >= p->up_ms + HOLD_MS;
}

/* A peer that has shown an old block may have sent abandoned certificates, even
 * if it follows the new history a moment later. */
static bool may_keep_messages(const struct node *n, const struct quarantined *p)
{
	return is_validator(n, p) && p->conflict == 0 &&
	       p->tip.state != TIP_OWN;
}

/* A delivered message can get the peer banned, which frees `p`. */
static void review(struct node *n, struct quarantined *p)
{
	p->is_admitted = may_admit(n, p);
	if (!p->is_admitted) {
		compare_tip(n, p);
		p->is_admitted = may_admit(n, p);
	}
	if (p->is_admitted) {
		next_epoch_buffer_give(&p->held, receive_message, n);
		return;
	}
	if (!may_keep_messages(n, p) ||
	    clock_mono_ms() >= p->held_since_ms + HOLD_MS)
		next_epoch_buffer_forget(&p->held);
	request_comparison(n, p);
}

void quarantine_review(struct node *n, const struct public_key *peer)
{
	struct quarantined *p = NULL;
	struct quarantined *next = NULL;

	if (peer) {
		p = find(n, peer);
		if (p)
			review(n, p);
		return;
	}
	HASH_ITER (hh, n->quarantine.by_key, p, next) {
		/* An admitted validator can still leave this history. */
		if (is_validator(n, p))
			compare_tip(n, p);
		review(n, p);
	}
}

bool quarantine_admits(const struct node *n, const struct public_key *peer)
{
	const struct quarantined *p = find(n, peer);

	return p ? p->is_admitted : rollback_end_ms(n) == 0;
}

bool quarantine_is_level(const struct node *n, const struct public_key *peer)
{
	const struct quarantined *p = find(n, peer);

	return p && p->tip.state == TIP_OWN &&
	       p->tip.height >= commit_durable_height(n);
}

uint64_t quarantine_conflict(const struct node *n,
			     const struct public_key *peer)
{
	const struct quarantined *p = find(n, peer);

	return p ? p->conflict : 0;
}

/* A batch can contain evidence. */
static bool is_restricted(uint8_t kind)
{
	switch (kind) {
	case WIRE_PROPOSAL:
	case WIRE_VOTE:
	case WIRE_CERTIFICATE:
	case WIRE_RECORDS:
	case WIRE_EVIDENCE:
	case WIRE_CHECKPOINT_VOTE:
	case WIRE_CHECKPOINT:
	case WIRE_BATCH:
		return true;
	default:
		return false;
	}
}

bool quarantine_holds(struct node *n, const struct public_key *peer,
		      uint8_t kind, struct bytes body)
{
	struct quarantined *p = find(n, peer);

	if (!p)
		return is_restricted(kind) && rollback_end_ms(n) > 0;
	if (p->is_admitted || !is_restricted(kind))
		return false;
	review(n, p);
	p = find(n, peer);
	if (!p || p->is_admitted)
		return !p;
	if (p->held.count == 0)
		p->held_since_ms = clock_mono_ms();
	if (!may_keep_messages(n, p) ||
	    !next_epoch_buffer_keep(&p->held, peer, kind, body, BUFFER_SHARES))
		log_debug(NET,
			  "dropped a %s message: its sender has not shown "
			  "this node's history",
			  wire_kind_name(kind));
	return true;
}

/* --- Events --- */

static void free_entry(struct quarantined *p)
{
	next_epoch_buffer_forget(&p->held);
	free(p);
}

void quarantine_fini(struct quarantine *q)
{
	TABLE_FREE(q->by_key, free_entry);
}

void quarantine_on_peer_up(struct node *n, const struct public_key *peer)
{
	struct quarantined *p = find(n, peer);

	/* A lower height shows a new process on older data. */
	if (p && p->tip.state != TIP_NONE &&
	    net_peer_height(n->net, peer) < p->tip.height) {
		quarantine_on_peer_down(n, peer);
		p = NULL;
	}
	if (!p) {
		p = mem_alloc(sizeof(*p));
		p->key = *peer;
		p->up_ms = clock_mono_ms();
		HASH_ADD(hh, n->quarantine.by_key, key, sizeof(p->key), p);
	}
	review(n, p);
}

void quarantine_on_peer_down(struct node *n, const struct public_key *peer)
{
	struct quarantined *p = find(n, peer);

	if (!p)
		return;
	HASH_DEL(n->quarantine.by_key, p);
	free_entry(p);
}

void quarantine_on_tip(struct node *n, const struct public_key *peer,
		       const struct wire_tip *tip)
{
	struct quarantined *p = find(n, peer);

	if (!p || (tip->height > 0 && hash_is_zero(&tip->digest)))
		return;
	p->tip.height = tip->height;
	p->tip.digest = tip->digest;
	p->tip.state = TIP_UNCOMPARED;
	review(n, p);
}

bool quarantine_on_blocks(struct node *n, const struct public_key *peer,
			  struct bytes body)
{
	struct quarantined *p = find(n, peer);
	struct block_header first;
	struct hash digest;
	uint64_t time_ms = 0;

	if (!p || (p->is_admitted && p->requested == 0) ||
	    !history_first_header(n, &first, body) || first.height == 0)
		return false;

	const bool is_requested = first.height == p->requested;

	if (is_requested)
		p->requested = 0;
	block_digest(&digest, &n->genesis_hash, &first);
	if (serve_may_read(n, peer) &&
	    !compare(n, p, first.height, &digest, &time_ms))
		compare(n, p, first.height - 1, &first.parent, &time_ms);
	review(n, p);
	return is_requested && first.height <= commit_durable_height(n);
}
