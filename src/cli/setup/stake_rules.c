#include "cli/setup/stake_rules.h"

#include "base/arena.h"
#include "base/hex.h"
#include "cli/core/render.h"
#include "governance/token_text.h"
#include "governance/voting/tally.h"
#include "ledger/preset.h"

#include <stdlib.h>

uint64_t stake_rules_proposer_stake(const struct genesis *g)
{
	const uint64_t least = g->governance.value[PARAM_PROPOSAL_MIN_STAKE];
	const uint64_t deposit = g->governance.value[PARAM_PROPOSAL_DEPOSIT];
	const uint64_t needed = least > deposit ? least : deposit;

	return needed > 0 ? needed : 1;
}

bool stake_rules_have_proposer(const struct genesis *g)
{
	for (uint32_t i = 0; i < g->account_count; i++)
		if (!g->accounts[i].excluded &&
		    g->accounts[i].stake >= stake_rules_proposer_stake(g))
			return true;
	return false;
}

/* Append an item to a JSON string that lists them. */
static void append(json_t **list, const char *separator, const char *item)
{
	json_auto_t *before = *list;

	*list = before ? json_format("%s%s%s", json_string_value(before),
				     separator, item)
		       : json_format("%s", item);
}

static json_t *describe_mechanisms(const struct genesis *g)
{
	json_auto_t *others = NULL;

	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		const uint64_t mechanism = governance_param_type(
			&g->governance, type, PARAM_TYPE_MECHANISM);
		json_auto_t *item =
			json_format("%s (%s)", proposal_type_name(type),
				    mechanism_name((uint32_t)mechanism));

		if (mechanism != MECHANISM_TOKEN)
			append(&others, ", ", json_string_value(item));
	}
	if (!others)
		return json_string("Each token of stake has one vote.");
	return json_format("Each token of stake has one vote, except in these "
			   "types of proposal: %s.",
			   json_string_value(others));
}

json_t *stake_rules_power(const struct genesis *g)
{
	const uint64_t deposit = g->governance.value[PARAM_PROPOSAL_DEPOSIT];
	char amount[TOKEN_TEXT_BYTES];
	json_auto_t *mechanisms = describe_mechanisms(g);
	json_auto_t *locked =
		deposit > 0 ? json_format("which locks a deposit of %s",
					  token_text(amount, deposit))
			    : json_string("without a deposit");

	return json_format(
		"%s An account needs %s to submit a proposal, %s.%s",
		json_string_value(mechanisms),
		token_text(amount, stake_rules_proposer_stake(g)),
		json_string_value(locked),
		stake_rules_have_proposer(g)
			? ""
			: " No account has that much, so nothing can be "
			  "proposed until stake is deposited from a main "
			  "chain.");
}

json_t *stake_rules_least_support(const struct genesis *g)
{
	uint32_t easiest = TYPE_STANDARD;
	uint16_t quorum_bp = BP_ONE;
	bool counts_only_support = true;

	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		struct rules rules;

		rules_from_params(&rules, &g->governance, type);
		counts_only_support &= !rules.quorum_counts_abstain &&
				       !rules.quorum_counts_against;
		if (rules.quorum_bp < quorum_bp) {
			quorum_bp = rules.quorum_bp;
			easiest = type;
		}
	}
	if (counts_only_support && quorum_bp >= PRESET_MAJORITY_BP)
		return json_string(
			"Every proposal, also an emergency, needs the "
			"support of more than half of all "
			"voting power. Not voting therefore counts as "
			"opposition, and the network "
			"cannot accept deposits of stake from a main chain.");
	return json_format("If nobody objects, a turnout of %s of all voting "
			   "power can pass a proposal of the type %s.",
			   show_bp(quorum_bp), proposal_type_name(easiest));
}

/* --- Keys --- */

static struct power power_of(const struct genesis_account *a)
{
	if (a->excluded)
		return (struct power){0};
	return (struct power){a->stake, power_quadratic(a->stake),
			      a->reputation};
}

/* Whether the accounts that remain can pass a proposal of some type. They can
 * pool their stake to submit it. */
static bool can_decide(const struct genesis *g, const struct power *total,
		       const struct power *lost)
{
	struct power rest = *total;
	struct tally tally = {0};

	power_subtract(&rest, lost);
	tally_add(&tally, CHOICE_FOR, &rest);
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		struct rules rules;

		rules_from_params(&rules, &g->governance, type);
		if (tally_would_pass(&tally, &rules, total))
			return rest.tokens >= stake_rules_proposer_stake(g);
	}
	return false;
}

struct holder {
	uint32_t account;
	struct power power;
};

static int by_stake(const void *a, const void *b)
{
	const struct holder *x = a;
	const struct holder *y = b;

	if (x->power.tokens != y->power.tokens)
		return x->power.tokens < y->power.tokens ? 1 : -1;
	return x->account < y->account ? -1 : 1;
}

static void append_name(json_t **list, const char *separator,
			const struct genesis *g, uint32_t account)
{
	const char *name = genesis_account_name(g, account);
	char hex[(2 * PUBLIC_KEY_BYTES) + 1];

	hex_encode(hex, g->accounts[account].key.b, PUBLIC_KEY_BYTES);
	append(list, separator, name[0] ? name : show_short(hex));
}

static json_t *describe_losses(const struct genesis *g,
			       const struct holder *holders,
			       const struct power *total)
{
	json_auto_t *names = NULL;
	struct power lost = {0};
	uint32_t count = 0;

	for (uint32_t i = 0; i < g->account_count && i < PRESET_SMALL_ACCOUNTS;
	     i++)
		if (!can_decide(g, total, &holders[i].power))
			append_name(&names, " or ", g, holders[i].account);
	if (names)
		return json_format("Losing the account key of %s would end all "
				   "decisions permanently. Back it up.",
				   json_string_value(names));
	while (can_decide(g, total, &lost)) {
		if (count == g->account_count || count == PRESET_SMALL_ACCOUNTS)
			return NULL;
		power_add(&lost, &holders[count].power);
		append_name(&names, ", ", g, holders[count++].account);
	}
	return json_format("Losing %u account keys can end all decisions "
			   "permanently, for example those of %s. "
			   "Back up every account key.",
			   count, json_string_value(names));
}

json_t *stake_rules_vital_keys(const struct genesis *g)
{
	if (!stake_rules_have_proposer(g))
		return NULL;

	struct holder *holders = mem_alloc(g->account_count * sizeof(*holders));
	struct power total = {0};

	for (uint32_t i = 0; i < g->account_count; i++) {
		holders[i] = (struct holder){i, power_of(&g->accounts[i])};
		power_add(&total, &holders[i].power);
	}
	qsort(holders, g->account_count, sizeof(*holders), by_stake);

	json_t *text = describe_losses(g, holders, &total);

	free(holders);
	return text;
}
