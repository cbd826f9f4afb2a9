/* A read-only query about the synchronisation of the machine's wall clock. */
#ifndef BCAI_BASE_CLOCK_SYNC_H
#define BCAI_BASE_CLOCK_SYNC_H

#include <stdint.h>

/* A larger difference between two times counts as a jump of the clock. It
 * exceeds an ordinary reboot, and is less than any error of time zone. */
#define CLOCK_JUMP_MS (UINT64_C(10) * 60 * 1000)
/* Exists in the data directory once the node has seen a synchronised clock.
 * Backups omit it, because it describes the machine. */
#define CLOCK_MARK_FILE "clock-synchronised"
/* The start of the health row `clock` while a validator refuses a jump. */
#define CLOCK_WAIT_TEXT "waiting for the clock"

enum clock_sync {
	CLOCK_SYNC_YES,
	CLOCK_SYNC_NO,
	CLOCK_SYNC_UNKNOWN, /* a sandbox refuses the query */
};

/* The kernel's state, which `timedatectl` also displays. */
enum clock_sync clock_sync_query(void);

#endif
