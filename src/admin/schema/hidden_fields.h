/* Field tables of the objects that describe hidden votes. */
#ifndef BCAI_ADMIN_SCHEMA_HIDDEN_FIELDS_H
#define BCAI_ADMIN_SCHEMA_HIDDEN_FIELDS_H

#include "admin/schema/results.h"

#define FIELD_PRIVACY                                                          \
	{                                                                      \
		"privacy", "privacy or absent", UNIT_NONE,                     \
			"Privacy mode of a hidden vote; absent if the vote "   \
			"is public"                                            \
	}
#define FIELD_VOTE_KEY                                                         \
	{                                                                      \
		"vote_key", "hex or null or absent", UNIT_NONE,                \
			"Key for which ballots are encrypted; null until the " \
			"trustees have generated it; absent if the vote is "   \
			"public"                                               \
	}
#define FIELD_TRUSTEES                                                         \
	{                                                                      \
		"trustees", "trustees or null or absent", UNIT_NONE,           \
			"Trustees and their progress; null for a draft; "      \
			"absent if the vote is public"                         \
	}
#define FIELD_SPOILED(prefix)                                                  \
	{                                                                      \
		prefix "spoiled", "boolean or absent", UNIT_NONE,              \
			"True if an opened ballot was invalid, and counts as " \
			"an abstention"                                        \
	}
#define FIELD_PROXY(prefix)                                                    \
	{prefix "proxy", "hash or absent", UNIT_ACCOUNT,                       \
	 "Public key of the proxy that cast the ballot in a secret vote; "     \
	 "absent if the member cast it"},                                      \
	{                                                                      \
		prefix "proxy_name", "string or null or absent", UNIT_TEXT,    \
			"Member name of `proxy`; null if it has none"          \
	}

extern const struct rpc_field TRUSTEES_FIELDS[];

#endif
