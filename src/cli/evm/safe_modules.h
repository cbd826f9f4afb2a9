/* The modules of a Safe. Each of them can spend all of its funds, so a treasury
 * or a gateway that no node watches must not remain among them. */
#ifndef BCAI_CLI_EVM_SAFE_MODULES_H
#define BCAI_CLI_EVM_SAFE_MODULES_H

#include "cli/evm/chain_client.h"
#include "governance/payload.h"

#define SAFE_MODULES_MAX 64u

struct safe_modules {
	struct evm_address safe;
	struct evm_address list[SAFE_MODULES_MAX]; /* in the Safe's order */
	/* A contract of this product other than the given ones. */
	bool is_stray[SAFE_MODULES_MAX];
	unsigned count;
};

/* `ours` has zeros before a deployment. Returns ERR_CHAIN_CONTRACTS if the Safe
 * does not list its modules, or has more than SAFE_MODULES_MAX. */
enum err safe_modules_read(struct safe_modules *out, struct chain_client *c,
			   const struct evm_address *safe,
			   const struct chain_contracts *ours,
			   struct err_text *text) MUST_USE;
/* Returns ERR_CHECK_FAILED, and names the call that disables the module, if the
 * module at `index` is stray. */
enum err safe_modules_check(const struct safe_modules *m, unsigned index,
			    struct err_text *text) MUST_USE;

#endif
