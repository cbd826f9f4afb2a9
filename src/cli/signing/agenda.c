#include "cli/signing/agenda.h"

#include "cli/core/network_rules.h"
#include "cli/remote/remote.h"

/* A remote node could return cursors forever. */
#define PAGES_MAX 4U

static json_t *peek_rows(struct remote *remote, json_t *params)
{
	json_t *rows = json_array();
	bool has_more = true;

	json_put(params, "limit", json_count(CLI_PAGE_ROWS));
	for (unsigned i = 0; has_more && i < PAGES_MAX; i++) {
		json_t *page =
			remote_peek(remote, "voter.agenda", json_copy(params));
		json_t *cursor = json_object_get(page, "cursor");

		json_array_extend(rows, json_object_get(page, "votes"));
		has_more = json_is_string(cursor);
		if (has_more)
			json_object_set(params, "cursor", cursor);
		json_decref(page);
	}
	json_decref(params);
	return rows;
}

json_t *agenda_as_reported(struct cli *cli, const char *account)
{
	json_t *params = cli_params_text("account", account);

	return cli->remote ? peek_rows(cli->remote, params)
			   : rules_lookup_rows(cli, "voter.agenda", params,
					       "votes");
}
