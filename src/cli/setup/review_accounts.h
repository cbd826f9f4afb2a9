/* The accounts in the review of a genesis (genesis_review.h). */
#ifndef BCAI_CLI_SETUP_REVIEW_ACCOUNTS_H
#define BCAI_CLI_SETUP_REVIEW_ACCOUNTS_H

#include "cli/core/cli.h"

#include "cli/setup/founders.h"

/* The field `accounts`: the totals, and the five largest accounts. */
json_t *review_accounts_summary(const struct genesis *g);
/* Add `voting_stake`, `other_accounts` and `all_accounts`. For text, a long
 * list has only the entries' accounts and the five largest. */
void review_accounts_put(json_t *review, const struct genesis *g,
			 const struct founders *founders, bool is_for_text);
void review_accounts_show(struct cli *cli, const json_t *review);

#endif
