/* The definition and the common steps of directed tests. Their delays are
 * exact, and the invariants of the oracle and the clients apply to them too. */
#ifndef BCAI_NODESIM_DIRECTED_H
#define BCAI_NODESIM_DIRECTED_H

#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/faults.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/reports.h"
#include "tests/nodesim/scenario.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#define DIRECTED_TEST(name)                                                    \
	static void name(void);                                                \
	__attribute__((constructor)) static void register_##name(void)         \
	{                                                                      \
		directed_register(#name, name);                                \
	}                                                                      \
	static void name(void)

#define EXPECT(condition)                                                      \
	REQUIRE(condition, "expected at %s:%d: %s", __FILE__, __LINE__,        \
		#condition)

void directed_register(const char *name, void (*run)(void));

/* Prepare a network with the default timing and votes of a minute. */
void plan_with(uint32_t protocol, unsigned validators);
void plan(void);
void set_token_delays(uint64_t delay);
/* Start the nodes, and wait until each has finalised a transaction. */
void start(void);
/* The longest time to finality of `count` consecutive transactions. */
uint64_t finalise(struct host *h, unsigned count);
/* Submit a transaction, and wait until the validator has stored it. */
const struct submission *have_accepted(struct host *h, uint64_t validity);
/* Remove a validator from the set, through the first node. */
void leave(const struct host *h);
/* Kill the daemon and start it again. */
void restart(struct host *h);

#endif
