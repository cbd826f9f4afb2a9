#include "recovery/step.h"

#include "recovery/gaps.h"

#include <string.h>

/* The longest wait of a confirmation for the branch of a conflict. */
#define BRANCH_SEARCH_S 20U

static bool is_alone(const struct recovery_observation *v)
{
	return recovery_is_alone(v->facts.role);
}

/* --- Peers with another history --- */

static void forget_peer(struct abandoned_peers *all, size_t index)
{
	all->count--;
	memmove(&all->list[index], &all->list[index + 1],
		(all->count - index) * sizeof(*all->list));
	all->list[all->count] = (struct abandoned_peer){0};
}

static void remember_peer(struct recovery_state *s,
			  const struct recovery_event *e)
{
	struct abandoned_peers *all = &s->abandoned;
	const struct abandoned_peer *known =
		recovery_find_abandoned(s, &e->conflict.peer);
	const uint64_t height = e->conflict.peer_height;

	if (known && known->height == height)
		return;
	if (known || all->count == RECOVERY_ABANDONED_MAX)
		forget_peer(all, known ? (size_t)(known - all->list) : 0);
	all->list[all->count++] =
		(struct abandoned_peer){e->conflict.peer, height};
	if (height >= s->saved.peer_height)
		s->saved.peer_height = 0;
}

/* A gap abandons every history that branches off before its end. One
 * confirmation therefore covers everything that a peer can replay, whatever
 * the times in those blocks. */
static void on_conflict(struct recovery_step *out,
			const struct recovery_event *e)
{
	struct recovery_state *s = &out->next;
	struct recovery_file *f = &s->saved;
	const uint64_t height = e->conflict.height;
	const uint64_t common = e->conflict.is_first ? height - 1 : 0;
	const uint64_t common_ms =
		e->conflict.is_first ? e->conflict.parent_ms : 0;
	const bool is_new = f->conflict_height == 0;
	const bool adds_evidence =
		is_new || height < f->conflict_height ||
		(height == f->conflict_height && common > f->common_height);

	if (e->conflict.is_configured)
		remember_peer(s, e);
	if (e->conflict.is_first)
		s->branch_due_s = 0;
	if (!adds_evidence || common_ms < f->gap_until_ms ||
	    common_ms < e->seen->recorded.until_ms)
		return;
	if (is_new && !e->conflict.is_first)
		s->branch_due_s = s->up_s + BRANCH_SEARCH_S;
	f->common_height = common;
	f->conflict_height = height;
	f->is_confirmed = false;
	s->is_held |= is_alone(e->seen);
	out->effects[RECOVERY_REPORT_CONFLICT] = is_new;
	out->effects[RECOVERY_WAKE] = true;
}

/* Once a later set is proven, the comparisons are with that set. They cannot
 * show that this node's own set has its history again. */
static void on_compared(struct recovery_step *out,
			const struct recovery_event *e)
{
	struct recovery_state *s = &out->next;

	if (s->is_outvoted == e->is_outvoted ||
	    (s->is_outvoted && e->seen->facts.has_later_set))
		return;
	s->is_outvoted = e->is_outvoted;
	out->effects[RECOVERY_REPORT_OUTVOTED] = true;
	out->effects[RECOVERY_WAKE] = true;
}

static void on_offer(struct recovery_offer *offer,
		     const struct recovery_event *e)
{
	if (!hash_equal(&offer->block, &e->offer.block))
		*offer = (struct recovery_offer){.block = e->offer.block,
						 .since_ms = e->offer.mono_ms};
	if (e->offer.voter >= 0)
		voter_set_add(&offer->suppliers, (uint32_t)e->offer.voter);
}

/* --- The hold --- */

static bool is_starting(const struct recovery_state *s,
			const struct recovery_observation *v)
{
	return s->up_s < RECOVERY_LISTEN_S &&
	       v->own_finalize_view == s->opened_view;
}

/* The claim is saved, because the blocks still exist after the peer has
 * disconnected. */
static void on_claim(struct recovery_state *s, const struct recovery_event *e)
{
	const struct recovery_observation *v = e->seen;
	const struct abandoned_peer *known =
		recovery_find_abandoned(s, &e->peer.key);

	if (known && known->height == e->peer.height)
		return;
	if (known)
		forget_peer(&s->abandoned, (size_t)(known - s->abandoned.list));
	if (e->peer.height <= v->final_height ||
	    e->peer.height <= s->saved.peer_height || s->saved.is_confirmed ||
	    !is_alone(v) || v->facts.has_later_set ||
	    !(s->is_held || v->facts.is_log_unknown || is_starting(s, v)))
		return;
	s->saved.peer_height = e->peer.height;
	s->is_held = true;
}

static void open_rollback(struct recovery_step *out,
			  const struct recovery_observation *v)
{
	gaps_open(&out->next, v);
	out->effects[RECOVERY_BEGIN_SERIES] = true;
	out->effects[RECOVERY_DISMISS_BACKUPS] = true;
}

static void on_start(struct recovery_step *out, const struct recovery_event *e)
{
	const struct recovery_observation *v = e->seen;
	struct recovery_state *s = &out->next;

	s->opened_ms = e->start.mono_ms;
	s->opened_view = e->start.log_view;
	s->height = v->last_height;
	s->was_sole = s->saved.is_sole;
	s->is_held = e->start.is_log_lost ||
		     (is_alone(v) &&
		      (e->start.is_data_old || recovery_assess(s, v).evidence));
	/* The command could not record a gap on a stopped node. */
	if (s->saved.abandons_epochs && recovery_is_validator(v->facts.role) &&
	    !s->saved.is_rolling_back)
		open_rollback(out, v);
	s->saved.abandons_epochs = false;
}

static void on_epoch(struct recovery_state *s, const struct recovery_event *e)
{
	if (s->opened_view != UINT64_MAX)
		s->opened_view = 0;
	/* The operator has seen only the silent peers of the earlier set. */
	s->saved.is_confirmed = false;
	s->is_held |= is_alone(e->seen) &&
		      (e->is_log_old || e->seen->facts.is_log_unknown);
}

static void on_second(struct recovery_step *out, const struct recovery_event *e)
{
	struct recovery_state *s = &out->next;
	const uint64_t height = e->seen->last_height;

	out->effects[RECOVERY_RESTART] = s->restarts;
	if (s->restarts)
		return;
	s->up_s++;
	s->still_s = height == s->height ? s->still_s + 1 : 0;
	s->height = height;
	s->lacking_s = s->still_s > 0 && e->lacks_blocks ? s->lacking_s + 1 : 0;
}

static void try_release(struct recovery_step *out,
			const struct recovery_observation *v)
{
	struct recovery_state *s = &out->next;

	if (!s->saved.is_outdated && s->saved.peer_height > 0 &&
	    v->root_view > s->opened_view) {
		s->saved.is_outdated = true;
		/* Consensus must learn this before the hold can end. */
		out->effects[RECOVERY_WAKE] = true;
		return;
	}
	if (!recovery_assess(s, v).may_sign)
		return;
	/* Observers may lack the last blocks, so they cannot rule out a gap. */
	if (v->voters->count == 1 && v->facts.is_log_unknown)
		gaps_open(s, v);
	s->saved.peer_height = 0;
	s->saved.is_outdated = false;
	s->is_held = false;
	out->effects[RECOVERY_WAKE] = true;
}

/* The statements serve one recovery, which ends with its last write. */
static void finish(struct recovery_state *s,
		   const struct recovery_observation *v)
{
	struct recovery_file *f = &s->saved;

	if (!recovery_is_validator(v->facts.role) || v->is_writing)
		return;
	f->is_sole = f->is_confirmed = f->is_rolling_back = false;
	f->replaces_log &= s->restarts;
}

static void on_review(struct recovery_step *out,
		      const struct recovery_observation *v)
{
	struct recovery_state *s = &out->next;
	const bool was_held = s->is_held;

	if (was_held)
		try_release(out, v);

	const enum doubt evidence = recovery_assess(s, v).evidence;

	if (!was_held && evidence == DOUBT_NONE)
		finish(s, v);
	if (evidence == s->reported || s->up_s <= RECOVERY_LISTEN_S ||
	    (evidence != DOUBT_NONE && !recovery_is_validator(v->facts.role)))
		return;
	/* A block that records a gap can end a conflict. */
	out->effects[RECOVERY_WAKE] |= s->reported == DOUBT_CONFLICT;
	out->effects[RECOVERY_REPORT_EVIDENCE] = true;
	s->reported = evidence;
}

/* --- The operator --- */

static void on_confirm(struct recovery_step *out,
		       const struct recovery_observation *v)
{
	struct recovery_state *s = &out->next;
	const struct recovery_decision d = recovery_assess(s, v);

	if (d.risk == RISK_NONE)
		return;
	s->saved.is_confirmed = d.gives_up_peers;
	s->saved.replaces_log = d.replaces_log;
	s->saved.abandons_epochs = d.abandons_epochs;
	s->saved.is_rolling_back |= d.replaces_log;
	s->saved.peer_height = 0;
	s->restarts = d.restarts;
	if (d.records_gap)
		open_rollback(out, v);
	out->effects[RECOVERY_SAVE_PROOFS] = d.abandons_epochs;
	out->effects[RECOVERY_REVIEW_PEERS] = true;
	out->effects[RECOVERY_WAKE] = true;
}

/* With a new log, the node collects the evidence again. */
static void on_log_lost(struct recovery_state *s, bool is_sole)
{
	struct recovery_file *f = &s->saved;

	s->abandoned = (struct abandoned_peers){0};
	*f = (struct recovery_file){.gap_from_ms = f->gap_from_ms,
				    .gap_until_ms = f->gap_until_ms,
				    .is_gap_local = f->is_gap_local,
				    .is_sole = is_sole};
}

/* --- The step --- */

static void dispatch(struct recovery_step *out, const struct recovery_event *e)
{
	struct recovery_state *s = &out->next;

	switch (e->kind) {
	case RECOVERY_LOG_LOST:
		on_log_lost(s, e->is_sole);
		break;
	case RECOVERY_SET_ABANDONED:
		s->saved.abandons_epochs = true;
		s->saved.peer_height = s->saved.conflict_height = 0;
		break;
	case RECOVERY_LOG_REPLACED:
		s->saved.replaces_log = false;
		break;
	case RECOVERY_LOG_ABANDONED:
		s->discards_log = s->restarts = s->saved.replaces_log = true;
		out->effects[RECOVERY_DISMISS_OWN_BACKUPS] = true;
		break;
	case RECOVERY_START:
		on_start(out, e);
		break;
	case RECOVERY_EPOCH:
		on_epoch(s, e);
		break;
	case RECOVERY_SECOND:
		on_second(out, e);
		break;
	case RECOVERY_REVIEW:
		on_review(out, e->seen);
		break;
	case RECOVERY_BLOCK:
		gaps_on_block(out, e);
		break;
	case RECOVERY_CLAIM:
		on_claim(s, e);
		break;
	case RECOVERY_CONFLICT:
		on_conflict(out, e);
		break;
	case RECOVERY_COMPARED:
		on_compared(out, e);
		break;
	case RECOVERY_DOUBTING:
		gaps_on_doubting(out, e);
		break;
	case RECOVERY_PEER_GAP:
		gaps_on_peer_gap(s, e);
		break;
	case RECOVERY_OFFER:
		on_offer(&s->offer, e);
		break;
	case RECOVERY_CONFIRM:
		on_confirm(out, e->seen);
		break;
	}
}

static bool is_same_file(const struct recovery_file *a,
			 const struct recovery_file *b)
{
	return a->gap_from_ms == b->gap_from_ms &&
	       a->gap_until_ms == b->gap_until_ms &&
	       a->is_gap_local == b->is_gap_local &&
	       a->peer_height == b->peer_height &&
	       a->conflict_height == b->conflict_height &&
	       a->common_height == b->common_height &&
	       a->is_outdated == b->is_outdated && a->is_sole == b->is_sole &&
	       a->is_confirmed == b->is_confirmed &&
	       a->is_rolling_back == b->is_rolling_back &&
	       a->replaces_log == b->replaces_log &&
	       a->abandons_epochs == b->abandons_epochs;
}

/* The writes follow from the change, so no transition can omit a write. */
struct recovery_step recovery_step(const struct recovery_state *state,
				   const struct recovery_event *event)
{
	struct recovery_step out = {.next = *state};
	const struct recovery_state *next = &out.next;

	dispatch(&out, event);
	out.effects[RECOVERY_SAVE] = !is_same_file(&state->saved, &next->saved);
	out.effects[RECOVERY_SAVE_EARLIER_GAP] =
		state->earlier_gap.until_ms != next->earlier_gap.until_ms;
	out.effects[RECOVERY_SAVE_RETURNED] =
		state->returned_until_ms != next->returned_until_ms;
	out.effects[RECOVERY_SAVE_ABANDONED] =
		memcmp(state->abandoned.list, next->abandoned.list,
		       sizeof(next->abandoned.list)) != 0;
	return out;
}
