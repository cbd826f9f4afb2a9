#include "node/state.h"

#include "base/clock.h"
#include "node/monitor/peer_reports.h"

static bool can_record(const struct node *n)
{
	return governance_protocol(ledger_governance(n->ledger),
				   ledger_last_block(n->ledger)->height + 1) >=
	       PROTOCOL_HISTORY_GAPS;
}

bool lost_history_find_branch(const struct node *n, uint64_t *height)
{
	const struct recovery_state *r = recovery_of(n);

	*height = ledger_last_block(n->ledger)->height;
	if (r->saved.conflict_height > 0)
		*height = r->saved.common_height;
	else if (n->backup_check.later && n->backup_check.height < *height)
		*height = n->backup_check.height;
	else
		return false;
	return true;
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

/* --- Evidence --- */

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

static void note_doubt(struct node *n, const struct public_key *peer)
{
	const int voter = electorate_find(
		&n->voters, peer ? peer : secret_key_public(n->key));

	if (voter >= 0 &&
	    !voter_set_has(&recovery_of(n)->doubting, (uint32_t)voter) &&
	    is_doubting(n, peer))
		recovery_deliver(
			n, (struct recovery_event){RECOVERY_DOUBTING,
						   .voter = (uint32_t)voter});
}

static void note_gap(struct node *n, const struct public_key *peer)
{
	const uint64_t until_ms = peer_reports_of(n, peer).report.gap_until_ms;

	if (until_ms > ledger_last_block(n->ledger)->time_ms &&
	    electorate_find(&n->voters, peer) >= 0 &&
	    quarantine_is_level(n, peer))
		recovery_deliver(
			n, (struct recovery_event){RECOVERY_PEER_GAP,
						   .gap_until_ms = until_ms});
}

void lost_history_watch(struct node *n, const struct public_key *peer)
{
	note_doubt(n, NULL);
	if (!peer)
		return;
	note_doubt(n, peer);
	note_gap(n, peer);
}

/* --- Blocks --- */

static bool precedes_gap(const struct node *n, const struct hash *parent)
{
	const struct block_header *h = consensus_block(n->consensus, parent);

	return recovery_marks_block(
		n, h ? h->time_ms : consensus_root(n->consensus)->time_ms);
}

bool lost_history_needs_block(const struct node *n)
{
	return node_is_validator(n) &&
	       (ledger_last_block(n->ledger)->time_ms <
			n->recovery.saved.gap_until_ms ||
		recovery_exceeds_tolerance(recovery_of(n), &n->voters));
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

void lost_history_on_block(struct node *n, const struct ledger_block *block)
{
	const struct recovery_event ev = {
		RECOVERY_BLOCK,
		.block = {.time_ms = block->time_ms,
			  .seals = block->seals,
			  .follows_gap = block->follows_gap,
			  .backup_shows_branch = block->follows_gap &&
						 backup_check_shows_branch(n)}};

	recovery_deliver(n, ev);
}

/* --- Reports --- */

void lost_history_local_gap(void *node, struct history_gap *out)
{
	const struct recovery_file *f = &recovery_of(node)->saved;

	if (f->is_gap_local)
		*out = (struct history_gap){f->gap_from_ms, f->gap_until_ms};
}

void lost_history_extend_gap(void *node, struct history_gap *gap)
{
	recovery_extend_notice(recovery_of(node), gap);
}
