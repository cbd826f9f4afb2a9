/* The HTTP listeners configured by http.listen and metrics.listen. They stay
 * open when the daemon restarts its node internally; each new node attaches to
 * them. */
#ifndef BCAI_NODE_API_LISTENER_H
#define BCAI_NODE_API_LISTENER_H

#include "config/config.h"
#include "monitor/readings.h"

struct admin_check;
struct node;

/* Initialise with zeros, which means that no listener is open. */
struct listeners {
	struct http *web, *metrics;
};

/* Call before creating a node. If the node has to fetch a state snapshot first,
 * this opens the listeners early, so that they can report that the node is
 * joining. Errors are ignored here and reported by listeners_attach. */
void listeners_await(struct listeners *l, const struct config *config);
/* Open the configured listeners that are not open yet, and serve requests from
 * `n`. */
enum err listeners_attach(struct listeners *l, struct node *n,
			  struct err_text *text) MUST_USE;
/* Call after the last node has been freed. */
void listeners_close(struct listeners *l);

/* In the remaining functions, `l` may be NULL. */

/* Fill the row `site` of `health` if visitors are being refused. Returns the
 * number of rows, 0 or 1. */
size_t listeners_health(const struct listeners *l, struct admin_check *out);
void listeners_measure(const struct listeners *l, struct readings *out);
void listeners_publish(const struct listeners *l, const struct readings *r);

#endif
