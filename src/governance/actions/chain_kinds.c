/* The descriptors of actions on an EVM chain. */
#include "governance/actions/descriptor.h"

#include "crypto/evm_word.h"

#include <inttypes.h>
#include <string.h>

/* --- transfer --- */

static void refine_transfer(struct action_traits *t, const struct action *a,
			    uint32_t protocol)
{
	(void)a;
	if (protocol >= PROTOCOL_CONSTITUTIONAL_PAYMENTS)
		t->types |= TYPE_BIT(CONSTITUTIONAL);
}

static enum err check_transfer(const struct action *a, struct err_text *text)
{
	if (a->transfer.chain == 0 || u256_is_zero(&a->transfer.amount))
		return err_set(text, ERR_MALFORMED,
			       "a transfer requires a chain ID and a "
			       "non-zero amount");
	return ERR_OK;
}

static void write_transfer(struct writer *w, const struct action *a)
{
	const struct action_transfer *t = &a->transfer;

	write_u64(w, t->chain);
	write_u8(w, t->has_token);
	if (t->has_token)
		write_bytes(w, t->token.b, EVM_ADDRESS_BYTES);
	write_bytes(w, t->to.b, EVM_ADDRESS_BYTES);
	write_bytes(w, t->amount.b, U256_BYTES);
}

static void read_transfer(struct reader *r, struct action *a)
{
	struct action_transfer *t = &a->transfer;
	uint8_t has_token;

	t->chain = read_u64(r);
	has_token = read_u8(r);
	t->has_token = has_token == 1;
	if (has_token > 1)
		r->bad = true;
	if (t->has_token)
		read_copy(r, t->token.b, EVM_ADDRESS_BYTES);
	read_copy(r, t->to.b, EVM_ADDRESS_BYTES);
	read_copy(r, t->amount.b, U256_BYTES);
}

ACTION_KIND(TRANSFER, "transfer", PROTOCOL_VERSION_FIRST,
	    TYPE_BIT(TREASURY) | TYPE_BIT(CROSSCHAIN), TYPE_BIT(TREASURY),
	    ACTION_ON_OTHER, ACTION_CALLS_CHAIN, ACTION_IN_ANY_OPTION,
	    refine_transfer, NULL, check_transfer, write_transfer,
	    read_transfer);

/* --- call --- */

bool action_call_moves_assets(const struct action_call *call)
{
	/* Precomputed, because a short `publish` can check 512 calls. */
	static const uint32_t selectors[] = {
		0xa9059cbb, /* transfer(address,uint256) */
		0x23b872dd, /* transferFrom(address,address,uint256) */
		0x095ea7b3, /* approve(address,uint256) */
		0x39509351, /* increaseAllowance(address,uint256) */
		0x42842e0e, /* safeTransferFrom(address,address,uint256) */
		/* safeTransferFrom(address,address,uint256,bytes) */
		0xb88d4fde,
		/* safeTransferFrom(address,address,uint256,uint256,bytes) */
		0xf242432a,
		/* safeBatchTransferFrom(address,address,uint256[],uint256[],bytes)
		 */
		0x2eb2c2d6, 0xa22cb465, /* setApprovalForAll(address,bool) */
		0xd73dd623,		/* increaseApproval(address,uint256) */
		0x42966c68,		/* burn(uint256) */
		0x9bd9bbc6,		/* send(address,uint256,bytes) */
		0x959b8c3f,		/* authorizeOperator(address) */
		0x1296ee62,		/* transferAndCall(address,uint256) */
		0x4000aea0, /* transferAndCall(address,uint256,bytes) */
		0x3177029f, /* approveAndCall(address,uint256) */
		0xcae9ca51, /* approveAndCall(address,uint256,bytes) */
		0xb460af94, /* withdraw(uint256,address,address) */
		0xba087652, /* redeem(uint256,address,address) */
		0x87517c45, /* approve(address,address,uint160,uint48) */
	};
	struct reader r;

	reader_init(&r, call->data.data, call->data.size);

	const uint32_t selector = read_u32(&r);

	for (size_t i = 0; !r.bad && i < sizeof(selectors) / sizeof(*selectors);
	     i++)
		if (selector == selectors[i])
			return true;
	return false;
}

static void refine_call(struct action_traits *t, const struct action *a,
			uint32_t protocol)
{
	if (u256_is_zero(&a->call.value) &&
	    !(protocol >= PROTOCOL_ASSET_CALLS &&
	      action_call_moves_assets(&a->call))) {
		t->types |= TYPE_BIT(TECHNICAL) | TYPE_BIT(EMERGENCY);
		t->thresholds = TYPES_NONE;
	}
	if (protocol >= PROTOCOL_OWN_CONTRACTS)
		t->types |= TYPE_BIT(CONSTITUTIONAL);
}

static bool is_signature_byte(uint8_t c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
	       (c >= '0' && c <= '9') || (c != 0 && strchr("_$()[], ", c));
}

static enum err check_signature(const struct action_call *c,
				struct err_text *text)
{
	if (c->signature.size > CALL_SIGNATURE_BYTES)
		return err_set(
			text, ERR_TOO_LARGE,
			"a function signature has %zu bytes; the limit is %u",
			c->signature.size, CALL_SIGNATURE_BYTES);
	if (c->signature.size > 0 && c->data.size < ABI_SELECTOR_BYTES)
		return err_set(text, ERR_MALFORMED,
			       "a function signature requires call data");
	for (size_t i = 0; i < c->signature.size; i++)
		if (!is_signature_byte(c->signature.data[i]))
			return err_set(
				text, ERR_MALFORMED,
				"a function signature can contain only ASCII "
				"letters, digits, spaces and _$()[],");
	return ERR_OK;
}

static enum err check_call(const struct action *a, struct err_text *text)
{
	const struct action_call *c = &a->call;

	if (c->data.size > LIMIT_CALL_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "a call has %zu bytes of data; the limit is %u",
			       c->data.size, LIMIT_CALL_BYTES);
	if (c->chain == 0 || c->gas == 0)
		return err_set(text, ERR_MALFORMED,
			       "a call requires a chain ID and a gas limit");
	return check_signature(c, text);
}

static void write_call(struct writer *w, const struct action *a)
{
	const struct action_call *c = &a->call;

	write_u64(w, c->chain);
	write_bytes(w, c->target.b, EVM_ADDRESS_BYTES);
	write_bytes(w, c->value.b, U256_BYTES);
	write_blob(w, c->data.data, c->data.size);
	write_u64(w, c->gas);
	write_bytes(w, c->code_hash.b, HASH_BYTES);
	if (!evm_address_is_zero(&c->implementation))
		write_bytes(w, c->implementation.b, EVM_ADDRESS_BYTES);
	if (c->signature.size > 0)
		write_blob(w, c->signature.data, c->signature.size);
}

static void read_call(struct reader *r, struct action *a)
{
	struct action_call *c = &a->call;

	c->chain = read_u64(r);
	read_copy(r, c->target.b, EVM_ADDRESS_BYTES);
	read_copy(r, c->value.b, U256_BYTES);
	c->data = read_blob(r, LIMIT_CALL_BYTES);
	c->gas = read_u64(r);
	read_copy(r, c->code_hash.b, HASH_BYTES);
}

ACTION_KIND(CALL, "call", PROTOCOL_VERSION_FIRST,
	    TYPE_BIT(TREASURY) | TYPE_BIT(CROSSCHAIN), TYPE_BIT(TREASURY),
	    ACTION_ON_OTHER, ACTION_CALLS_CHAIN, ACTION_IN_SOLE_WINNER,
	    refine_call, NULL, check_call, write_call, read_call);

/* --- treasury-call --- */

static enum err check_treasury_call(const struct action *a,
				    struct err_text *text)
{
	if (evm_address_is_zero(&a->call.target))
		return err_set(text, ERR_MALFORMED,
			       "the treasury cannot call the address zero");
	if (a->call.data.size == 0 && u256_is_zero(&a->call.value))
		return err_set(text, ERR_MALFORMED,
			       "a treasury call requires data or a value");
	return check_call(a, text);
}

ACTION_KIND(TREASURY_CALL, "treasury-call", PROTOCOL_TREASURY_CALLS,
	    TYPE_BIT(TREASURY) | TYPE_BIT(CROSSCHAIN) |
		    TYPE_BIT(CONSTITUTIONAL),
	    TYPE_BIT(TREASURY), ACTION_ON_OTHER, ACTION_CALLS_CHAIN,
	    ACTION_IN_SOLE_WINNER, NULL, NULL, check_treasury_call, write_call,
	    read_call);

/* --- reconcile --- */

static enum err check_reconcile(const struct action *a, struct err_text *text)
{
	const struct action_reconcile *r = &a->reconcile;

	if (r->chain == 0)
		return err_set(text, ERR_MALFORMED,
			       "reconcile requires a chain ID");
	if (r->correction > RECONCILE_MAX || r->correction < -RECONCILE_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "a correction must not exceed %" PRId64
			       " micro-tokens in either direction",
			       RECONCILE_MAX);
	return ERR_OK;
}

static void write_reconcile(struct writer *w, const struct action *a)
{
	write_u64(w, a->reconcile.chain);
	write_u64(w, (uint64_t)a->reconcile.correction);
}

static void read_reconcile(struct reader *r, struct action *a)
{
	a->reconcile.chain = read_u64(r);
	a->reconcile.correction = (int64_t)read_u64(r);
}

ACTION_KIND(RECONCILE, "reconcile", PROTOCOL_RECONCILE,
	    TYPE_BIT(CONSTITUTIONAL), TYPE_BIT(CONSTITUTIONAL), ACTION_ON_OTHER,
	    ACTION_EMITS_SETTING, ACTION_IN_SOLE_WINNER, NULL,
	    actions_always_conflict, check_reconcile, write_reconcile,
	    read_reconcile);

/* --- close-chain --- */

static void refine_close_chain(struct action_traits *t, const struct action *a,
			       uint32_t protocol)
{
	(void)protocol;
	if (!evm_address_is_zero(&a->close_chain.stake_to))
		t->thresholds |= TYPE_BIT(TREASURY);
}

static bool is_same_close_chain(const struct action *a, const struct action *b)
{
	return a->close_chain.chain == b->close_chain.chain;
}

static enum err check_close_chain(const struct action *a, struct err_text *text)
{
	if (a->close_chain.chain == 0)
		return err_set(text, ERR_MALFORMED,
			       "close-chain requires a chain ID");
	return ERR_OK;
}

static void write_close_chain(struct writer *w, const struct action *a)
{
	write_u64(w, a->close_chain.chain);
	write_bytes(w, a->close_chain.stake_to.b, EVM_ADDRESS_BYTES);
}

static void read_close_chain(struct reader *r, struct action *a)
{
	a->close_chain.chain = read_u64(r);
	read_copy(r, a->close_chain.stake_to.b, EVM_ADDRESS_BYTES);
}

ACTION_KIND(CLOSE_CHAIN, "close-chain", PROTOCOL_CLOSE_CHAIN,
	    TYPE_BIT(CONSTITUTIONAL), TYPE_BIT(CONSTITUTIONAL), ACTION_ON_OTHER,
	    ACTION_EMITS_SETTING, ACTION_IN_SOLE_WINNER, refine_close_chain,
	    is_same_close_chain, check_close_chain, write_close_chain,
	    read_close_chain);
