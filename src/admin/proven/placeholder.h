/* Placeholders for records that only a newer release can interpret (SPEC proofs
 * 4.9). A placeholder has the fields that identify its record, and a flag. */
#ifndef BCAI_ADMIN_PROVEN_PLACEHOLDER_H
#define BCAI_ADMIN_PROVEN_PLACEHOLDER_H

#include <jansson.h>
#include <stdbool.h>

#define PLACEHOLDER_FLAG "needs_newer_client"

/* The placeholder for a row of a response, which may be untrusted. */
json_t *placeholder_new(const json_t *row);
bool is_placeholder(const json_t *value);
/* The number of placeholders at any depth of `value`. */
size_t placeholder_count(const json_t *value);

#endif
