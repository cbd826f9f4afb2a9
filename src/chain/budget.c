#include "chain/budget.h"

#define MINUTE_MS UINT64_C(60000)
#define HOUR_MS	  (60 * MINUTE_MS)
#define DAY_MS	  (24 * HOUR_MS)
#define SLOT_MS	  (DAY_MS / CHAIN_BUDGET_SLOTS)
#define RESERVE	  0.1 /* share of the budget that polling may owe */

void chain_budget_init(struct chain_budget *b, uint64_t per_day,
		       uint64_t now_ms)
{
	*b = (struct chain_budget){
		.per_day = per_day, .since_ms = now_ms, .spent_ms = now_ms};
}

static uint64_t slot_at(const struct chain_budget *b, uint64_t ms)
{
	return (ms - b->since_ms) / SLOT_MS;
}

static double debt_at(const struct chain_budget *b, uint64_t now_ms)
{
	double days = (double)(now_ms - b->spent_ms) / (double)DAY_MS;
	double paid = (1 - RESERVE) * (double)b->per_day * days;

	return b->debt > paid ? b->debt - paid : 0;
}

void chain_budget_spend(struct chain_budget *b, unsigned calls, uint64_t now_ms)
{
	uint64_t last = slot_at(b, b->spent_ms), now = slot_at(b, now_ms);

	for (uint64_t i = last + 1; i <= now && i <= last + CHAIN_BUDGET_SLOTS;
	     i++)
		b->slot[i % CHAIN_BUDGET_SLOTS] = 0;
	b->slot[now % CHAIN_BUDGET_SLOTS] += calls;
	b->debt = debt_at(b, now_ms) + calls;
	/* Providers do not carry one day's excess over to the next. */
	if (b->debt > (double)b->per_day)
		b->debt = (double)b->per_day;
	b->spent_ms = now_ms;
}

/* The first of the last `count` slots. */
static uint64_t first_slot(const struct chain_budget *b, uint64_t count,
			   uint64_t now_ms)
{
	uint64_t now = slot_at(b, now_ms);

	return now < count ? 0 : now + 1 - count;
}

static uint64_t calls_from(const struct chain_budget *b, uint64_t first)
{
	uint64_t sum = 0;

	for (uint64_t i = first; i <= slot_at(b, b->spent_ms); i++)
		sum += b->slot[i % CHAIN_BUDGET_SLOTS];
	return sum;
}

uint64_t chain_budget_calls(const struct chain_budget *b, uint64_t now_ms)
{
	return calls_from(b, first_slot(b, CHAIN_BUDGET_SLOTS, now_ms));
}

uint64_t chain_budget_rate(const struct chain_budget *b, uint64_t now_ms)
{
	uint64_t first = first_slot(b, HOUR_MS / SLOT_MS, now_ms);
	uint64_t took = now_ms - b->since_ms - first * SLOT_MS;

	/* Average over at least a minute, because start-up is not
	 * representative. */
	return calls_from(b, first) * DAY_MS /
	       (took < MINUTE_MS ? MINUTE_MS : took);
}

uint64_t chain_budget_pace(const struct chain_budget *b, uint64_t interval_ms,
			   uint64_t now_ms)
{
	double half = RESERVE * (double)b->per_day / 2;
	double left = 2 * half - debt_at(b, now_ms), paced;

	if (b->per_day == 0 || left >= half || interval_ms >= HOUR_MS)
		return interval_ms;
	if (left <= 0)
		return HOUR_MS;
	/* The cubic curve lets even short intervals stabilise well before the
	 * reserve runs out. */
	paced = (double)interval_ms * (half / left) * (half / left) *
		(half / left);
	return paced < (double)HOUR_MS ? (uint64_t)paced : HOUR_MS;
}
