#include "cli/postgres/lines.h"

#include "admin/json/writer.h"
#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#define YEAR_10000_MS UINT64_C(253402300800000)

void lines_fini(struct lines *l)
{
	free(l->data);
	*l = (struct lines){0};
}

void lines_append(struct lines *l, const char *data, size_t size)
{
	if (l->size + size >= l->room) {
		l->room = 2 * (l->size + size) + 256;
		l->data = mem_resize(l->data, l->room);
	}
	memcpy(l->data + l->size, data, size);
	l->size += size;
	l->data[l->size] = '\0';
}

static void append_text(struct lines *l, const char *text)
{
	lines_append(l, text, strlen(text));
}

void lines_append_json(struct lines *l, const json_t *value)
{
	const size_t start = l->size;
	struct json_writer w = {NULL, 0, 0};

	json_write(&w, value);
	lines_append(l, w.data, w.size);
	free(w.data);
	for (char *at = l->data + start; (at = strchr(at, '\\')); at += 2) {
		if (strncmp(at, "\\u0000", 6) == 0)
			memcpy(at + 2, (char[]){'F', 'F', 'F', 'D'}, 4);
	}
}

/* `text` must be NUL-terminated and may also contain NULs. */
static void append_escaped(struct lines *l, const char *text, size_t size)
{
	static const char *const ESCAPES[] = {['\0'] = "\xef\xbf\xbd",
					      ['\t'] = "\\t",
					      ['\n'] = "\\n",
					      ['\r'] = "\\r",
					      ['\\'] = "\\\\"};

	for (size_t at = 0; at < size; at++) {
		const size_t plain = strcspn(text + at, "\t\n\r\\");

		lines_append(l, text + at, plain);
		at += plain;
		if (at < size)
			append_text(l, ESCAPES[(uint8_t)text[at]]);
	}
}

void lines_field(struct lines *l, const json_t *value)
{
	struct lines json = {0};

	if (!value || json_is_null(value)) {
		append_text(l, "\\N");
	} else if (json_is_string(value)) {
		append_escaped(l, json_string_value(value),
			       json_string_length(value));
	} else {
		lines_append_json(&json, value);
		append_escaped(l, json.data, json.size);
		lines_fini(&json);
	}
	append_text(l, "\t");
}

void lines_time(struct lines *l, uint64_t ms)
{
	const time_t seconds = (time_t)(ms / 1000);
	char text[48] = "infinity\t";
	struct tm tm;

	if (ms < YEAR_10000_MS && gmtime_r(&seconds, &tm)) {
		const size_t size = strftime(text, sizeof(text), "%F %T", &tm);

		snprintf(text + size, sizeof(text) - size, ".%03u+00\t",
			 (unsigned)(ms % 1000));
	}
	append_text(l, text);
}

void lines_end(struct lines *l)
{
	assert(l->size > 0 && l->data[l->size - 1] == '\t');
	l->data[l->size - 1] = '\n';
}
