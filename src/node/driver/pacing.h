/* When the next batch is sealed and the next block built, while one is under
 * way. Time is an argument: monotonic, in ms.
 *
 * Where validators are far apart, or blocks are large, the next block follows
 * on the heels of the last. Where a message takes no time, two at once would
 * only wait for the same processors and disks, and a batch for the block after
 * next. There all seal when the block is final, and the leader gives their
 * batches a moment to come.
 *
 * Where checks queue up, a block's own signatures and syncs are time lost to
 * them: there are fewer and larger blocks. */
#ifndef BCAI_NODE_DRIVER_PACING_H
#define BCAI_NODE_DRIVER_PACING_H

#include <stdbool.h>
#include <stdint.h>

/* From proposal to finality, of a quick block; nothing waits longer. */
#define PACING_QUICK_MS	 40u
#define PACING_GATHER_MS 6u
/* There and back, to a validator that is near. */
#define PACING_NEAR_MS 8u

/* Zeroed, nothing waits. */
struct pacing {
	uint64_t view; /* of the latest proposal */
	uint64_t proposed_ms;
	uint64_t final_ms; /* 0: it is under way */
	uint32_t origins;  /* of the batches in it */
	bool is_quick;
	bool is_near; /* every validator that is linked */
};

void pacing_reset(struct pacing *p);
void pacing_set_near(struct pacing *p, bool is_near);
void pacing_proposed(struct pacing *p, uint64_t view, uint32_t origins,
		     uint64_t now_ms);
void pacing_final(struct pacing *p, uint64_t view, uint64_t now_ms);

/* When to seal what has been ready since then; 0, or what has passed: at once.
 */
uint64_t pacing_seal_at(const struct pacing *p, uint64_t since_ms);
/* The same for a leader that has batches of so many origins to list. It waits
 * for as many as the last block had: a batch that just misses a block waits for
 * a whole one more. */
uint64_t pacing_build_at(const struct pacing *p, uint64_t since_ms,
			 uint32_t origins);

/* What a batch or a block waits at least, while checks lag by so much. */
uint64_t pacing_pause_ms(uint64_t lag_ms, uint64_t delta_ms);

#endif
