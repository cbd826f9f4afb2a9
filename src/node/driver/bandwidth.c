#include "node/driver/bandwidth.h"

#include "net/outflow.h"
#include "node/state.h"

#include <stdlib.h>

/* The window of a node without links. */
#define UNLIMITED_BYTES (UINT64_C(1) << 40)
/* A window takes at least 300 ms, so this is about 5 s of a link. */
#define BLOCK_WINDOWS 16U
/* A smaller window belongs to a link of less than about 3 Mbit/s. */
#define SLOW_WINDOW_BYTES (UINT64_C(128) * 1024)
#define HALVINGS_MAX	  20U
#define TRANSIT_TRIPS	  3U
/* Requests are not repeated sooner than this in any case. */
#define TRANSIT_MIN_MS 150U
#define TRANSIT_MAX_MS 5000U

struct sample {
	uint64_t cost; /* a better link has a lower cost */
	uint64_t weight;
};

static int compare_costs(const void *a, const void *b)
{
	const struct sample *x = a;
	const struct sample *y = b;

	return (x->cost > y->cost) - (x->cost < y->cost);
}

/* The highest cost among the best links that complete a quorum, or 0 if this
 * node needs or has no link. */
static uint64_t quorum_cost(struct node *n,
			    uint64_t (*cost_of)(struct net_outflow link))
{
	const uint64_t quorum = electorate_quorum(&n->voters);
	struct sample samples[VOTERS_MAX];
	size_t count = 0;
	uint64_t weight = 0;
	uint64_t cost = 0;

	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct voter *v = &n->voters.voters[i];
		const struct net_outflow link = net_outflow(n->net, &v->key);

		if (i == n->me)
			weight = v->weight;
		else if (link.window_bytes > 0)
			samples[count++] =
				(struct sample){cost_of(link), v->weight};
	}
	qsort(samples, count, sizeof(*samples), compare_costs);
	for (size_t i = 0; i < count && weight < quorum; i++) {
		weight += samples[i].weight;
		cost = samples[i].cost;
	}
	return cost;
}

static uint64_t narrowness(struct net_outflow link)
{
	return UNLIMITED_BYTES - link.window_bytes;
}

static uint64_t used_percent(struct net_outflow link)
{
	return 100 * link.waiting_bytes / link.window_bytes;
}

static uint64_t trip_us(struct net_outflow link)
{
	return link.trip_us;
}

static uint64_t window_bytes(struct node *n)
{
	return UNLIMITED_BYTES - quorum_cost(n, narrowness);
}

static bool has_backlog(struct node *n)
{
	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct net_outflow link =
			net_outflow(n->net, &n->voters.voters[i].key);

		if (link.waiting_bytes > 2 * link.window_bytes)
			return true;
	}
	return false;
}

struct bandwidth bandwidth_of_quorum(struct node *n)
{
	const uint64_t percent = quorum_cost(n, used_percent);
	const uint64_t window = window_bytes(n);

	return (struct bandwidth){.window_bytes = window,
				  .is_full = percent >= 100,
				  .is_idle = percent < 25,
				  .has_straggler = window < SLOW_WINDOW_BYTES &&
						   has_backlog(n)};
}

uint64_t bandwidth_origin_bytes(struct node *n, uint64_t failed_views)
{
	const uint64_t halvings =
		failed_views < HALVINGS_MAX ? failed_views : HALVINGS_MAX;

	return 1 + (BLOCK_WINDOWS * window_bytes(n) >> halvings);
}

uint64_t bandwidth_transit_ms(struct node *n)
{
	const uint64_t ms = TRANSIT_TRIPS * quorum_cost(n, trip_us) / 1000;

	if (ms < TRANSIT_MIN_MS)
		return 0;
	return ms < TRANSIT_MAX_MS ? ms : TRANSIT_MAX_MS;
}
