/* Information about the machine and a data directory for a debug bundle,
 * collected without the node's help. Each function writes as much as is
 * available. */
#ifndef BCAI_CLI_BUNDLE_FACTS_H
#define BCAI_CLI_BUNDLE_FACTS_H

#include "base/error.h"

#include <stdio.h>
#include <sys/types.h>

/* The process that holds the directory's lock, or 0. */
pid_t facts_node(const char *dir);

/* Write the versions of this program, its compiler and its loaded libraries. */
void facts_versions(FILE *out);
/* Write the kernel, distribution, CPUs, memory, load, disk and the resource
 * limits of this process. */
void facts_system(FILE *out, const char *dir);
/* Write the command line, limits, memory use, descriptor count and thread
 * states of a process. */
void facts_process(FILE *out, pid_t pid);
/* List modes, owners, sizes, times and names. Symbolic links are not
 * followed. */
void facts_listing(FILE *out, const char *dir);
/* Write the last complete lines of a regular file, at most `max` bytes. */
enum err facts_tail(FILE *out, const char *path, size_t max,
		    struct err_text *text) MUST_USE;

#endif
