/* The option --invitations, which adds the columns of registrars' invitation
 * files to the node's rows about invitations. */
#ifndef BCAI_CLI_MEMBERS_LISTED_H
#define BCAI_CLI_MEMBERS_LISTED_H

#include "cli/core/cli.h"

#define OPTION_INVITATIONS                                                     \
	{                                                                      \
		"invitations", "FILE.csv", true,                               \
			"Add the columns of a file of links or a review "      \
			"file, such as email addresses; the links are never "  \
			"shown"                                                \
	}

/* Extend each row whose field `invitation` is in one of the files. Returns an
 * exit code. */
int listed_add(struct cli *cli, json_t *rows);

/* Keep the first `limit` rows (0: all) that have every word of `search` in the
 * public name or in an added cell. Words are matched separately, because a
 * list may split a name into several columns. */
void listed_search(json_t *rows, const char *search, uint64_t limit);

/* The added cells as one table cell, valid until the next call. */
const char *listed_text(struct cli *cli, const json_t *row);

#endif
