/* Health and readiness checks of this node. */
#ifndef BCAI_NODE_API_HEALTH_H
#define BCAI_NODE_API_HEALTH_H

#include "admin/admin.h"

struct node;

/* Of the validators that are up, this one included. */
uint64_t health_weight_online(const struct node *n);
/* Is its state that of the others? */
bool health_is_synced(const struct node *n);
/* For how long work has waited for the next final block. */
uint64_t health_waited_ms(const struct node *n);
/* Fill in rows; how many. Those of EVM chains are the bridge's. */
size_t health_look(struct node *n, struct admin_check *out, size_t max);
/* What is known of a transaction whose end did not come in time. */
void health_why_late(const struct node *n, struct err_text *text);
/* ERR_NOT_READY: why what is not here may yet be. */
enum err health_is_whole(const struct node *n, struct err_text *text) MUST_USE;
/* ERR_NOT_READY: what it lacks to answer as others would. */
enum err health_is_ready(const struct node *n, struct err_text *text) MUST_USE;

#endif
