/* The location of the journals in which commands record their payments.
 *
 * A journal is in the key directory, so that every user of the key finds it. If
 * that directory is read-only, the journal is in the user's state directory,
 * $XDG_STATE_HOME/bcai-gov or ~/.local/state/bcai-gov. */
#ifndef BCAI_CLI_CORE_JOURNAL_PATH_H
#define BCAI_CLI_CORE_JOURNAL_PATH_H

#include "cli/core/cli.h"

/* Choose the path of the journal `name`: where it exists, or else where it can
 * be created. Returns false, with a note, if no directory is writable. */
bool journal_path_choose(char out[FILE_PATH_BYTES], const struct cli *cli,
			 const char *name);
/* Call `visit` for each journal whose name matches the shell pattern. */
void journal_path_each(const struct cli *cli, const char *pattern,
		       void (*visit)(const char *path, const void *context),
		       const void *context);

#endif
