#include "base/span.h"

#include <errno.h>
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

/* A whole number and a unit, which one space may separate, as `params` prints
 * them. A number without a unit is multiplied by `bare_ms`, unless that is 0.
 */
static bool parse(uint64_t *ms, const char *text, uint64_t bare_ms)
{
	static const struct {
		const char *name;
		uint64_t ms;
	} UNITS[] = {{"ms", 1},	     {"s", 1000},    {"m", 60000},
		     {"min", 60000}, {"h", 3600000}, {"d", 86400000}};
	const char *unit = text + strspn(text, "0123456789");
	uint64_t count, scale = *unit ? 0 : bare_ms;

	errno = 0;
	count = strtoull(text, NULL, 10);
	if (unit == text || errno)
		return false;
	for (size_t i = 0; i < sizeof(UNITS) / sizeof(UNITS[0]); i++) {
		if (strcmp(unit + (*unit == ' '), UNITS[i].name) == 0)
			scale = UNITS[i].ms;
	}
	return scale > 0 && !__builtin_mul_overflow(count, scale, ms);
}

bool span_parse_in(uint64_t *value, const char *text, uint64_t unit_ms)
{
	uint64_t ms;

	if (!parse(&ms, text, unit_ms) || ms % unit_ms != 0)
		return false;
	*value = ms / unit_ms;
	return true;
}

bool span_parse(uint64_t *ms, const char *text)
{
	uint64_t value;

	if (!parse(&value, text, 0) || value == 0 || value % 1000 != 0 ||
	    value / 1000 > SECONDS_MAX)
		return false;
	*ms = value;
	return true;
}

uint64_t span_unit_of(const char *name)
{
	const char *suffix = strrchr(name, '_');

	if (suffix && strcmp(suffix, "_ms") == 0)
		return 1;
	return suffix && strcmp(suffix, "_s") == 0 ? 1000 : 0;
}
