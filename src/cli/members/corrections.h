/* The steps by which `members invite` voids the links of people whose address
 * has changed. The file gets the new address only after the link's act, so a
 * repeated command completes an interrupted correction. Each function returns
 * an exit code, and appends its act to `acts`. */
#ifndef BCAI_CLI_MEMBERS_CORRECTIONS_H
#define BCAI_CLI_MEMBERS_CORRECTIONS_H

#include "cli/members/additions.h"

/* Whether a member keeps the account with a new link: SPEC members 4.9. */
bool corrections_keep_accounts(struct cli *cli);

/* The number of corrections at this step. */
size_t corrections_count(const struct additions *added,
			 enum correction_step step);

/* Withdraw the working links. A person must not be invited again until that
 * act is approved, and is then at CORRECTION_REPLACE. */
int corrections_withdraw(struct cli *cli, struct additions *added,
			 json_t *acts);

/* Give new links to the accounts with working links. *links gets the rows that
 * `members link` prints, in the order of the corrections, and is the caller's.
 */
int corrections_renew(struct cli *cli, struct additions *added, const char *url,
		      const struct hash *genesis, json_t *acts, json_t **links);

#endif
