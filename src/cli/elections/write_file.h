/* Writers of BLT and Pabulib files, from which `count` obtains the same rules
 * and ballots again. */
#ifndef BCAI_CLI_ELECTIONS_WRITE_FILE_H
#define BCAI_CLI_ELECTIONS_WRITE_FILE_H

#include "cli/elections/ballot_file.h"
#include "counting/count.h"

/* `f` has a title, names, and ballots whose marks are sorted by rank. */
void write_blt(FILE *out, const struct ballot_file *f,
	       const struct count_rules *rules, bool with_tie_order);
/* This format cannot express equal ranks. */
void write_pabulib(FILE *out, const struct ballot_file *f,
		   const struct count_rules *rules, bool with_tie_order);

#endif
