#include "bridge/preview/payment_sums.h"

#include "chain/abi.h"
#include "chain/call_result.h"

#include <limits.h>
#include <string.h>

bool payment_of_call(struct asset_payment *out, const struct chain_call *call,
		     const struct chain_contracts *ours)
{
	const struct chain_call inner = call_as_proposed(call);
	struct reader r;

	*out = (struct asset_payment){.count = 1};
	if (!evm_address_equal(&call->target, &ours->treasury))
		return false;
	if (call->by_treasury && u256_is_zero(&inner.value) &&
	    abi_begin(&r, inner.data, "transfer(address,uint256)"))
		out->asset = inner.target;
	else if (abi_begin(&r, call->data,
			   "sendToken(address,address,uint256)"))
		word_read_address(&r, &out->asset);
	else if (!abi_begin(&r, call->data, "sendNative(address,uint256)"))
		return false;
	word_read_address(&r, &out->to);
	read_copy(&r, out->amount.b, U256_BYTES);
	out->largest = out->amount;
	return !r.bad;
}

bool call_uses_treasury(const struct chain_call *call,
			const struct chain_contracts *ours)
{
	return evm_address_equal(&call->target, &ours->treasury) ||
	       !u256_is_zero(&call->value);
}

static void add_saturating(struct u256 *sum, const struct u256 *amount)
{
	unsigned carry = 0;

	for (size_t i = U256_BYTES; i-- > 0; carry >>= CHAR_BIT) {
		carry += (unsigned)sum->b[i] + amount->b[i];
		sum->b[i] = (uint8_t)carry;
	}
	if (carry)
		memset(sum->b, UINT8_MAX, U256_BYTES);
}

void payment_sums_add(struct payment_sums *sums, const struct asset_payment *p)
{
	for (uint32_t i = 0; i < sums->count; i++) {
		struct asset_payment *total = &sums->totals[i];

		if (evm_address_equal(&total->asset, &p->asset)) {
			add_saturating(&total->amount, &p->amount);
			if (memcmp(p->largest.b, total->largest.b, U256_BYTES) >
			    0) {
				total->largest = p->largest;
				total->to = p->to;
			}
			total->count += p->count;
			return;
		}
	}
	if (sums->count < LIMIT_EXECUTED_ACTIONS)
		sums->totals[sums->count++] = *p;
}
