/* The comparison of a starting validator's data with its backups in the storage
 * of backup_list. SPEC consensus 16, "Copied backups".
 *
 * To the node, a return to a snapshot of its machine looks like a restart. The
 * names of the copies are evidence from outside that machine. */
#ifndef BCAI_NODE_RECOVERY_BACKUP_CHECK_H
#define BCAI_NODE_RECOVERY_BACKUP_CHECK_H

#include "base/lasting.h"

/* Signing resumes within two minutes of the start. */
#define BACKUP_CHECK_WAIT_S 115U

struct node;

struct backup_check {
	struct json_t *record; /* owned; see backup/check_file.h */
	struct subprocess *child;
	uint64_t height;   /* only backups above it count */
	const char *later; /* in `record`: the highest such backup, or NULL */
	bool needs_list;   /* no listing has succeeded in this process */
	bool waits;	   /* for that listing, before the node signs */
	uint32_t retry_s;  /* the `up_s` of the next attempt */
	struct lasting failure;
};

void backup_check_open(struct node *n);
void backup_check_close(struct node *n);
void backup_check_on_second(struct node *n);
/* Whether the later backup proves that this node's history has branched off
 * before its last block. */
bool backup_check_shows_branch(const struct node *n);
/* Permanently dismiss every backup that exists now. */
void backup_check_confirm(struct node *n);

#endif
