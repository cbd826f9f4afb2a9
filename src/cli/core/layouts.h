/* The first columns of each CSV and TSV list, in their released order.
 *
 * Scripts count columns, so only append to a layout. The other fields of the
 * list's schema follow these columns automatically. */
#ifndef BCAI_CLI_CORE_LAYOUTS_H
#define BCAI_CLI_CORE_LAYOUTS_H

#include "cli/core/cli.h"

struct list_layout {
	enum cli_command_id command;
	/* The schema of the rows, for a command without `list.rows`. */
	enum rpc_method_id method;
	const char *rows;
	const char *flag; /* the option that selects this list, or NULL */
	/* Names, separated by spaces. "list_*" is the place of the columns that
	 * come from the user's file. */
	const char *csv;
	const char *tsv; /* NULL: the same as `csv` */
};

/* The layout of the running command's list, or NULL. */
const struct list_layout *list_layout_of(const struct cli *cli);

#endif
