/* The notices that an account should currently have: its invitation, the
 * entries of its news feed, and the steps of its exclusion. They follow from
 * the node's current state, so they need no history. */
#ifndef BCAI_CLI_MAIL_NOTICES_H
#define BCAI_CLI_MAIL_NOTICES_H

#include "cli/core/cli.h"
#include "cli/mail/settings.h"

struct mail_node {
	struct cli *cli;
	struct admin_error *error; /* set by a failed call */
	json_t *shared; /* responses that are the same for every account */
};

/* Takes ownership of `params`, and passes ownership of *result. */
enum err mail_node_call(struct mail_node *node, const char *method,
			json_t *params, json_t **result) MUST_USE;
/* member.get for any key that the account has had. */
enum err mail_node_member(struct mail_node *node, const char *key,
			  json_t **member) MUST_USE;

/* Append the notices for `row` (lists.h), whose account is `member`. Each has
 * id, headline, title, body, details, link, created_ms, time_ms and
 * deadline_ms, and the flags hides_deadline, urgent, leading, convenes,
 * reminder, nomination and undelayed. Notices from before `since_ms` are
 * included only while the member can act on them. */
enum err mail_notices(struct mail_node *node,
		      const struct mail_settings *settings, const json_t *row,
		      const json_t *member, uint64_t since_ms,
		      json_t *out) MUST_USE;

#endif
