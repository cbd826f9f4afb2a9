#include "db/ballot_run_counts.h"

#include "base/arena.h"
#include "db/ballot_pages.h"

#include <string.h>

/* Find the vote's index or insertion point; true if the vote is present. */
static bool find(const struct ballot_run_counts *c, uint32_t *at,
		 uint32_t number)
{
	uint32_t high = c->count;

	for (*at = 0; *at < high;) {
		const uint32_t middle = *at + (high - *at) / 2;

		if (c->list[middle].number < number)
			*at = middle + 1;
		else
			high = middle;
	}
	return *at < c->count && c->list[*at].number == number;
}

bool ballot_run_counts_has(const struct ballot_run_counts *c, uint32_t number)
{
	uint32_t at;

	return find(c, &at, number);
}

uint32_t ballot_run_counts_add(struct ballot_run_counts *c, uint32_t number)
{
	uint32_t at;

	if (find(c, &at, number))
		return c->list[at].runs++;
	if (c->count == c->room) {
		c->room = 2 * c->room + 16;
		c->list = mem_resize(c->list, c->room * sizeof(*c->list));
	}
	memmove(c->list + at + 1, c->list + at,
		(c->count++ - at) * sizeof(*c->list));
	c->list[at] = (struct ballot_run_count){number, 1};
	return 0;
}

uint32_t ballot_run_counts_take(struct ballot_run_counts *c, uint32_t number)
{
	uint32_t at, runs;

	if (!find(c, &at, number))
		return 0;
	runs = c->list[at].runs;
	memmove(c->list + at, c->list + at + 1,
		(--c->count - at) * sizeof(*c->list));
	return runs;
}

struct counting {
	struct ballot_run_counts *counts;
	bool damaged;
};

static bool count_run(void *context, struct bytes key, struct bytes value)
{
	struct counting *c = context;
	uint32_t number, serial;

	(void)value;
	c->damaged = !key_numbered_read(key, &number, &serial) || number == 0 ||
		     number == UINT32_MAX ||
		     ballot_run_counts_add(c->counts, number) != serial;
	return !c->damaged;
}

enum err ballot_run_counts_read(struct ballot_run_counts *out, struct store *s,
				struct err_text *text)
{
	static const uint8_t PREFIX[] = {BALLOT_PAGES_RUN};
	struct counting c = {.counts = out};
	enum err e;

	*out = (struct ballot_run_counts){0};
	e = store_scan(s, (struct bytes){PREFIX, sizeof(PREFIX)},
		       (struct bytes){NULL, 0}, 0, count_run, &c, text);
	if (e || !c.damaged)
		return e;
	return err_set(text, ERR_DATA_DAMAGED,
		       "a run of ballots is missing or has an invalid key");
}
