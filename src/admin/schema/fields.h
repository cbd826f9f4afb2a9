/* Fields of results and events, with their types and units.
 *
 * doc/reference/rpc.md, the OpenAPI document, CSV output and table cells derive
 * from the field tables. tests/unit/admin/test_spec_rpc.c compares the tables
 * with the server's output. */
#ifndef BCAI_ADMIN_SCHEMA_FIELDS_H
#define BCAI_ADMIN_SCHEMA_FIELDS_H

#include <stdbool.h>

/* X(symbol, name, meaning). The units up to COUNT are whole quantities. */
#define FIELD_UNITS(X)                                                         \
	X(TOKENS, "micro-tokens", "Stake, in millionths of a token")           \
	X(VOTING_STAKE, "voting-stake",                                        \
	  "Micro-tokens, or a number of members with one member, one vote")    \
	X(POINTS, "milli-points", "Reputation, in thousandths of a point")     \
	X(BASE, "base-units",                                                  \
	  "Amount on an EVM chain; wei for the native coin")                   \
	X(GAS, "gas", "Gas on an EVM chain")                                   \
	X(WEIGHT, "weight",                                                    \
	  "Weight of validators, or voting power under a proposal's "          \
	  "mechanism")                                                         \
	X(PPM, "ppm", "Share, in millionths")                                  \
	X(BP, "basis-points", "Share, in ten-thousandths")                     \
	X(DURATION, "milliseconds", "Duration")                                \
	X(MICROSECONDS, "microseconds", "Duration")                            \
	X(SIZE, "bytes", "Size of data")                                       \
	X(HEIGHT, "height",                                                    \
	  "Height of a block of the network or an EVM chain")                  \
	X(COUNT, "count", "Number of items")                                   \
	X(TIME, "time", "Milliseconds since 1970-01-01 UTC")                   \
	X(FRACTION, "fraction",                                                \
	  "Decimal fraction in the unit of an election's count or budget")     \
	X(VARIES, "as-described",                                              \
	  "Number whose unit is given by its name, its description or "        \
	  "another field")                                                     \
	X(ID, "identifier", "Hash, serial number, version or code")            \
	X(ACCOUNT, "account", "Public key of an account")                      \
	X(NODE, "node", "Public key of a node")                                \
	X(KEY, "key",                                                          \
	  "Other public key, such as a former key or an invitation")           \
	X(ADDRESS, "address", "Address on an EVM chain")                       \
	X(CHOICE, "choice", "Choice on a ballot")                              \
	X(MARKS, "marks", "Marks on an election ballot")                       \
	X(TEXT, "text", "Name or prose, even if it consists of digits")

enum field_unit {
	UNIT_NONE, /* flags, keywords, encoded data and containers */
#define FIELD_UNIT_ENUM(symbol, name, meaning) UNIT_##symbol,
	FIELD_UNITS(FIELD_UNIT_ENUM)
#undef FIELD_UNIT_ENUM
};

/* Exceptions that keep the released CSV columns as they are. */
enum field_csv {
	CSV_BY_UNIT,
	CSV_OMITTED,
	CSV_UNCONVERTED,
	CSV_WITH_NAME,	  /* a name column follows, as for an account */
	CSV_WITHOUT_NAME, /* an account that gets no name column */
};

/* `name` is a path. "checks[]" is an array, and the rest of the path applies to
 * each element. "states{}" is an object with arbitrary keys. "weight.signed" is
 * a nested field. "" includes all fields of the object named by `type`.
 *
 * `type` is a type defined in doc/reference/rpc.md or the name of an object,
 * optionally followed by " or null" or " or absent". Code parses it.
 * "decimal or number" is for a field whose type depends on another field; its
 * unit applies to the decimal, and the number is a count.
 *
 * `doc` must be understandable on its own, because OpenAPI viewers show it
 * without the neighbouring fields. It states when the field is null or
 * absent. */
struct rpc_field {
	const char *name; /* NULL ends a list */
	const char *type;
	enum field_unit unit;
	const char *doc;
	enum field_csv csv;
};

#define FIELDS_END                                                             \
	{                                                                      \
		0                                                              \
	}

/* A named object that several responses share. */
struct rpc_object {
	const char *name; /* NULL ends a list */
	const struct rpc_field *fields;
};

const struct rpc_object *rpc_objects(void);
/* The fields of the object that the first word of `type` names, or NULL. */
const struct rpc_field *rpc_object_fields(const char *type);

/* Returns "" for UNIT_NONE. */
const char *field_unit_name(enum field_unit unit);
bool field_unit_is_quantity(enum field_unit unit);
/* The decimal places that convert a value to tokens, points or per cent. */
unsigned field_unit_places(enum field_unit unit);

/* Match a field's `name` against the start of `path`, which has no array
 * indexes: "lots[].amount" matches "lots.amount". Returns the rest of the path,
 * or NULL. */
const char *field_path_after(const char *name, const char *path);
/* The first field that describes `path`, even in a named object; or NULL. */
const struct rpc_field *rpc_field_find(const struct rpc_field *fields,
				       const char *path);

#endif
