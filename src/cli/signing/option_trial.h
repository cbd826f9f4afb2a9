/* Simulation of an election's options before it is submitted. The winners are
 * paid atomically, so one option that fails would block all of them. */
#ifndef BCAI_CLI_SIGNING_OPTION_TRIAL_H
#define BCAI_CLI_SIGNING_OPTION_TRIAL_H

#include "cli/core/cli.h"
#include "governance/payload.h"

/* Warn of options that would fail on their chain now, of a budget that the
 * treasury cannot pay, and of wrong token decimals. Does nothing unless the
 * actions are an election. */
void option_trial_warn(struct cli *cli, const struct action_list *actions);

#endif
