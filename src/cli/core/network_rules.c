#include "cli/core/network_rules.h"

#include <string.h>

json_t *rules_lookup(struct cli *cli, const char *method, json_t *params)
{
	struct admin_error error;
	json_t *result = NULL;

	return cli_ask(cli, method, params, &result, &error) ? NULL : result;
}

uint64_t rules_protocol(struct cli *cli)
{
	json_t *network = rules_lookup(cli, "network.get", NULL);
	const uint64_t protocol = json_get_number(network, "protocol");

	json_decref(network);
	return protocol;
}

bool rules_param(struct cli *cli, const char *name, uint64_t *value)
{
	json_t *all = rules_lookup(cli, "params.list", NULL), *row;
	bool found = false;
	size_t i;

	json_array_foreach (json_object_get(all, "params"), i, row) {
		if (strcmp(json_get_text(row, "name"), name) != 0)
			continue;
		*value = json_get_number(row, "value");
		found = true;
	}
	json_decref(all);
	return found;
}
