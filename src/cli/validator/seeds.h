/* The trustee seeds in a node's data directory, for commands that move the node
 * or leave its seeds behind. */
#ifndef BCAI_CLI_VALIDATOR_SEEDS_H
#define BCAI_CLI_VALIDATOR_SEEDS_H

#include "cli/core/cli.h"

/* If there are seeds, warn with their proposals' numbers and then `advice`. */
void seeds_warn(struct cli *cli, const char *advice);

/* Concatenate the seed files. Release *out with seeds_forget, also after a
 * failure. */
MUST_USE enum err seeds_collect(struct bytes *out, const char *data_dir,
				struct err_text *text);
void seeds_forget(struct bytes *seeds);
/* Write the collected seeds into another node's `keys`. An existing seed must
 * be identical, as after an interrupted import. */
MUST_USE enum err seeds_install(const char *keys, struct bytes seeds,
				struct err_text *text);
MUST_USE enum err seeds_erase(const char *data_dir, struct err_text *text);

#endif
