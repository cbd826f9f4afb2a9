/* The refusal of a vote that no ballots can pass. SPEC meetings 7.3. */
#ifndef BCAI_CLI_SIGNING_OBSTACLE_H
#define BCAI_CLI_SIGNING_OBSTACLE_H

#include "cli/core/cli.h"
#include "governance/payload.h"

#include <stdio.h>

/* The result of proposal.forecast, owned by the caller, or NULL. */
json_t *obstacle_forecast(struct cli *cli, const struct payload_submit *s);
/* Refuse a submission or publication if its forecast is `blocked`, and warn of
 * any other obstacle. Returns the exit code. */
int obstacle_check(struct cli *cli, const struct payload *p);
/* Refuse the vote, which `subject` names, if its forecast is `blocked`. The
 * forecast may be NULL. Returns the exit code. */
int obstacle_refuse(struct cli *cli, const json_t *forecast,
		    const char *subject);
/* Print the field `cannot_pass` of `vote` as a line, if it is set. */
void obstacle_print(FILE *out, const char *lead, const json_t *vote);

#endif
