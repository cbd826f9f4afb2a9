/* Missing batches that may be on their way, so that a request would only add a
 * second copy to a slow link.
 *
 * An origin sends each batch without a request, and several blocks can list the
 * same batch. A faulty origin can exploit every wait, so a node whose vote may
 * be needed waits only for a few round trips. A node that lags, because others
 * finalise blocks without it, waits longer. Pure: the caller passes the
 * monotonic time. SPEC wire 1.10. */
#ifndef BCAI_NODE_DRIVER_AWAITED_H
#define BCAI_NODE_DRIVER_AWAITED_H

#include "crypto/hash.h"

#include <stdbool.h>
#include <stdint.h>

#define AWAITED_MAX 1024U
/* A node lags for this long after it has lacked a batch of a finalised block.
 */
#define AWAITED_LAG_MS 2000U
/* The longest wait of such a node for an origin that is still sending. */
#define AWAITED_COMING_MS 4000U

struct awaited_batch {
	uint64_t id;	   /* the start of its digest */
	uint64_t since_ms; /* when it was first missed or last requested */
	bool is_requested;
};

/* Zero is a valid start. */
struct awaited_batches {
	/* By id. A batch that collides with a recent one is not awaited. */
	struct awaited_batch batches[AWAITED_MAX];
	uint64_t lags_until_ms;
};

struct awaited_facts {
	uint64_t transit_ms; /* see bandwidth_transit_ms() */
	bool is_origin_up;
	bool is_coming; /* see batchpool_is_coming() */
};

/* Call while the next finalised block lacks a batch. */
void awaited_note_lag(struct awaited_batches *a, uint64_t now_ms);
/* Return true if the missing batch must be requested now, and record that. */
bool awaited_claim(struct awaited_batches *a, const struct hash *digest,
		   struct awaited_facts facts, uint64_t now_ms);

#endif
