/* Choice of the peer and the timeout for a background download.
 *
 * A download fetches one item at a time. It keeps a peer that responds quickly,
 * and otherwise cycles through the connected peers. Pure: the caller passes
 * peers and times. */
#ifndef BCAI_NODE_SYNC_PEER_ROTATION_H
#define BCAI_NODE_SYNC_PEER_ROTATION_H

#include "base/lasting.h"
#include "crypto/sign.h"

#define ROTATION_TIMEOUT_MS	2000u
#define ROTATION_TIMEOUT_MS_MAX 64000u

struct peer_rotation {
	struct public_key peer; /* chosen last */
	bool has_peer;		/* `peer` also gets the next request */
	uint64_t timeout_ms;	/* for one response */
	uint64_t fast_ms;
	uint32_t turn, peer_count;
	uint32_t failures; /* with this item */
	bool timed_out;	   /* one of the failures was a timeout */
	struct lasting unserved;
};

enum rotation_failure { ROTATION_NOT_SERVED, ROTATION_TIMED_OUT };

/* A peer that responds within `fast_ms` is kept for the next item. */
void peer_rotation_init(struct peer_rotation *r, uint64_t fast_ms);
void peer_rotation_begin_item(struct peer_rotation *r);
/* Choose the next of the connected peers, if there is any. */
void peer_rotation_choose(struct peer_rotation *r,
			  const struct public_key *peers, uint32_t count);

/* Record that the peer served the item, with its mean time for a response. The
 * timeout halves if that time was less than 1/32 of it. */
void peer_rotation_succeed(struct peer_rotation *r, uint64_t response_ms);
/* Drop the peer. Returns true if another peer remains to be tried. Otherwise
 * the caller postpones the item, so that it cannot block other items. The
 * timeout then doubles if it ever expired, because this node's link may be
 * slow. */
bool peer_rotation_fail(struct peer_rotation *r, enum rotation_failure why);
/* True if a warning about a postponed item is due. */
bool peer_rotation_should_warn(struct peer_rotation *r, uint64_t now_ms);

#endif
