/* Compact list of names with values, for headers and query arguments. */
#ifndef BCAI_HTTP_FIELDS_H
#define BCAI_HTTP_FIELDS_H

#include <stdbool.h>
#include <stddef.h>

/* Both strings end in NUL. Those of an argument can also contain it. */
struct field {
	const char *name;
	size_t name_size;
	const char *value; /* NULL for an argument without "=" */
	size_t value_size;
};

struct fields { /* Starts zeroed. */
	char *data;
	size_t size, capacity, count;
};

/* Append a copy. This invalidates the strings that the list has returned. */
void fields_add(struct fields *list, const struct field *field);
void fields_add_text(struct fields *list, const char *name, const char *value);
/* Read the field at *at, which starts at 0. Returns false at the end. */
bool fields_next(const struct fields *list, size_t *at, struct field *out);
/* Return or remove the first field with exactly this name, if there is any. */
const char *fields_find(const struct fields *list, const char *name);
void fields_remove(struct fields *list, const char *name);
void fields_clear(struct fields *list);

#endif
