/* What `doctor` finds, as far as it can be told from given facts alone. */
#ifndef BCAI_CLI_SETUP_DOCTOR_H
#define BCAI_CLI_SETUP_DOCTOR_H

#include "cli/core/cli.h"

/* Add whether this machine's clock, which shows `here_ms`, goes with the newest
 * block of node.status. */
void doctor_check_clock(json_t *findings, const json_t *status,
			uint64_t here_ms);

#endif
