/* What is asked of the node to keep each table of the state current, and how
 * its answers are stored. A table of SQL, in the order in which it is run. */
#ifndef BCAI_CLI_POSTGRES_STEPS_H
#define BCAI_CLI_POSTGRES_STEPS_H

#include <stdbool.h>
#include <stddef.h>

struct refresh_step {
	const char *table;
	/* The types of event after which it runs, each between blanks; NULL:
	 * only when the tables are first filled, as all steps do. */
	const char *after;
	/* Selects the parameters of each call, as JSON. It is about the blocks
	 * above $1 and up to $2; at the first fill $1 is -1. */
	const char *select;
	const char *method; /* NULL: `select` is a statement that does it all */
	const char *list;   /* the answer's member with rows; NULL: it is one */
	bool paged; /* a "limit" then counts the rows of all pages together */
	const char *store; /* $1 is a JSON array of rows */
};

extern const struct refresh_step REFRESH_STEPS[];
extern const size_t REFRESH_STEP_COUNT;

#endif
