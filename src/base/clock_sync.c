#include "base/clock_sync.h"

#include <sys/timex.h>

/* The kernel reports this error bound at boot and after the clock was set. */
#define UNSYNCHRONISED_US 16000000

/* The flag STA_UNSYNC is ignored, because chrony without `rtcsync` leaves it
 * set on a synchronised clock. */
enum clock_sync clock_sync_query(void)
{
	struct timex state = {.modes = 0};

	if (adjtimex(&state) < 0)
		return CLOCK_SYNC_UNKNOWN;
	return state.maxerror < UNSYNCHRONISED_US ? CLOCK_SYNC_YES
						  : CLOCK_SYNC_NO;
}
