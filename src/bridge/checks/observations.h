/* Stored observations of the gateway's epoch at the time of a forgery.
 *
 * The theft alert lasts while the keys of that epoch count. A restarted node
 * cannot always determine the epoch again: the ledger records only its own
 * epoch, which is ahead while a rotation is delayed, and the event of a later
 * rotation may be out of range or not finalised yet. The node would then blame
 * the new keys.
 *
 * A file contains the position and the epoch in decimal, and the genesis hash,
 * because an observation of another network could suppress the alert. */
#ifndef BCAI_BRIDGE_CHECKS_OBSERVATIONS_H
#define BCAI_BRIDGE_CHECKS_OBSERVATIONS_H

#include <stdbool.h>
#include <stdint.h>

struct bridge_chain;

/* The gateway epoch in which the latest forgery of a kind was seen. */
struct observation {
	bool loaded;
	uint64_t position; /* its nonce or EVM block */
	uint64_t epoch;	   /* 0: nothing is stored */
};

/* Read the file "chain-ID.NAME", once. The other two functions do that too. */
void observation_load(struct observation *o, const struct bridge_chain *c,
		      const char *name);
/* Lower `epoch` to the stored epoch, unless `position` is after the stored
 * position. */
uint64_t observation_limit(struct observation *o, const struct bridge_chain *c,
			   const char *name, uint64_t position, uint64_t epoch);
/* Store the values unless `epoch` is 0 or the stored position is later. */
void observation_store(struct observation *o, const struct bridge_chain *c,
		       const char *name, uint64_t position, uint64_t epoch);

#endif
