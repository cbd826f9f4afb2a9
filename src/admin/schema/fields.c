#include "admin/schema/fields.h"

#include <string.h>

const struct rpc_field *rpc_object_fields(const char *type)
{
	const size_t size = strcspn(type, " ");

	for (const struct rpc_object *o = rpc_objects(); o->name; o++) {
		if (strlen(o->name) == size && memcmp(o->name, type, size) == 0)
			return o->fields;
	}
	return NULL;
}

const char *field_unit_name(enum field_unit unit)
{
#define FIELD_UNIT_NAME(symbol, name, meaning) name,
	static const char *const NAMES[] = {"", FIELD_UNITS(FIELD_UNIT_NAME)};
#undef FIELD_UNIT_NAME

	return NAMES[unit];
}

bool field_unit_is_quantity(enum field_unit unit)
{
	return unit != UNIT_NONE && unit <= UNIT_COUNT;
}

unsigned field_unit_places(enum field_unit unit)
{
	static const unsigned PLACES[UNIT_COUNT + 1] = {[UNIT_TOKENS] = 6,
							[UNIT_VOTING_STAKE] = 6,
							[UNIT_POINTS] = 3,
							[UNIT_PPM] = 4,
							[UNIT_BP] = 2};

	return field_unit_is_quantity(unit) ? PLACES[unit] : 0;
}

const char *field_path_after(const char *name, const char *path)
{
	for (;;) {
		const size_t step = strcspn(path, ".");

		name += strspn(name, "[].");
		if (!*name)
			return path;
		if (step == 0)
			return NULL;
		if (*name == '{')
			name += strlen("{}");
		else if (strncmp(name, path, step) == 0 &&
			 strcspn(name, ".[{") == step)
			name += step;
		else
			return NULL;
		path += step + (path[step] == '.');
	}
}

const struct rpc_field *rpc_field_find(const struct rpc_field *fields,
				       const char *path)
{
	for (; fields && fields->name; fields++) {
		const char *rest = field_path_after(fields->name, path);
		const struct rpc_field *found = fields;

		if (!rest)
			continue;
		if (*rest)
			found = rpc_field_find(rpc_object_fields(fields->type),
					       rest);
		if (found)
			return found;
	}
	return NULL;
}
