/* A gateway's terms as people write and read them. A group of addresses is
 *
 *	[threshold=N] ADDRESS|KEY,…  |  council  |  none
 *
 * with more than half as the threshold, unless one is given. */
#ifndef BCAI_CLI_EVM_TERMS_SPEC_H
#define BCAI_CLI_EVM_TERMS_SPEC_H

#include "cli/core/cli.h"

#include "chain/terms.h"

/* Of a new gateway: what fails is tried again, and nobody but the validators
 * has a say until people name them. */
extern const struct chain_terms TERMS_DEFAULT;

/* Is any of them given as an option? */
bool terms_are_given(const struct cli *cli);
/* Change what the options name. ERR_USAGE also for what no gateway takes. */
enum err terms_take(struct cli *cli, struct chain_terms *t,
		    struct err_text *text) MUST_USE;
/* The addresses that its members have linked, with its threshold for vetoes. */
enum err terms_council(struct cli *cli, struct chain_group *out,
		       struct err_text *text) MUST_USE;
bool terms_group_has(const struct chain_group *g,
		     const struct evm_address *who);

json_t *terms_value(const struct chain_terms *t);
void terms_show(const json_t *value);

#endif
