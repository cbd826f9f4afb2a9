/* What methods answer and events tell, member by member.
 *
 * It feeds doc/reference/rpc.md; tests/unit/admin/test_spec_rpc.c compares it
 * with what the server says. This module holds no behaviour. */
#ifndef BCAI_ADMIN_SCHEMA_RESULTS_H
#define BCAI_ADMIN_SCHEMA_RESULTS_H

#include "admin/admin.h"
#include "admin/schema/commands.h"

/* `name` is a path: "checks[]" is a list and what follows stands for each of
 * it, "states{}" an object with a member for each name, "weight.signed" a
 * member of a member. "" stands for all that the object of that type has.
 *
 * `type` is a word that doc/reference/rpc.md explains or the name of an object,
 * then perhaps " or null" or " or absent". */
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
			"when asked for; null: the node has no certified "     \
			"state now"                                            \
	}

/* What several answers contain, under a name. */
struct rpc_object {
	const char *name; /* NULL ends a list */
	const struct rpc_field *fields;
};

/* Never NULL; empty where nothing is answered but {}. */
const struct rpc_field *rpc_result_fields(enum rpc_method_id id);
const struct rpc_object *rpc_objects(void);

/* Of an event; and when it comes. */
const struct rpc_field *rpc_event_fields(enum admin_event_type type);
const char *rpc_event_doc(enum admin_event_type type);

#endif
