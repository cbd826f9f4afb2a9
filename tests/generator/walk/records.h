/* An in-memory store of ledger records, from which a ledger can be rebuilt. */
#ifndef BCAI_TESTS_GENERATOR_WALK_RECORDS_H
#define BCAI_TESTS_GENERATOR_WALK_RECORDS_H

#include "ledger/ledger.h"

/* Start from {0}. */
struct records {
	struct stored_record **list; /* Owned; sorted by key. */
	size_t count;
};

void records_fini(struct records *all);
struct ledger_sink records_sink(struct records *all);
/* The record at an index below `count`. */
struct bytes records_key(const struct records *all, size_t index);
struct bytes records_value(const struct records *all, size_t index);
/* Load the state into a ledger from ledger_open, and finish loading. */
MUST_USE enum err records_load(const struct records *all, struct ledger *ledger,
			       struct err_text *why);
/* The kind of the first record that differs, or 0 if the stores are equal. */
uint8_t records_difference(const struct records *a, const struct records *b);

#endif
