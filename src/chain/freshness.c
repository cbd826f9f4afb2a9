#include "chain/freshness.h"

#include "base/clock.h"
#include "base/span.h"

#include <inttypes.h>

/* Five slots on Ethereum. Endpoints that follow a chain differ by less. */
#define TOLERANCE_MS 60000u
/* Finality normally takes up to 20 minutes on Ethereum, and up to 40 on its
 * optimistic rollups. A faster endpoint is no reason to switch below that. */
#define FINAL_SLOW_MS	   3600000u
#define FINAL_SLOW_PART	   3u /* of max_finality_lag_ms, if that is more */
#define FINAL_TOLERANCE_MS 1800000u
/* After its clock is stepped, a development node needs time for a block. */
#define STILL_MS 10000u

uint64_t freshness_age_ms(const struct freshness_sample *s)
{
	return clock_span_ms(s->head.time_ms, s->read_ms);
}

static bool is_in_future(const struct freshness_sample *s)
{
	return clock_span_ms(s->read_ms, s->head.time_ms) > TOLERANCE_MS;
}

bool freshness_is_on_time(const struct freshness_sample *s)
{
	return s->head.known && !is_in_future(s) &&
	       freshness_age_ms(s) <= TOLERANCE_MS;
}

/* The genesis block is the finalised block of a new chain, and its time is
 * often 0. */
static uint64_t finality_lag_ms(const struct freshness_sample *s)
{
	return s->final.known && s->final.time_ms > 0
		       ? clock_span_ms(s->final.time_ms, s->head.time_ms)
		       : 0;
}

bool freshness_is_clear(const struct freshness_sample *s)
{
	return freshness_is_on_time(s) && finality_lag_ms(s) <= FINAL_SLOW_MS;
}

static bool is_above(uint64_t ms, uint64_t limit_ms)
{
	return limit_ms > 0 && ms > limit_ms;
}

bool freshness_exceeds(const struct freshness_sample *s,
		       const struct freshness_limits *limits)
{
	return is_above(freshness_age_ms(s), limits->block_age_ms) ||
	       is_above(finality_lag_ms(s), limits->finality_lag_ms);
}

static bool is_newer(const struct freshness_block *a,
		     const struct freshness_block *b, uint64_t by_ms)
{
	return a->known && b->known && a->number > b->number &&
	       clock_span_ms(b->time_ms, a->time_ms) > by_ms;
}

/* A head that agrees with the clock is never inferior, and a head from the
 * future counts only against another such head. An endpoint therefore cannot
 * displace the others by reporting a head far ahead. */
static enum freshness compare_heads(const struct freshness_sample *own,
				    const struct freshness_sample *other,
				    struct err_text *why)
{
	char span[SPAN_BYTES];

	if (freshness_is_on_time(own))
		return FRESHNESS_CURRENT;
	if (is_in_future(own) && freshness_is_on_time(other)) {
		err_set(why, ERR_CHAIN_ANSWER,
			"reports a latest block that is %s ahead of the clock",
			span_text(span, own->head.time_ms - own->read_ms));
		return FRESHNESS_AHEAD;
	}
	if (!is_newer(&other->head, &own->head, TOLERANCE_MS) ||
	    (is_in_future(other) && !is_in_future(own)))
		return FRESHNESS_CURRENT;
	err_set(why, ERR_CHAIN_ANSWER,
		"is %s behind another endpoint, at block %" PRIu64
		" instead of %" PRIu64,
		span_text(span, other->head.time_ms - own->head.time_ms),
		own->head.number, other->head.number);
	return FRESHNESS_BEHIND;
}

/* An operator raises the limit for a chain whose finality is always slow. A
 * spare must not take over there by claiming faster finality. */
static bool is_finality_slow(const struct freshness_sample *s,
			     const struct freshness_limits *limits)
{
	return finality_lag_ms(s) > FINAL_SLOW_MS &&
	       finality_lag_ms(s) > limits->finality_lag_ms / FINAL_SLOW_PART;
}

/* Some providers return the latest block for the tag "finalized". Switching to
 * such an endpoint would give up finality. Its two blocks need not be equal,
 * because the chain can advance between the two calls. */
static enum freshness compare_finality(const struct freshness_sample *own,
				       const struct freshness_sample *other,
				       const struct freshness_limits *limits,
				       struct err_text *why)
{
	char span[SPAN_BYTES];

	if (!is_finality_slow(own, limits) ||
	    !is_newer(&other->final, &own->final, FINAL_TOLERANCE_MS) ||
	    other->final.number >= other->head.number ||
	    finality_lag_ms(other) <= TOLERANCE_MS ||
	    (is_in_future(other) && !is_in_future(own)) ||
	    (freshness_is_on_time(own) && !freshness_is_on_time(other)))
		return FRESHNESS_CURRENT;
	err_set(why, ERR_CHAIN_ANSWER,
		"is %s behind another endpoint in finality, at block %" PRIu64
		" instead of %" PRIu64,
		span_text(span, other->final.time_ms - own->final.time_ms),
		own->final.number, other->final.number);
	return FRESHNESS_FINAL_BEHIND;
}

static bool should_have_moved(const struct freshness_sample *s,
			      const struct freshness_block *block)
{
	return s->mining == MINING_UNKNOWN ||
	       (s->mining == MINING_TIMED && block->still_ms >= STILL_MS);
}

static enum freshness check_limits(const struct freshness_sample *s,
				   const struct freshness_limits *limits,
				   struct err_text *why)
{
	char span[SPAN_BYTES];

	if (is_above(freshness_age_ms(s), limits->block_age_ms) &&
	    should_have_moved(s, &s->head)) {
		err_set(why, ERR_CHAIN_ANSWER,
			"has stalled: its latest block, %" PRIu64
			", is %s old (max_block_age_ms)",
			s->head.number, span_text(span, freshness_age_ms(s)));
		return FRESHNESS_STALLED;
	}
	if (!is_above(finality_lag_ms(s), limits->finality_lag_ms) ||
	    !should_have_moved(s, &s->final))
		return FRESHNESS_CURRENT;
	err_set(why, ERR_CHAIN_ANSWER,
		"has stalled: its finalised block, %" PRIu64
		", is %s older than its latest block (max_finality_lag_ms)",
		s->final.number, span_text(span, finality_lag_ms(s)));
	return FRESHNESS_FINAL_STALLED;
}

enum freshness freshness_evaluate(const struct freshness_sample *all,
				  unsigned count, unsigned index,
				  const struct freshness_limits *limits,
				  struct err_text *why)
{
	const struct freshness_sample *own = &all[index];
	enum freshness f = FRESHNESS_CURRENT;

	why->text[0] = '\0';
	if (!own->head.known)
		return FRESHNESS_UNKNOWN;
	for (unsigned i = 0; i < count && f == FRESHNESS_CURRENT; i++)
		f = compare_heads(own, &all[i], why);
	for (unsigned i = 0; i < count && f == FRESHNESS_CURRENT; i++)
		f = compare_finality(own, &all[i], limits, why);
	return f == FRESHNESS_CURRENT ? check_limits(own, limits, why) : f;
}

bool freshness_is_stale(enum freshness f)
{
	return f != FRESHNESS_UNKNOWN && f != FRESHNESS_CURRENT;
}

bool freshness_is_inferior(enum freshness f)
{
	return f == FRESHNESS_BEHIND || f == FRESHNESS_AHEAD ||
	       f == FRESHNESS_FINAL_BEHIND;
}
