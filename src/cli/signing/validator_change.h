/* What a change of validators comes to, for whoever is about to sign for it:
 * `validators` in the answer of proposal.preview. NULL and null say nothing. */
#ifndef BCAI_CLI_SIGNING_VALIDATOR_CHANGE_H
#define BCAI_CLI_SIGNING_VALIDATOR_CHANGE_H

#include "cli/core/cli.h"

#include <stdio.h>

void validator_change_show(FILE *out, const json_t *outlook);
/* Could fewer of them fail, be it only until all have joined? */
bool validator_change_is_worse(const json_t *outlook);
/* Once it is executed: "validators" of proposal.get. */
void validator_change_show_result(FILE *out, const json_t *upshot);
/* For "waits for …", from what the node calls it. */
const char *validator_change_wait_text(const char *wait);

#endif
