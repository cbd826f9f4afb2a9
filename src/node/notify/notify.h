/* Tells the receivers of `alerts:` what the rules and the detectors find. The
 * node's door to this folder; all calls are the loop's. */
#ifndef BCAI_NODE_NOTIFY_NOTIFY_H
#define BCAI_NODE_NOTIFY_NOTIFY_H

#include "admin/admin.h"
#include "monitor/readings.h"

struct node;

/* With nobody named, n->notify stays NULL and the rest does nothing. */
void notify_open(struct node *n);
void notify_close(struct node *n);
/* After alerts_on_second. */
void notify_on_second(struct node *n);

/* The row "alerts" of health; false when there is none. */
bool notify_health(const struct node *n, struct admin_check *out);
void notify_read(const struct node *n, struct readings *out);
/* The backend's `test_alerts`. */
void notify_test(void *node, uint64_t ticket);

#endif
