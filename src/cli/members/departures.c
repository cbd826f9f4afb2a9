#include "cli/members/departures.h"

#include "cli/core/network_rules.h"
#include "governance/members/departure.h"

#include <string.h>

static bool has(const json_t *row, const char *name, const char *word)
{
	return strcmp(json_get_text(row, name), word) == 0;
}

/* The cause of each approved report, by account. */
static json_t *find_causes(struct cli *cli)
{
	json_auto_t *acts =
		rules_lookup_rows(cli, "register.acts", json_object(), "acts");
	json_t *causes = json_object();

	for (size_t i = 0; i < json_array_size(acts); i++) {
		const json_t *act = json_array_get(acts, i);
		const char *cause =
			departure_cause(json_get_text(act, "ground"));

		if (cause && has(act, "kind", "exclude") &&
		    (has(act, "state", "delayed") || has(act, "state", "done")))
			json_put(causes, json_get_text(act, "account"),
				 json_string(cause));
	}
	return causes;
}

json_t *departures_mark(struct cli *cli, const json_t *rows)
{
	json_auto_t *causes = find_causes(cli);
	json_t *marked = json_array();

	for (size_t i = 0; i < json_array_size(rows); i++) {
		json_t *row = json_copy(json_array_get(rows, i));
		const char *cause =
			json_get_text(causes, json_get_text(row, "account"));
		const char *state = has(row, "state", "excluded")
					    ? "ended"
					    : json_get_text(row, "state");

		if (*cause)
			json_put(row, "state",
				 json_format("%s (%s reported)", state, cause));
		json_push(marked, row);
	}
	return marked;
}
