#include "cli/setup/presets.h"

#include "cli/core/network_rules.h"
#include "governance/params.h"
#include "ledger/preset.h"

#include <stdio.h>
#include <string.h>

enum err presets_apply(struct genesis *genesis, const char *name,
		       struct err_text *text)
{
	if (strcmp(name, preset_name(PRESET_ASSOCIATION)) == 0 &&
	    genesis->protocol < PROTOCOL_PROXY_CAP)
		return err_set(text, ERR_USAGE,
			       "--preset association requires protocol version "
			       "%u; use --preset members",
			       PROTOCOL_PROXY_CAP);
	for (enum preset p = PRESET_NONE + 1; p < PRESET_COUNT; p++) {
		if (strcmp(name, preset_name(p)) == 0) {
			preset_apply(genesis, p);
			return ERR_OK;
		}
	}
	return err_set(text, ERR_USAGE,
		       "unknown --preset \"%.32s\": the presets are "
		       "association, members and tokens",
		       name);
}

bool presets_is_private(const struct cli *cli)
{
	const char *name = cli_option(cli, "preset");

	return name && strcmp(name, preset_name(PRESET_ASSOCIATION)) == 0;
}

/* `list` is a result of params.list. */
static bool is_quadratic(const json_t *list, uint32_t type)
{
	char name[PARAM_NAME_BYTES];

	snprintf(name, sizeof(name), "%s.mechanism", proposal_type_name(type));
	return rules_listed_param(list, name) == MECHANISM_QUADRATIC;
}

void presets_warn_if_splittable(struct cli *cli)
{
	char types[PROPOSAL_TYPES * (PARAM_NAME_BYTES + 2)] = "";
	json_t *result = rules_lookup(cli, "params.list", NULL);
	size_t size = 0;

	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		if (is_quadratic(result, type))
			size += (size_t)snprintf(
				types + size, sizeof(types) - size, "%s%s",
				size ? ", " : "", proposal_type_name(type));
	if (size > 0 && !rules_listed_param(result, "members.equal"))
		cli_note(cli,
			 "warning: these proposal types have quadratic "
			 "weights: %s. Anybody can split a deposit over 100 "
			 "keys to get 10 times the voting power. Set "
			 "TYPE.mechanism to 1, or found the network with "
			 "--preset tokens.",
			 types);
	json_decref(result);
}

/* A genesis does not name its preset, but only the preset `association` has
 * both one vote per member and a limit on proxies. */
bool presets_is_private_genesis(const struct genesis *genesis)
{
	const uint64_t *value = genesis->governance.value;

	if (genesis->lineage.count > 0)
		return genesis->lineage.is_private;
	return value[PARAM_MEMBERS_EQUAL] &&
	       value[PARAM_DELEGATION_MAX_PROXIES] > 0;
}
