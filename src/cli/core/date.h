/* Dates as people write them: 2027-03-01, 1.3.2027, 25/3/2027 or 1 March 2027,
 * then perhaps 18:00 or 6 pm, then perhaps UTC or +01:00. Without a zone the
 * time is local. */
#ifndef BCAI_CLI_CORE_DATE_H
#define BCAI_CLI_CORE_DATE_H

#include "base/error.h"

#include <stdint.h>

/* What a date without a time of day means. */
enum date_edge { DATE_DAY_START, DATE_DAY_END };

/* ERR_USAGE, also for what has two readings: 3/4/2027, or the hour that comes
 * twice when clocks go back. */
enum err date_parse(uint64_t *ms, const char *given, enum date_edge edge,
		    struct err_text *text) MUST_USE;

#endif
