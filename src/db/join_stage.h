/* The progress of a join, recorded by marker files in the data directory.
 * The store is written in its final place, which may be on another disk, so a
 * marker says that it is incomplete. SPEC snapshots 4.3. */
#ifndef BCAI_DB_JOIN_STAGE_H
#define BCAI_DB_JOIN_STAGE_H

#include "base/error.h"
#include "crypto/hash.h"

/* In a data directory: a join is wanted or under way; and none ever is. */
#define JOIN_FOLDER    "joining"
#define JOIN_FULL_MARK "from-genesis"

#define JOIN_SNAPSHOT  JOIN_FOLDER "/snapshot"
#define JOIN_WITNESSED JOIN_FOLDER "/witnessed"

/* What a store without blocks knows. It may have been compared with a witness,
 * so what replaces it must descend from its validators. */
struct join_base {
	uint64_t height;
	uint32_t epoch;
	struct hash validators; /* as the end of the epoch before names them */
};

enum join_stage {
	JOIN_NO_STORE,
	JOIN_WANTED,	/* no store either, and JOIN_FOLDER is there */
	JOIN_INSTALLED, /* a store by a join that has not ended */
	JOIN_HAS_STORE,
};
/* First of all. A store that a join has left half written is removed. */
enum err join_look(enum join_stage *out, const char *data_dir,
		   struct err_text *text) MUST_USE;
/* Such a store is worth no more than a newer snapshot. */
bool join_store_has_no_block(struct join_base *out, const char *data_dir,
			     const struct hash *genesis);
/* Until join_end(), no daemon finishes this join without its witnesses. */
enum err join_mark_witnessed(const char *data_dir,
			     struct err_text *text) MUST_USE;
/* Remove the store of JOIN_INSTALLED. */
enum err join_undo(const char *data_dir, struct err_text *text) MUST_USE;
enum err join_end(const char *data_dir, struct err_text *text) MUST_USE;
/* Put JOIN_FULL_MARK there, or take it away. */
enum err join_mark_full(const char *data_dir, bool full,
			struct err_text *text) MUST_USE;

/* Around the writing of the store, which is empty behind the first. */
enum err stage_begin_store(const char *data_dir,
			   struct err_text *text) MUST_USE;
enum err stage_end_store(const char *data_dir, struct err_text *text) MUST_USE;

#endif
