/* The peers of a join, on a loop of their own: questions that are repeated
 * until they are answered, and what each peer has done wrong. */
#ifndef BCAI_STATESYNC_PEERS_H
#define BCAI_STATESYNC_PEERS_H

#include "statesync/epoch_proofs.h"
#include "statesync/join.h"
#include "statesync/message.h"

#include <ev.h>

/* Questions to one peer at a time. */
#define JOIN_SOURCE_ASKS 4u
/* A correct peer may lose what it has offered, but not again and again. */
#define BROKEN_OFFERS_MAX 3u
/* Making a snapshot takes that much more patience than any other answer. */
#define MAKING_PATIENCE 8u

enum ask_state { ASK_FREE, ASK_SENT, ASK_PUT_OFF, ASK_HERE, ASK_NONE };

/* Times are monotonic. */
struct ask {
	enum ask_state state;
	struct snapshot_question question;
	uint64_t began_ms, sent_ms;
	struct bytes answer; /* Owned; of ASK_HERE. */
};

struct join_source {
	struct join_peer *peer; /* its row of the result */
	char name[HASH_HEX_BYTES];
	bool named; /* by the operator */
	bool up;
	bool dropped;
	uint64_t heard_ms;
	uint64_t answered_ms; /* when what it answered last was sent */
	uint64_t called_ms;   /* all that was waited for it alone */
	size_t window;	      /* chunks to ask for at once, beside the first */
	struct ask asks[JOIN_SOURCE_ASKS];

	struct epoch_chain lineage; /* as it has proven it */
	struct checkpoint offer;    /* certified; of height 0: none */
	bool confirmed;		    /* by all witnesses */
	bool vouched;		    /* its lineage was, up to this epoch: */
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
	uint64_t chunk_ms; /* when the last one came, from anybody */
};

enum err join_peers_open(struct join_peers **out, struct join_result *result,
			 const struct join_order *order,
			 struct err_text *text) MUST_USE;
void join_peers_close(struct join_peers **s);
/* Those are dialled first, once their addresses are learnt. */
void join_peers_prefer(struct join_peers *s,
		       const struct electorate *validators);
/* Wait some milliseconds at most for whatever comes. */
void join_peers_turn(struct join_peers *s);
/* Questions and heads, of one peer and of all. */
void join_source_forget(struct join_source *p);
void join_peers_forget(struct join_peers *s);

/* It is connected, knows snapshots, and has not been dropped. */
bool join_source_is_usable(const struct join_peers *s,
			   const struct join_source *p);
/* In a free place of p->asks. The place is free again when the peer is lost. */
void join_source_ask(struct join_peers *s, struct join_source *p,
		     struct ask *ask, struct snapshot_question question);
/* Ask and wait. The answer is lent until the next question; false: none. */
bool join_source_call(struct join_peers *s, struct join_source *p,
		      struct bytes *answer, enum snapshot_topic topic,
		      uint64_t number);
/* Tell the operator what it did, as in "sent a false chunk"; and ask it no
 * more. */
void join_source_name(struct join_peers *s, struct join_source *p,
		      const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void join_source_drop(struct join_peers *s, struct join_source *p,
		      const char *format, ...)
	__attribute__((format(printf, 3, 4)));

bool ask_is_open(const struct ask *ask);
void ask_clear(struct ask *ask);

#endif
