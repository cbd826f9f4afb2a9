/* The binding of a data directory to a cloud machine.
 *
 * A provider's snapshot or image that is started as a second machine has the
 * validator's key and an outdated sign log, and starts the service at boot.
 * cloud-init gives it another instance ID, which the first start compares with
 * the recorded ID. A machine without cloud-init is not checked. */
#ifndef BCAI_CONFIG_MACHINE_H
#define BCAI_CONFIG_MACHINE_H

#include "config/config.h"

/* Backups and exports omit this file, because it describes the machine. */
#define MACHINE_MARK "machine"

/* Record this machine, unless the node can never sign. ERR_KEY_ELSEWHERE if
 * another machine is recorded. */
enum err machine_claim(const struct config *config,
		       struct err_text *text) MUST_USE;

#endif
