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

struct gas_need {
	uint64_t least, margin;
	bool is_measured;
};

/* One call and the node's simulation of it. */
struct trial {
	struct cli *cli;
	uint32_t number; /* of the action, from 1 */
	struct action_call *call;
	struct gas_need *need;
	bool by_treasury;
	const json_t *simulation; /* NULL if there is none */
	const json_t *result;	  /* the call's entry in it, or NULL */
	const char *problem;	  /* why there is no simulation */
	struct err_text *text;
};

/* The gas that the other actions leave for the calls that omit it. */
static uint64_t gas_left(const struct action *actions,
			 const struct call_omitted *omitted, uint32_t count)
{
	uint64_t left = BATCH_GAS;

	for (uint32_t i = 0; i < count; i++) {
		uint64_t gas = 0;

		if (action_is_call(&actions[i]))
			gas = omitted[i].gas ? 0 : actions[i].call.gas;
		else if (count > LIMIT_ACTIONS)
			gas = LISTED_PAYMENT_GAS;
		else if (actions[i].kind == ACTION_TRANSFER)
			gas = chain_pay_gas(PROTOCOL_VERSION);
		left -= gas < left ? gas : left;
	}
	return left;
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

static enum err use_fallback(const struct trial *t, uint64_t gas, uint64_t used)
{
	const char *reason =
		json_get_text(used ? t->result : t->simulation, "reason");

	if (gas > 0) {
		*t->need = (struct gas_need){.least = gas};
		cli_note(t->cli,
			 "warning: action %u fails now (%s), so it gets "
			 "gas=%" PRIu64
			 ", and later actions are measured without its effect",
			 t->number, reason, gas);
		return ERR_OK;
	}
	if (t->by_treasury && !json_object_get(t->result, "code_hash") &&
	    json_get_flag(t->result, "reverted") &&
	    strstr(reason, "CodeChanged("))
		return err_set(t->text, ERR_USAGE,
			       "action %u calls an address that has no "
			       "contract on this chain",
			       t->number);
	/* Each nested call keeps back 1/64 of its gas. */
	if (used >= t->call->gas - t->call->gas / 8)
		return err_set(t->text, ERR_USAGE,
			       "action %u runs out of gas, although it has all "
			       "%" PRIu64 " gas that the proposal has left",
			       t->number, t->call->gas);
	return err_set(t->text, ERR_USAGE,
		       "cannot determine the gas of action %u, because the "
		       "simulation fails: %.110s; "
		       "if it will succeed later, its --action needs gas=N",
		       t->number, reason);
}

/* The call was simulated with all the gas that is left. */
static enum err measure_gas(const struct trial *t, uint64_t fallback_gas)
{
	uint64_t used = json_get_number(t->result, "gas_used"), gas;

	if (json_get_flag(t->result, "reverted") ||
	    (t->result && !used && !json_get_flag(t->simulation, "ok")))
		return use_fallback(t, fallback_gas, used);
	if (t->by_treasury && t->result && !used) {
		*t->need = (struct gas_need){.margin = t->call->gas};
		return ERR_OK;
	}
	if (used == 0 || used > UINT32_MAX)
		return cannot_fill(t, "gas=N",
				   "the node's RPC endpoint does not report "
				   "the gas of calls (eth_simulateV1)");
	used -= used < TRANSACTION_GAS ? used : TRANSACTION_GAS;
	gas = REPRICING_FACTOR * used + RESERVE_GAS;
	gas += GAS_STEP - gas % GAS_STEP;
	*t->need = (struct gas_need){used, gas - used, true};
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
	/* Scripts may give both the gas and the code hash. A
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
			 "false; add returns=true if the network has the "
			 "newest protocol version and gateway",
			 t->number);
	} else if (!json_get_flag(t->simulation, "checks_results")) {
		cli_note(t->cli,
			 "action %u would count as executed even if it returns "
			 "false; checking the result needs a newer protocol "
			 "version or gateway (see \"chain upgrade\")",
			 t->number);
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
		e = measure_gas(t, omitted->fallback_gas);
	if (!e && omitted->returns)
		fill_returns(t, omitted);
	return e;
}

static enum err exceeds_batch(struct err_text *text)
{
	return err_set(text, ERR_TOO_LARGE,
		       "the actions need more than %" PRIu64
		       " gas; split them into several proposals",
		       BATCH_GAS);
}

static void print_gas(struct cli *cli, uint32_t number, uint64_t gas,
		      const struct gas_need *need)
{
	if (need->is_measured)
		cli_note(
			cli,
			"action %u: gas=%" PRIu64 "; the call uses %" PRIu64
			" now, and %s",
			number, gas, need->least,
			gas == need->least + need->margin
				? "the rest is a margin for higher storage "
				  "costs"
				: "the limit of a chain batch leaves less than "
				  "the usual margin for higher storage costs");
	else if (need->margin > 0)
		cli_note(cli,
			 "action %u: gas=%" PRIu64
			 ", the most available, because the node's RPC "
			 "endpoint does not report the gas of calls",
			 number, gas);
}

/* Give each call its need. If the margins do not fit into `left`, reduce them
 * in proportion and set *is_reduced. Returns false if the needs do not fit. */
static bool assign_gas(struct cli *cli, bool *is_reduced,
		       struct action *actions, const struct gas_need *needs,
		       uint32_t count, uint64_t left)
{
	uint64_t margins = 0;

	for (uint32_t i = 0; i < count; i++) {
		if (needs[i].least > left)
			return false;
		left -= needs[i].least;
		margins += needs[i].margin;
	}
	*is_reduced = margins > left;
	for (uint32_t i = 0; i < count; i++) {
		const struct gas_need *need = &needs[i];

		if (need->least == 0 && need->margin == 0)
			continue;
		actions[i].call.gas =
			need->least + (margins > left
					       ? need->margin * left / margins
					       : need->margin);
		print_gas(cli, i + 1, actions[i].call.gas, need);
	}
	return true;
}

/* A call needs more gas than it finally uses, for example before a refund. */
static bool fails_with_less_gas(struct cli *cli, const struct action_list *list,
				const json_t *before, struct arena *arena)
{
	struct admin_error error;
	json_t *after = simulate(cli, TYPE_CONSTITUTIONAL, list, arena, &error);
	const json_t *calls = json_object_get(before, "calls"), *call;
	bool fails = after && json_get_flag(before, "ok") &&
		     !json_get_flag(after, "ok");
	size_t i;

	json_array_foreach (json_object_get(after, "calls"), i, call)
		fails |= json_get_flag(call, "reverted") &&
			 !json_get_flag(json_array_get(calls, i), "reverted");
	json_decref(after);
	return fails;
}

enum err call_defaults_fill(struct cli *cli, struct action *actions,
			    const struct call_omitted *omitted, uint32_t count,
			    struct arena *arena, struct err_text *text)
{
	const struct action_list list = {actions, count};
	const uint64_t left = gas_left(actions, omitted, count);
	struct gas_need needs[ACTIONS_MAX] = {{0}};
	struct action probes[ACTIONS_MAX];
	bool is_reduced = false;
	bool needs_values = false, needs_returns = false;
	struct admin_error error = {0};
	json_t *simulation;
	size_t at = 0;
	enum err e;

	for (uint32_t i = 0; i < count; i++) {
		if (omitted[i].gas && left == 0)
			return err_set(text, ERR_TOO_LARGE,
				       "the other actions leave no gas for "
				       "action %u",
				       i + 1);
		if (omitted[i].gas)
			actions[i].call.gas = left;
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
	memcpy(probes, actions, count * sizeof(*actions));
	for (uint32_t i = 0; !e && i < count; i++) {
		const struct trial t = {
			.cli = cli,
			.number = i + 1,
			.call = &actions[i].call,
			.need = &needs[i],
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
	if (!e && !assign_gas(cli, &is_reduced, actions, needs, count, left))
		e = exceeds_batch(text);
	/* Only the gas may differ between the two simulations. */
	for (uint32_t i = 0; i < count; i++)
		if (omitted[i].gas)
			probes[i].call.gas = actions[i].call.gas;
	if (is_reduced &&
	    fails_with_less_gas(cli, &(struct action_list){probes, count},
				simulation, arena))
		e = exceeds_batch(text);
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
