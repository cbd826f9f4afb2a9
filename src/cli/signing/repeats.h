/* The refusal of a payment that the node reports as a repetition, unless its
 * author confirms it (doc/guide/treasury.md). */
#ifndef BCAI_CLI_SIGNING_REPEATS_H
#define BCAI_CLI_SIGNING_REPEATS_H

#include "cli/core/cli.h"
#include "governance/proposals/actions.h"

#define OPTION_PAY_AGAIN                                                       \
	{                                                                      \
		"pay-again", "LIST", false,                                    \
			"Confirm repeated payments as intended, as the "       \
			"refusal names them: 1-3@12 confirms that actions 1 "  \
			"to 3 repeat proposal 12, and no later one"            \
	}

/* That option, --accept-loss, and those of every command that signs. */
extern const struct cli_option PAYING_OPTIONS[];

/* Whether it is a council act or an emergency proposal. Neither can pay from
 * the treasury, and no failure of a precaution may block it. */
bool payload_is_emergency(const struct payload *payload);
/* Check what a proposal or a meeting's items would pay. Returns the exit code.
 * Does nothing in a command without that option. */
int repeats_check(struct cli *cli, const struct payload *payload);
/* The same, but the proposals whose numbers are in the array `replaced` do not
 * count, because the payload takes their place. */
int repeats_check_replacing(struct cli *cli, const struct payload *payload,
			    const json_t *replaced);

#endif
