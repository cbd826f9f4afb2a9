#include "cli/core/output.h"

#include <stdio.h>
#include <string.h>

#define PATH_BYTES 320

const struct rpc_field *cli_source_table(const char *source)
{
	const size_t size = strcspn(source, ":");
	const enum rpc_method_id id = rpc_method_find(source, size);
	char object[PATH_BYTES];

	if (id != RPC_METHOD_COUNT)
		return rpc_method(id)->result;
	snprintf(object, sizeof(object), "%.*s", (int)size, source);
	return rpc_object_fields(object);
}

const struct rpc_field *cli_source_field(const struct cli_command *c,
					 const char *source, const char *path)
{
	const char *colon = strchr(source, ':');
	char full[PATH_BYTES];

	snprintf(full, sizeof(full), "%s%s%s", colon ? colon + 1 : "",
		 colon ? "." : "", path);
	return source[0] == ':'
		       ? cli_output_field(c, full)
		       : rpc_field_find(cli_source_table(source), full);
}

static const struct rpc_field *find(const struct cli_command *c,
				    const struct cli_field *list,
				    const char *path)
{
	for (; list && list->field.name; list++) {
		const char *rest = field_path_after(list->field.name, path);
		const struct rpc_field *found = &list->field;

		if (!rest)
			continue;
		if (*rest)
			found = list->source ? cli_source_field(c, list->source,
								rest)
					     : find(c, list->group, rest);
		if (found)
			return found;
	}
	return NULL;
}

const struct rpc_field *cli_output_field(const struct cli_command *c,
					 const char *path)
{
	const struct rpc_field *found = NULL;
	char full[PATH_BYTES];

	if (c->list.rows) {
		snprintf(full, sizeof(full), "%.*s.%s",
			 (int)strcspn(c->list.rows, "["), c->list.rows, path);
		found = rpc_field_find(rpc_method(c->list.method)->result,
				       full);
	}
	return found ? found : find(c, c->output, path);
}
