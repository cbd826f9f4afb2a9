/* Ends of epochs, and proofs of who validates next, signed for real. */
#ifndef BCAI_TESTS_EPOCHS_FIXTURE_H
#define BCAI_TESTS_EPOCHS_FIXTURE_H

#include "base/arena.h"
#include "ledger/epochs.h"

/* `last` ends its epoch: so many empty blocks stand on it, and all of these,
 * the epoch's validators in order, have signed the newest. */
struct bytes seal_of(struct arena *arena, const struct hash *genesis,
		     const struct block_header *last, uint32_t behind,
		     struct secret_key *const *keys, uint32_t count);

/* These are next, as the validators of the epoch before have signed. */
struct bytes proof_of(struct arena *arena, const struct hash *genesis,
		      const struct validator_set *next, uint32_t behind,
		      struct secret_key *const *keys, uint32_t count);

#endif
