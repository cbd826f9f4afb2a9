/* An account's open votes, for notices that accompany a transaction. */
#ifndef BCAI_CLI_SIGNING_AGENDA_H
#define BCAI_CLI_SIGNING_AGENDA_H

#include "cli/core/cli.h"

/* The rows of voter.agenda for a public key in hex, owned by the caller. A
 * failed request prints nothing, and leaves the list incomplete or NULL.
 *
 * The rows of a remote node are not verified, because waiting for a proof would
 * delay the transaction. A notice must therefore name the node as its source.
 */
json_t *agenda_as_reported(struct cli *cli, const char *account);

#endif
