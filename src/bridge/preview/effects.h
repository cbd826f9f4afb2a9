/* What a call to our contracts changes on the chain, so that it can be looked
 * at: before and after, in a simulation and at finality. Others have no effect
 * that this program knows of. */
#ifndef BCAI_BRIDGE_PREVIEW_EFFECTS_H
#define BCAI_BRIDGE_PREVIEW_EFFECTS_H

#include "governance/bridge/mainchain.h"
#include "governance/payload.h"

#include <jansson.h>

enum effect_kind {
	EFFECT_COINS,	  /* that an address holds */
	EFFECT_TOKENS,	  /* the same, of a token */
	EFFECT_PARAMETER, /* a value by its key */
	EFFECT_PAUSED,
	EFFECT_CODE, /* the implementation behind a proxy */
};

struct effect {
	enum effect_kind kind;
	struct evm_address at;	/* token, parameters or proxy */
	struct evm_address who; /* the holder */
	struct hash key;	/* of a parameter */
	bool is_stake;		/* the token is the network's: 18 decimals */
	struct u256 expected;	/* what is gained of coins and tokens; else the
				   new value */
};

/* Those of a chain batch that are known; what several calls do to the same
 * thing is one effect. */
uint32_t effects_of(struct effect out[LIMIT_EXECUTED_ACTIONS],
		    const struct chain_call *calls, uint32_t count,
		    const struct chain_contracts *ours);
/* The balances that pay for these calls; `expected` is void. `holder` is the
 * treasury, or the Safe whose module it is. */
uint32_t effects_on_treasury(struct effect out[LIMIT_EXECUTED_ACTIONS],
			     const struct chain_call *calls, uint32_t count,
			     const struct chain_contracts *ours,
			     const struct evm_address *holder);

/* [method, params] that ask how it stands after a block, NULL: the latest; and
 * what the answer says. */
json_t *effect_question(const struct effect *e, const uint64_t *block);
bool effect_read(struct u256 *out, const json_t *answer);

/* The same as a call inside eth_simulateV1, {to, input, gas}; NULL for code,
 * which no call tells. Coins are told by a few bytes of code at an address that
 * a simulation puts them to. */
#define EFFECT_PROBE_ADDRESS "0x00000000000000000000000000000000000ba1a0"
#define EFFECT_PROBE_CODE    "0x6000353160005260206000f3"
json_t *effect_call(const struct effect *e);

/* What the logs of a transaction say of it, in the sense of `expected`. False,
 * and *value as it was, when they say nothing. */
bool effect_in_logs(struct u256 *value, const struct effect *e,
		    const json_t *logs, const struct chain_contracts *ours);

/* The stake that left this vault by them, in micro-tokens. */
uint64_t effects_released(const json_t *logs, const struct evm_address *vault);
/* The digest of what this gateway settled under that nonce; false: none of them
 * names it. */
bool effects_settled(struct hash *digest, const json_t *logs,
		     const struct evm_address *gateway, uint64_t nonce);

/* Is it as the call says, when nothing else touched it between the two? */
bool effect_is_expected(const struct effect *e, const struct u256 *before,
			const struct u256 *after);

/* "coins of 0x…", and a value of it. */
#define EFFECT_WORDS_BYTES 160
void effect_words(char out[EFFECT_WORDS_BYTES], const struct effect *e);
void effect_value_words(char out[EFFECT_WORDS_BYTES], const struct effect *e,
			const struct u256 *value);
/* A change of action.simulate: these words, and the values behind them. */
json_t *effect_change(const struct effect *e, const struct u256 *before,
		      const struct u256 *after);

#endif
