/* A registrar's file of invitations: the columns of a list of people, and a
 * link beside each row.
 *
 * It feeds a mail merge, is the only copy of the secrets, and is all that says
 * who got which invitation. It is never overwritten. */
#ifndef BCAI_CLI_MEMBERS_INVITATIONS_H
#define BCAI_CLI_MEMBERS_INVITATIONS_H

#include "cli/core/cli.h"

#include "base/sheet.h"

#define INVITATIONS_LINK_HEADER "invitation_link"

struct invitations {
	struct sheet *sheet;	 /* Owned. */
	struct public_key *keys; /* Owned; of each row. */
	size_t count;
};

/* A list of people. ERR_MALFORMED names an empty name or a duplicate by line;
 * *out is the caller's then, too. */
enum err invitations_read_list(struct cli *cli, struct sheet **out,
			       const char *path,
			       struct err_text *text) MUST_USE;

/* Write a new file durably, for its owner alone. `list` NULL: one link. */
enum err invitations_create(const struct cli *cli, const char *path,
			    const struct sheet *list, const char *url,
			    const struct hash *genesis,
			    struct err_text *text) MUST_USE;

/* ERR_MALFORMED, also for links to another network. Call invitations_fini after
 * an error, too. */
enum err invitations_read(struct cli *cli, struct invitations *out,
			  const char *path, const struct hash *genesis,
			  struct err_text *text) MUST_USE;
void invitations_fini(struct invitations *all);

const char *invitations_link(const struct invitations *all, size_t row);
/* Whether the file was made from this very list. */
bool invitations_are_of(const struct invitations *all,
			const struct sheet *list);

#endif
