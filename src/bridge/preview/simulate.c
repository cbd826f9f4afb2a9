/* action.simulate: what a chain batch would do, call by call, and what it would
 * change.
 *
 * The verdict is the gateway's own (dry_run.c). The rest comes from
 * eth_simulateV1, with each call from the gateway's address as it would be
 * made, and behind them calls that read what they change; an end point without
 * that method leaves it out. */
#include "bridge/preview/simulate.h"

#include "admin/json/abi_text.h"
#include "admin/json/json.h"
#include "base/arena.h"
#include "base/network_time.h"
#include "base/protocol.h"
#include "bridge/preview/balance_trace.h"
#include "bridge/reading/balances.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/preview/dry_run.h"
#include "bridge/preview/effects.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/host.h"
#include "bridge/mainchain.h"
#include "bridge/stops/proxy_check.h"
#include "bridge/reading/shared_reads.h"
#include "chain/call_result.h"
#include "chain/contracts.h"
#include "chain/describe.h"
#include "chain/values.h"
#include "governance/bridge/chain_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CALL_OWN_GAS                                                           \
	21000u /* which a call inside a transaction does not pay               \
		*/
#define CALL_BYTE_GAS 40u

/* Each reader of the socket may ask, and end points count questions. */
#define SIMULATIONS_MAX 8u
/* What the calls change, and what pays for that. */
#define EFFECTS_MAX (2 * LIMIT_EXECUTED_ACTIONS)

#define DECIMALS_MAX 77u /* 10^78 does not fit into 256 bits */

/* A call, and what was read from the chain in order to describe it. */
struct simulated_call {
	struct chain_call call; /* as proposed; data and signature are owned */
	bool has_code_hash;
	struct hash code_hash; /* of the target, if the call names none */
	int decimals;	       /* of the token in its amount, or -1 */
	json_t *symbol;	       /* of that token; owned, or NULL */
};

struct simulation {
	struct bridge_chain *client;
	uint64_t ticket;
	struct shared_read *shared; /* gets the answer instead; or NULL */
	json_t *dry_run;	    /* owned questions, each asked once */
	json_t *simulate;	    /* its calls */
	json_t *result;		    /* while the balances are traced */
	bool needs_trace;
	bool is_unlimited; /* the calls have the endpoint's default gas */
	struct balance_trace trace;
	struct simulated_call calls[LIMIT_EXECUTED_ACTIONS];
	uint32_t at[LIMIT_EXECUTED_ACTIONS];	/* where its result stands */
	uint32_t first[LIMIT_EXECUTED_ACTIONS]; /* see group_payments() */
	uint32_t call_count;
	uint32_t reads; /* where the first result of an effect stands */
	struct effect effects[EFFECTS_MAX];
	struct u256 before[EFFECTS_MAX];
	bool known[EFFECTS_MAX]; /* `before` is */
	uint32_t effect_count;
	uint32_t change_count; /* of these; the rest are the treasury's */
	struct proxy targets[LIMIT_EXECUTED_ACTIONS]; /* of each call */
	struct evm_address
		behind[LIMIT_EXECUTED_ACTIONS]; /* zeros: it is no proxy */
	struct dry_run verdict;
};

static void finish(struct simulation *s, enum err e, const char *text,
		   json_t *result)
{
	if (s->shared) {
		shared_read_end(s->shared, e, result);
	} else {
		const struct bridge_host *host = &s->client->main->host;

		host->respond(host->context, s->ticket, e, text, result);
		s->client->simulations--;
	}
	json_decref(s->dry_run);
	json_decref(s->simulate);
	for (uint32_t i = 0; i < s->call_count; i++) {
		free((void *)s->calls[i].call.data.data);
		free((void *)s->calls[i].call.signature.data);
		json_decref(s->calls[i].symbol);
	}
	free(s);
}

/* --- The calls --- */

static void add_call(json_t *list, const struct evm_address *from,
		     const struct chain_call *call)
{
	uint64_t gas = call->gas + CALL_OWN_GAS +
		       CALL_BYTE_GAS * (uint64_t)call->data.size;

	json_array_append_new(
		list,
		json_pack("{s:o,s:o,s:o,s:o,s:o}", "from",
			  json_data(from->b, EVM_ADDRESS_BYTES), "to",
			  json_data(call->target.b, EVM_ADDRESS_BYTES), "input",
			  json_data(call->data.data, call->data.size), "value",
			  json_quantity_u256(&call->value), "gas",
			  json_quantity(gas)));
}

/* SPEC main-chain 3: a value comes from the treasury. The gas is that of
 * gateway version 3, which is enough for a Safe. */
static void add_provision(json_t *list, const struct chain_contracts *ours,
			  const struct u256 *value)
{
	struct arena arena;
	struct hash word;
	struct chain_call call = {.target = ours->treasury, .gas = 150000};

	memcpy(word.b, value->b, HASH_BYTES);
	arena_init(&arena, 4096);
	call.data = chain_encode_call(&arena, "provide(uint256)", &word, 1);
	add_call(list, &ours->gateway, &call);
	arena_fini(&arena);
}

static json_t *simulate_calls(struct simulation *s,
			      const struct chain_batch_data *batch)
{
	const struct chain_contracts *ours = &s->client->config->contracts;
	json_t *calls = json_array();

	for (uint32_t i = 0; i < batch->call_count; i++) {
		if (!u256_is_zero(&batch->calls[i].value))
			add_provision(calls, ours, &batch->calls[i].value);
		s->at[i] = (uint32_t)json_array_size(calls);
		add_call(calls, &ours->gateway, &batch->calls[i]);
	}
	s->reads = (uint32_t)json_array_size(calls);
	for (uint32_t i = 0; i < s->effect_count; i++) {
		json_t *call = effect_call(&s->effects[i]);

		json_array_append_new(calls, call ? call : json_object());
	}
	return calls;
}

/* Takes ownership of `calls`. */
static json_t *simulate_params(json_t *calls)
{
	return json_pack("[{s:[{s:{s:{s:s}},s:o}],s:b},s]", "blockStateCalls",
			 "stateOverrides", EFFECT_PROBE_ADDRESS, "code",
			 EFFECT_PROBE_CODE, "calls", calls, "validation", 0,
			 "latest");
}

/* --- What came of them --- */

static void put_returned(json_t *o, const struct chain_call *call,
			 const json_t *result)
{
	enum call_verdict verdict;
	struct bytes returned;
	const char *reason;
	int bit;

	if (!json_read_bytes(&returned, json_object_get(result, "returnData")))
		returned = (struct bytes){NULL, 0};
	verdict = call_result_evaluate(&reason, call, returned);
	bit = call_result_bit(returned);
	free((void *)returned.data);
	json_put(o, "ok",
		 verdict == CALL_DOUBTFUL
			 ? json_null()
			 : json_boolean(verdict == CALL_SUCCEEDED));
	json_put(o, "reason", json_string(reason));
	if (bit >= 0)
		json_put(o, "returned", json_integer(bit));
}

static void put_outcome(json_t *o, const struct chain_call *call,
			const json_t *result)
{
	/* geth puts the revert data here, and leaves returnData empty. */
	const char *data =
		json_get_text(json_object_get(result, "error"), "data");
	struct err_text reason = {""};

	if (strcmp(json_get_text(result, "status"), "0x1") == 0) {
		put_returned(o, call, result);
		return;
	}
	if (result)
		dry_run_describe(&reason,
				 data[0] ? data
					 : json_get_text(result, "returnData"));
	json_put(o, "ok", result ? json_false() : json_null());
	json_put(o, "reason", json_text(reason.text, strlen(reason.text)));
	if (result)
		json_put(o, "reverted", json_true());
}

static json_t *call_result(const struct simulation *s, uint32_t i,
			   const json_t *result)
{
	const struct simulated_call *c = &s->calls[i];
	char words[ADMIN_CALL_WORDS_BYTES];
	json_t *o = json_object();
	uint64_t gas = 0;

	put_outcome(o, &c->call, result);
	chain_call_describe_scaled(words, sizeof(words), &c->call.target,
				   c->call.data, &s->client->config->contracts,
				   s->trace.chain, c->decimals);
	abi_call_reword(words, sizeof(words), &c->call);
	json_put(o, "words", json_text(words, strlen(words)));
	if (call_returns_of(c->call.data) == CALL_RETURNS_BOOLEAN)
		json_put(o, "boolean", json_true());
	if (c->has_code_hash)
		json_put(o, "code_hash", json_hash(&c->code_hash));
	if (c->decimals >= 0)
		json_put(o, "decimals", json_integer(c->decimals));
	if (json_is_string(s->calls[s->first[i]].symbol))
		json_object_set(o, "symbol", s->calls[s->first[i]].symbol);
	json_put(o, "implementation",
		 evm_address_is_zero(&s->behind[i])
			 ? json_null()
			 : json_address(&s->behind[i]));
	json_put(o, "gas_used",
		 json_read_quantity(&gas, json_object_get(result, "gasUsed"))
			 ? json_u64(gas)
			 : json_null());
	return o;
}

/* A proxy tells its new code in an event alone. */
static bool find_code(struct u256 *out, const struct simulation *s,
		      const struct effect *e, const json_t *results)
{
	const json_t *result;
	bool found = false;
	size_t i;

	json_array_foreach (results, i, result)
		found |= effect_in_logs(out, e, json_object_get(result, "logs"),
					&s->client->config->contracts);
	return found;
}

static void put_changes(const struct simulation *s, json_t *changes,
			json_t *treasury, const json_t *results)
{
	const char *coin = chain_known_coin(s->trace.chain);
	struct u256 after;

	for (uint32_t i = 0; i < s->effect_count; i++) {
		const struct effect *e = &s->effects[i];
		const json_t *read = json_array_get(results, s->reads + i);

		if (!s->known[i])
			continue;
		if (e->kind == EFFECT_CODE
			    ? !find_code(&after, s, e, results)
			    : !effect_read(&after,
					   json_object_get(read, "returnData")))
			continue;

		json_t *row = effect_change(e, &s->before[i], &after);

		if (coin && e->kind == EFFECT_COINS)
			json_put(row, "what",
				 json_format("%s of %s", coin,
					     json_get_text(row, "holder")));
		json_push(i < s->change_count ? changes : treasury, row);
	}
}

/* An approval changes no balance, so its amount is explained in the call. */
static void explain_approval(json_t *o, const struct chain_call *call,
			     const json_t *token)
{
	char whole[U256_DECIMAL_BYTES];
	struct evm_address address;
	struct u256 amount;
	struct reader r;

	if (!call->by_treasury ||
	    !json_is_integer(json_object_get(token, "decimals")) ||
	    !abi_begin(&r, call->data, "approve(address,uint256)") ||
	    !evm_address_parse(&address, json_get_text(token, "address")) ||
	    !evm_address_equal(&address, &call->target))
		return;
	word_read_address(&r, &address);
	read_copy(&r, amount.b, U256_BYTES);
	u256_format_decimal(whole, &amount,
			    (unsigned)json_get_number(token, "decimals"));
	if (reader_done(&r))
		json_put(o, "words",
			 json_format("%s, which lets the spender take %s of "
				     "these tokens at any time",
				     json_get_text(o, "words"),
				     amount.b[0] ? "ALL" : whole));
}

static void on_traced(void *context, enum err e, const json_t *result,
		      const char *data, const struct err_text *text)
{
	struct simulation *s = context;
	const json_t *calls = json_object_get(s->result, "calls"), *token;
	size_t k;

	(void)data;
	if (e == ERR_SHUTTING_DOWN) {
		json_decref(s->result);
		finish(s, e, text->text, NULL);
		return;
	}
	if (!e)
		balance_trace_put(
			s->result, &s->trace,
			json_object_get(json_array_get(result, 0), "calls"),
			s->reads);
	json_array_foreach (json_object_get(s->result, "tokens"), k, token)
		for (uint32_t i = 0; i < s->call_count; i++)
			explain_approval(json_array_get(calls, i),
					 &s->calls[i].call, token);
	finish(s, ERR_OK, NULL, s->result);
}

static void trace_balances(struct simulation *s, const json_t *results)
{
	for (uint32_t i = s->change_count; i < s->effect_count; i++)
		if (s->effects[i].kind == EFFECT_TOKENS)
			balance_trace_add(&s->trace, &s->effects[i].at, true);
	balance_trace_add_logs(&s->trace, results);
	for (uint32_t i = 0; i < s->call_count; i++) {
		const struct chain_call inner = call_unwrap(&s->calls[i].call);

		balance_trace_add(&s->trace, &inner.target, false);
	}
	chain_rpc_call(s->client->rpc, "eth_simulateV1",
		       simulate_params(balance_trace_calls(
			       &s->trace, s->simulate, s->reads)),
		       on_traced, s);
}

/* A separate call lacks the transaction's reserve for new state (relay_gas.h),
 * so it can fail although the chain batch succeeds. Some endpoints also refuse
 * calls whose gas limits together exceed a block. */
static bool needs_default_gas(const struct simulation *s, enum err e,
			      const json_t *results,
			      const struct err_text *text)
{
	if (e != ERR_OK)
		return e == ERR_CHAIN_REFUSED && strcasestr(text->text, "gas");
	for (uint32_t i = 0; i < s->reads; i++)
		if (strcmp(json_get_text(json_array_get(results, i), "status"),
			   "0x0") == 0)
			return s->verdict.state == DRY_RUN_GOOD;
	return false;
}

static void on_simulated(void *context, enum err e, const json_t *result,
			 const char *data, const struct err_text *text)
{
	struct simulation *s = context;
	const json_t *results =
		e ? NULL : json_object_get(json_array_get(result, 0), "calls");
	bool ok = s->verdict.state == DRY_RUN_GOOD;
	json_t *o, *calls, *changes, *treasury;

	(void)data;
	if (e == ERR_SHUTTING_DOWN) {
		finish(s, e, text->text, NULL);
		return;
	}
	if (!s->is_unlimited && needs_default_gas(s, e, results, text)) {
		/* The reads keep their gas, unless the sum was refused. */
		const size_t count =
			e ? json_array_size(s->simulate) : s->reads;

		s->is_unlimited = true;
		for (size_t i = 0; i < count; i++)
			json_object_del(json_array_get(s->simulate, i), "gas");
		chain_rpc_call(s->client->rpc, "eth_simulateV1",
			       simulate_params(json_incref(s->simulate)),
			       on_simulated, s);
		return;
	}
	calls = json_array();
	changes = json_array();
	treasury = json_array();
	for (uint32_t i = 0; i < s->call_count; i++)
		json_push(calls,
			  call_result(s, i, json_array_get(results, s->at[i])));
	if (ok)
		put_changes(s, changes, treasury, results);
	o = json_object();
	json_put(o, "ok", json_boolean(ok));
	json_put(o, "reason",
		 json_text(s->verdict.reason.text,
			   strlen(s->verdict.reason.text)));
	json_put(o, "held", json_boolean(ok && s->verdict.held));
	json_put(o, "binds",
		 json_boolean(mainchain_protocol(s->client->main) >=
			      PROTOCOL_PROXY_BINDING));
	if (mainchain_protocol(s->client->main) >= PROTOCOL_TRUE_RESULTS &&
	    s->client->head.version >= GATEWAY_WITH_FREEZE)
		json_put(o, "checks_results", json_true());
	if (s->client->head.safety.frozen_since_s != 0)
		json_put(o, "frozen", json_true());
	json_put(o, "calls", calls);
	json_put(o, "changes", changes);
	json_put(o, "treasury", treasury);
	json_put(o, "read_ms", json_u64(network_time_ms()));
	if (s->needs_trace)
		json_put(o, "traced", json_string("unavailable"));
	s->result = o;
	if (s->needs_trace && ok && results &&
	    !evm_address_is_zero(&s->trace.holder))
		trace_balances(s, results);
	else
		finish(s, ERR_OK, NULL, o);
}

/* An older gateway would take the flag for gas, and report too little gas. */
static void check_gateway_version(struct simulation *s)
{
	const uint64_t version = head_version(s->client);

	if (version == 0 || version >= GATEWAY_WITH_FREEZE)
		return;
	for (uint32_t i = 0; i < s->call_count; i++) {
		if (!s->calls[i].call.require_true)
			continue;
		s->verdict.state = DRY_RUN_BAD;
		snprintf(s->verdict.reason.text, sizeof(s->verdict.reason.text),
			 "gateway version %" PRIu64
			 " cannot check that a call returns true; see \"chain "
			 "upgrade\"",
			 version);
	}
}

/* A long list divides its gas, and a payee that runs out of gas gives no
 * reason.
 */
static void explain_shared_gas(struct simulation *s)
{
	const uint64_t most =
		chain_pay_gas(mainchain_protocol(s->client->main));
	const struct err_text bare = s->verdict.reason;

	if (strncmp(bare.text, "FailedCall()", strlen("FailedCall()")) != 0 &&
	    strcmp(bare.text, CHAIN_NO_REASON) != 0)
		return;
	for (uint32_t i = 0; i < s->call_count; i++) {
		const struct chain_call *call = &s->calls[i].call;

		if (call_is_payment(call, &s->client->config->contracts) &&
		    call->gas < most)
			err_set(&s->verdict.reason, ERR_CHAIN_REVERTED,
				"%.80s; each payment of this list gets only "
				"%" PRIu64 " gas instead of %" PRIu64
				", so pay a recipient that needs more in a "
				"shorter list",
				bare.text, call->gas, most);
	}
}

/* Add whole tokens to ERC20InsufficientBalance, if it can concern only one
 * token. */
static void explain_token_shortfall(struct simulation *s)
{
	const struct simulated_call *first = &s->calls[0];
	const struct err_text bare = s->verdict.reason;
	char digits[2][U256_TEXT_BYTES], whole[2][U256_DECIMAL_BYTES];
	const struct chain_contracts *ours = &s->client->config->contracts;
	struct evm_address token;
	struct u256 amount;

	if (!chain_call_token(&token, &first->call, ours))
		return;

	const int decimals = evm_address_equal(&token, &ours->token)
				     ? (int)U256_COIN_PLACES
				     : first->decimals;

	if (decimals < 0 ||
	    sscanf(bare.text,
		   "ERC20InsufficientBalance(%*[^,], %78[0-9], %78[0-9])",
		   digits[0], digits[1]) != 2)
		return;
	for (uint32_t i = 0; i < s->call_count; i++)
		if (s->first[i] != 0)
			return;
	for (size_t i = 0; i < 2; i++) {
		if (!u256_parse_amount(&amount, digits[i]))
			return;
		u256_format_decimal(whole[i], &amount, (unsigned)decimals);
	}
	if (strlen(bare.text) + strlen(whole[0]) + strlen(whole[1]) < 200)
		err_set(&s->verdict.reason, ERR_CHAIN_REVERTED,
			"%s: %s tokens are available, but %s are needed",
			bare.text, whole[0], whole[1]);
}

static void on_verdict(void *context, enum err e, const json_t *result,
		       const char *data, const struct err_text *text)
{
	struct simulation *s = context;

	(void)result;
	if (e != ERR_OK && e != ERR_CHAIN_REVERTED) {
		finish(s, e, text->text, NULL);
		return;
	}
	dry_run_judge(&s->verdict, e, data, text);
	if (s->verdict.fails) {
		explain_shared_gas(s);
		explain_token_shortfall(s);
	}
	check_gateway_version(s);
	for (uint32_t i = 0; i < s->call_count; i++)
		if (proxy_differs(&s->targets[i], &s->behind[i],
				  &s->verdict.reason))
			s->verdict.state = DRY_RUN_BAD;
	chain_rpc_call(s->client->rpc, "eth_simulateV1",
		       simulate_params(json_incref(s->simulate)), on_simulated,
		       s);
}

/* Our own proxies change by votes alone. */
static bool may_be_proxy(const struct simulation *s, uint32_t i)
{
	const struct chain_contracts *ours = &s->client->config->contracts;
	const struct proxy *p = &s->targets[i];

	return !evm_address_is_zero(&p->implementation) ||
	       (!evm_address_equal(&p->at, &ours->gateway) &&
		!evm_address_equal(&p->at, &ours->parameters) &&
		!evm_address_equal(&p->at, &ours->treasury));
}

bool call_is_payment(const struct chain_call *call,
		     const struct chain_contracts *ours)
{
	struct reader r;

	return evm_address_equal(&call->target, &ours->treasury) &&
	       (abi_begin(&r, call->data, "sendNative(address,uint256)") ||
		abi_begin(&r, call->data,
			  "sendToken(address,address,uint256)"));
}

/* Payments never name a code hash, and need none. */
static bool lacks_code_hash(const struct chain_call *call,
			    const struct chain_contracts *ours)
{
	static const struct hash NONE;

	return !call_is_payment(call, ours) &&
	       hash_equal(&call->code_hash, &NONE);
}

/* Set first[i] to the first payment of the same asset, or to i for any other
 * call. A repeated payment costs only the request for its recipient's balance.
 */
static void group_payments(uint32_t first[LIMIT_EXECUTED_ACTIONS],
			   const struct chain_batch_data *batch,
			   const struct chain_contracts *ours)
{
	struct evm_address assets[LIMIT_EXECUTED_ACTIONS] = {{{0}}};
	bool pays[LIMIT_EXECUTED_ACTIONS];
	struct reader r;

	for (uint32_t i = 0; i < batch->call_count; i++) {
		const struct chain_call *call = &batch->calls[i];

		first[i] = i;
		pays[i] = call_is_payment(call, ours) &&
			  evm_address_is_zero(&call->implementation);
		if (abi_begin(&r, call->data,
			      "sendToken(address,address,uint256)"))
			word_read_address(&r, &assets[i]);
		for (uint32_t k = 0; pays[i] && k < first[i]; k++)
			if (pays[k] &&
			    evm_address_equal(&assets[k], &assets[i]))
				first[i] = k;
	}
}

/* A trace is costly, and ordinary payments and calls need none. */
static bool needs_trace(const struct chain_batch_data *batch)
{
	for (uint32_t i = 0; i < batch->call_count; i++)
		if (batch->calls[i].by_treasury ||
		    batch->calls[i].signature.size > 0)
			return true;
	return false;
}

/* Add the requests whose results read_details() takes, and return their number.
 * `questions` may be NULL. */
static uint32_t request_details(json_t *questions,
				const struct chain_call *call,
				const struct chain_contracts *ours)
{
	const bool needs_code = lacks_code_hash(call, ours);
	struct evm_address token;
	const bool needs_decimals = chain_call_needs_decimals(
		&token, &call->target, call->data, ours);

	if (questions && needs_code)
		json_push(questions, json_pack("[s,[o,s]]", "eth_getCode",
					       json_data(call->target.b,
							 EVM_ADDRESS_BYTES),
					       "latest"));
	if (questions && needs_decimals) {
		json_push(questions, view_request(&token, "decimals()", NULL));
		json_push(questions, view_request(&token, "symbol()", NULL));
	}
	return (uint32_t)needs_code + 2u * needs_decimals;
}

/* Returns the position of the next result. */
static size_t read_details(struct simulated_call *c, const json_t *answers,
			   size_t at, const struct chain_contracts *ours)
{
	struct evm_address token;
	struct bytes code;
	uint64_t decimals;

	if (lacks_code_hash(&c->call, ours) &&
	    json_read_bytes(&code, json_array_get(answers, at++))) {
		/* Call data for an account without code is a mistake, and the
		 * hash of such an account depends on whether it exists. */
		c->has_code_hash = code.size > 0;
		keccak256(&c->code_hash, code.data, code.size);
		free((void *)code.data);
	}
	if (!chain_call_needs_decimals(&token, &c->call.target, c->call.data,
				       ours))
		return at;
	if (view_number(&decimals, json_array_get(answers, at++)) &&
	    decimals <= DECIMALS_MAX)
		c->decimals = (int)decimals;
	c->symbol = balance_symbol(json_array_get(answers, at++));
	return at;
}

static void on_before(void *context, enum err e, const json_t *answers,
		      const char *data, const struct err_text *text)
{
	struct simulation *s = context;
	size_t at = s->effect_count;

	(void)data;
	if (e != ERR_OK) {
		finish(s, e, text->text, NULL);
		return;
	}
	for (uint32_t i = 0; i < s->effect_count; i++)
		s->known[i] =
			effect_read(&s->before[i], json_array_get(answers, i));
	for (uint32_t i = 0; i < s->call_count; i++) {
		if (may_be_proxy(s, i) &&
		    !proxy_read(&s->behind[i], json_array_get(answers, at++))) {
			finish(s, ERR_CHAIN_ANSWER,
			       "cannot determine whether a call target is a "
			       "proxy",
			       NULL);
			return;
		}
		if (s->first[i] < i)
			s->calls[i].decimals = s->calls[s->first[i]].decimals;
		else
			at = read_details(&s->calls[i], answers, at,
					  &s->client->config->contracts);
	}
	client_ask(s->client, json_incref(s->dry_run), on_verdict, s);
}

static struct bytes copy_bytes(struct bytes from)
{
	uint8_t *data = mem_alloc(from.size + 1);

	if (from.size > 0)
		memcpy(data, from.data, from.size);
	return (struct bytes){data, from.size};
}

static void copy_call(struct simulated_call *out, const struct chain_call *call)
{
	*out = (struct simulated_call){.call = call_as_proposed(call),
				       .decimals = -1};
	out->call.data = copy_bytes(out->call.data);
	out->call.signature = copy_bytes(out->call.signature);
}

static void begin(struct bridge_chain *c, const struct chain_batch_data *batch,
		  uint64_t ticket, struct shared_read *shared)
{
	const struct chain_contracts *ours = &c->config->contracts;
	const struct evm_address *safe = &c->contract_check.safe;
	struct simulation *s = mem_alloc(sizeof(*s));
	json_t *questions = json_array();

	s->client = c;
	s->ticket = ticket;
	s->shared = shared;
	s->call_count = batch->call_count;
	s->change_count =
		effects_of(s->effects, batch->calls, batch->call_count, ours);
	s->effect_count = s->change_count;
	s->needs_trace = needs_trace(batch);
	group_payments(s->first, batch, ours);
	s->trace = (struct balance_trace){.chain = c->config->chain_id,
					  .ours = ours};
	if (c->contract_check.safe_known) {
		s->trace.holder =
			evm_address_is_zero(safe) ? ours->treasury : *safe;
		s->effect_count += effects_on_treasury(
			s->effects + s->change_count, batch->calls,
			batch->call_count, ours, &s->trace.holder);
	}
	s->dry_run = dry_run_question(batch, &ours->gateway);
	s->simulate = simulate_calls(s, batch);
	for (uint32_t i = 0; i < batch->call_count; i++)
		copy_call(&s->calls[i], &batch->calls[i]);
	for (uint32_t i = 0; i < s->effect_count; i++)
		json_array_append_new(questions,
				      effect_question(&s->effects[i], NULL));
	for (uint32_t i = 0; i < s->call_count; i++) {
		s->targets[i] = (struct proxy){s->calls[i].call.target,
					       batch->calls[i].implementation};
		if (may_be_proxy(s, i))
			json_array_append_new(
				questions, proxy_question(&s->targets[i].at));
		if (s->first[i] == i)
			request_details(questions, &s->calls[i].call, ours);
	}
	if (json_array_size(questions) == 0)
		json_array_append_new(questions,
				      json_pack("[s,[]]", "eth_blockNumber"));
	chain_rpc_each(c->rpc, questions, on_before, s);
}

void simulate_begin(struct bridge_chain *c,
		    const struct chain_batch_data *batch, uint64_t ticket)
{
	if (c->simulations == SIMULATIONS_MAX) {
		c->main->host.respond(c->main->host.context, ticket, ERR_BUSY,
				      "too many simulations are in progress",
				      NULL);
		return;
	}
	c->simulations++;
	begin(c, batch, ticket, NULL);
}

/* --- For the public --- */

static void begin_shared(struct shared_read *q, const void *batch)
{
	begin(q->client, batch, 0, q);
}

/* The digest leaves out the implementations and the signatures, on which the
 * result depends. */
static void name_batch(struct hash *out, const struct chain_batch_data *batch)
{
	struct hasher h;

	chain_batch_digest(out, NULL, batch);
	hasher_init(&h, "bcai-gov/simulation/1");
	hasher_add(&h, out->b, HASH_BYTES);
	for (uint32_t i = 0; i < batch->call_count; i++) {
		const struct chain_call *call = &batch->calls[i];

		hasher_add(&h, call->implementation.b, EVM_ADDRESS_BYTES);
		if (call->signature.size > 0)
			hasher_add(&h, call->signature.data,
				   call->signature.size);
		hasher_add(&h, &call->by_treasury, sizeof(call->by_treasury));
	}
	hasher_final(&h, out);
}

enum err simulate_shared(struct bridge_chain *c, json_t **result,
			 const struct chain_batch_data *batch, bool is_proposed,
			 struct err_text *text)
{
	struct shared_read_request request = {
		.kind = is_proposed ? INQUIRY_PROPOSAL : INQUIRY_ACTIONS,
		/* The verdict, and up to three simulations. */
		.calls = 3u + needs_trace(batch),
		.begin = begin_shared,
		.subject = batch,
	};
	const struct chain_contracts *ours = &c->config->contracts;
	uint32_t first[LIMIT_EXECUTED_ACTIONS];

	group_payments(first, batch, ours);
	for (uint32_t i = 0; i < batch->call_count; i++) {
		const struct chain_call *call = &batch->calls[i];

		/* A call has up to two effects and a proxy. */
		request.calls +=
			first[i] < i ? 1
				     : 3 + request_details(NULL, call, ours);
	}
	name_batch(&request.key, batch);
	return shared_read_get(c, result, &request, text);
}
