/* The question before a resignation that leaves too few registrars to act. */
#ifndef BCAI_CLI_SIGNING_LAST_REGISTRAR_H
#define BCAI_CLI_SIGNING_LAST_REGISTRAR_H

#include "cli/core/cli.h"
#include "governance/payload.h"

/* Returns the exit code. Does nothing unless the payload ends the signer's
 * membership or seat as a registrar. */
int last_registrar_confirm(struct cli *cli, const struct payload *payload,
			   const struct public_key *signer);

#endif
