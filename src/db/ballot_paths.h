/* Merkle paths for single records of closed votes. SPEC proofs 5.1.
 *
 * Only the top of a vote's trie is cached. Its leaves are groups of adjacent
 * accounts, and a request reads and hashes one group. The cache evicts the
 * least recently used votes. */
#ifndef BCAI_DB_BALLOT_PATHS_H
#define BCAI_DB_BALLOT_PATHS_H

#include "db/ballot_index.h"
#include "ledger/statetree.h"

#define BALLOT_PATHS_VOTES 64U
#define BALLOT_PATHS_BYTES (16U << 20)

struct ballot_paths;

struct ballot_path {
	struct statetree_proof proof; /* borrows `steps` */
	struct statetree_step steps[STATETREE_DEPTH_MAX];
	uint8_t *record; /* The caller frees it. NULL if it is absent. */
	size_t size;
};

struct ballot_paths *ballot_paths_new(struct store *store);
void ballot_paths_free(struct ballot_paths *cache);

/* Prove the presence or absence of a record of a completely stored vote.
 * `accounts` is the number of accounts in the network.
 *
 * ERR_NOT_READY     the vote is large; call ballot_paths_build_some
 * ERR_DATA_DAMAGED  the stored records do not match the vote's root
 * ERR_IO */
enum err ballot_paths_prove(struct ballot_paths *cache, struct ballot_path *out,
			    struct vote_place place,
			    const struct closed_vote *vote,
			    uint32_t accounts) MUST_USE;
/* Work for about a millisecond. Returns true if there was nothing to do. */
bool ballot_paths_build_some(struct ballot_paths *cache);

#endif
