/* Which validators sign what. An epoch of consensus has one table of them, and
 * what was signed in it is judged by that table for ever; batches name who
 * sealed them by a number that a key keeps through all epochs. */
#ifndef BCAI_NODE_EPOCH_EPOCH_H
#define BCAI_NODE_EPOCH_EPOCH_H

#include "consensus/block.h"
#include "consensus/electorate.h"
#include "node/epoch/next_epoch_buffer.h"
#include "node/mempool/batchpool.h"

struct node;
struct validator_set;

struct epoch_state {
	uint32_t origin; /* of own batches; EPOCH_NO_ORIGIN */
	/* Whose batches may come: those of the epoch before and of this one,
	 * which payloads may list, then those that only the next one has. */
	struct batch_origin origins[3 * VOTERS_MAX];
	uint32_t origin_count, listed_count;
	/* The last whose origins are there, or 0, and when it was made. */
	uint32_t listed_epoch;
	uint64_t listed_height;
	struct next_epoch_buffer early; /* said in the next epoch */
	/* Who validated in the epoch before, will in the next one, or was voted
	 * in, as last told to net; owned. */
	struct public_key *neighbours;
	size_t neighbour_count;
	bool due; /* the block that ends this one is applied */
	/* Since this height somebody is up and has yet to propose. */
	uint64_t lacks_from;
};
#define EPOCH_NO_ORIGIN UINT32_MAX

/* The node is an observer until epoch_open(). */
void epoch_init(struct node *n);
/* Behind the state and the sign log, before all that asks who validates.
 * Those of ledger_electorate. */
enum err epoch_open(struct node *n, struct err_text *text) MUST_USE;
void epoch_close(struct node *n);
/* The last block of this one is applied: a turn is due, or the node stops, for
 * its state is another than that of the others. */
void epoch_is_over(struct node *n, const struct block_header *last);
/* False: the node stops. */
bool epoch_enter_next(struct node *n);
/* Deliver the messages that arrived before this epoch began. */
void epoch_deliver_buffered(struct node *n);
/* The reason why this node does not sign: a constant string, or NULL. */
void epoch_set_note(struct node *n, const char *note);
/* A block is applied, or the epoch is another: who may seal batches soon, and
 * who is to be connected with? */
void epoch_look(struct node *n);

/* Is the next block of a version in which validators come and go? */
bool epoch_may_end(const struct node *n);

/* The running one is n->voters; others fill `room`. NULL: it is not known here,
 * which is nobody's fault. */
const struct electorate *epoch_voters(const struct node *n, uint32_t epoch,
				      struct electorate *room);
/* The key behind an index of that epoch; false when there is none. */
bool epoch_key(const struct node *n, uint32_t epoch, uint32_t voter,
	       struct public_key *out);
/* This node's index in that epoch, or CONSENSUS_OBSERVER: it signs nothing. */
uint32_t epoch_me(const struct node *n, uint32_t epoch);

/* Whose batches a payload of the running epoch may list under that number;
 * NULL: nobody's. */
const struct public_key *epoch_origin(const struct node *n, uint32_t number);
/* Its index among the voters; CONSENSUS_OBSERVER: it validates no more. */
uint32_t epoch_voter_of(const struct node *n, uint32_t origin);

/* Does this peer validate in the next epoch, as far as that is decided? */
bool epoch_is_next(const struct node *n, const struct public_key *peer);
/* A message of consensus is of the next epoch, from one of its validators: kept
 * until that begins here. False: it is to be looked at now. */
bool epoch_keeps(struct node *n, uint32_t epoch, const struct public_key *peer,
		 uint8_t kind, struct bytes body);

enum epoch_verdict {
	EPOCH_GOOD,
	EPOCH_BAD,   /* no state names these validators next */
	EPOCH_WAITS, /* the state as applied here does not say so far */
};
/* Are the validators that the header names, if any, those who come next? */
enum epoch_verdict epoch_judge(const struct node *n,
			       const struct block_header *h);

/* Are more than two thirds of them reached, this node included, with a program
 * that knows their version? */
bool epoch_can_begin(const struct node *n, const struct validator_set *set);
/* May a block of this time name those who come next, and would they be there? A
 * leader's prudence: should they be gone, those of now go on. What it names,
 * unless NULL. */
bool epoch_may_name(struct node *n, uint64_t time_ms, struct hash *set_change);
/* What was decided on validators and does not count yet waits for this, in
 * words; NULL: for nothing. */
const char *epoch_waits_for(const struct node *n);
/* Is the next set made for minutes, and too few of it are reached? Nothing else
 * that is decided on validators counts before it, or before it lapses. */
bool epoch_is_stuck(const struct node *n);
/* Does a set, or who is to be taken out, wait for validators to be seen, who
 * are there? They are when they propose. Or was more decided while the last set
 * waited for its turn? */
bool epoch_wants_blocks(const struct node *n);
/* It may propose now. */
void epoch_on_peer_up(struct node *n);

#endif
