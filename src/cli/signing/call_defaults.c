#include "cli/signing/call_defaults.h"

#include "admin/json/json.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "chain/abi.h"
#include "chain/call_result.h"
#include "cli/signing/sign.h"

#include <inttypes.h>

/* The gas that the calls of one chain batch share. SPEC main-chain 5. */
#define BATCH_GAS UINT64_C(12000000)
/* The cost of a transaction, which a simulation counts and a call does not pay.
 */
#define TRANSACTION_GAS 21000u
/* The gas cannot change after the vote, so it must survive a repricing. Under
 * EIP-8037 a new storage slot costs about 110,000 gas, five times as much as
 * before. The reserve pays for one slot that the simulation did not create. */
#define REPRICING_FACTOR 5u
#define RESERVE_GAS	 150000u
#define GAS_STEP	 10000u
/* The gas that is left for each other action of a long list. */
#define LISTED_PAYMENT_GAS (BATCH_GAS / ACTIONS_MAX)

/* One call and the node's simulation of it. */
struct trial {
	struct cli *cli;
	uint32_t number; /* of the action, from 1 */
	struct action_call *call;
	bool by_treasury;
	const json_t *simulation; /* NULL if there is none */
	const json_t *result;	  /* the call's entry in it, or NULL */
	const char *problem;	  /* why there is no simulation */
	struct err_text *text;
};

/* An equal share of the gas that the other actions leave. */
static uint64_t gas_share(const struct action *actions,
			  const struct call_omitted *omitted, uint32_t count)
{
	uint64_t left = BATCH_GAS, open = 0;

	for (uint32_t i = 0; i < count; i++) {
		uint64_t gas = 0;

		if (omitted[i].gas)
			open++;
		else if (action_is_call(&actions[i]))
			gas = actions[i].call.gas;
		else if (count > LIMIT_ACTIONS)
			gas = LISTED_PAYMENT_GAS;
		else if (actions[i].kind == ACTION_TRANSFER)
			gas = chain_pay_gas(PROTOCOL_VERSION);
		left -= gas < left ? gas : left;
	}
	return open ? left / open : left;
}

/* Returns NULL, with the reason in `error`, if the node cannot simulate. */
static json_t *simulate(struct cli *cli, uint32_t type,
			const struct action_list *actions, struct arena *arena,
			struct admin_error *error)
{
	const size_t size = actions_size(actions);
	uint8_t *layout = arena_alloc(arena, size);
	json_t *params, *simulation = NULL;
	struct writer w;

	if (!layout || cli_signs_offline(cli)) {
		admin_error_set(error, layout ? ERR_UNREACHABLE : ERR_NO_MEMORY,
				NULL);
		return NULL;
	}
	writer_init(&w, layout, size);
	actions_write(&w, actions);
	params = cli_params_text("type", proposal_type_name(type));
	json_put(params, "actions", json_hex(layout, size));
	return cli_ask(cli, "action.simulate", params, &simulation, error)
		       ? NULL
		       : simulation;
}

static enum err cannot_fill(const struct trial *t, const char *argument,
			    const char *why)
{
	return err_set(t->text, ERR_USAGE,
		       "action %u needs %s, because a simulation cannot "
		       "determine it: %s",
		       t->number, argument, t->simulation ? why : t->problem);
}

static enum err fill_code(const struct trial *t, bool lacks_gas)
{
	char hex[HASH_HEX_BYTES];

	/* An earlier action can create the target. The treasury itself refuses
	 * to send data to an address without code. */
	if (t->by_treasury && t->result &&
	    !json_object_get(t->result, "code_hash"))
		return ERR_OK;
	if (!json_get_hash(json_object_get(t->result, "code_hash"),
			   &t->call->code_hash))
		return cannot_fill(
			t, lacks_gas ? "code=HASH and gas=N" : "code=HASH",
			"the node reports no code at the target; check its "
			"address");
	hash_hex(hex, &t->call->code_hash);
	cli_note(t->cli, "action %u: code=%s, the hash of the target's code",
		 t->number, hex);
	return ERR_OK;
}

/* The call has its whole share of gas on entry. */
static enum err fill_gas(const struct trial *t)
{
	const uint64_t share = t->call->gas;
	uint64_t used = json_get_number(t->result, "gas_used"), gas;

	if (t->by_treasury && json_get_flag(t->result, "reverted") &&
	    !json_object_get(t->result, "code_hash") &&
	    strstr(json_get_text(t->result, "reason"), "CodeChanged("))
		return err_set(t->text, ERR_USAGE,
			       "action %u calls an address that has no "
			       "contract on this chain",
			       t->number);
	if (t->by_treasury &&
	    (json_get_flag(t->result, "reverted") ||
	     (t->result && !used && !json_get_flag(t->simulation, "ok"))))
		return err_set(t->text, ERR_USAGE,
			       "cannot determine the gas of action %u, because "
			       "the simulation fails: %s",
			       t->number,
			       json_get_text(used ? t->result : t->simulation,
					     "reason"));
	if (t->by_treasury && t->result && !used) {
		cli_note(t->cli,
			 "action %u: gas=%" PRIu64
			 ", the most available, because the node's RPC "
			 "endpoint does not report the gas of calls",
			 t->number, share);
		return ERR_OK;
	}
	if (json_get_flag(t->result, "reverted"))
		return err_set(t->text, ERR_USAGE,
			       "action %u needs gas=N, because the call fails "
			       "in a simulation: %s",
			       t->number, json_get_text(t->result, "reason"));
	if (used < TRANSACTION_GAS || used > 2 * BATCH_GAS)
		return cannot_fill(t, "gas=N",
				   "the node's RPC endpoint does not report "
				   "the gas of calls (eth_simulateV1)");
	used -= TRANSACTION_GAS;
	gas = REPRICING_FACTOR * used + RESERVE_GAS;
	gas += GAS_STEP - gas % GAS_STEP;
	t->call->gas = gas < share ? gas : share;
	cli_note(t->cli,
		 "action %u: gas=%" PRIu64 "; the call uses %" PRIu64
		 " now, and %s",
		 t->number, t->call->gas, used,
		 gas <= share ? "the rest is a margin for higher storage costs"
			      : "the limit of a chain batch leaves less than "
				"the usual margin for higher storage costs");
	return ERR_OK;
}

static void fill_returns(const struct trial *t,
			 const struct call_omitted *omitted)
{
	const bool is_declared = omitted->is_boolean;
	const enum call_returns known = call_returns_of(t->call->data);
	const bool is_bit = json_object_get(t->result, "returned") != NULL;
	const bool has_returned =
		json_is_string(json_object_get(t->result, "gas_used")) &&
		!json_get_flag(t->result, "reverted");
	/* Tokens such as USDT, and ERC-721 tokens, return nothing. */
	const bool is_boolean = is_declared || (known == CALL_RETURNS_BOOLEAN &&
						(is_bit || !has_returned));
	const bool is_certain =
		is_declared ||
		(known == CALL_RETURNS_BOOLEAN &&
		 (is_bit || !call_may_return_nothing(t->call->data)));

	/* An imported call has no returns=any, so nothing is guessed. */
	if (t->by_treasury) {
		t->call->require_true = is_certain && is_boolean;
		if (!is_certain && is_bit)
			cli_note(t->cli,
				 "action %u would count as executed even if it "
				 "returns false; a treasury-call with "
				 "returns=true prevents that",
				 t->number);
		return;
	}
	if (known == CALL_RETURNS_BOOLEAN_FIRST) {
		cli_note(
			t->cli,
			"action %u would count as executed even if it returns "
			"false, because the gateway cannot check several "
			"return values; call execTransactionFromModule instead",
			t->number);
		return;
	}
	if (!is_boolean && !is_bit)
		return;
	/* Scripts for earlier releases give both the gas and the code hash. A
	 * guess must not make their calls fail. */
	if (!omitted->gas && !omitted->code && !is_certain) {
		cli_note(t->cli,
			 "action %u would count as executed even if it returns "
			 "false; add returns=true if the function returns a "
			 "boolean",
			 t->number);
	} else if (!t->simulation) {
		cli_note(t->cli,
			 "action %u would count as executed even if it returns "
			 "false; add returns=true if the network has protocol "
			 "version %u and gateway version 3",
			 t->number, PROTOCOL_TRUE_RESULTS);
	} else if (!json_get_flag(t->simulation, "checks_results")) {
		cli_note(t->cli,
			 "action %u would count as executed even if it returns "
			 "false; checking the result needs protocol version %u "
			 "and gateway version 3 (see \"chain upgrade\")",
			 t->number, PROTOCOL_TRUE_RESULTS);
	} else {
		t->call->require_true = true;
		cli_note(t->cli, "action %u: returns=true, because %s",
			 t->number,
			 !is_boolean ? "the result looks like a boolean; if it "
				       "is a number, add returns=any"
			 : is_declared || is_bit
				 ? "the function returns a boolean; "
				   "returns=any accepts every result"
				 : "the function normally returns a boolean; "
				   "if it returns nothing, add returns=any");
	}
}

/* An approval by the gateway succeeds, but does not cover the treasury's
 * tokens. */
static void warn_of_sender(const struct trial *t)
{
	struct reader r;

	if (abi_begin(&r, t->call->data, "transfer(address,uint256)") ||
	    abi_begin(&r, t->call->data, "approve(address,uint256)"))
		cli_note(t->cli,
			 "action %u is a call by the gateway, so it does not "
			 "affect "
			 "the treasury's tokens; pay those with the action "
			 "transfer, or use treasury-call",
			 t->number);
	else if (!u256_is_zero(&t->call->value))
		cli_note(t->cli,
			 "warning: action %u is a call by the gateway with the "
			 "treasury's coins, so the gateway would own the "
			 "result; use treasury-call to call as the treasury or "
			 "its Safe",
			 t->number);
}

static enum err fill_call(const struct trial *t,
			  const struct call_omitted *omitted)
{
	enum err e = omitted->code ? fill_code(t, omitted->gas) : ERR_OK;

	if (!e && omitted->gas)
		e = fill_gas(t);
	if (!e && omitted->returns)
		fill_returns(t, omitted);
	return e;
}

/* An equal share can be too small for one expensive call. Give the spare gas of
 * the successful calls to the first treasury-call that reverted. Returns false
 * if there is nothing to give. */
static bool move_spare_gas(struct action *actions,
			   const struct call_omitted *omitted, uint32_t count,
			   const json_t *simulation)
{
	const json_t *results = json_object_get(simulation, "calls");
	struct action_call *needy = NULL;
	uint64_t spare[ACTIONS_MAX] = {0}, total = 0;

	for (uint32_t i = 0, at = 0; i < count; i++) {
		const json_t *result = json_array_get(results, at);
		const uint64_t used = json_get_number(result, "gas_used");

		at += action_chain(&actions[i]) != 0;
		if (!omitted[i].gas || actions[i].kind != ACTION_TREASURY_CALL)
			continue;
		if (json_get_flag(result, "reverted"))
			needy = needy ? needy : &actions[i].call;
		else if (used < BATCH_GAS &&
			 2 * used + RESERVE_GAS < actions[i].call.gas)
			spare[i] = actions[i].call.gas - 2 * used - RESERVE_GAS;
	}
	for (uint32_t i = 0; needy && i < count; i++) {
		if (spare[i] > 0)
			actions[i].call.gas -= spare[i];
		needy->gas += spare[i];
		total += spare[i];
	}
	return total > 0;
}

enum err call_defaults_fill(struct cli *cli, struct action *actions,
			    const struct call_omitted *omitted, uint32_t count,
			    struct arena *arena, struct err_text *text)
{
	const struct action_list list = {actions, count};
	const uint64_t share = gas_share(actions, omitted, count);
	bool needs_values = false, needs_returns = false;
	struct admin_error error = {0};
	json_t *simulation;
	size_t at = 0;
	enum err e;

	for (uint32_t i = 0; i < count; i++) {
		if (omitted[i].gas && share == 0)
			return err_set(text, ERR_TOO_LARGE,
				       "the other actions leave no gas for "
				       "action %u",
				       i + 1);
		if (omitted[i].gas)
			actions[i].call.gas = share;
		needs_values |= omitted[i].gas || omitted[i].code;
		needs_returns |= omitted[i].returns;
	}
	if (!needs_values && !needs_returns)
		return ERR_OK;
	e = actions_check_form(&list, text);
	if (e)
		return e;
	simulation = simulate(cli, TYPE_CONSTITUTIONAL, &list, arena, &error);
	if (!simulation && error.code == ERR_CHAIN_CONTRACTS)
		return err_set(text, error.code, "%s", error.message);
	if (move_spare_gas(actions, omitted, count, simulation)) {
		json_decref(simulation);
		simulation = simulate(cli, TYPE_CONSTITUTIONAL, &list, arena,
				      &error);
	}
	for (uint32_t i = 0; !e && i < count; i++) {
		const struct trial t = {
			.cli = cli,
			.number = i + 1,
			.call = &actions[i].call,
			.by_treasury = actions[i].kind == ACTION_TREASURY_CALL,
			.simulation = simulation,
			.result = json_array_get(
				json_object_get(simulation, "calls"), at),
			.problem = error.message,
			.text = text,
		};

		at += action_chain(&actions[i]) != 0;
		if (actions[i].kind == ACTION_CALL)
			warn_of_sender(&t);
		e = fill_call(&t, &omitted[i]);
	}
	if (!e && needs_values && cli->remote)
		cli_note(cli, "these values come from the node and are not "
			      "verified; add gas=N and code=HASH to choose "
			      "them yourself");
	json_decref(simulation);
	return e;
}

enum err call_targets_check(struct cli *cli, uint32_t type,
			    const struct action_list *actions,
			    struct err_text *text)
{
	static const char RESERVED[] = "ReservedTarget(";
	struct admin_error error;
	bool has_call = false;
	struct arena arena;
	enum err e = ERR_OK;

	for (uint32_t i = 0; i < actions->count; i++)
		has_call |= actions->list[i].kind == ACTION_TREASURY_CALL;
	if (!has_call || type == TYPE_CONSTITUTIONAL)
		return ERR_OK;
	arena_init(&arena, 2 * ACTIONS_BYTES_MAX);

	json_t *simulation = simulate(cli, type, actions, &arena, &error);
	const char *reason = json_get_text(simulation, "reason");

	if (strncmp(reason, RESERVED, strlen(RESERVED)) == 0)
		e = err_set(
			text, ERR_ACTION_NOT_ALLOWED,
			"%.42s controls the treasury, so only a constitutional "
			"proposal can call it as the treasury",
			reason + strlen(RESERVED));
	json_decref(simulation);
	arena_fini(&arena);
	return e;
}
