/* An operator's procedures on a stopped node. They call the same libraries as
 * the commands of bcai-gov. */
#ifndef BCAI_NODESIM_OPERATOR_H
#define BCAI_NODESIM_OPERATOR_H

#include "tests/nodesim/host.h"

/* `db check`, which must pass. Call it in a task of the host. */
void operator_check_db(struct host *h);
/* `db wipe`; with `is_full`, the node then syncs all blocks. */
void operator_wipe(struct host *h, bool is_full);
/* `backup create` and `restore`. False if there is nothing to copy. */
bool operator_back_up(struct host *h);
bool operator_restore(struct host *h);
/* Delete the sign log, and run `key recover-sign-log`. */
void operator_replace_sign_log(struct host *h);

#endif
