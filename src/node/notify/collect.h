/* What the node's rules and its ledger have for a diary. */
#ifndef BCAI_NODE_NOTIFY_NEWS_H
#define BCAI_NODE_NOTIFY_NEWS_H

#include "node/notify/delivery_state.h"

struct node;
struct news;

struct news *news_new(struct node *n);
void news_free(struct news **news);
/* Look at the rules as they are now; then enter that, and the detectors' new
 * alerts, into each diary. */
void news_look(struct news *news);
void news_enter(struct news *news, struct diary *diary);

#endif
