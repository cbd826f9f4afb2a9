/* The files that no output option replaces, because they cannot be recreated:
 * secrets, invitation links and the files of a node. */
#ifndef BCAI_CLI_CORE_PROTECTED_FILES_H
#define BCAI_CLI_CORE_PROTECTED_FILES_H

#include "base/error.h"

#include <stdbool.h>

/* Whether a node or a command creates an entry of this name directly in a data
 * directory. The key directory does not count: it also has users' keys. */
bool protected_is_node_entry(const char *name);

/* ERR_FILE_EXISTS if `path`, or the target of that link, is protected or cannot
 * be read. */
enum err protected_check(const char *path, struct err_text *text) MUST_USE;

#endif
