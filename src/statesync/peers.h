/* The peer connections of state sync, on their own event loop. This module
 * repeats requests until they are answered, and records each peer's faults. */
#ifndef BCAI_STATESYNC_PEERS_H
#define BCAI_STATESYNC_PEERS_H

#include "base/transfer_timer.h"
#include "statesync/epoch_proofs.h"
#include "governance/node_label.h"
#include "statesync/join.h"
#include "statesync/message.h"

#include <ev.h>

/* Maximum number of concurrent requests to one peer. */
#define JOIN_SOURCE_ASKS 4u
/* A correct peer may lose a snapshot that it offered, but not repeatedly. */
#define BROKEN_OFFERS_MAX 3u
/* Timeout multiplier for a peer that is creating a snapshot. */
#define MAKING_PATIENCE 8u
/* After this time without data, a chunk is also requested from another peer. */
#define JOIN_OVERDUE_MS 2000u

enum ask_state { ASK_FREE, ASK_SENT, ASK_PUT_OFF, ASK_HERE, ASK_NONE };

/* Times are monotonic. */
struct ask {
	enum ask_state state;
	struct snapshot_question question;
	uint64_t began_ms, sent_ms;
	struct transfer_timer timer;
	struct bytes answer; /* Owned; of ASK_HERE. */
};

struct join_source {
	struct join_peer *peer; /* its row of the result */
	char name[NODE_LABEL_BYTES];
	bool named; /* by the operator */
	bool up;
	bool dropped;
	uint64_t heard_ms;
	uint64_t answered_ms; /* send time of the last answered request */
	uint64_t called_ms;   /* total time spent waiting for it alone */
	size_t window;	      /* concurrent chunk requests, minus one */
	struct ask asks[JOIN_SOURCE_ASKS];

	struct epoch_chain lineage; /* as it has proven it */
	struct checkpoint offer;    /* certified; of height 0: none */
	bool confirmed;		    /* by all witnesses */
	bool vouched; /* its lineage is confirmed up to this epoch: */
	uint32_t vouched_epoch;
	uint32_t broken_offers;
	bool lacked_head; /* when it was asked before */
	bool has_head;
	struct hash cut; /* of that head */
};

struct join_peers {
	const struct join_order *order;
	struct join_result *result;
	struct ev_loop *loop;
	struct ev_timer tick;
	struct net *net;
	struct join_source list[JOIN_PEERS_MAX];
	size_t count;
	uint64_t chunk_ms; /* when a chunk was last arriving from any peer */
	struct transfer_pace pace;
};

enum err join_peers_open(struct join_peers **out, struct join_result *result,
			 const struct join_order *order,
			 struct err_text *text) MUST_USE;
void join_peers_close(struct join_peers **s);
/* Dial these validators first, once their addresses are known. */
void join_peers_prefer(struct join_peers *s,
		       const struct electorate *validators);
/* Run one event-loop iteration, which waits a few milliseconds at most. */
void join_peers_turn(struct join_peers *s);
/* Discard the requests and the snapshot head of one peer, or of all peers. */
void join_source_forget(struct join_source *p);
void join_peers_forget(struct join_peers *s);

/* True if the peer is connected, supports snapshots and has not been
 * dropped. */
bool join_source_is_usable(const struct join_peers *s,
			   const struct join_source *p);
/* Send a request in a free slot of p->asks. A disconnection frees the slot. */
void join_source_ask(struct join_peers *s, struct join_source *p,
		     struct ask *ask, struct snapshot_question question);
/* Send a request and wait. The response is valid until the next request.
 * Returns false if there is no response. */
bool join_source_call(struct join_peers *s, struct join_source *p,
		      struct bytes *answer, enum snapshot_topic topic,
		      uint64_t number);
/* Report a peer's fault to the operator, such as "sent an invalid chunk".
 * join_source_drop also stops using the peer. */
void join_source_name(struct join_peers *s, struct join_source *p,
		      const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void join_source_drop(struct join_peers *s, struct join_source *p,
		      const char *format, ...)
	__attribute__((format(printf, 3, 4)));

bool ask_is_open(const struct ask *ask);
/* Whether the response is arriving at an acceptable rate. */
bool ask_is_arriving(const struct ask *ask);
void ask_clear(struct ask *ask);

#endif
