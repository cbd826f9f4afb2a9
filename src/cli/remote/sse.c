#include "cli/remote/sse.h"

#include "base/json_bounds.h"

#include <string.h>

static bool take_line(const struct sse *s, json_t *events)
{
	static const char FIELD[] = "data:";
	const size_t skip = sizeof(FIELD) - 1;
	json_t *event;

	if (s->size < skip || memcmp(s->line, FIELD, skip) != 0)
		return true;
	if (json_bounds_check((struct bytes){(const uint8_t *)s->line, s->size},
			      JSON_BOUNDS_VALUES, "", NULL))
		return false;
	event = json_loadb(s->line + skip, s->size - skip, 0, NULL);
	if (json_is_object(event))
		return json_array_append_new(events, event) == 0;
	json_decref(event);
	return false;
}

bool sse_read(struct sse *s, json_t *events, struct bytes more)
{
	for (size_t i = 0; i < more.size; i++) {
		const char c = (char)more.data[i];

		if (c == '\n' || c == '\r') {
			if (!take_line(s, events))
				return false;
			s->size = 0;
		} else if (s->size < sizeof(s->line)) {
			s->line[s->size++] = c;
		} else {
			return false;
		}
	}
	return true;
}
