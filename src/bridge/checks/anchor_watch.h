/* The repeated comparison of the main chain's anchors with this node's ledger.
 * It needs only an RPC endpoint, so it also runs on an observer.
 *
 * Passes read the new blocks, and older blocks are read between passes, both
 * within chain/scan_allowance.h. The file `anchors.checked` keeps the position,
 * the spent calls and the anchors that must be compared again across restarts.
 * SPEC main-chain 6. */
#ifndef BCAI_BRIDGE_CHECKS_ANCHOR_WATCH_H
#define BCAI_BRIDGE_CHECKS_ANCHOR_WATCH_H

#include <stdbool.h>

struct admin_check;
struct anchor_watch;
struct bridge_chain;
struct readings;

/* Call only while the node is in sync. */
void anchor_watch_poll(struct bridge_chain *c);
void anchor_watch_free(struct anchor_watch **watch);
/* Whether an observer has only the endpoints of the open main chain, which
 * suffice for the comparison. */
bool anchor_watch_is_only_use(const struct bridge_chain *c);
/* Write the row `anchors`. Returns false if the chain has no such row. */
bool anchor_watch_health(struct admin_check *out, const struct bridge_chain *c);
void anchor_watch_measure(struct readings *out, const struct bridge_chain *c);

#endif
