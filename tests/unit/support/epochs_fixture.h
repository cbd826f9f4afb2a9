/* Fixture for epoch seals and proofs of the next validator set, with real
 * signatures. */
#ifndef BCAI_TESTS_EPOCHS_FIXTURE_H
#define BCAI_TESTS_EPOCHS_FIXTURE_H

#include "base/arena.h"
#include "ledger/epochs.h"

/* The seal of an epoch that ends with `last`. The given number of empty blocks
 * extend it, and all given keys, which are the epoch's validators in order,
 * sign the newest block. */
struct bytes seal_of(struct arena *arena, const struct hash *genesis,
		     const struct block_header *last, uint32_t behind,
		     struct secret_key *const *keys, uint32_t count);

/* A proof of the next validator set, signed by the validators of the previous
 * epoch. */
struct bytes proof_of(struct arena *arena, const struct hash *genesis,
		      const struct validator_set *next, uint32_t behind,
		      struct secret_key *const *keys, uint32_t count);

#endif
