/* Health rows and log lines for problems between this node and its peers. */
#ifndef BCAI_NODE_PEERS_PEER_HEALTH_H
#define BCAI_NODE_PEERS_PEER_HEALTH_H

#include "admin/admin.h"
#include "base/lasting.h"

struct node;

#define PEER_HEALTH_ROWS 10u
/* The penalty reason of block sync, which is the result of a rollback. */
#define PENALTY_INVALID_BLOCKS "sent invalid blocks"

struct peer_health_state {
	struct lasting logged[PEER_HEALTH_ROWS];
};

/* Fill in the rows whose condition exists, and return their number. */
size_t peer_health(const struct node *n,
		   struct admin_check out[PEER_HEALTH_ROWS]);
/* Whether another process is running with this node's key. */
bool peer_health_has_duplicate(const struct node *n);
/* Describe that process, and which of the two to stop. */
void peer_health_explain_duplicate(char out[ERR_TEXT_BYTES],
				   const struct node *n);
void peer_health_on_second(struct node *n);

#endif
