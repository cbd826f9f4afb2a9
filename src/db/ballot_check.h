/* Verification of the closed votes in a store, without a running node. */
#ifndef BCAI_DB_BALLOT_CHECK_H
#define BCAI_DB_BALLOT_CHECK_H

#include "storage/store.h"

struct closed_ballots_summary {
	uint32_t votes;	  /* stored and checked */
	uint64_t ballots; /* in them */
	uint32_t lacking; /* not fetched yet; this is not corruption */
};

/* Check every closed vote that the store holds against the root in its state,
 * and the indexes against the ballots. For any thread; nothing may write to `s`
 * meanwhile. ERR_DATA_DAMAGED names the proposal; errors of store_scan. */
enum err closed_ballots_check(struct closed_ballots_summary *out,
			      struct store *s, struct err_text *text) MUST_USE;

#endif
