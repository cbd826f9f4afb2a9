#include "cli/setup/presets.h"

#include "base/assert.h"
#include "governance/params.h"
#include "ledger/preset.h"

#include <stdio.h>
#include <string.h>

/* The index of the parameter TYPE.NAME. */
static size_t type_param(uint32_t type, const char *name)
{
	char full[PARAM_NAME_BYTES];
	size_t index;

	snprintf(full, sizeof(full), "%s.%s", proposal_type_name(type), name);
	index = governance_param_find(full);
	assert(index < PARAM_COUNT);
	return index;
}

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

/* A parameter's value in the result of params.list; 0 if it is missing. */
static uint64_t listed_value(const json_t *result, size_t index)
{
	struct governance_param_info info;
	const json_t *row;
	size_t i;

	governance_param_info(&info, index);
	json_array_foreach (json_object_get(result, "params"), i, row)
		if (strcmp(json_get_text(row, "name"), info.name) == 0)
			return json_get_number(row, "value");
	return 0;
}

void presets_warn_if_splittable(struct cli *cli)
{
	char types[PROPOSAL_TYPES * (PARAM_NAME_BYTES + 2)] = "";
	struct admin_error error;
	json_t *result;
	size_t size = 0;

	if (cli_ask(cli, "params.list", NULL, &result, &error))
		return;
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		if (listed_value(result, type_param(type, "mechanism")) ==
		    MECHANISM_QUADRATIC)
			size += (size_t)snprintf(
				types + size, sizeof(types) - size, "%s%s",
				size ? ", " : "", proposal_type_name(type));
	if (size > 0 && !listed_value(result, PARAM_MEMBERS_EQUAL))
		cli_note(cli,
			 "warning: these proposal types have quadratic "
			 "weights: %s. Anybody can split a deposit over 100 "
			 "keys to get 10 times the voting power. Set "
			 "TYPE.mechanism to 1, or found the network with "
			 "--preset tokens.",
			 types);
	json_decref(result);
}
