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

#endif
