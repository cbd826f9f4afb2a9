#include "node/state.h"

#include "base/clock.h"
#include "base/log.h"
#include "node/monitor/peer_reports.h"
#include "node/recovery/gap_notice.h"
#include "node/recovery/returned_epochs.h"

#include <sys/param.h>

static bool can_record(const struct node *n)
{
	return governance_protocol(ledger_governance(n->ledger),
				   ledger_last_block(n->ledger)->height + 1) >=
	       PROTOCOL_HISTORY_GAPS;
}

static struct history_gap saved_gap(const struct node *n)
{
	return (struct history_gap){.from_ms = n->recovery.saved.gap_from_ms,
				    .until_ms = n->recovery.saved.gap_until_ms};
}

static void keep_local_gap(struct node *n)
{
	if (n->recovery.saved.is_gap_local)
		gap_notice_keep(n, saved_gap(n));
}

/* A notice takes gaps only in the order of their ends. */
static void keep_known_gaps(struct node *n)
{
	const struct history_gap recorded =
		gap_last(ledger_governance(n->ledger));

	if (n->recovery.saved.gap_until_ms <= recorded.until_ms)
		keep_local_gap(n);
	gap_notice_keep(n, recorded);
	keep_local_gap(n);
}

/* The gap begins at the last applied block. */
static void save(struct node *n, uint64_t until_ms, bool is_local)
{
	struct recovery_file *f = &n->recovery.saved;

	keep_local_gap(n);
	f->gap_from_ms = ledger_last_block(n->ledger)->time_ms;
	f->gap_until_ms = until_ms;
	f->is_gap_local = is_local;
	recovery_save(n);
}

/* The earliest time of a block that is proposed now. */
static uint64_t next_block_ms(struct node *n)
{
	const uint64_t last_ms = ledger_last_block(n->ledger)->time_ms;
	const uint64_t now_ms = clocks_now_ms(n);

	return now_ms > last_ms ? now_ms : last_ms + 1;
}

bool lost_history_find_branch(const struct node *n, uint64_t *height)
{
	const struct recovery_state *r = &n->recovery;

	*height = ledger_last_block(n->ledger)->height;
	if (r->saved.conflict_height > 0)
		*height = r->saved.common_height;
	else if (r->backups.later && r->backups.height < *height)
		*height = r->backups.height;
	else
		return false;
	return true;
}

/* The ledger's gap cannot reach back to a fork, so this node reports that
 * longer period itself. */
static void save_from_branch(struct node *n, uint64_t until_ms)
{
	struct recovery_file *f = &n->recovery.saved;
	uint64_t branch = 0;

	keep_local_gap(n);
	f->is_gap_local = lost_history_find_branch(n, &branch);
	f->gap_from_ms = f->is_gap_local
				 ? lost_history_time_of(n, branch)
				 : ledger_last_block(n->ledger)->time_ms;
	f->gap_until_ms = until_ms;
	f->conflict_height = 0;
	recovery_save(n);
}

void lost_history_save(struct node *n)
{
	save_from_branch(n, next_block_ms(n));
}

uint64_t lost_history_time_of(const struct node *n, uint64_t height)
{
	struct block_header h;

	return blockstore_header(n->store, &h, height) ? n->genesis->time_ms
						       : h.time_ms;
}

uint64_t lost_history_started_ms(const struct node *n, uint64_t now_ms)
{
	return clock_span_ms(
		clock_span_ms(n->recovery.opened_ms, clock_mono_ms()), now_ms);
}

/* The start of this process, by the clock that gives blocks their time. */
static uint64_t started_ms(struct node *n)
{
	return lost_history_started_ms(n, clocks_now_ms(n));
}

/* --- Evidence --- */

static bool is_quorum_doubting(const struct node *n)
{
	return electorate_weight(&n->voters, &n->recovery.doubting) >=
	       electorate_quorum(&n->voters);
}

bool lost_history_exceeds_tolerance(const struct node *n)
{
	return electorate_weight(&n->voters, &n->recovery.doubting) >
	       electorate_faulty(&n->voters);
}

/* Whether all signers of a block may have forgotten it, or be absent. */
static bool may_lack_signers(const struct node *n)
{
	bool is_any_absent = false;

	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct peer_facts p =
			peer_reports_of(n, &n->voters.voters[i].key);

		is_any_absent |= i != n->me &&
				 (!p.is_linked ||
				  (p.has_report &&
				   p.report_age_ms >= ASSESSMENT_TIMEOUT_MS));
	}
	return is_quorum_doubting(n) ||
	       (is_any_absent && lost_history_exceeds_tolerance(n));
}

/* A validator that has confirmed a rollback counts until the first new block.
 */
static bool is_doubting(const struct node *n, const struct public_key *peer)
{
	const uint64_t final_ms = consensus_root(n->consensus)->time_ms;
	struct consensus_status c;

	if (peer) {
		const struct status_report r = peer_reports_of(n, peer).report;

		return r.absence == ABSENCE_SIGN_LOG_OLD ||
		       r.absence == ABSENCE_NO_SIGN_LOG ||
		       (r.gap_until_ms > final_ms &&
			net_peer_height(n->net, peer) ==
				commit_final_height(n) &&
			quarantine_is_level(n, peer));
	}
	consensus_status(n->consensus, &c);
	return c.log_is_old || n->recovery.saved.gap_until_ms > final_ms;
}

/* The only validator saves its gap when it resumes instead. */
static void note_doubt(struct node *n, const struct public_key *peer)
{
	struct recovery_state *r = &n->recovery;
	const int voter = electorate_find(
		&n->voters, peer ? peer : secret_key_public(n->key));

	if (n->voters.count == 1 || !node_is_validator(n) || voter < 0 ||
	    voter_set_has(&r->doubting, (uint32_t)voter) ||
	    !is_doubting(n, peer))
		return;
	voter_set_add(&r->doubting, (uint32_t)voter);
	r->doubting_ms = next_block_ms(n);
	if (is_quorum_doubting(n) && voter_set_has(&r->doubting, n->me) &&
	    ledger_last_block(n->ledger)->time_ms < started_ms(n) &&
	    r->saved.gap_until_ms < started_ms(n)) {
		log_warn(NODE,
			 "a quorum of validators has lost its signing history, "
			 "so blocks after the newest data may be lost");
		save(n, started_ms(n), false);
	}
	node_update_work(n);
}

/* A validator with intact data takes part in a rollback without a confirmation
 * of its own, and must then defend the new history like the others. One
 * validator's reports suffice only if they would also justify a mark. */
static void adopt_gap(struct node *n, const struct public_key *peer)
{
	const uint64_t last_ms = ledger_last_block(n->ledger)->time_ms;
	const uint64_t until_ms = peer_reports_of(n, peer).report.gap_until_ms;

	if (until_ms > last_ms && rollback_end_ms(n) <= last_ms &&
	    lost_history_exceeds_tolerance(n) &&
	    (voter_set_count(&n->recovery.doubting) > 1 ||
	     may_lack_signers(n)) &&
	    electorate_find(&n->voters, peer) >= 0 &&
	    quarantine_is_level(n, peer))
		save(n, MIN(until_ms, next_block_ms(n)), false);
}

void lost_history_watch(struct node *n, const struct public_key *peer)
{
	note_doubt(n, NULL);
	if (!peer)
		return;
	note_doubt(n, peer);
	adopt_gap(n, peer);
}

/* Whether a new block on this parent is the first after a gap. */
static bool precedes_gap(struct node *n, const struct hash *parent)
{
	const struct block_header *h = consensus_block(n->consensus, parent);
	const uint64_t time_ms =
		h ? h->time_ms : consensus_root(n->consensus)->time_ms;

	return time_ms < n->recovery.saved.gap_until_ms ||
	       (time_ms < n->recovery.doubting_ms && may_lack_signers(n));
}

/* --- Blocks --- */

bool lost_history_needs_block(const struct node *n)
{
	return node_is_validator(n) &&
	       (ledger_last_block(n->ledger)->time_ms <
			n->recovery.saved.gap_until_ms ||
		lost_history_exceeds_tolerance(n));
}

void lost_history_mark(struct node *n, struct consensus_event *ev,
		       const struct consensus_ask *ask)
{
	const uint64_t until_ms = n->recovery.saved.gap_until_ms;

	if (!precedes_gap(n, &ask->digest))
		return;
	ev->built.nothing = false;
	if (n->voters.count == 1 && ev->built.time_ms < until_ms)
		ev->built.time_ms = until_ms;
	if (can_record(n))
		ev->built.evidence = BLOCK_GAP_MARK;
}

/* One validator among several must not be able to restart every vote. */
bool lost_history_permits(struct node *n, const struct block_header *header)
{
	return hash_is_zero(&header->evidence) ||
	       (hash_equal(&header->evidence, &BLOCK_GAP_MARK) &&
		(n->voters.count == 1 ||
		 (can_record(n) && precedes_gap(n, &header->parent))));
}

/* The restored validators were the quorum of a set that has been replaced. */
static void discard_gap(struct node *n)
{
	struct recovery_file *f = &n->recovery.saved;
	const uint64_t until_ms = f->gap_until_ms;

	f->gap_from_ms = f->gap_until_ms = 0;
	returned_epochs_begin(n, until_ms);
}

/* Lost blocks that peers have supplied shorten the gap. A block from after the
 * start of this process may be a new block, because a quorum can continue
 * before this node's operator confirms. A gap that the ledger does not record
 * then keeps its start. */
static void close_gap(struct node *n, uint64_t until_ms)
{
	struct recovery_file *f = &n->recovery.saved;
	const uint64_t last_ms = ledger_last_block(n->ledger)->time_ms;

	f->is_gap_local = gap_last(ledger_governance(n->ledger)).until_ms <=
			  f->gap_from_ms;
	if (!f->is_gap_local || last_ms < started_ms(n))
		f->gap_from_ms = last_ms;
	f->gap_until_ms = until_ms;
	recovery_save(n);
}

/* Peers may supply later blocks, so a saved gap stays open until a block has
 * reached its end, or has replaced the validator set. */
void lost_history_on_block(struct node *n, const struct ledger_block *block)
{
	const struct history_gap gap = saved_gap(n);
	const uint64_t parent_ms = ledger_last_block(n->ledger)->time_ms;

	if (block->follows_gap)
		keep_known_gaps(n);
	/* A quorum has abandoned the other history. */
	if (block->follows_gap && (n->recovery.saved.conflict_height > 0 ||
				   backup_check_shows_branch(n)))
		save_from_branch(n, block->time_ms);
	returned_epochs_on_block(n, block);
	if (block->seals || block->time_ms >= n->recovery.doubting_ms)
		n->recovery.doubting = (struct voter_set){0};
	if (block->time_ms >= gap.until_ms &&
	    n->recovery.saved.is_rolling_back) {
		n->recovery.saved.is_rolling_back = false;
		recovery_save(n);
	}
	if (parent_ms < gap.from_ms || parent_ms >= gap.until_ms ||
	    block->follows_gap || n->recovery.saved.is_gap_local)
		return;
	if (block->time_ms >= gap.until_ms)
		close_gap(n, block->time_ms);
	else if (block->seals)
		discard_gap(n);
}

void lost_history_local_gap(void *node, struct history_gap *out)
{
	const struct node *n = node;

	if (n->recovery.saved.is_gap_local)
		*out = saved_gap(n);
}
