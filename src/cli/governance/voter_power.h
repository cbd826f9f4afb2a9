/* What voter.power, voter.agenda and vote.get answer, for people. */
#ifndef BCAI_CLI_STANDING_H
#define BCAI_CLI_STANDING_H

#include "cli/core/cli.h"

void standing_show_power(struct cli *cli, const json_t *v);
void standing_show_agenda(struct cli *cli, const json_t *list);
void standing_show_ballot(struct cli *cli, const json_t *ballot);

#endif
