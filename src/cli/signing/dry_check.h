/* The node's check of a transaction that --dry-run does not send. */
#ifndef BCAI_CLI_DRY_CHECK_H
#define BCAI_CLI_DRY_CHECK_H

#include "cli/core/cli.h"

/* Request tx.check for the SignedTx `raw`. The signature is left out, so that
 * the node cannot submit the transaction. `invitations` is the length of the
 * list of which `raw` invites the first part, or 0.
 *
 * A refusal is only a warning if --nonce is given, because the transaction is
 * then signed for later. So is a node that cannot check. Returns the exit code,
 * after reporting the error. */
int dry_check(struct cli *cli, struct bytes raw, uint64_t invitations);

#endif
