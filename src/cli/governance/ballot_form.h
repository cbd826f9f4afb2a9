/* The ballot form: a proposal with the proofs that a voter needs to encrypt a
 * ballot offline. SPEC proofs 8. */
#ifndef BCAI_CLI_GOVERNANCE_BALLOT_FORM_H
#define BCAI_CLI_GOVERNANCE_BALLOT_FORM_H

#include "cli/core/cli.h"

/* Run `proposal show --voter`. Returns the exit code. */
int ballot_form_show(struct cli *cli,
		     void (*show)(struct cli *cli, const json_t *proposal));

#endif
