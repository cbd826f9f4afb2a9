#include "cli/core/retry.h"

#include "base/clock.h"

#define PAUSE_MS       100u
#define BACKOFF_MIN_MS 200u

static const struct {
	enum err code;
	enum retry_class kind;
} TRANSIENT[] = {
	{ERR_NOT_READY, RETRY_NOT_READY}, {ERR_BUSY, RETRY_BUSY},
	{ERR_RATE_LIMITED, RETRY_QUOTA},  {ERR_HTTP_LIMIT, RETRY_HTTP_LIMIT},
	{ERR_RPC_BUSY, RETRY_CLOSING},	  {ERR_SHUTTING_DOWN, RETRY_CLOSING},
	{ERR_UNREACHABLE, RETRY_OUTAGE},  {ERR_RPC_SLOW_READER, RETRY_OUTAGE},
	{ERR_TIMEOUT, RETRY_TIMEOUT},
};

bool retry_covers(unsigned classes, enum err e)
{
	for (size_t i = 0; i < sizeof(TRANSIENT) / sizeof(TRANSIENT[0]); i++) {
		if (TRANSIENT[i].code == e)
			return (classes & TRANSIENT[i].kind) != 0;
	}
	return false;
}

uint64_t retry_backoff_ms(uint64_t lasted_ms, uint64_t max_ms)
{
	const uint64_t ms = BACKOFF_MIN_MS + lasted_ms / 2;

	return ms < max_ms ? ms : max_ms;
}

bool retry_pause(unsigned classes, enum err e, uint64_t until_ms)
{
	if (!retry_covers(classes, e) || clock_mono_ms() >= until_ms)
		return false;
	clock_sleep_ms(PAUSE_MS);
	return true;
}

bool retry_pause_as_requested(unsigned classes, const struct admin_error *error,
			      uint64_t until_ms)
{
	if (!retry_covers(classes, error->code) || error->retry_after_ms == 0 ||
	    clock_mono_ms() + error->retry_after_ms > until_ms)
		return false;
	clock_sleep_ms(error->retry_after_ms);
	return true;
}
