/* The background job that stores and frees deferred votes
 * (db/deferred_votes.h). It makes one small write at a time and pauses after
 * each, so that blocks and consensus votes do not wait for it. It needs no
 * further blocks. */
#ifndef BCAI_NODE_COMMIT_REPACKER_H
#define BCAI_NODE_COMMIT_REPACKER_H

struct node;
struct repacker;

/* Makes the node's ledger defer large votes. Call before the first block. */
struct repacker *repacker_new(struct node *n);
/* Accepts NULL. Call after the writer has stopped. */
void repacker_free(struct repacker *r);
/* Call when a block is durable. */
void repacker_wake(struct repacker *r);

#endif
