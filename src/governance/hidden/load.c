/* Loading of trustees' records, and their checks against the proposals and the
 * ballots. Proofs are not verified again. SPEC hidden-votes 6.2. */
#include "governance/hidden/internal.h"

#include "base/arena.h"

/* The proposal's state in each phase but the last, the range of the messages of
 * the attempt's trustees, and whether a deadline runs. */
static const struct {
	enum proposal_state state;
	enum trustee_sent least, most;
	bool has_deadline;
} PHASES[] = {
	[HIDDEN_WAITING] = {STATE_SUBMITTED, SENT_NOTHING, SENT_NOTHING, true},
	[HIDDEN_COMMIT] = {STATE_SUBMITTED, SENT_NOTHING, SENT_COMMIT, true},
	[HIDDEN_DEAL] = {STATE_SUBMITTED, SENT_COMMIT, SENT_DEAL, true},
	[HIDDEN_CONFIRM] = {STATE_SUBMITTED, SENT_DEAL, SENT_CONFIRMATION,
			    true},
	[HIDDEN_KEYED] = {STATE_SUBMITTED, SENT_CONFIRMATION, SENT_CONFIRMATION,
			  false},
	[HIDDEN_SHARES] = {STATE_DECRYPTING, SENT_CONFIRMATION, SENT_SHARE,
			   true},
	[HIDDEN_OPENING] = {STATE_DECRYPTING, SENT_CONFIRMATION, SENT_SHARE,
			    false},
	[HIDDEN_QUEUED] = {STATE_DECRYPTING, SENT_CONFIRMATION,
			   SENT_CONFIRMATION, false},
	[HIDDEN_TURN] = {STATE_DECRYPTING, SENT_CONFIRMATION, SENT_CONFIRMATION,
			 true},
	[HIDDEN_VERIFYING] = {STATE_DECRYPTING, SENT_CONFIRMATION,
			      SENT_CONFIRMATION, false},
};

static bool fits_running(const struct hidden_vote *v, const struct proposal *p)
{
	uint32_t awaited = 0;

	for (uint32_t i = 0; i < v->count; i++) {
		const struct trustee *t = &v->trustees[i];

		if (t->number > 0 && (t->sent < PHASES[v->phase].least ||
				      t->sent > PHASES[v->phase].most ||
				      (t->fault && v->phase < HIDDEN_KEYED)))
			return false;
		awaited += hidden_awaited_step(v, t) != 0;
	}
	return (p->state == PHASES[v->phase].state ||
		(p->state == STATE_VOTING && v->phase == HIDDEN_KEYED)) &&
	       (v->deadline_ms > 0) == PHASES[v->phase].has_deadline &&
	       (v->count == 0) == (v->phase == HIDDEN_WAITING) &&
	       (awaited > 0) == (v->deadline_ms > 0 && v->count > 0);
}

static bool fits_phase(const struct hidden_vote *v, const struct proposal *p)
{
	if (p->conditions.meeting == 0 &&
	    v->dkg.attempt > v->count - v->dkg.count)
		return false;
	if (v->credit > 0 && v->credit >= hidden_row_work(v))
		return false;
	if (v->phase != HIDDEN_ENDED)
		return fits_running(v, p);
	return v->deadline_ms == 0 && !proposal_is_open(p) &&
	       p->state != STATE_DECRYPTING;
}

static bool fits_key(const struct hidden_vote *v, const struct proposal *p)
{
	const bool is_confirmed =
		v->count > 0 &&
		trustees_with(v, SENT_CONFIRMATION) == v->dkg.count;

	if (!proposal_has_key(p))
		return !is_confirmed && !proposal_was_opened(p);
	return is_confirmed &&
	       point_equal(p->vote_key, dkg_public_key(&v->dkg, 0));
}

/* Exactly the ballots before the cursor are open. */
static bool fits_ballots(const struct hidden_vote *v, const struct entry *e)
{
	const uint32_t hidden = e->p.tally.choice[CHOICE_HIDDEN - 1].voters;
	const struct ballots *all = &e->ballots;
	uint32_t spoiled = 0;

	if ((uint64_t)v->opened + hidden != tally_voters(&e->p.tally) ||
	    (e->p.state == STATE_DECRYPTING &&
	     (hidden == 0 || all->count == 0)))
		return false;
	for (uint32_t i = 0; i < all->count; i++) {
		if ((all->list[i].choice == CHOICE_HIDDEN) != (i >= v->opened))
			return false;
		spoiled += all->hidden[i].spoiled;
	}
	return all->count == 0 || spoiled == v->spoiled;
}

/* The shares are complete exactly from the start of opening on. */
static bool take_secret(struct hidden_vote *v, const struct proposal *p)
{
	struct group_scalar secret;
	const bool is_needed = v->phase == HIDDEN_OPENING || v->opened > 0;

	if (is_needed !=
	    (v->count > 0 && trustees_with(v, SENT_SHARE) >= v->dkg.threshold))
		return false;
	if (v->phase != HIDDEN_OPENING)
		return v->opened == 0 || v->phase == HIDDEN_ENDED;
	if (!hidden_secret_key(&secret, v) ||
	    !point_equal(point_base(secret), p->vote_key))
		return false;
	v->secret = secret;
	return true;
}

/* The ballots stay hidden, and the tally changes only after the last plaintext.
 */
static bool fits_secret(const struct hidden_vote *v, const struct entry *e)
{
	const struct proposal *p = &e->p;
	const uint64_t voters = tally_voters(&p->tally);
	const bool has_mix =
		p->state == STATE_DECRYPTING ||
		p->reason == REASON_NOT_DECRYPTED ||
		(p->reason == REASON_KEY_LOST && v->mix.ballots > 0) ||
		secret_is_decrypted(v);

	for (uint32_t i = 0; i < e->ballots.count; i++)
		if (e->ballots.list[i].choice != CHOICE_HIDDEN ||
		    e->ballots.hidden[i].spoiled)
			return false;
	if (!has_mix)
		return v->mix.ballots == 0 && v->opened == 0 &&
		       p->state != STATE_COUNTING &&
		       p->tally.choice[CHOICE_HIDDEN - 1].voters == voters;
	return v->mix.ballots > 0 && v->mix.ballots == voters &&
	       trustees_with(v, SENT_SHARE) == 0 &&
	       (!proposal_needs_ballots(p) || e->ballots.count == voters) &&
	       p->tally.choice[CHOICE_HIDDEN - 1].voters ==
		       (secret_is_decrypted(v) ? 0 : voters);
}

static bool take_mode(struct hidden_vote *v, const struct entry *e)
{
	if (e->p.privacy == PRIVACY_SECRET)
		return !privacy_is_too_large(e->p.privacy, e->p.total.voters) &&
		       fits_secret(v, e);
	return v->mix.ballots == 0 && fits_ballots(v, e) &&
	       take_secret(v, &e->p);
}

bool hidden_load(struct governance *g, struct entry *e, struct bytes value)
{
	const struct proposal *p = &e->p;
	struct hidden_vote v;

	if (!proposal_is_hidden(p) || p->submitted_ms == 0 ||
	    hidden_record_read(&v, value) || !fits_phase(&v, p) ||
	    !fits_key(&v, p) || !take_mode(&v, e))
		return false;
	for (uint32_t i = 0; i < v.count; i++) {
		uint32_t account = NO_ACCOUNT;

		if (!accounts_find(&g->accounts, &account,
				   &v.trustees[i].key) ||
		    account != v.trustees[i].account)
			return false;
	}
	e->hidden = mem_copy(&v, sizeof(v));
	if (v.mix.ballots > 0 && proposal_needs_ballots(p))
		parts_begin(e);
	hidden_enlist(g, e);
	return true;
}

bool hidden_load_finish(struct governance *g)
{
	for (uint32_t i = 0; i < g->entry_count; i++) {
		struct entry *e = &g->entries[i];
		const struct proposal *p = &e->p;

		if (e->hidden && !parts_load_finish(e))
			return false;
		if (!e->hidden &&
		    (p->state == STATE_DECRYPTING ||
		     p->tally.choice[CHOICE_HIDDEN - 1].voters > 0 ||
		     (proposal_is_hidden(p) &&
		      (p->submitted_ms > 0 || proposal_is_open(p)))))
			return false;
	}
	return true;
}
