/* Retries of requests that meet a rate limit or a short outage. A retry repeats
 * the same bytes, so it cannot execute a transaction twice. */
#include "cli/remote/internal.h"

#include "base/clock.h"
#include "cli/core/retry.h"
#include "crypto/sign.h"

/* Shorter than the default timeout, because a mistyped port looks the same. */
#define OUTAGE_MS    10000u
#define PAUSE_MAX_MS 2000u

static bool is_outage(const struct remote *r, enum err e)
{
	if (e == ERR_UNREACHABLE)
		return transport_may_recover(r->transport);
	/* A node that has restarted listens before it is ready. */
	return retry_covers(RETRY_OVERLOAD, e) ||
	       (retry_covers(RETRY_NOT_READY, e) && r->outage_since_ms);
}

/* The pause grows with the outage. The limit covers consecutive requests, so
 * that a command does not wait again for each of them. Returns 0 to give up. */
static uint64_t backoff_ms(struct remote *r)
{
	const uint64_t now_ms = clock_mono_ms();
	uint64_t lasted_ms;

	if (!r->outage_since_ms) {
		r->outage_since_ms = now_ms;
		cli_note(r->cli, "%s; retrying", r->error.message);
	}
	lasted_ms = now_ms - r->outage_since_ms;
	if (lasted_ms >=
	    (r->cli->timeout_given ? r->cli->timeout_ms : OUTAGE_MS))
		return 0;
	return retry_backoff_ms(lasted_ms, PAUSE_MAX_MS);
}

bool remote_retries(struct remote *r, enum err e)
{
	uint64_t ms = e ? r->error.retry_after_ms : 0;
	uint8_t jitter_ms;

	if (!is_outage(r, e))
		r->outage_since_ms = 0;
	else if (ms == 0)
		ms = backoff_ms(r);
	if (ms == 0)
		return false;
	random_bytes(&jitter_ms, sizeof(jitter_ms));
	return remote_pause(r, ms + jitter_ms % (ms / 2 + 1));
}

static enum err call_once(struct remote *r, const char *method,
			  const json_t *params, json_t **result)
{
	return transport_call(r->transport, method, params,
			      r->cli->timeout_ms + REMOTE_GRACE_MS, result,
			      &r->error);
}

enum err remote_call(struct remote *r, const char *method, const json_t *params,
		     json_t **result)
{
	enum err e;

	do
		e = call_once(r, method, params, result);
	while (remote_retries(r, e));
	return e;
}

bool remote_was_repeated(const struct remote *r)
{
	return r->submissions > 1;
}

enum err remote_submit(struct remote *r, const json_t *params, json_t **result)
{
	struct admin_error lost = {.code = ERR_OK};
	enum err e;

	r->submissions = 0;
	do {
		r->submissions++;
		e = call_once(r, "tx.submit", params, result);
		if (error_leaves_outcome_unknown(e))
			lost = r->error;
	} while (remote_retries(r, e));
	if (!e || !lost.code || e == ERR_TIMEOUT)
		return e;
	/* A transaction that is already final gets these errors too. */
	if ((e == ERR_REPLAY || e == ERR_EXPIRED || e == ERR_KEY_REPLACED) &&
	    history_find_submitted(r, params, result))
		return ERR_OK;
	/* The refusal of a retry does not cover the earlier attempt. */
	admin_error_set(&r->error, ERR_UNREACHABLE, NULL);
	snprintf(r->error.message, sizeof(r->error.message), "%s",
		 lost.message);
	snprintf(r->error.hint, sizeof(r->error.hint),
		 "the outcome of the transaction is unknown");
	return ERR_UNREACHABLE;
}
