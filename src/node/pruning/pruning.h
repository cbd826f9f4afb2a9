/* What a running node keeps on its disk: old blocks go as `keep` says, their
 * space is given back, and the rest is measured. All calls are the loop's. */
#ifndef BCAI_NODE_PRUNING_PRUNING_H
#define BCAI_NODE_PRUNING_PRUNING_H

#include "admin/admin.h"
#include "ledger/batch.h"
#include "monitor/readings.h"

struct node;

/* Behind consensus, before the pools are restored. Errors of store_get. */
enum err pruning_open(struct node *n, struct err_text *text) MUST_USE;
/* Behind the writer's end, before the store's. */
void pruning_close(struct node *n);
void pruning_on_second(struct node *n);

/* A block that lists these batches goes to the writer. */
void pruning_on_block(struct node *n, const struct batch_ref *refs,
		      size_t count);
/* Is the batch in the store, and not about to be deleted? */
bool pruning_has_batch(const struct node *n, const struct batch_ref *ref);

/* Compact the whole store, beside the loop. `context` is the node. */
void pruning_compact(void *context);
/* Fill in rows for db.stats; how many. */
size_t pruning_figures(struct node *n, struct admin_figure *out, size_t max);
/* Sizes as last measured, the room that is left, and for how long it lasts. */
void pruning_measure(const struct node *n, struct readings *out);
/* The row of `health`; false when all is kept, and there is nothing to say. */
bool pruning_health(const struct node *n, struct admin_check *out);

#endif
