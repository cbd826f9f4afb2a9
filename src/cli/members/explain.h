/* Explanations that the `members` commands print for people: how a key
 * replacement can be stopped or repeated, and what it does to a seat.
 *
 * They query the node, and print nothing that its responses do not support.
 * `member` is a result of member.get, and `act` a register act. */
#ifndef BCAI_CLI_MEMBERS_EXPLAIN_H
#define BCAI_CLI_MEMBERS_EXPLAIN_H

#include "cli/core/cli.h"

#include <stdio.h>

/* Whether the network has the newest rules of the register, so that an
 * explanation of them is true. Otherwise, one note per process on stderr leads
 * to the upgrade. */
bool explain_newest_rules(struct cli *cli);

/* Print who can stop or repeat a key replacement, each line after `indent`.
 * Prints nothing for other acts. SPEC members 4.3, 4.6. */
void explain_replacement(struct cli *cli, FILE *out, const char *indent,
			 const json_t *act);

/* The code by which people compare a new key, given in hex. It must equal
 * fingerprint() of the web app. The result is valid until the next call. */
const char *explain_key_code(const char *key);

/* Print on stderr what a guardian or registrar must check before approving
 * `new_key` for the member, followed by explain_risks(). */
void explain_request(struct cli *cli, const json_t *member,
		     const char *new_key);

/* Warn on stderr if a seat of the member would not follow a new key
 * immediately, or if the member could lose their guardians. SPEC members 4.6,
 * 6.5. */
void explain_risks(struct cli *cli, const json_t *member, bool is_own);

/* Warn on stderr if the wallet of a result of voter.get is close to its limit
 * of key changes, counting `more` that are about to happen. SPEC members 4.7.
 */
void explain_wallet_limit(struct cli *cli, const json_t *voter, uint32_t more);

/* Why a key in the list of registrars cannot approve acts, or "" if it can. The
 * result is valid until the next call. */
const char *explain_seat(struct cli *cli, const char *key);

/* Like explain_seat(), for a member whose former key may be in that list. */
const char *explain_former_seat(struct cli *cli, const json_t *member);

/* Why a key in the council's list cannot be used, or "" if it can. */
const char *explain_council_seat(struct cli *cli, const char *key);

/* The same for a member whose former key may be in the council's list. */
const char *explain_former_council_seat(struct cli *cli, const json_t *member);

/* Whether the member's key was changed in a way that can remove guardians.
 * SPEC members 4.6, 5.3. */
bool explain_guardians_at_stake(struct cli *cli, const json_t *member);

/* The time at which the member's guardians take over from the previous
 * guardians, or 0 if they are in charge. SPEC members 4.3. */
uint64_t explain_guardians_from_ms(struct cli *cli, const json_t *member);

/* Print the end of the account's probation, if it is running. */
void explain_probation(struct cli *cli, const char *account);
/* Note from when the key of a recovery can vote. */
void explain_recovery_waits(struct cli *cli);
/* Warn if a delegation by the --as key would not count in some votes. */
void explain_recovered_proxy(struct cli *cli);
/* Warn if the departure of the --as key would end unused links. */
void explain_inviter_leaves(struct cli *cli);

#endif
