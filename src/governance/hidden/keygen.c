/* The rounds of key generation, with removals and new attempts. SPEC
 * hidden-votes 4.3. */
#include "governance/hidden/internal.h"

void keygen_begin(struct governance *g, struct entry *e)
{
	struct hidden_vote *v = e->hidden;
	const uint8_t threshold = (uint8_t)(v->count / 2 + 1);

	if (hidden_sound_trustees(v) < threshold) {
		hidden_expire(g, e);
		return;
	}

	/* Nominations change the proposal's id, so the first attempt fixes it.
	 */
	const bool is_first = v->phase == HIDDEN_WAITING;
	const struct hash id = is_first ? e->p.id : v->dkg.id;
	const uint8_t attempt = is_first ? 0 : (uint8_t)(v->dkg.attempt + 1);

	v->dkg = (struct dkg){
		.id = id, .attempt = attempt, .threshold = threshold};
	for (uint32_t i = 0; i < v->count; i++) {
		struct trustee *t = &v->trustees[i];

		t->number = t->fault ? 0 : ++v->dkg.count;
		t->sent = SENT_NOTHING;
		t->confirmation = (struct schnorr_proof){0};
	}
	hidden_enter(g, e, HIDDEN_COMMIT,
		     hidden_after(g, PARAM_TRUSTEE_WAIT_MS));
	hidden_report(g, e, TRUSTEE_EVENT_ATTEMPT, e->p.proposer);
}

/* Voters lose no time to a late key. */
static void publish_key(struct governance *g, struct entry *e)
{
	const struct group_point key = dkg_public_key(&e->hidden->dkg, 0);
	const uint64_t now_ms = g->advance.time_ms;
	struct proposal *p = &e->p;

	/* Only trustees that all collude can make their parts cancel. */
	if (!point_is_valid(key)) {
		hidden_expire(g, e);
		return;
	}
	entry_delist(g, e);
	p->vote_key = key;
	entry_enlist(g, e);
	pending_proposal(g, e);
	if (now_ms > p->voting_start_ms)
		postpone_voting(g, e, now_ms);
	hidden_enter(g, e, HIDDEN_KEYED, 0);
	hidden_report(g, e, TRUSTEE_EVENT_KEY, p->proposer);
}

/* The others' time starts when the threshold is reached, so that trustees that
 * return from a common outage together are not removed. */
static void advance(struct governance *g, struct entry *e,
		    enum trustee_sent sent)
{
	const struct hidden_vote *v = e->hidden;
	const uint32_t answered = trustees_with(v, sent);
	const uint64_t wait_ms = hidden_after(g, PARAM_TRUSTEE_WAIT_MS);

	if (answered == v->dkg.count && v->phase == HIDDEN_CONFIRM)
		publish_key(g, e);
	else if (answered == v->dkg.count)
		hidden_enter(g, e, v->phase + 1, wait_ms);
	else if (answered == v->dkg.threshold)
		hidden_enter(g, e, v->phase,
			     hidden_after(g, PARAM_TRUSTEE_ROUND_MS));
	else if (answered < v->dkg.threshold)
		hidden_enter(g, e, v->phase, wait_ms);
}

/* Store the message. Returns 0 if it is valid, and otherwise the number of the
 * trustee that is to blame. */
static uint32_t take_message(struct dkg *dkg, struct trustee *t,
			     const struct payload_trustee *p)
{
	struct dkg_commit *commit = &dkg->commits[t->number - 1];
	struct dkg_deal *deal = &dkg->deals[t->number - 1];
	struct dkg_complaint complaint;
	struct reader r;
	bool is_valid = false;

	reader_init(&r, p->data.data, p->data.size);
	if (p->step == TRUSTEE_COMMIT) {
		read_copy(&r, commit, sizeof(*commit));
		is_valid = dkg_commit_is_valid(commit);
	} else if (p->step == TRUSTEE_DEAL) {
		dkg_deal_read(&r, dkg, deal);
		is_valid = dkg_deal_is_valid(dkg, t->number, deal);
	} else if (p->step == TRUSTEE_CONFIRM) {
		read_copy(&r, &t->confirmation, sizeof(t->confirmation));
		is_valid = dkg_confirmation_is_valid(dkg, t->number,
						     &t->confirmation);
	} else {
		read_copy(&r, &complaint, sizeof(complaint));
		return dkg_culprit(dkg, t->number, &complaint);
	}
	return is_valid ? 0 : t->number;
}

void keygen_apply(struct governance *g, struct entry *e, struct trustee *t,
		  const struct payload_trustee *p)
{
	struct hidden_vote *v = e->hidden;
	const uint32_t culprit = take_message(&v->dkg, t, p);

	if (culprit == 0) {
		advance(g, e, ++t->sent);
		return;
	}
	for (uint32_t i = 0; i < v->count; i++)
		if (v->trustees[i].number == culprit)
			trustee_blame(g, e, &v->trustees[i], TRUSTEE_BARRED);
	keygen_begin(g, e);
}
