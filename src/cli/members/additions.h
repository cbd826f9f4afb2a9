/* The decision which people of a list get a link, so that nobody is invited
 * twice, and no link stays at a wrong address. */
#ifndef BCAI_CLI_MEMBERS_ADDITIONS_H
#define BCAI_CLI_MEMBERS_ADDITIONS_H

#include "cli/core/cli.h"

#include "base/sheet.h"

enum correction_step {
	CORRECTION_VOID,    /* the old link works */
	CORRECTION_WAIT,    /* its withdrawal awaits approval */
	CORRECTION_REPLACE, /* it was withdrawn, or never sent to the ledger */
	CORRECTION_RENEWED, /* the account has a new link */
};

/* Another address for a row of --file whose link is unused. */
struct correction {
	size_t row; /* of the list */
	size_t file_row;
	enum correction_step step;
	struct public_key key; /* the account's, for CORRECTION_VOID */
};

struct additions {
	size_t *rows; /* Owned; the rows of the list that have no link yet. */
	size_t count;
	struct correction *corrections; /* Owned. */
	size_t correction_count;	/* at most LIMIT_INVITATIONS */
};

/* Compare the list with the known people (known_people.h), and print the
 * comparison. `path` and `roster` may be NULL. A list that could give somebody
 * a second link, or void a namesake's link, is refused. Returns an exit code.
 * Call additions_fini() even after an error. */
int additions_find(struct cli *cli, struct additions *out,
		   const struct sheet *list, const char *path,
		   const json_t *roster, const struct hash *genesis);
void additions_fini(struct additions *added);

#endif
