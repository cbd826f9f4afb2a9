/* Client reads that wait for records which are in the ledger but not yet in the
 * store.
 *
 * The reads are retried after each stored block. Under continuous load the
 * store may never catch up with the ledger. So once reads have waited for a
 * while, applying blocks pauses until the store has caught up and the reads
 * have run. */
#ifndef BCAI_NODE_COMMIT_PENDING_READS_H
#define BCAI_NODE_COMMIT_PENDING_READS_H

#include <stdbool.h>
#include <stdint.h>

struct node;

/* Zeroed: no read is waiting. */
struct pending_reads {
	uint64_t since_ms; /* monotonic */
	uint32_t turns;	   /* checks since the store caught up */
	bool has_asked;	   /* a read has waited since the last retry */
};

/* The backend's await_store. */
bool pending_reads_await_store(void *ctx);
/* Call after a block was published, which retries the reads. */
void pending_reads_on_durable(struct node *n);
/* Returns true if no block may be started now. commit_run() is then called
 * again later. */
bool pending_reads_hold_blocks(struct node *n);

#endif
