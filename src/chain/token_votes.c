#include "chain/token_votes.h"

#include "base/arena.h"
#include "chain/abi.h"
#include "chain/answer.h"
#include "chain/rpc.h"
#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

#define IS_VALID_SIGNATURE "isValidSignature(bytes32,bytes)"

/* No contract can be deployed with this prefix (EIP-3541). */
#define DELEGATION_PREFIX	"\xef\x01\x00"
#define DELEGATION_PREFIX_BYTES 3U

#define SCREEN_GAS	      16000000U /* below the limit of EIP-7825 */
#define SCREEN_ARGUMENTS      4U
#define SCREEN_ITEM_BYTES     (EVM_ADDRESS_BYTES + 8U + 2U)
#define SCREEN_RESULT_BYTES   8U
#define SCREEN_HAS_POWER      (UINT64_C(1) << 56)
#define SCREEN_WALLET_REFUSES (UINT64_C(2) << 56)

static const char *votes_function(const struct power_token *token)
{
	if (token->source == TOKEN_SOURCE_BALANCES)
		return "balanceOf(address)";
	return token->source == TOKEN_SOURCE_COMPOUND
		       ? "getPriorVotes(address,uint256)"
		       : "getPastVotes(address,uint256)";
}

json_t *token_request_votes(const struct power_token *token,
			    const struct evm_address *holder,
			    uint64_t timepoint)
{
	const struct hash arguments[] = {abi_address_word(holder),
					 abi_number_word(timepoint)};

	if (token->source == TOKEN_SOURCE_BALANCES)
		return view_request_about(&token->address,
					  votes_function(token), holder,
					  &timepoint);
	return view_request_with(&token->address, votes_function(token),
				 arguments, 2, NULL);
}

json_t *token_request_total(const struct evm_address *token,
			    const uint64_t *block)
{
	return view_request(token, "totalSupply()", block);
}

json_t *token_request_base(const struct power_token *token, uint64_t block,
			   uint64_t timepoint)
{
	if (token->source == TOKEN_SOURCE_ERC5805)
		return token_request_supply(&token->address, timepoint);
	return token_request_total(
		&token->address,
		token->clock == TOKEN_CLOCK_BLOCK ? &timepoint : &block);
}

json_t *token_request_collection(const struct evm_address *token,
				 const uint64_t *block)
{
	static const struct hash ERC721 = {{0x80, 0xac, 0x58, 0xcd}};

	return view_request_with(token, "supportsInterface(bytes4)", &ERC721, 1,
				 block);
}

bool token_is_collection(const json_t *result)
{
	uint64_t value = 0;

	return view_number(&value, result) && value == 1;
}

json_t *token_request_supply(const struct evm_address *token,
			     uint64_t timepoint)
{
	const struct hash word = abi_number_word(timepoint);

	return view_request_with(token, "getPastTotalSupply(uint256)", &word, 1,
				 NULL);
}

json_t *token_request_clock(const struct evm_address *token,
			    const uint64_t *block)
{
	return view_request(token, "clock()", block);
}

json_t *token_request_code(const struct evm_address *address)
{
	return json_pack("[s[os]]", "eth_getCode",
			 json_data(address->b, EVM_ADDRESS_BYTES), "latest");
}

static size_t signature_call_bytes(struct bytes signature)
{
	return ABI_SELECTOR_BYTES + (size_t)2 * EVM_WORD_BYTES +
	       abi_bytes_room(signature.size);
}

static void write_signature_call(struct writer *w, const struct hash *digest,
				 struct bytes signature)
{
	abi_write_selector(w, IS_VALID_SIGNATURE);
	word_write_hash(w, digest);
	word_write_u64(w, (uint64_t)2 * EVM_WORD_BYTES);
	abi_write_bytes(w, signature.data, signature.size);
}

json_t *token_request_signature(const struct evm_address *wallet,
				const struct hash *digest,
				struct bytes signature)
{
	const size_t size = signature_call_bytes(signature);
	struct writer w;

	writer_init(&w, mem_alloc(size), size);
	write_signature_call(&w, digest, signature);

	json_t *request =
		view_call(NULL, wallet, (struct bytes){w.data, w.size}, NULL);

	json_object_set_new(json_array_get(json_array_get(request, 1), 0),
			    "gas", json_quantity(TOKEN_SIGNATURE_GAS));
	free(w.data);
	return request;
}

size_t token_screen_item_bytes(const struct token_screen_item *item)
{
	return SCREEN_ITEM_BYTES +
	       (item->digest ? signature_call_bytes(item->signature) : 0);
}

void token_screen_item_write(struct writer *w,
			     const struct token_screen_item *item)
{
	write_bytes(w, item->holder->b, EVM_ADDRESS_BYTES);
	write_u64(w, item->timepoint);
	write_u16(w, (uint16_t)(token_screen_item_bytes(item) -
				SCREEN_ITEM_BYTES));
	if (item->digest)
		write_signature_call(w, item->digest, item->signature);
}

/* balanceOf ignores the timepoint that follows its argument. */
json_t *token_request_screen(const struct power_token *token,
			     struct bytes items, const uint64_t *block)
{
	const struct bytes code = chain_creation_code("PowerScreen");
	const size_t head = (size_t)SCREEN_ARGUMENTS * EVM_WORD_BYTES;
	const size_t size = code.size + head + abi_bytes_room(items.size);
	struct hash selector = {{0}};
	struct writer w;

	abi_selector(selector.b, votes_function(token));
	writer_init(&w, mem_alloc(size), size);
	write_bytes(&w, code.data, code.size);
	word_write_address(&w, &token->address);
	word_write_hash(&w, &selector);
	word_write_u64(&w, token->unit_exponent);
	word_write_u64(&w, head);
	abi_write_bytes(&w, items.data, items.size);

	json_t *request = json_pack(
		"[s[{soso}o]]", "eth_call", "data", json_data(w.data, w.size),
		"gas", json_quantity(SCREEN_GAS),
		block ? json_quantity(*block) : json_string("latest"));

	free(w.data);
	return request;
}

json_t *token_request_header(uint64_t number)
{
	return json_pack("[s[ob]]", "eth_getBlockByNumber",
			 json_quantity(number), false);
}

json_t *token_request_tagged(const char *tag)
{
	return json_pack("[s[sb]]", "eth_getBlockByNumber", tag, false);
}

const json_t *token_last_result(const json_t *results, size_t position)
{
	return json_array_get(results, json_array_size(results) - position);
}

bool token_amount(struct u256 *out, const json_t *result)
{
	return json_read_data(out->b, U256_BYTES, result);
}

bool token_is_contract(bool *out, const json_t *result)
{
	struct bytes code;

	if (!json_read_bytes(&code, result))
		return false;

	const bool is_delegation =
		code.size == DELEGATION_PREFIX_BYTES + EVM_ADDRESS_BYTES &&
		memcmp(code.data, DELEGATION_PREFIX, DELEGATION_PREFIX_BYTES) ==
			0;

	*out = code.size > 0 && !is_delegation;
	free((void *)code.data);
	return true;
}

enum token_verdict token_signature_verdict(const json_t *result)
{
	struct hash magic = {{0}};
	struct hash word;

	if (chain_result_error(result, NULL) == ERR_CHAIN_REVERTED)
		return TOKEN_SIGNATURE_INVALID;
	if (!json_is_string(result) ||
	    strncmp(json_string_value(result), "0x", 2) != 0)
		return TOKEN_SIGNATURE_UNKNOWN;
	/* The whole word is compared, because the identity precompile returns
	 * its input, which also begins with the selector. */
	abi_selector(magic.b, IS_VALID_SIGNATURE);
	return view_words(&word, 1, result) && hash_equal(&word, &magic)
		       ? TOKEN_SIGNATURE_VALID
		       : TOKEN_SIGNATURE_INVALID;
}

size_t token_screen_count(struct bytes output)
{
	return output.size % SCREEN_RESULT_BYTES
		       ? 0
		       : output.size / SCREEN_RESULT_BYTES;
}

struct token_screened token_screened(struct bytes output, size_t index)
{
	struct reader in;

	reader_init(&in, output.data + index * SCREEN_RESULT_BYTES,
		    SCREEN_RESULT_BYTES);

	const uint64_t result = read_u64(&in);

	return (struct token_screened){
		.has_power = (result & SCREEN_HAS_POWER) != 0,
		.wallet_refuses = (result & SCREEN_WALLET_REFUSES) != 0,
		.power = result % SCREEN_HAS_POWER};
}

bool token_header(struct token_header *out, const json_t *result)
{
	if (!json_read_quantity(&out->l1_number,
				json_object_get(result, "l1BlockNumber")))
		out->l1_number = 0;
	return json_read_quantity(&out->number,
				  json_object_get(result, "number")) &&
	       json_read_quantity(&out->time_s,
				  json_object_get(result, "timestamp")) &&
	       json_read_data(out->hash.b, HASH_BYTES,
			      json_object_get(result, "hash")) &&
	       json_read_data(out->parent.b, HASH_BYTES,
			      json_object_get(result, "parentHash"));
}

bool token_header_is_missing(const json_t *result)
{
	json_t *request = token_request_header(0);
	const enum chain_gap gap = chain_result_gap(request, result);

	json_decref(request);
	return gap == CHAIN_GAP_NULL || gap == CHAIN_GAP_HISTORY;
}

uint64_t token_clock_at(const struct power_token *token,
			const struct token_header *header)
{
	if (token->clock == TOKEN_CLOCK_TIMESTAMP)
		return header->time_s;
	return token->clock == TOKEN_CLOCK_L1_BLOCK ? header->l1_number
						    : header->number;
}

uint64_t token_timepoint(const struct power_token *token,
			 const struct token_header *header)
{
	return token->source == TOKEN_SOURCE_BALANCES
		       ? header->number
		       : token_clock_at(token, header) - 1;
}
