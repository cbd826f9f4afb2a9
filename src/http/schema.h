/* The tables of src/admin as JSON Schema. Results are new references. */
#ifndef BCAI_HTTP_SCHEMA_H
#define BCAI_HTTP_SCHEMA_H

#include "admin/schema/results.h"

#include <jansson.h>

/* Of a type's word in those tables; a named object becomes a reference. */
json_t *schema_of_word(const char *word);
json_t *schema_of_fields(const struct rpc_field *fields);
json_t *schema_of_param(const struct rpc_param *param);

#endif
