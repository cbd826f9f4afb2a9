/* The check that an RPC endpoint has the history of a reading.
 *
 * An endpoint on another fork returns the votes of other holders, and some
 * endpoints return zero for pruned state. The check's requests therefore end
 * every batch of calls for a reading. SPEC token-power 3.2. */
#ifndef BCAI_CHAIN_TOKEN_HISTORY_H
#define BCAI_CHAIN_TOKEN_HISTORY_H

#include "chain/token_votes.h"
#include "governance/power/power.h"

enum history_verdict {
	HISTORY_PRESENT,
	HISTORY_PRESENT_PRUNED, /* only the reading's header is missing */
	HISTORY_REPEAT,		/* repeat the batch with `is_pruned` */
	HISTORY_REPLACED,	/* the reading's block has another hash */
	HISTORY_MISSING,
};

struct history_check {
	const struct power_token *token;
	struct reading reading;
	struct reading newest;
	bool is_pruned;	       /* also request later headers */
	bool is_supply_stated; /* power.supply is above 0 */
};

/* Append the requests to a batch. */
void history_check_request(const struct history_check *check, json_t *requests);
/* Evaluate the last `results` of that batch. Sets `text` for the last two
 * verdicts. */
enum history_verdict history_check_result(const struct history_check *check,
					  const json_t *results,
					  struct err_text *text);

#endif
