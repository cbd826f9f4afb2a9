/* Validator sets by consensus epoch.
 *
 * Each consensus epoch has one validator set, and messages signed in that epoch
 * are always verified against that set. A batch identifies its creator by an
 * origin number, which a key keeps across all epochs. */
#ifndef BCAI_NODE_EPOCH_EPOCH_H
#define BCAI_NODE_EPOCH_EPOCH_H

#include "consensus/block.h"
#include "consensus/electorate.h"
#include "node/epoch/next_epoch_buffer.h"
#include "node/mempool/batchpool.h"

struct node;
struct validator_set;

struct epoch_state {
	uint32_t origin; /* of own batches, or EPOCH_NO_ORIGIN */
	/* Accepted batch origins: first the validators of the previous and
	 * current epoch, whose batches a payload may list, then validators that
	 * are only in the next epoch. */
	struct batch_origin origins[3 * VOTERS_MAX];
	uint32_t origin_count, listed_count;
	/* The latest future epoch in `origins` (or 0), and the height at which
	 * its set was created. */
	uint32_t listed_epoch;
	uint64_t listed_height;
	struct next_epoch_buffer early; /* messages of the next epoch */
	/* Validators of the previous and next epoch and elected nodes, as last
	 * passed to net; owned. */
	struct public_key *neighbours;
	size_t neighbour_count;
	bool due; /* the last block of this epoch is applied */
	/* Height since which a connected validator has yet to propose. */
	uint64_t lacks_from;
	/* Block time since which there is a next set, or 0. A set that replaces
	 * a lapsed set in the same block does not restart it. */
	uint64_t pending_ms;
};
#define EPOCH_NO_ORIGIN UINT32_MAX

/* The node is an observer until epoch_open(). */
void epoch_init(struct node *n);
/* Load the current validator set. Call after the state and sign log are open
 * and before anything uses the set. Returns ERR_DATA_DAMAGED if the set cannot
 * be loaded. */
enum err epoch_open(struct node *n, struct err_text *text) MUST_USE;
void epoch_close(struct node *n);
/* Call when the last block of the epoch is applied. Schedules the transition,
 * or stops the node if its state disagrees with the block about the next
 * set. */
void epoch_is_over(struct node *n, const struct block_header *last);
/* Switch to the next validator set. Returns false if the node must stop. */
bool epoch_enter_next(struct node *n);
/* Deliver the messages that arrived before this epoch began. */
void epoch_deliver_buffered(struct node *n);
/* The reason why this node does not sign: a constant string, or NULL. */
void epoch_set_note(struct node *n, const char *note);
/* Update the accepted batch origins and the peers to connect to. Call after
 * each block and after an epoch transition. */
void epoch_look(struct node *n);
/* Update only the peers. Call every second, because a checkpoint can be
 * certified without a new block. */
void epoch_update_neighbours(struct node *n);

/* True if the protocol version of the next block allows validator set
 * changes. */
bool epoch_may_end(const struct node *n);

/* Return the validator set of an epoch: n->voters for the current epoch,
 * otherwise `room`, filled in. Returns NULL if this node does not know the set,
 * which is no reason to penalise a peer. */
const struct electorate *epoch_voters(const struct node *n, uint32_t epoch,
				      struct electorate *room);
/* Get the key of a validator index in that epoch. Returns false if unknown. */
bool epoch_key(const struct node *n, uint32_t epoch, uint32_t voter,
	       struct public_key *out);
/* This node's index in that epoch, or CONSENSUS_OBSERVER if it does not
 * sign. */
uint32_t epoch_me(const struct node *n, uint32_t epoch);
/* Whether this node signs, and its key alone is a quorum of the set. */
bool epoch_is_own_quorum(const struct node *n, const struct electorate *set);

/* The key of an origin number whose batches a payload of the current epoch may
 * list, or NULL. */
const struct public_key *epoch_origin(const struct node *n, uint32_t number);
/* The validator index of an origin, or CONSENSUS_OBSERVER if it has left the
 * set. */
uint32_t epoch_voter_of(const struct node *n, uint32_t origin);

/* True if the next validator set is decided and includes this peer. */
bool epoch_is_next(const struct node *n, const struct public_key *peer);
/* Buffer a consensus message of the next epoch from one of its validators,
 * until that epoch begins here. Returns false if the message is not of that
 * kind and must be processed now. */
bool epoch_keeps(struct node *n, uint32_t epoch, const struct public_key *peer,
		 uint8_t kind, struct bytes body);

enum epoch_verdict {
	EPOCH_GOOD,
	EPOCH_BAD,   /* they cannot be the next set */
	EPOCH_WAITS, /* the applied state cannot decide yet */
};
/* Validate the next validator set that the header names, if any. */
enum epoch_verdict epoch_judge(const struct node *n,
			       const struct block_header *h);

/* True if validators with more than two thirds of the set's weight,
 * counting this node, are connected and support the set's protocol version.
 * If `set` points to the ledger's next set, seating_must_wait() applies too. */
bool epoch_can_begin(const struct node *n, const struct validator_set *set);
/* True if a block with this time may name the next set and that set is able to
 * start. The second condition is the leader's precaution: if the new validators
 * are offline or do not reach each other, the current set continues. Stores the
 * set's hash in `set_change` unless that is NULL. */
bool epoch_may_name(struct node *n, uint64_t time_ms, struct hash *set_change);
/* Describe what a pending validator set change is waiting for, or return
 * NULL. */
const char *epoch_waits_for(const struct node *n);
/* True if a next set has been pending for over two minutes, and too few of its
 * validators are reachable or linked. No further change takes effect until that
 * set starts or expires. */
bool epoch_is_stuck(const struct node *n);
/* True if a validator set change needs blocks. Either a new set or a removal is
 * waiting for connected validators to prove, by proposing, that they are
 * active, or further changes were decided while the last set was pending. */
bool epoch_wants_blocks(const struct node *n);
/* Restart the wait for proposals, because the new peer may propose now. */
void epoch_on_peer_up(struct node *n);

#endif
