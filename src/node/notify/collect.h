/* Collector that feeds operational alerts and detector alerts into the
 * receivers' delivery states. */
#ifndef BCAI_NODE_NOTIFY_COLLECT_H
#define BCAI_NODE_NOTIFY_COLLECT_H

#include "node/notify/delivery_state.h"

struct node;
struct collector;

struct collector *collector_new(struct node *n);
void collector_free(struct collector **news);
/* collector_look() captures the current state of the rules. Then call
 * collector_enter() for each receiver to enter that state and the new detector
 * alerts. */
void collector_look(struct collector *news);
void collector_enter(struct collector *news, struct delivery_state *delivery);

#endif
