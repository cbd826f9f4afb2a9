/* Checks that keep the gateway from depending on data that the only validator's
 * backups lack. They read the record in cli/data/backup_state.h. */
#ifndef BCAI_BRIDGE_BACKUP_WAIT_H
#define BCAI_BRIDGE_BACKUP_WAIT_H

#include <stdbool.h>

struct chain_task;
struct mainchain;

/* Whether `backup rotate` saves this node's chain key, but its last backup or
 * the copy lacks the current key. */
bool backup_lacks_key(const struct mainchain *m);
/* Whether the chain batch must not be signed, because a restore would return
 * the stake that it releases. Sets the task's problem, and after an hour its
 * objection. SPEC authority 4.1. */
bool release_awaits_backup(struct chain_task *t);

#endif
