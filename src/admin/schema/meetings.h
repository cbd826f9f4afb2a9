/* The fields of the object "meeting". */
#ifndef BCAI_ADMIN_SCHEMA_MEETINGS_H
#define BCAI_ADMIN_SCHEMA_MEETINGS_H

#include "admin/schema/fields.h"

extern const struct rpc_field MEETING_FIELDS[];

#endif
