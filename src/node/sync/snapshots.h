/* The snapshots of a running node: when one is made, how long it stays, and
 * what those who join are told. All calls are the loop's. */
#ifndef BCAI_NODE_SYNC_SNAPSHOTS_H
#define BCAI_NODE_SYNC_SNAPSHOTS_H

#include "db/snapshot_file.h"

struct node;

void snapshots_open(struct node *n);
/* Behind the writer's end, before the store's. */
void snapshots_close(struct node *n);
/* The ledger stands at this checkpoint, and its block is with the writer. */
void snapshots_on_checkpoint(struct node *n, const struct checkpoint *c);
void snapshots_on_second(struct node *n);
void snapshots_on_request(struct node *n, const struct public_key *peer,
			  struct bytes body);

/* NULL: there is none. Lent until the loop's next turn. */
const struct snapshot_file *snapshots_newest(const struct node *n);
/* On the disk, of all. */
uint64_t snapshots_bytes(const struct node *n);
/* Up to which height, `wanted` at most, may blocks go? Those behind a snapshot
 * are needed by whoever starts from it. Has a newer one made if that helps. */
uint64_t snapshots_allow_pruning(struct node *n, uint64_t wanted);
/* Make one of the newest checkpoint soon, which ends the views of the store
 * that are held for that. */
void snapshots_hurry(struct node *n);

/* The height of the newest that is there or can be soon; 0: none. */
uint64_t snapshots_offer(struct node *n);
/* For a peer; lent as above. ERR_NOT_READY: it is being made. ERR_NOT_FOUND. */
enum err snapshots_lend(struct node *n, const struct snapshot_file **out,
			uint64_t height) MUST_USE;

#endif
