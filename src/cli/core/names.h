/* What to call an account: the name that the node's answers gave beside its
 * key, or else that of its key in cli->keys. For showing, never for signing. */
#ifndef BCAI_CLI_CORE_NAMES_H
#define BCAI_CLI_CORE_NAMES_H

#include "cli/core/cli.h"

/* Remember every `name` beside `account`, X_name beside X and X_names beside a
 * list X, however deep in the value. */
void names_learn(const json_t *value);
/* Of a key in hex, or NULL. Valid until more are learnt. */
const char *names_find(const struct cli *cli, const char *public_key);

#define NAMES_MEMBER_BYTES 80

/* The member of an answer that has the name for this key, or these keys. */
void names_beside(char out[NAMES_MEMBER_BYTES], const char *member,
		  const json_t *value);

#endif
