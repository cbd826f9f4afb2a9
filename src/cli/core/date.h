/* Parser for dates as people write them: 2027-03-01, 1.3.2027, 25/3/2027 or 1
 * March 2027. A time (18:00 or 6 pm) and a zone (UTC or +01:00) may follow.
 * Without a zone, the time is local. */
#ifndef BCAI_CLI_CORE_DATE_H
#define BCAI_CLI_CORE_DATE_H

#include "base/error.h"

#include <stdint.h>

/* The meaning of a date that has no time of day. */
enum date_edge { DATE_DAY_START, DATE_DAY_END };

/* Fails with ERR_USAGE, also for ambiguous input: 3/4/2027, or a time in the
 * hour that repeats when clocks go back. */
enum err date_parse(uint64_t *ms, const char *given, enum date_edge edge,
		    struct err_text *text) MUST_USE;

#endif
