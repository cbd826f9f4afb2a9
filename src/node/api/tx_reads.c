#include "node/api/tx_reads.h"

#include "admin/server/deferred_reads.h"
#include "base/arena.h"
#include "base/error.h"
#include "crypto/hash.h"
#include "node/api/block_cache.h"
#include "node/state.h"
#include "node/workers.h"
#include "storage/store.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#define ORDERS_MAX 256U

struct order {
	enum { ORDER_NONE, ORDER_WAITING, ORDER_DONE } state;
	struct hash tx;
	struct missing_parts missing;
};

/* One job runs at a time, so that reads leave the other workers to the
 * verification of signatures. */
struct tx_reads {
	struct job job; /* must be first */
	struct node *node;
	struct block_cache *cache;
	struct block_cache *built; /* the running job's, or NULL */
	struct missing_parts building;
	struct order orders[ORDERS_MAX]; /* a ring */
	uint64_t first, end;		 /* of the waiting orders */
};

static struct tx_reads *reads_of(struct node *n)
{
	if (!n->tx_reads) {
		n->tx_reads = mem_alloc(sizeof(*n->tx_reads));
		n->tx_reads->node = n;
		n->tx_reads->cache =
			block_cache_new(n->store, &n->genesis_hash);
	}
	return n->tx_reads;
}

/* An excerpt can have unconfirmed data, so its parts are not kept. */
struct block_cache *tx_reads_begin(struct node *n, struct store *store)
{
	return store == n->store ? reads_of(n)->cache
				 : block_cache_new(store, &n->genesis_hash);
}

void tx_reads_end(struct node *n, struct block_cache *cache)
{
	if (cache == reads_of(n)->cache)
		block_cache_trim(cache);
	else
		block_cache_free(&cache);
}

void tx_reads_close(struct node *n)
{
	if (n->tx_reads)
		block_cache_free(&n->tx_reads->cache);
	free(n->tx_reads);
	n->tx_reads = NULL;
}

/* --- Jobs --- */

/* After an error, the retried request builds the part and reports the error. */
static void build_parts(struct job *job)
{
	const struct tx_reads *r = (struct tx_reads *)job;
	const struct block_part *unused = NULL;

	for (size_t i = 0; i < r->building.count; i++) {
		if (block_cache_get(r->built, &unused, r->building.keys[i],
				    PART_ANY_COST))
			return;
	}
}

static void on_built(struct job *job);

/* Returns false if no job is needed, or if the node is stopping. */
static bool start_job(struct tx_reads *r, const struct missing_parts *missing)
{
	r->building.count = 0;
	for (size_t i = 0; i < missing->count; i++) {
		if (!block_cache_has(r->cache, missing->keys[i]))
			r->building.keys[r->building.count++] =
				missing->keys[i];
	}
	if (r->building.count == 0)
		return false;
	r->built = block_cache_new(r->node->store, &r->node->genesis_hash);
	r->job = (struct job){.lane = JOB_CLIENTS,
			      .run = build_parts,
			      .done = on_built,
			      .ignores_bound = true};
	if (workers_submit(r->node->workers, &r->job))
		return true;
	block_cache_free(&r->built);
	return false;
}

static void finish_first(struct tx_reads *r)
{
	r->orders[r->first++ % ORDERS_MAX].state = ORDER_DONE;
}

static void start_next(struct tx_reads *r)
{
	while (r->first < r->end &&
	       !start_job(r, &r->orders[r->first % ORDERS_MAX].missing))
		finish_first(r);
}

static void on_built(struct job *job)
{
	struct tx_reads *r = (struct tx_reads *)job;

	block_cache_merge(r->cache, &r->built);
	block_cache_trim(r->cache);
	finish_first(r);
	start_next(r);
	admin_resume(r->node->admin);
}

void tx_reads_order(struct node *n, const struct hash *id,
		    const struct missing_parts *missing)
{
	struct tx_reads *r = reads_of(n);

	r->orders[r->end++ % ORDERS_MAX] =
		(struct order){ORDER_WAITING, *id, *missing};
	if (!r->built)
		start_next(r);
}

enum err tx_reads_effort(struct node *n, const struct hash *id,
			 enum part_effort *effort)
{
	struct tx_reads *r = reads_of(n);

	*effort = r->end - r->first < ORDERS_MAX ? PART_QUICK : PART_ANY_COST;
	for (size_t i = 0; i < ORDERS_MAX; i++) {
		struct order *order = &r->orders[i];

		if (order->state == ORDER_NONE || !hash_equal(&order->tx, id))
			continue;
		if (order->state == ORDER_WAITING)
			return ERR_BUSY;
		order->state = ORDER_NONE;
		*effort = PART_ANY_COST;
	}
	return ERR_OK;
}
