#include "governance/members/name_removal.h"

#include "governance/internal.h"

enum err name_removal_check(const struct governance *g, uint32_t sender,
			    const struct public_key *member,
			    struct err_text *text)
{
	uint32_t account = NO_ACCOUNT;

	if (!governance_is_registrar(g, sender))
		return err_set(text, ERR_UNAUTHORISED,
			       "only a registrar can remove the name of "
			       "another account");
	if (!governance_find_account(g, &account, member))
		return err_set(text, ERR_UNKNOWN_ACCOUNT,
			       "the former member's key has no account");
	if (!member_has_departed(g, account))
		return err_set(text, ERR_WRONG_STATE,
			       "the membership has not ended, or its end can "
			       "still be appealed");
	return ERR_OK;
}

void name_removal_apply(struct governance *g, const struct public_key *member)
{
	uint32_t account = NO_ACCOUNT;
	const bool is_known = governance_find_account(g, &account, member);

	assert(is_known);
	naming_apply(g, account, (struct bytes){NULL, 0});
}
