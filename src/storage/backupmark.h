/* When a backup of a data directory was last written and verified, kept in that
 * directory by whoever holds its lock, or held it for the backup. */
#ifndef BCAI_STORAGE_BACKUPMARK_H
#define BCAI_STORAGE_BACKUPMARK_H

#include "base/error.h"

#include <stdint.h>

/* Errors of file_replace. */
enum err backup_mark_keep(const char *dir, uint64_t time_ms,
			  struct err_text *text) MUST_USE;
/* 0 when there is none, or nothing that makes sense. */
uint64_t backup_mark_read(const char *dir);

#endif
