/* The limit on the unacknowledged bytes of one connection.
 *
 * A message that libzmq, the kernel or a router has taken cannot be overtaken.
 * Bulk data is therefore handed over only while less than a window is
 * unacknowledged. The window is twice the amount that the connection delivers
 * in a period, which is its shortest round trip plus SEND_WINDOW_PERIOD_MS. It
 * thus never limits the rate, and a vote waits for about two periods and one
 * message. Pure: the caller passes the time and the byte counts.
 * SPEC wire 1.10. */
#ifndef BCAI_NET_SEND_WINDOW_H
#define BCAI_NET_SEND_WINDOW_H

#include <stdbool.h>
#include <stdint.h>

#define SEND_WINDOW_PERIOD_MS	150U
#define SEND_WINDOW_MIN_BYTES	(UINT64_C(8) * 1024)
#define SEND_WINDOW_FIRST_BYTES (UINT64_C(32) * 1024)
#define SEND_WINDOW_MAX_BYTES	(UINT64_C(2048) * 1024)

/* The counts of bytes are running totals. */
struct send_window {
	uint64_t size;
	uint64_t sent; /* the caller adds each message, and never too much */
	uint64_t acked;
	/* The start of the current period, and the totals at that time. */
	uint64_t period_ms, period_sent, period_acked;
};

void send_window_init(struct send_window *w, uint64_t acked, uint64_t now_ms);
/* Record the total of acknowledged bytes, and adapt the size. */
void send_window_update(struct send_window *w, uint64_t acked,
			uint64_t min_trip_ms, uint64_t now_ms);
uint64_t send_window_used(const struct send_window *w);
bool send_window_is_full(const struct send_window *w);

#endif
