/* The steps of state sync. Private to this directory. */
#ifndef BCAI_STATESYNC_STEPS_H
#define BCAI_STATESYNC_STEPS_H

#include "db/snapshot_file.h"
#include "statesync/peers.h"

/* Fetch the peer's proofs up to `epoch`. Returns false if the peer was dropped
 * or has disconnected. */
bool offers_prove(struct join_peers *s, struct join_source *p, uint32_t epoch);
/* Request offers from all peers. *out is the peer with the best confirmed
 * offer, or NULL. The height `begun` is preferred, then the newest.
 * ERR_CHECK_FAILED. */
enum err offers_choose(struct join_peers *s, struct join_source **out,
		       uint64_t begun, struct err_text *text) MUST_USE;

/* Check that the peer's validator sets lead to the trusted checkpoint.
 * Returns ERR_CHECK_FAILED if the history differs, and ERR_NOT_FOUND if the
 * peer cannot prove it. `text` is worded to follow the peer's name. */
enum err witness_compare(struct join_peers *s, struct join_source *p,
			 const struct join_witness *w,
			 struct err_text *text) MUST_USE;

/* Download the snapshot that `by` offered into JOIN_SNAPSHOT, from all peers
 * that have it. *file is a partial download or NULL. Returns ERR_NO_SOURCE if
 * no peer supplies the rest. */
enum err download(struct join_peers *s, struct snapshot_file **file,
		  const struct join_source *by, struct err_text *text) MUST_USE;

/* Compare a complete snapshot with the order's anchors, and set the result's
 * `audit`. Returns ERR_CHECK_FAILED or ERR_NOT_PROVEN unless the order accepts
 * the verdict. */
enum err anchor_audit(struct join_peers *s, const struct snapshot_file *file,
		      struct join_source *by, struct err_text *text) MUST_USE;

/* Create the store from a complete snapshot, and publish the snapshot file.
 * Returns ERR_NO_SOURCE if the state contradicts the epochs that `by` has
 * proven. */
enum err install(struct join_peers *s, const struct snapshot_file *file,
		 struct join_source *by, struct err_text *text) MUST_USE;

/* Wait until peers are connected that together report every block. Returns
 * ERR_PRUNED if a block is missing, and ERR_TIMEOUT if no named peer
 * responds. */
enum err full_history_check(struct join_peers *s,
			    struct err_text *text) MUST_USE;

#endif
