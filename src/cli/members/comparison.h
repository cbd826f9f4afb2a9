/* The comparison of a list of people with the register, as `members invite`
 * prints it. It is only a report: additions.h selects the people to invite. */
#ifndef BCAI_CLI_MEMBERS_COMPARISON_H
#define BCAI_CLI_MEMBERS_COMPARISON_H

#include "cli/members/pairing.h"

/* The descriptions of the current people whom no row is paired with, by id.
 * The caller owns the object. */
json_t *comparison_missing(const struct pairing *p,
			   const struct known_people *known);

/* Whether a paired row has another name or address than its person's record. */
bool comparison_is_changed(const struct paired_row *row);

/* Print the new, changed and missing people, unless the output is for a
 * program. The changes of `corrected` rows are stored. */
void comparison_show(const struct cli *cli, const struct pairing *p,
		     const struct known_people *known, size_t corrected);

#endif
