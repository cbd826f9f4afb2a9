/* The option --successor-of of `init`, `genesis make` and `setup`: a genesis
 * with the members, offices and rules of a backup. */
#ifndef BCAI_CLI_SETUP_PREDECESSOR_H
#define BCAI_CLI_SETUP_PREDECESSOR_H

#include "cli/core/cli.h"

#include "ledger/genesis.h"

#define OPTION_SUCCESSOR_OF                                                    \
	{                                                                      \
		"successor-of", "BACKUP", false,                               \
			"Found the successor of a network that cannot "        \
			"continue, with the members, offices and rules in "    \
			"this backup"                                          \
	}

/* Verify the backup, fill a genesis from setup_genesis(), and print the data
 * that is and is not carried over. ERR_USAGE if another option sets that data;
 * also the errors of `backup verify`. */
MUST_USE enum err predecessor_take(struct cli *cli, struct genesis *genesis,
				   struct err_text *text);

/* The field `predecessor` of `genesis show`, if there is one, and its text. */
void predecessor_put(json_t *result, const struct genesis *genesis);
void predecessor_show(const json_t *result);

#endif
