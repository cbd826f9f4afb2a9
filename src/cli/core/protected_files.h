/* The files that no output option replaces, because they cannot be recreated:
 * secrets, invitation links and the files of a node. */
#ifndef BCAI_CLI_CORE_PROTECTED_FILES_H
#define BCAI_CLI_CORE_PROTECTED_FILES_H

#include "base/error.h"

/* ERR_FILE_EXISTS if `path`, or the target of that link, is protected or cannot
 * be read. */
enum err protected_check(const char *path, struct err_text *text) MUST_USE;

#endif
