/* What the node's rules and its ledger have for a diary. */
#ifndef BCAI_NODE_NOTIFY_COLLECT_H
#define BCAI_NODE_NOTIFY_COLLECT_H

#include "node/notify/delivery_state.h"

struct node;
struct collector;

struct collector *collector_new(struct node *n);
void collector_free(struct collector **news);
/* Look at the rules as they are now; then enter that, and the detectors' new
 * alerts, into each diary. */
void collector_look(struct collector *news);
void collector_enter(struct collector *news, struct delivery_state *diary);

#endif
