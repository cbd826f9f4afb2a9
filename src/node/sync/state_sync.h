/* State sync inside the daemon: a node without blocks starts from a snapshot.
 */
#ifndef BCAI_NODE_SYNC_STATE_SYNC_H
#define BCAI_NODE_SYNC_STATE_SYNC_H

#include "base/error.h"

struct node;

/* Run state sync if the data directory is marked for it, including after
 * node_start_over(). Call before the store is opened. */
enum err state_sync_at_start(struct node *n, struct err_text *text) MUST_USE;
/* Restart with state sync if no peer has the next block and the store has no
 * blocks to lose. Called once a second. */
void state_sync_on_second(struct node *n);

#endif
