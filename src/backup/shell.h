/* The shell commands in the settings backup_copy and backup_list. */
#ifndef BCAI_BACKUP_SHELL_H
#define BCAI_BACKUP_SHELL_H

#include "base/subprocess.h"

#include <jansson.h>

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
 * The value is its size, or null if the command prints no size. */
void backup_shell_parse_list(json_t *list, const struct subprocess_end *end);

#endif
