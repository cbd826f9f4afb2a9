/* An operator's procedures. They call the same libraries as the commands of
 * bcai-gov. All but `peer add` need a stopped node. */
#ifndef BCAI_NODESIM_OPERATOR_H
#define BCAI_NODESIM_OPERATOR_H

#include "tests/nodesim/host.h"

/* `db check`, which must pass. Call it in a task of the host. */
void operator_check_db(struct host *h);
/* `db wipe`; with `is_full`, the node then syncs all blocks. */
void operator_wipe(struct host *h, bool is_full);
void operator_remove_database(struct host *h);
/* Lose the data directory. */
void operator_replace_machine(struct host *h);
/* Delete any sign log, and run `key recover-sign-log`. With `confirms`, the
 * operator states that no other validator exists, as `--yes` does. */
void operator_replace_sign_log(struct host *h, bool confirms);

/* `backup create`, at random with the keys. False if there is nothing to copy.
 */
bool operator_back_up(struct host *h);
/* `restore` of a random earlier backup, with --replace or on a new machine.
 * False if there is no backup. */
bool operator_restore(struct host *h);
bool operator_restore_machine(struct host *h);
/* `restore --replace` of the latest backup of `source`, without its keys. */
void operator_restore_from(struct host *h, const struct host *source);
uint64_t operator_backup_height(const struct host *source);
void operator_copy_directory(struct host *h);
/* Return to a random earlier copy, but keep the latest sign log. False if there
 * is no copy. */
bool operator_return_to_copy(struct host *h);
/* Return to the latest copy with its outdated sign log, against the advice of
 * the manual. */
void operator_start_from_copy(struct host *h);

/* Run `join` with these peers before the next start, until it succeeds. */
void operator_join(struct host *h, unsigned peers, bool is_full);
/* One attempt, in a task of the host. */
bool operator_run_join(struct host *h);
/* `peer add` without and with an address. No effect on a stopped node. */
void operator_admit(const struct host *h, const struct host *peer);
void operator_add_peer(const struct host *h, const struct host *peer);
/* `validator resume`, confirmed. ERR_TIMEOUT if the node does not respond. */
enum err operator_resume(struct host *h);
/* The same for a node that has exited with other_history. */
void operator_resume_stopped(struct host *h);

#endif
