/* The body of a vote, read straight from its bytes.
 *
 * Nearly all transactions are votes, and every node reads each twice or more:
 * unpacking their ballots and packing them again cost more than counting them.
 * This reader knows only the one encoding that a vote has, and gives no reason
 * for a refusal: that is left to the general decoder (codec_tx.c). */
#ifndef BCAI_PROTO_CODEC_VOTE_H
#define BCAI_PROTO_CODEC_VOTE_H

#include "base/arena.h"
#include "ledger/tx.h"

/* From tx->body into its account, nonce, validity and payload, which borrows
 * from the body and the arena. Choices and reasons are not judged, nor whether
 * ids stand beside their hash.
 *
 * False, and those fields mean nothing, when the body is not the encoding of 1
 * to LIMIT_TX_BALLOTS ballots, or the arena is full. */
bool codec_vote_read(struct tx *tx, struct arena *arena) MUST_USE;

#endif
