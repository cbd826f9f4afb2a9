/* Field tables of the objects that describe voting power from a token. */
#ifndef BCAI_ADMIN_SCHEMA_POWER_H
#define BCAI_ADMIN_SCHEMA_POWER_H

#include "admin/schema/fields.h"

extern const struct rpc_field TOKEN_FIELDS[];
extern const struct rpc_field READING_FIELDS[];

/* CSV multiplies the amounts instead. */
#define FIELD_SCALE(prefix)                                                    \
	{                                                                      \
		prefix "scale", "number or absent", UNIT_COUNT,                \
			"Multiply the voting power in this object by 10 to "   \
			"this power (token-power.md 3.1)",                     \
			CSV_OMITTED                                            \
	}

#endif
