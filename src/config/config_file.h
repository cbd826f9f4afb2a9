/* config.yaml of a data directory, for the commands that write it. It may be a
 * link: the Debian package keeps the file in /etc. Reading is config.h. */
#ifndef BCAI_CONFIG_CONFIG_FILE_H
#define BCAI_CONFIG_CONFIG_FILE_H

#include "base/bytes.h"
#include "base/files.h"

#include <sys/types.h>

/* The name to replace so that a link stays one: where `path` leads, or `path`
 * itself. A link counts when it leads straight to a file, and root, the caller
 * or the file's owner made it, so that a service's user cannot have root write
 * to other files. */
void config_file_target(char out[FILE_PATH_BYTES], const char *path);

/* The permissions for its next version: those it has, or 0600. */
mode_t config_file_mode(const char *target);
/* Any link, also one that config_file_target() does not follow. */
bool config_file_is_link(const char *path);

/* file_replace of that name; its permissions stay, and a new one gets 0600. */
enum err config_file_replace(const char *path, struct bytes yaml,
			     struct err_text *text) MUST_USE;

/* Replace a linked file that has only comments, as the package leaves it. Any
 * other stays, and that is no error. Those of file_replace. */
enum err config_file_fill(const char *path, struct bytes yaml,
			  struct err_text *text) MUST_USE;

#endif
