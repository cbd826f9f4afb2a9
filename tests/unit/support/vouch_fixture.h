/* Batches with a transaction that its account has or has not signed, and what
 * a vouch for one is turned into. */
#ifndef BCAI_TESTS_VOUCH_FIXTURE_H
#define BCAI_TESTS_VOUCH_FIXTURE_H

#include "ledger/vouch.h"

#define VOUCHED_ORIGIN	 1u
#define VOUCHED_SEQUENCE 7u

struct vouched {
	const struct hash *genesis;
	const struct secret_key *key; /* of who vouches */
	uint32_t signer, epoch;	      /* its place, and when */
	uint32_t count;		      /* transactions in the batch; 0: one */
	uint32_t index;		      /* of the one that is shown */
	size_t size;		      /* of that one; 0: a small one */
	bool forged;		      /* that one's signature does not hold */
};

/* A SignedTx of `size` bytes in `raw`: an account, then no payload at all. Not
 * 196, which no envelope has. */
struct tx vouched_tx(uint8_t *raw, size_t size, const struct hash *genesis,
		     bool forged);

/* As evidence_write() has it, whether it proves anything or not. The caller
 * frees it. */
struct bytes vouched_evidence(const struct vouched *v);

#endif
