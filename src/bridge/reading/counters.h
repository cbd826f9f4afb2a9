/* Reader of the contracts' counters as of a finalised block.
 *
 * An RPC endpoint may keep only the state of recent blocks. The counters are
 * therefore read near the head, and used once that block is finalised with the
 * same hash. */
#ifndef BCAI_BRIDGE_READING_COUNTERS_H
#define BCAI_BRIDGE_READING_COUNTERS_H

#include "bridge/reading/contract_calls.h"
#include "bridge/reading/gateway_head.h"
#include "crypto/hash.h"

struct bridge_chain;
struct err_text;

/* The contracts as of one block. */
struct counter_reading {
	enum reading_state {
		READING_NONE,
		READING_ASKING,
		READING_TAKEN, /* its block is not final yet */
		READING_FINAL,
	} state;
	uint64_t since_ms; /* in that state */
	uint64_t block;
	struct hash hash;
	struct gateway_standing gateway;
	uint64_t total, deposits; /* of the vault */
	bool has_tokens;	  /* the token returned the vault's balance */
	uint64_t tokens;	  /* that balance, in micro-tokens */
	bool has_safety;
	struct gateway_safety safety;
	bool has_queued; /* see restored_awaits_delay() */
	uint64_t queued_nonce;
	struct hash queued; /* the gateway's digest for that nonce, or zeros */
	bool calm;	    /* the last one agreed with the state */
	struct failures failures;
};

/* The items settled as of a block, which later readings skip. */
struct bygone {
	uint64_t block;
	uint64_t nonce;	      /* chain batches below were settled */
	uint32_t withdrawals; /* the first so many were released or returned */
};

void reading_look(struct bridge_chain *c);
bool reading_problem(const struct bridge_chain *c, struct err_text *text);

#endif
