/* The node's events, read without a gap and committed in whole blocks, each
 * commit with the cursor. After an error it is of no more use, and the
 * database's transaction must be rolled back. */
#ifndef BCAI_CLI_POSTGRES_FOLLOW_H
#define BCAI_CLI_POSTGRES_FOLLOW_H

#include "cli/postgres/copier.h"

/* The caller sets `copier` and `cursor`, and zeros the rest. */
struct follower {
	struct copier copier;
	struct export_cursor *cursor; /* Borrowed; as it is committed. */
	json_t *ahead;		      /* an event that was read, not added */
	bool subscribed;
	bool heard;			   /* an event came since then */
	uint64_t height, position;	   /* of the event to come */
	char hash[64 + 1];		   /* of the last block that began */
	uint64_t added[COPIER_TABLES];	   /* rows since the last commit */
	uint64_t committed[COPIER_TABLES]; /* and before */
};

void follower_fini(struct follower *f);

/* Read and commit the next blocks: for about a second, and at most up to
 * `target`, which the node has and is above the cursor.
 *
 * ERR_PRUNED  names the height that nobody gives */
enum err follower_advance(struct follower *f, uint64_t target) MUST_USE;

#endif
