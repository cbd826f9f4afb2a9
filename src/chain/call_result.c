#include "chain/call_result.h"

#include "chain/abi.h"

#include <string.h>

static const struct {
	const char *signature;
	enum call_returns returns;
} FUNCTIONS[] = {
	/* ERC-20 and its common extensions. */
	{"transfer(address,uint256)", CALL_RETURNS_BOOLEAN},
	{"transferFrom(address,address,uint256)", CALL_RETURNS_BOOLEAN},
	{"approve(address,uint256)", CALL_RETURNS_BOOLEAN},
	{"increaseAllowance(address,uint256)", CALL_RETURNS_BOOLEAN},
	{"decreaseAllowance(address,uint256)", CALL_RETURNS_BOOLEAN},
	{"transferAndCall(address,uint256)", CALL_RETURNS_BOOLEAN},
	{"transferAndCall(address,uint256,bytes)", CALL_RETURNS_BOOLEAN},
	{"approveAndCall(address,uint256)", CALL_RETURNS_BOOLEAN},
	{"approveAndCall(address,uint256,bytes)", CALL_RETURNS_BOOLEAN},
	/* Safe. */
	{("execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,"
	  "address,address,bytes)"),
	 CALL_RETURNS_BOOLEAN},
	{"execTransactionFromModule(address,uint256,bytes,uint8)",
	 CALL_RETURNS_BOOLEAN},
	{"execTransactionFromModuleReturnData(address,uint256,bytes,uint8)",
	 CALL_RETURNS_BOOLEAN_FIRST},
};

struct chain_call call_unwrap(const struct chain_call *call)
{
	struct chain_call inner = *call;
	struct reader r;

	if (abi_begin(&r, call->data, TREASURY_PERFORM) ||
	    abi_begin(&r, call->data, TREASURY_PERFORM_RESERVED)) {
		word_read_address(&r, &inner.target);
		read_copy(&r, inner.value.b, U256_BYTES);
		inner.data = abi_read_bytes(&r);
		read_copy(&r, inner.code_hash.b, HASH_BYTES);
		return r.bad ? *call : inner;
	}
	if (!abi_begin(&r, call->data, "callAsset(address,bytes)"))
		return *call;
	word_read_address(&r, &inner.target);
	inner.data = abi_read_bytes(&r);
	return r.bad ? *call : inner;
}

struct chain_call call_as_proposed(const struct chain_call *call)
{
	return call->by_treasury ? call_unwrap(call) : *call;
}

bool call_may_return_nothing(struct bytes data)
{
	const struct chain_call outer = {.data = data};
	const struct bytes inner = call_unwrap(&outer).data;
	struct reader r;

	return abi_begin(&r, inner, "transfer(address,uint256)") ||
	       abi_begin(&r, inner, "transferFrom(address,address,uint256)") ||
	       abi_begin(&r, inner, "approve(address,uint256)") ||
	       abi_begin(&r, inner, "approveAndCall(address,uint256,bytes)");
}

enum call_returns call_returns_of(struct bytes data)
{
	const struct chain_call outer = {.data = data};
	const struct bytes inner = call_unwrap(&outer).data;
	struct reader r;

	for (size_t i = 0; i < sizeof(FUNCTIONS) / sizeof(*FUNCTIONS); i++)
		if (abi_begin(&r, inner, FUNCTIONS[i].signature))
			return FUNCTIONS[i].returns;
	return CALL_RETURNS_UNKNOWN;
}

int call_result_bit(struct bytes returned)
{
	static const uint8_t ZEROS[EVM_WORD_BYTES - 1];

	if (returned.size != EVM_WORD_BYTES ||
	    memcmp(returned.data, ZEROS, sizeof(ZEROS)) != 0 ||
	    returned.data[sizeof(ZEROS)] > 1)
		return -1;
	return returned.data[sizeof(ZEROS)];
}

static bool starts_with_false(struct bytes returned)
{
	if (returned.size > EVM_WORD_BYTES)
		returned.size = EVM_WORD_BYTES;
	return call_result_bit(returned) == 0;
}

enum call_verdict call_result_evaluate(const char **reason,
				       const struct chain_call *call,
				       struct bytes returned)
{
	const int bit = call_result_bit(returned);

	if (call->require_true && bit != 1) {
		*reason = bit == 0 ? "it returned false"
				   : "it did not return true";
		return CALL_FAILED;
	}
	if (call_returns_of(call->data) != CALL_RETURNS_UNKNOWN &&
	    starts_with_false(returned)) {
		*reason = "it returned false, but would be recorded as "
			  "executed, because the action does not require true";
		return CALL_FAILED;
	}
	if (bit == 0) {
		*reason = "it returned 0, which means failure if the result is "
			  "a boolean";
		return CALL_DOUBTFUL;
	}
	*reason = "";
	return CALL_SUCCEEDED;
}
