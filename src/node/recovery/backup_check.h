/* The comparison of a starting validator's data with its rotated backups and
 * their copies. SPEC consensus 16, "Later backups".
 *
 * To the node, a return to an old copy of its data looks like a restart. The
 * names of the backups are evidence from outside that data. */
#ifndef BCAI_NODE_RECOVERY_BACKUP_CHECK_H
#define BCAI_NODE_RECOVERY_BACKUP_CHECK_H

#include "base/lasting.h"

/* Signing resumes within two minutes of the start. */
#define BACKUP_CHECK_WAIT_S 115U

struct node;

/* Each place is listed separately, so that a place that hangs or fails cannot
 * hide the backups of the other place. */
enum backup_place { BACKUP_DIRECTORY, BACKUP_COPIES, BACKUP_PLACES };

struct backup_listing {
	struct node *node;
	struct subprocess *child;
	bool is_needed;	  /* it has not succeeded in this process */
	uint32_t retry_s; /* the `up_s` of the next attempt; 0 before a failure
			   */
	struct lasting failure;
};

struct backup_check {
	struct json_t *record; /* owned; see backup/check_file.h */
	char *dir;	       /* owned; of `backup rotate`, or NULL */
	struct backup_listing listings[BACKUP_PLACES];
	uint64_t height;   /* only backups above it count */
	const char *later; /* in `record`: the highest such backup, or NULL */
	bool waits;	   /* for the listings, before the node signs */
};

void backup_check_open(struct node *n);
void backup_check_close(struct node *n);
void backup_check_on_second(struct node *n);
/* The listing for which the node waits, as a sentence for the operator. */
const char *backup_check_describe_wait(const struct node *n);
/* Whether the later backup proves that this node's history has branched off
 * before its last block. */
bool backup_check_shows_branch(const struct node *n);
/* Permanently dismiss every backup that exists now. */
void backup_check_confirm(struct node *n);

#endif
