/* The history that a node stored, gone through again from the genesis, or from
 * a snapshot that the validators of its epoch have certified. SPEC backup 4.
 *
 * Every block must follow from the one before, every batch must be the one its
 * block names, every transaction must have the stored outcome when it is
 * applied anew, every checkpoint must have the root of that state, and the
 * records of the state must be those that come out at the end. The end of each
 * epoch must have the signatures of its validators and name the next ones. The
 * last finalization covers all blocks below it with the signatures of a quorum.
 * Other threads verify the signatures of the transactions meanwhile. Nothing is
 * written. */
#ifndef BCAI_CLI_HISTORY_H
#define BCAI_CLI_HISTORY_H

#include "cli/core/render.h"
#include "cli/data/affected_votes.h"
#include "db/ballot_check.h"
#include "db/retired_records.h"
#include "db/snapshot_file.h"
#include "db/verify_pool.h"
#include "ledger/genesis.h"
#include "storage/store.h"

/* The point that a ledger has reached. */
struct history_end {
	uint64_t time_ms;   /* of the last block */
	struct hash digest; /* of the last block */
	uint32_t withdrawals;
};

struct history_summary {
	uint64_t base;
	uint64_t snapshot;     /* its height; 0: from the genesis */
	uint64_t old_blocks;   /* up to it, by their links and batches */
	uint64_t blocks;       /* behind it, applied anew */
	uint64_t transactions; /* with an outcome */
	uint64_t checkpoints;
	uint64_t epochs;       /* that have ended */
	uint64_t final_height; /* the highest with a quorum's certificate */
	struct hash state_root;
	struct history_end end;
	struct closed_ballots_summary closed; /* only HISTORY_FULL */
	struct retired_count retired;	      /* only HISTORY_FULL */
	struct verify_summary signatures;     /* of `old_blocks` and `blocks` */
	struct affected_votes affected;	      /* by a restore of this history */
};

enum history_depth {
	HISTORY_STATE,	    /* the snapshot and the blocks after it */
	HISTORY_ALL_BLOCKS, /* also the stored blocks up to the snapshot */
	HISTORY_FULL,	    /* also closed votes and retired records */
};

struct ledger;

/* A reader of the verified final state, which is borrowed for the call. */
struct history_visitor {
	enum err (*visit)(void *context, const struct ledger *ledger,
			  struct err_text *text); /* may be NULL */
	void *context;
};

/* All borrowed. */
struct history_order {
	struct store *store;
	const struct genesis *genesis;
	const struct snapshot_file *snapshot; /* NULL: from the genesis */
	enum history_depth depth;
	struct history_visitor visitor;
};

/* ERR_DATA_DAMAGED     what does not follow, and where
 * ERR_BAD_CERTIFICATE  a certificate is not a quorum's
 * and those of the store. `progress` counts blocks. Invalid transactions are
 * only counted, because the data is still what the network finalised. */
enum err history_check(struct history_summary *out,
		       const struct history_order *order,
		       struct progress *progress,
		       struct err_text *text) MUST_USE;
/* Returns ERR_INVALID_FINAL_TX if the check found an invalid transaction. */
enum err history_require_valid(const struct history_summary *sum,
			       struct err_text *text) MUST_USE;

/* The newest in a data directory whose block the store has, or NULL. Errors of
 * the store; ERR_CHECK_FAILED when it has a base and there is none. */
enum err history_find_snapshot(struct snapshot_file **out, struct store *store,
			       const char *data_dir, const struct hash *genesis,
			       struct err_text *text) MUST_USE;
/* Of a node's own snapshot. ERR_CHECK_FAILED names file and remedy; ERR_IO. */
enum err history_check_chunks(const struct snapshot_file *f,
			      struct err_text *text) MUST_USE;

/* What was checked: into an answer, and from that for people. */
void history_put(json_t *o, const struct history_summary *sum);
void history_show(const json_t *o);

#endif
