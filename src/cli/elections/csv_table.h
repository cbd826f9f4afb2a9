/* A table with one row for each ballot: its header, the roles of its columns
 * and its weights. read_csv.c and read_snapshot.c interpret the votes. */
#ifndef BCAI_CLI_ELECTIONS_CSV_TABLE_H
#define BCAI_CLI_ELECTIONS_CSV_TABLE_H

#include "base/sheet.h"
#include "cli/elections/parser.h"

#define CSV_COLUMNS_MAX 512u

enum csv_role {
	ROLE_UNNAMED,
	ROLE_IGNORED,
	ROLE_TIME,
	ROLE_WEIGHT,
	ROLE_VOTER,
	ROLE_NAME,
	ROLE_NAME_PART,
	ROLE_VOTES,
};

struct csv_column {
	char *header;
	enum csv_role role;
	uint32_t number; /* the option from 0, or the choice from 1 */
	json_t *voters;
};

struct csv_table {
	struct parser *r;
	struct sheet *sheet;
	struct csv_column columns[CSV_COLUMNS_MAX];
	unsigned width;
	unsigned required; /* cells in a row; the last choices may be absent */
	unsigned roles[ROLE_VOTES + 1]; /* columns of each role */
	bool is_snapshot;
	uint64_t *weights;		    /* of each row; NULL: all are 1 */
	const char *cells[CSV_COLUMNS_MAX]; /* of the current row */
};

/* These functions set t->r->text if they return false. */

/* Find the header and assign the roles. csv_close is needed in any case. */
bool csv_open(struct csv_table *t, struct parser *r);
void csv_close(struct csv_table *t);
/* Fill t->weights. If any has a fraction, all are multiplied by a power of ten,
 * which is at least 10^places if the total allows it. */
bool csv_read_weights(struct csv_table *t, unsigned places);
/* Make `row` the current row, check its length and refuse a repeated voter. */
bool csv_load_row(struct csv_table *t, size_t row);
bool csv_has_voter(const struct csv_table *t);

/* Whether the list of strings has `text`, in any case. */
bool csv_is_listed(const json_t *list, const char *text);

/* The number in "2nd", "Second choice", "Rank 2" or "2. Wahl", or 0. */
uint32_t csv_ordinal(const char *text);

bool read_snapshot(struct csv_table *t);

#endif
