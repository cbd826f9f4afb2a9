/* Synchronous JSON-RPC calls, for callers that can block: the command line and
 * a node that is joining. */
#ifndef BCAI_CHAIN_BLOCKING_H
#define BCAI_CHAIN_BLOCKING_H

#include "chain/rpc.h"

struct chain_blocking {
	struct ev_loop *loop; /* the loop of `rpc`; not run elsewhere */
	struct chain_rpc *rpc;
	bool answered; /* an endpoint has responded at least once */
};

/* Send one request and wait for the response. Takes ownership of `params`; the
 * caller owns `result`. If `method` is NULL, `params` is a list of calls for
 * chain_rpc_each(). */
enum err chain_ask_once(struct chain_blocking *c, json_t **result,
			const char *method, json_t *params,
			struct err_text *text) MUST_USE;
/* Like chain_ask_once(), but retries for a few seconds if an endpoint that has
 * responded before is unreachable. */
enum err chain_ask(struct chain_blocking *c, json_t **result,
		   const char *method, json_t *params,
		   struct err_text *text) MUST_USE;

#endif
