/* Fixed-point numbers as text for files and other programs. */
#ifndef BCAI_CLI_ELECTIONS_DECIMAL_H
#define BCAI_CLI_ELECTIONS_DECIMAL_H

#include "cli/core/cli.h"

/* A value in units of 10^-places as "1234.5", valid until the next call. */
const char *decimal_text(unsigned __int128 value, unsigned places);

/* Resolve a typed amount such as 50.000, whose point may separate thousands.
 * *word is replaced by a string in `buffer` if --decimal comma settles that it
 * does. Fails with ERR_USAGE. */
#define DECIMAL_SETTLED_BYTES 8u
MUST_USE enum err decimal_settle(const struct cli *cli, const char **word,
				 char buffer[DECIMAL_SETTLED_BYTES],
				 struct err_text *text);

#endif
