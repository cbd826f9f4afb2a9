/* A mock EVM chain with a voting token and a contract wallet, which replaces
 * chain/http.h. It has a block every second. A request for logs fails the test,
 * and so does one for votes in old state. Endpoint N has the URL
 * http://N.invalid. */
#ifndef BCAI_TESTS_BRIDGE_TOKEN_CHAIN_H
#define BCAI_TESTS_BRIDGE_TOKEN_CHAIN_H

#include "governance/power/token.h"

#define MOCK_CHAIN_ID	    31337U
#define MOCK_ENDPOINTS	    4U
#define MOCK_HOLDERS	    400U
#define MOCK_SUPPLY	    1000000U /* whole tokens, with 6 decimals */
#define MOCK_SCREEN_WALLETS 30U
#define MOCK_FINALITY	    2U /* blocks */

enum endpoint_mode {
	ENDPOINT_WORKS,
	ENDPOINT_DOWN,
	ENDPOINT_WRONG_CHAIN,
	ENDPOINT_ERROR, /* these three apply to eth_call */
	ENDPOINT_REVERT,
	ENDPOINT_EMPTY,
	ENDPOINT_FORK,	   /* other hashes, and twice the amounts */
	ENDPOINT_STALLED,  /* an hour before the genesis */
	ENDPOINT_DOUBLES,  /* only twice the amounts */
	ENDPOINT_NO_STATE, /* calls for old blocks fail */
	ENDPOINT_ZEROS,	   /* or return zero */
};

struct token_chain {
	enum token_clock clock; /* the token's real one */
	bool is_compound;
	uint64_t supply;
	uint64_t minted; /* only in the latest state */
	/* The blocks below these numbers have no header, no state or a new
	 * hash. */
	uint64_t headers_from, state_from, replaced_below;
	uint64_t idle_ms;    /* it has no block after this time; 0: it runs */
	uint64_t lost_block; /* its header is not available; 0: none */
	enum endpoint_mode mode[MOCK_ENDPOINTS];
	unsigned calls[MOCK_ENDPOINTS];
	bool is_slow[MOCK_ENDPOINTS]; /* its responses wait */
	struct {
		struct evm_address address;
		uint64_t tokens;
	} holders[MOCK_HOLDERS];
	/* The endpoints at which this contract accepts any signature. */
	struct evm_address wallet;
	bool accepts[MOCK_ENDPOINTS];
	unsigned wallet_calls;
	bool refuses_code, refuses_screens;
	unsigned screens; /* calls without a recipient, also refused ones */
};

extern struct token_chain chain;

/* Respond to the pending requests. */
void token_chain_respond(void);

#endif
