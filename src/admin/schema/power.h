/* Field tables of the objects that describe voting power from a token. */
#ifndef BCAI_ADMIN_SCHEMA_POWER_H
#define BCAI_ADMIN_SCHEMA_POWER_H

#include "admin/schema/fields.h"

extern const struct rpc_field TOKEN_FIELDS[];
extern const struct rpc_field READING_FIELDS[];

#endif
