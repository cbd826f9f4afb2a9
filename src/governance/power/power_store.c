/* Writing and loading the state of token power. SPEC token-power 9. */
#include "governance/internal.h"

#include "base/arena.h"

#include <stdlib.h>

/* A page with the bits of every validator is the longest record. */
#define RECORD_BYTES_MAX                                                       \
	(16U + (LIMIT_VALIDATORS + 1) * PAGE_BITS_BYTES + PAGE_DATA_BYTES)

/* ---- Writing ---- */

/* The next record. Without a value, it is to be removed. */
struct record {
	struct governance_key key;
	struct writer value;
};

static bool next_holder(struct governance *g, struct record *out)
{
	const uint32_t number = number_queue_pop(&g->power.changed_holders);

	if (number == 0)
		return false;
	governance_key_holder(&out->key, number - 1);
	holder_record_write(&out->value, governance_holder(g, number - 1));
	return true;
}

/* A dropped key can have become another account's key in the same block. */
static bool next_key(struct governance *g, struct record *out)
{
	struct token_power *t = &g->power;
	uint32_t account;

	if (t->changed_key_count == 0)
		return false;

	const struct public_key *key = &t->changed_keys[--t->changed_key_count];

	governance_key_public_key(&out->key, key);
	if (governance_find_account(g, &account, key))
		write_u32(&out->value, account);
	return true;
}

static bool next_reading(struct token_power *t, struct record *out)
{
	const uint32_t number = number_queue_pop(&t->changed_readings);

	if (number == 0)
		return false;

	struct reading_entry *entry = &t->readings[number - 1];

	entry->changed = false;
	governance_key_reading(&out->key, entry->reading.epoch);
	reading_record_write(&out->value, &entry->reading);
	return true;
}

static bool next_page(struct token_power *t, struct record *out)
{
	if (t->closed_page_count > 0) {
		governance_key_page(&out->key,
				    t->closed_pages[--t->closed_page_count]);
		return true;
	}
	for (uint32_t i = 0; i < t->status.pages; i++) {
		struct page_entry *entry = &t->pages[i];

		if (!entry->changed)
			continue;
		entry->changed = false;
		entry->stored = true;
		governance_key_page(&out->key, entry->page.number);
		page_record_write(&out->value, &entry->page);
		return true;
	}
	return false;
}

static bool next_status(struct token_power *t, struct record *out)
{
	if (!t->status_changed)
		return false;
	t->status_changed = false;
	governance_key_single(&out->key, RECORD_POWER_STATUS);
	power_status_record_write(&out->value, &t->status);
	return true;
}

static bool flush_one(struct governance *g, const struct closing_host *host,
		      uint8_t *buffer)
{
	struct token_power *t = &g->power;
	struct record record;

	writer_init(&record.value, buffer, RECORD_BYTES_MAX);
	if (!next_holder(g, &record) && !next_key(g, &record) &&
	    !next_reading(t, &record) && !next_page(t, &record) &&
	    !next_status(t, &record))
		return false;

	const struct bytes key = {record.key.data, record.key.size};

	assert(!record.value.bad);
	if (record.value.size == 0)
		host->remove(host->context, key);
	else
		host->put(host->context, key,
			  (struct bytes){buffer, record.value.size});
	return true;
}

bool power_flush_some(struct governance *g, const struct closing_host *host,
		      uint32_t budget)
{
	if (!governance_token(g))
		return true;

	uint8_t *buffer = mem_take(RECORD_BYTES_MAX);

	while (budget > 0 && flush_one(g, host, buffer))
		budget--;
	free(buffer);
	return budget > 0;
}

/* ---- Loading ---- */

bool power_load_key(struct governance *g, const struct public_key *key,
		    uint32_t account)
{
	if (!governance_token(g) || account >= g->accounts.count ||
	    holder_account_address(NULL, key))
		return false;
	key_index_add(&g->power.keys, key, account);
	return true;
}

static bool owns_key(struct governance *g, uint32_t account,
		     const struct public_key *key)
{
	uint32_t owner;

	g->power.loaded_keys++;
	return key_index_find(&g->power.keys, &owner, key) && owner == account;
}

static bool load_holder(struct governance *g, uint32_t account,
			struct bytes value)
{
	struct holder holder;

	if (account >= g->accounts.count ||
	    !holder_account_address(NULL, &g->accounts.list[account].key) ||
	    holder_record_read(&holder, value))
		return false;
	g->accounts.list[account].holder = mem_alloc(sizeof(holder));
	*g->accounts.list[account].holder = holder;
	g->power.status.holders++;
	for (uint32_t i = 0; i < holder.retired_count; i++)
		if (!owns_key(g, account, &holder.retired[i].key))
			return false;
	if (holder_is_revoked(&holder))
		return public_key_equal(&holder.key,
					&g->accounts.list[account].key);
	return owns_key(g, account, &holder.key);
}

static bool load_reading(struct governance *g, uint32_t epoch,
			 struct bytes value)
{
	struct reading reading;

	if (epoch > g->accounts.epoch ||
	    reading_record_read(&reading, epoch, value))
		return false;
	reading_add(g, &reading);
	return true;
}

static bool load_page(struct token_power *t, uint64_t number,
		      struct bytes value)
{
	struct page_entry entry = {.stored = true};

	if (number == 0 ||
	    t->status.pages == LIMIT_VALIDATORS * PAGES_PER_SEAT ||
	    page_record_read(&entry.page, number, value))
		return false;
	t->pages = power_list_grow(t->pages, t->status.pages, sizeof(entry));
	t->pages[t->status.pages++] = entry;
	return true;
}

static bool load_record(struct governance *g, struct reader *key,
			struct bytes value)
{
	struct token_power *t = &g->power;
	const uint8_t kind = key->data[0];

	if (kind == RECORD_POWER_STATUS) {
		t->has_loaded = true;
		return reader_done(key) &&
		       power_status_record_read(&t->loaded, value) == ERR_OK;
	}

	const uint64_t number =
		kind == RECORD_POWER_PAGE ? read_u64(key) : read_u32(key);

	if (!reader_done(key))
		return false;
	if (kind == RECORD_POWER_PAGE)
		return load_page(t, number, value);
	return kind == RECORD_HOLDER ? load_holder(g, (uint32_t)number, value)
				     : load_reading(g, (uint32_t)number, value);
}

enum err power_load(struct governance *g, struct reader *key,
		    struct bytes value, struct err_text *text)
{
	if (governance_token(g) && load_record(g, key, value))
		return ERR_OK;
	return err_set(text, ERR_DATA_DAMAGED,
		       "governance state: a record of token power is invalid");
}

/* ---- Consistency of the loaded records ---- */

/* Ballots are loaded before holders, so their power is compared only now. */
static bool ballots_match(const struct governance *g, const struct entry *e)
{
	uint64_t sums[RECORDED_CHOICES] = {0};
	struct power power;

	for (uint32_t i = 0; i < e->ballots.count; i++) {
		const struct governance_ballot *ballot = &e->ballots.list[i];

		if (!accounts_power_in(&g->accounts, ballot->account, &e->p,
				       &power))
			return false;
		sums[ballot->choice - 1] += power.tokens;
	}
	for (size_t i = 0; i < RECORDED_CHOICES; i++)
		if (sums[i] != e->p.tally.choice[i].power.tokens)
			return false;
	return true;
}

static bool load_votes(struct governance *g)
{
	for (uint32_t i = 0; i < g->entry_count; i++) {
		const struct entry *e = &g->entries[i];
		struct reading_entry *reading =
			reading_find(g, e->p.snapshot_epoch);

		if (!reading && proposal_has_reading(&e->p))
			return false;
		if (!proposal_was_opened(&e->p))
			continue;
		if (!reading ||
		    reading->reading.point.base < e->p.total.power.tokens)
			return false;
		if (e->p.state != STATE_VOTING)
			continue;
		if (reading->reading.point.base != e->p.total.power.tokens ||
		    !ballots_match(g, e))
			return false;
		reading->votes++;
		g->power.open_votes++;
	}
	return g->entry_count == 0 || g->power.status.readings > 0;
}

/* `left` has a copy of each reading. Subtract the holder's values from it. */
static bool subtract_powers(const struct governance *g, struct reading *left,
			    const struct holder *holder)
{
	for (uint32_t i = 0; i < holder->power_count; i++) {
		const struct holder_power *value = &holder->powers[i];
		const struct reading_entry *entry =
			reading_find(g, value->reading);
		struct reading *r =
			entry ? &left[entry - g->power.readings] : NULL;

		if (!r || r->holders == 0 || r->attested < value->power)
			return false;
		r->holders--;
		r->attested -= value->power;
	}
	return true;
}

static bool sums_match(const struct governance *g)
{
	const uint32_t count = g->power.status.readings;
	struct reading *left = mem_alloc((count + 1) * sizeof(*left));
	bool match = true;

	for (uint32_t i = 0; i < count; i++)
		left[i] = g->power.readings[i].reading;
	for (uint32_t i = 0; match && i < g->accounts.count; i++)
		if (governance_holder(g, i))
			match = subtract_powers(g, left,
						governance_holder(g, i));
	for (uint32_t i = 0; match && i < count; i++)
		match = (left[i].holders == 0 && left[i].attested == 0) ||
			!governance_reading_is_live(g, left[i].epoch);
	free(left);
	return match;
}

static bool page_is_open(const struct governance *g,
			 const struct power_page *page)
{
	const struct reading *newest = governance_newest_reading(g);
	const struct validator_set *set =
		governance_validators(g, g->validators.running);
	bool has_unsettled = false;

	if (page->number > g->power.status.last_page || !set ||
	    page->seats != set->count)
		return false;
	for (uint32_t i = 0; i < page->count; i++) {
		if (page_bits_has(&page->settled, i) !=
		    page_has_quorum(g, page, i))
			return false;
		has_unsettled |= !page_bits_has(&page->settled, i);
	}
	if (page->kind != PAGE_READING)
		return has_unsettled && reading_find(g, page->reading);
	return has_unsettled && page->reading <= g->accounts.epoch &&
	       (!newest || newest->epoch < page->reading);
}

bool power_load_finish(struct governance *g)
{
	struct token_power *t = &g->power;

	if (g->params.value[PARAM_POWER_TOKEN] != (governance_token(g) != NULL))
		return false;
	if (!governance_token(g))
		return true;
	if (!t->has_loaded || t->loaded.readings != t->status.readings ||
	    t->loaded.holders != t->status.holders ||
	    t->loaded.pages != t->status.pages ||
	    t->loaded_keys != t->keys.count)
		return false;
	t->status = t->loaded;
	t->status_changed = false;
	for (uint32_t i = 0; i < t->status.pages; i++)
		if (!page_is_open(g, &t->pages[i].page))
			return false;
	return load_votes(g) && sums_match(g);
}
