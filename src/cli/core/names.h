/* Display names of accounts. A name comes from the node's responses or, failing
 * that, from the key files in cli->keys. Never use these names to decide what
 * to sign. */
#ifndef BCAI_CLI_CORE_NAMES_H
#define BCAI_CLI_CORE_NAMES_H

#include "cli/core/cli.h"

/* Record the names in a response, at any depth: `name` next to `account`,
 * X_name next to X, and X_names next to an array X. */
void names_learn(const json_t *value);
/* The name of a public key given in hex, or NULL. The string is valid until the
 * next names_learn(). */
const char *names_find(const struct cli *cli, const char *public_key);

/* Like names_find(), but without the key files. Returns "" for no name. */
const char *names_recorded(const char *public_key);

#define NAMES_MEMBER_BYTES 80

/* Write the name of the JSON field that has the display name, or names, for the
 * field `member`. */
void names_beside(char out[NAMES_MEMBER_BYTES], const char *member,
		  const json_t *value);

#endif
