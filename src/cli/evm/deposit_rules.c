#include "cli/evm/deposit_rules.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "cli/core/network_rules.h"
#include "ledger/preset.h"

#include <stdlib.h>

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

/* Returns false unless the network is known, and deposits give voting power. */
static bool read_params(struct governance_params *out, struct cli *cli)
{
	json_auto_t *list = rules_lookup(cli, "params.list", NULL);

	if (!list && !read_genesis_params(out, cli))
		return false;
	for (size_t i = 0; list && i < PARAM_COUNT; i++) {
		struct governance_param_info info;

		governance_param_info(&info, i);
		out->value[i] = rules_listed_param(list, info.name);
	}
	return !out->value[PARAM_MEMBERS_EQUAL] &&
	       !out->value[PARAM_POWER_TOKEN];
}

/* A constitutional vote could repair the quorum of any other type. */
static enum err check_quorum(const struct governance_params *params,
			     struct err_text *text)
{
	if (governance_param_type(params, TYPE_CONSTITUTIONAL,
				  PARAM_TYPE_QUORUM_BP) < PRESET_MAJORITY_BP)
		return ERR_OK;
	return err_set(
		text, ERR_USAGE,
		"decisions need a majority of all stake, so depositors who "
		"never vote could end them; "
		"deploy with --anchor-only, or with --second-chain for a "
		"closed vault and a treasury, found the network "
		"with --preset tokens, or first lower the quorums by a vote");
}

static enum err check_weights(const struct governance_params *params,
			      struct err_text *text)
{
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		if (governance_param_type(params, type, PARAM_TYPE_MECHANISM) ==
		    MECHANISM_QUADRATIC)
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

enum err deposit_rules_check(struct cli *cli, bool allows_quadratic,
			     struct err_text *text)
{
	struct governance_params params;

	if (!read_params(&params, cli))
		return ERR_OK;

	const enum err e = check_quorum(&params, text);

	return e || allows_quadratic ? e : check_weights(&params, text);
}
