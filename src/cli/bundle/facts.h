/* What a bundle says of the machine and of a data directory, without asking
 * the node. Each writes what it can. */
#ifndef BCAI_CLI_BUNDLE_FACTS_H
#define BCAI_CLI_BUNDLE_FACTS_H

#include "base/error.h"

#include <stdio.h>
#include <sys/types.h>

/* The process that holds the directory's lock, or 0. */
pid_t facts_node(const char *dir);

/* This program, its compiler and the libraries that it has loaded. */
void facts_versions(FILE *out);
/* Kernel, distribution, processors, memory, load, disk, our own limits. */
void facts_system(FILE *out, const char *dir);
/* Its command line, limits, memory and descriptors; where its threads wait. */
void facts_process(FILE *out, pid_t pid);
/* Modes, owners, sizes, times and names; links are not followed. */
void facts_listing(FILE *out, const char *dir);
/* The last whole lines of a regular file within `max` bytes. */
enum err facts_tail(FILE *out, const char *path, size_t max,
		    struct err_text *text) MUST_USE;

#endif
