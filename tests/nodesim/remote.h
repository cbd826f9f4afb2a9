/* The storage behind backup_list, which all hosts share. It has only the names
 * of the backups, and never deletes any. */
#ifndef BCAI_NODESIM_REMOTE_H
#define BCAI_NODESIM_REMOTE_H

#include "tests/nodesim/host.h"

struct remote {
	bool is_configured;
	bool is_unreachable; /* a listing then fails, or never ends */
	bool pauses_uploads;
};
extern struct remote remote;

/* Set backup_list on all hosts, and let them upload from time to time. */
void remote_plan(void);
/* Add a backup of the node's stored blocks, if it responds. */
void remote_upload(struct host *h);

#endif
