/* The contests in the header of a ballot table. Export tools name a column
 * after its contest and its option, as in "Chair [Ann]" or "Chair!!Ann". */
#ifndef BCAI_CLI_ELECTIONS_CSV_CONTESTS_H
#define BCAI_CLI_ELECTIONS_CSV_CONTESTS_H

#include "cli/elections/csv_table.h"

/* Whether `header` is that of a column of `contest`. */
bool csv_is_of_contest(const char *header, const char *contest);
/* Refuse columns of votes that belong to several contests, and remove the name
 * of a single contest from their headers. Sets t->r->text on failure. */
bool csv_take_contest(struct csv_table *t);

#endif
