/* The result of an election count as JSON (doc/guide/count.md). */
#ifndef BCAI_ADMIN_JSON_COUNT_JSON_H
#define BCAI_ADMIN_JSON_COUNT_JSON_H

#include "counting/count.h"

#include <jansson.h>

/* Options are numbered from 1. `options` has an object for each, to which the
 * caller may add `name` and `id`. */
json_t *json_count_result(const struct count_rules *rules,
			  const struct count_result *result);
/* The same with only the rounds and the rows of the pairwise table that have an
 * index from `first` up to, but not including, `end`. */
json_t *json_count_page(const struct count_rules *rules,
			const struct count_result *result, uint32_t first,
			uint32_t end);
/* Option indices as a list of numbers from 1. */
json_t *json_count_options(const uint8_t *options, uint32_t count);

#endif
