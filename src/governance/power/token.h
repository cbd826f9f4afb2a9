/* The token that gives voting power, as the genesis describes it. SPEC
 * token-power 2. */
#ifndef BCAI_GOVERNANCE_POWER_TOKEN_H
#define BCAI_GOVERNANCE_POWER_TOKEN_H

#include "base/u256.h"
#include "crypto/evm.h"
#include "crypto/sign.h"
#include "governance/params.h"

enum token_source {
	TOKEN_SOURCE_NONE = 0,	   /* the network uses stake or members */
	TOKEN_SOURCE_ERC5805 = 1,  /* getPastVotes */
	TOKEN_SOURCE_COMPOUND = 2, /* getPriorVotes */
	TOKEN_SOURCE_BALANCES = 3, /* balanceOf in old state */
};

enum token_clock {
	TOKEN_CLOCK_BLOCK = 1,
	TOKEN_CLOCK_TIMESTAMP = 2,
	TOKEN_CLOCK_L1_BLOCK = 3,
};

#define TOKEN_SYMBOL_BYTES    16U /* at most, without the NUL */
#define TOKEN_DECIMALS_MAX    36U
#define POWER_SCALE_MAX	      61U /* any 256-bit supply fits */
#define POWER_TOKEN_BYTES_MAX (33U + TOKEN_SYMBOL_BYTES)

struct power_token {
	enum token_source source;
	enum token_clock clock;
	uint64_t chain; /* EIP-155 */
	struct evm_address address;
	uint8_t decimals;
	uint8_t unit_exponent; /* power = floor(votes / 10^unit_exponent) */
	char symbol[TOKEN_SYMBOL_BYTES + 1];
};

/* "erc5805", "compound", "balances"; "block", "timestamp", "l1-block". NULL for
 * any other number. */
const char *token_source_name(uint32_t source);
const char *token_clock_name(uint32_t clock);
/* Return 0 for an unknown name. */
enum token_source token_source_parse(const char *name);
enum token_clock token_clock_parse(const char *name);

/* Returns ERR_GENESIS for an invalid field. */
enum err power_token_check(const struct power_token *token,
			   struct err_text *text) MUST_USE;
void power_token_write(struct writer *w, const struct power_token *token);
/* Does not call power_token_check. */
void power_token_read(struct reader *r, struct power_token *out);

/* Convert the token's base units to voting power. Returns false if the result
 * exceeds LIMIT_STAKE_TOTAL. */
bool power_from_votes(uint64_t *out, const struct power_token *token,
		      const struct u256 *votes);

/* The token with a unit of power that is 10^scale times as large. */
struct power_token power_token_scaled(const struct power_token *token,
				      uint8_t scale);
/* Convert a supply with the least scale at which it fits, and return that
 * scale. */
uint8_t power_from_supply(uint64_t *out, const struct power_token *token,
			  const struct u256 *supply);

/* Format voting power in whole tokens, as in "1.5 GOV". Returns `out`. */
#define POWER_TEXT_BYTES (U256_DECIMAL_BYTES + 1 + TOKEN_SYMBOL_BYTES)
const char *power_text(char out[POWER_TEXT_BYTES],
		       const struct power_token *token, uint64_t power);

/* Set power.token and the parameter values that it requires. */
void power_params_require(struct governance_params *p);
/* Returns ERR_PARAMETER_BOUNDS if a value contradicts power.token. */
enum err power_params_check(const struct governance_params *p,
			    struct err_text *text) MUST_USE;
/* Returns ERR_PARAMETER_BOUNDS if power.supply does not suit the source. */
enum err power_supply_check(const struct power_token *token, uint64_t supply,
			    struct err_text *text) MUST_USE;

/* The key of a holder's account: 12 zero bytes and the address. It identifies
 * the account permanently, and never signs. */
void holder_account_key(struct public_key *out,
			const struct evm_address *address);
/* Returns false if the key does not have that form. `out` may be NULL. */
bool holder_account_address(struct evm_address *out,
			    const struct public_key *key);

#endif
