#include "base/span.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SECONDS_MAX (UINT64_C(36500) * 86400)

const char *span_text(char out[SPAN_BYTES], uint64_t ms)
{
	uint64_t s = ms / 1000;

	if (ms < 10000)
		snprintf(out, SPAN_BYTES, "%" PRIu64 ".%" PRIu64 " s", s,
			 ms % 1000 / 100);
	else if (s < 120)
		snprintf(out, SPAN_BYTES, "%" PRIu64 " s", s);
	else if (s < 7200)
		snprintf(out, SPAN_BYTES, "%" PRIu64 " min %" PRIu64 " s",
			 s / 60, s % 60);
	else if (s < 48 * 3600)
		snprintf(out, SPAN_BYTES, "%" PRIu64 " h %" PRIu64 " min",
			 s / 3600, s % 3600 / 60);
	else
		snprintf(out, SPAN_BYTES, "%" PRIu64 " d %" PRIu64 " h",
			 s / 86400, s % 86400 / 3600);
	return out;
}

bool span_parse(uint64_t *ms, const char *text)
{
	static const struct {
		const char *name;
		uint64_t seconds;
	} UNITS[] = {{"s", 1}, {"m", 60}, {"h", 3600}, {"d", 86400}};
	const char *unit = text + strspn(text, "0123456789");
	uint64_t count = strtoull(text, NULL, 10);

	for (size_t i = 0; i < sizeof(UNITS) / sizeof(UNITS[0]); i++) {
		if (strcmp(unit, UNITS[i].name) == 0 && count > 0 &&
		    count <= SECONDS_MAX / UNITS[i].seconds) {
			*ms = count * UNITS[i].seconds * 1000;
			return true;
		}
	}
	return false;
}
