/* The progress of a join, recorded by marker files in the data directory.
 * The store is written in its final place, which may be on another disk, so a
 * marker says that it is incomplete. SPEC snapshots 4.3. */
#ifndef BCAI_DB_JOIN_STAGE_H
#define BCAI_DB_JOIN_STAGE_H

#include "base/error.h"
#include "crypto/hash.h"

/* Markers in a data directory: state sync is requested or in progress; state
 * sync must never be used. */
#define JOIN_FOLDER    "joining"
#define JOIN_FULL_MARK "from-genesis"

#define JOIN_SNAPSHOT  JOIN_FOLDER "/snapshot"
#define JOIN_WITNESSED JOIN_FOLDER "/witnessed"

/* The position of a store that has no blocks. It may have been verified against
 * a trusted checkpoint, so its replacement must descend from its validator
 * set. */
struct join_base {
	uint64_t height;
	uint32_t epoch;
	struct hash
		validators; /* the set named at the end of the previous epoch */
};

enum join_stage {
	JOIN_NO_STORE,
	JOIN_WANTED,	/* no store either, and JOIN_FOLDER is there */
	JOIN_INSTALLED, /* a store from an unfinished join */
	JOIN_HAS_STORE,
};
/* Whether the store is the incomplete result of an interrupted state sync. */
bool join_is_installing(const char *data_dir);
/* Determine the stage; call this first. Removes a store that a join left half
 * written. */
enum err join_look(enum join_stage *out, const char *data_dir,
		   struct err_text *text) MUST_USE;
/* True if the store has no block, so that a newer snapshot may replace it. */
bool join_store_has_no_block(struct join_base *out, const char *data_dir,
			     const struct hash *genesis);
/* Until join_end(), prevent a daemon from completing this join without its
 * trusted checkpoints. */
enum err join_mark_witnessed(const char *data_dir,
			     struct err_text *text) MUST_USE;
/* Remove the store of JOIN_INSTALLED. */
enum err join_undo(const char *data_dir, struct err_text *text) MUST_USE;
enum err join_end(const char *data_dir, struct err_text *text) MUST_USE;
/* Create or remove JOIN_FULL_MARK. */
enum err join_mark_full(const char *data_dir, bool full,
			struct err_text *text) MUST_USE;

/* Call these before and after writing the store. The first empties the
 * store. */
enum err stage_begin_store(const char *data_dir,
			   struct err_text *text) MUST_USE;
enum err stage_end_store(const char *data_dir, struct err_text *text) MUST_USE;

#endif
