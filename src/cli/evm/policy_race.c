#include "cli/evm/policy_race.h"

#include "base/hex.h"
#include "chain/terms.h"
#include "cli/core/network_rules.h"
#include "governance/proposals/actions.h"

#include <inttypes.h>
#include <string.h>

#define SET_TERMS   "setTerms(" CHAIN_TERMS_TYPE ")"
#define AMEND_TERMS "amendTerms(uint8," CHAIN_TERMS_TYPE ")"

static bool changes_policy(const json_t *action, uint64_t chain,
			   const struct evm_address *gateway)
{
	const char *hex = json_get_text(action, "data");
	uint8_t selector[ABI_SELECTOR_BYTES];
	const struct bytes data = {selector, sizeof(selector)};
	struct evm_address target;
	struct reader unused;

	return json_get_number(action, "chain") == chain &&
	       evm_address_parse(&target, json_get_text(action, "target")) &&
	       evm_address_equal(&target, gateway) &&
	       hex_decode(selector, sizeof(selector), hex,
			  strnlen(hex, 2 * sizeof(selector))) &&
	       (abi_begin(&unused, data, SET_TERMS) ||
		abi_begin(&unused, data, AMEND_TERMS));
}

static bool any_changes_policy(const json_t *actions, uint64_t chain,
			       const struct evm_address *gateway)
{
	const json_t *action;
	size_t i;

	json_array_foreach (actions, i, action)
		if (changes_policy(action, chain, gateway))
			return true;
	return false;
}

/* Returns NULL after a warning if the proposal cannot be read. */
static json_t *read_proposal(struct cli *cli, uint64_t number)
{
	struct admin_error error;
	json_t *proposal;

	if (!cli_ask(cli, "proposal.get", cli_params_number("proposal", number),
		     &proposal, &error))
		return proposal;
	cli_note(cli,
		 "warning: cannot check whether proposal #%" PRIu64
		 " changes the gateway policy too: %s",
		 number, error.message);
	return NULL;
}

static bool is_rival(struct cli *cli, uint64_t number, uint64_t chain,
		     const struct evm_address *gateway)
{
	json_t *proposal = read_proposal(cli, number);
	const json_t *actions = json_object_get(proposal, "actions");
	const json_t *options =
		json_object_get(json_array_get(actions, 0), "options");
	const json_t *option;
	bool is = any_changes_policy(actions, chain, gateway);
	size_t i;

	json_array_foreach (options, i, option)
		is |= any_changes_policy(json_object_get(option, "actions"),
					 chain, gateway);
	json_decref(proposal);
	return is;
}

/* Returns the proposal's number, or 0. Clears *complete if the list fails. */
static uint64_t find_rival(struct cli *cli, bool *complete, const char *state,
			   uint64_t chain, const struct evm_address *gateway)
{
	json_t *rows = rules_lookup_rows(
		cli, "proposal.list",
		json_pack("{ssss}", "state", state, "type", "constitutional"),
		"proposals");
	const json_t *row;
	uint64_t rival = 0;
	size_t i;

	if (!rows)
		*complete = false;
	json_array_foreach (rows, i, row) {
		uint64_t number = json_get_number(row, "proposal");

		if (!rival && is_rival(cli, number, chain, gateway))
			rival = number;
	}
	json_decref(rows);
	return rival;
}

enum err policy_race_check(struct cli *cli, uint64_t chain,
			   const struct evm_address *gateway,
			   struct err_text *text)
{
	static const char *const STATES[] = {"open", "decrypting", "counting",
					     "passed", "queued"};
	uint64_t rival = 0;
	bool complete = true;

	if (cli->yes || cli->offline)
		return ERR_OK;
	for (size_t i = 0; !rival && i < sizeof(STATES) / sizeof(STATES[0]);
	     i++)
		rival = find_rival(cli, &complete, STATES[i], chain, gateway);
	if (!rival && !complete)
		cli_note(cli, "warning: cannot list all unfinished proposals; "
			      "make sure that no other proposal changes the "
			      "gateway policy");
	if (!rival)
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "proposal #%" PRIu64
		       " also changes the gateway policy, and the later of the "
		       "two would undo the other; wait until it has ended and "
		       "run \"chain policy\" again, or continue with --yes",
		       rival);
}

enum err policy_race_check_actions(struct cli *cli,
				   const struct action_list *actions,
				   struct err_text *text)
{
	struct reader unused;
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind == ACTION_CALL &&
		    abi_begin(&unused, a->call.data, SET_TERMS))
			e = policy_race_check(cli, a->call.chain,
					      &a->call.target, text);
	}
	return e;
}
