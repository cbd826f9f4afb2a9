/* Which final blocks a validator signed and which it missed, as
 * doc/reference/metrics.md defines it. Pure: the caller says what happened, and
 * when. */
#ifndef BCAI_NODE_MONITOR_MISSED_BLOCKS_H
#define BCAI_NODE_MONITOR_MISSED_BLOCKS_H

#include "consensus/consensus.h"
#include "node/monitor/monitor.h"

/* A vote that no delay makes late. */
#define MISSED_BLOCKS_IN_TIME 0u

struct own_vote {
	uint64_t view;
	uint64_t time_ms;
	struct hash digest;
};

/* Zeroed it judges nothing yet. */
struct missed_blocks {
	struct own_vote votes[CONSENSUS_DEFAULT_WINDOW]; /* by view */
	uint64_t from_view; /* the first that is judged; 0: none */
	uint32_t turns_unheard;
	bool lagged; /* no vote in time for the last block */
	uint64_t signed_blocks, missed_blocks, consecutive, last_signed;
	uint64_t turns_made, turns_failed;
	struct strip_block strip[STRIP_BLOCKS]; /* a ring */
};

/* Judge from this view on, unless it does already. */
void missed_blocks_begin(struct missed_blocks *a, uint64_t view);
/* Views begin anew. Without a seat, judging ends. */
void missed_blocks_turn(struct missed_blocks *a, bool has_seat);

/* An own vote; only the first for a block counts. */
void missed_blocks_vote(struct missed_blocks *a, const struct statement *s,
			uint64_t time_ms);
/* A final block passed over this view, which was its own to lead.
 * `is_alone`: and over none of another leader that is online. */
void missed_blocks_turn_failed(struct missed_blocks *a, uint64_t view,
			       bool is_alone);
/* A final block, behind the views that it passed over. */
void missed_blocks_block(struct missed_blocks *a, const struct block_header *h,
			 const struct hash *digest, bool is_own,
			 uint64_t grace_ms);

bool missed_blocks_is_heard(const struct missed_blocks *a);
/* Oldest first; how many. */
size_t missed_blocks_strip(const struct missed_blocks *a,
			   struct strip_block out[STRIP_BLOCKS]);

#endif
