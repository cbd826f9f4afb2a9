#include "http/api/params.h"

#include "admin/json/json.h"
#include "http/access/ip.h"

#include <string.h>

#define VALUES_MAX 1024u

static json_t *strings_value(const char *list)
{
	json_t *strings = json_array();

	for (size_t size; (size = list_word(&list)); list += size)
		json_push(strings, json_text(list, size));
	return strings;
}

static json_t *bool_value(const char *word)
{
	if (strcmp(word, "true") == 0 || strcmp(word, "1") == 0)
		return json_true();
	if (strcmp(word, "false") == 0 || strcmp(word, "0") == 0)
		return json_false();
	return NULL;
}

/* Returns NULL if `word` is not a valid value of that kind. */
static json_t *typed_value(enum rpc_kind kind, const char *word)
{
	struct hash hash;
	uint64_t number;
	json_t *value;

	if (kind == RPC_STRINGS)
		return strings_value(word);
	if (kind == RPC_BOOL)
		return bool_value(word);
	if (kind == RPC_NUMBER)
		return parse_u64(word, &number) ? json_u64(number) : NULL;
	value = json_string(word);
	if (kind != RPC_HASH || json_get_hash(value, &hash))
		return value;
	json_decref(value);
	return NULL;
}

static const char *expected_value(enum rpc_kind kind)
{
	if (kind == RPC_BOOL)
		return "true or false";
	if (kind == RPC_HASH)
		return "a hash of 64 hexadecimal digits";
	return kind == RPC_NUMBER ? "a number" : "valid UTF-8";
}

enum err params_add(json_t *params, const struct rpc_param *known,
		    const char *name, const char *value, struct err_text *text)
{
	json_t *typed;

	while (known->name && strcmp(known->name, name) != 0)
		known++;
	if (!known->name)
		return err_set(text, ERR_RPC_PARAMS,
			       "unknown parameter \"%.64s\"", name);
	if (json_object_get(params, name))
		return err_set(text, ERR_RPC_PARAMS, "\"%s\" is given twice",
			       name);
	if (!value[0])
		return ERR_OK;
	typed = typed_value(known->kind, value);
	if (!typed)
		return err_set(text, ERR_RPC_PARAMS, "\"%s\" must be %s", name,
			       expected_value(known->kind));
	json_put(params, name, typed);
	return ERR_OK;
}

/* A mebibyte of tiny values would take the parser tens of milliseconds. */
static bool has_few_values(const char *body, size_t size)
{
	size_t count = 0;

	for (size_t i = 0; i < size; i++)
		count += body[i] == ',' || body[i] == '[' || body[i] == '{';
	return count <= VALUES_MAX;
}

enum err params_add_body(json_t *params, const char *body, size_t size,
			 struct err_text *text)
{
	size_t expected = json_object_size(params);
	json_error_t why;
	json_t *object;
	enum err e = ERR_OK;

	if (!has_few_values(body, size))
		return err_set(text, ERR_RPC_PARAMS,
			       "the body has more than %u values", VALUES_MAX);
	object = json_loadb(body, size, JSON_REJECT_DUPLICATES, &why);
	if (!object)
		return err_set(text, ERR_RPC_PARSE, "%s", why.text);
	expected += json_object_size(object);
	if (json_object_update(params, object) != 0)
		e = err_set(text, ERR_RPC_PARAMS,
			    "the body must be a JSON object");
	else if (json_object_size(params) != expected)
		e = err_set(text, ERR_RPC_PARAMS,
			    "a parameter is given in both the query string and "
			    "the body");
	json_decref(object);
	return e;
}
