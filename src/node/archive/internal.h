/* Declarations shared within this directory. Other code uses only archive.h. */
#ifndef BCAI_NODE_ARCHIVE_INTERNAL_H
#define BCAI_NODE_ARCHIVE_INTERNAL_H

#include "base/background_job.h"
#include "node/archive/archive.h"
#include "node/archive/block_range.h"
#include "node/state.h"

#define PEERS_ASKED_MAX 16u /* per request */
#define PEERS_SHUNNED	64u
#define ASK_AGAIN_MS	250u
#define SILENCE_MS	3000u
#define OPINIONS_MS	1000u /* wait for contradicting responses */

/* A local request and, for a limited time, its result. */
struct fetch_item {
	struct archive_question question;
	enum err result; /* ERR_BUSY until it has ended */
	struct err_text why;
	uint64_t until_ms; /* monotonic; when it is forgotten */
	struct block_range excerpt;
	bool confirmed;		  /* by validators; otherwise it comes only */
	struct public_key source; /* from this peer */
	struct archive_places places; /* each seen in its block */
	uint64_t searched_from;
	struct fetch_item *prev, *next;
};

/* A response being received from one peer. Times are monotonic. */
struct transfer {
	struct public_key peer;
	struct archive_question question;
	uint8_t *data; /* Owned. */
	uint32_t size, total;
	uint64_t began_ms, asked_ms, until_ms;
	uint64_t heard_ms; /* 0: not since it was asked */
	bool refused;
	struct transfer_timer timer; /* of the next piece */
	uint32_t requested;	     /* the greatest offset requested */
	uint64_t spare_ms; /* by which a slow link may still move `until_ms` */
	uint64_t checked_ms;
};

/* The peers that have been tried for one request. */
struct asked {
	struct public_key list[PEERS_ASKED_MAX];
	uint32_t count;
};

/* A poll of validators on whether their stored data matches an excerpt. */
struct witnesses {
	struct electorate voters;
	struct archive_question question;
	struct hash digest;
	struct voter_set asked, answered;
	uint64_t alike, unlike, open; /* weights */
	uint64_t began_ms, asked_ms;
};

/* Fetches excerpts and checkpoints, one at a time. */
struct fetch {
	enum fetch_state {
		FETCH_CHOOSING,
		FETCH_ASKING,
		FETCH_CHECKING, /* The job owns `want` and `transfer`. */
		FETCH_CONFIRMING,
	} state;
	struct fetch_item *want; /* NULL: idle */
	struct asked asked;
	struct transfer transfer;
	struct block_range_trust trust;
	struct background_job *chore;
	struct witnesses witnesses;
	/* A correct excerpt that is insufficient for receipts. It is used if no
	 * better excerpt arrives. */
	struct {
		struct block_range excerpt;
		bool confirmed;
		struct public_key source;
		uint64_t until_ms; /* 0: there is none */
	} fallback;
};

/* Looks for transactions, for one id at a time. */
struct search {
	enum search_state {
		SEARCH_CHOOSING,
		SEARCH_ASKING,
		SEARCH_PROVING
	} state;
	struct fetch_item *want; /* NULL: idle */
	struct asked asked;
	struct transfer transfer;
	struct archive_places claimed; /* by that peer, and not proven yet */
	uint64_t weight;   /* of validators that have searched all heights */
	uint64_t until_ms; /* 0: no peer has searched them all yet */
};

struct archive {
	struct node *node;
	ev_timer timer;
	uint64_t opened_ms;
	struct fetch_item *wants; /* oldest first */
	struct fetch fetch;
	struct search search;
	struct {
		struct public_key key;
		uint64_t until_ms;
	} shunned[PEERS_SHUNNED];
	uint32_t shunned_next;
	struct order *orders;	       /* of peers, oldest first */
	struct background_job *making; /* the document of one of them */
	struct outcome_list outcomes;  /* last read; owned by that job */
};

/* --- archive.c --- */

/* Schedule all pending work for the next event-loop iteration. */
void archive_stir(struct archive *a);

/* --- fetch_queue.c --- */

/* Return the request's `result`, and queue the request if it is new. Sets *out
 * on ERR_OK. */
enum err fetch_queue_get(struct archive *a, const struct fetch_item **out,
			 const struct archive_question *q,
			 struct err_text *text) MUST_USE;
/* The oldest pending search (if `places`) or fetch, or NULL. */
struct fetch_item *fetch_queue_next(const struct archive *a, bool places);
/* Complete the request, set *w to NULL and wake the waiting callers. */
void fetch_queue_end(struct archive *a, struct fetch_item **w, enum err result);
void fetch_queue_expire(struct archive *a);
void fetch_queue_free(struct archive *a);

/* --- sources.c --- */

/* Add the best peer for the request to `asked`. ERR_NOT_FOUND; ERR_BUSY while
 * links are still coming up. */
enum err sources_next(struct archive *a, struct public_key *out,
		      struct asked *asked,
		      const struct archive_question *q) MUST_USE;
/* The height to request from this peer. A search also uses a peer whose blocks
 * end below the requested height, such as a stranded archive node. */
uint64_t sources_height_for(const struct archive *a,
			    const struct public_key *peer,
			    const struct archive_question *q);
/* Give the peer the lowest priority for some minutes. */
void sources_shun(struct archive *a, const struct public_key *peer);
bool sources_is_shunned(const struct archive *a, const struct public_key *peer);
void sources_blame(struct archive *a, const struct public_key *peer,
		   uint64_t height, const char *what);
bool sources_holds(const struct archive *a, const struct public_key *peer,
		   uint64_t first, uint64_t last);
/* The next height worth requesting if no peer supplied `height`, or
 * UINT64_MAX. */
uint64_t sources_next_height(const struct archive *a, uint64_t height);
/* Append to `text` the peers that might have `height`. */
void sources_suggest(const struct archive *a, struct err_text *text,
		     uint64_t height);

/* --- transfer.c --- */

void transfer_send(struct archive *a, const struct public_key *peer,
		   const struct archive_question *q, uint32_t offset);
/* Start a transfer from the next peer. Errors of sources_next(). Unless
 * `until_ms` is 0, it is the deadline for the first piece. */
enum err transfer_begin(struct archive *a, struct transfer *t,
			struct asked *asked, const struct archive_question *q,
			uint64_t until_ms) MUST_USE;
void transfer_take(struct archive *a, struct transfer *t,
		   const struct public_key *peer,
		   const struct archive_message *m);
/* Returns ERR_OK when complete, ERR_BUSY while in progress, and ERR_NOT_FOUND
 * if the peer does not supply the data. */
enum err transfer_look(struct archive *a, struct transfer *t) MUST_USE;
void transfer_end(struct transfer *t);

/* --- witnesses.c --- */

void witnesses_begin(struct archive *a, struct witnesses *w,
		     const struct block_range *x,
		     const struct public_key *source);
void witnesses_take(struct witnesses *w, const struct public_key *peer,
		    const struct archive_message *m);
/* Returns ERR_OK if a correct validator has the same data, ERR_CHECK_FAILED if
 * a correct validator has different data, ERR_NOT_FOUND if too few responded,
 * and ERR_BUSY while in progress. */
enum err witnesses_look(struct archive *a, struct witnesses *w) MUST_USE;

/* --- fetch.c, search.c, server.c: go on as far as possible now --- */

void fetch_look(struct archive *a);
void search_look(struct archive *a);
void archive_server_look(struct archive *a);
void archive_server_free(struct archive *a);

#endif
