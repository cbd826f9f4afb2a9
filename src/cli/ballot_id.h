/* A ballot names what was read (SPEC members 1.1).
 *
 * The id is computed here from the text that is shown, never taken from the
 * node. A node that shows another text gets a ballot that the network refuses.
 */
#ifndef BCAI_CLI_BALLOT_ID_H
#define BCAI_CLI_BALLOT_ID_H

#include "cli/cli.h"

/* Show each ballot's proposal and give the ballot its id, which must be that of
 * --id where that is given. The error was told; the return is the exit code. */
int ballots_bind(struct cli *cli, struct ballot *ballots, uint32_t count);

#endif
