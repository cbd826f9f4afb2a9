/* Block sync: fetching finalised blocks from peers when this node is behind. */
#ifndef BCAI_NODE_SYNC_SYNC_H
#define BCAI_NODE_SYNC_SYNC_H

#include "base/bytes.h"
#include "base/error.h"
#include "base/lasting.h"
#include "base/transfer_timer.h"
#include "crypto/hash.h"
#include "node/sync/claims.h"

#include <ev.h>

struct node;

/* A peer whose clients wait for transactions that it has forwarded. */
#define SYNC_EAGER_MAX 8u
struct eager_peer {
	struct public_key key;
	uint64_t until_ms; /* monotonic */
};

struct sync_state {
	struct eager_peer eager[SYNC_EAGER_MAX];
	struct ev_timer tick;
	struct ev_timer tell; /* one message for many blocks */
	bool owes_tip;	      /* to the validators */
	uint64_t next_tip_ms; /* monotonic; the earliest time for it */
	struct claims claims;
	uint64_t target; /* proven, trusted, or (observer) claimed */
	uint64_t proven; /* by a finalization */
	uint64_t entry;	 /* the target once enough peers had reported */
	bool has_entered;
	uint64_t looked_ms; /* monotonic; last poll of the heights in net */
	/* A claimed block whose votes may be on their way until that time. */
	uint64_t awaited_height, awaited_until_ms;
	uint64_t seen_height;	     /* own height at the last tick */
	struct public_key asked;     /* peer of the pending request */
	uint64_t asked_ms;	     /* monotonic; 0: no pending request */
	struct transfer_timer timer; /* of that request */
	struct transfer_pace pace;   /* also for the background fetches */
	struct import *checking;     /* response being verified, or NULL */
	bool lacked; /* a block body was missing at the last tick */
	bool syncing;
	struct lasting behind;
	/* The finalization of a block that is known only by its header, kept
	 * until the block is imported. The data is owned and may be NULL. */
	struct hash ahead;
	uint8_t *ahead_data;
	size_t ahead_size;
	struct lasting bad_answers;
};

void sync_init(struct node *n);
void sync_fini(struct node *n);
void sync_on_tip(struct node *n, const struct public_key *peer,
		 uint64_t height);
void sync_on_blocks(struct node *n, const struct public_key *peer,
		    struct bytes body);
/* Schedule an announcement of the new durable height to peers. */
void sync_tell(struct node *n);
/* Announce it to a peer that has just connected. */
void sync_tell_peer(struct node *n, const struct public_key *peer);
/* For a short time, announce each block to this peer immediately. */
void sync_tell_eagerly(struct node *n, const struct public_key *peer);
void sync_on_peer_up(struct node *n);
/* True if no peer is known to be ahead. */
bool sync_is_level(const struct node *n);
/* Like sync_is_level(), but also requires that a quorum (for an observer, any
 * peer) has reported its height. The local state is then up to date. */
bool sync_is_current(const struct node *n);
/* True if this node is in sync and has every block that was finalised when it
 * connected. Its state then lags the network's by at most a block or two. */
bool sync_is_whole(const struct node *n);
/* True if the network is verifiably ahead, and for some time no peer has been
 * able to serve the next block because of pruning. */
bool sync_is_stranded(const struct node *n);
/* Describe that condition and its remedy. */
void sync_why_stranded(const struct node *n, struct err_text *text);
void sync_on_peer_down(struct node *n, const struct public_key *peer);
/* Call when a finalization shows that this node is behind. `height` is 0 if
 * unknown. */
void sync_behind(struct node *n, uint64_t height);
/* Forget that height, because its block may be a discarded descendant of the
 * old epoch's last block. SPEC consensus 17. */
void sync_on_new_epoch(struct node *n);
/* The greatest height that a certificate proves the network to have reached. */
uint64_t sync_proven(const struct node *n);
/* Call after a commit. Requests more blocks immediately while behind. */
void sync_continue(struct node *n);
/* Call after a new consensus instance has started, so that it does not vote
 * while the node is behind. */
void sync_turn(struct node *n);
/* Check the timer of any request to this peer, at the node's minimum rate. */
bool sync_is_overdue(struct node *n, struct transfer_timer *timer,
		     const struct public_key *peer);
/* A peer that claims blocks above `height`, or NULL. */
const struct public_key *sync_pick_peer(struct node *n, uint64_t height);
/* Unverified; 0 if the peer has reported none. */
uint64_t sync_claimed_height(const struct node *n,
			     const struct public_key *peer);

#endif
