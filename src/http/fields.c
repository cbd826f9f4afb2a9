#include "http/fields.h"

#include "base/arena.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#define SPARE_BYTES 512U /* most lists then need one allocation */

/* Precedes the two strings of a field. */
struct sizes {
	uint32_t name, value;
	bool has_value;
};

static char *put_string(char *out, const char *text, size_t size)
{
	if (text)
		memcpy(out, text, size);
	out[size] = '\0';
	return out + size + 1;
}

void fields_add(struct fields *list, const struct field *field)
{
	const struct sizes sizes = {(uint32_t)field->name_size,
				    (uint32_t)field->value_size,
				    field->value != NULL};
	const size_t end =
		list->size + sizeof(sizes) + sizes.name + sizes.value + 2;
	char *out;

	if (end > list->capacity) {
		list->capacity = end + list->size / 2 + SPARE_BYTES;
		list->data = mem_resize(list->data, list->capacity);
	}
	out = list->data + list->size;
	memcpy(out, &sizes, sizeof(sizes));
	out = put_string(out + sizeof(sizes), field->name, sizes.name);
	put_string(out, field->value, sizes.value);
	list->size = end;
	list->count++;
}

void fields_add_text(struct fields *list, const char *name, const char *value)
{
	const struct field field = {name, strlen(name), value, strlen(value)};

	fields_add(list, &field);
}

bool fields_next(const struct fields *list, size_t *at, struct field *out)
{
	struct sizes sizes;

	if (*at == list->size)
		return false;
	memcpy(&sizes, list->data + *at, sizeof(sizes));
	out->name = list->data + *at + sizeof(sizes);
	out->name_size = sizes.name;
	out->value = sizes.has_value ? out->name + sizes.name + 1 : NULL;
	out->value_size = sizes.value;
	*at += sizeof(sizes) + sizes.name + sizes.value + 2;
	return true;
}

const char *fields_find(const struct fields *list, const char *name)
{
	struct field field;

	for (size_t at = 0; fields_next(list, &at, &field);) {
		if (strcmp(field.name, name) == 0)
			return field.value;
	}
	return NULL;
}

void fields_remove(struct fields *list, const char *name)
{
	struct field field;
	size_t end = 0;

	for (size_t start = 0; fields_next(list, &end, &field); start = end) {
		if (strcmp(field.name, name) != 0)
			continue;
		memmove(list->data + start, list->data + end, list->size - end);
		list->size -= end - start;
		list->count--;
		return;
	}
}

void fields_clear(struct fields *list)
{
	free(list->data);
	*list = (struct fields){0};
}
