/* Preservation of a validator's unfinalised batches while state sync replaces
 * its store. The node may have answered `accepted` for their transactions, and
 * may have the only copy. The batches wait in a file, so that they also survive
 * a crash between the two stores. SPEC snapshots 4.3. */
#ifndef BCAI_NODE_SYNC_OWN_BATCHES_H
#define BCAI_NODE_SYNC_OWN_BATCHES_H

#include "base/error.h"

struct node;

/* Copy the batches from the store, which must be closed, to the file. */
enum err own_batches_save(struct node *n, struct err_text *text) MUST_USE;
/* Move the batches from the file, if it exists, to the open store. Call before
 * the writer starts. */
enum err own_batches_restore(struct node *n, struct err_text *text) MUST_USE;

#endif
