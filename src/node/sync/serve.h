/* Serving blocks and batches to peers, within a budget for each peer. */
#ifndef BCAI_NODE_SYNC_SERVE_H
#define BCAI_NODE_SYNC_SERVE_H

#include "base/bucket.h"
#include "base/bytes.h"
#include "crypto/sign.h"

#include <ev.h>

struct node;

/* A budget of bytes to serve. Negative if the last response exceeded it. */
struct share {
	int64_t left;
	uint64_t filled_ms;
};

struct serve_state {
	struct served *by_key; /* peers that sent requests; owned */
	struct share strangers;
	struct ev_timer later; /* runs while a request waits */
};

void serve_init(struct node *n);
void serve_fini(struct node *n);
void serve_on_peer_up(struct node *n, const struct public_key *peer);
/* Call after the validator set has changed. */
void serve_turn(struct node *n);
void serve_on_request(struct node *n, const struct public_key *peer,
		      struct bytes body);
/* True if the peer has budget left for a request that reads from disk. Charges
 * for the read; the caller must charge the bytes sent with serve_charge(). */
bool serve_may_read(struct node *n, const struct public_key *peer);
void serve_charge(struct node *n, const struct public_key *peer, size_t bytes);
/* The rate limiter for the peer's transactions. Valid until the peer
 * disconnects. */
struct bucket *serve_submissions(struct node *n, const struct public_key *peer);
void serve_forget(struct node *n, const struct public_key *peer);

#endif
