#include "chain/scan_allowance.h"

#include "base/clock.h"

#define HOUR_MS		UINT64_C(3600000)
#define DAY_MS		(24 * HOUR_MS)
#define DEFAULT_PER_DAY 3000U
#define BUDGET_PARTS	10U
#define NEW_PARTS	3U
#define BURST_PARTS	8U
/* The even pace spreads a share over more than a day, which leaves room for the
 * burst in hand and the burst in progress. */
#define PACE_MS (DAY_MS * BURST_PARTS / (BURST_PARTS - 2))

uint64_t scan_allowance_per_day(const struct scan_allowance *a,
				enum scan_share share)
{
	const uint64_t all =
		a->budget > 0 ? a->budget / BUDGET_PARTS : DEFAULT_PER_DAY;

	return share == SCAN_NEW ? all / NEW_PARTS : all - (all / NEW_PARTS);
}

static struct scan_spending spending_at(const struct scan_spending *s,
					uint64_t now_ms)
{
	const uint64_t hours =
		clock_span_ms(s->last_ms / HOUR_MS, now_ms / HOUR_MS);
	struct scan_spending now = {
		.last_ms = now_ms,
		.ahead_ms = clock_span_ms(clock_span_ms(s->last_ms, now_ms),
					  s->ahead_ms),
	};

	for (uint64_t i = hours; i < SCAN_HOURS; i++)
		now.calls[i] = s->calls[i - hours];
	return now;
}

uint64_t scan_allowance_left(const struct scan_allowance *a,
			     enum scan_share share, uint64_t now_ms)
{
	const struct scan_spending s = spending_at(&a->spent[share], now_ms);
	const uint64_t per_day = scan_allowance_per_day(a, share);
	uint64_t calls = 0;

	for (unsigned i = 0; i < SCAN_HOURS; i++)
		calls += s.calls[i];
	return calls < per_day ? per_day - calls : 0;
}

uint64_t scan_allowance_burst(const struct scan_allowance *a)
{
	return scan_allowance_per_day(a, SCAN_NEW) / BURST_PARTS;
}

bool scan_allowance_is_on_pace(const struct scan_allowance *a,
			       enum scan_share share, uint64_t now_ms)
{
	return spending_at(&a->spent[share], now_ms).ahead_ms <=
	       (share == SCAN_NEW ? PACE_MS / BURST_PARTS : 0);
}

void scan_allowance_spend(struct scan_allowance *a, enum scan_share share,
			  uint64_t calls, uint64_t now_ms)
{
	const uint64_t per_day = scan_allowance_per_day(a, share);
	struct scan_spending *s = &a->spent[share];

	*s = spending_at(s, now_ms);
	s->calls[0] += (uint32_t)calls;
	s->ahead_ms += calls * PACE_MS / (per_day > 0 ? per_day : 1);
	if (s->ahead_ms > DAY_MS)
		s->ahead_ms = DAY_MS;
}

void scan_allowance_follow_clock(struct scan_allowance *a, uint64_t now_ms)
{
	for (unsigned i = 0; i < SCAN_SHARES; i++)
		if (a->spent[i].last_ms > now_ms)
			a->spent[i].last_ms = now_ms;
}
