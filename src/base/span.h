/* Formatting and parsing of human-readable durations. */
#ifndef BCAI_BASE_SPAN_H
#define BCAI_BASE_SPAN_H

#include <stdbool.h>
#include <stdint.h>

/* "3.0 s", "5 min 20 s", "2 d 5 h". Returns `out`. */
#define SPAN_BYTES 48
const char *span_text(char out[SPAN_BYTES], uint64_t ms);
/* "30d", "12h", "90m" or "90min", "45s": whole seconds above 0, and at most a
 * hundred years. */
bool span_parse(uint64_t *ms, const char *text);
/* A number of units of `unit_ms`, or a duration that is a whole number of them:
 * with 1000, "120" and "2m" give 120, and "500ms" is invalid. */
bool span_parse_in(uint64_t *value, const char *text, uint64_t unit_ms);
/* The unit that a setting's name ends in: 1 for _ms, 1000 for _s, else 0. */
uint64_t span_unit_of(const char *name);
/* For the end of an error message about a value of span_parse_in(). */
#define SPAN_HINT ", or a duration in that range with the unit ms, s, m, h or d"

#endif
