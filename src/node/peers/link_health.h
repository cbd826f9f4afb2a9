/* The health row `links`, which names missing links among current and future
 * validators. It only warns, because a restart would not help. */
#ifndef BCAI_NODE_PEERS_LINK_HEALTH_H
#define BCAI_NODE_PEERS_LINK_HEALTH_H

#include "admin/admin.h"

struct node;

struct link_health {
	char text[ERR_TEXT_BYTES];
	uint64_t seconds; /* for which a problem has lasted */
};

#define LINK_ADVICE_BYTES 112U

/* Advice that replaces "open the peer port" if a connection was established,
 * but delivers no messages. Otherwise returns false, and leaves `out`. */
bool link_health_path_advice(char out[LINK_ADVICE_BYTES], const struct node *n);
void link_health_on_second(struct node *n);
/* Returns false if there is nothing to report. */
bool link_health_check(const struct node *n, struct admin_check *out);

#endif
