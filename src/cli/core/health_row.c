#include "cli/core/health_row.h"

#include "base/clock_sync.h"

#include <stdio.h>
#include <string.h>

bool health_row_text(char out[ERR_TEXT_BYTES], struct cli *cli,
		     const char *name)
{
	struct admin_error error;
	const json_t *row;
	json_t *health;
	size_t i;

	out[0] = '\0';
	if (cli->remote)
		return false;
	if (cli_ask(cli, "node.health", NULL, &health, &error)) {
		admin_client_close(&cli->client);
		return false;
	}
	json_array_foreach (json_object_get(health, "checks"), i, row) {
		if (strcmp(json_get_text(row, "name"), name) == 0)
			snprintf(out, ERR_TEXT_BYTES, "%s",
				 json_get_text(row, "text"));
	}
	json_decref(health);
	return out[0] != '\0';
}

bool health_row_waits_for_clock(struct cli *cli)
{
	char text[ERR_TEXT_BYTES];

	return health_row_text(text, cli, "clock") &&
	       strncmp(text, CLOCK_WAIT_TEXT, strlen(CLOCK_WAIT_TEXT)) == 0;
}
