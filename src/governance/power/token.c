#include "governance/power/token.h"

#include <stdio.h>
#include <string.h>

#define ADDRESS_OFFSET (PUBLIC_KEY_BYTES - EVM_ADDRESS_BYTES)

const char *token_source_name(uint32_t source)
{
	if (source == TOKEN_SOURCE_ERC5805)
		return "erc5805";
	if (source == TOKEN_SOURCE_BALANCES)
		return "balances";
	return source == TOKEN_SOURCE_COMPOUND ? "compound" : NULL;
}

const char *token_clock_name(uint32_t clock)
{
	static const char *const NAMES[] = {
		[TOKEN_CLOCK_BLOCK] = "block",
		[TOKEN_CLOCK_TIMESTAMP] = "timestamp",
		[TOKEN_CLOCK_L1_BLOCK] = "l1-block",
	};

	return clock <= TOKEN_CLOCK_L1_BLOCK ? NAMES[clock] : NULL;
}

static uint32_t find_name(const char *(*name_of)(uint32_t), const char *name)
{
	for (uint32_t i = 1; name_of(i); i++)
		if (strcmp(name_of(i), name) == 0)
			return i;
	return 0;
}

enum token_source token_source_parse(const char *name)
{
	return (enum token_source)find_name(token_source_name, name);
}

enum token_clock token_clock_parse(const char *name)
{
	return (enum token_clock)find_name(token_clock_name, name);
}

static bool is_symbol(const char *symbol)
{
	for (const char *c = symbol; *c; c++)
		if (*c <= ' ' || *c > '~' || *c == '"' || *c == '\\')
			return false;
	return *symbol != '\0';
}

enum err power_token_check(const struct power_token *token,
			   struct err_text *text)
{
	if (!token_source_name(token->source) ||
	    !token_clock_name(token->clock))
		return err_set(text, ERR_GENESIS,
			       "token: unknown source or clock");
	if (token->source == TOKEN_SOURCE_BALANCES &&
	    token->clock != TOKEN_CLOCK_BLOCK)
		return err_set(text, ERR_GENESIS,
			       "token: balances need the clock \"block\"");
	if (token->chain == 0 || evm_address_is_zero(&token->address))
		return err_set(text, ERR_GENESIS,
			       "token: the chain ID and the address must not "
			       "be zero");
	if (token->decimals > TOKEN_DECIMALS_MAX ||
	    token->unit_exponent > token->decimals)
		return err_set(text, ERR_GENESIS,
			       "token: decimals must be at most %u, and "
			       "unit_exponent at most decimals",
			       TOKEN_DECIMALS_MAX);
	if (!is_symbol(token->symbol))
		return err_set(text, ERR_GENESIS,
			       "token: the symbol must be 1 to %u printable "
			       "ASCII characters, without spaces, quotes or "
			       "backslashes",
			       TOKEN_SYMBOL_BYTES);
	return ERR_OK;
}

void power_token_write(struct writer *w, const struct power_token *token)
{
	write_u8(w, (uint8_t)token->source);
	write_u8(w, (uint8_t)token->clock);
	write_u64(w, token->chain);
	write_bytes(w, token->address.b, EVM_ADDRESS_BYTES);
	write_u8(w, token->decimals);
	write_u8(w, token->unit_exponent);
	write_u8(w, (uint8_t)strlen(token->symbol));
	write_bytes(w, token->symbol, strlen(token->symbol));
}

void power_token_read(struct reader *r, struct power_token *out)
{
	memset(out, 0, sizeof(*out));
	out->source = (enum token_source)read_u8(r);
	out->clock = (enum token_clock)read_u8(r);
	out->chain = read_u64(r);
	read_copy(r, out->address.b, EVM_ADDRESS_BYTES);
	out->decimals = read_u8(r);
	out->unit_exponent = read_u8(r);

	const size_t size = read_u8(r);

	if (size <= TOKEN_SYMBOL_BYTES)
		read_copy(r, out->symbol, size);
	r->bad |= strlen(out->symbol) != size;
}

bool power_from_votes(uint64_t *out, const struct power_token *token,
		      const struct u256 *votes)
{
	char digits[U256_TEXT_BYTES];
	uint64_t power = 0;

	u256_format(digits, votes);

	const size_t count = strlen(digits);

	for (size_t i = 0; i + token->unit_exponent < count; i++) {
		power = power * 10 + (uint64_t)(digits[i] - '0');
		if (power > LIMIT_STAKE_TOTAL)
			return false;
	}
	*out = power;
	return true;
}

struct power_token power_token_scaled(const struct power_token *token,
				      uint8_t scale)
{
	struct power_token scaled = *token;

	scaled.unit_exponent = (uint8_t)(token->unit_exponent + scale);
	return scaled;
}

uint8_t power_from_supply(uint64_t *out, const struct power_token *token,
			  const struct u256 *supply)
{
	struct power_token scaled = *token;

	while (!power_from_votes(out, &scaled, supply))
		scaled.unit_exponent++;
	return (uint8_t)(scaled.unit_exponent - token->unit_exponent);
}

const char *power_text(char out[POWER_TEXT_BYTES],
		       const struct power_token *token, uint64_t power)
{
	char digits[U256_TEXT_BYTES], amount[U256_DECIMAL_BYTES];
	struct u256 votes = {{0}};

	snprintf(digits, sizeof(digits), "%llue%u", (unsigned long long)power,
		 token->unit_exponent);
	(void)u256_parse_amount(&votes, digits);
	u256_format_decimal(amount, &votes, token->decimals);
	snprintf(out, POWER_TEXT_BYTES, "%s %s", amount, token->symbol);
	return out;
}

/* ---- Parameters ---- */

static const size_t MUST_BE_ZERO[] = {
	PARAM_MEMBERS_EQUAL,
	PARAM_PROPOSAL_DEPOSIT,
	PARAM_REPUTATION_TECHNICAL_PROPOSAL,
};
#define ZERO_COUNT (sizeof(MUST_BE_ZERO) / sizeof(*MUST_BE_ZERO))

static size_t mechanism_index(size_t type)
{
	return PARAM_GLOBALS + type * PARAM_TYPES + PARAM_TYPE_MECHANISM;
}

void power_params_require(struct governance_params *p)
{
	p->value[PARAM_POWER_TOKEN] = 1;
	for (size_t i = 0; i < ZERO_COUNT; i++)
		p->value[MUST_BE_ZERO[i]] = 0;
	for (size_t type = 0; type < PROPOSAL_TYPES; type++)
		p->value[mechanism_index(type)] = MECHANISM_TOKEN;
}

enum err power_params_check(const struct governance_params *p,
			    struct err_text *text)
{
	struct governance_params required = *p;
	struct governance_param_info info;

	if (!p->value[PARAM_POWER_TOKEN])
		return ERR_OK;
	power_params_require(&required);
	for (size_t i = 0; i < PARAM_COUNT; i++) {
		if (p->value[i] == required.value[i])
			continue;
		governance_param_info(&info, i);
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "%s must be %u, because voting power comes "
			       "from a token",
			       info.name, (unsigned)required.value[i]);
	}
	return ERR_OK;
}

enum err power_supply_check(const struct power_token *token, uint64_t supply,
			    struct err_text *text)
{
	if (token->source == TOKEN_SOURCE_COMPOUND && supply == 0)
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "power.supply must be set, because a compound "
			       "token has no getPastTotalSupply");
	if (token->source != TOKEN_SOURCE_COMPOUND && supply > 0)
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "power.supply applies only to a compound token, "
			       "or to a collection that was founded with it");
	return ERR_OK;
}

/* ---- Account keys ---- */

void holder_account_key(struct public_key *out,
			const struct evm_address *address)
{
	memset(out->b, 0, ADDRESS_OFFSET);
	memcpy(out->b + ADDRESS_OFFSET, address->b, EVM_ADDRESS_BYTES);
}

bool holder_account_address(struct evm_address *out,
			    const struct public_key *key)
{
	static const uint8_t ZEROS[ADDRESS_OFFSET];

	if (memcmp(key->b, ZEROS, ADDRESS_OFFSET) != 0)
		return false;
	if (out)
		memcpy(out->b, key->b + ADDRESS_OFFSET, EVM_ADDRESS_BYTES);
	return true;
}
