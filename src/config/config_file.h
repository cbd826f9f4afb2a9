/* Writer for the config.yaml of a data directory. The file may be a symbolic
 * link, because the Debian package keeps it in /etc. config.h reads the
 * file. */
#ifndef BCAI_CONFIG_CONFIG_FILE_H
#define BCAI_CONFIG_CONFIG_FILE_H

#include "base/bytes.h"
#include "base/files.h"

#include <sys/types.h>

/* Find the path to replace so that a symbolic link is preserved: the link's
 * target, or otherwise `path` itself. A link is followed only if it points
 * directly to a regular file and is owned by root, the caller or the file's
 * owner. This prevents a service user from making root overwrite other
 * files. */
void config_file_target(char out[FILE_PATH_BYTES], const char *path);

/* The mode for a new version of the file: its current mode, or 0600. */
mode_t config_file_mode(const char *target);
/* True for any symbolic link, even if config_file_target() does not follow
 * it. */
bool config_file_is_link(const char *path);

/* Replace the file that config_file_target() selects. It keeps its mode; a new
 * file gets 0600. */
enum err config_file_replace(const char *path, struct bytes yaml,
			     struct err_text *text) MUST_USE;

/* Delete the entries of `bootstrap` that have this node key, given in hex, and
 * keep all other lines. Sets *is_changed if the file had any. ERR_CONFIG if the
 * list is not written with one entry on each line, or the file is a link that
 * config_file_target() does not follow. */
enum err config_file_drop_bootstrap(const char *path, const char *node_id,
				    bool *is_changed,
				    struct err_text *text) MUST_USE;

/* Whether the file exists and contains only comments. */
bool config_file_is_blank(const char *path);
/* Replace a linked file that contains only comments, as the package installs
 * it. Any other file is left unchanged, without an error. Fails like
 * file_replace(). */
enum err config_file_fill(const char *path, struct bytes yaml,
			  struct err_text *text) MUST_USE;

#endif
