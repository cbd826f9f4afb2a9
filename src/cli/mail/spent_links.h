/* Deletion of the secrets of links that no longer work from the roster. */
#ifndef BCAI_CLI_MAIL_SPENT_LINKS_H
#define BCAI_CLI_MAIL_SPENT_LINKS_H

#include "cli/mail/sender.h"

/* `people` is a recent copy of the roster's rows. Returns only the node's
 * errors; a failed write goes into s->problems. */
enum err mail_delete_spent_links(struct mail_sender *s,
				 json_t *people) MUST_USE;

#endif
