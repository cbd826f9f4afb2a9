/* Output about people who act for others: proxies, delegation chains, ended
 * roles and the minutes of a proposal. */
#ifndef BCAI_CLI_GOVERNANCE_REPRESENTATION_H
#define BCAI_CLI_GOVERNANCE_REPRESENTATION_H

#include "cli/core/cli.h"

/* `proposal` is a result of proposal.get. */
void representation_show_minutes(struct cli *cli, const json_t *proposal);
/* `member` is a result of member.get or voter.power. `width` is that of the
 * label column. */
void representation_show_ended(struct cli *cli, const json_t *member,
			       int width);
/* Print the delegates after the first, without a newline. */
void representation_put_chain(struct cli *cli, const json_t *loan);

/* A name with its short key, because a name can pass to another member after
 * the vote. The string is valid until the next call. */
const char *representation_person(struct cli *cli, const char *key);

#endif
