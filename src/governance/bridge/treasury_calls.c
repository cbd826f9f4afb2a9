#include "governance/bridge/treasury_calls.h"

#include "crypto/evm_word.h"
#include "governance/bridge/chains.h"
#include "governance/internal.h"

#include <inttypes.h>

/* --- Reports --- */

void treasury_report_apply(struct governance *g, struct chain_entry *c,
			   uint32_t seat, struct bytes report)
{
	struct payload_chain_report r;

	reports_put(&c->treasury_reports, seat, report);
	chain_changed(g, c);
	/* Only the version that has just gained weight can be settled. */
	if (!reports_settled(&g->chains, &c->treasury_reports) ||
	    !report_read(&r, report))
		return;
	c->s.treasury_calls = true;
	c->s.safe = r.address;
	reports_fini(&c->treasury_reports);
}

void treasury_forget(struct chain_entry *c)
{
	c->s.treasury_calls = false;
	c->s.safe = (struct evm_address){0};
	reports_fini(&c->treasury_reports);
}

/* --- Validation --- */

/* The Safe's modules, guards and fallback handler can change at any time, so
 * only the treasury checks those, when it makes the call. */
static const char *reserved_name(const struct chain_state *c,
				 const struct evm_address *target)
{
	if (evm_address_equal(target, &c->safe))
		return "Safe";
	if (evm_address_equal(target, &c->contracts.gateway))
		return "gateway";
	if (evm_address_equal(target, &c->contracts.treasury))
		return "treasury";
	if (evm_address_equal(target, &c->contracts.vault))
		return "vault";
	if (evm_address_equal(target, &c->contracts.parameters))
		return "parameters contract";
	return NULL;
}

enum err treasury_call_check(const struct chain_state *c,
			     enum proposal_type type,
			     const struct action_call *call, uint32_t number,
			     struct err_text *text)
{
	const char *reserved = reserved_name(c, &call->target);

	if (!c->treasury_calls)
		return err_set(
			text, ERR_CHAIN_CONTRACTS,
			"action %u: the validators have not attested that the "
			"treasury on chain %" PRIu64 " can make calls; a "
			"treasury of release 0.3 or earlier must be replaced "
			"first (see UPGRADING.md)",
			number, c->id);
	if (reserved && type != TYPE_CONSTITUTIONAL)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "action %u calls the network's own %s; this "
			       "needs a constitutional proposal",
			       number, reserved);
	return ERR_OK;
}

/* Old tokens ignore the padding of an address, so this function does too. */
bool treasury_call_payment(struct action_transfer *out,
			   const struct action_call *call)
{
	static const uint8_t transfer[] = {0xa9, 0x05, 0x9c, 0xbb};
	struct reader r;

	*out = (struct action_transfer){
		.chain = call->chain, .has_token = true, .token = call->target};
	if (!abi_begin_selector(&r, call->data, transfer))
		return false;
	(void)read_lend(&r, EVM_WORD_BYTES - EVM_ADDRESS_BYTES);
	read_copy(&r, out->to.b, EVM_ADDRESS_BYTES);
	read_copy(&r, out->amount.b, U256_BYTES);
	return !r.bad;
}

/* --- Encoding --- */

struct chain_call treasury_call_encode(struct writer *w,
				       const struct chain_contracts *ours,
				       enum proposal_type type,
				       const struct action_call *call)
{
	static const uint8_t padding[EVM_WORD_BYTES];
	const size_t start = w->size;

	abi_write_selector(w, type == TYPE_CONSTITUTIONAL
				      ? TREASURY_PERFORM_RESERVED
				      : TREASURY_PERFORM);
	word_write_address(w, &call->target);
	word_write_u256(w, &call->value);
	word_write_u64(w, UINT64_C(4) * EVM_WORD_BYTES); /* offset of data */
	word_write_hash(w, &call->code_hash);
	word_write_u64(w, call->data.size);
	write_bytes(w, call->data.data, call->data.size);
	write_bytes(w, padding, -call->data.size % EVM_WORD_BYTES);
	return (struct chain_call){
		.target = ours->treasury,
		.data = {w->data + start, w->size - start},
		.gas = call->gas,
		.implementation = call->implementation,
		.require_true = call->require_true,
		.by_treasury = true,
	};
}
