/* What would stop the daemon at its start, found without starting it: for
 * init, doctor and --check-config. Nothing is written and nobody is asked. */
#ifndef BCAI_CONFIG_PREFLIGHT_H
#define BCAI_CONFIG_PREFLIGHT_H

#include "config/config.h"
#include "ledger/genesis.h"

/* Make the state of height 0 as the daemon would, and drop it. A genesis of a
 * later protocol passes: only a later program can judge it. ERR_GENESIS. */
enum err preflight_genesis(const struct genesis *genesis,
			   struct err_text *text) MUST_USE;

/* The genesis of the data directory, and whether passphrase_file opens the
 * node's key. What is not there yet passes, as a configuration may be checked
 * before init. The errors are those that the daemon would end with. */
enum err preflight_check(const struct config *config,
			 struct err_text *text) MUST_USE;

#endif
