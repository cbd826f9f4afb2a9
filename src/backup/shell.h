/* The shell commands that access the places of backups: those of the settings
 * backup_copy and backup_list, and the listing of a directory. They run in a
 * child process with a time limit, because any such place can hang. */
#ifndef BCAI_BACKUP_SHELL_H
#define BCAI_BACKUP_SHELL_H

#include "base/subprocess.h"

#include <jansson.h>

#define BACKUP_LIST_TIMEOUT_MS 120000U

/* The equivalent of backup_list for the directory in $1. A missing or
 * unreadable directory has no backups. */
extern const char BACKUP_LIST_DIRECTORY[];

struct backup_shell {
	const char *command, *data_dir;
	const char *path, *obsolete; /* $1 and $3; empty for backup_list */
	uint64_t timeout_ms;
};

/* Like subprocess_start(). The command runs in the data directory. */
enum err backup_shell_start(struct subprocess **slot, struct ev_loop *loop,
			    const struct backup_shell *shell,
			    subprocess_done *done, void *context,
			    struct err_text *text) MUST_USE;
/* Returns ERR_CHECK_FAILED, with the last line of the output without its
 * credentials, unless the command has succeeded. */
enum err backup_shell_result(const struct subprocess_end *end,
			     struct err_text *text) MUST_USE;
/* Add each rotated backup that backup_list has printed to the object `list`.
 * The value is its size, or null if the command prints no size. For a name of
 * an earlier release, BACKUP_LIST_DIRECTORY gives an object with `node` and
 * `height` instead. */
void backup_shell_parse_list(json_t *list, const struct subprocess_end *end);

#endif
