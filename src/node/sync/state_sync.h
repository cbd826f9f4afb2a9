/* State sync inside the daemon: a node without blocks starts from a snapshot.
 */
#ifndef BCAI_NODE_SYNC_STATE_SYNC_H
#define BCAI_NODE_SYNC_STATE_SYNC_H

#include "base/error.h"

struct node;

/* A daemon's, before it opens its store: when a join is wanted there, or the
 * node before this one has ended for it (node_starts_over). */
enum err state_sync_at_start(struct node *n, struct err_text *text) MUST_USE;
/* Once a second: no peer has the next block, and the store has none to lose? */
void state_sync_on_second(struct node *n);

#endif
