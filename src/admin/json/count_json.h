/* The result of an election count as JSON (doc/guide/count.md). */
#ifndef BCAI_ADMIN_JSON_COUNT_JSON_H
#define BCAI_ADMIN_JSON_COUNT_JSON_H

#include "counting/count.h"

#include <jansson.h>

/* Options are numbered from 1. `options` has an object for each, to which the
 * caller may add `name` and `id`. */
json_t *json_count_result(const struct count_rules *rules,
			  const struct count_result *result);

#endif
