/* Follower that copies the node's event stream into the history tables.
 *
 * It reads events without gaps and commits complete blocks together with the
 * export cursor. After an error the follower cannot be used again, and the
 * caller must roll back the database transaction. */
#ifndef BCAI_CLI_POSTGRES_FOLLOW_H
#define BCAI_CLI_POSTGRES_FOLLOW_H

#include "cli/postgres/copier.h"

/* The caller sets `copier` and `cursor`, and zeroes the rest. */
struct follower {
	struct copier copier;
	struct export_cursor *cursor; /* Borrowed; the committed position. */
	json_t *ahead;		      /* event read but not yet added */
	bool subscribed;
	bool heard;		       /* an event arrived since subscribing */
	uint64_t height, position;     /* of the next expected event */
	char hash[64 + 1];	       /* of the most recently begun block */
	uint64_t added[COPIER_TABLES]; /* rows since the last commit */
	uint64_t committed[COPIER_TABLES]; /* rows committed */
};

void follower_fini(struct follower *f);

/* Read and commit blocks for about a second, but not beyond `target`. `target`
 * must be above the cursor and at most the node's height.
 *
 * Returns ERR_PRUNED, with the height in its text, if the next block is no
 * longer available. */
enum err follower_advance(struct follower *f, uint64_t target) MUST_USE;

#endif
