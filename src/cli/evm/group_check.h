/* A check on the chain that the guards and the recovery set could act, and that
 * no key belongs to both through a Safe.
 *
 * A member could act if it is a Safe with enough owners, or an account with the
 * coins for one transaction. The chain cannot show that anybody still has the
 * keys. The owners of a Safe that is itself an owner are not examined. */
#ifndef BCAI_CLI_EVM_GROUP_CHECK_H
#define BCAI_CLI_EVM_GROUP_CHECK_H

#include "chain/terms.h"
#include "cli/evm/chain_client.h"
#include "cli/evm/chain_members.h"

struct group_readiness {
	bool known; /* false if there is no group, or the endpoint failed */
	uint32_t guards, recovery; /* members that could act now */
};

/* Append a sentence to `warnings` for each problem, including a failure of the
 * check itself. Unless `signers` is NULL, the owners of each Safe are also
 * compared with the validators' keys. */
struct group_readiness group_check(json_t *warnings, struct cli *cli,
				   struct chain_client *c,
				   const struct chain_terms *t,
				   const struct members *signers);
/* The same for a command that prints the warnings to stderr. */
void group_check_note(struct cli *cli, struct chain_client *c,
		      const struct chain_terms *t,
		      const struct members *signers);

/* Whether both groups reach their thresholds. */
bool group_readiness_suffices(const struct group_readiness *r,
			      const struct chain_terms *t);
/* Add `guards_ready` and `recovery_ready` to a result, and print them. */
void group_readiness_put(json_t *result, const struct group_readiness *r);
void group_readiness_show(const json_t *result);

#endif
