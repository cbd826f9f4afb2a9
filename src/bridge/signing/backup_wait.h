/* Checks that keep the gateway from depending on data that the only validator's
 * backups lack. They read the record in cli/data/backup_state.h. */
#ifndef BCAI_BRIDGE_SIGNING_BACKUP_WAIT_H
#define BCAI_BRIDGE_SIGNING_BACKUP_WAIT_H

#include <stdbool.h>

struct bridge_chain;
struct chain_task;
struct err_text;
struct mainchain;

/* Whether `backup rotate` saves this node's chain key, but its last backup or
 * the copy lacks the current key. */
bool backup_lacks_key(const struct mainchain *m);
/* Whether the chain batch must not be signed, because a restore would return
 * the stake that it releases. Sets the task's problem, and after an hour its
 * objection. SPEC authority 4.1. */
bool release_awaits_backup(struct chain_task *t);
/* Whether the backups lack a withdrawal that has reached its round. The problem
 * outlasts the round's cancellation, because the next round would fail too. */
bool backup_wait_problem(const struct bridge_chain *c, struct err_text *text);

#endif
