/* Detection of settled deposits that the chain has lost (SPEC main-chain 7).
 *
 * After such a rollback, the vault uses the lost sequence numbers again. The
 * ledger's deposit numbers only grow, so validators report the loss, and the
 * ledger shifts its numbers against the vault's. */
#ifndef BCAI_BRIDGE_VAULT_LOST_DEPOSITS_H
#define BCAI_BRIDGE_VAULT_LOST_DEPOSITS_H

#include "base/error.h"

#include <stdint.h>

struct bridge_chain;
struct chain_deposit;
struct payload_chain_report;
struct counter_reading;

/* Settled deposits that the chain no longer has. */
struct lost_deposits {
	bool found;
	uint64_t number; /* of the first, in the ledger */
	uint64_t block;	 /* at which this node found the loss */
	uint64_t shift;	 /* with which the sightings were numbered */
};

/* Convert the vault's sequence number in `r` into the ledger's deposit number.
 * Returns false if the ledger has already settled that sequence number, and
 * notes a loss if it settled a different deposit. */
bool deposit_renumber(struct bridge_chain *c, struct payload_chain_report *r);
/* Compare the ledger with the vault's next sequence number in a reading. */
void lost_deposits_compare(struct bridge_chain *c,
			   const struct counter_reading *r);
/* The last settled deposit that is not lost; NULL if there is none. */
const struct chain_deposit *deposit_last(const struct bridge_chain *c);
void lost_deposits_look(struct bridge_chain *c);
bool lost_deposits_problem(const struct bridge_chain *c, struct err_text *text);

#endif
