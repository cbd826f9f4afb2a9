/* Serving blocks and batches to peers, within a budget for each peer. */
#ifndef BCAI_NODE_SYNC_SERVE_H
#define BCAI_NODE_SYNC_SERVE_H

#include "base/bucket.h"
#include "base/bytes.h"
#include "crypto/sign.h"

#include <ev.h>

struct node;

/* Bytes that may be served; below 0 the last answer overdrew it. */
struct share {
	int64_t left;
	uint64_t filled_ms;
};

struct serve_state {
	struct served *by_key; /* peers that asked; owned */
	struct share strangers;
	struct ev_timer later; /* runs while a request waits */
};

void serve_init(struct node *n);
void serve_fini(struct node *n);
/* Others validate now. */
void serve_turn(struct node *n);
void serve_on_request(struct node *n, const struct public_key *peer,
		      struct bytes body);
/* The peer asks for what must be read: has it a share left? The reading is
 * charged; what is sent must be, too. */
bool serve_may_read(struct node *n, const struct public_key *peer);
void serve_charge(struct node *n, const struct public_key *peer, size_t bytes);
/* What limits the peer's transactions; borrowed until it is down. */
struct bucket *serve_submissions(struct node *n, const struct public_key *peer);
void serve_forget(struct node *n, const struct public_key *peer);

#endif
