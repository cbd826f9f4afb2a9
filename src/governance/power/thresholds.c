#include "governance/power/thresholds.h"

#include "governance/internal.h"

#define PROPOSER_STEPS 200U /* in the whole supply */
#define VOTER_STEPS    100000U
#define FREE_SLOTS     (LIMIT_PROPOSALS_OPEN / 2)
#define SLOTS_A_LEVEL  32U

/* A fixed step can exceed a small supply, so that one simple majority could
 * exclude everybody else, also from constitutional votes. */
void power_adapt_step(struct governance_param_info *info,
		      const struct governance *g, size_t index)
{
	const struct reading *reading =
		governance_token(g) ? governance_newest_reading(g) : NULL;

	if (!reading || (index != PARAM_PROPOSAL_MIN_STAKE &&
			 index != PARAM_VOTE_MIN_STAKE))
		return;
	info->step =
		reading->point.base /
		(index == PARAM_VOTE_MIN_STAKE ? VOTER_STEPS : PROPOSER_STEPS);
	if (info->step == 0)
		info->step = 1;
}

/* There is no deposit, and the same tokens can propose from a new address in
 * each reading. A small holder could otherwise occupy every slot. */
enum err power_check_slot(const struct governance *g, uint32_t account,
			  uint32_t open, struct err_text *text)
{
	uint64_t least = g->params.value[PARAM_PROPOSAL_MIN_STAKE];
	const struct power_token token =
		reading_token(g, power_snapshot_epoch(g));
	char needs[POWER_TEXT_BYTES];
	uint64_t power = 0;

	if (!governance_token(g) || open < FREE_SLOTS)
		return ERR_OK;
	if (least == 0)
		least = 1;
	for (uint32_t i = FREE_SLOTS; i <= open && least < LIMIT_STAKE_TOTAL;
	     i += SLOTS_A_LEVEL)
		least *= 2;
	if (governance_holder(g, account) &&
	    governance_current_power(g, account, &power) && power >= least)
		return ERR_OK;
	return err_set(text, ERR_TOO_MANY_OPEN,
		       "the network has %u open proposals, so another requires "
		       "votes of %s",
		       open, power_text(needs, &token, least));
}
