/* Delivery of operational alerts and detector alerts to the receivers
 * configured under `alerts:`.
 *
 * This is the public header of the directory. Call these functions only from
 * the event loop. */
#ifndef BCAI_NODE_NOTIFY_NOTIFY_H
#define BCAI_NODE_NOTIFY_NOTIFY_H

#include "admin/admin.h"
#include "monitor/readings.h"

struct node;

/* If no receiver is configured, n->notify stays NULL and nothing is sent. */
void notify_open(struct node *n);
void notify_close(struct node *n);
/* Call this after alerts_on_second(). */
void notify_on_second(struct node *n);

/* Fill in the "alerts" row of `health`. Returns false if no receiver is
 * configured. */
bool notify_health(const struct node *n, struct admin_check *out);
void notify_read(const struct node *n, struct readings *out);
/* Send a test message to each receiver: the admin backend's `test_alerts`
 * call. */
void notify_test(void *node, uint64_t ticket);

#endif
