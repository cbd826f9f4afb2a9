/* The exchange of epoch proofs with peers. SPEC wire 5.6.
 *
 * A node requests the proofs from a connected peer that is in a later epoch,
 * with a request of state sync, which all releases serve. It sends its own
 * proofs to a peer that refuses it, because that peer may have old data. */
#ifndef BCAI_NODE_EPOCH_PROOF_EXCHANGE_H
#define BCAI_NODE_EPOCH_PROOF_EXCHANGE_H

#include "net/codec.h"

struct node;

void proof_exchange_on_peer_up(struct node *n, const struct public_key *peer);
void proof_exchange_on_tip(struct node *n, const struct public_key *peer,
			   const struct wire_tip *tip);
/* Call with every SNAPSHOT message. */
void proof_exchange_on_response(struct node *n, const struct public_key *peer,
				struct bytes body);

/* Write the node's stored proofs from epoch `first` on, in at most
 * WIRE_EPOCH_PROOF_BYTES_MAX. Returns false if a proof did not fit. */
bool proof_exchange_write(struct node *n, struct writer *w, uint32_t first);

/* Callbacks of net. The context is the node. */
void proof_exchange_on_refusal(void *context, const struct public_key *peer);
void proof_exchange_on_proof(void *context, struct bytes body);

#endif
