/* Checks of `doctor` that depend only on their arguments. */
#ifndef BCAI_CLI_SETUP_DOCTOR_H
#define BCAI_CLI_SETUP_DOCTOR_H

#include "cli/core/cli.h"

/* Add a finding that compares this machine's clock, `here_ms`, with the time of
 * the newest block in a node.status result. */
void doctor_check_clock(json_t *findings, const json_t *status,
			uint64_t here_ms);

#endif
