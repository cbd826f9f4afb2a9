#include "db/availability_period.h"

#include "base/arena.h"
#include "db/blockstore.h"

#include <stdlib.h>

#define HOURS_PER_STEP 24U
#define CACHED_HOURS   ((size_t)367 * 24)
/* A sample covers at most this fraction of the period, and at most a minute. */
#define SAMPLES_MIN   1000U
#define SAMPLE_MAX_MS (60 * MS_SECOND)

struct cached_hour {
	uint64_t to_ms; /* 0: unused */
	uint64_t halt_limit_ms;
	bool has_heartbeat;
	struct availability_tally tally;
};

/* One call of availability_period_step. */
struct step {
	struct availability_period *period;
	struct availability_cache *cache; /* NULL if the samples are finer */
	struct availability_scan scan;
	unsigned hours_read;
};

static uint64_t lesser(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

void availability_cache_fini(struct availability_cache *cache)
{
	for (size_t i = 0; cache->hours && i < CACHED_HOURS; i++)
		availability_tally_fini(&cache->hours[i].tally);
	free(cache->hours);
	cache->hours = NULL;
}

void availability_period_init(struct availability_period *p, uint64_t from_ms,
			      uint64_t to_ms)
{
	from_ms = lesser(from_ms, to_ms);
	*p = (struct availability_period){
		.from_ms = from_ms, .to_ms = to_ms, .read_ms = from_ms};
}

void availability_period_fini(struct availability_period *p)
{
	availability_tally_fini(&p->sum);
}

bool availability_period_is_read(const struct availability_period *p)
{
	return p->read_ms == p->to_ms;
}

/* Count the time before the base as missing, even if the cache still has it,
 * because a restart must not change the result. */
static enum err skip_missing(struct availability_period *p, struct store *store,
			     uint64_t *base)
{
	struct block_header h;
	enum err e = blockstore_base(store, base);

	if (e || *base == 0)
		return e;
	e = blockstore_header(store, &h, *base);
	if (!e && h.time_ms > p->read_ms) {
		p->missing_ms += lesser(h.time_ms, p->to_ms) - p->read_ms;
		p->read_ms = lesser(h.time_ms, p->to_ms);
	}
	return e;
}

static void add(struct availability_period *p,
		const struct availability_tally *t, uint64_t to_ms)
{
	p->sum.halts += p->read_ms == p->from_ms && t->begins_halted;
	availability_tally_add(&p->sum, t);
	p->read_ms = to_ms;
}

static struct cached_hour *slot_of(struct availability_cache *cache,
				   uint64_t to_ms)
{
	if (!cache->hours)
		cache->hours = mem_alloc(CACHED_HOURS * sizeof(*cache->hours));
	return &cache->hours[to_ms / MS_HOUR % CACHED_HOURS];
}

/* Add the time up to the next full hour. */
static enum err add_hour(struct step *s, struct err_text *text)
{
	const struct availability_history *history = s->scan.history;
	const uint64_t from_ms = s->period->read_ms;
	const uint64_t to_ms = from_ms + lesser(MS_HOUR - from_ms % MS_HOUR,
						s->period->to_ms - from_ms);
	struct cached_hour own = {0}, *hour = &own;

	if (s->cache && to_ms - from_ms == MS_HOUR)
		hour = slot_of(s->cache, to_ms);
	if (hour->to_ms != to_ms ||
	    hour->halt_limit_ms != history->halt_limit_ms ||
	    hour->has_heartbeat != history->has_heartbeat) {
		availability_tally_fini(&hour->tally);
		*hour = (struct cached_hour){0, history->halt_limit_ms,
					     history->has_heartbeat};

		const enum err e = availability_scan_read(
			&s->scan, &hour->tally, from_ms, to_ms, text);

		if (e)
			return e;
		hour->to_ms = to_ms;
		s->hours_read++;
	}
	add(s->period, &hour->tally, to_ms);
	availability_tally_fini(&own.tally);
	return ERR_OK;
}

enum err availability_period_step(struct availability_period *p,
				  struct availability_cache *cache,
				  const struct availability_history *history,
				  const atomic_bool *stop,
				  struct err_text *text)
{
	const uint64_t sample_ms =
		lesser((p->to_ms - p->from_ms) / SAMPLES_MIN, SAMPLE_MAX_MS);
	uint64_t base, new_base;
	enum err e = skip_missing(p, history->store, &base);
	struct step s = {
		.period = p,
		.cache = sample_ms == SAMPLE_MAX_MS ? cache : NULL,
		.scan = {.history = history,
			 .first_height = base > 0 ? base : 1,
			 .sample_ms =
				 lesser(sample_ms, history->halt_limit_ms)},
	};

	if (e)
		err_set(text, e, "the oldest block cannot be read");
	while (!e && !availability_period_is_read(p) &&
	       s.hours_read < HOURS_PER_STEP && !atomic_load(stop))
		e = add_hour(&s, text);
	if (e != ERR_NOT_FOUND)
		return e;
	/* If pruning has deleted the block, the next step starts after it. */
	return !blockstore_base(history->store, &new_base) && new_base > base
		       ? ERR_OK
		       : ERR_DATA_DAMAGED;
}
