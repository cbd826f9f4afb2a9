/* Readings of the token, and the votes that use them. SPEC token-power 3. */
#include "governance/internal.h"

#include "base/arena.h"

#include <stdlib.h>

/* The newest readings are live even without a vote. With two, a new reading
 * cannot invalidate the power that a proposer has just had attested. */
#define ALWAYS_LIVE 2U

void *power_list_grow(void *list, uint32_t count, size_t element_size)
{
	if ((count & (count - 1)) != 0)
		return list;
	return mem_resize(list,
			  (count > 0 ? 2 * (size_t)count : 1) * element_size);
}

void governance_set_token(struct governance *g, const struct power_token *token)
{
	g->power.token = *token;
	g->accounts.has_token = token->source != TOKEN_SOURCE_NONE;
	g->power.status_changed = g->accounts.has_token;
}

const struct power_token *governance_token(const struct governance *g)
{
	return g->accounts.has_token ? &g->power.token : NULL;
}

const struct power_status *governance_power_status(const struct governance *g)
{
	return g->accounts.has_token ? &g->power.status : NULL;
}

void power_fini(struct governance *g)
{
	struct token_power *t = &g->power;

	for (uint32_t i = 0; i < t->status.pages; i++)
		page_fini(&t->pages[i].page);
	free(t->pages);
	free(t->readings);
	key_index_fini(&t->keys);
	free(t->changed_holders.list);
	free(t->changed_readings.list);
	free(t->changed_keys);
	free(t->closed_pages);
}

/* An idle network may not have made the first block of that epoch yet. */
uint32_t power_epoch_at(const struct governance *g, uint64_t now_ms)
{
	if (now_ms <= g->advance.time_ms || now_ms <= g->epoch_start_ms)
		return g->accounts.epoch;

	const uint64_t epoch =
		g->accounts.epoch +
		(now_ms - g->epoch_start_ms) / g->params.value[PARAM_EPOCH_MS];

	return epoch < UINT32_MAX ? (uint32_t)epoch : UINT32_MAX;
}

uint64_t governance_epoch_start_ms(const struct governance *g, uint32_t epoch)
{
	const uint64_t length_ms = g->params.value[PARAM_EPOCH_MS];
	const uint32_t current = g->accounts.epoch;

	if (epoch >= current)
		return later(g->epoch_start_ms, (epoch - current) * length_ms);
	if (current - epoch > g->epoch_start_ms / length_ms)
		return 0;
	return g->epoch_start_ms - (current - epoch) * length_ms;
}

const struct reading *governance_newest_reading(const struct governance *g)
{
	const uint32_t count = g->power.status.readings;

	return count > 0 ? &g->power.readings[count - 1].reading : NULL;
}

bool governance_reading_is_due(const struct governance *g, uint64_t now_ms)
{
	const struct reading *newest = governance_newest_reading(g);

	return governance_token(g) &&
	       (!newest || newest->epoch < power_epoch_at(g, now_ms));
}

struct reading_entry *reading_find(const struct governance *g, uint32_t epoch)
{
	uint32_t low = 0, high = g->power.status.readings;

	while (low < high) {
		const uint32_t middle = low + (high - low) / 2;
		struct reading_entry *entry = &g->power.readings[middle];

		if (entry->reading.epoch == epoch)
			return entry;
		if (entry->reading.epoch < epoch)
			low = middle + 1;
		else
			high = middle;
	}
	return NULL;
}

const struct reading *governance_reading(const struct governance *g,
					 uint32_t epoch)
{
	const struct reading_entry *entry = reading_find(g, epoch);

	return entry ? &entry->reading : NULL;
}

struct power_token reading_token(const struct governance *g, uint32_t epoch)
{
	const struct reading *reading = governance_reading(g, epoch);

	return power_token_scaled(&g->power.token,
				  reading ? reading->point.scale : 0);
}

bool proposal_has_reading(const struct proposal *p)
{
	return proposal_was_opened(p) || (p->state == STATE_SUBMITTED &&
					  p->election.office != OFFICE_NONE);
}

uint32_t power_count_nominations(const struct governance *g, uint32_t first,
				 uint32_t last)
{
	uint32_t count = 0;

	for (uint32_t slot = 0; slot < OFFICES_MAX; slot++) {
		const struct entry *e = entry_of(g, g->offices[slot].election);

		count += e && e->p.state == STATE_SUBMITTED &&
			 e->p.snapshot_epoch >= first &&
			 e->p.snapshot_epoch <= last;
	}
	return count;
}

bool governance_reading_is_probed(const struct governance *g, uint32_t epoch)
{
	const struct reading_entry *entry = reading_find(g, epoch);

	return (entry && entry->votes > 0) ||
	       power_count_nominations(g, epoch, epoch) > 0;
}

static bool is_live(const struct governance *g,
		    const struct reading_entry *entry)
{
	const struct token_power *t = &g->power;
	const uint32_t epoch = entry->reading.epoch;

	return entry->votes > 0 ||
	       (size_t)(entry - t->readings) + ALWAYS_LIVE >=
		       t->status.readings ||
	       power_count_nominations(g, epoch, epoch) > 0;
}

bool governance_reading_is_live(const struct governance *g, uint32_t epoch)
{
	const struct reading_entry *entry = reading_find(g, epoch);

	return entry && is_live(g, entry);
}

const struct reading *governance_live_reading(const struct governance *g,
					      uint32_t index)
{
	const struct token_power *t = &g->power;
	uint32_t votes_left = t->open_votes;

	for (uint32_t i = t->status.readings; i > 0; i--) {
		const struct reading_entry *entry = &t->readings[i - 1];

		if (is_live(g, entry)) {
			if (index-- == 0)
				return &entry->reading;
		} else if (votes_left == 0 &&
			   power_count_nominations(g, 0,
						   entry->reading.epoch) == 0) {
			break;
		}
		votes_left -= entry->votes;
	}
	return NULL;
}

struct reading_entry *reading_add(struct governance *g,
				  const struct reading *reading)
{
	struct token_power *t = &g->power;

	t->readings = power_list_grow(t->readings, t->status.readings,
				      sizeof(*t->readings));
	t->readings[t->status.readings] =
		(struct reading_entry){.reading = *reading};
	t->total.power.tokens = reading->point.base;
	t->has_lost_reading |= reading->is_lost;
	t->status_changed = true;
	return &t->readings[t->status.readings++];
}

void reading_changed(struct governance *g, struct reading_entry *entry)
{
	if (!entry->changed)
		number_queue_push(&g->power.changed_readings,
				  1 + (uint32_t)(entry - g->power.readings));
	entry->changed = true;
}

static void raise_total(struct governance *g, struct entry *e, uint64_t base)
{
	index_remove(g->index, &e->p);
	e->p.total.power.tokens = base;
	index_add(g->index, &e->p, governance_turnout(g, &e->p));
	pending_proposal(g, e);
	vote_changed(g, e, g->advance.time_ms);
}

void reading_cover_attested(struct governance *g, uint32_t epoch)
{
	struct reading_entry *entry = reading_find(g, epoch);
	struct reading *reading = &entry->reading;
	uint32_t left = entry->votes;

	if (reading->attested <= reading->point.base)
		return;
	reading->point.base = reading->attested;
	g->power.total.power.tokens = governance_newest_reading(g)->point.base;
	for (uint32_t number = g->entry_count; left > 0; number--) {
		struct entry *e = entry_of(g, number);

		if (e->p.state == STATE_VOTING &&
		    e->p.snapshot_epoch == epoch) {
			raise_total(g, e, reading->point.base);
			left--;
		}
	}
}

void reading_mark_lost(struct governance *g, uint32_t epoch)
{
	struct reading_entry *entry = reading_find(g, epoch);

	entry->reading.is_lost = true;
	g->power.has_lost_reading = true;
	reading_changed(g, entry);
}

uint32_t power_snapshot_epoch(const struct governance *g)
{
	const struct reading *newest = governance_newest_reading(g);

	return newest ? newest->epoch : g->accounts.epoch;
}

void power_nominations_opened(const struct governance *g, struct entry *e)
{
	if (governance_token(g))
		e->p.snapshot_epoch = power_snapshot_epoch(g);
}

void power_vote_opened(struct governance *g, struct entry *e)
{
	if (!governance_token(g))
		return;

	struct reading_entry *entry = reading_find(g, e->p.snapshot_epoch);

	e->p.conditions.power_scale = entry->reading.point.scale;
	entry->votes++;
	g->power.open_votes++;
	outage_note_opening(g, e);
}

void power_vote_ended(struct governance *g, const struct entry *e)
{
	if (!governance_token(g))
		return;
	reading_find(g, e->p.snapshot_epoch)->votes--;
	g->power.open_votes--;
}
