/* Fixture for batches with a genuine or forged transaction, and for the
 * evidence built from a vouch for such a batch. */
#ifndef BCAI_TESTS_VOUCH_FIXTURE_H
#define BCAI_TESTS_VOUCH_FIXTURE_H

#include "ledger/vouch.h"

#define VOUCHED_ORIGIN	 1u
#define VOUCHED_SEQUENCE 7u

struct vouched {
	const struct hash *genesis;
	const struct secret_key *key; /* of the vouching validator */
	uint32_t signer, epoch;	      /* its index, and the epoch */
	uint32_t count; /* transactions in the batch; 0 means one */
	uint32_t index; /* of the transaction in the evidence */
	size_t size;	/* of that transaction; 0 means small */
	bool forged;	/* that transaction's signature is invalid */
};

/* Build a SignedTx of `size` bytes in `raw`, with an account and no payload.
 * `size` cannot be 196, because no envelope has that size. */
struct tx vouched_tx(uint8_t *raw, size_t size, const struct hash *genesis,
		     bool forged);

/* The evidence as evidence_write() encodes it, whether or not it is valid. The
 * caller frees it. */
struct bytes vouched_evidence(const struct vouched *v);

#endif
