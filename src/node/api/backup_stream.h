/* Streaming of a backup from a running node. Call these functions only on the
 * event loop. */
#ifndef BCAI_NODE_API_BACKUP_STREAM_H
#define BCAI_NODE_API_BACKUP_STREAM_H

#include "base/error.h"

struct node;

/* Start streaming a backup to `fd`. Implements `backup` of struct
 * admin_backend. */
enum err backup_begin(void *node, int fd, bool *is_private,
		      struct err_text *text) MUST_USE;
/* Record that the client has stored and verified the backup. Returns
 * ERR_NOT_FOUND if no backup was sent, or an error of backup_mark_keep. */
enum err backup_verified(void *node, struct err_text *text) MUST_USE;
void backup_open(struct node *n);
/* Abort any backup in progress. Call before closing the store. */
void backup_close(struct node *n);

#endif
