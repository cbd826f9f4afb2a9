/* Start-up checks for init, doctor and --check-config. They find errors that
 * would stop the daemon, without starting it, writing files or prompting. */
#ifndef BCAI_CONFIG_PREFLIGHT_H
#define BCAI_CONFIG_PREFLIGHT_H

#include "config/config.h"
#include "ledger/genesis.h"

/* Build the state at height 0 as the daemon would, then discard it. A genesis
 * with a newer protocol version passes, because only a newer release can
 * validate it. Fails with ERR_GENESIS. */
enum err preflight_genesis(const struct genesis *genesis,
			   struct err_text *text) MUST_USE;

/* Check the genesis in the data directory, that passphrase_file opens the node
 * key, and the alert settings. A missing genesis or key passes, because a
 * configuration may be checked before init. Returns the error that the daemon
 * would report. */
enum err preflight_check(const struct config *config,
			 struct err_text *text) MUST_USE;

#endif
