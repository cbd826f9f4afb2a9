/* Detection of a stranded node: the network is ahead, and the peers have pruned
 * the next block.
 *
 * A peer can claim any height, and a peer that has pruned the next block cannot
 * support its claim with blocks. The node therefore requests the peer's newest
 * checkpoint certificate and the epoch proofs that lead to it, and verifies
 * them starting from its own validator set. This also works if all validators
 * that the node knows have left. SPEC snapshots 6. */
#ifndef BCAI_NODE_SYNC_STRANDED_H
#define BCAI_NODE_SYNC_STRANDED_H

#include "base/bytes.h"
#include "base/lasting.h"
#include "base/transfer_timer.h"
#include "consensus/electorate.h"
#include "statesync/message.h"

struct claims;
struct node;

/* Times are monotonic. */
struct stranded_state {
	struct claims *claims;	  /* borrowed from block sync */
	struct electorate voters; /* the newest verified validator set */
	uint64_t proven;	  /* the greatest verified height */
	struct public_key peer;	  /* of the last request */
	struct snapshot_question request;
	bool is_pending;
	uint64_t sent_ms;
	struct transfer_timer timer; /* of that request */
	uint64_t available_ms; /* when the next block was last available */
	bool is_stranded;
	struct lasting warning;
};

void stranded_init(struct node *n, struct claims *claims);
/* Call on every tick of block sync. */
void stranded_tick(struct node *n);
/* The height that pruned peers have proven, or 0 while a quorum of validators
 * reports its own heights. */
uint64_t stranded_proven(const struct node *n);
/* Handle a SNAPSHOT message. */
void stranded_on_response(struct node *n, const struct public_key *peer,
			  struct bytes body);

#endif
