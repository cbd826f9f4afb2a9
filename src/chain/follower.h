/* Follows the logs of some contracts, at finality, in order, each once.
 *
 * Final is what the chain's `finalized` tag covers, or what is `depth` blocks
 * deep where a chain has no such tag. The cursor is the number and hash of the
 * last block that was handed out; when that hash changes all the same, the
 * follower goes back and hands out again what is there now, and says so.
 *
 * A look asks for the final block alone. When that has moved, logs are read in
 * one batch with the final block and the cursor's, so an end point that lags
 * cannot make it skip; README.md says what holds behind a balancer. What was
 * handed out before a crash but not yet in the cursor file comes again: whoever
 * takes logs must stand that. */
#ifndef BCAI_CHAIN_FOLLOWER_H
#define BCAI_CHAIN_FOLLOWER_H

#include "chain/logs.h"
#include "chain/rpc.h"

struct chain_follower_config {
	const struct evm_address *address; /* Copied. */
	unsigned address_count;		   /* at most 8 */
	uint64_t from;			   /* first block, without a cursor */
	uint32_t depth;			   /* 0: the finalized tag */
	uint32_t poll_ms;		   /* while an event is expected */
	uint32_t idle_ms;		   /* otherwise; 0: 12 times poll_ms */
	const char *cursor; /* a path, copied; durable before the next blocks.
			       NULL: none is kept */
	/* The follower must not be closed from within these. */
	void (*on_log)(void *context, const struct chain_log *log);
	/* All logs up to this final block were handed out. */
	void (*on_block)(void *context, uint64_t block);
	/* Final blocks have changed: what follows from this one on is told
	 * anew, unchanged ones included. */
	void (*on_reorg)(void *context, uint64_t block);
	void *context;
};

struct chain_follower;

enum err chain_follower_open(struct chain_follower **out, struct ev_loop *loop,
			     struct chain_rpc *rpc,
			     const struct chain_follower_config *config,
			     struct err_text *text) MUST_USE;
void chain_follower_close(struct chain_follower **f);

/* Whether the node waits for an event; at first it does not. Saying the same
 * again costs nothing. */
void chain_follower_expect(struct chain_follower *f, bool expected);

/* What keeps it from going on; ERR_OK and an empty text when nothing does. */
enum err chain_follower_problem(const struct chain_follower *f,
				struct err_text *text);
/* 0: nothing seen yet. The head is asked for at every tenth look, or at the
 * first after three minutes. */
uint64_t chain_follower_head(const struct chain_follower *f);
uint64_t chain_follower_final(const struct chain_follower *f);
/* Final blocks whose logs were not handed out yet. */
uint64_t chain_follower_lag(const struct chain_follower *f);

#endif
