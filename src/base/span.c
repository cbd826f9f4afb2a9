#include "base/span.h"

#include "base/numeral.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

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

/* 0 for an unknown unit, and for "M", which could mean months. */
static uint64_t unit_size(const char *unit)
{
	static const struct {
		uint64_t ms;
		const char *names[5];
	} UNITS[] = {{1, {"ms", "millisecond", "milliseconds"}},
		     {1000, {"s", "second", "seconds"}},
		     {60000, {"m", "min", "mins", "minute", "minutes"}},
		     {3600000, {"h", "hour", "hours"}},
		     {86400000, {"d", "day", "days"}},
		     {604800000, {"w", "week", "weeks"}}};

	for (size_t i = 0; i < sizeof(UNITS) / sizeof(UNITS[0]); i++) {
		for (size_t n = 0; n < 5 && UNITS[i].names[n]; n++) {
			if (strcasecmp(unit, UNITS[i].names[n]) == 0 &&
			    strcmp(unit, "M") != 0)
				return UNITS[i].ms;
		}
	}
	return 0;
}

/* A number and a unit. An integer without a unit is multiplied by `bare_ms`,
 * unless that is 0. */
static bool parse(uint64_t *ms, const char *text, uint64_t bare_ms)
{
	const bool is_bare = text[strspn(text, "0123456789")] == '\0';
	const size_t size = strspn(text, "0123456789.,");
	const uint64_t scale =
		is_bare ? bare_ms
			: unit_size(text + size + strspn(text + size, " "));
	char number[64] = "";
	struct numeral n;

	if (scale == 0 || size >= sizeof(number))
		return false;
	memcpy(number, text, size);
	return numeral_read(&n, number, '.') &&
	       !__builtin_mul_overflow(n.digits, scale, &n.digits) &&
	       numeral_scale(ms, n, 0);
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
