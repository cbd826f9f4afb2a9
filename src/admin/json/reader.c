#include "admin/json/reader.h"

#include "base/json_bounds.h"

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#define DIGITS_MAX 18 /* always fit a json_int_t */

/* Every function returns NULL or false for a form that it does not handle. */
struct text {
	const char *at, *end;
	size_t flags;
};

static void skip_blanks(struct text *t)
{
	while (t->at < t->end && (*t->at == ' ' || *t->at == '\n'))
		t->at++;
}

static bool take(struct text *t, char c)
{
	skip_blanks(t);
	if (t->at == t->end || *t->at != c)
		return false;
	t->at++;
	return true;
}

static bool take_word(struct text *t, const char *word)
{
	const size_t size = strlen(word);

	if ((size_t)(t->end - t->at) < size || memcmp(t->at, word, size) != 0)
		return false;
	t->at += size;
	return true;
}

/* Read the rest of a string if it is ASCII without escapes. */
static bool take_plain(struct text *t, size_t *size)
{
	const size_t left = (size_t)(t->end - t->at);

	*size = json_plain_prefix(t->at, left);
	if (*size == left || t->at[*size] != '"')
		return false;
	t->at += *size + 1;
	return true;
}

static json_t *read_string(struct text *t)
{
	const char *from = t->at;
	size_t size = 0;

	if (take_plain(t, &size))
		return json_stringn_nocheck(from, size);
	for (size_t left = (size_t)(t->end - from); size < left; size++) {
		if (from[size] == '"') {
			t->at = from + size + 1;
			return json_loadb(from - 1, size + 2,
					  t->flags | JSON_DECODE_ANY, NULL);
		}
		size += from[size] == '\\';
	}
	return NULL;
}

/* The caller rejects a fraction or an exponent, because it is no separator. */
static json_t *read_integer(struct text *t)
{
	const bool is_negative = take(t, '-');
	const char *from = t->at;
	json_int_t value = 0;

	for (; t->at < t->end && *t->at >= '0' && *t->at <= '9'; t->at++) {
		if (t->at - from == DIGITS_MAX || (t->at > from && value == 0))
			return NULL;
		value = 10 * value + (*t->at - '0');
	}
	return t->at > from ? json_integer(is_negative ? -value : value) : NULL;
}

static json_t *read_value(struct text *t, unsigned depth);

static bool read_element(struct text *t, json_t *array, unsigned depth)
{
	return json_array_append_new(array, read_value(t, depth)) == 0;
}

static bool read_field(struct text *t, json_t *object, unsigned depth)
{
	const size_t before = json_object_size(object);
	size_t size = 0;

	if (!take(t, '"'))
		return false;

	const char *name = t->at;

	return take_plain(t, &size) && take(t, ':') &&
	       json_object_setn_new_nocheck(object, name, size,
					    read_value(t, depth)) == 0 &&
	       json_object_size(object) > before; /* not a duplicate */
}

static json_t *read_container(struct text *t, json_t *all, unsigned depth)
{
	const bool is_array = json_is_array(all);
	const char closing = is_array ? ']' : '}';
	bool good = depth < JSON_BOUNDS_DEPTH;

	if (take(t, closing))
		return all;
	do
		good = good && (is_array ? read_element(t, all, depth + 1)
					 : read_field(t, all, depth + 1));
	while (good && take(t, ','));
	if (good && take(t, closing))
		return all;
	json_decref(all);
	return NULL;
}

static json_t *read_value(struct text *t, unsigned depth)
{
	if (take(t, '"'))
		return read_string(t);
	if (take(t, '{'))
		return read_container(t, json_object(), depth);
	if (take(t, '['))
		return read_container(t, json_array(), depth);
	if (take_word(t, "null"))
		return json_null();
	if (take_word(t, "true"))
		return json_true();
	return take_word(t, "false") ? json_false() : read_integer(t);
}

json_t *json_read(const void *text, size_t size, size_t flags,
		  json_error_t *error)
{
	const size_t handled =
		JSON_REJECT_DUPLICATES | JSON_DECODE_ANY | JSON_ALLOW_NUL;

	if (size > 0 && (flags & ~handled) == 0) {
		struct text t = {text, (const char *)text + size, flags};
		json_t *value = read_value(&t, 0);

		skip_blanks(&t);
		if (t.at == t.end &&
		    (json_is_object(value) || json_is_array(value)))
			return value;
		json_decref(value);
	}
	return json_loadb(text, size, flags, error);
}
