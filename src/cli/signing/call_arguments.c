#include "cli/signing/call_arguments.h"

#include "admin/json/json.h"
#include "base/limits.h"
#include "base/text.h"

#include <stdlib.h>
#include <strings.h>

#define BLANKS	    " \t\r\n"
#define EXACT_BELOW 0x1p53

static json_t *trimmed(const char *text, size_t size)
{
	char *copy = mem_alloc(size + 1);

	memcpy(copy, text, size);

	json_t *value = json_string(text_trim(copy));

	free(copy);
	return value ? value : json_null();
}

json_t *call_argument_scalar(const json_t *value)
{
	const double number = json_number_value(value);

	if (json_is_string(value))
		return trimmed(json_string_value(value),
			       json_string_length(value));
	if (json_is_boolean(value))
		return json_string(json_is_true(value) ? "true" : "false");
	if (json_is_number(value) && number > -EXACT_BELOW &&
	    number < EXACT_BELOW && number == (double)(int64_t)number)
		return json_format("%.0f", number);
	return json_null();
}

static bool take(const char **at, char c)
{
	*at += strspn(*at, BLANKS);
	if (**at != c)
		return false;
	(*at)++;
	return true;
}

static bool means_false(const json_t *text)
{
	return json_is_string(text) &&
	       (strcasecmp(json_string_value(text), "false") == 0 ||
		strcmp(json_string_value(text), "0") == 0);
}

/* `false` and 0 keep their JSON types, to differ from their quoted forms. */
static json_t *unquoted(const char *text, size_t size)
{
	json_t *value = trimmed(text, size);
	json_t *typed = means_false(value)
				? json_loadb(text, size, JSON_DECODE_ANY, NULL)
				: NULL;

	if (!typed)
		return value;
	json_decref(value);
	return typed;
}

static json_t *parse_scalar(const char **at)
{
	const char *start = *at;
	const char *end = start + 1;

	if (*start != '"' && *start != '\'') {
		*at += strcspn(start, ",[]");
		return *at > start ? unquoted(start, (size_t)(*at - start))
				   : NULL;
	}
	while (*end && *end != *start)
		end += *end == '\\' && end[1] ? 2 : 1;
	if (!*end)
		return NULL;
	*at = end + 1;
	return *start == '"'
		       ? json_loadb(start, (size_t)(*at - start),
				    JSON_DECODE_ANY, NULL)
		       : json_stringn(start + 1, (size_t)(end - start - 1));
}

/* Lists are not JSON: their numbers have up to 78 digits, and quotes are
 * optional. Returns NULL for invalid syntax. */
static json_t *parse_value(const char **at, unsigned level)
{
	if (!take(at, '['))
		return parse_scalar(at);

	json_t *list = json_array();
	bool is_valid = level < ABI_LEVELS;

	if (take(at, ']'))
		return list;
	do
		is_valid = is_valid &&
			   !json_array_append_new(list,
						  parse_value(at, level + 1));
	while (is_valid && take(at, ','));
	if (is_valid && take(at, ']'))
		return list;
	json_decref(list);
	return NULL;
}

static json_t *parse_text(const char *text)
{
	json_t *value = parse_value(&text, 0);

	if (value && take(&text, '\0'))
		return value;
	json_decref(value);
	return json_null();
}

/* Convert a value to the form of abi_values.h. An invalid part becomes null,
 * which abi_encode() reports. `t` is NULL for a surplus field. */
static json_t *normalise(const struct abi_type *t, const json_t *value)
{
	if (!t || !value)
		return json_null();
	if (t->kind == ABI_STRING && json_is_string(value))
		return json_deep_copy(value);
	if (t->kind != ABI_ARRAY && t->kind != ABI_TUPLE)
		return call_argument_scalar(value);

	json_t *parsed = json_is_string(value)
				 ? parse_text(json_string_value(value))
				 : NULL;
	const json_t *given = parsed ? parsed : value;
	json_t *list = json_is_array(given) ? json_array() : json_null();
	const struct abi_type *element = t->first;

	for (size_t i = 0; i < json_array_size(given); i++) {
		json_push(list, normalise(element, json_array_get(given, i)));
		element = element ? abi_next(t, element) : NULL;
	}
	json_decref(parsed);
	return list;
}

static bool has_quoted_false(const struct abi_type *t, const json_t *value,
			     bool is_in_tuple)
{
	if (t->kind != ABI_ARRAY && t->kind != ABI_TUPLE) {
		json_t *text = call_argument_scalar(value);
		const bool is_false = means_false(text);

		json_decref(text);
		return is_in_tuple && t->kind == ABI_BOOL &&
		       json_is_string(value) && is_false;
	}

	json_t *parsed = json_is_string(value)
				 ? parse_text(json_string_value(value))
				 : NULL;
	const json_t *given = parsed ? parsed : value;
	const struct abi_type *element = t->first;
	bool found = false;

	for (size_t i = 0; element && i < json_array_size(given);
	     i++, element = abi_next(t, element))
		found |= has_quoted_false(element, json_array_get(given, i),
					  is_in_tuple || t->kind == ABI_TUPLE);
	json_decref(parsed);
	return found;
}

const struct abi_type *
call_arguments_find_quoted_false(const struct abi_signature *signature,
				 const json_t *arguments)
{
	size_t i = 0;

	for (const struct abi_type *t = signature->arguments->first; t;
	     t = t->next)
		if (has_quoted_false(t, json_array_get(arguments, i++), false))
			return t;
	return NULL;
}

enum err call_arguments_encode(struct bytes *out, struct arena *arena,
			       const struct abi_signature *signature,
			       const json_t *arguments, struct err_text *text)
{
	const size_t capacity = (size_t)LIMIT_CALL_BYTES;
	struct writer w;

	writer_init(&w, arena_alloc(arena, capacity), capacity);
	if (!w.data)
		return ERR_NO_MEMORY;

	json_t *values = normalise(signature->arguments, arguments);
	const enum err e = abi_encode(&w, signature, values, text);

	json_decref(values);
	*out = (struct bytes){w.data, w.size};
	return e;
}

enum err call_arguments_encode_words(struct bytes *out, struct arena *arena,
				     const struct abi_signature *signature,
				     char *const *words, struct err_text *text)
{
	json_t *arguments = json_array();
	struct u256 amount;

	for (const struct abi_type *t = signature->arguments->first; t;
	     t = t->next, words++)
		json_push(arguments,
			  t->kind == ABI_UINT &&
					  u256_parse_amount(&amount, *words)
				  ? json_u256(&amount)
				  : parse_text(*words));

	const enum err e =
		call_arguments_encode(out, arena, signature, arguments, text);

	json_decref(arguments);
	return e;
}
