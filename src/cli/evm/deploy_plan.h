/* The checks and the cost estimate that precede a deployment. A dry run and a
 * real run make the same checks. Nothing is sent. */
#ifndef BCAI_CLI_EVM_DEPLOY_PLAN_H
#define BCAI_CLI_EVM_DEPLOY_PLAN_H

#include "cli/evm/deploy.h"

struct deploy_plan {
	/* An account with tokens for the trial deposit; zeros: search for one.
	 * Input. */
	struct evm_address holder;
	json_t *warnings; /* Borrowed; sentences are appended. */
	bool deposit_tried;
};

/* Check the token, the Safe, the chain's gas limit, the fee cap and the payer's
 * balance, and simulate the deployment and a deposit. `found` is the result of
 * deploy_find(), to which the estimated transactions, gas and fee are added. */
enum err deploy_plan(struct deploy_plan *plan, struct deployment *found,
		     struct chain_client *c, const struct deploy_spec *spec,
		     struct err_text *text) MUST_USE;
/* For contracts that exist, add the estimate of new_token_hand_over(). */
enum err deploy_plan_handover(struct deployment *found, struct chain_client *c,
			      const struct deploy_spec *spec,
			      struct err_text *text) MUST_USE;
/* Return the result of deploy_find_implementation(), with the estimated
 * transactions, gas and fee of the missing contracts. */
enum err deploy_plan_implementation(struct deployment *out,
				    struct chain_client *c,
				    const struct deploy_spec *spec,
				    struct err_text *text) MUST_USE;

#endif
