/* A fast decoder for the body of a vote transaction.
 *
 * Nearly all transactions are votes, and every node decodes each at least
 * twice. Unpacking and repacking them with protobuf-c costs more than counting
 * their ballots. This decoder accepts only the canonical encoding and gives no
 * reason for a rejection; the general decoder (codec_tx.c) does that. */
#ifndef BCAI_PROTO_CODEC_VOTE_H
#define BCAI_PROTO_CODEC_VOTE_H

#include "base/arena.h"
#include "ledger/tx.h"

/* Decode tx->body into the account, nonce, expiry and payload of `tx`. The
 * payload borrows from the body and the arena. Choices, reasons and marks are
 * not validated, nor is the rule that ids and ids_hash exclude each other.
 * Returns false, leaving those fields undefined, if the body is not a vote with
 * 1 to LIMIT_TX_BALLOTS ballots or if the arena is full. */
bool codec_vote_read(struct tx *tx, struct arena *arena) MUST_USE;

#endif
