/* The node's best estimate of the current time: the wall clock, unless the
 * validators' clocks show that it is wrong. SPEC consensus 15.
 *
 * Use it for every time that is compared with block time or with a client's
 * time, or that is reported to clients. Logs, file names, address records and
 * the measurement of clocks use clock_wall_ms(). Any thread may call it. */
#ifndef BCAI_BASE_NETWORK_TIME_H
#define BCAI_BASE_NETWORK_TIME_H

#include <stdint.h>

/* Milliseconds since 1970, UTC; may step. */
uint64_t network_time_ms(void);
/* Continue from `now_ms` with the monotonic clock. With 0, follow the wall
 * clock again. */
void network_time_correct(uint64_t now_ms);

#endif
