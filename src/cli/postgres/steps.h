/* The table of refresh steps, in execution order.
 *
 * Each step defines the RPC requests that keep one state table current, and the
 * SQL that stores the responses. */
#ifndef BCAI_CLI_POSTGRES_STEPS_H
#define BCAI_CLI_POSTGRES_STEPS_H

#include <stdbool.h>
#include <stddef.h>

struct refresh_step {
	const char *table;
	/* The event types that trigger the step, each surrounded by spaces.
	 * Every step runs at the first fill; if this is NULL, the step runs
	 * only then. */
	const char *after;
	/* SQL that selects the parameters of each request as JSON. It covers
	 * the blocks above $1 and up to $2. At the first fill, $1 is -1. */
	const char *select;
	const char *method; /* NULL: `select` is run alone, without requests */
	const char *list;   /* response field with the rows; NULL: one row */
	bool paged;	    /* if set, "limit" applies to all pages together */
	const char *store;  /* $1 is a JSON array of rows */
};

extern const struct refresh_step REFRESH_STEPS[];
extern const size_t REFRESH_STEP_COUNT;

#endif
