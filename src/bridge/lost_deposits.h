/* Detection of settled deposits that the chain has lost (SPEC main-chain 7).
 *
 * After such a rollback, the vault uses the lost sequence numbers again. The
 * ledger's deposit numbers only grow, so validators report the loss, and the
 * ledger shifts its numbers against the vault's. */
#ifndef BCAI_BRIDGE_LOST_DEPOSITS_H
#define BCAI_BRIDGE_LOST_DEPOSITS_H

#include "base/error.h"

#include <stdint.h>

struct chain_client;
struct chain_deposit;
struct payload_chain_report;
struct reading;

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
bool deposit_renumber(struct chain_client *c, struct payload_chain_report *r);
/* Compare the ledger with the vault's next sequence number in a reading. */
void lost_deposits_compare(struct chain_client *c, const struct reading *r);
/* The last settled deposit that is not lost; NULL if there is none. */
const struct chain_deposit *deposit_last(const struct chain_client *c);
void lost_deposits_look(struct chain_client *c);
bool lost_deposits_problem(const struct chain_client *c, struct err_text *text);

#endif
