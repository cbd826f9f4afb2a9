#include "governance/query/offers.h"

#include "governance/authority/review.h"
#include "governance/internal.h"

bool offer_is_admitted(const struct governance *g, uint32_t account,
		       const struct payload *payload)
{
	const struct governance_context ctx = {.account = account,
					       .height = g->advance.height,
					       .time_ms = g->advance.time_ms};

	return ctx.time_ms > 0 &&
	       governance_check(g, &ctx, payload, NULL) == ERR_OK;
}

static bool offer_appeal(const struct governance *g, uint32_t account,
			 const struct action *action)
{
	static const uint8_t TITLE[] = "Appeal";
	const struct payload submit = {
		PAYLOAD_SUBMIT,
		.submit = {TYPE_STANDARD, .title = {TITLE, sizeof(TITLE) - 1},
			   .actions = {action, 1}}};

	return offer_is_admitted(g, account, &submit);
}

bool offer_act_appeal(const struct governance *g, uint32_t account,
		      uint32_t act)
{
	const struct action action = {ACTION_APPEAL, .appeal.act = act};

	return offer_appeal(g, account, &action);
}

bool offer_result_appeal(const struct governance *g, uint32_t account,
			 const struct proposal *p)
{
	const struct action action = {ACTION_APPEAL_RESULT,
				      .appeal_result.proposal = p->number};

	return review_is_waiting(governance_review(g, p->number), p) &&
	       offer_appeal(g, account, &action);
}
