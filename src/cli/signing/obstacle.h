/* The warning that no ballots can pass a vote. SPEC meetings 7.3. */
#ifndef BCAI_CLI_SIGNING_OBSTACLE_H
#define BCAI_CLI_SIGNING_OBSTACLE_H

#include "cli/core/cli.h"
#include "governance/payload.h"

#include <stdio.h>

/* The result of proposal.forecast, owned by the caller, or NULL. */
json_t *obstacle_forecast(struct cli *cli, const struct payload_submit *s);
/* Print the warning for a submission or publication to standard error. */
void obstacle_warn(struct cli *cli, const struct payload *p);
/* Print the field `cannot_pass` of `vote` as a line, if it is set. */
void obstacle_print(FILE *out, const char *lead, const json_t *vote);

#endif
