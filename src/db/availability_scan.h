/* The availability of validators in one interval of block time, derived from
 * the headers of stored blocks. See doc/spec/consensus.md#availability. It only
 * reads the store. Usable from any thread. */
#ifndef BCAI_DB_AVAILABILITY_SCAN_H
#define BCAI_DB_AVAILABILITY_SCAN_H

#include "consensus/block.h"
#include "consensus/electorate.h"

struct store;
struct validator_set;

/* The blocks to read, and the rules that apply to them. */
struct availability_history {
	struct store *store;
	uint64_t height; /* of the last block; it must be stored */
	/* The validator sets of the epochs 0 to that of the last block. */
	const struct validator_set **sets;
	uint32_t set_count;
	uint64_t halt_limit_ms;
	bool has_heartbeat;
};

/* The times of one validator in one consensus epoch. */
struct availability_times {
	uint32_t epoch, index;
	uint64_t filled_ms, missed_ms;
};

/* All zeros is an empty tally. */
struct availability_tally {
	struct availability_times *list; /* Owned; by epoch and index. */
	size_t count;
	uint64_t halted_ms;
	uint64_t halts;	    /* that begin in the interval */
	bool begins_halted; /* a halt began before the interval */
};

/* Add the tally of a later interval. */
void availability_tally_add(struct availability_tally *sum,
			    const struct availability_tally *later);
/* Leaves an empty tally. */
void availability_tally_fini(struct availability_tally *t);

enum turn_outcome { TURN_UNKNOWN, TURN_FILLED, TURN_MISSED };

/* A position in the history. Set the first three members, and zero the rest. */
struct availability_scan {
	const struct availability_history *history;
	uint64_t first_height; /* the lowest stored header, at least 1 */
	uint64_t sample_ms;    /* the longest time that one sample covers */

	uint64_t time_ms;	   /* the end of the last interval, or 0 */
	struct block_header block; /* the last block up to that time */
	struct electorate voters;  /* of that block's epoch */
	uint64_t stride; /* the number of blocks to try for a sample */
	/* Each validator's latest turn, as of the block at `turns_height`. */
	enum turn_outcome turns[VOTERS_MAX];
	uint64_t turns_height;
};

/* Fill the empty tally `out` for the times from `from_ms` up to `to_ms`, which
 * is at most the last block's time. Consecutive intervals need no search.
 *
 * ERR_NOT_FOUND  a block is not stored, possibly because it was just pruned
 * ERR_DATA_DAMAGED, ERR_IO
 *
 * After an error, `out` is empty and the scan must not be used again. */
enum err availability_scan_read(struct availability_scan *s,
				struct availability_tally *out,
				uint64_t from_ms, uint64_t to_ms,
				struct err_text *text) MUST_USE;

#endif
