/* Fuzz target for the marks of `election vote`. The input has one label on each
 * line, an empty line, and one argument on each line. No argument of an
 * accepted ballot is lost. */
#include "base/assert.h"
#include "cli/elections/marking.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void read_ballot(const struct election_definition *d,
			const char *const *words, int count)
{
	uint8_t buffer[MARKS_BYTES_MAX];
	struct err_text text;
	struct bytes encoded;
	struct marks marks;
	enum err e;

	if (election_check(d, &text) ||
	    marking_read(&marks, d, words, count, &text))
		return;
	if (d->method == COUNT_SCHULZE)
		assert(marks.list[marks.count - 1].value == (uint32_t)count);
	else
		assert(marks.count == (size_t)count);
	e = marks_encode(&encoded, buffer, marks.list, marks.count, &text);
	assert(!e && encoded.size > 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const enum count_method METHODS[] = {
		COUNT_SINGLE, COUNT_APPROVAL, COUNT_SCORE,
		COUNT_POINTS, COUNT_STV,      COUNT_SCHULZE};
	char *input = strndup((const char *)data, size), *rest = input;
	struct election_definition d = {.seats = 1};
	const char *words[COUNT_OPTIONS_MAX], *line;
	int count = 0;

	while ((line = strsep(&rest, "\n")) && *line &&
	       d.option_count < COUNT_OPTIONS_MAX)
		d.options[d.option_count++].label =
			(struct bytes){(const uint8_t *)line, strlen(line)};
	while (rest && *rest && count < (int)COUNT_OPTIONS_MAX)
		words[count++] = strsep(&rest, "\n");
	for (size_t i = 0; i < sizeof(METHODS) / sizeof(METHODS[0]); i++) {
		d.method = METHODS[i];
		d.max_score = d.method == COUNT_SCORE ? UINT32_MAX : 0;
		d.points = d.method == COUNT_POINTS ? 100 : 0;
		read_ballot(&d, words, count);
	}
	free(input);
	return 0;
}
