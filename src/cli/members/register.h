/* What the commands `members …` share.
 *
 * Where a function returns int, the error was told and that is the exit code.
 */
#ifndef BCAI_CLI_MEMBERS_REGISTER_H
#define BCAI_CLI_MEMBERS_REGISTER_H

#include "cli/signing/sign.h"

/* The network's hash. Fails in a network that is too old for a register. */
int register_network(struct cli *cli, struct hash *genesis);
/* The same, where it must be the network that a link names. */
int register_check_network(struct cli *cli, const struct hash *of_link);
/* Where links lead: --url, else --node, else "". */
int register_url(struct cli *cli, const char **url);

/* Open the key of that name, which is made first when there is none. */
int register_own_key(struct cli *cli, const char *name,
		     struct secret_key **out);
/* The consent of `fresh` to take the place of `old`. */
void register_prove_key(struct signature *out, const struct secret_key *fresh,
			const struct hash *genesis,
			const struct public_key *old);

/* cli_transact for a payload that makes or answers an act. Once it is final,
 * *sent also has "act", its number, and "register_act", as it stands then. */
int register_transact(struct cli *cli, const struct payload *payload,
		      json_t **sent);
int register_transact_show(struct cli *cli, const struct payload *payload);

/* "exclude Ana Ruiz", and "open, 1 of 2 registrars". Valid until the next call.
 */
const char *register_act_words(struct cli *cli, const json_t *act);
const char *register_state_words(struct cli *cli, const json_t *act);
/* Both on a line. */
void register_tell_act(struct cli *cli, FILE *out, const json_t *act);

/* A line for each key, or row with an account, by name. */
void register_show_accounts(struct cli *cli, const char *before,
			    const json_t *list);

#endif
