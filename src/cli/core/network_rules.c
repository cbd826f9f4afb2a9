#include "cli/core/network_rules.h"

#include "base/protocol.h"

#include <inttypes.h>
#include <stdio.h>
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

enum err rules_fail_newer(struct admin_error *error, const char *unknown)
{
	admin_error_set(error, ERR_DATA_NEWER, NULL);
	snprintf(error->message, sizeof(error->message),
		 "%s that this release does not know; upgrade bcai-gov",
		 unknown);
	snprintf(error->hint, sizeof(error->hint),
		 "install the release that the network runs");
	return ERR_DATA_NEWER;
}

enum err rules_check_protocol(const json_t *network, struct admin_error *error)
{
	const uint64_t protocol = json_get_number(network, "protocol");
	char unknown[ERR_TEXT_BYTES];

	if (protocol <= protocol_version_supported())
		return ERR_OK;
	snprintf(unknown, sizeof(unknown),
		 "the network runs a protocol version (%" PRIu64 ")", protocol);
	return rules_fail_newer(error, unknown);
}

int rules_check_act(struct cli *cli, const char *method, uint64_t number)
{
	struct admin_error error;
	json_auto_t *act = NULL;

	/* The submission itself reports an act that does not exist. */
	if (!cli->remote ||
	    !cli_ask(cli, method, cli_params_number("act", number), &act,
		     &error) ||
	    cli_exit_of(error.code) == CLI_EXIT_NOT_FOUND)
		return CLI_EXIT_OK;
	return cli_fail(cli, &error);
}

uint64_t rules_protocol(struct cli *cli)
{
	json_t *network = rules_lookup(cli, "network.get", NULL);
	const uint64_t protocol = json_get_number(network, "protocol");

	json_decref(network);
	return protocol;
}

static const json_t *find_param(const json_t *list, const char *name)
{
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(list, "params"), i, row)
		if (strcmp(json_get_text(row, "name"), name) == 0)
			return row;
	return NULL;
}

uint64_t rules_listed_param(const json_t *list, const char *name)
{
	return json_get_number(find_param(list, name), "value");
}

bool rules_param(struct cli *cli, const char *name, uint64_t *value)
{
	json_t *list = rules_lookup(cli, "params.list", NULL);
	const json_t *row = find_param(list, name);
	const bool found = row != NULL;

	if (found)
		*value = json_get_number(row, "value");
	json_decref(list);
	return found;
}

bool rules_has_equal_votes(struct cli *cli)
{
	uint64_t is_equal = 0;

	return rules_param(cli, "members.equal", &is_equal) && is_equal;
}
