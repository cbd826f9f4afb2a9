/* Record of the finalised blocks that this validator signed or missed, as
 * defined in doc/reference/metrics.md.
 *
 * It does no I/O and reads no clock: the caller reports events and their
 * times. */
#ifndef BCAI_NODE_MONITOR_MISSED_BLOCKS_H
#define BCAI_NODE_MONITOR_MISSED_BLOCKS_H

#include "consensus/consensus.h"
#include "node/monitor/monitor.h"

/* A `time_ms` for a vote that always counts as in time. */
#define MISSED_BLOCKS_IN_TIME 0u

struct own_vote {
	uint64_t view;
	uint64_t time_ms;
	struct hash digest;
};

/* A zeroed struct counts nothing until missed_blocks_begin(). */
struct missed_blocks {
	struct own_vote votes[CONSENSUS_DEFAULT_WINDOW]; /* by view */
	uint64_t from_view; /* first view that is counted; 0: none */
	uint32_t turns_unheard;
	bool lagged; /* no vote in time for the last block */
	uint64_t signed_blocks, missed_blocks, consecutive, last_signed;
	uint64_t turns_made, turns_failed;
	struct strip_block strip[STRIP_BLOCKS]; /* ring buffer */
};

/* Start counting at `view`, unless counting has already started. */
void missed_blocks_begin(struct missed_blocks *a, uint64_t view);
/* Start a new consensus epoch, in which view numbers restart. Counting stops if
 * this node is no longer a validator. */
void missed_blocks_turn(struct missed_blocks *a, bool has_seat);

/* Record a vote of this validator. Only its first vote for a block counts. */
void missed_blocks_vote(struct missed_blocks *a, const struct statement *s,
			uint64_t time_ms);
/* Record that a finalised block skipped `view`, which this validator led.
 * `is_alone` means that the block skipped no view of another online leader. */
void missed_blocks_turn_failed(struct missed_blocks *a, uint64_t view,
			       bool is_alone);
/* Record that a block was finalised although the other validators that this
 * node reaches lack a quorum, which suggests that they receive its votes. */
void missed_blocks_vote_was_needed(struct missed_blocks *a);
/* Record a finalised block. Report the views that it skipped first. */
void missed_blocks_block(struct missed_blocks *a, const struct block_header *h,
			 const struct hash *digest, bool is_own,
			 uint64_t grace_ms);

bool missed_blocks_is_heard(const struct missed_blocks *a);
/* Copy the most recent blocks to `out`, oldest first, and return their
 * number. */
size_t missed_blocks_strip(const struct missed_blocks *a,
			   struct strip_block out[STRIP_BLOCKS]);

#endif
