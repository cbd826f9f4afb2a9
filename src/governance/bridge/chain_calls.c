/* Encoding of payments, calls and withdrawals as the calls of a chain batch
 * (SPEC main-chain 5). */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "crypto/evm_word.h"
#include "governance/bridge/stake_release.h"
#include "governance/bridge/treasury_calls.h"
#include "governance/elections/enact.h"
#include "governance/internal.h"

/* A chain may come to ask more for what is new in its state, and no gas can be
 * added to what is signed: so it has far more than it needs. What it does not
 * use costs nothing. */
#define PAY_GAS	      600000u
#define PAY_GAS_FIRST 100000u /* before PROTOCOL_PAYMENT_GAS */
#define PAY_GAS_MIN   150000u /* of a share in a long list */

/* The selector of sendToken(address,address,uint256). */
static const uint8_t SEND_TOKEN[ABI_SELECTOR_BYTES] = {0x2f, 0xdc, 0xfb, 0xd2};

uint64_t chain_pay_gas(uint32_t protocol)
{
	return protocol >= PROTOCOL_PAYMENT_GAS ? PAY_GAS : PAY_GAS_FIRST;
}

uint64_t chain_gas_per_payment(const struct action_list *actions, uint64_t most)
{
	uint64_t left = CHAIN_CALLS_GAS_MAX, shares = 0;

	if (actions->count <= LIMIT_ACTIONS)
		return most;
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (action_is_call(a))
			left -= a->call.gas < left ? a->call.gas : left;
		else
			shares++;
	}
	if (shares * most <= left)
		return most;
	return left / shares > PAY_GAS_MIN ? left / shares : PAY_GAS_MIN;
}

static void give_transfer(struct chain_call *out, struct writer *w,
			  const struct chain_contracts *contracts,
			  const struct action_transfer *t, uint64_t gas)
{
	const uint8_t *data = w->data + w->size;
	size_t size = w->size;

	if (t->has_token) {
		write_bytes(w, SEND_TOKEN, sizeof(SEND_TOKEN));
		word_write_address(w, &t->token);
	} else {
		abi_write_selector(w, "sendNative(address,uint256)");
	}
	word_write_address(w, &t->to);
	word_write_u256(w, &t->amount);
	*out = (struct chain_call){
		.target = contracts->treasury,
		.data = {data, w->size - size},
		.gas = gas,
	};
}

bool chain_call_token(struct evm_address *out, const struct chain_call *call,
		      const struct chain_contracts *contracts)
{
	struct reader r;

	if (!evm_address_equal(&call->target, &contracts->treasury) ||
	    !abi_begin_selector(&r, call->data, SEND_TOKEN))
		return false;
	word_read_address(&r, out);
	return !r.bad;
}

static void give_call(struct chain_call *out, struct writer *w,
		      const struct action_call *c)
{
	const uint8_t *data = w->data + w->size;

	write_bytes(w, c->data.data, c->data.size);
	*out = (struct chain_call){
		.target = c->target,
		.value = c->value,
		.data = {data, c->data.size},
		.gas = c->gas,
		.code_hash = c->code_hash,
		.implementation = c->implementation,
		.require_true = c->require_true,
	};
}

static void give_release(struct chain_call *out, struct writer *w,
			 const struct chain_contracts *contracts,
			 struct stake_release release, uint64_t gas)
{
	const uint8_t *data = w->data + w->size;
	size_t size = w->size;

	release_call_write(w, &release);
	*out = (struct chain_call){
		.target = contracts->vault,
		.data = {data, w->size - size},
		.gas = gas,
	};
}

/* Of a payment: selector and three words. */
#define PAY_BYTES (4u + 3u * EVM_WORD_BYTES)
_Static_assert(PAY_BYTES <= TREASURY_CALL_BYTES, "a payment needs less space");

uint32_t chain_calls_of(const struct chain_contracts *contracts,
			const struct action_list *actions,
			enum proposal_type type, uint64_t pay_gas,
			struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			uint8_t **memory)
{
	size_t size =
		actions->count * TREASURY_CALL_BYTES + actions_size(actions);
	uint32_t count = 0;
	struct writer w;

	*memory = mem_alloc(size);
	writer_init(&w, *memory, size);
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind == ACTION_TRANSFER)
			give_transfer(&out[count++], &w, contracts,
				      &a->transfer,
				      chain_gas_per_payment(actions, pay_gas));
		if (!action_is_call(a))
			continue;
		if (a->kind == ACTION_CALL)
			give_call(&out[count], &w, &a->call);
		else
			out[count] = treasury_call_encode(&w, contracts, type,
							  &a->call);
		out[count++].signature =
			(struct bytes){w.data + w.size, a->call.signature.size};
		write_bytes(&w, a->call.signature.data, a->call.signature.size);
	}
	assert(!w.bad);
	return count;
}

uint32_t chain_batch_calls(const struct governance *g,
			   const struct chain_batch_entry *b,
			   struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			   uint8_t **memory)
{
	const struct entry *e = entry_of(g, b->b.proposal);
	const struct chain_contracts *contracts =
		governance_chain_contracts(g, b->b.chain, b->b.epoch);
	struct enactment enacted;
	struct writer w;

	if (e) {
		enactment_of_batch(&enacted, g, &b->b,
				   (struct bytes){e->actions, e->actions_size});
		return chain_calls_of(contracts, &enacted.actions, e->p.type,
				      b->b.pay_gas, out, memory);
	}
	*memory = mem_alloc(LIMIT_ACTIONS * PAY_BYTES);
	writer_init(&w, *memory, LIMIT_ACTIONS * PAY_BYTES);
	for (uint32_t i = 0; i < b->withdrawal_count; i++)
		give_release(&out[i], &w, contracts,
			     release_of(g, governance_withdrawal(
						   g, b->withdrawals[i])),
			     b->b.pay_gas);
	assert(!w.bad);
	return b->withdrawal_count;
}

uint32_t governance_batch_calls(const struct governance *g,
				const struct chain_batch *b,
				struct chain_call out[LIMIT_EXECUTED_ACTIONS],
				uint8_t **memory)
{
	return chain_batch_calls(g, chain_batch_of(g, b->chain, b->nonce), out,
				 memory);
}
