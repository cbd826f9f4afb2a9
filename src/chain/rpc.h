/* JSON-RPC to the end points of one EVM chain, inside the caller's loop.
 *
 * Several end points: the first that works is used; one that fails, hangs,
 * answers nonsense or is on another chain is left alone for a while and the
 * question goes to the next. Where no other is ready, a refusal for the rate is
 * waited out and a 503 is tried again. Batches go in as many requests as an end
 * point needs. It proves its chain with eth_chainId on each new connection,
 * after each failure, every five minutes and for what spends money; no answer
 * counts before that. Answers are bounded. Credentials in a URL appear in no
 * message.
 *
 * An endpoint that returns an error other than a revert, or null for a
 * transaction, receipt or numbered block, stays in use. That request alone is
 * repeated at the other endpoints, and the most complete response is
 * delivered. A signed transaction is repeated unchanged, so it can take effect
 * only once; "already known" and "nonce too low" end its search. */
#ifndef BCAI_CHAIN_RPC_H
#define BCAI_CHAIN_RPC_H

#include "base/error.h"

#include <ev.h>
#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#define CHAIN_URLS 8

struct chain_rpc;

struct chain_rpc_config {
	uint64_t chain; /* EIP-155 id that every end point must have */
	const char *url[CHAIN_URLS]; /* Copied. */
	unsigned url_count;
	uint32_t timeout_ms;	/* of one request; 0: 10 s */
	uint64_t calls_per_day; /* for chain_rpc_pace(); 0: no budget */
};

struct chain_rpc *chain_rpc_new(struct ev_loop *loop,
				const struct chain_rpc_config *config);
uint64_t chain_rpc_chain(const struct chain_rpc *rpc);
/* The number of endpoints. */
unsigned chain_rpc_count(const struct chain_rpc *rpc);
/* A demoted endpoint is used only while all others fail to respond. */
void chain_rpc_demote(struct chain_rpc *rpc, unsigned index, bool demoted);
/* Questions under way are answered with ERR_SHUTTING_DOWN. Free and null. Not
 * from within an answer. */
void chain_rpc_free(struct chain_rpc **rpc);

/* `result` is lent for the call; NULL when `e` is not ERR_OK:
 *
 * ERR_CHAIN_UNREACHABLE  no end point answered, or its quota is used up
 * ERR_CHAIN_WRONG_ID     those that answered are on another chain
 * ERR_CHAIN_ANSWER       an answer that is none, or too long
 * ERR_CHAIN_REVERTED     the call reverts; `data` (may be NULL) is its
 *                        revert data as "0x…"
 * ERR_CHAIN_REFUSED      any other error of the chain; `text` has its words */
typedef void chain_rpc_done(void *context, enum err e, const json_t *result,
			    const char *data, const struct err_text *text);

/* Takes `params`, an array. `done` is called once, never from within. */
void chain_rpc_call(struct chain_rpc *rpc, const char *method, json_t *params,
		    chain_rpc_done *done, void *context);
/* Several questions at once, `[[method, params], ...]`; taken. One end point
 * answers them all: `result` is the array of their results, and the first
 * error is that of the whole. It may take several requests, in order, so
 * "latest" need not be the same block for all. */
void chain_rpc_batch(struct chain_rpc *rpc, json_t *questions,
		     chain_rpc_done *done, void *context);
/* The same, but an error spoils one answer: its place in `result` holds a
 * marker, an object. `e` is neither ERR_CHAIN_REVERTED nor ERR_CHAIN_REFUSED.
 */
void chain_rpc_each(struct chain_rpc *rpc, json_t *questions,
		    chain_rpc_done *done, void *context);
/* Like chain_rpc_each, for polling transactions that are probably not mined: a
 * null result is not a reason to try another endpoint. */
void chain_rpc_poll(struct chain_rpc *rpc, json_t *questions,
		    chain_rpc_done *done, void *context);
/* Like chain_rpc_each, but only at the endpoint `index`. The response does not
 * change `reachable` or `in_use` of the status. */
void chain_rpc_each_at(struct chain_rpc *rpc, unsigned index, json_t *questions,
		       chain_rpc_done *done, void *context);
/* ERR_CHAIN_REVERTED or ERR_CHAIN_REFUSED for a marker, ERR_OK for a result,
 * ERR_CHAIN_ANSWER for NULL. `text` may be NULL. */
enum err chain_result_error(const json_t *item, struct err_text *text);
/* A marker's revert data as "0x…", lent by it; or NULL. */
const char *chain_result_data(const json_t *item);
/* The next answer of each end point counts only with a fresh chain id. */
void chain_rpc_doubt(struct chain_rpc *rpc);
/* What was asked with this context is not answered any more. */
void chain_rpc_forget(struct chain_rpc *rpc, const void *context);

/* The interval of a routine look, stretched up to an hour so that a day stays
 * within the budget; ask anew for each look. No question is ever refused for
 * the budget. */
uint64_t chain_rpc_pace(const struct chain_rpc *rpc, uint64_t interval_ms);

struct chain_rpc_status {
	bool reachable;		 /* the last question was answered */
	bool wrong_id;		 /* an end point is on another chain */
	uint64_t seen_id;	 /* which */
	unsigned in_use;	 /* index of the end point */
	uint64_t answered_ms;	 /* monotonic */
	struct err_text problem; /* the last one; without credentials */
	uint64_t calls;		 /* in the last 24 hours of this run */
	uint64_t calls_per_day;	 /* at the rate of the last hour */
	bool over_budget;	 /* `calls` is above it */
	/* An endpoint failed during the last delivered request, and may have
	 * acted on it whatever the response says. */
	bool unconfirmed;
	/* The calls of that request, with all repetitions and checks. */
	unsigned request_calls;
	/* Of the end point in use: */
	unsigned batch_max; /* 0: no limit is known; 1: single calls */
	bool splits;	    /* a batch has taken several requests */
};
void chain_rpc_status(const struct chain_rpc *rpc,
		      struct chain_rpc_status *out);
/* A URL without user, password, path and query, for people; `(no URL)` for
 * what is none. */
void chain_url_redact(char *out, size_t size, const char *url);

#endif
