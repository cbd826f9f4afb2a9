/* Indexes of closed votes. The records of a closed vote stay under their state
 * keys or are stored in pages (ballot_pages.h). The following keys are written
 * together. They are local to the node, and no Merkle root covers them:
 *
 *   i number(4) page(4)     the accounts (u32) of 1,024 positions
 *   j page(4) ~number(4)    which of 256 accounts voted: four u64
 *   l number(4)             empty; all records of the vote are stored
 *
 * Without `l`, the records of a closed vote are unverified and are not served.
 * All readers return the errors of store_scan. */
#ifndef BCAI_DB_BALLOT_INDEX_H
#define BCAI_DB_BALLOT_INDEX_H

#include "governance/records/records.h"
#include "governance/voting/closed.h"
#include "governance/voting/voters.h"
#include "storage/store.h"

enum ballot_index_key {
	BALLOT_INDEX_POSITIONS = 'i',
	BALLOT_INDEX_VOTERS = 'j',
	BALLOT_INDEX_WHOLE = 'l'
};

/* Identifies a record of a vote. Ballots sort first, then the records of
 * delegated voting power. */
struct vote_place {
	uint32_t number;
	uint8_t kind; /* RECORD_BALLOT or RECORD_CARRIED */
	uint32_t account;
};

struct vote_place vote_place_first(uint32_t number);
/* Its key in the state. */
struct bytes vote_place_key(struct governance_key *room,
			    const struct vote_place *place);

/* False ends the visit. */
typedef bool vote_visit(void *context, const struct vote_place *place,
			struct bytes value);

/* Visit the vote's records starting at `from`, even if the vote is
 * incomplete. */
enum err ballot_index_each(struct store *s, struct vote_place from,
			   vote_visit *visit, void *context) MUST_USE;
/* Returns ERR_NOT_FOUND unless all records of the vote are stored. */
enum err ballot_index_has(struct store *s, uint32_t number) MUST_USE;
/* As closed_voters and closed_votes of struct admin_backend. */
enum err ballot_index_voters(struct store *s, uint32_t *out, uint32_t number,
			     uint32_t position, uint32_t count) MUST_USE;
enum err ballot_index_votes(struct store *s,
			    struct ballot_search *votes) MUST_USE;

/* Generator of one vote's index keys. Set the first four fields; zero the
 * rest. */
struct ballot_indexer {
	uint32_t number;
	uint32_t ballots;
	uint32_t (*account_at)(const void *source, uint32_t number,
			       uint32_t position);
	const void *source;

	uint32_t position;
	uint32_t page; /* of `voters` */
	struct voters voters;
};

typedef void ballot_index_put(void *context, struct bytes key,
			      struct bytes value);
/* A ballot_index_put whose context is a struct store_batch. */
ballot_index_put ballot_index_put_batch;

/* From a vote that the governance has closed and not released. */
struct governance;
void ballot_indexer_init(struct ballot_indexer *x, const struct governance *g,
			 uint32_t number);
/* Emit the next few keys. After the last key, zeroes *x and returns true. */
bool ballot_indexer_some(struct ballot_indexer *x, ballot_index_put *put,
			 void *context);
/* Abandon an unfinished indexer. */
void ballot_indexer_fini(struct ballot_indexer *x);

#endif
