/* Detection of a history that conflicts with the validators' history, as an
 * observer has after the network was rolled back. */
#ifndef BCAI_NODE_PEERS_HISTORY_H
#define BCAI_NODE_PEERS_HISTORY_H

#include "consensus/block.h"
#include "consensus/electorate.h"
#include "net/codec.h"

#define HISTORY_SEARCHES 8U

struct node;

struct history_state {
	uint32_t epoch; /* of the validator indexes below */
	struct {
		uint64_t conflict; /* height with another block; 0: none */
		uint64_t epoch;	   /* of its last block */
		uint64_t tip_ms, blocks_ms; /* of the last comparisons */
	} validators[VOTERS_MAX];
	/* Binary searches for the first block of a peer's other history. */
	struct fork_search {
		struct public_key peer;
		uint64_t common, other; /* heights */
		uint32_t repeats;	/* of a request, that are left */
	} searches[HISTORY_SEARCHES];
	uint32_t search_count;
};

void history_on_tip(struct node *n, const struct public_key *peer,
		    const struct wire_tip *tip);
void history_on_blocks(struct node *n, const struct public_key *peer,
		       struct bytes body);
/* The peer has another block at that height. */
void history_on_conflict(struct node *n, const struct public_key *peer,
			 uint64_t height);
/* On a validator, request the last common block of a peer that may prove a
 * conflict. */
void history_on_peer_up(struct node *n, const struct public_key *peer);
/* Repeat the requests of unfinished searches. */
void history_on_second(struct node *n);
/* On a validator, check whether a sync response proves another finalised
 * history. Its sender is then not at fault, and must not be banned. */
bool history_take_proof(struct node *n, const struct public_key *peer,
			struct bytes body);
/* Whether this node has finalised a different block at that height. */
bool history_differs(const struct node *n, uint64_t height,
		     const struct hash *other);
/* The height of a block that is not in the validators' history, or 0. They
 * must have more than f of the weight, so that one of them is honest. */
uint64_t history_conflict(const struct node *n);
/* Whether those validators have reached the latest proven epoch. Otherwise they
 * may be the side with old data. */
bool history_is_refuted(const struct node *n);
/* Whether at least two validators of this validator's own set, with more than a
 * third of its weight, have another history. */
bool history_is_outvoted(const struct node *n);

void history_request_block(struct node *n, const struct public_key *peer,
			   uint64_t height);
/* The header of the first block in a sync response; false if it is malformed.
 */
bool history_first_header(struct node *n, struct block_header *out,
			  struct bytes response);

#endif
