/* The demand for a full ballot, which protects members who cannot attend at the
 * hour that the conveners chose. SPEC meetings 3.3. */
#include "governance/meetings/meetings.h"

#include "governance/authority/protection.h"
#include "governance/authority/roll.h"

#define MEMBERS_PER_DEMAND 10U

/* Registrars must not be able to raise the number of demands by admissions. */
static bool is_established(const struct governance *g, uint32_t account)
{
	return protection_applies(g) ? roll_has(g, account)
				     : g->accounts.list[account].eligible;
}

bool governance_may_demand(const struct governance *g, uint32_t account)
{
	return is_established(g, account) ||
	       (rule_applies(g, PROTOCOL_MEMBER_DEMANDS) &&
		g->accounts.list[account].eligible);
}

uint32_t demands_needed(const struct governance *g)
{
	const uint32_t limit = MEETING_DEMANDS_MAX * MEMBERS_PER_DEMAND;
	uint32_t members = 0;

	for (uint32_t i = 0; i < g->accounts.count && members < limit; i++)
		members += is_established(g, i);
	return members > 0 ? (members - 1) / MEMBERS_PER_DEMAND + 1 : 1;
}

enum err demand_check(const struct governance *g, const struct meeting *m,
		      uint32_t sender, struct err_text *text)
{
	if (m->state != MEETING_ANNOUNCED && !countdown_item(g, m))
		return err_set(text, ERR_WRONG_STATE, "meeting %u is %s",
			       m->number, meeting_state_name(m->state));
	if (m->is_full_ballot)
		return err_set(text, ERR_WRONG_STATE,
			       "meeting %u already has a full ballot",
			       m->number);
	if (!governance_may_demand(g, sender))
		return err_set(text, ERR_NOT_ELIGIBLE,
			       "only members%s can demand a full ballot",
			       rule_applies(g, PROTOCOL_MEMBER_DEMANDS)
				       ? ""
				       : " who can vote on offices");
	for (uint32_t i = 0; i < m->demand_count; i++)
		if (m->demands[i] == sender)
			return err_set(text, ERR_WRONG_STATE,
				       "the account has already demanded a "
				       "full ballot");
	return ERR_OK;
}

void demand_grant(struct governance *g, struct meeting *m)
{
	assert(!m->is_full_ballot);
	m->is_full_ballot = true;
	countdown_apply_demand(g, m);
	meeting_report(g, m, MEETING_EVENT_FULL_BALLOT, NO_ACCOUNT, 0);
}

void demand_apply(struct governance *g, struct meeting *m, uint32_t sender)
{
	const uint32_t needed = demands_needed(g);

	if (needed < m->demands_needed)
		m->demands_needed = needed;
	assert(m->demand_count < MEETING_DEMANDS_MAX);
	m->demands[m->demand_count++] = sender;
	meeting_report(g, m, MEETING_EVENT_DEMANDED, sender, 0);
	if (m->demand_count >= m->demands_needed)
		demand_grant(g, m);
}
