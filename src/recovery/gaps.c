#include "recovery/gaps.h"

/* How long the web app shows the notice of a gap. */
#define NOTICE_MS (UINT64_C(14) * 24 * 60 * 60 * 1000)

/* --- The earlier gap --- */

void recovery_extend_notice(const struct recovery_state *s,
			    struct history_gap *gap)
{
	const struct history_gap earlier = s->earlier_gap;

	if (earlier.until_ms > 0 && earlier.until_ms <= gap->until_ms &&
	    gap->until_ms - earlier.until_ms < NOTICE_MS &&
	    earlier.from_ms < gap->from_ms)
		gap->from_ms = earlier.from_ms;
}

/* Call before a later gap replaces `gap`, which may be all zeros. */
static void keep(struct recovery_state *s, struct history_gap gap)
{
	if (gap.until_ms <= s->earlier_gap.until_ms)
		return;
	recovery_extend_notice(s, &gap);
	s->earlier_gap = gap;
}

static void keep_local(struct recovery_state *s)
{
	if (s->saved.is_gap_local)
		keep(s, (struct history_gap){s->saved.gap_from_ms,
					     s->saved.gap_until_ms});
}

/* A notice takes gaps only in the order of their ends. */
static void keep_known(struct recovery_state *s, struct history_gap recorded)
{
	if (s->saved.gap_until_ms <= recorded.until_ms)
		keep_local(s);
	keep(s, recorded);
	keep_local(s);
}

/* --- Opening --- */

/* The earliest time of a block that is proposed now. */
static uint64_t next_block_ms(const struct recovery_observation *v)
{
	return v->now_ms > v->last_ms ? v->now_ms : v->last_ms + 1;
}

static void replace(struct recovery_state *s, struct history_gap gap,
		    bool is_local)
{
	keep_local(s);
	s->saved.gap_from_ms = gap.from_ms;
	s->saved.gap_until_ms = gap.until_ms;
	s->saved.is_gap_local = is_local;
}

/* The ledger's gap cannot reach back to a fork, so this node reports that
 * longer period itself. */
static void open_from_branch(struct recovery_state *s,
			     const struct recovery_observation *v,
			     uint64_t until_ms)
{
	replace(s,
		(struct history_gap){v->has_branch ? v->branch_ms : v->last_ms,
				     until_ms},
		v->has_branch);
	s->saved.conflict_height = 0;
}

void gaps_open(struct recovery_state *s, const struct recovery_observation *v)
{
	open_from_branch(s, v, next_block_ms(v));
}

/* --- Other validators' doubt --- */

static bool is_quorum_doubting(const struct recovery_state *s,
			       const struct electorate *voters)
{
	return electorate_weight(voters, &s->doubting) >=
	       electorate_quorum(voters);
}

bool recovery_exceeds_tolerance(const struct recovery_state *s,
				const struct electorate *voters)
{
	return electorate_weight(voters, &s->doubting) >
	       electorate_faulty(voters);
}

/* Whether all signers of a block may have forgotten it, or be absent. */
static bool may_lack_signers(const struct recovery_state *s,
			     const struct recovery_observation *v)
{
	return is_quorum_doubting(s, v->voters) ||
	       (v->is_any_absent && recovery_exceeds_tolerance(s, v->voters));
}

bool recovery_precedes_gap(const struct recovery_state *s,
			   const struct recovery_observation *v,
			   uint64_t parent_ms)
{
	return parent_ms < s->saved.gap_until_ms ||
	       (parent_ms < s->doubting_ms && may_lack_signers(s, v));
}

/* The only validator opens its gap when it resumes instead. */
void gaps_on_doubting(struct recovery_step *out, const struct recovery_event *e)
{
	const struct recovery_observation *v = e->seen;
	struct recovery_state *s = &out->next;

	if (v->voters->count == 1 || !recovery_is_validator(v->facts.role) ||
	    voter_set_has(&s->doubting, e->voter))
		return;
	voter_set_add(&s->doubting, e->voter);
	s->doubting_ms = next_block_ms(v);
	out->effects[RECOVERY_UPDATE_WORK] = true;
	if (!is_quorum_doubting(s, v->voters) ||
	    !voter_set_has(&s->doubting, v->me) ||
	    v->last_ms >= v->started_ms ||
	    s->saved.gap_until_ms >= v->started_ms)
		return;
	replace(s, (struct history_gap){v->last_ms, v->started_ms}, false);
	out->effects[RECOVERY_REPORT_QUORUM_LOST] = true;
}

/* A validator with intact data takes part in a rollback without a confirmation
 * of its own, and must then defend the new history like the others. One
 * validator's reports suffice only if they would also justify a mark. */
void gaps_on_peer_gap(struct recovery_state *s, const struct recovery_event *e)
{
	const struct recovery_observation *v = e->seen;
	const uint64_t until_ms = e->gap_until_ms < next_block_ms(v)
					  ? e->gap_until_ms
					  : next_block_ms(v);

	if (until_ms > v->last_ms && s->saved.gap_until_ms <= v->last_ms &&
	    v->recorded.until_ms <= v->last_ms &&
	    recovery_exceeds_tolerance(s, v->voters) &&
	    (voter_set_count(&s->doubting) > 1 || may_lack_signers(s, v)))
		replace(s, (struct history_gap){v->last_ms, until_ms}, false);
}

/* --- Closing --- */

/* Lost blocks that peers have supplied shorten the gap. A block from after the
 * start of this process may be a new block, because a quorum can continue
 * before this node's operator confirms. A gap that the ledger does not record
 * then keeps its start. */
static void close_gap(struct recovery_file *f,
		      const struct recovery_observation *v, uint64_t until_ms)
{
	f->is_gap_local = v->recorded.until_ms <= f->gap_from_ms;
	if (!f->is_gap_local || v->last_ms < v->started_ms)
		f->gap_from_ms = v->last_ms;
	f->gap_until_ms = until_ms;
}

/* The restored validators were the quorum of a set that has been replaced. */
static void discard_gap(struct recovery_state *s)
{
	s->returned_until_ms = s->saved.gap_until_ms;
	s->saved.gap_from_ms = s->saved.gap_until_ms = 0;
	s->saved.replaces_log = true;
}

/* Peers may supply later blocks, so a saved gap stays open until a block has
 * reached its end, or has replaced the validator set. */
void gaps_on_block(struct recovery_step *out, const struct recovery_event *e)
{
	const struct recovery_observation *v = e->seen;
	struct recovery_state *s = &out->next;
	const struct history_gap gap = {s->saved.gap_from_ms,
					s->saved.gap_until_ms};
	const uint64_t time_ms = e->block.time_ms;

	if (e->block.follows_gap)
		keep_known(s, v->recorded);
	/* A quorum has abandoned the other history. */
	if (e->block.follows_gap &&
	    (s->saved.conflict_height > 0 || e->block.backup_shows_branch))
		open_from_branch(s, v, time_ms);
	if (time_ms >= s->returned_until_ms)
		s->returned_until_ms = 0;
	/* For a restart before the next epoch's recovery has ended. */
	s->saved.replaces_log |= s->returned_until_ms > 0 && e->block.seals;
	if (e->block.seals || time_ms >= s->doubting_ms)
		s->doubting = (struct voter_set){0};
	if (time_ms >= gap.until_ms)
		s->saved.is_rolling_back = false;
	if (v->last_ms < gap.from_ms || v->last_ms >= gap.until_ms ||
	    e->block.follows_gap || s->saved.is_gap_local)
		return;
	if (time_ms >= gap.until_ms)
		close_gap(&s->saved, v, time_ms);
	else if (e->block.seals)
		discard_gap(s);
}
