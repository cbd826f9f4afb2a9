/* A hint for clang's analyzer, which reads one file at a time and so cannot see
 * that err_set() returns the code passed to it. Only scripts/lint includes this
 * header, before every file. */
#ifndef BCAI_LINT_H
#define BCAI_LINT_H

#include "base/error.h"

#define err_set(text, code, ...)                                               \
	((void)err_set(text, code, __VA_ARGS__), (code))

#endif
