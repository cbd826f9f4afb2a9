/* The input of `election create`, gathered from its arguments and from a JSON
 * or CSV file. All values are still text. */
#ifndef BCAI_CLI_ELECTIONS_FORM_H
#define BCAI_CLI_ELECTIONS_FORM_H

#include "cli/core/cli.h"

struct form {
	struct cli *cli;
	int given_count; /* of the real arguments */
	json_t *values;	 /* owns the text of the added settings */
	/* Objects with `origin`, for errors, and any of label, description,
	 * cost, payee, account and the list `actions`. */
	json_t *options;
	size_t sheet_rows; /* the first options, which came from a CSV file */
};

/* The settings of a JSON file become options of `cli` until form_fini(), which
 * is also needed after an error. */
MUST_USE enum err form_read(struct form *form, struct cli *cli,
			    struct err_text *text);
void form_fini(struct form *form);

/* Set a command-line option unless it has a value. `name` must be static. */
void form_default(struct form *form, const char *name, const char *value);

#endif
