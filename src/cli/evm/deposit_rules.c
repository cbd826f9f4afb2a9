#include "cli/evm/deposit_rules.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "governance/param_value.h"
#include "governance/proposals/early_end.h"
#include "ledger/preset.h"

#include <stdio.h>
#include <stdlib.h>

/* ---- Reading ---- */

static bool read_genesis_params(struct governance_params *out,
				const struct cli *cli)
{
	const char *file = cli_option(cli, "genesis");
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	char path[FILE_PATH_BYTES];
	struct err_text unused;

	genesis_init(genesis);

	const bool has =
		!file_path(path, cli->data_dir, "genesis.json") &&
		!genesis_json_read(genesis, file ? file : path, &unused);

	*out = genesis->governance;
	genesis_fini(genesis);
	free(genesis);
	return has;
}

static void take_row(struct deposit_rules *rules, const json_t *row)
{
	const size_t index = governance_param_find(json_get_text(row, "name"));

	if (index == PARAM_COUNT)
		return;
	rules->now.value[index] = json_get_number(row, "value");
	rules->next.value[index] = rules->now.value[index];
	rules->changed_ms[index] = json_get_number(row, "changed_ms");
	if (!json_get_text(row, "pending")[0])
		return;
	rules->next.value[index] = json_get_number(row, "pending");
	rules->next_ms = json_get_number(row, "pending_from_ms");
}

void deposit_rules_read(struct deposit_rules *out, struct cli *cli,
			bool allows_quadratic)
{
	json_auto_t *list = rules_lookup(cli, "params.list", NULL);
	const json_t *row;
	size_t i;

	*out = (struct deposit_rules){.allows_quadratic = allows_quadratic};
	if (!list && !read_genesis_params(&out->now, cli))
		return;
	out->next = out->now;
	json_array_foreach (json_object_get(list, "params"), i, row)
		take_row(out, row);
	out->apply = !out->now.value[PARAM_MEMBERS_EQUAL] &&
		     !out->now.value[PARAM_POWER_TOKEN];
}

/* ---- The check ---- */

/* A constitutional vote could repair the quorum of any other type. */
static bool needs_majority(const struct governance_params *params)
{
	return governance_param_type(params, TYPE_CONSTITUTIONAL,
				     PARAM_TYPE_QUORUM_BP) >=
	       PRESET_MAJORITY_BP;
}

static bool is_quadratic(const struct deposit_rules *rules,
			 const struct governance_params *params, uint32_t type)
{
	return !rules->allows_quadratic &&
	       governance_param_type(params, type, PARAM_TYPE_MECHANISM) ==
		       MECHANISM_QUADRATIC;
}

static enum err check_params(const struct deposit_rules *rules,
			     const struct governance_params *params,
			     const char *to_close, struct err_text *text)
{
	const char *risk = NULL;

	if (needs_majority(params))
		risk = "decisions need a majority of all stake, so depositors "
		       "who never vote could end them";
	else if (early_end_is_enabled(params) &&
		 params->value[PARAM_STAKE_MATURITY_MS] == 0)
		risk = "votes end early and new stake counts immediately, so a "
		       "depositor could decide before others can react";
	/* Only one of the two proposals of the remedy has passed. */
	else if (rules->changed_ms[PARAM_VOTE_EARLY_END] > 0 &&
		 params->value[PARAM_STAKE_MATURITY_MS] == 0)
		risk = "the early end of votes is off, but new stake still "
		       "counts immediately";
	if (risk)
		return err_set(text, ERR_USAGE,
			       "%s; %s, found the network with --preset "
			       "tokens, or first change the rules by a vote",
			       risk, to_close);
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		if (is_quadratic(rules, params, type))
			return err_set(
				text, ERR_USAGE,
				"%s votes are quadratic, so a deposit that is "
				"split over 100 keys has 10 times the "
				"power; first vote to set each TYPE.mechanism "
				"to 1, deploy a closed vault with "
				"--second-chain, or accept the risk with "
				"--no-safeguards",
				proposal_type_name(type));
	return ERR_OK;
}

bool deposit_rules_need_majority(const struct deposit_rules *rules)
{
	return rules->apply && needs_majority(&rules->now) &&
	       needs_majority(&rules->next);
}

enum err deposit_rules_check(struct deposit_rules *rules, const char *to_close,
			     struct err_text *text)
{
	if (!rules->apply)
		return ERR_OK;
	if (check_params(rules, &rules->next, to_close, text)) {
		rules->has_remedy = true;
		return ERR_USAGE;
	}
	if (!check_params(rules, &rules->now, to_close, text))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "the rules that permit deposits take effect with the "
		       "next governance epoch; repeat this command after %s",
		       show_time(rules->next_ms));
}

/* ---- The remedy ---- */

static size_t index_of(uint32_t type, enum param_type which)
{
	return PARAM_GLOBALS + (type - 1) * PARAM_TYPES + which;
}

static void raise_to(struct governance_params *params,
		     const struct governance_params *least, size_t index)
{
	if (params->value[index] < least->value[index])
		params->value[index] = least->value[index];
}

/* Undo decide_early() of ledger/preset.c. Rules that are stricter than the
 * ledger's defaults remain. */
static void restore_protections(struct governance_params *params,
				const struct governance_params *defaults)
{
	uint64_t *surge = &params->value[PARAM_DETECT_SURGE_SHARE];

	params->value[PARAM_VOTE_EARLY_END] = 0;
	if (*surge > defaults->value[PARAM_DETECT_SURGE_SHARE])
		*surge = defaults->value[PARAM_DETECT_SURGE_SHARE];
	raise_to(params, defaults, PARAM_STAKE_MATURITY_MS);
	raise_to(params, defaults,
		 index_of(TYPE_CONSTITUTIONAL, PARAM_TYPE_TIMELOCK_MS));
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		raise_to(params, defaults, index_of(type, PARAM_TYPE_DELAY_MS));
}

/* The values that the proposals aim for. */
static void choose_targets(struct governance_params *out,
			   const struct deposit_rules *rules)
{
	const struct governance_params *next = &rules->next;
	const bool is_fast = early_end_is_enabled(next) ||
			     next->value[PARAM_STAKE_MATURITY_MS] == 0;
	struct governance_params defaults;

	*out = *next;
	governance_params_default(&defaults);
	if (is_fast)
		restore_protections(out, &defaults);
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		const size_t quorum = index_of(type, PARAM_TYPE_QUORUM_BP);

		if ((is_fast || needs_majority(next)) &&
		    next->value[quorum] >= PRESET_MAJORITY_BP)
			out->value[quorum] = defaults.value[quorum];
		if (is_quadratic(rules, next, type))
			out->value[index_of(type, PARAM_TYPE_MECHANISM)] =
				MECHANISM_TOKEN;
	}
}

/* The value nearest to `to` that one proposal can set. */
static uint64_t within_step(uint64_t from, uint64_t to, uint64_t step)
{
	if (step == 0 || (to > from ? to - from : from - to) <= step)
		return to;
	return to > from ? from + step : from - step;
}

/* Print one proposal with the remaining changes that its type permits, and
 * record them in `reached`. */
static void print_proposal(struct governance_params *reached,
			   const struct governance_params *from,
			   const struct governance_params *targets,
			   enum proposal_type type, const char *title)
{
	unsigned count = 0;

	for (size_t i = 0; i < PARAM_COUNT && count < LIMIT_ACTIONS; i++) {
		struct governance_param_info info;

		governance_param_info(&info, i);
		if (reached->value[i] != from->value[i] ||
		    targets->value[i] == from->value[i] ||
		    !(info.proposal_types & 1U << type))
			continue;
		reached->value[i] = within_step(from->value[i],
						targets->value[i], info.step);
		if (count++ == 0)
			fprintf(stderr,
				"bcai-gov proposal submit --type %s --title "
				"\"%s\"",
				proposal_type_name(type), title);
		fprintf(stderr, " --action \"parameter %s=%s\"", info.name,
			param_format(info.unit, reached->value[i],
				     TOKEN_UNIT_UNKNOWN)
				.text);
	}
	if (count > 0)
		fputc('\n', stderr);
}

static uint64_t cooldown_end_ms(const struct deposit_rules *rules,
				const struct governance_params *targets)
{
	uint64_t latest_ms = 0;

	for (size_t i = 0; i < PARAM_COUNT; i++)
		if (targets->value[i] != rules->next.value[i] &&
		    rules->changed_ms[i] > latest_ms)
			latest_ms = rules->changed_ms[i];
	if (latest_ms == 0)
		return 0;
	return latest_ms + rules->now.value[PARAM_PARAMETER_COOLDOWN_MS];
}

/* No proposal type can change both the flag and the maturity. The parameter
 * proposal takes as many changes as fit, so that the protections arrive
 * together with the lower quorum. */
void deposit_rules_print_remedy(const struct deposit_rules *rules)
{
	struct governance_params targets, reached = rules->next;

	if (!rules->has_remedy)
		return;
	choose_targets(&targets, rules);
	fputs("\nTo accept deposits, pass the following, each with --as KEY. "
	      "The values take effect\nin the governance epoch after the "
	      "execution.\n",
	      stderr);
	print_proposal(&reached, &rules->next, &targets, TYPE_PARAMETER,
		       "Prepare the rules for deposits");
	print_proposal(&reached, &rules->next, &targets, TYPE_CONSTITUTIONAL,
		       "Prepare the votes for deposits");

	const uint64_t ready_ms = cooldown_end_ms(rules, &targets);

	if (ready_ms > clock_wall_ms())
		fprintf(stderr,
			"Submit after %s, because one of these parameters was "
			"changed recently.\n",
			show_time(ready_ms));
	if (needs_majority(&reached))
		fputs("One vote cannot lower the quorum far enough. Repeat "
		      "this command afterwards for\nthe next step.\n",
		      stderr);
}
