/* The doubt about epochs that return with lost blocks. SPEC consensus 16.
 *
 * A restored validator can complete its recovery with responses from other
 * restored validators. If a peer then supplies lost blocks that end the epoch,
 * the key may already have signed in the next epoch, and in any number of later
 * ones. Each of them needs another recovery, until a new block is applied.
 *
 * The file `returned-epochs` keeps the gap's end across restarts. */
#ifndef BCAI_NODE_RECOVERY_RETURNED_EPOCHS_H
#define BCAI_NODE_RECOVERY_RETURNED_EPOCHS_H

#include <stdint.h>

struct ledger_block;
struct node;

void returned_epochs_open(struct node *n);
/* Distrust the sign log in every epoch that began before `until_ms`, and
 * save the file `recovery`. */
void returned_epochs_begin(struct node *n, uint64_t until_ms);
/* Call before the block is applied. */
void returned_epochs_on_block(struct node *n, const struct ledger_block *block);

#endif
