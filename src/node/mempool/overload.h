/* Overload control of the mempool: whether one more transaction can be
 * finalised in time.
 *
 * The capacity is the number of bytes that left the mempool in finalised blocks
 * during the last OVERLOAD_WINDOW_MS, so a backlog of that size drains in about
 * that time, whether links, CPU or disks limit it. An idle node has finalised
 * nothing, so the capacity applies only after a transaction has waited for
 * OVERLOAD_GRACE_MS. Both times are extended by a few block intervals.
 *
 * Node policy, in memory only. It reads no clock: the caller passes the
 * monotonic time. SPEC costs 2.5. */
#ifndef BCAI_NODE_MEMPOOL_OVERLOAD_H
#define BCAI_NODE_MEMPOOL_OVERLOAD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define OVERLOAD_WINDOW_MS 8000U
#define OVERLOAD_GRACE_MS  3000U
/* The window is measured in so many steps. */
#define OVERLOAD_STEPS 16U
/* The lowest capacity. */
#define OVERLOAD_FLOOR_BYTES ((size_t)64 * 1024)
/* The lowest capacity of each reserve for accounts with nothing pending. */
#define OVERLOAD_RESERVE_BYTES ((size_t)128 * 1024)
/* The lowest result of overload_sealed_max(). */
#define OVERLOAD_SEALED_TXS 1024U

struct overload_step {
	uint64_t number; /* the time divided by the length of a step */
	size_t bytes, txs;
};

/* Zeroed, it is the state of an idle node. */
struct overload {
	uint64_t interval_ms; /* the minimum time between two blocks */
	struct overload_step finalised[OVERLOAD_STEPS + 1];
	uint64_t until_ms; /* the end of the overload, unless it is prolonged */
	bool is_active;	   /* at the last call of overload_admits() */
};

/* The transactions in the mempool. */
struct backlog_size {
	size_t bytes;
	size_t first_bytes; /* of those in the reserve that applies */
	uint64_t oldest_ms; /* the arrival of the oldest; unused if empty */
};

void overload_note_finalised(struct overload *o, size_t bytes, uint64_t now_ms);

/* The number of transactions without precedence that may be in this node's
 * pending batches. It doubles with each round of finalisation. The links limit
 * their bytes (seal.c). */
uint64_t overload_sealed_max(const struct overload *o, uint64_t now_ms);

/* Whether the backlog has capacity for another transaction. `is_first`: its
 * account has nothing pending. */
bool overload_admits(struct overload *o, const struct backlog_size *backlog,
		     bool is_first, uint64_t now_ms);

#endif
