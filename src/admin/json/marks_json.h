/* The marks of an election ballot as JSON. */
#ifndef BCAI_ADMIN_JSON_MARKS_JSON_H
#define BCAI_ADMIN_JSON_MARKS_JSON_H

#include "base/bytes.h"

#include <jansson.h>

/* Returns [{"option":3,"value":1},...], with options numbered from 1. Returns
 * JSON null for an invalid encoding, which a decoded transaction or ballot
 * record never has. */
json_t *json_marks(struct bytes encoded);

#endif
