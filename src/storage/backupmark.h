/* The time of the last verified backup, stored in the data directory. It is
 * written by the process that holds the directory's lock, or held it for the
 * backup. */
#ifndef BCAI_STORAGE_BACKUPMARK_H
#define BCAI_STORAGE_BACKUPMARK_H

#include "base/error.h"

#include <stdint.h>

/* Errors of file_replace. */
enum err backup_mark_keep(const char *dir, uint64_t time_ms,
			  struct err_text *text) MUST_USE;
/* Record a backup with the node's keys, without the lock. `chain_key` is the
 * address of the chain key in it, or "". */
enum err backup_mark_keys(const char *dir, const char *chain_key,
			  struct err_text *text) MUST_USE;
bool backup_mark_has_keys(const char *dir);
bool backup_mark_has_chain_key(const char *dir, const char *chain_key);
/* Returns 0 if the file is missing or invalid. */
uint64_t backup_mark_read(const char *dir);

#endif
