/* Enumerated types of results, events and parameters. Their values come from
 * the name tables with which the node writes and parses them. */
#ifndef BCAI_ADMIN_SCHEMA_ENUMS_H
#define BCAI_ADMIN_SCHEMA_ENUMS_H

#include "admin/schema/commands.h"
#include "governance/types.h"

#define OPEN_STATES (1u << STATE_SUBMITTED | 1u << STATE_VOTING)
/* A proposal that passed expires if its chain does not execute it. */
#define ACCEPTED_STATES                                                        \
	(1u << STATE_PASSED | 1u << STATE_QUEUED | 1u << STATE_EXECUTED |      \
	 1u << STATE_EXECUTION_FAILED | 1u << STATE_EXPIRED)
#define DECIDED_STATES (ACCEPTED_STATES | 1u << STATE_REJECTED)

struct rpc_enum {
	const char *name; /* NULL ends the list */
	/* Returns NULL for a number without a name. */
	const char *(*name_of)(uint32_t number);
	const char *extra; /* a value that has no number, or NULL */
};

const struct rpc_enum *rpc_enums(void);
/* The enumeration that the first word of a field's type names, or NULL. */
const struct rpc_enum *rpc_enum_of_type(const char *type);
/* Returns NULL if `index` is past the last value. */
const char *rpc_enum_value(const struct rpc_enum *e, size_t index);

/* The states that a proposal_filter selects, one bit each; 0 if it is unknown.
 */
uint32_t proposal_filter_states(const char *name);
/* The value of a proposal_filter with this index, or NULL. */
const char *proposal_filter_name(uint32_t i);

#endif
