#include "consensus/clocks.h"

int64_t clocks_apart(const struct clock_reading *reading, int64_t ahead_ms)
{
	if (reading->low_ms > ahead_ms)
		return reading->low_ms - ahead_ms;
	return reading->high_ms < ahead_ms ? reading->high_ms - ahead_ms : 0;
}

/* Voting power of the validators whose clocks are known and at most `most_ms`
 * ahead. */
static uint64_t weight_up_to(const struct electorate *voters,
			     const struct clock_reading *readings,
			     int64_t most_ms)
{
	uint64_t weight = 0;

	for (uint32_t v = 0; v < voters->count; v++) {
		if (readings[v].known &&
		    clocks_apart(&readings[v], 0) <= most_ms)
			weight += voters->voters[v].weight;
	}
	return weight;
}

/* SPEC consensus 15: at most f validators of a quorum lie, which is less than
 * half, so the median lies within the range of the honest clocks. Of two middle
 * values the earlier is used, because a voting period that ends late does less
 * harm than one that ends early. */
bool clocks_median(int64_t *ahead_ms, const struct electorate *voters,
		   const struct clock_reading *readings)
{
	uint64_t all = weight_up_to(voters, readings, INT64_MAX);
	bool found = false;

	if (all < electorate_quorum(voters))
		return false;
	for (uint32_t v = 0; v < voters->count; v++) {
		int64_t ahead = clocks_apart(&readings[v], 0);

		if (!readings[v].known || (found && ahead >= *ahead_ms) ||
		    weight_up_to(voters, readings, ahead) < all - all / 2)
			continue;
		*ahead_ms = ahead;
		found = true;
	}
	return found;
}

uint64_t clocks_hold(uint64_t own_ms, uint64_t median_ms, uint64_t drift_ms)
{
	uint64_t slack_ms = drift_ms / 4;

	if (own_ms > median_ms + slack_ms)
		return median_ms + slack_ms;
	return own_ms + slack_ms < median_ms ? median_ms - slack_ms : own_ms;
}

static uint64_t distance(int64_t apart_ms)
{
	return apart_ms < 0 ? -(uint64_t)apart_ms : (uint64_t)apart_ms;
}

bool clocks_agree(int64_t apart_ms, uint64_t drift_ms)
{
	return distance(apart_ms) <= drift_ms / 4;
}

bool clocks_is_wrong(int64_t apart_ms, uint64_t drift_ms)
{
	return distance(apart_ms) > drift_ms / 2;
}
