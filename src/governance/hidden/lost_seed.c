/* A trustee's report that it has lost its seed. SPEC authority 4.2. */
#include "governance/hidden/internal.h"

/* A complete turn counts, whatever has happened to the seed since. */
static bool has_delivered(const struct hidden_vote *v, const struct trustee *t)
{
	const struct mix *m = &v->mix;

	for (uint32_t i = v->dkg.threshold; i < m->step; i++)
		if (m->steps[i].trustee == t->number)
			return true;
	return t->sent == SENT_SHARE ||
	       (v->phase == HIDDEN_VERIFYING &&
		m->steps[m->step].trustee == t->number);
}

bool hidden_can_report_loss(const struct hidden_vote *v,
			    const struct trustee *t)
{
	return !t->fault && t->sent >= SENT_COMMIT &&
	       v->phase != HIDDEN_OPENING && v->phase != HIDDEN_ENDED &&
	       !has_delivered(v, t);
}

enum err lost_seed_check(const struct hidden_vote *v, const struct trustee *t,
			 const struct payload_trustee *p, struct err_text *text)
{
	if (p->round == v->dkg.attempt && hidden_can_report_loss(v, t))
		return ERR_OK;
	return err_set(
		text, ERR_WRONG_STATE,
		"proposal %u does not need this trustee's seed of round %u",
		p->proposal, p->round);
}

/* An item that waits for the chair has no ballots, and its repetition would
 * need a new notice. The limit keeps a trustee from repeating this forever. */
static bool needs_new_key(const struct entry *e)
{
	const struct hidden_vote *v = e->hidden;

	return e->p.conditions.awaits_chair &&
	       hidden_sound_trustees(v) == v->dkg.threshold &&
	       v->dkg.attempt < DKG_TRUSTEES_MAX;
}

static void renew_key(struct governance *g, struct entry *e)
{
	entry_delist(g, e);
	e->p.vote_key = (struct group_point){0};
	entry_enlist(g, e);
	pending_proposal(g, e);
	keygen_begin(g, e);
}

void lost_seed_apply(struct governance *g, struct entry *e, struct trustee *t)
{
	struct hidden_vote *v = e->hidden;

	if (needs_new_key(e)) {
		renew_key(g, e);
		return;
	}
	/* The vote's records have no separate fault for a lost seed. */
	t->fault = TRUSTEE_ABSENT;
	hidden_report(g, e, TRUSTEE_EVENT_LOST, t->account);
	if (hidden_sound_trustees(v) < v->dkg.threshold) {
		steps_forget(&v->mix);
		v->credit = 0;
		deposit_return(g, e);
		end_proposal(g, e, STATE_EXPIRED, REASON_KEY_LOST,
			     g->advance.time_ms);
	} else if (v->phase < HIDDEN_KEYED) {
		keygen_begin(g, e);
	} else if (steps_holder(v) == t) {
		steps_release(g, e);
	}
}
