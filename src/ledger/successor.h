/* The genesis of a successor network, derived from the state of its
 * predecessor. SPEC successors 3. */
#ifndef BCAI_LEDGER_SUCCESSOR_H
#define BCAI_LEDGER_SUCCESSOR_H

#include "ledger/genesis.h"
#include "ledger/ledger.h"

/* Set everything but the name, time, protocol version, validators and trustees
 * of a genesis that has no accounts yet. `ledger` is between two blocks of the
 * network `old`. Fails with ERR_GENESIS. */
MUST_USE enum err successor_derive(struct genesis *out,
				   const struct genesis *old,
				   const struct ledger *ledger,
				   struct err_text *text);

struct chain_withdrawal;

/* Whether the withdrawal's stake returns to its account. A withdrawal that was
 * due before the genesis may have been paid after the backup. */
bool successor_returns(const struct genesis *genesis,
		       const struct chain_withdrawal *w);

#endif
