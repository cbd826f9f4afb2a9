#include "cli/power/token_probe.h"

#include "admin/json/json.h"
#include "base/clock.h"
#include "chain/abi.h"
#include "chain/token_votes.h"
#include "chain/values.h"
#include "cli/core/render.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The decimal places of voting power, if the token and its supply allow. */
#define POWER_PLACES 6U
/* The unit leaves room for the supply to grow by this factor. */
#define SUPPLY_HEADROOM 4U
/* Beyond any block number, and before any timestamp, of the present. */
#define BLOCKS_AHEAD 1000000U

#define CLOCK_ATTEMPTS 4U
#define CLOCK_PAUSE_MS 150U

struct probe {
	struct chain_client *client;
	struct power_token *token;
	struct token_header head;
	uint64_t clock; /* its value in the head */
	bool has_clock;
	bool is_supply_stated;
	struct err_text *text;
};

/* Contracts from before the REVERT instruction fail with an invalid instruction
 * or jump. */
static bool has_thrown(enum err e, const struct err_text *text)
{
	return e == ERR_CHAIN_REVERTED ||
	       (e == ERR_CHAIN_REFUSED && strcasestr(text->text, "invalid") &&
		(strcasestr(text->text, "opcode") ||
		 strcasestr(text->text, "jump")));
}

enum err token_read(struct u256 *out, struct chain_client *client,
		    json_t *request, struct err_text *text)
{
	json_t *result = NULL;
	enum err e = chain_client_read(client, &result, request, text);

	*out = (struct u256){{0}};
	if (has_thrown(e, text) || (!e && !token_amount(out, result)))
		e = err_set(text, ERR_CHAIN_CONTRACTS,
			    "a call to the token returned no amount");
	json_decref(result);
	return e;
}

enum err token_open_chain(struct chain_client **out, struct cli *cli,
			  const struct power_token *token,
			  struct err_text *text)
{
	json_t *chain = cli_params_number("chain", token->chain);
	const enum err e = chain_client_open_known(out, cli, chain, text);

	json_decref(chain);
	return e;
}

static enum err refuse(const struct probe *p, const char *reason)
{
	char address[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(address, &p->token->address);
	return err_set(p->text, ERR_CHECK_FAILED, "%s on chain %" PRIu64 " %s",
		       address, p->token->chain, reason);
}

/* A function that the token may lack. *out is then zero. */
static enum err read_optional(const struct probe *p, struct u256 *out,
			      bool *exists, json_t *request)
{
	const enum err e = token_read(out, p->client, request, p->text);

	*exists = !e;
	return e == ERR_CHAIN_CONTRACTS ? ERR_OK : e;
}

static uint64_t number_of(const struct u256 *value)
{
	struct hash word;

	memcpy(word.b, value->b, HASH_BYTES);
	return abi_word_number(&word);
}

enum err token_read_total(struct u256 *out, bool *is_stated,
			  struct chain_client *client,
			  const struct evm_address *token,
			  const uint64_t *block, struct err_text *text)
{
	struct u256 supported;
	enum err e = token_read(out, client, token_request_total(token, block),
				text);

	*is_stated = false;
	if (e != ERR_CHAIN_CONTRACTS)
		return e;
	e = token_read(&supported, client,
		       token_request_collection(token, block), text);
	*is_stated = !e && number_of(&supported) == 1;
	return e || *is_stated ? e
			       : err_set(text, ERR_CHAIN_CONTRACTS,
					 "the token returned no supply");
}

static enum err read_head(struct probe *p)
{
	json_t *header = NULL;
	struct hash code = {{0}};
	enum err e =
		chain_client_ask(p->client, &header, "eth_getBlockByNumber",
				 json_pack("[sb]", "latest", false), p->text);

	if (!e && !token_header(&p->head, header))
		e = err_set(p->text, ERR_CHAIN_ANSWER,
			    "the endpoint returned no latest block");
	json_decref(header);
	if (!e)
		e = chain_client_code_hash(p->client, &code, &p->token->address,
					   p->text);
	if (!e && hash_is_zero(&code))
		return refuse(p, "is not a contract; check the address and "
				 "the endpoint's chain");
	return e;
}

/* A token without clock() counts in Solidity's block.number (ERC-6372). */
static enum err read_clock(struct probe *p)
{
	const struct token_header *head = &p->head;
	struct u256 value;
	const enum err e = read_optional(
		p, &value, &p->has_clock,
		token_request_clock(&p->token->address, &head->number));

	if (e)
		return e;
	p->clock = head->l1_number ? head->l1_number : head->number;
	if (p->has_clock)
		p->clock = number_of(&value);
	if (head->l1_number && p->clock == head->l1_number)
		p->token->clock = TOKEN_CLOCK_L1_BLOCK;
	else if (p->clock == head->number)
		p->token->clock = TOKEN_CLOCK_BLOCK;
	else if (p->clock == head->time_s)
		p->token->clock = TOKEN_CLOCK_TIMESTAMP;
	else
		return refuse(p, "has a clock() that is neither the block "
				 "number nor the timestamp");
	return ERR_OK;
}

static enum err has_votes(const struct probe *p, bool *has,
			  enum token_source source, uint64_t timepoint)
{
	const struct power_token token = {.source = source,
					  .address = p->token->address};
	struct u256 unused;

	return read_optional(
		p, &unused, has,
		token_request_votes(&token, &token.address, timepoint));
}

/* The votes of a vote escrow are not its balances, so it is never read as a
 * plain token without being chosen. */
static enum err check_without_votes(const struct probe *p, bool has_past)
{
	struct u256 unused;
	bool counts_seconds = false;
	const enum err e = read_optional(
		p, &unused, &counts_seconds,
		token_request_supply(&p->token->address, p->head.time_s - 1));

	if (!e && counts_seconds && !p->has_clock)
		return refuse(p, "counts its votes in seconds, but has no "
				 "clock(), so it does not follow ERC-5805");
	if (!e && has_past)
		return refuse(
			p, "lacks getPastTotalSupply, which the quorum needs");
	return e;
}

static enum err read_source(struct probe *p, struct u256 *past_supply)
{
	const uint64_t past = p->clock > 0 ? p->clock - 1 : 0;
	bool has_past = false;
	bool has_supply = false;
	bool has_prior = false;
	enum err e = has_votes(p, &has_past, TOKEN_SOURCE_ERC5805, past);

	if (!e && has_past)
		e = read_optional(
			p, past_supply, &has_supply,
			token_request_supply(&p->token->address, past));
	if (!e && !has_supply)
		e = has_votes(p, &has_prior, TOKEN_SOURCE_COMPOUND, past);
	p->token->source =
		has_supply ? TOKEN_SOURCE_ERC5805 : TOKEN_SOURCE_COMPOUND;
	if (e || has_supply || has_prior)
		return e;
	p->token->source = TOKEN_SOURCE_BALANCES;
	return check_without_votes(p, has_past);
}

/* A token that counts in seconds, but has no clock(), would report no votes for
 * any block number. It also accepts future block numbers. */
static enum err check_assumed_clock(const struct probe *p)
{
	bool is_accepted = false;
	const enum err e = has_votes(p, &is_accepted, p->token->source,
				     p->clock + BLOCKS_AHEAD);

	if (e || !is_accepted)
		return e;
	return refuse(p, "has no clock() and reports votes for future blocks, "
			 "so its clock is unknown");
}

static enum err check_balances(struct probe *p)
{
	const struct evm_address *token = &p->token->address;
	struct u256 unused;
	bool exists = false;
	enum err e = read_optional(
		p, &unused, &exists,
		view_request_about(token, "balanceOf(address)", token, NULL));

	p->token->clock = TOKEN_CLOCK_BLOCK;
	if (!e && !exists)
		return refuse(p, "has no balanceOf(address), so it is neither "
				 "an ERC-20 nor an ERC-721 token");
	if (!e)
		e = token_read_total(&unused, &p->is_supply_stated, p->client,
				     token, NULL, p->text);
	if (e == ERR_CHAIN_CONTRACTS)
		return refuse(p, "lacks totalSupply(), which the quorum needs");
	return e;
}

static bool is_symbol(struct bytes text)
{
	for (size_t i = 0; i < text.size; i++) {
		if (text.data[i] <= ' ' || text.data[i] > '~' ||
		    strchr("\"\\", text.data[i]))
			return false;
	}
	return text.size > 0 && text.size <= TOKEN_SYMBOL_BYTES;
}

/* The symbol is optional in ERC-20. */
static enum err read_symbol(const struct probe *p)
{
	json_t *result = NULL;
	struct bytes data;
	const enum err e = chain_client_read(
		p->client, &result,
		view_request(&p->token->address, "symbol()", NULL), p->text);

	snprintf(p->token->symbol, sizeof(p->token->symbol), "tokens");
	if (!e && json_read_bytes(&data, result)) {
		struct reader r;

		reader_init(&r, data.data, data.size);

		const struct bytes symbol = abi_read_bytes(&r);

		if (!r.bad && is_symbol(symbol))
			snprintf(p->token->symbol, sizeof(p->token->symbol),
				 "%.*s", (int)symbol.size,
				 (const char *)symbol.data);
		free((void *)data.data);
	}
	json_decref(result);
	return has_thrown(e, p->text) ? ERR_OK : e;
}

/* An ERC-721 token with votes has neither decimals() nor totalSupply(). */
static enum err read_amounts(const struct probe *p, struct u256 *supply)
{
	const struct evm_address *token = &p->token->address;
	struct u256 decimals;
	struct u256 now;
	bool exists;
	enum err e = read_optional(p, &decimals, &exists,
				   view_request(token, "decimals()", NULL));

	if (!e)
		e = read_optional(p, &now, &exists,
				  token_request_total(token, NULL));
	if (e)
		return e;
	if (number_of(&decimals) > TOKEN_DECIMALS_MAX)
		return refuse(p, "has more than 36 decimals");
	p->token->decimals = (uint8_t)number_of(&decimals);
	if (memcmp(now.b, supply->b, U256_BYTES) > 0)
		*supply = now;
	return ERR_OK;
}

static enum err choose_unit(const struct probe *p, struct token_facts *facts)
{
	struct power_token *token = p->token;

	token->unit_exponent =
		token->decimals > POWER_PLACES
			? (uint8_t)(token->decimals - POWER_PLACES)
			: 0;
	while (!power_from_votes(&facts->base, token, &facts->supply) ||
	       facts->base > LIMIT_STAKE_TOTAL / SUPPLY_HEADROOM) {
		if (token->unit_exponent++ == token->decimals)
			return refuse(p, "has a supply of more than 10^16 "
					 "tokens");
	}
	return facts->base ? ERR_OK : refuse(p, "has no supply yet");
}

/* An endpoint that is building a block may run a call with that block's number
 * and time, so one mismatch does not disqualify the token. */
static enum err read_head_and_clock(struct probe *p)
{
	for (unsigned attempt = 1;; attempt++) {
		enum err e = read_head(p);

		if (e)
			return e;
		e = read_clock(p);
		if (e != ERR_CHECK_FAILED || attempt == CLOCK_ATTEMPTS)
			return e;
		clock_sleep_ms(CLOCK_PAUSE_MS);
	}
}

static enum err inspect(struct probe *p, struct u256 *supply)
{
	const bool wants_balances = p->token->source == TOKEN_SOURCE_BALANCES;
	enum err e = wants_balances ? read_head(p) : read_head_and_clock(p);

	if (!e && !wants_balances)
		e = read_source(p, supply);
	if (!e && p->token->source == TOKEN_SOURCE_BALANCES)
		e = check_balances(p);
	else if (!e && !p->has_clock)
		e = check_assumed_clock(p);
	return e ? e : read_amounts(p, supply);
}

static enum err take_stated_supply(const struct probe *p,
				   struct token_facts *facts,
				   const char *stated)
{
	uint64_t count = 0;

	if (!p->is_supply_stated)
		return stated && strcmp(stated, "0") != 0 &&
				       p->token->source == TOKEN_SOURCE_BALANCES
			       ? refuse(p,
					"reports its supply; omit power.supply")
			       : ERR_OK;
	if (p->token->decimals > 0)
		return refuse(p, "has decimals but lacks totalSupply(), which "
				 "the quorum needs");
	if (!stated || !parse_u64(stated, &count) || count == 0)
		return refuse(p, "lacks totalSupply(), which the quorum needs; "
				 "give the number of its tokens in digits, as "
				 "in --param power.supply=500");

	const struct hash word = abi_number_word(count);

	memcpy(facts->supply.b, word.b, U256_BYTES);
	return ERR_OK;
}

enum err token_probe(struct token_facts *out, struct chain_client *client,
		     const struct evm_address *address, bool wants_balances,
		     const char *stated_supply, struct err_text *text)
{
	struct probe p = {.client = client, .token = &out->token, .text = text};

	*out = (struct token_facts){.token = {.chain = chain_client_id(client),
					      .address = *address}};
	if (wants_balances)
		out->token.source = TOKEN_SOURCE_BALANCES;

	enum err e = inspect(&p, &out->supply);

	if (!e)
		e = take_stated_supply(&p, out, stated_supply);
	if (!e)
		e = read_symbol(&p);
	return e ? e : choose_unit(&p, out);
}

enum err token_probe_compare(struct token_facts *out,
			     struct chain_client *client,
			     const struct power_token *token,
			     struct err_text *text)
{
	struct power_token found = *token;
	struct probe p = {.client = client, .token = &found, .text = text};

	*out = (struct token_facts){.token = *token};

	const enum err e = inspect(&p, &out->supply);

	if (e)
		return e;
	if (found.source != token->source || found.clock != token->clock ||
	    found.decimals != token->decimals)
		return err_set(text, ERR_CHECK_FAILED,
			       "the token is %s with the clock %s and %u "
			       "decimals, but the genesis has %s, %s and %u",
			       token_source_name(found.source),
			       token_clock_name(found.clock), found.decimals,
			       token_source_name(token->source),
			       token_clock_name(token->clock), token->decimals);
	out->scale = power_from_supply(&out->base, token, &out->supply);
	return ERR_OK;
}
