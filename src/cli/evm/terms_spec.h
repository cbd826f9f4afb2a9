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
#include "governance/bridge/mainchain.h"

/* Policy of a new gateway: failed chain batches are retried, and there is no
 * delay, guard or recovery set. */
extern const struct chain_terms TERMS_DEFAULT;

/* The delay that a limit or a guard implies if no delay is given. */
#define TERMS_DELAY_S (2u * CHAIN_DAY_S)

/* The parts of the policy (CHAIN_TERMS_…) that options set. */
uint8_t terms_given(const struct cli *cli);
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
/* Parse a group. Returns ERR_USAGE if it is invalid. */
enum err terms_read_group(struct cli *cli, struct chain_group *g,
			  const char *spec, struct err_text *text) MUST_USE;
/* Returns ERR_USAGE and names an address that is both a guard and a member of
 * the recovery set. */
enum err terms_check_disjoint(const struct chain_terms *t,
			      struct err_text *text) MUST_USE;
/* The same for an address of either group whose key is on a validator's
 * machine: a gateway signer, the key "payer" in the data directory, or a payer
 * that the node reports. */
enum err terms_check_node_keys(struct cli *cli, const struct chain_terms *t,
			       const struct chain_member *signers,
			       uint32_t count, struct err_text *text) MUST_USE;
/* Returns ERR_USAGE if the chain is a known rollup whose sequencer can keep the
 * guards out for half of the delay or longer. */
enum err terms_check_rollup(const struct chain_terms *t, uint64_t chain,
			    struct err_text *text) MUST_USE;
/* List the missing safeguards, such as "a delay, guards". Returns false if none
 * is missing. */
#define TERMS_MISSING_BYTES 48
bool terms_missing(char out[TERMS_MISSING_BYTES], const struct chain_terms *t);

json_t *terms_group_value(const struct chain_group *g);
json_t *terms_value(const struct chain_terms *t);
/* Print the group in the field `guards`. */
void terms_show_guards(const json_t *value);
void terms_show(const json_t *value);

#endif
