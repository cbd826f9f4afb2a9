/* The range of the contracts' logs that a validator reads and treats as this
 * network's.
 *
 * Reading starts at the mark, a block that the node stores in its data
 * directory. A node without a mark starts at the last block that the ledger has
 * settled, because RPC endpoints may have dropped older logs. If an unsettled
 * event precedes that block, event_check.c finds it missing and goes back.
 *
 * A gateway can be handed over between networks. Logs before the handover to
 * this network, and after a handover to another, are ignored. */
#ifndef BCAI_BRIDGE_READING_LOG_RANGE_H
#define BCAI_BRIDGE_READING_LOG_RANGE_H

#include <stdbool.h>
#include <stdint.h>

struct bridge_chain;
struct chain_log;

/* Where this network's events begin and end in the contracts' logs. */
struct log_range {
	/* Events may belong to a predecessor until the follower has reached
	 * `owned_by`, a block at which the gateway was bound to this network.
	 */
	bool uncertain;
	uint64_t owned_by; /* 0: not known yet */
	uint64_t left_at;  /* block of the handover to another network, or 0 */
};

/* Choose the block from which to read logs after a start. */
void log_range_begin(struct bridge_chain *c);
/* Returns true if `log` hands the gateway over to this network, so that all
 * earlier logs belong to a predecessor. */
bool log_range_on_log(struct bridge_chain *c, const struct chain_log *log);
/* Whether the logs received so far are known to belong to this network. */
bool log_range_is_certain(struct bridge_chain *c);
/* Store `block` as the start for the next run, unless that was done recently.
 */
void log_range_save(struct bridge_chain *c, uint64_t block);
/* Remove the stored start, because the chain has closed. */
void log_range_forget(const struct bridge_chain *c);

#endif
