/* The type that a new proposal needs, and the thresholds of its vote. */
#ifndef BCAI_CLI_SIGNING_REQUIREMENTS_H
#define BCAI_CLI_SIGNING_REQUIREMENTS_H

#include "cli/core/cli.h"
#include "governance/payload.h"

/* The most ordinary type that permits all `count` lists of actions; never
 * emergency. Fails with ERR_ACTION_NOT_ALLOWED if they have no type in common.
 */
MUST_USE enum err requirements_derive_type(struct cli *cli, uint32_t *type,
					   const struct action_list *lists,
					   uint32_t count,
					   struct err_text *text);

/* Print the thresholds that the node reports for a submission, amendment or
 * publication, and the pending proposals that it would undo, to standard error.
 */
void requirements_show(struct cli *cli, const struct payload *payload);

#endif
