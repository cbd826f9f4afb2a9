/* Field tables of the events, and access to those of methods and objects. */
#ifndef BCAI_ADMIN_SCHEMA_RESULTS_H
#define BCAI_ADMIN_SCHEMA_RESULTS_H

#include "admin/admin.h"
#include "admin/schema/commands.h"
#include "admin/schema/fields.h"

/* The fields of an event type, and a clause that states when it is emitted. */
const struct rpc_field *rpc_event_fields(enum admin_event_type type);
const char *rpc_event_doc(enum admin_event_type type);
/* For an unknown type, returns the fields that all events have. */
const struct rpc_field *rpc_event_fields_named(const char *type);

#endif
