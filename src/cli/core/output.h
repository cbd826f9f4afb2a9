/* Declarations of the fields that a command prints.
 *
 * CSV output and table cells take the unit of a field from here. A command
 * refers to the RPC schema for the fields that the node returns, and declares
 * each number, key and name that it adds. Flags and keywords need a row only
 * if they are optional columns of a list, for --columns.
 *
 * A path is written as in admin/schema/fields.h, without "[]". If the command
 * prints a list, paths start at its rows.
 *
 * A source names a part of the RPC schema: an object ("tally"), the result of a
 * method ("stats.get"), or a path within either ("stats.get:turnout"). A source
 * such as ":accounts" is a path within the output of the running command. */
#ifndef BCAI_CLI_CORE_OUTPUT_H
#define BCAI_CLI_CORE_OUTPUT_H

#include "admin/schema/fields.h"
#include "cli/core/commands.h"

struct cli_field {
	struct rpc_field field; /* a NULL name ends a list */
	/* For an object: the origin of its fields. */
	const char *source;
	const struct cli_field *group;
};

/* clang-format off */
#define OUT(path, symbol) {{.name = (path), .unit = UNIT_##symbol}}
#define OUT_CSV(path, symbol, rule) \
	{{.name = (path), .unit = UNIT_##symbol, .csv = (rule)}}
/* With the path "", the fields are those of the enclosing object. */
#define OUT_FROM(path, from) {{.name = (path)}, .source = (from)}
#define OUT_GROUP(path, list) {{.name = (path)}, .group = (list)}
#define OUT_END {{0}}
/* clang-format on */

/* The output of a command that adds nothing to a source. */
#define OUTPUT_OF(from)                                                        \
	((const struct cli_field[]){OUT_FROM("", from), OUT_END})

/* Output that several commands share (shared_output.c). */
/* No numbers or keys. */
extern const struct cli_field PLAIN_OUTPUT[];
/* A row of add_finding(). */
extern const struct cli_field FINDING_OUTPUT[];
/* The dry run of cli_show(). */
extern const struct cli_field REQUEST_OUTPUT[];
/* A transaction that was sent, previewed or decoded. */
extern const struct cli_field TX_OUTPUT[];
/* A transaction that creates a proposal. */
extern const struct cli_field PROPOSED_OUTPUT[];
/* A key file. */
extern const struct cli_field KEY_OUTPUT[];
/* The identity of a data directory. */
extern const struct cli_field DATA_DIR_OUTPUT[];
/* The result of history_put(). */
extern const struct cli_field HISTORY_OUTPUT[];
/* A verified backup. */
extern const struct cli_field BACKUP_OUTPUT[];
/* A command that reads or calls the contracts. */
extern const struct cli_field GATEWAY_OUTPUT[];
/* Deployed or adopted contracts. */
extern const struct cli_field DEPLOYMENT_OUTPUT[];

/* These functions return NULL for a field that is not declared. */
const struct rpc_field *cli_output_field(const struct cli_command *c,
					 const char *path);
const struct rpc_field *cli_source_field(const struct cli_command *c,
					 const char *source, const char *path);

/* The table of the object or method that a source begins with, or NULL. */
const struct rpc_field *cli_source_table(const char *source);

#endif
