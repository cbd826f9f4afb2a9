/* Storage of the votes whose closing block left their pages and indexes to
 * later writes (ledger/vote_cut.h). SPEC ledger 13.4.
 *
 *   !deferred number(4)   empty; the vote is closed, and all its records are
 *                         stored, but its pages or indexes are incomplete
 *
 * The later writes add the pages, delete the runs, add the indexes and delete
 * this marker, in that order. The records are therefore complete after each. */
#ifndef BCAI_DB_DEFERRED_VOTES_H
#define BCAI_DB_DEFERRED_VOTES_H

#include "db/ballot_pages.h"
#include "db/ballot_root.h"

struct ledger;

struct store_key deferred_vote_key(uint32_t number);
/* Returns ERR_NOT_FOUND unless the vote has the marker. */
enum err deferred_vote_find(struct store *s, uint32_t number) MUST_USE;
/* Add all stored records of a vote with the marker to a new `root`. Errors of
 * ballot_pages_each_open. */
enum err deferred_vote_read(struct ballot_root *root, struct store *s) MUST_USE;

/* Generator of one vote's later writes. A zeroed struct has no vote. */
struct repacking {
	uint32_t number;
	uint32_t runs; /* still to be deleted */
	bool needs_pages;
	struct ballot_indexer indexer;
	struct store_batch *to; /* Borrowed during a call. */
	size_t page_size;
	uint8_t page[BALLOT_PAGES_PAGE_BYTES + BALLOT_PAGES_ENTRY_BYTES_MAX];
};

/* Begin the ledger's first deferred vote, which has this many runs. */
void repacking_begin(struct repacking *r, struct ledger *ledger, uint32_t runs);
/* Add the next few kilobytes to `to`. After the last change, zeroes *r and
 * returns true. */
bool repacking_some(struct repacking *r, struct ledger *ledger,
		    struct store_batch *to);
void repacking_fini(struct repacking *r);

/* Complete the votes whose writes a stop interrupted. `ledger` was loaded from
 * `s`, which has no other writer. Returns ERR_DATA_DAMAGED if a vote's records
 * do not match its root, and errors of store_scan and store_write. */
enum err deferred_votes_resume(struct store *s, const struct ledger *ledger,
			       struct err_text *text) MUST_USE;

#endif
