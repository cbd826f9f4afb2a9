/* Defaults for the arguments of `call` actions that the proposer omitted: the
 * gas, the code hash and whether the call must return true. They come from a
 * simulation by the node, and each is reported on stderr. */
#ifndef BCAI_CLI_SIGNING_CALL_DEFAULTS_H
#define BCAI_CLI_SIGNING_CALL_DEFAULTS_H

#include "cli/core/cli.h"

#include "base/arena.h"
#include "governance/proposals/actions.h"

/* The arguments that an action leaves open. All false unless it is a call. */
struct call_omitted {
	bool gas;
	bool code;
	bool returns;	 /* the action does not decide on `require_true` */
	bool is_boolean; /* its `sig=` has the return type bool */
	uint64_t fallback_gas; /* if the simulation fails; 0: refuse the call */
};

/* Fill in what `omitted`, which has one entry for each action, names.
 *
 * ERR_USAGE  the gas or the code hash is omitted and cannot be determined
 * ERR_TOO_LARGE  the actions exceed the gas of a chain batch */
enum err call_defaults_fill(struct cli *cli, struct action *actions,
			    const struct call_omitted *omitted, uint32_t count,
			    struct arena *arena,
			    struct err_text *text) MUST_USE;

/* Return ERR_ACTION_NOT_ALLOWED if a simulation shows that a treasury-call
 * needs a constitutional proposal. Only the chain knows the Safe's modules. */
enum err call_targets_check(struct cli *cli, uint32_t type,
			    const struct action_list *actions,
			    struct err_text *text) MUST_USE;

#endif
