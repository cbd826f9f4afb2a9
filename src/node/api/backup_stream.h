/* What a running node does for a backup. All calls are the loop's. */
#ifndef BCAI_NODE_API_BACKUP_STREAM_H
#define BCAI_NODE_API_BACKUP_STREAM_H

#include "base/error.h"

struct node;

/* `backup` of struct admin_backend. */
enum err backup_begin(void *node, int fd, struct err_text *text) MUST_USE;
/* Its reader has written and verified it. ERR_NOT_FOUND: none was sent; and
 * those of backup_mark_keep. */
enum err backup_verified(void *node, struct err_text *text) MUST_USE;
void backup_open(struct node *n);
/* Breaks off the one under way; before the store's end. */
void backup_close(struct node *n);

#endif
