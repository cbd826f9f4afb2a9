/* The queue of final blocks, and the heights that the node has reached. */
#ifndef BCAI_NODE_COMMIT_COMMIT_H
#define BCAI_NODE_COMMIT_COMMIT_H

#include "consensus/block.h"
#include "ledger/ledger.h"

#include <ev.h>

struct node;

/* A finalised block on its way into the ledger. */
struct commit_item {
	struct block_header header;
	struct hash digest;
	uint64_t release_after;
	uint8_t *certificate; /* of this very block; owned; NULL: none */
	size_t certificate_size;
	uint8_t *seal; /* of the epoch that it ends; owned; NULL: none */
	size_t seal_size;
	struct bytes end;      /* the finalization in it */
	struct bytes *batches; /* brought by sync; owned, in payload order */
	uint32_t batch_count;
	struct batch_ref *refs; /* the same */
	bool synced;
	uint64_t came_ms; /* monotonic */
	struct commit_item *next;
};

struct commit_state {
	struct commit_item *queue, **tail;
	size_t queued;
	uint64_t base;		 /* blocks above it are held */
	uint64_t durable_height; /* answered up to here */
	struct hash durable_digest;
	uint64_t durable_time_ms;
	uint32_t durable_epoch;
	uint64_t durable_view; /* of that epoch */
	uint64_t final_height; /* last queued */
	struct hash final_digest;
	uint32_t final_epoch;
	uint64_t final_view; /* of that epoch */
	bool final_seals;    /* it is the last of that epoch */
	uint64_t applied_ms; /* monotonic, of the last apply */
	uint64_t asked_ms;   /* for the body of the first in the queue */
	bool running;
	struct apply *apply; /* the first of the queue, begun; owned */
	bool root_due;	     /* of a checkpoint; before the next block */
	bool root_wanted;    /* by a reader; when there is time */
	struct ev_timer more;
};

void commit_init(struct node *n);
void commit_fini(struct node *n);
void commit_item_fini(struct commit_item *item);
/* Takes `item`'s contents as its own. */
void commit_push(struct node *n, struct commit_item *item);
/* Give an item of the queue the references and batches that block sync
 * fetched. Takes ownership of them. */
void commit_fill(struct node *n, const struct commit_item *queued,
		 const struct commit_item *body);
/* Is the first in the queue without its body? */
bool commit_lacks_body(const struct node *n);
/* Is a block waiting for this batch? */
bool commit_wants_batch(const struct node *n, const struct hash *digest);
/* Apply what can be applied, for about 2 ms; the rest in later turns. */
void commit_run(struct node *n);
/* Bring the state root up to date in later turns. */
void commit_want_root(struct node *n);
/* Schedule commit_run() for a later iteration of the event loop. */
void commit_run_at(struct node *n, uint64_t mono_ms);
/* `last` has reached the disk. */
void commit_on_durable(struct node *n, const struct ledger_block *last);
void commit_set_base(struct node *n, uint64_t height);
/* At start: the digest that the next block must name as its parent. */
void commit_set_root(struct node *n, const struct hash *digest);

/* The store has every block above this height. */
uint64_t commit_base(const struct node *n);
/* Of the last block on disk. Clients are told of no later block. */
uint64_t commit_durable_height(const struct node *n);
uint64_t commit_durable_time_ms(const struct node *n);
/* Of the last final block, which may still be queued. */
uint64_t commit_final_height(const struct node *n);
const struct hash *commit_final_digest(const struct node *n);

#endif
