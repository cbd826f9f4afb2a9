/* Helpers shared by the `members` commands.
 *
 * A function that returns int has already printed any error and returns the
 * exit code. */
#ifndef BCAI_CLI_MEMBERS_REGISTER_H
#define BCAI_CLI_MEMBERS_REGISTER_H

#include "cli/signing/sign.h"

/* Get the genesis hash. Fails if the network's protocol version has no
 * membership register. */
int register_network(struct cli *cli, struct hash *genesis);
/* Like register_network(), and fail unless the genesis hash is the one in a
 * link. */
int register_check_network(struct cli *cli, const struct hash *of_link);
/* Get the base URL for links: --url, otherwise the address of the remote node,
 * otherwise "". */
int register_url(struct cli *cli, const char **url);

/* Open the named key, creating it first if it does not exist. */
int register_own_key(struct cli *cli, const char *name,
		     struct secret_key **out);
/* Sign the proof that the holder of `fresh` agrees to replace the key `old`. */
int register_prove_key(struct cli *cli, struct signature *out,
		       const struct secret_key *fresh,
		       const struct hash *genesis,
		       const struct public_key *old);

/* cli_transact() for a payload that proposes, approves or objects to an act.
 * Once the transaction is finalised, *sent also has "act" (the number) and
 * "register_act" (the current state of the act). */
int register_transact(struct cli *cli, const struct payload *payload,
		      json_t **sent);
/* Add those two fields to the result of a transaction that was sent. */
void register_add_act(struct cli *cli, const struct payload *payload,
		      json_t *sent);
int register_transact_show(struct cli *cli, const struct payload *payload);

/* Describe an act ("exclude NAME") and its state ("open, 1 of 2 registrars").
 * Each result is valid until the next call of the same function. */
const char *register_act_words(struct cli *cli, const json_t *act);
const char *register_state_words(struct cli *cli, const json_t *act);
/* Print the number, description and state of an act on one line. */
void register_tell_act(struct cli *cli, FILE *out, const json_t *act);

/* Print one line for each element of `list`, sorted by name. An element is a
 * key, or an object with an "account" field. */
void register_show_accounts(struct cli *cli, const char *before,
			    const json_t *list);
/* The same for the registrars' keys, marking each seat that cannot be used. */
void register_show_seats(struct cli *cli, const char *before,
			 const json_t *keys);

#endif
