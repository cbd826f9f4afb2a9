/* Exclusion and resignation of members. SPEC members 4.4. */
#include "governance/internal.h"

enum err removal_check_rest(const struct governance *g, uint32_t voters,
			    struct err_text *text)
{
	if (voters == g->accounts.total.voters)
		return err_set(text, ERR_LAST_MEMBER,
			       "no other account has voting power");
	return ERR_OK;
}

static enum err check_removal(const struct governance *g,
			      const struct register_act *a, uint64_t time_ms,
			      struct err_text *text)
{
	enum err err = member_check_standing(g, a->member, text);

	(void)time_ms;
	if (err)
		return err;
	if (governance_member_state(g, a->member) == MEMBER_OUTSIDE)
		return err_set(
			text, ERR_NOT_MEMBER,
			"the account is already excluded from governance");
	return removal_check_rest(g, g->accounts.list[a->member].eligible,
				  text);
}

static void remove_member(struct governance *g, struct register_act *a)
{
	bool leaves = a->kind == REGISTER_LEAVE;

	member_set_standing(g, a->member,
			    leaves ? MEMBER_LEFT : MEMBER_EXCLUDED, a->number);
	member_tell(g, a->member,
		    leaves ? MEMBER_STEP_LEFT : MEMBER_STEP_EXCLUDED,
		    a->number);
}

static void restore(struct governance *g, const struct register_act *a)
{
	member_set_standing(g, a->member, MEMBER_ACTIVE, 0);
	member_tell(g, a->member, MEMBER_STEP_RESTORED, a->number);
}

const struct register_effect REMOVE_EFFECT = {check_removal, remove_member,
					      restore};
