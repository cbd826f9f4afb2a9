#include "governance/members/general_appeal.h"

#include "governance/authority/protection.h"
#include "governance/internal.h"

/* A block takes no further act once it has undone this many accounts. */
#define ACCOUNTS_PER_BLOCK 256U
/* Bounds the cost of a refusal. A longer register is assumed to have an
 * appealable act. */
#define ACTS_CHECKED_MAX 1024U
#define VOTING_MAX_MS	 (7 * MS_DAY)

/* Registrars can also act through guardians whose keys they have replaced. For
 * an act with a deadline, the result changes only when register_arm runs. */
static bool is_by_registrars(const struct governance *g,
			     const struct register_act *a)
{
	if (a->kind == REGISTER_LEAVE || a->is_own || a->by_wallet)
		return false;
	if (a->kind != REGISTER_REPLACE)
		return true;
	if (register_act_is_pending(a))
		return !(a->not_registrars & 1);
	return a->holds_seat ||
	       !key_had_trusted_recovery(g, a->member, &a->old_key);
}

static bool is_covered(const struct governance *g, const struct register_act *a,
		       uint64_t submitted_ms)
{
	return (register_act_is_pending(a) ||
		(a->state == REGISTER_DONE &&
		 submitted_ms < governance_appeal_end_ms(g, a))) &&
	       is_by_registrars(g, a);
}

static const struct proposal *running_appeal(const struct governance *g)
{
	const struct entry *e = entry_of(g, g->roll.general_appeal);

	return e && e->p.ended_ms == 0 ? &e->p : NULL;
}

uint32_t general_appeal_against(const struct governance *g,
				const struct register_act *a)
{
	const struct proposal *p = running_appeal(g);

	return p && a->number <= p->conditions.last_act &&
			       is_covered(g, a, p->created_ms)
		       ? p->number
		       : 0;
}

enum err general_appeal_check(const struct governance *g, struct err_text *text)
{
	if (!protection_applies(g))
		return err_set(text, ERR_NO_APPEAL,
			       "a general appeal needs members.protection; "
			       "appeal against each act instead");
	if (running_appeal(g))
		return err_set(
			text, ERR_NO_APPEAL,
			"proposal %u is already a general appeal; appeal "
			"against later acts singly, or when it has ended",
			g->roll.general_appeal);
	for (uint32_t n = g->roll.count; n > 0; n--)
		if (n > ACTS_CHECKED_MAX ||
		    is_covered(g, register_act_of(g, n), g->advance.time_ms))
			return ERR_OK;
	/* Registrars can retract the acts that let them forge ballots. */
	if (g->roll.count > 0 && review_takes_general_appeal(g))
		return ERR_OK;
	return err_set(text, ERR_NO_APPEAL,
		       "no act of the registrars is pending or in its appeal "
		       "period");
}

void general_appeal_lodge(struct governance *g, struct proposal *p)
{
	p->conditions.last_act = g->roll.count;
	g->roll.general_appeal = p->number;
	general_appeal_arm(g, p);
}

void general_appeal_arm(struct governance *g, const struct proposal *p)
{
	for (uint32_t n = 1; n <= p->conditions.last_act; n++)
		if (is_covered(g, register_act_of(g, n), p->created_ms))
			register_arm(g, register_act_of(g, n));
}

/* Acts that follow the submission must still be appealable when the next
 * general appeal can begin. No timelock is needed, because nobody can veto. */
void general_appeal_limit_periods(struct rules *rules)
{
	if (rules->delay_ms > MS_DAY)
		rules->delay_ms = MS_DAY;
	if (rules->voting_ms > VOTING_MAX_MS)
		rules->voting_ms = VOTING_MAX_MS;
	if (rules->late_window_ms > MS_DAY)
		rules->late_window_ms = MS_DAY;
	rules->timelock_ms = 0;
}

/* Whether the hold of this appeal, which may be NULL, includes the member. */
static bool is_held_by(const struct governance *g,
		       const struct proposal *appeal, uint32_t account)
{
	return appeal && accounts_is_newcomer(&g->accounts, account,
					      appeal->conditions.holds_roll_ms);
}

/* An appeal against an unrelated act delays a member's entry to the roll, but
 * must not extend the time in which the member can be removed. */
static bool is_provisional(const struct governance *g, const struct proposal *p,
			   uint32_t account)
{
	const struct proposal *individual = governance_proposal(
		g, appeal_individual(g, access_act(g, account)));

	return governance_is_on_probation(g, p, account) &&
	       (is_held_by(g, p, account) ||
		is_held_by(g, individual, account));
}

/* The roll is spared, so that registrars cannot use its members as hostages. It
 * includes the founding invitations, whose new links are not spared. */
static bool is_spared(const struct governance *g, const struct proposal *p,
		      const struct register_act *a, uint32_t account)
{
	if (a->kind == REGISTER_INVITE && account < g->accounts.founding_count)
		return true;
	if (member_is_invitation(g, account))
		return false;
	return !is_provisional(g, p, account) ||
	       removal_check_rest(g, g->accounts.list[account].eligible,
				  NULL) != ERR_OK;
}

/* An invite with spared accounts stays open to an individual appeal. */
static void undo_invite(struct governance *g, const struct proposal *p,
			struct register_act *a)
{
	bool spares = false;

	for (uint32_t i = 0; i < a->count; i++) {
		const uint32_t account = access_account(a, i);

		if (!uninvite_reaches(g, a, account, p))
			continue;
		if (is_spared(g, p, a, account))
			spares = true;
		else
			uninvite_account(g, a, account, p);
	}
	if (!spares)
		register_become(g, a, REGISTER_OVERTURNED, g->advance.time_ms);
}

/* There are two passes from the newest act to the oldest. Admissions are in the
 * second, so that excluded members return before the last newcomer is removed.
 * Returns the number of accounts that the step concerned. */
static uint32_t undo_step(struct governance *g, const struct proposal *p,
			  uint64_t step)
{
	const uint32_t last = p->conditions.last_act;
	struct register_act *a =
		register_act_of(g, last - (uint32_t)(step % last));
	const bool admits = act_gives_access(a) && a->state == REGISTER_DONE;

	if (admits != (step >= last) || !is_covered(g, a, p->created_ms))
		return 0;
	if (admits)
		undo_invite(g, p, a);
	else if (overturn_check(g, a->number, NULL) == ERR_OK)
		overturn_apply(g, a->number);
	return a->count > 0 ? a->count : 1;
}

bool general_appeal_undo_some(struct governance *g, struct entry *e)
{
	struct vote_conditions *c = &e->p.conditions;
	const uint64_t steps = 2 * (uint64_t)c->last_act;
	uint32_t accounts = 0;

	while (c->undo_steps < steps && accounts < ACCOUNTS_PER_BLOCK)
		accounts += undo_step(g, &e->p, c->undo_steps++);
	if (c->undo_steps == steps)
		return true;
	entry_delist(g, e);
	e->p.execute_after_ms = later(g->advance.time_ms, 1);
	entry_enlist(g, e);
	pending_proposal(g, e);
	return false;
}

bool general_appeal_fits(const struct governance *g, const struct proposal *p)
{
	const struct vote_conditions *c = &p->conditions;

	return c->last_act > 0 && c->last_act <= g->roll.count &&
	       c->undo_steps <= 2 * (uint64_t)c->last_act &&
	       (p->ended_ms > 0 || p->number == g->roll.general_appeal);
}
