/* Parsing and display of the gateway policy (`Terms` in the contracts). A group
 * of addresses is written as
 *
 *   [threshold=N] ADDRESS|KEY,…  |  council  |  none
 *
 * The default threshold is a majority of the group. */
#ifndef BCAI_CLI_EVM_TERMS_SPEC_H
#define BCAI_CLI_EVM_TERMS_SPEC_H

#include "cli/core/cli.h"

#include "chain/terms.h"

/* Policy of a new gateway: failed chain batches are retried, and there is no
 * delay, guard or recovery set. */
extern const struct chain_terms TERMS_DEFAULT;

/* Return true if an option sets a field of the policy. */
bool terms_are_given(const struct cli *cli);
/* Apply the options to *t. Returns ERR_USAGE for invalid options, including
 * values that the gateway would reject. */
enum err terms_take(struct cli *cli, struct chain_terms *t,
		    struct err_text *text) MUST_USE;
/* Build a group from the council members' linked addresses, with the council's
 * veto threshold. */
enum err terms_council(struct cli *cli, struct chain_group *out,
		       struct err_text *text) MUST_USE;
bool terms_group_has(const struct chain_group *g,
		     const struct evm_address *who);

json_t *terms_value(const struct chain_terms *t);
void terms_show(const json_t *value);

#endif
