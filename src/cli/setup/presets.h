/* The presets of --preset: sets of genesis parameters for a kind of
 * organisation. */
#ifndef BCAI_CLI_SETUP_PRESETS_H
#define BCAI_CLI_SETUP_PRESETS_H

#include "cli/core/cli.h"

#include "ledger/genesis.h"

/* Apply the preset with this name. ERR_USAGE if there is none. */
enum err presets_apply(struct genesis *genesis, const char *name,
		       struct err_text *text) MUST_USE;

/* Whether --preset names a preset whose network is for members only. */
bool presets_is_private(const struct cli *cli);
/* The same for an existing genesis. */
bool presets_is_private_genesis(const struct genesis *genesis);

/* Warn if the running network counts any proposal type quadratically, which is
 * unsafe once anybody can deposit stake. Prints nothing if no node responds. */
void presets_warn_if_splittable(struct cli *cli);

#endif
