#include "net/send_window.h"

/* A measured rate loses half of its value in this time without use. */
#define HALF_LIFE_MS 2000U

static uint64_t within(uint64_t value, uint64_t least, uint64_t most)
{
	if (value < least)
		return least;
	return value < most ? value : most;
}

static void begin_period(struct send_window *w, uint64_t now_ms)
{
	w->period_ms = now_ms;
	w->period_sent = w->sent;
	w->period_acked = w->acked;
}

void send_window_init(struct send_window *w, uint64_t acked, uint64_t now_ms)
{
	*w = (struct send_window){
		.size = SEND_WINDOW_FIRST_BYTES, .sent = acked, .acked = acked};
	begin_period(w, now_ms);
}

static void decay(struct send_window *w, uint64_t elapsed_ms)
{
	const uint64_t halvings = within(elapsed_ms / HALF_LIFE_MS, 0, 32);

	if (w->size > SEND_WINDOW_FIRST_BYTES)
		w->size = within(w->size >> halvings, SEND_WINDOW_FIRST_BYTES,
				 w->size);
}

void send_window_update(struct send_window *w, uint64_t acked,
			uint64_t min_trip_ms, uint64_t now_ms)
{
	const uint64_t period_ms = SEND_WINDOW_PERIOD_MS + min_trip_ms;
	const uint64_t elapsed_ms = now_ms - w->period_ms;
	const bool is_over = elapsed_ms >= period_ms;

	if (acked > w->acked)
		w->acked = acked;
	if (w->sent < w->acked)
		w->sent = w->acked;

	const uint64_t delivered = w->acked - w->period_acked;
	const uint64_t measured = within(
		2 * (is_over ? delivered * period_ms / elapsed_ms : delivered),
		SEND_WINDOW_MIN_BYTES, SEND_WINDOW_MAX_BYTES);

	/* Only a connection that was busy all the time shows its limit. */
	if (is_over && w->acked < w->period_sent)
		w->size = (w->size + measured) / 2;
	else
		decay(w, elapsed_ms);
	if (measured > w->size)
		w->size = measured;
	if (is_over)
		begin_period(w, now_ms);
}

uint64_t send_window_used(const struct send_window *w)
{
	return w->sent - w->acked;
}

bool send_window_is_full(const struct send_window *w)
{
	return send_window_used(w) >= w->size;
}
