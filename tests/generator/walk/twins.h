/* Two ledgers that apply the same blocks and must agree.
 *
 * One runs through, works in random slices and defers most closed votes. The
 * other is rebuilt from its records after every block, and its derived memory
 * is compared too. A difference prints the seed and aborts. */
#ifndef BCAI_TESTS_GENERATOR_WALK_TWINS_H
#define BCAI_TESTS_GENERATOR_WALK_TWINS_H

#include "tests/generator/dice.h"
#include "tests/generator/walk/records.h"

#include <stdio.h>

struct twin {
	struct ledger *ledger;
	struct records records;
	struct ledger_sink sink;
	struct ledger_update update;
};

struct twins {
	struct twin running, reloaded;
	const struct genesis *genesis; /* Borrowed. */
	uint64_t seed;
	struct dice dice;
	struct tx_place place;
	FILE *trace;	     /* Borrowed; may be NULL. */
	struct writer frame; /* Owns its buffer. */
};

void twins_init(struct twins *t, const struct genesis *genesis, uint64_t seed,
		FILE *trace);
void twins_fini(struct twins *t);
/* Unless the condition is true, report the problem with the seed and abort. */
void twins_require(const struct twins *t, bool condition, const char *problem);

void twins_begin(struct twins *t, const struct ledger_block *block);
/* Returns the transaction's result, or the reason why it has no result. */
enum err twins_apply(struct twins *t, const struct tx *tx);
/* The update is valid until the next block begins. */
const struct ledger_update *twins_end(struct twins *t);
/* Whether an undone key replacement exists that a reload must infer, because
 * its record predates version 9. */
bool twins_have_inferred_replacement(const struct twins *t);

#endif
