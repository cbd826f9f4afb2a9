/* A registrar's invitation file: the columns of a list of people, plus an
 * invitation link in each row.
 *
 * The file is meant as input for a mail merge. It is the only copy of the
 * secret links and the only record of who received which invitation, so
 * no row is deleted, and only a link that does not work is replaced.
 *
 * A review file has the invitations' public keys instead of the links, so it
 * can be given to the other registrars. */
#ifndef BCAI_CLI_MEMBERS_INVITATIONS_H
#define BCAI_CLI_MEMBERS_INVITATIONS_H

#include "cli/core/cli.h"

#include "base/sheet.h"
#include "cli/members/additions.h"

#define INVITATIONS_LINK_HEADER "invitation_link"

struct invitations {
	struct sheet *sheet;	 /* Owned. */
	struct public_key *keys; /* Owned; one for each row. */
	size_t count;
};

/* Read a list of people. ERR_MALFORMED reports the line of an empty name or a
 * duplicate. The caller frees *out, even after an error. */
enum err invitations_read_list(struct cli *cli, struct sheet **out,
			       const char *path,
			       struct err_text *text) MUST_USE;

/* Create the file durably, with mode 0600. If `list` is NULL, write a single
 * link. */
enum err invitations_create(const struct cli *cli, const char *path,
			    const struct sheet *list,
			    const struct additions *added, const char *url,
			    const struct hash *genesis,
			    struct err_text *text) MUST_USE;

/* ERR_USAGE if the file lacks one of the list's columns. */
enum err invitations_check_columns(const struct invitations *all,
				   const struct sheet *list,
				   struct err_text *text) MUST_USE;
/* Store the corrections at `step` in the file that `all` was read from. With
 * CORRECTION_REPLACE, they get new links, and the list's new rows are added. */
enum err
invitations_update(const struct cli *cli, const struct invitations *all,
		   const struct sheet *list, const struct additions *added,
		   enum correction_step step, const char *url,
		   const struct hash *genesis, struct err_text *text) MUST_USE;

/* Read an invitation file. ERR_MALFORMED if it is invalid or has links to
 * another network. Call invitations_fini() even after an error. */
enum err invitations_read(struct cli *cli, struct invitations *out,
			  const char *path, const struct hash *genesis,
			  struct err_text *text) MUST_USE;
/* Like invitations_read(), but also accepts a review file. */
enum err invitations_read_any(struct cli *cli, struct invitations *out,
			      const char *path, const struct hash *genesis,
			      struct err_text *text) MUST_USE;
/* Create the review file of an invitation file. An existing file is an error,
 * unless it is a review file of the same invitations. */
enum err invitations_create_review(struct cli *cli, const char *path,
				   const struct invitations *all,
				   struct err_text *text) MUST_USE;
void invitations_fini(struct invitations *all);

/* Whether a cell contains the secret link of any invitation. */
bool invitations_is_secret(const char *cell);
/* The link, or in a review file the public key. */
const char *invitations_link(const struct invitations *all, size_t row);

#endif
