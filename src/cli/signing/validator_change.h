/* What a change of validators comes to, for whoever is about to sign for it:
 * `validators` in the answer of proposal.preview. NULL and null say nothing. */
#ifndef BCAI_CLI_OUTLOOK_H
#define BCAI_CLI_OUTLOOK_H

#include "cli/core/cli.h"

#include <stdio.h>

void outlook_show(FILE *out, const json_t *outlook);
/* Could fewer of them fail, be it only until all have joined? */
bool outlook_is_worse(const json_t *outlook);
/* Once it is executed: "validators" of proposal.get. */
void upshot_show(FILE *out, const json_t *upshot);
/* For "waits for …", from what the node calls it. */
const char *outlook_wait_text(const char *wait);

#endif
