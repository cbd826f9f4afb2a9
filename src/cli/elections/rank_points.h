/* Conversion of rankings to points, as cities with ordinal ballots count them.
 */
#ifndef BCAI_CLI_ELECTIONS_RANK_POINTS_H
#define BCAI_CLI_ELECTIONS_RANK_POINTS_H

#include "cli/elections/ballot_file.h"

/* `list` has the points of each rank as strings, or only "borda": as many
 * points for the first rank as the longest ballot has ranks. Fails with
 * ERR_USAGE. */
enum err rank_points_apply(struct ballot_file *f, const json_t *list,
			   struct err_text *text) MUST_USE;

#endif
