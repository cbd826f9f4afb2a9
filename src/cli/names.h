/* What to call an account: the name that the node's answers gave beside its
 * key, or else that of its key in cli->keys. For showing, never for signing. */
#ifndef BCAI_CLI_NAMES_H
#define BCAI_CLI_NAMES_H

#include "cli/cli.h"

/* Remember every `name` beside `account`, X_name beside X and X_names beside a
 * list X, however deep in the value. */
void names_learn(const json_t *value);
/* Of a key in hex, or NULL. Valid until more are learnt. */
const char *names_find(const struct cli *cli, const char *public_key);

#endif
