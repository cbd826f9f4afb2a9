/* The state of the links to the other validators, and the limits on batches,
 * blocks and requests that follow from it. SPEC wire 1.10.
 *
 * Each value is that of the best links that complete a quorum, so that neither
 * slow nor faulty validators outside that quorum affect it. If no quorum is
 * connected, it is the value of the worst link. */
#ifndef BCAI_NODE_DRIVER_BANDWIDTH_H
#define BCAI_NODE_DRIVER_BANDWIDTH_H

#include <stdbool.h>
#include <stdint.h>

struct node;

struct bandwidth {
	uint64_t window_bytes; /* not 0 */
	bool is_full;	       /* a further batch would wait in a queue */
	bool is_idle;	       /* earlier batches have been delivered */
	/* The links are slow, and one outside the quorum has a backlog. */
	bool has_straggler;
};
struct bandwidth bandwidth_of_quorum(struct node *n);

/* The bytes of one origin that a block may list, if this many views have failed
 * since its parent. Not 0. */
uint64_t bandwidth_origin_bytes(struct node *n, uint64_t failed_views);

/* The time for which data that a validator has sent can still be on its way, or
 * 0 if that time is negligible. */
uint64_t bandwidth_transit_ms(struct node *n);

#endif
