/* Field tables for method results and events.
 *
 * doc/reference/rpc.md and the OpenAPI document are generated from these
 * tables. tests/unit/admin/test_spec_rpc.c compares them with the server's
 * actual output. This module contains only data. */
#ifndef BCAI_ADMIN_SCHEMA_RESULTS_H
#define BCAI_ADMIN_SCHEMA_RESULTS_H

#include "admin/admin.h"
#include "admin/schema/commands.h"

/* `name` is a path. "checks[]" is an array, and the rest of the path applies to
 * each element. "states{}" is an object with arbitrary keys. "weight.signed" is
 * a nested field. "" includes all fields of the object named by `type`.
 *
 * `type` is a type defined in doc/reference/rpc.md or the name of an object,
 * optionally followed by " or null" or " or absent". Code parses it.
 * "decimal or number" is for a field whose type depends on another field.
 *
 * `doc` must be understandable on its own, because OpenAPI viewers show it
 * without the neighbouring fields. It states when the field is null or
 * absent. */
struct rpc_field {
	const char *name; /* NULL ends a list */
	const char *type;
	const char *doc;
};

#define FIELDS_END                                                             \
	{                                                                      \
		NULL, NULL, NULL                                               \
	}

#define FIELD_PROOF                                                            \
	{                                                                      \
		"proof", "proof or null or absent",                            \
			"Proof of the response; null if the node currently "   \
			"has no certified state; absent unless requested, "    \
			"explicitly or by the HTTP default"                    \
	}

/* A named object that several responses share. */
struct rpc_object {
	const char *name; /* NULL ends a list */
	const struct rpc_field *fields;
};

/* Never returns NULL. The list is empty for a method that returns {}. */
const struct rpc_field *rpc_result_fields(enum rpc_method_id id);
const struct rpc_object *rpc_objects(void);

/* The fields of an event type, and a clause that states when it is emitted. */
const struct rpc_field *rpc_event_fields(enum admin_event_type type);
const char *rpc_event_doc(enum admin_event_type type);

#endif
