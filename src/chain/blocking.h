/* Questions to end points for callers that can wait: commands, and a join. */
#ifndef BCAI_CHAIN_BLOCKING_H
#define BCAI_CHAIN_BLOCKING_H

#include "chain/rpc.h"

struct chain_blocking {
	struct ev_loop *loop; /* that of `rpc`; nobody else runs it */
	struct chain_rpc *rpc;
	bool answered; /* ever */
};

/* Steals `params`; the caller owns `result`. `method` NULL: `params` are
 * questions for chain_rpc_each(). */
enum err chain_ask_once(struct chain_blocking *c, json_t **result,
			const char *method, json_t *params,
			struct err_text *text) MUST_USE;
/* The same, repeated for a few seconds when an end point that has answered
 * before cannot be reached. */
enum err chain_ask(struct chain_blocking *c, json_t **result,
		   const char *method, json_t *params,
		   struct err_text *text) MUST_USE;

#endif
