#include "admin/proven/placeholder.h"

#include "admin/json/json.h"

#include <string.h>

#define PARAM_NAME_MAX 64U

static bool copy_number(json_t *o, const json_t *row, const char *name)
{
	const uint64_t number = json_get_number(row, name);

	if (number == 0 || number > UINT32_MAX)
		return false;
	json_put(o, name, json_count(number));
	return true;
}

static void copy_key(json_t *o, const json_t *row, const char *name)
{
	struct public_key key;

	if (json_get_key(json_object_get(row, name), &key))
		json_put(o, name, json_key(&key));
}

static void copy_param_name(json_t *o, const json_t *row)
{
	const char *name = json_get_text(row, "name");
	const size_t size =
		strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789._");

	if (size > 0 && size <= PARAM_NAME_MAX && !name[size])
		json_put(o, "name", json_string(name));
}

json_t *placeholder_new(const json_t *row)
{
	json_t *o = json_object();

	/* The account of an act is part of its content. */
	if (!copy_number(o, row, "act"))
		copy_key(o, row, "account");
	if (!copy_number(o, row, "proposal"))
		copy_number(o, row, "meeting");
	copy_number(o, row, "serial");
	copy_key(o, row, "principal");
	if (json_object_size(o) == 0)
		copy_param_name(o, row);
	json_put(o, PLACEHOLDER_FLAG, json_true());
	return o;
}

bool is_placeholder(const json_t *value)
{
	return json_object_get(value, PLACEHOLDER_FLAG) != NULL;
}

size_t placeholder_count(const json_t *value)
{
	size_t count = 0, i;
	const char *name;
	json_t *part;

	if (is_placeholder(value))
		return 1;
	json_array_foreach (value, i, part)
		count += placeholder_count(part);
	json_object_foreach ((json_t *)(uintptr_t)value, name, part)
		count += placeholder_count(part);
	return count;
}
