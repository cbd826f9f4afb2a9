/* Validation of a proposal's actions on an EVM chain (SPEC main-chain 5). */
#include "governance/bridge/chains.h"

#include "base/protocol.h"
#include "crypto/evm_word.h"
#include "governance/bridge/treasury_calls.h"
#include "governance/elections/enact.h"
#include "governance/internal.h"

#include <inttypes.h>
#include <string.h>

bool actions_need_chain(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (action_chain(&actions->list[i]) != 0)
			return true;
	return false;
}

static enum err check_one_chain(const struct governance *g,
				const struct action *a, enum proposal_type type,
				uint32_t protocol, struct err_text *text)
{
	uint64_t id = action_chain(a);
	const struct chain_entry *c = chain_of(g, id);
	/* Each chain has contracts of ours. */
	bool any = type == TYPE_CONSTITUTIONAL &&
		   protocol >= PROTOCOL_OWN_CONTRACTS;

	if (c && (c->s.closing || c->s.closed))
		return chain_check_usable(g, id, text);
	if (!c || !c->s.open)
		return err_set(text, ERR_NO_MAIN_CHAIN,
			       "%s: the validators have not attested contracts "
			       "on chain %" PRIu64 "%s",
			       action_kind_name(a->kind), id,
			       g->chains.main ? "" : " or on any other chain");
	if (!any && (type == TYPE_CROSSCHAIN) == (c == g->chains.main))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "chain %" PRIu64
			       " is%s the main chain; crosschain proposals act "
			       "on other chains, and all other types act on "
			       "the main chain",
			       id, c == g->chains.main ? "" : " not");
	return ERR_OK;
}

static bool has_selector(struct bytes data, const char *signature)
{
	struct reader r;

	return abi_begin(&r, data, signature);
}

/* To the gateway a call by itself is no stranger's: a chain batch within a
 * chain batch would do what nobody has looked at. */
static bool runs_a_batch(const struct chain_state *c,
			 const struct action_call *call)
{
	return evm_address_equal(&call->target, &c->contracts.gateway) &&
	       has_selector(call->data,
			    "run((uint64,uint64,uint64,bool,"
			    "(address,uint256,bytes,uint64,bytes32)[]))");
}

/* Gateway and treasury obey the gateway alone, and whoever gives them or the
 * parameters new code, or new rights to emergencies, has all that they hold.
 * What parameters are there for is no such thing. A contract in between is
 * of no use: it is the caller then, and a stranger. */
static bool takes_power(const struct chain_contracts *ours,
			const struct action_call *call)
{
	if (evm_address_equal(&call->target, &ours->parameters))
		return !has_selector(call->data, "set(bytes32,uint256)") &&
		       !has_selector(call->data, "pause()") &&
		       !has_selector(call->data, "unpause()");
	return evm_address_equal(&call->target, &ours->gateway) ||
	       evm_address_equal(&call->target, &ours->treasury);
}

static enum err check_powers(const struct chain_state *c,
			     enum proposal_type type,
			     const struct action_list *actions,
			     struct err_text *text)
{
	if (type == TYPE_CONSTITUTIONAL)
		return ERR_OK;
	for (uint32_t i = 0; i < actions->count; i++) {
		if (actions->list[i].kind == ACTION_CALL &&
		    takes_power(&c->contracts, &actions->list[i].call))
			return err_set(
				text, ERR_ACTION_NOT_ALLOWED,
				"action %u calls a function of the network's "
				"own contracts that is reserved for the "
				"gateway; this needs a constitutional proposal",
				i + 1);
	}
	return ERR_OK;
}

/* The state counts the stake in the main chain's vault, and sweep takes none
 * of it. What another has taken was credited to nobody. */
static bool leaves_stake(const struct governance *g,
			 const struct chain_state *c,
			 const struct action_call *call)
{
	return c != governance_main_chain(g) ||
	       has_selector(call->data, "sweep(address,address,uint256)");
}

static enum err check_call(const struct chain_state *c, uint32_t number,
			   const struct action_call *call, bool vault_too,
			   struct err_text *text)
{
	if (!vault_too && evm_address_equal(&call->target, &c->contracts.vault))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "action %u calls the vault; stake can leave the "
			       "vault only by a withdrawal",
			       number);
	if (runs_a_batch(c, call))
		return err_set(
			text, ERR_ACTION_NOT_ALLOWED,
			"action %u nests a batch inside the chain batch; add "
			"its calls to the proposal as separate actions",
			number);
	return ERR_OK;
}

/* Nobody can move funds out of these addresses. */
static bool burns_funds(const struct chain_contracts *ours,
			const struct action *a)
{
	struct action_transfer payment;
	const struct action_transfer *t =
		a->kind == ACTION_TRANSFER ? &a->transfer : NULL;

	if (a->kind == ACTION_CALL)
		return evm_address_is_zero(&a->call.target) &&
		       !u256_is_zero(&a->call.value);
	if (a->kind == ACTION_TREASURY_CALL &&
	    treasury_call_payment(&payment, &a->call))
		t = &payment;
	return t && (evm_address_is_zero(&t->to) ||
		     (t->has_token && evm_address_equal(&t->to, &t->token)) ||
		     evm_address_equal(&t->to, &ours->vault) ||
		     evm_address_equal(&t->to, &ours->parameters));
}

/* That counts towards what all of them may have. */
static uint64_t gas_counted(const struct action_list *actions,
			    const struct action *a, uint32_t protocol)
{
	if (action_is_call(a))
		return a->call.gas;
	return a->kind == ACTION_TRANSFER && protocol >= PROTOCOL_PAYMENT_GAS
		       ? chain_gas_per_payment(actions, chain_pay_gas(protocol))
		       : 0;
}

static enum err check_calls(const struct governance *g,
			    const struct chain_state *c,
			    enum proposal_type type,
			    const struct action_list *actions,
			    uint32_t protocol, struct err_text *text)
{
	bool vault_too = protocol >= PROTOCOL_OTHER_VAULTS &&
			 type == TYPE_CONSTITUTIONAL;
	uint64_t left = CHAIN_CALLS_GAS_MAX;

	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		uint64_t gas = gas_counted(actions, a, protocol);
		enum err err =
			a->kind == ACTION_CALL
				? check_call(
					  c, i + 1, &a->call,
					  vault_too &&
						  leaves_stake(g, c, &a->call),
					  text)
				: ERR_OK;

		if (a->kind == ACTION_TREASURY_CALL)
			err = treasury_call_check(c, type, &a->call, i + 1,
						  text);
		if (err)
			return err;
		if (protocol >= PROTOCOL_USABLE_RECIPIENTS &&
		    burns_funds(&c->contracts, a))
			return err_set(text, ERR_UNUSABLE_RECIPIENT,
				       "action %u pays to the address zero, "
				       "the token's own contract, the vault or "
				       "the parameters contract",
				       i + 1);
		if (gas > left)
			return err_set(
				text, ERR_TOO_LARGE,
				"the calls and payments together need more "
				"than the limit of %u gas per chain batch",
				CHAIN_CALLS_GAS_MAX);
		left -= gas;
	}
	return ERR_OK;
}

enum err chain_actions_check(const struct governance *g,
			     enum proposal_type type, uint64_t height,
			     const struct action_list *actions,
			     struct err_text *text)
{
	uint32_t protocol = governance_protocol(g, height);
	uint32_t first = 0;
	uint64_t chain;
	enum err err;

	while (first < actions->count && !action_chain(&actions->list[first]))
		first++;
	if (first == actions->count)
		return ERR_OK;
	chain = action_chain(&actions->list[first]);
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (action_chain(a) != chain && a->kind != ACTION_TEXT)
			return err_set(text, ERR_MIXED_ACTIONS,
				       "action %u (%s) cannot be combined with "
				       "actions for chain %" PRIu64,
				       i + 1, action_kind_name(a->kind), chain);
	}
	err = check_one_chain(g, &actions->list[first], type, protocol, text);
	if (!err)
		err = check_calls(g, governance_chain(g, chain), type, actions,
				  protocol, text);
	if (!err && protocol >= PROTOCOL_OWN_CONTRACTS)
		err = check_powers(governance_chain(g, chain), type, actions,
				   text);
	return err;
}

/* Return the call that accompanies upgradeToAndCall(address,bytes), or no bytes
 * if the encoding is invalid. */
static struct bytes call_of_upgrade(struct bytes data)
{
	struct bytes call = {NULL, 0};
	struct reader r;
	uint64_t offset;

	reader_init(&r, data.data, data.size);
	(void)read_lend(&r, ABI_SELECTOR_BYTES + EVM_WORD_BYTES);
	offset = word_read_u64(&r);
	if (r.bad)
		return call;
	reader_init(&r, data.data + ABI_SELECTOR_BYTES,
		    data.size - ABI_SELECTOR_BYTES);
	(void)read_lend(&r, offset);
	call.size = word_read_u64(&r);
	call.data = read_lend(&r, call.size);
	return r.bad ? (struct bytes){NULL, 0} : call;
}

static bool binds_another_network(const struct governance *g, struct bytes data)
{
	while (has_selector(data, "upgradeToAndCall(address,bytes)"))
		data = call_of_upgrade(data);
	return has_selector(data, "bind(bytes32)") &&
	       data.size >= ABI_SELECTOR_BYTES + HASH_BYTES &&
	       memcmp(data.data + ABI_SELECTOR_BYTES, g->genesis.b,
		      HASH_BYTES) != 0;
}

enum err chain_actions_admit(const struct governance *g,
			     const struct action_list *actions,
			     struct err_text *text)
{
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		const struct chain_state *c =
			a->kind == ACTION_CALL
				? governance_chain(g, a->call.chain)
				: NULL;

		if (c &&
		    evm_address_equal(&a->call.target, &c->contracts.gateway) &&
		    binds_another_network(g, a->call.data))
			return err_set(
				text, ERR_ACTION_NOT_ALLOWED,
				"action %u binds the gateway to a different "
				"genesis hash, so this network could never "
				"use it again; create the action with \"chain "
				"upgrade\"",
				i + 1);
	}
	return ERR_OK;
}

enum err governance_batch_check(const struct governance *g,
				const struct chain_batch *b,
				struct err_text *text)
{
	const struct entry *e = entry_of(g, b->proposal);
	struct enactment enacted;
	enum err err;

	if (!e)
		return ERR_OK;
	enactment_of(&enacted, g, e);
	err = check_powers(governance_chain(g, b->chain), e->p.type,
			   &enacted.actions, text);
	return err ? err : chain_actions_admit(g, &enacted.actions, text);
}

static enum err check_type(const struct entry *e, uint32_t protocol)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions;

	contents_actions(e, &actions, room);
	return actions_check(&actions, e->p.type, protocol, NULL);
}

enum err chain_actions_recheck(const struct governance *g,
			       struct chain_entry **chain,
			       const struct entry *e,
			       const struct action_list *actions)
{
	uint32_t protocol = governance_protocol(g, g->advance.height), i = 0;
	struct chain_entry *c;
	enum err err;

	while (action_chain(&actions->list[i]) == 0)
		i++;
	c = chain_of(g, action_chain(&actions->list[i]));
	err = chain_check_usable(g, c->s.id, NULL);
	if (!err && protocol >= PROTOCOL_ASSET_CALLS)
		err = check_type(e, protocol);
	if (!err && protocol >= PROTOCOL_CALL_DATA_LIMIT)
		err = actions_admit(actions, NULL);
	if (!err && protocol >= PROTOCOL_OWN_CONTRACTS)
		err = check_powers(&c->s, e->p.type, actions, NULL);
	if (!err && protocol >= PROTOCOL_PAYMENT_GAS)
		err = check_calls(g, &c->s, e->p.type, actions, protocol, NULL);
	*chain = c;
	return err;
}
