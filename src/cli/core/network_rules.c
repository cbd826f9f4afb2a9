#include "cli/core/network_rules.h"

#include <string.h>

/* A remote node could return cursors forever. */
#define PAGES_MAX 1000U

json_t *rules_lookup(struct cli *cli, const char *method, json_t *params)
{
	struct admin_error error;
	json_t *result = NULL;

	return cli_ask(cli, method, params, &result, &error) ? NULL : result;
}

json_t *rules_lookup_rows(struct cli *cli, const char *method, json_t *params,
			  const char *field)
{
	json_t *rows = json_array();
	bool complete = false;

	json_put(params, "limit", json_count(CLI_PAGE_ROWS));
	for (unsigned i = 0; !complete && i < PAGES_MAX; i++) {
		struct admin_error error;
		uint64_t wait_ms = 0;
		json_t *page;

		if (cli_ask_page(cli, method, params, &wait_ms, &page, &error))
			break;
		json_array_extend(rows, json_object_get(page, field));
		complete = !json_object_get(params, "cursor");
		json_decref(page);
	}
	json_decref(params);
	if (complete)
		return rows;
	json_decref(rows);
	return NULL;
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
