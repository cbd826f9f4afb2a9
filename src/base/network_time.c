#include "base/network_time.h"

#include "base/clock.h"

#include <stdatomic.h>

/* The corrected time minus the monotonic clock, or 0 without a correction. */
static _Atomic uint64_t offset_ms;

uint64_t network_time_ms(void)
{
	const uint64_t offset = atomic_load(&offset_ms);

	return offset ? offset + clock_mono_ms() : clock_wall_ms();
}

void network_time_correct(uint64_t now_ms)
{
	atomic_store(&offset_ms, now_ms ? now_ms - clock_mono_ms() : 0);
}
