#include "cli/evm/deploy_plan.h"

#include "chain/describe.h"
#include "chain/evm_tx.h"
#include "chain/values.h"
#include "cli/core/render.h"
#include "cli/evm/gateway_state.h"
#include "cli/evm/log_search.h"
#include "cli/evm/new_token.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define TOKEN_DECIMALS 18u
/* StakeVault.MAX_TOTAL, 2^56 micro-tokens, in whole tokens. */
#define VAULT_TOKENS_MAX "72057594037"
/* Not a round amount, so that a token that rounds transfers is detected. */
#define TRIAL_AMOUNT  "1.234567e18"
#define HOLDER_BLOCKS 1000u /* searched for recipients of the token */
#define HOLDERS_MAX   8u

struct planning {
	struct deploy_plan *plan;
	struct deployment *found;
	struct chain_client *client;
	const struct deploy_spec *spec;
	struct arena arena;
	struct hash amount; /* of the trial deposit */
	struct err_text *text;
};

static void warn(struct planning *p, json_t *sentence)
{
	json_push(p->plan->warnings, sentence);
}

/* ---- Token and Safe ---- */

static void check_supply(struct planning *p, const void *supply)
{
	struct u256 most;

	if (u256_parse_amount(&most, VAULT_TOKENS_MAX "e18") &&
	    memcmp(supply, most.b, U256_BYTES) > 0 && !p->spec->is_second)
		warn(p, json_sprintf("the token's supply exceeds the vault's "
				     "capacity of %s tokens; deposits are "
				     "rejected once it is full",
				     show_thousands(VAULT_TOKENS_MAX)));
}

static enum err check_token(struct planning *p)
{
	const struct evm_address *token = p->spec->token;
	char shown[EVM_ADDRESS_TEXT_BYTES];
	struct hash decimals, supply;
	enum err e;

	if (!token) {
		struct bytes code = deploy_token_code(&p->arena, p->spec);

		/* The supply is the constructor's last argument. */
		check_supply(p, code.data + code.size - EVM_WORD_BYTES);
		return ERR_OK;
	}
	evm_address_format(shown, token);
	e = chain_client_view(p->client, &decimals, 1, token, "decimals()",
			      NULL, p->text);
	if (!e)
		e = chain_client_view(p->client, &supply, 1, token,
				      "totalSupply()", NULL, p->text);
	if (e == ERR_CHAIN_CONTRACTS)
		return err_set(
			p->text, ERR_CHAIN_REVERTED,
			"--token: there is no ERC-20 token at %s on this "
			"chain",
			shown);
	if (e)
		return e;
	if (abi_word_number(&decimals) != TOKEN_DECIMALS)
		return err_set(p->text, ERR_CHAIN_REVERTED,
			       "--token: %s has %" PRIu64
			       " decimals, but the vault requires 18",
			       shown, abi_word_number(&decimals));
	check_supply(p, supply.b);
	return ERR_OK;
}

static enum err check_safe(struct planning *p)
{
	const struct evm_address *safe = &p->spec->safe;
	char shown[EVM_ADDRESS_TEXT_BYTES];
	struct hash threshold, owners[2]; /* an offset and a count */
	bool unused;
	enum err e;

	if (evm_address_is_zero(safe))
		return ERR_OK;
	e = chain_client_view(p->client, &threshold, 1, safe, "getThreshold()",
			      NULL, p->text);
	if (!e)
		e = gateway_is_module(&unused, p->client, safe, safe, p->text);
	evm_address_format(shown, safe);
	if (e == ERR_CHAIN_CONTRACTS || (!e && hash_is_zero(&threshold)))
		return err_set(p->text, ERR_USAGE,
			       "--safe: there is no Safe at %s on this chain",
			       shown);
	if (e)
		return e;
	e = chain_client_view(p->client, owners, 2, safe, "getOwners()", NULL,
			      p->text);
	/* The implementation behind a Safe's proxy has a threshold too, but its
	 * getOwners() reverts or ends at an invalid opcode. */
	if (e == ERR_CHAIN_CONTRACTS || e == ERR_CHAIN_REFUSED ||
	    (!e && hash_is_zero(&owners[1])))
		return err_set(p->text, ERR_USAGE,
			       "--safe: %s reports no owners, who would have "
			       "to enable the treasury; give the address of "
			       "your Safe, not of its implementation",
			       shown);
	return e;
}

/* ---- The holder of the trial deposit ---- */

static bool has_tokens(struct planning *p, const struct evm_address *who)
{
	struct hash account = abi_address_word(who), balance;
	struct err_text unused;

	return !evm_address_is_zero(who) &&
	       !chain_client_view(p->client, &balance, 1,
				  &p->found->contracts.token,
				  "balanceOf(address)", &account, &unused) &&
	       hash_compare(&balance, &p->amount) >= 0;
}

/* Search the recipients of the latest transfers. */
static bool find_recipient(struct planning *p, struct evm_address *out)
{
	const struct log_query query = {
		.contract = p->found->contracts.token,
		.event = {"Transfer(address,address,uint256)"},
		.count = HOLDERS_MAX,
		.blocks = HOLDER_BLOCKS,
	};
	struct log_list logs;
	bool found = false;

	/* Any holder is sufficient, so the list need not be complete. */
	(void)!log_search(&logs, p->client, &query);
	for (size_t i = 0; !found && i < logs.count; i++) {
		*out = abi_word_address(&logs.log[i].topic[2]);
		found = has_tokens(p, out);
	}
	log_list_fini(&logs);
	return found;
}

/* Leaves plan->holder zero if no deposit can or need be tried. */
static enum err choose_holder(struct planning *p)
{
	const struct evm_address *payer = evm_key_address(p->spec->payer);
	struct evm_address *holder = &p->plan->holder, recipient;

	if (!p->spec->token || p->spec->is_second) {
		memset(holder, 0, sizeof(*holder));
		return ERR_OK;
	}
	if (!evm_address_is_zero(holder))
		return has_tokens(p, holder)
			       ? ERR_OK
			       : err_set(p->text, ERR_USAGE,
					 "--token-holder must own at least 2 "
					 "tokens");
	if (has_tokens(p, payer))
		*holder = *payer;
	else if (has_tokens(p, &p->spec->safe))
		*holder = p->spec->safe;
	else if (find_recipient(p, &recipient))
		*holder = recipient;
	else
		warn(p, json_string("no trial deposit was made, because no "
				    "owner of the token was found; name one "
				    "with --token-holder"));
	return ERR_OK;
}

/* ---- Simulation ---- */

static void add_call(json_t *calls, const struct evm_address *from,
		     const struct evm_address *to, struct bytes data)
{
	json_push(calls, json_pack("{sososo}", "from",
				   json_data(from->b, EVM_ADDRESS_BYTES), "to",
				   json_data(to->b, EVM_ADDRESS_BYTES), "input",
				   json_data(data.data, data.size)));
}

/* Some EVM nodes cannot simulate a transaction that creates a contract. The
 * simulation therefore puts this code at an unused address. It runs its call
 * data as creation code, and passes on the reason of a failure:
 *
 *   calldatacopy(0, 0, calldatasize())
 *   if create(0, 0, calldatasize()) { stop() }
 *   returndatacopy(0, 0, returndatasize())
 *   revert(0, returndatasize()) */
#define FACTORY_CODE "0x365f5f37365f5ff06012573d5f5f3e3d5ffd5b00"
static const struct evm_address FACTORY = {{0xfa, 0xc7, 0x02, 0x11}};
/* Unused addresses for the two halves of the gateway's implementation. */
static const struct evm_address SAFEGUARDS = {{0xfa, 0xc7, 0x02, 0x12}};
static const struct evm_address IMPLEMENTATION = {{0xfa, 0xc7, 0x02, 0x13}};

static void put_code(json_t *overrides, const struct evm_address *at,
		     const char *code)
{
	json_t *address = json_data(at->b, EVM_ADDRESS_BYTES);

	json_object_set_new(overrides, json_string_value(address),
			    json_pack("{ssss}", "code", code, "nonce", "0x1"));
	json_decref(address);
}

/* The results of the calls as a new array, or NULL if the endpoint cannot
 * simulate them. */
static json_t *run_calls(struct planning *p, json_t *overrides, json_t *calls)
{
	json_t *blocks = NULL;

	(void)!chain_client_ask_fresh(
		p->client, &blocks, "eth_simulateV1",
		json_pack("[{s[{sOsO}]}s]", "blockStateCalls", "stateOverrides",
			  overrides, "calls", calls, "latest"),
		p->text);

	json_t *results = json_incref(
		json_object_get(json_array_get(blocks, 0), "calls"));

	json_decref(blocks);
	return results;
}

/* Put a contract at an address without paying for its code: the creation code
 * is called there, and then replaced by the code that it returns. */
static bool put_contract(struct planning *p, json_t *overrides,
			 const struct evm_address *at, struct bytes creation)
{
	json_t *hex = json_data(creation.data, creation.size);
	json_t *calls = json_array();

	put_code(overrides, at, json_string_value(hex));
	add_call(calls, evm_key_address(p->spec->payer), at,
		 (struct bytes){creation.data, 0});

	json_t *results = run_calls(p, overrides, calls);
	const char *code =
		json_get_text(json_array_get(results, 0), "returnData");
	const bool has_code = strlen(code) > strlen("0x");

	put_code(overrides, at, code);
	json_decref(results);
	json_decref(calls);
	json_decref(hex);
	return has_code;
}

/* An endpoint limits the gas of a whole simulation. Under EIP-8037, creating
 * the gateway's implementation in it would exceed the usual limit. */
static json_t *run_deployment(struct planning *p, json_t *calls)
{
	json_t *overrides = json_object(), *results = NULL;

	put_code(overrides, &FACTORY, FACTORY_CODE);
	if (!evm_address_is_zero(&p->found->implementation) ||
	    (put_contract(p, overrides, &SAFEGUARDS,
			  chain_creation_code("GatewaySafeguards")) &&
	     put_contract(p, overrides, &IMPLEMENTATION,
			  deploy_gateway_code(&p->arena, &SAFEGUARDS))))
		results = run_calls(p, overrides, calls);
	json_decref(overrides);
	return results;
}

/* Creations precede all other calls, so their number gives the nonce. */
static void add_creation(struct planning *p, json_t *calls,
			 struct evm_address *at, struct bytes code)
{
	evm_created_address(at, &FACTORY, 1 + json_array_size(calls));
	add_call(calls, evm_key_address(p->spec->payer), &FACTORY, code);
}

static void add_deposit(struct planning *p, json_t *calls,
			const struct chain_contracts *c)
{
	const struct evm_address *holder = &p->plan->holder;
	struct hash words[2] = {abi_address_word(&c->vault), p->amount};

	add_call(calls, holder, &c->token,
		 chain_encode_call(&p->arena, "approve(address,uint256)", words,
				   2));
	add_call(calls, holder, &c->vault,
		 chain_encode_call(&p->arena, "fund(uint256)", &p->amount, 1));
}

static const json_t *revert_data(const json_t *call)
{
	const json_t *data =
		json_object_get(json_object_get(call, "error"), "data");

	return json_is_string(data) ? data
				    : json_object_get(call, "returnData");
}

/* Whether the first failure is due to the endpoint's gas limit. Our
 * constructors give a reason for every rejection, whereas a token need not. */
static bool lacks_gas(const json_t *results, size_t creations)
{
	for (size_t i = 0; i < json_array_size(results); i++) {
		const json_t *call = json_array_get(results, i);
		const char *message = json_get_text(
			json_object_get(call, "error"), "message");

		if (strcmp(json_get_text(call, "status"), "0x0") == 0)
			return json_string_length(revert_data(call)) <=
				       strlen("0x") &&
			       (i < creations ||
				strcasestr(message, "out of gas"));
	}
	return false;
}

static enum err call_failed(struct planning *p, const json_t *call,
			    bool is_deposit)
{
	char token[EVM_ADDRESS_TEXT_BYTES], reason[96] = "";
	struct bytes data;

	if (json_read_bytes(&data, revert_data(call))) {
		chain_revert_describe(reason, sizeof(reason), data);
		free((void *)data.data);
	}
	evm_address_format(token, &p->found->contracts.token);
	if (!is_deposit)
		return err_set(p->text, ERR_CHAIN_REVERTED,
			       "the simulated deployment failed: %s", reason);
	return err_set(p->text, ERR_CHAIN_REVERTED,
		       "a trial deposit of token %s failed (%s); the vault "
		       "needs a token that is transferable without fees or "
		       "rounding",
		       token, reason);
}

/* `creations` is the number of calls before the trial deposit. */
static enum err read_simulation(struct planning *p, uint64_t *gas,
				const json_t *results, size_t creations)
{
	for (size_t i = 0; i < json_array_size(results); i++) {
		const json_t *call = json_array_get(results, i);
		uint64_t status = 0;

		if (!json_read_quantity(&status,
					json_object_get(call, "status")) ||
		    (i + 1 == creations &&
		     !json_read_quantity(gas,
					 json_object_get(call, "gasUsed"))))
			return err_set(p->text, ERR_CHAIN_ANSWER,
				       "unexpected result of eth_simulateV1");
		if (status != 1)
			return call_failed(p, call, i >= creations);
	}
	p->plan->deposit_tried = json_array_size(results) > creations;
	return ERR_OK;
}

/* Run the missing transactions and the trial deposit on top of the latest
 * block. *gas is that of `Deployment`, or 0 if the endpoint cannot simulate. */
static enum err simulate(struct planning *p, uint64_t *gas)
{
	struct deployment d = *p->found;
	json_t *calls = json_array(), *results;
	struct evm_address at;
	size_t creations, count;
	enum err e;

	if (evm_address_is_zero(&d.contracts.token))
		add_creation(p, calls, &d.contracts.token,
			     deploy_token_code(&p->arena, p->spec));
	if (evm_address_is_zero(&d.implementation))
		d.implementation = IMPLEMENTATION;
	add_creation(p, calls, &at,
		     deploy_contracts_code(&p->arena, p->spec, &d));
	deploy_derive(&d.contracts, &at);
	creations = json_array_size(calls);
	if (!evm_address_is_zero(&p->plan->holder))
		add_deposit(p, calls, &d.contracts);
	count = json_array_size(calls);
	results = run_deployment(p, calls);
	json_decref(calls);
	*gas = 0;
	if (json_array_size(results) == count &&
	    !lacks_gas(results, creations)) {
		e = read_simulation(p, gas, results, creations);
	} else {
		e = ERR_OK;
		warn(p, json_sprintf("the endpoint cannot simulate the "
				     "deployment (eth_simulateV1), so %s",
				     count > creations
					     ? "no trial deposit was made; try "
					       "--dry-run with another endpoint"
					     : "its cost is a rough estimate"));
	}
	json_decref(results);
	return e;
}

/* ---- Cost ---- */

static enum err add_cost(struct planning *p, uint64_t gas, struct bytes code)
{
	unsigned __int128 fee_wei = 0;
	enum err e =
		chain_client_reckon(p->client, &fee_wei, gas, code, p->text);

	p->found->transactions++;
	p->found->gas += gas;
	p->found->fee_wei += fee_wei;
	return e;
}

static enum err estimate(struct planning *p, uint64_t *gas, struct bytes code)
{
	return chain_client_estimate(p->client, gas,
				     evm_key_address(p->spec->payer), NULL,
				     code, p->text);
}

static enum err add_estimate(struct planning *p, struct bytes code)
{
	uint64_t gas = 0;
	const enum err e = estimate(p, &gas, code);

	return e ? e : add_cost(p, gas, code);
}

static enum err add_implementation(struct planning *p)
{
	enum err e = ERR_OK;

	if (!evm_address_is_zero(&p->found->implementation))
		return ERR_OK;
	if (evm_address_is_zero(&p->found->safeguards))
		e = add_estimate(p, chain_creation_code("GatewaySafeguards"));
	return e ? e
		 : add_estimate(p, deploy_gateway_code(&p->arena, &SAFEGUARDS));
}

/* The chain can estimate only the next call, once the contracts exist. */
static enum err add_handover(struct planning *p)
{
	struct new_token_calls calls;
	enum err e = new_token_missing(&calls, &p->arena, p->found, p->client,
				       p->spec, p->text);

	for (unsigned i = 0; !e && i < calls.count; i++) {
		const struct new_token_call *call = &calls.list[i];
		uint64_t gas = call->usual_gas;

		if (i == 0 &&
		    !evm_address_is_zero(&p->found->contracts.gateway))
			e = chain_client_estimate(
				p->client, &gas,
				evm_key_address(p->spec->payer), &call->to,
				call->data, p->text);
		if (!e)
			e = add_cost(p, gas, call->data);
	}
	return e;
}

/* `contracts_gas` is 0 if it was not simulated. The gas of the implementation
 * then replaces it, because both create a similar amount of code. */
static enum err add_costs(struct planning *p, uint64_t contracts_gas)
{
	enum err e = add_implementation(p);

	if (!e && !contracts_gas)
		e = estimate(p, &contracts_gas,
			     deploy_gateway_code(&p->arena, &SAFEGUARDS));
	if (!e)
		e = add_cost(p, contracts_gas,
			     chain_creation_code("Deployment"));
	if (!e && evm_address_is_zero(&p->found->contracts.token))
		e = add_estimate(p, deploy_token_code(&p->arena, p->spec));
	return e ? e : add_handover(p);
}

static enum err check_payer(struct planning *p)
{
	const struct evm_address *payer = evm_key_address(p->spec->payer);
	const struct fee_market *market = chain_client_market(p->client);
	uint64_t cap = chain_client_fee_cap_gwei(p->client);
	char address[EVM_ADDRESS_TEXT_BYTES], amount[U256_DECIMAL_BYTES];
	unsigned __int128 wei = p->found->fee_wei;
	struct u256 balance, fee = {{0}};
	struct fees fees;
	enum err e;

	fee_market_format_gwei(amount, fee_market_price(market));
	if (fee_market_offer(market, &fees, cap, p->text))
		return err_set(p->text, ERR_CHAIN_FEE_CAP,
			       "gas costs %s gwei and the cap is %" PRIu64
			       " gwei; raise it with --fee-cap-gwei",
			       amount, cap);
	e = chain_client_balance(p->client, &balance, payer, p->text);
	for (size_t i = U256_BYTES; wei; wei >>= 8)
		fee.b[--i] = (uint8_t)wei;
	if (e || memcmp(balance.b, fee.b, U256_BYTES) >= 0)
		return e;
	evm_address_format(address, payer);
	u256_format(amount, &fee);
	return err_set(p->text, ERR_CHAIN_PAYER_LOW,
		       "%s needs about %s for the deployment", address,
		       show_coins_on(chain_client_id(p->client), amount));
}

enum err deploy_plan(struct deploy_plan *plan, struct deployment *found,
		     struct chain_client *c, const struct deploy_spec *spec,
		     struct err_text *text)
{
	struct planning p = {.plan = plan,
			     .found = found,
			     .client = c,
			     .spec = spec,
			     .text = text};
	struct u256 amount;
	uint64_t gas = 0;
	enum err e;

	(void)!u256_parse_amount(&amount, TRIAL_AMOUNT);
	memcpy(p.amount.b, amount.b, HASH_BYTES);
	arena_init(&p.arena, DEPLOY_CODE_BYTES);
	e = check_token(&p);
	if (!e)
		e = check_safe(&p);
	if (!e)
		e = choose_holder(&p);
	if (!e)
		e = simulate(&p, &gas);
	if (!e)
		e = add_costs(&p, gas);
	if (!e)
		e = check_payer(&p);
	arena_fini(&p.arena);
	return e;
}

enum err deploy_plan_handover(struct deployment *found, struct chain_client *c,
			      const struct deploy_spec *spec,
			      struct err_text *text)
{
	struct planning p = {
		.found = found, .client = c, .spec = spec, .text = text};
	enum err e;

	arena_init(&p.arena, DEPLOY_CODE_BYTES);
	e = add_handover(&p);
	arena_fini(&p.arena);
	return e;
}

enum err deploy_plan_implementation(struct deployment *out,
				    struct chain_client *c,
				    const struct deploy_spec *spec,
				    struct err_text *text)
{
	struct planning p = {
		.found = out, .client = c, .spec = spec, .text = text};
	enum err e = deploy_find_implementation(out, c, spec, text);

	if (e)
		return e;
	arena_init(&p.arena, DEPLOY_CODE_BYTES);
	e = add_implementation(&p);
	arena_fini(&p.arena);
	return e;
}
