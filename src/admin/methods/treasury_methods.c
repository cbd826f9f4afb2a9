/* Handler for treasury.get: the treasury's balances and approved payments. */
#include "admin/methods/values.h"

#include "base/arena.h"
#include "crypto/evm_word.h"
#include "governance/bridge/treasury_calls.h"
#include "governance/elections/enact.h"
#include "governance/power/power.h"

#include <stdlib.h>
#include <string.h>

#define BALANCES_MAX	      20u /* per chain and response */
#define CONFIGURED_CHAINS_MAX 4u
/* A cursor encodes the index of the chain and, in its low bits, the nonce of
 * the next row plus one. */
#define NONCE_BITS 48
#define NONCE_MASK ((UINT64_C(1) << NONCE_BITS) - 1)

/* --- Tokens --- */

struct tokens {
	struct evm_address list[BALANCES_MAX]; /* zero: native coin */
	bool is_guess[BALANCES_MAX];	       /* it may be no token at all */
	uint32_t count;
	uint32_t known;	  /* the later ones come only from proposals */
	bool anchor_only; /* the treasury is not meant for funds */
};

static void add_asset(struct tokens *t, const struct evm_address *token,
		      bool is_guess)
{
	for (uint32_t i = 0; i < t->count; i++) {
		if (evm_address_equal(&t->list[i], token)) {
			t->is_guess[i] &= is_guess;
			return;
		}
	}
	if (t->count < BALANCES_MAX) {
		t->is_guess[t->count] = is_guess;
		t->list[t->count++] = *token;
	}
}

static void add_token(struct tokens *t, const struct evm_address *token)
{
	add_asset(t, token, false);
}

static void add_configured(struct tokens *t, uint64_t chain,
			   const struct admin_chain *list, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (list[i].chain != chain)
			continue;
		t->anchor_only = list[i].anchor_only;
		for (unsigned k = 0; k < list[i].asset_count; k++)
			add_token(t, &list[i].assets[k]);
	}
}

/* An EVM chain cannot list the tokens that an address owns, so start with the
 * tokens that this node knows of. The caller frees the array, which has the
 * order of the chains. */
static struct tokens *known_tokens(const struct admin_server *s,
				   const struct governance *g)
{
	const uint32_t count = governance_chain_count(g);
	const struct power_token *voting = governance_token(g);
	struct tokens *all = mem_alloc(count * sizeof(*all));
	struct admin_chain *list =
		mem_alloc(CONFIGURED_CHAINS_MAX * sizeof(*list));
	const size_t configured =
		s->backend->chains(s->ctx, list, CONFIGURED_CHAINS_MAX);

	for (uint32_t i = 0; i < count; i++) {
		const struct chain_state *c = governance_chain_at(g, i);

		all[i].count = 1;
		/* With a voting token, the contracts may have a placeholder. */
		if (!voting)
			add_token(&all[i], &c->contracts.token);
		else if (voting->chain == c->id)
			add_token(&all[i], &voting->address);
		add_configured(&all[i], c->id, list, configured);
		all[i].known = all[i].count;
	}
	free(list);
	return all;
}

/* --- Payments --- */

static const char *payment_state(enum chain_outcome outcome)
{
	switch (outcome) {
	case CHAIN_EXECUTED:
		return "executed";
	case CHAIN_FAILED:
		return "failed";
	case CHAIN_CANCELLED:
		return "cancelled";
	case CHAIN_ABANDONED:
		return "abandoned";
	case CHAIN_LOST:
		return "lost";
	case CHAIN_PENDING:
	case CHAIN_SKIPPED:
		break;
	}
	return "pending";
}

static json_t *payment(json_t *token, json_t *to, json_t *amount)
{
	json_t *o = json_object();

	json_put(o, "token", token);
	json_put(o, "to", to);
	json_put(o, "amount", amount);
	return o;
}

static json_t *argument(const json_t *decoded, size_t i)
{
	const json_t *list = json_object_get(decoded, "arguments");

	return json_incref(json_object_get(json_array_get(list, i), "value"));
}

/* Derive the payment from the call itself, so that payments proposed as calls
 * are listed as well as transfers. Returns NULL if the call pays nothing. */
static json_t *payment_of(const struct admin_server *s,
			  const struct chain_call *c,
			  const struct chain_contracts *ours)
{
	json_t *d, *o = NULL;
	const char *function;

	if (!evm_address_equal(&c->target, &ours->treasury))
		return u256_is_zero(&c->value)
			       ? NULL
			       : payment(json_null(), json_address(&c->target),
					 json_u256(&c->value));
	d = s->backend->decode_call(&c->target, c->data, ours);
	function = json_get_text(d, "function");
	if (strcmp(function, "sendNative") == 0)
		o = payment(json_null(), argument(d, 0), argument(d, 1));
	else if (strcmp(function, "sendToken") == 0)
		o = payment(argument(d, 0), argument(d, 1), argument(d, 2));
	json_decref(d);
	return o;
}

/* The same for a treasury-call. */
static json_t *payment_by_call(const struct action_call *c)
{
	struct action_transfer t;

	if (!u256_is_zero(&c->value))
		return payment(json_null(), json_address(&c->target),
			       json_u256(&c->value));
	if (!treasury_call_payment(&t, c))
		return NULL;
	return payment(json_address(&t.token), json_address(&t.to),
		       json_u256(&t.amount));
}

/* Whether the function suggests that the treasury owns tokens of the target. */
static bool calls_a_token(const struct action_call *c)
{
	struct reader r;

	return abi_begin(&r, c->data, "transfer(address,uint256)") ||
	       abi_begin(&r, c->data, "approve(address,uint256)") ||
	       abi_begin(&r, c->data, "deposit()");
}

static void put_batch(struct rpc_call *call, json_t *o,
		      const struct chain_batch *b)
{
	json_put(o, "proposal", json_count(b->proposal));
	put_title(call, o,
		  governance_proposal(call_governance(call), b->proposal));
	json_put(o, "chain", json_u64(b->chain));
	json_put(o, "nonce", json_u64(b->nonce));
	json_put(o, "made_ms", json_u64(b->made_ms));
	json_put(o, "state", json_string(payment_state(b->settled.outcome)));
	put_settled(o, &b->settled);
}

/* Add the batch's tokens to `tokens`, and its payments to `list` if not NULL.
 */
static enum err scan_batch(struct rpc_call *call, json_t *list,
			   struct tokens *tokens,
			   const struct chain_state *chain, uint64_t nonce)
{
	const struct chain_batch *b =
		governance_batch(call_governance(call), chain->id, nonce);
	const struct chain_contracts *contracts = governance_chain_contracts(
		call_governance(call), chain->id, b->epoch);
	struct admin_bytes record = {NULL, 0};
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct enactment enacted;
	uint8_t *memory = NULL;
	uint32_t count = 0;
	enum err e;

	if (b->proposal == 0)
		return ERR_OK;
	e = stored_actions(call, b->proposal, &record);
	if (!e)
		e = enactment_of_batch(
			&enacted, call_governance(call), b,
			(struct bytes){record.data, record.size});
	if (!e)
		count = chain_calls_of(
			contracts, &enacted.actions,
			governance_proposal(call_governance(call), b->proposal)
				->type,
			b->pay_gas, calls, &memory);
	for (uint32_t i = 0, next = 0; i < count; i++) {
		const struct action *a = &enacted.actions.list[next++];
		struct evm_address token;
		json_t *o = NULL;

		while (action_chain(a) == 0)
			a = &enacted.actions.list[next++];
		if (list)
			o = calls[i].by_treasury
				    ? payment_by_call(&a->call)
				    : payment_of(call->server, &calls[i],
						 contracts);
		if (calls[i].by_treasury && calls_a_token(&a->call))
			add_asset(tokens, &a->call.target, true);
		if (chain_call_token(&token, &calls[i], contracts))
			add_token(tokens, &token);
		if (!o)
			continue;
		put_batch(call, o, b);
		json_push(list, o);
	}
	free(memory);
	free(record.data);
	return e;
}

/* Scan at most `limit` chain batches. Sets *cursor to 0 after the last page.
 *
 * Clients take the balances from the first page, so its tokens must not depend
 * on the node's load. When that page runs out of time, the scan continues for
 * tokens only, which avoids the cost of decoding and formatting the calls. */
static enum err list_payments(struct rpc_call *call, json_t *list,
			      struct tokens *tokens, uint64_t *cursor,
			      uint32_t limit)
{
	const struct governance *g = call_governance(call);
	uint32_t place = (uint32_t)(*cursor >> NONCE_BITS), looked = 0;
	uint64_t above = *cursor ? *cursor & NONCE_MASK : NONCE_MASK;
	const bool is_first = *cursor == 0;
	enum err e = ERR_OK;

	*cursor = 0;
	for (; place < governance_chain_count(g); place++, above = NONCE_MASK) {
		const struct chain_state *c = governance_chain_at(g, place);

		if (above > c->next_nonce)
			above = c->next_nonce;
		for (; !e && above > 0; above--, looked++) {
			if (list && (looked == limit ||
				     (looked && call_is_late(call)))) {
				*cursor = (uint64_t)place << NONCE_BITS | above;
				list = NULL;
			}
			if (looked == limit || (!list && !is_first))
				return ERR_OK;
			e = scan_batch(call, list, &tokens[place], c,
				       above - 1);
		}
	}
	return e;
}

/* --- Balances --- */

static json_t *problem_value(enum err e)
{
	if (e == ERR_OK)
		return json_null();
	if (e == ERR_NO_MAIN_CHAIN)
		return json_string("no_end_point");
	return json_string(e == ERR_RATE_LIMITED ? "budget" : "unreadable");
}

static void move_field(json_t *to, json_t *from, const char *name)
{
	if (!json_object_get(from, name))
		return;
	json_put(to, name, json_incref(json_object_get(from, name)));
	json_object_del(from, name);
}

/* A balance describes the Safe that owns it, if any. Those fields go to `row`.
 */
static enum err push_balance(struct rpc_call *call, json_t *row, json_t *list,
			     uint64_t chain, const struct evm_address *token)
{
	const struct admin_server *s = call->server;
	const uint64_t since_ms =
		json_get_flag(call->params, "fresh") ? call->arrived_ms : 0;
	json_t *o;
	const enum err e = s->backend->balance(
		s->ctx, &o, chain, token, since_ms, !call->conn->is_public);

	if (e == ERR_BUSY)
		call->fetching = true;
	/* Without the allowance for a fresh balance, add the last known one. */
	if (e && (e != ERR_RATE_LIMITED ||
		  s->backend->balance(s->ctx, &o, chain, token, 0, false)))
		return e;
	move_field(row, o, "safe");
	move_field(row, o, "module_enabled");
	json_put(o, "token",
		 evm_address_is_zero(token) ? json_null()
					    : json_address(token));
	json_push(list, o);
	return e;
}

static json_t *token_list(const struct tokens *tokens)
{
	json_t *list = json_array();

	for (uint32_t i = 1; i < tokens->count; i++)
		json_push(list, json_address(&tokens->list[i]));
	return list;
}

static json_t *chain_value(struct rpc_call *call, const struct chain_state *c,
			   const struct tokens *tokens)
{
	json_t *o = json_object(), *list = json_array();
	const bool only_tokens = json_get_flag(call->params, "tokens");
	enum err problem = ERR_OK;

	for (uint32_t i = 0; !only_tokens && i < tokens->count; i++) {
		const size_t index = json_array_size(list);
		enum err e =
			push_balance(call, o, list, c->id, &tokens->list[i]);

		if (index < json_array_size(list) && i >= tokens->known)
			json_put(json_array_get(list, index), "unverified",
				 json_true());
		if (!problem && !(tokens->is_guess[i] && e == ERR_CHAIN_ANSWER))
			problem = e;
	}
	json_put(o, "chain", json_u64(c->id));
	json_put(o, "address", json_address(&c->contracts.treasury));
	json_put(o, "balances", list);
	json_put(o, "problem", problem_value(problem));
	if (only_tokens)
		json_put(o, "tokens", token_list(tokens));
	return o;
}

enum err rpc_TREASURY_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	json_t *o = json_object();
	json_t *payments = json_array(), *chains = json_array();
	struct tokens *tokens = known_tokens(call->server, g);
	uint64_t cursor = 0;
	uint32_t limit;
	enum err e = call_page(call, &limit, &cursor);

	if (!e)
		e = list_payments(call, payments, tokens, &cursor, limit);
	for (uint32_t i = 0; !e && i < governance_chain_count(g); i++) {
		const struct chain_state *c = governance_chain_at(g, i);

		if (c->open && !tokens[i].anchor_only)
			json_push(chains, chain_value(call, c, &tokens[i]));
	}
	free(tokens);
	json_put(o, "ledger", json_u64(governance_treasury(g)));
	json_put(o, "deposits", json_u64(index_deposits(governance_index(g))));
	json_put(o, "chains", chains);
	json_put(o, "payments", payments);
	json_put(o, "cursor", cursor ? json_u64(cursor) : json_null());
	if (call->fetching) {
		json_decref(o);
		return ERR_BUSY;
	}
	call->result = o;
	return e;
}
