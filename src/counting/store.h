/* Compact in-memory store for the ballots of one count.
 *
 * A ballot takes 16 bytes. A mark takes one byte, and four more if the method
 * needs its value. The store does not validate ballots. */
#ifndef BCAI_COUNTING_STORE_H
#define BCAI_COUNTING_STORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A ballot without its zero marks and its marks for withdrawn options, so it
 * may be empty. Strict rankings are in order of rank; other marks are in the
 * caller's order. */
struct stored_ballot {
	uint64_t weight; /* at least 1 */
	uint32_t index;	 /* in the store */
	uint32_t length;
	const uint8_t *options;
	const uint32_t *values; /* scores, points or Schulze ranks; else NULL */
};

struct count_store_entry {
	uint64_t weight;
	uint32_t first_mark, length;
};

/* A zeroed store is empty. Set `has_values` before the first ballot. */
struct count_store {
	bool has_values;
	uint32_t ballots, ballot_capacity;
	size_t marks, mark_capacity;
	struct count_store_entry *entries;
	uint8_t *options;
	uint32_t *values;
};

/* Append a copy of `ballot`. Returns false if memory runs out. */
bool count_store_add(struct count_store *store,
		     const struct stored_ballot *ballot);
void count_store_fini(struct count_store *store);

static inline struct stored_ballot
count_store_get(const struct count_store *store, uint32_t index)
{
	const struct count_store_entry *entry = &store->entries[index];

	return (struct stored_ballot){
		.weight = entry->weight,
		.index = index,
		.length = entry->length,
		.options = store->options + entry->first_mark,
		.values = store->has_values ? store->values + entry->first_mark
					    : NULL,
	};
}

#endif
