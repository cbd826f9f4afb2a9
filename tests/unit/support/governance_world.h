/* Random histories of a small network, for tests that print their seed. */
#ifndef BCAI_TESTS_GOVERNANCE_WORLD_H
#define BCAI_TESTS_GOVERNANCE_WORLD_H

#include "tests/unit/support/governance_fixture.h"

#include "governance/proposals/actions.h"

#define WORLD_ACCOUNTS 12

struct world {
	struct test_gov n;
	struct map map; /* everything flushed so far */
};

/* Fast times, mechanisms drawn for every type; flushed. */
void world_init(struct world *w, struct chance *c);
/* The same in a later protocol version. From version 9 on, the parameters for
 * statutes are drawn too, and some proposals have dates. */
void world_init_in(struct world *w, struct chance *c, uint32_t protocol);
void world_fini(struct world *w);
/* Some hundred transactions and blocks, flushed. */
void world_live(struct world *w, struct chance *c);

/* A transaction out of small ranges, so that much of it is refused. */
struct random_tx {
	struct payload payload;
	struct ballot ballots[4];
	uint32_t serials[4];
	struct action actions[3];
	struct public_key members[2];
	char title[8];
	struct governance_context ctx;
};

void random_tx(struct random_tx *tx, struct chance *c, struct test_gov *n);
/* A block some time later. A few gaps are long enough to be halts. */
void random_sleep(struct chance *c, struct test_gov *n);

#endif
