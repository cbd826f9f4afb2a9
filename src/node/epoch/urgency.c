#include "node/epoch/urgency.h"

#define NEAR_BLOCKS   10000u
#define URGENT_BLOCKS 1000u
#define MINUTE_MS     60000u

static const struct {
	const char *name;
	uint64_t every_ms;
} rows[] = {
	[URGENCY_NONE] = {NULL, 0},
	[URGENCY_PLANNED] = {"planned", 60 * MINUTE_MS},
	[URGENCY_NEAR] = {"near", 10 * MINUTE_MS},
	[URGENCY_URGENT] = {"urgent", MINUTE_MS},
	[URGENCY_MISSED] = {"missed", MINUTE_MS},
};

const char *urgency_name(enum urgency u)
{
	return rows[u].name;
}

enum urgency urgency_of(const struct upgrade_plan *plan, uint32_t spoken,
			uint64_t height)
{
	uint64_t from = upgrade_plan_from(plan);

	if (plan->version <= spoken)
		return URGENCY_NONE;
	if (height >= plan->height)
		return URGENCY_MISSED;
	if (height >= from || from - height <= URGENT_BLOCKS)
		return URGENCY_URGENT;
	return from - height <= NEAR_BLOCKS ? URGENCY_NEAR : URGENCY_PLANNED;
}

bool urgency_tell(struct urgency_told *told, uint32_t version, enum urgency u,
		  uint64_t now_ms)
{
	if (u == URGENCY_NONE)
		return false;
	if (told->version == version && told->urgency == u &&
	    now_ms - told->at_ms < rows[u].every_ms)
		return false;
	*told = (struct urgency_told){version, u, now_ms};
	return true;
}
