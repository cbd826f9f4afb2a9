/* Conversion of the type tables in src/admin to JSON Schema. All results are
 * new references. */
#ifndef BCAI_HTTP_API_SCHEMA_H
#define BCAI_HTTP_API_SCHEMA_H

#include "admin/schema/enums.h"
#include "admin/schema/results.h"

#include <jansson.h>

/* Return the schema for a type name of those tables. A named object or an
 * enumeration becomes a $ref. */
json_t *schema_of_word(const char *word);
json_t *schema_of_fields(const struct rpc_field *fields);
json_t *schema_of_param(const struct rpc_param *param);
json_t *schema_of_enum(const struct rpc_enum *e);

#endif
