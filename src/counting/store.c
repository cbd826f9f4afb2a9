/* Growth of the ballot store's arrays. */
#include "counting/store.h"

#include "counting/count.h"

#include <stdlib.h>
#include <string.h>

_Static_assert((uint64_t)(COUNT_BALLOTS_MAX - 1) * COUNT_OPTIONS_MAX <=
		       UINT32_MAX,
	       "the position of a ballot's first mark fits 32 bits");

static bool grow_entries(struct count_store *store)
{
	uint32_t capacity = 2 * store->ballot_capacity + 1;
	struct count_store_entry *entries =
		realloc(store->entries, capacity * sizeof(*entries));

	if (!entries)
		return false;
	store->entries = entries;
	store->ballot_capacity = capacity;
	return true;
}

static bool grow_marks(struct count_store *store)
{
	size_t capacity = 2 * store->mark_capacity + COUNT_OPTIONS_MAX;
	uint8_t *options = realloc(store->options, capacity);

	if (!options)
		return false;
	store->options = options;
	if (store->has_values) {
		uint32_t *values =
			realloc(store->values, capacity * sizeof(*values));

		if (!values)
			return false;
		store->values = values;
	}
	store->mark_capacity = capacity;
	return true;
}

bool count_store_add(struct count_store *store,
		     const struct stored_ballot *ballot)
{
	if (store->ballots == store->ballot_capacity && !grow_entries(store))
		return false;
	if (store->marks + ballot->length >= store->mark_capacity &&
	    !grow_marks(store))
		return false;

	store->entries[store->ballots++] = (struct count_store_entry){
		.weight = ballot->weight,
		.first_mark = (uint32_t)store->marks,
		.length = ballot->length,
	};
	memcpy(store->options + store->marks, ballot->options, ballot->length);
	if (store->has_values)
		memcpy(store->values + store->marks, ballot->values,
		       ballot->length * sizeof(*ballot->values));
	store->marks += ballot->length;
	return true;
}

void count_store_fini(struct count_store *store)
{
	free(store->entries);
	free(store->options);
	free(store->values);
}
