/* The version of this program: release number, commit, and supported protocol
 * versions and data schemas. See doc/reference/protocol-versions.md. */
#ifndef BCAI_CONFIG_VERSION_H
#define BCAI_CONFIG_VERSION_H

#include "base/build_info.h"

#include <stdio.h>

/* The release number, such as "0.2.0". */
const char *version_release(void);
struct build_info version_build(void);

/* Print one line: "PROGRAM 0.2.0 (commit C, protocol 1-8, data schema 3-4)".
 * An unknown commit is left out. */
void version_print(FILE *out, const char *program);

/* The output of commit-id.sh, in a generated source file of its own so that a
 * new commit recompiles nothing else. Read it through version_build(). */
extern const char VERSION_COMMIT[BUILD_COMMIT_BYTES];

#endif
