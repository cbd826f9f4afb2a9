/* The admin backend's `overview` call: the readings, recent signed and missed
 * blocks, and alerts at one moment. */
#ifndef BCAI_NODE_MONITOR_OVERVIEW_H
#define BCAI_NODE_MONITOR_OVERVIEW_H

struct admin_overview;

/* The caller must zero `out`. */
void monitor_overview(void *node, struct admin_overview *out);

#endif
