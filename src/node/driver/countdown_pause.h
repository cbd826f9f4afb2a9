/* The pause of a validator that starts during the countdown of a meeting's
 * item.
 *
 * The ledger recognises an outage only by the time between two blocks. A quick
 * restart would count as voting time, so the node lengthens it. SPEC
 * meetings 5. */
#ifndef BCAI_NODE_DRIVER_COUNTDOWN_PAUSE_H
#define BCAI_NODE_DRIVER_COUNTDOWN_PAUSE_H

struct node;

/* Blocks for a few seconds. Call after loading the state, before consensus
 * begins. */
void countdown_pause(const struct node *n);

#endif
