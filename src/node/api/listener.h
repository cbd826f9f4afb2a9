/* The listeners of http.listen and metrics.listen. They outlive a node that
 * starts over; each node joins them. */
#ifndef BCAI_NODE_API_LISTENER_H
#define BCAI_NODE_API_LISTENER_H

#include "config/config.h"
#include "monitor/readings.h"

struct node;

/* Zeroed, none is open. */
struct listeners {
	struct http *web, *metrics;
};

/* Before a node is made. If that will fetch a snapshot first, listen meanwhile
 * and say so; what fails here is told by listeners_attach. */
void listeners_await(struct listeners *l, const struct config *config);
/* Open those that are configured and not open, and answer from this node. */
enum err listeners_attach(struct listeners *l, struct node *n,
			  struct err_text *text) MUST_USE;
/* After the last node. */
void listeners_close(struct listeners *l);

/* For these two, `l` may be NULL. */
void listeners_measure(const struct listeners *l, struct readings *out);
void listeners_publish(const struct listeners *l, const struct readings *r);

#endif
