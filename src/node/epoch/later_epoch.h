/* Proven consensus epochs that this node's data has not reached.
 *
 * A node with old data has an old validator set. A chain of epoch proofs
 * (ledger/epochs.h) that starts at that set shows the later sets, whoever
 * delivers it. The proofs are stored until the node has caught up, so that a
 * restart does not make it sign again. SPEC consensus 16. */
#ifndef BCAI_NODE_EPOCH_LATER_EPOCH_H
#define BCAI_NODE_EPOCH_LATER_EPOCH_H

#include "base/bytes.h"
#include "consensus/block.h"
#include "consensus/electorate.h"

struct node;

/* Call when the state is loaded. Returns ERR_OTHER_HISTORY if the stored proofs
 * contradict the node's blocks. */
enum err later_epoch_open(struct node *n, struct err_text *text) MUST_USE;
void later_epoch_close(struct node *n);

/* Verify an untrusted sequence of blobs, each with the proof of one epoch.
 * Returns true if it proves a further epoch. May stop the node. */
bool later_epoch_take(struct node *n, struct bytes proofs);
/* Whether the proven end of the node's epoch excludes this block. */
bool later_epoch_excludes(struct node *n, const struct block_header *h);
/* Call when the node has switched to its next validator set. */
void later_epoch_on_transition(struct node *n);
void later_epoch_on_second(struct node *n);
/* Store all proofs, including those that would end with the sign log. */
void later_epoch_save(struct node *n);

/* Whether the epoch of the node's own validator set is proven to have ended. */
bool later_epoch_is_proven(const struct node *n);
/* The latest proven validator set, which is normally the node's own. */
const struct electorate *later_epoch_validators(const struct node *n);
/* The height after which the latest proven epoch began, or 0 if that epoch is
 * the node's own. */
uint64_t later_epoch_height(const struct node *n);

#endif
