/* The state snapshots of a running node: creation, retention, and offers to
 * joining nodes. Call all functions on the event loop. */
#ifndef BCAI_NODE_SYNC_SNAPSHOTS_H
#define BCAI_NODE_SYNC_SNAPSHOTS_H

#include "db/snapshot_file.h"

struct admin_check;
struct node;

/* Call after certified_state_open. */
void snapshots_open(struct node *n);
/* Call after the writer has stopped and before the store is closed. */
void snapshots_close(struct node *n);
/* Call while the ledger is at this checkpoint, after its block was submitted to
 * the writer. */
void snapshots_on_checkpoint(struct node *n, const struct checkpoint *c);
void snapshots_on_second(struct node *n);
void snapshots_on_request(struct node *n, const struct public_key *peer,
			  struct bytes body);

/* The newest snapshot, or NULL. Valid until the next event-loop iteration. */
const struct snapshot_file *snapshots_newest(const struct node *n);
/* The total size of all snapshot files. */
uint64_t snapshots_bytes(const struct node *n);
/* Fill in the row of `health`. Returns false, for no row, unless the last
 * attempt to create a snapshot failed. */
bool snapshots_health(const struct node *n, struct admin_check *out);
/* The monotonic time at which the pause after the last snapshot ends, or 0 if
 * that attempt failed. */
uint64_t snapshots_pause_end_ms(const struct node *n);
/* The height up to which blocks may be pruned, at most `wanted`. A node that
 * starts from a snapshot needs the blocks after it. Schedules a newer snapshot
 * if that would allow more pruning. */
uint64_t snapshots_allow_pruning(struct node *n, uint64_t wanted);
/* Create a snapshot of the newest checkpoint soon. This releases the store
 * views that are pinned for that purpose. */
void snapshots_hurry(struct node *n);

/* The height of the newest snapshot that exists or can be created soon, or
 * 0. */
uint64_t snapshots_offer(struct node *n);
/* Get a snapshot to serve, valid until the next event-loop iteration. Returns
 * ERR_NOT_READY while it is being created, or ERR_NOT_FOUND. */
enum err snapshots_lend(struct node *n, const struct snapshot_file **out,
			uint64_t height) MUST_USE;

#endif
