/* The disks of the hosts: real files, with simulated delays and failures.
 *
 * Appended bytes are durable only after a sync. A kill keeps them, and a power
 * loss keeps a random prefix. Changes of directories are durable immediately.
 */
#ifndef BCAI_NODESIM_DISK_H
#define BCAI_NODESIM_DISK_H

#include "tests/nodesim/host.h"

/* Close the descriptors of a process that has ended, and release its locks. */
void disk_close_all(const struct host *h);
void disk_lose_unsynced(const struct host *h);
/* The bytes of a file that would survive any power loss. */
size_t disk_synced_size(const char *path);
/* In the scenario: wait until the host is inside a sync, or for `limit`. */
void disk_await_sync(const struct host *h, uint64_t limit);

/* For database.c, because LevelDB's system calls are not intercepted. */

/* Spend the time of a sync on the running host. */
void disk_spend_sync(void);
/* Whether a write of the running host fails for lack of space. */
bool disk_is_full(void);
/* Record whether the file's next bytes are unsynced, or all of it is synced. */
void disk_mark(struct host *h, int fd, bool is_synced);

/* Close the databases of a process that has ended. A write in progress may have
 * reached the log, but is not synced. */
void database_abandon(const struct host *h);

#endif
