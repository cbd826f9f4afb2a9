/* A sign log for a validator that lost its own. */
#ifndef BCAI_CLI_VALIDATOR_KEY_RECALL_H
#define BCAI_CLI_VALIDATOR_KEY_RECALL_H

#include "cli/core/cli.h"

/* Make keys/sign.log, whose name goes into `path`, so that the node asks others
 * what its key signed. A damaged one is set aside.
 *
 * ERR_FILE_EXISTS  there is one, and it is good
 * ERR_DATA_LOCKED  the node runs
 * ERR_KEY_MOVED    the key signs on another machine now
 * those of genesis_json_read, keystore_info, signlog_check */
enum err key_recall_begin_log(const struct cli *cli, char path[FILE_PATH_BYTES],
			      struct err_text *text) MUST_USE;

#endif
