/* Readers who wait for records that the ledger has and the store has not.
 *
 * They are tried again after each stored block. While blocks keep coming the
 * store may never be level with the ledger, so when they have waited for a
 * while no block is begun until it is, and they have had their turn. */
#ifndef BCAI_NODE_COMMIT_PENDING_READS_H
#define BCAI_NODE_COMMIT_PENDING_READS_H

#include <stdbool.h>
#include <stdint.h>

struct node;

/* All zero: nobody waits. */
struct pending_reads {
	uint64_t since_ms; /* monotonic */
	uint32_t turns;	   /* of a pause, since the store is level */
	bool has_asked;	   /* somebody, since they were last tried */
};

/* The backend's await_store. */
bool pending_reads_await_store(void *ctx);
/* After the block was published, which has them tried again. */
void pending_reads_on_durable(struct node *n);
/* True: begin no block now; commit_run() will be called again. */
bool pending_reads_hold_blocks(struct node *n);

#endif
