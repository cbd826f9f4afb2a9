/* How much a version that was decided on presses, and when to say so again.
 *
 * Pure: what a program without that version tells its operator more often, and
 * louder, as the height comes nearer. */
#ifndef BCAI_NODE_URGENCY_H
#define BCAI_NODE_URGENCY_H

#include "governance/settings.h"

enum urgency {
	URGENCY_NONE,	 /* this program has the version */
	URGENCY_PLANNED, /* a warning an hour */
	URGENCY_NEAR,	 /* 10,000 blocks left: every ten minutes */
	URGENCY_URGENT,	 /* 1,000 blocks left, or it only waits for validators
			    that have it: an error every minute */
	URGENCY_MISSED,	 /* it is in force: the same */
};

/* "planned"; NULL for none. */
const char *urgency_name(enum urgency u);
/* When the last block is at `height`, in a program that speaks `spoken`. */
enum urgency urgency_of(const struct upgrade_plan *plan, uint32_t spoken,
			uint64_t height);

/* What the operator was last told. */
struct urgency_told {
	uint32_t version;
	enum urgency urgency;
	uint64_t at_ms; /* monotonic */
};

/* Must it be said now? At once when it presses more or names another version,
 * then as often as above. True: it is noted as said. */
bool urgency_tell(struct urgency_told *told, uint32_t version, enum urgency u,
		  uint64_t now_ms);

#endif
