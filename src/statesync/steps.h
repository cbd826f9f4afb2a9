/* The steps of a join, each in a file of its name. Private to this folder. */
#ifndef BCAI_STATESYNC_STEPS_H
#define BCAI_STATESYNC_STEPS_H

#include "db/snapshot_file.h"
#include "statesync/peers.h"

/* Have it prove the epochs up to this one; false: it is dropped, or gone. */
bool offers_prove(struct join_peers *s, struct join_source *p, uint32_t epoch);
/* Ask all what they have. *out made the best offer that is confirmed: the
 * height `begun`, else the newest; NULL: nobody. ERR_CHECK_FAILED. */
enum err offers_choose(struct join_peers *s, struct join_source **out,
		       uint64_t begun, struct err_text *text) MUST_USE;

/* Is its offer of the history that the witness speaks of? ERR_CHECK_FAILED: it
 * shows another; ERR_NOT_FOUND: it cannot show. `text` goes behind its name. */
enum err witness_compare(struct join_peers *s, struct join_source *p,
			 const struct join_witness *w,
			 struct err_text *text) MUST_USE;

/* The snapshot that `by` offered, from all who have it, into JOIN_SNAPSHOT.
 * *file is what was there, or NULL. ERR_NO_SOURCE: nobody gives the rest. */
enum err download(struct join_peers *s, struct snapshot_file **file,
		  const struct join_source *by, struct err_text *text) MUST_USE;

/* Make the store of a whole snapshot, and give that its name. ERR_NO_SOURCE:
 * the state refutes the epochs that `by` has proven. */
enum err install(struct join_peers *s, const struct snapshot_file *file,
		 struct join_source *by, struct err_text *text) MUST_USE;

#endif
