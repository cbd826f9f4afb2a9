/* The backend's `overview`: readings, strip and alerts of one moment. */
#ifndef BCAI_NODE_MONITOR_OVERVIEW_H
#define BCAI_NODE_MONITOR_OVERVIEW_H

struct admin_overview;

/* `out` is zeroed. */
void monitor_overview(void *node, struct admin_overview *out);

#endif
