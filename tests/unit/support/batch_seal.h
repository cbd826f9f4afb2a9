/* Signing of a transaction batch in one step, with a key that is in memory. */
#ifndef BCAI_TESTS_BATCH_SEAL_H
#define BCAI_TESTS_BATCH_SEAL_H

#include "ledger/batch.h"

static inline struct bytes batch_seal(struct batch_builder *b,
				      struct hash *digest,
				      const struct secret_key *key)
{
	struct signature signature;

	batch_close(b, digest);
	batch_sign(&signature, key, digest);
	return batch_attach(b, &signature);
}

#endif
