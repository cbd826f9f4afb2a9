/* Detection of documented fields that a response omits. A missing field is
 * displayed as zero or empty, so it is as unverified as a value would be. */
#include "admin/proven/compare.h"

#include "admin/json/json.h"

#include <stdio.h>
#include <string.h>

#define NAME_BYTES 64

static void follow(const json_t *value, const char *path, const char *type,
		   json_t *lacking)
{
	char name[NAME_BYTES];
	const json_t *part;
	size_t i, size;

	path += *path == '.';
	size = strcspn(path, ".[{");
	if (*path == '[')
		json_array_foreach (value, i, part)
			follow(part, path + strlen("[]"), type, lacking);
	if (!json_is_object(value))
		return;
	if (!*path)
		answer_lacks(value, rpc_object_fields(type), lacking);
	if (size == 0)
		return;
	snprintf(name, sizeof(name), "%.*s", (int)size, path);
	part = json_object_get(value, name);
	if (part)
		follow(part, path + size, type, lacking);
	else if (!strstr(type, " or absent"))
		json_put(lacking, name, json_true());
}

void answer_lacks(const json_t *said, const struct rpc_field *fields,
		  json_t *lacking)
{
	for (; fields && fields->name; fields++)
		follow(said, fields->name, fields->type, lacking);
}
