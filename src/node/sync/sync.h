/* Block sync: fetching final blocks from peers when this node is behind. */
#ifndef BCAI_NODE_SYNC_SYNC_H
#define BCAI_NODE_SYNC_SYNC_H

#include "base/bytes.h"
#include "base/error.h"
#include "base/lasting.h"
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
	struct claims claims;
	uint64_t target; /* proven, believed, or (observer) claimed */
	uint64_t proven; /* by a finalization */
	uint64_t entry;	 /* the target when enough had told theirs */
	bool has_entered;
	uint64_t looked_ms;	 /* monotonic, at what net was told */
	uint64_t seen_height;	 /* ours at the last tick */
	struct public_key asked; /* peer of the request under way */
	uint64_t asked_ms;	 /* monotonic; 0: none under way */
	struct import *checking; /* the answer that workers have, or NULL */
	uint32_t turn;		 /* rotates over peers for all else */
	bool lacked;		 /* a body, at the last tick */
	bool syncing;
	struct lasting behind;
	uint64_t sourced_ms; /* monotonic; the next block could last be had */
	bool stranded;
	struct lasting no_source;
	/* The finalization of a block that headers led to: kept until the
	 * block is imported. Data owned; NULL: none. */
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
/* A block became durable: tell peers, soon. */
void sync_tell(struct node *n);
/* For a moment that peer hears of each block at once. */
void sync_tell_eagerly(struct node *n, const struct public_key *peer);
void sync_on_peer_up(struct node *n);
/* As far as is known, nobody has more. */
bool sync_is_level(const struct node *n);
/* The same, and a quorum has told, or for an observer somebody: this state is
 * what others' is. */
bool sync_is_current(const struct node *n);
/* Is all here that was final when this node came? What it does not know then
 * the network does not know either, up to a block or two. */
bool sync_is_whole(const struct node *n);
/* Peers are ahead, and for a while none has had the next block any more. */
bool sync_is_stranded(const struct node *n);
/* That in words, with what to do. */
void sync_why_stranded(const struct node *n, struct err_text *text);
void sync_on_peer_down(struct node *n, const struct public_key *peer);
/* A finalization names this height; 0: not known. */
void sync_behind(struct node *n, uint64_t height);
/* After a commit: ask for more at once while behind. */
void sync_continue(struct node *n);
/* Consensus has begun anew: while behind it does not vote there either. */
void sync_turn(struct node *n);
/* A counter that spreads other modules' requests over the peers. */
uint32_t sync_next_rotation(struct node *n);
/* A peer that claims blocks above `height`, or NULL. */
const struct public_key *sync_pick_peer(struct node *n, uint64_t height);
/* Unverified; 0 if the peer has reported none. */
uint64_t sync_claimed_height(const struct node *n,
			     const struct public_key *peer);

#endif
