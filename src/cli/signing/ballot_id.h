/* A ballot names what was read (SPEC members 1.1).
 *
 * The id is computed here from the text that is shown, never taken from the
 * node. A node that shows another text gets a ballot that the network refuses.
 */
#ifndef BCAI_CLI_SIGNING_BALLOT_ID_H
#define BCAI_CLI_SIGNING_BALLOT_ID_H

#include "cli/core/cli.h"

#include "governance/payload.h"
#include "governance/types.h"

/* Show each ballot's proposal and give the ballot its id, which must be that of
 * --id where that is given. *protocol is the version that the network has at
 * least; 0: unknown. The error was told; the return is the exit code. */
int ballots_bind(struct cli *cli, uint32_t *protocol, struct ballot *ballots,
		 uint32_t count);

/* The vote of these ballots, which it borrows. Where they are many, each has an
 * id and that version allows it, one hash takes the place of their ids. */
struct payload_vote ballots_paper(struct ballot *ballots, uint32_t count,
				  uint32_t protocol);

/* Does the transaction vote on the proposals of --id, where that is given?
 * ERR_CHECK_FAILED, ERR_USAGE. */
enum err ballots_check_pins(struct cli *cli, const struct payload *payload,
			    struct err_text *text) MUST_USE;

#endif
