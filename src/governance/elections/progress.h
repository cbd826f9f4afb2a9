/* The progress of an election: its tie order, the work of its count, and its
 * winners.
 *
 * The record enters the state when voting opens, and stays. The rounds are not
 * in the state: they are the retired record RECORD_COUNT_RESULT, which
 * counting/encoding.h decodes. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_PROGRESS_H
#define BCAI_GOVERNANCE_ELECTIONS_PROGRESS_H

#include "base/bytes.h"
#include "counting/count.h"
#include "crypto/hash.h"

struct governance;

/* The work limit of every count on the ledger. */
#define ELECTION_WORK_LIMIT (UINT64_C(1) << 31)

/* The reason for which an option was left out of the count. Stored. */
enum shortfall {
	SHORTFALL_NONE = 0,
	SHORTFALL_TALLY = 1,
	SHORTFALL_MAJORITY = 2,
	SHORTFALL_MINIMUM = 3,
	SHORTFALL_COST = 4,
	SHORTFALL_ALLOWANCE = 5,
	SHORTFALL_RECOUNTS = 6,
};

/* The options that lacked support. Unused values are 0. */
struct shortfalls {
	uint64_t voted; /* weight of the ballots for and against */
	uint64_t support[COUNT_OPTIONS_MAX];
	uint8_t reason[COUNT_OPTIONS_MAX]; /* enum shortfall */
};

/* The state of a winner's separate payment. Stored. */
enum payout {
	PAYOUT_NONE = 0,
	PAYOUT_PENDING = 1,
	PAYOUT_PAID = 2,
	PAYOUT_UNPAID = 3,
	PAYOUT_UNKNOWN = 4, /* its chain was closed */
};

/* Stable names; NULL for 0 and for unknown numbers. */
const char *shortfall_name(uint32_t shortfall);
const char *payout_name(uint32_t payout);

/* As stored under RECORD_COUNT_TERMS. It is a separate record because clients
 * of protocol version 9 refuse a longer progress record. */
struct count_terms {
	bool apply; /* false: there is no record, and version 9 applies */
	uint16_t min_support_bp;
	/* Zeros if voting opened in version 9. In a hidden vote it is the tie
	 * point, and zeros mean that there is no tie order yet. */
	struct hash opening_block;
};

/* Options are indices from 0. */
struct election_progress {
	uint32_t options;
	uint8_t tie_order[COUNT_OPTIONS_MAX];
	uint64_t work;
	bool counted; /* the count has ended, and the next fields are set */
	/* In order of election. Empty if the proposal was rejected. */
	struct count_list winners;
	struct hash result_hash;
	struct shortfalls shortfalls;
	uint8_t payouts[COUNT_OPTIONS_MAX]; /* enum payout */

	/* The remaining fields are not part of RECORD_PROGRESS. */
	struct count_terms terms;
	/* For alerts only, and lost in a restart: this process counted the
	 * election, and found enough support for all winners. */
	bool seen_supported;
};

#define PROGRESS_RECORD_BYTES_MAX (24 + 12 * COUNT_OPTIONS_MAX + HASH_BYTES)

/* NULL unless the proposal is an election whose voting has opened. */
const struct election_progress *
governance_election_progress(const struct governance *g, uint32_t number);

/* Whether a queued election was counted under protocol version 9, and may have
 * a winner that version 10 would refuse. The result can differ between nodes.
 */
bool governance_election_is_doubtful(const struct governance *g,
				     uint32_t number);

void progress_record_write(struct writer *w, const struct election_progress *p);
/* Fails with ERR_DATA_DAMAGED. */
MUST_USE enum err progress_record_read(struct election_progress *out,
				       struct bytes value);

void count_terms_write(struct writer *w, const struct count_terms *terms);
/* Add the terms to the progress of the proposal with that id. Returns false if
 * they are corrupt, or do not give its tie order. */
bool count_terms_read(struct election_progress *p, const struct hash *id,
		      struct bytes value);

/* H("bcai-gov/count-result/1", encoded). */
void progress_result_hash(struct hash *out, struct bytes encoded);

/* Set the tie order from the proposal's id and the digest of the block that
 * opens voting. */
void progress_draw_tie_order(struct election_progress *p, const struct hash *id,
			     const struct hash *block);

#endif
