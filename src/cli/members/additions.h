/* The comparison of a list of people with an existing file of links, so that a
 * longer list invites nobody twice. */
#ifndef BCAI_CLI_MEMBERS_ADDITIONS_H
#define BCAI_CLI_MEMBERS_ADDITIONS_H

#include "cli/core/cli.h"

#include "base/sheet.h"

struct additions {
	size_t *rows; /* Owned; the rows of the list that have no link yet. */
	size_t count;
};

/* A row with a changed name or address is not an addition, and gets a note.
 * ERR_USAGE if the list and the file at `path` have nobody in common. The
 * caller frees `out->rows`, also after an error. */
enum err additions_find(struct cli *cli, struct additions *out,
			const struct sheet *list, const char *path,
			struct err_text *text) MUST_USE;

/* Before a list gets a new file: warn of rows with the name of a member, and of
 * earlier invitations, which need a confirmation on a terminal. */
int additions_check_new_file(struct cli *cli, const struct sheet *list);

#endif
