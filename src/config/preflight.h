/* Start-up checks for init, doctor and --check-config. They find errors that
 * would stop the daemon, without starting it, changing its files or
 * prompting. */
#ifndef BCAI_CONFIG_PREFLIGHT_H
#define BCAI_CONFIG_PREFLIGHT_H

#include "config/config.h"
#include "crypto/sign.h"
#include "ledger/genesis.h"

/* Build the state at height 0 as the daemon would, then discard it. A genesis
 * with a newer protocol version passes, because only a newer release can
 * validate it. Fails with ERR_GENESIS. */
enum err preflight_genesis(const struct genesis *genesis,
			   struct err_text *text) MUST_USE;

/* The configuration that a node runs with: `config` itself or, in the directory
 * of a rehearsal, a shallow copy in `room` without the settings that would make
 * the node validate or contact outside services. */
const struct config *preflight_effective(struct config *room,
					 const struct config *config);

/* Open the node key for a start. Unlike the checks, this may prompt. */
enum err preflight_open_key(struct secret_key **out,
			    const struct config *config,
			    struct err_text *text) MUST_USE;

/* Checks the database of a stopped node. ERR_IO, ERR_DISK_FULL and
 * ERR_NO_MEMORY mean that it could not be checked. */
typedef enum err preflight_data_check(const struct config *config,
				      struct err_text *text);

/* The verdict for a valid configuration in a directory without a genesis. */
#define PREFLIGHT_NO_GENESIS                                                   \
	"the configuration is valid, but the node cannot start without a "     \
	"genesis"
/* The line on stdout if another process has locked the data directory. */
#define PREFLIGHT_IN_USE "the database is in use, so it was not checked"
/* The start of the line on stderr that has the remedy for a failed check. */
#define PREFLIGHT_HINT "  hint: "

/* Check everything that a start opens: ports, sockets, the log file,
 * permissions, free space, the genesis, the keys, the sign log, the audit log,
 * the alert settings and the database. Root checks as the user that owns the
 * node.
 *
 * Returns the error that the daemon would report. Whatever cannot be checked,
 * such as the node's files before init, gets a line on stderr that starts with
 * "warning: ". */
enum err preflight_check(const struct config_set *set,
			 preflight_data_check *check_data,
			 struct err_text *text) MUST_USE;

#endif
