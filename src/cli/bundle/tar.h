/* A minimal writer of POSIX ustar archives. It stores regular files with mode
 * 0600. */
#ifndef BCAI_CLI_BUNDLE_TAR_H
#define BCAI_CLI_BUNDLE_TAR_H

#include <stdint.h>
#include <stdio.h>

/* `name` is shorter than 100 bytes. */
void tar_add(FILE *out, const char *name, const char *text, uint64_t time_ms);
void tar_end(FILE *out);

#endif
