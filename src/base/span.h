/* Formatting and parsing of human-readable durations. */
#ifndef BCAI_BASE_SPAN_H
#define BCAI_BASE_SPAN_H

#include <stdbool.h>
#include <stdint.h>

/* "3.0 s", "5 min 20 s", "2 d 5 h". Returns `out`. */
#define SPAN_BYTES 48
const char *span_text(char out[SPAN_BYTES], uint64_t ms);
/* "30d", "12h", "90m", "45s": above 0, and at most a hundred years. */
bool span_parse(uint64_t *ms, const char *text);

#endif
