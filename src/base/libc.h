/* Wrappers for the functions that glibc has and other C libraries may lack.
 *
 * configure tests for each function, and libc.c holds all the fallbacks, so
 * that no other file needs a conditional. */
#ifndef BCAI_BASE_LIBC_H
#define BCAI_BASE_LIBC_H

#include <spawn.h>
#include <stdbool.h>

/* The version of glibc, such as "2.36", or "none" with another C library. */
const char *libc_glibc_version(void);

/* Make the allocator return large blocks to the system when they are freed.
 * Does nothing with an allocator that has no such setting. */
void libc_limit_retained_memory(void);

/* Return the heap's free pages to the system, if the allocator supports it. */
void libc_release_free_memory(void);

/* Rename a file atomically unless `to` exists. Sets errno on failure. */
bool libc_rename_no_replace(const char *from, const char *to);

/* Add actions that close descriptor `first` and all higher ones in the child.
 * Returns 0 or an error number.
 *
 * The fallback needs /proc and covers the descriptors that are open during
 * this call. Other threads must therefore open theirs with O_CLOEXEC. */
int libc_spawn_close_from(posix_spawn_file_actions_t *actions, int first);

#endif
