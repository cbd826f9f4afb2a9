#include "chain/token_votes.h"

#include "base/arena.h"
#include "chain/abi.h"
#include "chain/rpc.h"
#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

#define IS_VALID_SIGNATURE "isValidSignature(bytes32,bytes)"

json_t *token_request_votes(const struct evm_address *token, bool is_compound,
			    const struct evm_address *holder,
			    uint64_t timepoint)
{
	const struct hash arguments[] = {abi_address_word(holder),
					 abi_number_word(timepoint)};

	return view_request_with(token,
				 is_compound ? "getPriorVotes(address,uint256)"
					     : "getPastVotes(address,uint256)",
				 arguments, 2, NULL);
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

json_t *token_request_signature(const struct evm_address *wallet,
				const struct hash *digest,
				struct bytes signature)
{
	const size_t size = ABI_SELECTOR_BYTES + (size_t)2 * EVM_WORD_BYTES +
			    abi_bytes_room(signature.size);
	struct writer w;

	writer_init(&w, mem_alloc(size), size);
	abi_write_selector(&w, IS_VALID_SIGNATURE);
	word_write_hash(&w, digest);
	word_write_u64(&w, (uint64_t)2 * EVM_WORD_BYTES);
	abi_write_bytes(&w, signature.data, signature.size);

	json_t *request =
		view_call(NULL, wallet, (struct bytes){w.data, w.size}, NULL);

	json_object_set_new(json_array_get(json_array_get(request, 1), 0),
			    "gas", json_quantity(TOKEN_SIGNATURE_GAS));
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

bool token_amount(struct u256 *out, const json_t *result)
{
	return json_read_data(out->b, U256_BYTES, result);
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
