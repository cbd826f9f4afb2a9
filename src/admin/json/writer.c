#include "admin/json/writer.h"

#include "base/arena.h"
#include "base/json_bounds.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#define FIRST_BYTES  1000U /* within the allocator's per-thread cache */
#define NUMBER_BYTES 32U

static inline void put(struct json_writer *w, const char *data, size_t size)
{
	if (w->size + size >= w->capacity) {
		w->capacity = w->size + size < FIRST_BYTES
				      ? FIRST_BYTES
				      : 2 * w->size + size + FIRST_BYTES;
		w->data = mem_resize(w->data, w->capacity);
	}
	memcpy(w->data + w->size, data, size);
	w->size += size;
}

void json_write_raw(struct json_writer *w, const char *text)
{
	put(w, text, strlen(text));
}

static void put_escape(struct json_writer *w, char c)
{
	static const char SPECIAL[] = "\"\\\b\f\n\r\t";
	static const char LETTERS[] = "\"\\bfnrt";
	const char *special = c ? strchr(SPECIAL, c) : NULL;
	char text[sizeof("\\u0000")] = "\\";

	if (special)
		text[1] = LETTERS[special - SPECIAL];
	else
		snprintf(text, sizeof(text), "\\u%04X", (uint8_t)c);
	json_write_raw(w, text);
}

static bool is_plain(char c)
{
	return (uint8_t)c >= ' ' && c != '"' && c != '\\';
}

static void put_string(struct json_writer *w, const char *text, size_t size)
{
	const char *end = text + size;

	put(w, "\"", 1);
	while (text < end) {
		const char *from = text;

		text += json_plain_prefix(text, (size_t)(end - text));
		/* Jansson ends every string with a NUL, which is not plain. */
		while (is_plain(*text))
			text++;
		put(w, from, (size_t)(text - from));
		if (text < end)
			put_escape(w, *text++);
	}
	put(w, "\"", 1);
}

static void put_object(struct json_writer *w, json_t *object)
{
	void *first = json_object_iter(object);

	put(w, "{", 1);
	for (void *at = first; at; at = json_object_iter_next(object, at)) {
		if (at != first)
			put(w, ",", 1);
		put_string(w, json_object_iter_key(at),
			   json_object_iter_key_len(at));
		put(w, ":", 1);
		json_write(w, json_object_iter_value(at));
	}
	put(w, "}", 1);
}

static void put_array(struct json_writer *w, const json_t *array)
{
	put(w, "[", 1);
	for (size_t i = 0; i < json_array_size(array); i++) {
		if (i > 0)
			put(w, ",", 1);
		json_write(w, json_array_get(array, i));
	}
	put(w, "]", 1);
}

void json_write(struct json_writer *w, const json_t *value)
{
	char number[NUMBER_BYTES];

	switch (json_typeof(value)) {
	case JSON_OBJECT:
		put_object(w, (json_t *)(uintptr_t)value);
		break;
	case JSON_ARRAY:
		put_array(w, value);
		break;
	case JSON_STRING:
		put_string(w, json_string_value(value),
			   json_string_length(value));
		break;
	case JSON_INTEGER:
		snprintf(number, sizeof(number), "%" JSON_INTEGER_FORMAT,
			 json_integer_value(value));
		json_write_raw(w, number);
		break;
	case JSON_REAL:
		put(w, number,
		    json_dumpb(value, number, sizeof(number), JSON_ENCODE_ANY));
		break;
	case JSON_TRUE:
		json_write_raw(w, "true");
		break;
	case JSON_FALSE:
		json_write_raw(w, "false");
		break;
	case JSON_NULL:
		json_write_raw(w, "null");
		break;
	}
}
