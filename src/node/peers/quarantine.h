/* The quarantine of peers that have not shown this node's history. SPEC
 * consensus 16, "After a rollback".
 *
 * A peer shows a history by naming one of this node's blocks, in a TIP or in a
 * sync response. After a gap, that block must be of the new history. Until
 * then, the peer's votes, certificates and evidence are not processed. A
 * validator's messages are kept for a moment, so that an ordinary reconnection
 * loses none. Requests and block sync are not affected. */
#ifndef BCAI_NODE_PEERS_QUARANTINE_H
#define BCAI_NODE_PEERS_QUARANTINE_H

#include "net/codec.h"

struct node;

struct quarantine {
	struct quarantined *by_key; /* owned; one entry per connected peer */
};

void quarantine_fini(struct quarantine *q);
void quarantine_on_peer_up(struct node *n, const struct public_key *peer);
void quarantine_on_peer_down(struct node *n, const struct public_key *peer);
void quarantine_on_tip(struct node *n, const struct public_key *peer,
		       const struct wire_tip *tip);
/* Returns true if the response only served a comparison, so that block sync
 * must not take it for its own. */
bool quarantine_on_blocks(struct node *n, const struct public_key *peer,
			  struct bytes body);
/* Call when the peer's report, a gap or this node's chain may have changed.
 * NULL selects all peers. Delivers the messages of peers that it admits. */
void quarantine_review(struct node *n, const struct public_key *peer);

/* Returns true if the message must not be processed now. */
bool quarantine_holds(struct node *n, const struct public_key *peer,
		      uint8_t kind, struct bytes body);
bool quarantine_admits(const struct node *n, const struct public_key *peer);
/* Whether the peer's last block is this node's last block. */
bool quarantine_is_level(const struct node *n, const struct public_key *peer);
/* A height at which the peer has another block, or 0. */
uint64_t quarantine_conflict(const struct node *n,
			     const struct public_key *peer);

#endif
