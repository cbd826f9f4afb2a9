#include "tests/generator/walk/records.h"

#include "base/arena.h"
#include "governance/records/retired.h"

#include <stdlib.h>
#include <string.h>

struct stored_record {
	struct bytes key, value; /* point into `data` */
	uint8_t data[];
};

static int compare(struct bytes a, struct bytes b)
{
	const int order =
		memcmp(a.data, b.data, a.size < b.size ? a.size : b.size);

	return order ? order : (a.size > b.size) - (a.size < b.size);
}

/* Whether the key is stored. `at` receives its position in either case. */
static bool locate(const struct records *all, size_t *at, struct bytes key)
{
	size_t end = all->count;

	for (*at = 0; *at < end;) {
		const size_t middle = (*at + end) / 2;

		if (compare(all->list[middle]->key, key) < 0)
			*at = middle + 1;
		else
			end = middle;
	}
	return *at < all->count && compare(all->list[*at]->key, key) == 0;
}

static void put_record(void *context, struct bytes key, struct bytes value)
{
	struct stored_record *r = mem_take(sizeof(*r) + key.size + value.size);
	struct records *all = context;
	size_t at;

	r->key = (struct bytes){r->data, key.size};
	r->value = (struct bytes){r->data + key.size, value.size};
	memcpy(r->data, key.data, key.size);
	if (value.size > 0)
		memcpy(r->data + key.size, value.data, value.size);
	if (locate(all, &at, key)) {
		free(all->list[at]);
	} else {
		const size_t size = all->count * sizeof(void *);

		all->list = mem_grow(all->list, size, size + sizeof(void *));
		memmove(&all->list[at + 1], &all->list[at],
			size - at * sizeof(void *));
		all->count++;
	}
	all->list[at] = r;
}

static void remove_record(void *context, struct bytes key)
{
	struct records *all = context;
	size_t at;

	if (!locate(all, &at, key))
		return;
	free(all->list[at]);
	all->count--;
	memmove(&all->list[at], &all->list[at + 1],
		(all->count - at) * sizeof(void *));
}

struct ledger_sink records_sink(struct records *all)
{
	return (struct ledger_sink){
		.put = put_record, .remove = remove_record, .context = all};
}

struct bytes records_key(const struct records *all, size_t index)
{
	return all->list[index]->key;
}

struct bytes records_value(const struct records *all, size_t index)
{
	return all->list[index]->value;
}

void records_fini(struct records *all)
{
	for (size_t i = 0; i < all->count; i++)
		free(all->list[i]);
	free(all->list);
}

/* The value of another record of the proposal to which `key` belongs. */
static const struct bytes *summary_of(const struct records *all,
				      struct bytes key, uint8_t kind)
{
	uint8_t wanted[1 + sizeof(uint32_t)];
	size_t at;

	memcpy(wanted, key.data, sizeof(wanted));
	wanted[0] = kind;
	if (!locate(all, &at, (struct bytes){wanted, sizeof(wanted)}))
		return NULL;
	return &all->list[at]->value;
}

/* Whether the record is stored but is not part of the state. */
static bool is_history(const struct records *all, struct bytes key)
{
	struct texts_summary summary;
	const struct bytes *raw;

	switch (key.data[0]) {
	case RECORD_ANCHOR_PAGE:
	case RECORD_COUNT_RESULT:
		return true;
	case RECORD_BALLOT:
	case RECORD_CARRIED:
	case RECORD_PART:
		return summary_of(all, key, RECORD_CLOSED) != NULL;
	case RECORD_TEXTS:
	case RECORD_REASON:
		return summary_of(all, key, RECORD_TEXTS_SUMMARY) != NULL;
	case RECORD_ACTIONS:
		raw = summary_of(all, key, RECORD_TEXTS_SUMMARY);
		return raw && texts_summary_read(&summary, *raw) == ERR_OK &&
		       summary.actions_retired;
	default:
		return false;
	}
}

enum err records_load(const struct records *all, struct ledger *ledger,
		      struct err_text *why)
{
	enum err err = ERR_OK;

	for (size_t i = 0; !err && i < all->count; i++) {
		const struct stored_record *r = all->list[i];

		if (!is_history(all, r->key))
			err = ledger_load(ledger, r->key, r->value, why);
	}
	return err ? err : ledger_load_finish(ledger, why);
}

uint8_t records_difference(const struct records *a, const struct records *b)
{
	size_t i = 0;

	for (; i < a->count && i < b->count; i++) {
		const int order = compare(a->list[i]->key, b->list[i]->key);

		if (order != 0 ||
		    compare(a->list[i]->value, b->list[i]->value) != 0)
			return (order < 0 ? a : b)->list[i]->data[0];
	}
	if (a->count == b->count)
		return 0;
	return (i < a->count ? a : b)->list[i]->data[0];
}
