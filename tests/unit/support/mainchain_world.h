/* What a random history does about EVM chains. */
#ifndef BCAI_TESTS_MAINCHAIN_WORLD_H
#define BCAI_TESTS_MAINCHAIN_WORLD_H

#include "tests/unit/support/governance_world.h"

#include "governance/bridge/mainchain.h"

/* The last accounts of the world are its validators, and have addresses; one
 * chain of two is open, mostly. */
#define WORLD_SEATS	 4u
#define WORLD_CHAIN	 31337u
#define WORLD_CHAIN_NEXT 31338u
void chain_world_init(struct test_gov *n, struct chance *c);
void chain_world_fini(void);

/* Payload and account of one of these kinds; sometimes what is refused. */
void random_chain(struct random_tx *tx, struct chance *c,
		  const struct governance *g);
/* A call or a payment there. */
void random_chain_action(struct action *a, struct chance *c);
struct chain_counts {
	uint32_t batches;
	uint32_t settled;
	uint32_t deposits;
	uint32_t withdrawals;
	uint32_t anchors;
};
/* Add what this history brought. */
void chain_world_count(struct chain_counts *n, const struct governance *g);
/* What came in and was credited, less what was released. */
uint64_t chain_world_balance(const struct governance *g);

#endif
