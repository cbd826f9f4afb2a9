#include "cli/core/date.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#define DAY_S	   86400
#define HOUR_S	   3600
#define YEAR_FIRST 100 /* 2000; rejects two-digit years */

struct date {
	/* The wall-clock time, counted as if it were UTC. */
	time_t wall;
	time_t offset;
	bool has_time, has_zone;
};

/* Returns the rest of the text; NULL also for 30 February. */
static const char *match_day(time_t *out, const char *given, const char *format)
{
	struct tm t = {0};
	const char *rest = strptime(given, format, &t);
	int day = t.tm_mday;

	if (!rest || isdigit((unsigned char)*rest) || t.tm_year < YEAR_FIRST)
		return NULL;
	*out = timegm(&t);
	return t.tm_mday == day ? rest : NULL;
}

static const char *read_day(struct date *d, bool *is_ambiguous,
			    const char *given)
{
	static const char *const FORMATS[] = {
		"%Y-%m-%d", "%Y/%m/%d",	 "%Y.%m.%d", "%d.%m.%Y", "%d/%m/%Y",
		"%m/%d/%Y", "%d-%m-%Y",	 "%m-%d-%Y", "%d %B %Y", "%d. %B %Y",
		"%d-%B-%Y", "%B %d, %Y", "%B %d %Y"};
	const char *found = NULL;

	for (size_t i = 0; i < sizeof(FORMATS) / sizeof(FORMATS[0]); i++) {
		time_t day;
		const char *rest = match_day(&day, given, FORMATS[i]);

		if (!rest)
			continue;
		if (found && day != d->wall)
			*is_ambiguous = true;
		d->wall = day;
		found = rest;
	}
	return found;
}

static const char *read_time(struct date *d, const char *given)
{
	static const char *const FORMATS[] = {
		"%I:%M:%S %p", "%I:%M %p", "%I %p", "%H:%M:%S",
		"%H:%M",       "%Hh%M",	   "%Hh"};
	static const char MIDNIGHT[] = "24:00";

	d->has_time = true;
	if (strncmp(given, MIDNIGHT, strlen(MIDNIGHT)) == 0) {
		d->wall += DAY_S;
		return given + strlen(MIDNIGHT);
	}
	for (size_t i = 0; i < sizeof(FORMATS) / sizeof(FORMATS[0]); i++) {
		struct tm t = {0};
		const char *rest = strptime(given, FORMATS[i], &t);

		if (rest) {
			d->wall += (t.tm_hour * 60 + t.tm_min) * 60 + t.tm_sec;
			return rest;
		}
	}
	d->has_time = false;
	return given;
}

/* An offset is accepted only after a time, because "2027-03-01-05" is probably
 * a typo. The range check rejects "18:00-20:00", which is an interval. */
static bool read_zone(struct date *d, const char *given)
{
	struct tm t = {0};

	given += strspn(given, " ");
	d->has_zone = given[0] != '\0';
	if (!d->has_zone || strcasecmp(given, "UTC") == 0 ||
	    strcasecmp(given, "GMT") == 0)
		return true;
	given = strptime(given, "%z ", &t);
	d->offset = t.tm_gmtoff;
	return d->has_time && given && given[0] == '\0' &&
	       d->offset >= -12 * HOUR_S && d->offset <= 14 * HOUR_S;
}

static time_t offset_at(time_t moment)
{
	struct tm t = {0};

	localtime_r(&moment, &t);
	return t.tm_gmtoff;
}

/* Return how often the local clock shows this time: normally 1, but 0 or 2 when
 * clocks change. mktime() would silently pick one interpretation. */
static int find_offset(struct date *d)
{
	time_t before = offset_at(d->wall - DAY_S);
	time_t after = offset_at(d->wall + DAY_S);
	bool fits_before = offset_at(d->wall - before) == before;
	bool fits_after =
		after != before && offset_at(d->wall - after) == after;

	d->offset = fits_after && !fits_before ? after : before;
	return fits_before + fits_after;
}

enum err date_parse(uint64_t *ms, const char *given, enum date_edge edge,
		    struct err_text *text)
{
	struct date d = {0};
	bool is_ambiguous = false;
	const char *rest = read_day(&d, &is_ambiguous, given);
	int readings;

	if (!rest || !read_zone(&d, read_time(&d, rest + strspn(rest, ", T"))))
		return err_set(text, ERR_USAGE,
			       "\"%.60s\" is not a date: write it as "
			       "2027-03-01 or \"2027-03-01 18:00\"",
			       given);
	if (is_ambiguous)
		return err_set(
			text, ERR_USAGE,
			"\"%.60s\" is ambiguous, because the day or the month "
			"could come first: write it as YEAR-MONTH-DAY",
			given);
	if (!d.has_time && edge == DATE_DAY_END)
		d.wall += DAY_S;
	tzset();
	readings = d.has_zone ? 1 : find_offset(&d);
	if (readings != 1 && d.has_time)
		return err_set(text, ERR_USAGE,
			       "\"%.60s\" %s when the clocks change: choose "
			       "another time, or add a zone such as +01:00",
			       given, readings ? "occurs twice" : "is skipped");
	*ms = (uint64_t)(d.wall - d.offset) * 1000;
	return ERR_OK;
}
