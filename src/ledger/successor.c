#include "ledger/successor.h"

#include "governance/bridge/mainchain.h"
#include "governance/members/directory.h"
#include "governance/members/members.h"
#include "governance/records/inheritance.h"

#include <string.h>

static void revert_parameters(struct genesis *out, const struct governance *g,
			      uint32_t act)
{
	struct action storage[2 * ACTIONS_MAX];
	struct action_list actions;
	struct action_list revert;

	governance_act_actions(g, act, &actions, &revert, storage);
	for (uint32_t i = 0; i < revert.count; i++) {
		const struct action *a = &revert.list[i];
		const size_t index =
			a->kind == ACTION_PARAMETER
				? governance_param_find_bytes(a->parameter.key)
				: PARAM_COUNT;

		if (index < PARAM_COUNT)
			out->governance.value[index] = a->parameter.value;
	}
}

/* A council act must not become permanent by losing its ratification vote. */
static void revert_unratified(struct genesis *out, const struct governance *g)
{
	for (uint32_t n = governance_act_count(g); n > 0; n--) {
		const struct proposal *vote = governance_proposal(
			g, governance_act(g, n)->ratification);
		const struct governance_params before = out->governance;

		if (!vote || vote->ended_ms > 0 || vote->state == STATE_QUEUED)
			continue;
		revert_parameters(out, g, n);
		if (governance_params_check(&out->governance, NULL))
			out->governance = before;
	}
}

static void take_rules(struct genesis *out, const struct governance *g)
{
	const struct settings *s = governance_settings(g);

	settings_pending_params(&out->governance, governance_params(g), s);
	revert_unratified(out, g);
	/* A vote can set this value without a token, but a genesis cannot. */
	if (!out->governance.value[PARAM_POWER_TOKEN])
		out->governance.value[PARAM_POWER_SUPPLY] = 0;
	out->network = s->network;
	for (size_t i = 0; i < NETWORK_PARAM_COUNT; i++)
		if (s->network_change[i].pending)
			out->network.value[i] = s->network_change[i].next;
	out->council = s->council;
	out->registrars = s->registrars;
}

/* A genesis before PROTOCOL_NAMES can have invalid and duplicate names. */
static const char *usable_name(struct directory *taken,
			       const struct governance *g, uint32_t account)
{
	const char *name = governance_name(g, account);
	const struct bytes raw = {(const uint8_t *)name, strlen(name)};

	if (raw.size == 0 || name_check(raw, NULL) ||
	    directory_first(taken, raw) != NO_ACCOUNT)
		return "";
	directory_set(taken, account, raw);
	return name;
}

static enum err take_accounts(struct genesis *out, const struct governance *g,
			      struct err_text *text)
{
	struct directory taken = {0};
	enum err err = ERR_OK;

	for (uint32_t i = 0; !err && i < governance_account_count(g); i++) {
		const struct governance_account *a = governance_account(g, i);

		err = genesis_add_account(
			out, &a->key, a->power.tokens + a->maturing,
			a->power.reputation, usable_name(&taken, g, i), text);
		if (!err && a->excluded)
			genesis_exclude_account(out, i);
	}
	directory_fini(&taken);
	return err;
}

bool successor_returns(const struct genesis *genesis,
		       const struct chain_withdrawal *w)
{
	return w->state == WITHDRAWAL_WAITING && w->account != NO_ACCOUNT &&
	       w->due_ms > genesis->time_ms;
}

static void return_withdrawals(struct genesis *out, const struct governance *g)
{
	for (uint32_t n = 1; n <= governance_withdrawal_count(g); n++) {
		const struct chain_withdrawal *w = governance_withdrawal(g, n);

		if (successor_returns(out, w))
			out->accounts[w->account].stake += w->amount;
	}
}

static void add_record(void *genesis, struct bytes record)
{
	genesis_add_record(genesis, record);
}

enum err successor_derive(struct genesis *out, const struct genesis *old,
			  const struct ledger *ledger, struct err_text *text)
{
	const struct governance *g = ledger_governance(ledger);
	const enum err err = take_accounts(out, g, text);

	if (err)
		return err;
	return_withdrawals(out, g);
	take_rules(out, g);
	out->token = old->token;
	out->lineage = old->lineage;
	lineage_append(&out->lineage, ledger_genesis_hash(ledger));
	out->lineage.height = ledger_last_block(ledger)->height;
	out->lineage.time_ms = ledger_last_block(ledger)->time_ms;
	inheritance_export(g, add_record, out);
	return ERR_OK;
}
