#include "http/api/schema.h"

#include "admin/json/json.h"

#include <string.h>

static const struct {
	const char *word, *type, *pattern;
} WORDS[] = {
	{"string", "string", NULL},
	{"number", "integer", NULL},
	{"boolean", "boolean", NULL},
	{"object", "object", NULL},
	{"array", "array", NULL},
	{"decimal", "string", "^[0-9]+$"},
	{"time", "string", "^[0-9]+$"},
	{"hash", "string", "^[0-9a-fA-F]{64}$"},
	{"hex", "string", "^[0-9a-fA-F]*$"},
	{"data", "string", "^0x[0-9a-fA-F]*$"},
	{"address", "string", "^0x[0-9a-fA-F]{40}$"},
};

json_t *schema_of_word(const char *word)
{
	const size_t size = strcspn(word, " ");

	for (size_t i = 0; i < sizeof(WORDS) / sizeof(WORDS[0]); i++) {
		if (strlen(WORDS[i].word) == size &&
		    memcmp(WORDS[i].word, word, size) == 0)
			return json_pack("{s:s, s:s*}", "type", WORDS[i].type,
					 "pattern", WORDS[i].pattern);
	}
	return json_pack("{s:s+%}", "$ref", "#/components/schemas/", word,
			 size);
}

json_t *schema_of_enum(const struct rpc_enum *e)
{
	json_t *values = json_array();
	const char *value;

	for (size_t i = 0; (value = rpc_enum_value(e, i)); i++)
		json_push(values, json_string(value));
	return json_pack("{s:s, s:o}", "type", "string", "enum", values);
}

json_t *schema_of_param(const struct rpc_param *param)
{
	const char *word = param->values;
	json_t *schema =
		param->kind == RPC_STRINGS
			? json_pack("{s:s, s:o}", "type", "array", "items",
				    schema_of_word("string"))
			: schema_of_word(word ? word
					      : rpc_kind_name(param->kind));

	json_put(schema, "description", json_string(param->doc));
	return schema;
}

/* Return the field `name`, setting it to `empty` if it is missing. Steals
 * `empty`. */
static json_t *member(json_t *object, const char *name, json_t *empty)
{
	if (json_object_get(object, name))
		json_decref(empty);
	else
		json_put(object, name, empty);
	return json_object_get(object, name);
}

/* Descend one step along a field's path, creating missing schemas. */
static json_t *descend(json_t *schema, const char **path, bool may_be_absent)
{
	const size_t size = strcspn(*path, ".[{");
	const bool is_list = **path == '[';
	json_t *properties;
	char name[64];

	member(schema, "type", json_string(is_list ? "array" : "object"));
	snprintf(name, sizeof(name), "%.*s", (int)size, *path);
	*path += size ? size : strlen("[]");
	if (size == 0)
		return member(schema,
			      is_list ? "items" : "additionalProperties",
			      json_object());
	properties = member(schema, "properties", json_object());
	if (!json_object_get(properties, name) &&
	    (!may_be_absent || strchr(*path, '.')))
		json_push(member(schema, "required", json_array()),
			  json_string(name));
	return member(properties, name, json_object());
}

static json_t *or_null(json_t *schema)
{
	json_t *type = json_object_get(schema, "type");

	if (!type)
		return json_pack("{s:[o, {s:s}]}", "anyOf", schema, "type",
				 "null");
	json_put(schema, "type", json_pack("[O, s]", type, "null"));
	return schema;
}

static void add_field(json_t *schema, const struct rpc_field *field)
{
	const bool may_be_absent = strstr(field->type, " or absent") != NULL;
	json_t *own = schema_of_word(field->type);

	if (strstr(field->type, " or number"))
		own = json_pack("{s:[o, o]}", "anyOf", own,
				schema_of_word("number"));
	if (strstr(field->type, " or null"))
		own = or_null(own);
	if (!field->name[0]) {
		if (may_be_absent)
			own = json_pack("{s:[o, {s:i}]}", "anyOf", own,
					"maxProperties", 0);
		if (json_object_size(schema) == 0 && !field[1].name)
			json_object_update_new(schema, own); /* the only row */
		else
			json_push(member(schema, "allOf", json_array()), own);
		return;
	}
	for (const char *path = field->name; *path; path += *path == '.')
		schema = descend(schema, &path, may_be_absent);
	json_object_update_new(schema, own);
	if (field->unit != UNIT_NONE)
		json_put(schema, "x-unit",
			 json_string(field_unit_name(field->unit)));
	if (field->doc[0])
		json_put(schema, "description", json_string(field->doc));
}

json_t *schema_of_fields(const struct rpc_field *fields)
{
	json_t *schema = json_object();

	for (; fields->name; fields++)
		add_field(schema, fields);
	return schema;
}
