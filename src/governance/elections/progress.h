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

/* As stored under RECORD_PROGRESS. Options are indices from 0. */
struct election_progress {
	uint32_t options;
	uint8_t tie_order[COUNT_OPTIONS_MAX];
	uint64_t work;
	bool counted; /* the count has ended, and the next fields are set */
	/* In order of election. Empty if the proposal was rejected. */
	struct count_list winners;
	struct hash result_hash;
};

#define PROGRESS_RECORD_BYTES_MAX (16 + 2 * COUNT_OPTIONS_MAX + HASH_BYTES)

/* NULL unless the proposal is an election whose voting has opened. */
const struct election_progress *
governance_election_progress(const struct governance *g, uint32_t number);

void progress_record_write(struct writer *w, const struct election_progress *p);
/* Fails with ERR_DATA_DAMAGED. */
MUST_USE enum err progress_record_read(struct election_progress *out,
				       struct bytes value);

/* H("bcai-gov/count-result/1", encoded). */
void progress_result_hash(struct hash *out, struct bytes encoded);

/* Set the tie order from the proposal's id and the digest of the block that
 * opens voting. */
void progress_draw_tie_order(struct election_progress *p, const struct hash *id,
			     const struct hash *block);

#endif
