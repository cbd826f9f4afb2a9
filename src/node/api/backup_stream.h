/* What a running node does for a backup. All calls are the loop's. */
#ifndef BCAI_NODE_BACKUP_BACKUP_H
#define BCAI_NODE_BACKUP_BACKUP_H

#include "base/error.h"

struct node;

/* `backup` of struct admin_backend. */
enum err backup_begin(void *node, int fd, struct err_text *text) MUST_USE;
/* Breaks off the one under way; before the store's end. */
/* Its reader has written and verified it. ERR_NOT_FOUND: none was sent; and
 * those of backup_mark_keep. */
enum err backup_verified(void *node, struct err_text *text) MUST_USE;
void backup_open(struct node *n);
void backup_close(struct node *n);

/* Before a data directory is used. ERR_DATA_DAMAGED: a restore has replaced a
 * part of it, and has to be run again. */
enum err backup_check_restored(const char *dir, struct err_text *text) MUST_USE;
/* The same under the directory's lock; it also removes what a killed restore
 * left beside the node's files, keys among it. */
enum err backup_at_start(const char *dir, struct err_text *text) MUST_USE;

#endif
