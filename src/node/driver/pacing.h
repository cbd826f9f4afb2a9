/* Block pacing: when to build the next batch and block while a block is in
 * progress. The caller passes the time, in monotonic milliseconds.
 *
 * If validators are far apart or blocks are large, the next block follows
 * immediately. With negligible latency, two concurrent blocks would only
 * compete for the same CPUs and disks, and a batch would have to wait for the
 * block after next. In that case all validators build their batches when the
 * current block is finalised, and the leader briefly waits for them.
 *
 * A lone validator could build a block for almost every transaction, and spend
 * the CPU time of its listener on signatures and syncs. It therefore limits
 * the rate of blocks with transactions. A short burst is exempt, so that a
 * ballot on a quiet network never waits. The limit also ends where waiting
 * gains nothing: when transactions arrive one at a time, or blocks are already
 * large. Several validators have no such limit, because their rounds of votes
 * already collect transactions.
 *
 * A distant validator with a pending batch builds the next batch when a
 * proposal arrives. The more validators send batches, the longer it waits for
 * that proposal, because every batch costs each node a verification.
 *
 * When signature verification is backlogged, blocks become fewer and larger,
 * because each block's own signatures and disk syncs take time from it. */
#ifndef BCAI_NODE_DRIVER_PACING_H
#define BCAI_NODE_DRIVER_PACING_H

#include <stdbool.h>
#include <stdint.h>

/* A block is quick if it is finalised within this time of its proposal. This is
 * also the longest wait for its finalisation. */
#define PACING_QUICK_MS	 40u
#define PACING_GATHER_MS 6u
/* Maximum round-trip time to a validator that counts as near. */
#define PACING_NEAR_MS 8u

/* The mean interval between blocks with transactions on a busy network, and the
 * number of such blocks that a quiet network can build without waiting. */
#define PACING_SPACING_MS 25U
#define PACING_BURST	  4U
/* That interval is shortened to the time that this many recent
 * blocks took from proposal to finality, down to a minimum. */
#define PACING_TIMED_BLOCKS   6U
#define PACING_MIN_SPACING_MS 10U
/* The limit ends after this many consecutive blocks with one transaction. */
#define PACING_LONE_BLOCKS 4U
/* A block with this many transactions restores the burst. */
#define PACING_LARGE_TXS 32U

/* The longest wait for the next proposal, among near and distant validators. */
#define PACING_NEAR_VIEW_MS 50u
#define PACING_FAR_VIEW_MS  400u
/* Between these limits, the wait per origin in the latest proposal. */
#define PACING_ORIGIN_MS 12u

/* A zeroed struct causes no delay. */
struct pacing {
	uint64_t view; /* of the latest proposal */
	uint64_t proposed_ms;
	uint64_t final_ms; /* 0: not finalised yet */
	uint64_t slot_ms;  /* the earliest time for the next block */
	uint64_t took_ms[PACING_TIMED_BLOCKS];
	uint32_t origins;   /* distinct origins of its batches */
	uint32_t lone_left; /* lone transactions until the limit ends */
	bool is_quick;
	bool is_alone; /* the network has one validator */
	bool is_near;  /* true of all connected validators */
};

void pacing_reset(struct pacing *p);
void pacing_set_peers(struct pacing *p, bool is_alone, bool is_near);
void pacing_proposed(struct pacing *p, uint64_t view, uint32_t origins,
		     uint32_t txs, uint64_t now_ms);
void pacing_final(struct pacing *p, uint64_t view, uint64_t now_ms);

/* When to build a batch of transactions that have been ready since `since_ms`.
 * 0 or a past time means immediately. */
uint64_t pacing_seal_at(const struct pacing *p, uint64_t since_ms);
/* The earliest time for that batch if no proposal lists the previous batch. */
uint64_t pacing_seal_next_at(const struct pacing *p, uint64_t since_ms);
/* How long a write may wait for the block with which it can share a sync. */
uint64_t pacing_write_wait_ms(const struct pacing *p);
/* When a leader that has batches from `origins` origins should build its block.
 * It waits for as many origins as the last block had, because a batch that just
 * misses a block is delayed by a full block. */
uint64_t pacing_build_at(const struct pacing *p, uint64_t since_ms,
			 uint32_t origins);

/* The minimum delay of a batch or block while verification lags by `lag_ms`. */
uint64_t pacing_pause_ms(uint64_t lag_ms, uint64_t delta_ms);

#endif
