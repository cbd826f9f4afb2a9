/* The test that an RPC endpoint has the old state from which balances are read.
 */
#ifndef BCAI_CLI_POWER_OLD_STATE_H
#define BCAI_CLI_POWER_OLD_STATE_H

#include "cli/evm/chain_client.h"
#include "governance/power/token.h"

/* A vote of a week, on a reading of the previous day. */
#define OLD_STATE_USUAL_MS (9 * MS_DAY)

struct old_state {
	bool is_complete; /* false if the token is younger than the period */
	struct err_text summary;
};

/* The age that a reading can reach by the end of the longest vote. */
uint64_t old_state_needed_ms(const struct governance_params *params);
/* Returns ERR_CHECK_FAILED if the endpoint lacks the state of that age. Any
 * other error is a failure of the endpoint. */
enum err old_state_check(struct old_state *out, struct chain_client *client,
			 const struct evm_address *token, uint64_t age_ms,
			 struct err_text *text) MUST_USE;

#endif
