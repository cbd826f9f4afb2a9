#include "base/lasting.h"

#define FIRST_PAUSE_MS 60000u
#define LAST_PAUSE_MS  3600000u

bool lasting_is_due(struct lasting *l, uint64_t now_ms)
{
	if (now_ms < l->next_ms)
		return false;
	l->pause_ms = l->pause_ms == 0 ? FIRST_PAUSE_MS : 2 * l->pause_ms;
	if (l->pause_ms > LAST_PAUSE_MS)
		l->pause_ms = LAST_PAUSE_MS;
	l->next_ms = now_ms + l->pause_ms;
	return true;
}

bool lasting_is_over(struct lasting *l)
{
	bool was_told = l->pause_ms > 0;

	/* Reset the back-off, so that a recurrence is logged as promptly as if
	 * the condition had just begun. */
	if (l->pause_ms > FIRST_PAUSE_MS)
		l->next_ms -= l->pause_ms - FIRST_PAUSE_MS;
	l->pause_ms = 0;
	return was_told;
}
