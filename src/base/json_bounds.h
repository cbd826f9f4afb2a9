/* Limits on the nesting and the number of values of JSON text.
 *
 * A parser needs stack for each level of nesting, and an empty object takes
 * about 80 times the memory of its text. Input is therefore measured, in
 * constant memory, before it is parsed. This module does not validate syntax.
 */
#ifndef BCAI_BASE_JSON_BOUNDS_H
#define BCAI_BASE_JSON_BOUNDS_H

#include "base/bytes.h"
#include "base/error.h"

/* doc/reference/files.md lists both limits. */
#define JSON_BOUNDS_DEPTH  64u
#define JSON_BOUNDS_VALUES 1000000u

struct json_extent {
	size_t depth;  /* the deepest nesting of arrays and objects */
	size_t values; /* elements and fields; an empty container counts as 1 */
};

/* The number of leading bytes that a JSON string contains as they are, without
 * any decoding: ASCII except for controls, the quote and the backslash. */
size_t json_plain_prefix(const void *text, size_t size);

/* Measure up to the first byte that cannot occur in JSON, where a parser stops
 * too. Binary input is therefore not mistaken for deeply nested JSON. */
struct json_extent json_bounds_measure(struct bytes json);

/* ERR_TOO_LARGE if `json` is nested deeper than JSON_BOUNDS_DEPTH or has more
 * than `values_max` values. The message begins with `origin`. */
enum err json_bounds_check(struct bytes json, size_t values_max,
			   const char *origin, struct err_text *text) MUST_USE;

#endif
