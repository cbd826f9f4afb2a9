#include "node/notify/delivery_state.h"

#include "admin/json/json.h"
#include "base/clock.h"
#include "node/notify/message.h"

#include <string.h>

/* A block's time may be behind this machine's clock. */
#define SKEW_MS 10000u
/* For ranking, this many failed attempts of a rule's notice count as one failed
 * attempt of a detector's notice. */
#define RULE_TRIES 3u
/* A decision may have ended by the time the receiver is reachable, and its
 * notice would then not be queued again. */
#define DECISION_KEEP_MS (30 * MS_DAY)

static bool is_delivery_state(const json_t *stored)
{
	json_t *firing = json_object_get(stored, "firing");
	json_t *outbox = json_object_get(stored, "outbox"), *notice;
	bool good = json_is_object(firing) && json_is_array(outbox) &&
		    json_get_number(stored, "last_event") < UINT32_MAX;
	const char *key;
	size_t i;

	json_object_foreach (firing, key, notice)
		good = good && json_is_object(notice);
	json_array_foreach (outbox, i, notice)
		good = good && json_is_object(notice);
	return good;
}

void delivery_state_init(struct delivery_state *d, json_t *stored,
			 uint64_t now_ms)
{
	d->changed = !is_delivery_state(stored);
	d->all = d->changed ? json_object() : json_incref(stored);
	if (d->changed) {
		json_put(d->all, "began_ms", json_u64(now_ms));
		json_put(d->all, "firing", json_object());
		json_put(d->all, "outbox", json_array());
	}
	/* A start time in the future, left by a fast clock, would make every
	 * new detector alert look old. */
	if (json_get_number(d->all, "began_ms") > now_ms) {
		json_put(d->all, "began_ms", json_u64(now_ms));
		d->changed = true;
	}
	d->firing = json_object_get(d->all, "firing");
	d->outbox = json_object_get(d->all, "outbox");
}

void delivery_state_fini(struct delivery_state *d)
{
	json_decref(d->all);
}

static void post(struct delivery_state *d, json_t *notice, uint64_t now_ms)
{
	json_put(notice, "posted_ms", json_u64(now_ms));
	json_push(d->outbox, notice);
	d->changed = true;
}

static bool is_of_rule(const json_t *notice, const char *key)
{
	return !alert_message_is_event(notice) &&
	       strcmp(json_get_text(notice, "key"), key) == 0;
}

/* Returns the index of the rule's first notice, or the size of the outbox if
 * there is no such notice. */
static size_t find(const struct delivery_state *d, const char *key)
{
	const json_t *notice;
	size_t i;

	json_array_foreach (d->outbox, i, notice) {
		if (is_of_rule(notice, key))
			break;
	}
	return i;
}

static void withdraw(struct delivery_state *d, const char *key)
{
	while (json_array_remove(d->outbox, find(d, key)) == 0)
		d->changed = true;
}

/* Returns true if a repeat is due. A clock that was set back must not suppress
 * repeats. */
static bool is_due(const json_t *told, uint64_t repeat_ms, uint64_t now_ms)
{
	const uint64_t told_ms = json_get_number(told, "posted_ms");

	return repeat_ms > 0 &&
	       (now_ms >= told_ms + repeat_ms || told_ms > now_ms + repeat_ms);
}

void delivery_state_fire(struct delivery_state *d, json_t *notice,
			 uint64_t repeat_ms, uint64_t now_ms)
{
	const char *key = json_get_text(notice, "key");
	const json_t *told = json_object_get(d->firing, key);

	if (told && (!is_due(told, repeat_ms, now_ms) ||
		     find(d, key) < json_array_size(d->outbox))) {
		json_decref(notice);
		return;
	}
	if (told) {
		json_put(notice, "repeat", json_true());
		json_put(notice, "since_ms",
			 json_u64(json_get_number(told, "since_ms")));
	}
	withdraw(d, key);
	post(d, notice, now_ms);
	json_put(d->firing, key, json_deep_copy(notice));
}

void delivery_state_clear(struct delivery_state *d, const char *key,
			  uint64_t now_ms)
{
	json_t *notice = json_incref(json_object_get(d->firing, key));

	if (!notice)
		return;
	if (json_get_flag(notice, "repeat"))
		withdraw(d, key);
	json_object_del(d->firing, key);
	json_object_del(notice, "repeat");
	json_put(notice, "status", json_string(ALERT_MESSAGE_RESOLVED));
	json_put(notice, "until_ms", json_u64(now_ms));
	post(d, notice, now_ms);
}

void delivery_state_forget(struct delivery_state *d, const char *key)
{
	withdraw(d, key);
	if (json_object_del(d->firing, key) == 0)
		d->changed = true;
}

/* The state stores the time at which the quota is full again. */
uint32_t delivery_state_take_quota(struct delivery_state *d, const char *name,
				   uint64_t now_ms)
{
	const uint64_t capacity_ms = DELIVERY_STATE_QUOTA * MS_HOUR;
	uint64_t used_ms = clock_span_ms(now_ms, json_get_number(d->all, name));

	/* A clock that was set back must not suppress notices. */
	if (used_ms > capacity_ms + MS_HOUR)
		used_ms = 0;

	const uint32_t available =
		(uint32_t)(clock_span_ms(used_ms, capacity_ms) / MS_HOUR);

	if (available > 0) {
		json_put(d->all, name, json_u64(now_ms + used_ms + MS_HOUR));
		d->changed = true;
	}
	return available;
}

uint32_t delivery_state_next_event(const struct delivery_state *d)
{
	const json_t *notice;
	size_t i, events = 0;

	json_array_foreach (d->outbox, i, notice)
		events += alert_message_is_event(notice);
	return events < DELIVERY_STATE_EVENTS_MAX
		       ? (uint32_t)json_get_number(d->all, "last_event") + 1
		       : 0;
}

bool delivery_state_is_news(const struct delivery_state *d, uint64_t time_ms,
			    uint64_t now_ms)
{
	return clock_span_ms(time_ms, json_get_number(d->all, "began_ms")) <=
		       SKEW_MS &&
	       clock_span_ms(time_ms, now_ms) < DELIVERY_STATE_NEWS_MS;
}

void delivery_state_event(struct delivery_state *d, json_t *notice,
			  uint64_t now_ms)
{
	json_put(d->all, "last_event",
		 json_count(json_get_number(d->all, "last_event") + 1));
	d->changed = true;
	if (notice)
		post(d, notice, now_ms);
}

void delivery_state_set_event_time(struct delivery_state *d, uint64_t time_ms)
{
	json_put(d->all, "last_event_ms", json_u64(time_ms));
	d->changed = true;
}

void delivery_state_rewind(struct delivery_state *d, uint32_t count,
			   delivery_state_alert_time *time_of,
			   const void *context)
{
	const uint32_t last = (uint32_t)json_get_number(d->all, "last_event");
	const uint64_t last_ms = json_get_number(d->all, "last_event_ms");
	const uint32_t shared = last < count ? last : count;
	uint32_t old = shared;

	/* Older releases stored no time. */
	if (last_ms == 0) {
		if (last > 0 && last <= count)
			delivery_state_set_event_time(d,
						      time_of(context, last));
		return;
	}
	while (old > 0 && time_of(context, old) > last_ms)
		old--;
	if (old < shared) {
		json_put(d->all, "last_event", json_count(old));
		d->changed = true;
	}
}

static uint32_t tries_of(const json_t *notice)
{
	const uint64_t tries = json_get_number(notice, "tries");

	return tries < INT32_MAX ? (uint32_t)tries : INT32_MAX;
}

/* The notice with the lowest rank is sent first. */
static uint64_t rank(const json_t *notice)
{
	const uint64_t tries = tries_of(notice);
	const uint64_t round = alert_message_is_event(notice)
				       ? 2 * tries + 1
				       : 2 * (tries / RULE_TRIES);

	return round << 32 | tries;
}

json_t *delivery_state_next(const struct delivery_state *d)
{
	json_t *best = NULL, *notice;
	size_t i;

	json_array_foreach (d->outbox, i, notice) {
		if ((!best || rank(notice) < rank(best)) &&
		    (alert_message_is_event(notice) ||
		     find(d, json_get_text(notice, "key")) == i))
			best = notice;
	}
	return best;
}

bool delivery_state_was_tried(const json_t *notice)
{
	return tries_of(notice) > 0;
}

void delivery_state_delivered(struct delivery_state *d, const json_t *notice)
{
	for (size_t i = json_array_size(d->outbox); i-- > 0;) {
		json_t *other = json_array_get(d->outbox, i);

		if (other == notice) {
			json_array_remove(d->outbox, i);
			d->changed = true;
		} else if (!alert_message_is_event(other) &&
			   delivery_state_was_tried(other)) {
			/* The receiver works, so give rule notices priority
			 * again. Otherwise new detector alerts could starve
			 * them. */
			json_put(other, "tries", json_count(1));
		}
	}
}

void delivery_state_failed(json_t *notice)
{
	json_put(notice, "tries", json_count(tries_of(notice) + 1));
}

uint32_t delivery_state_expire(struct delivery_state *d, uint64_t now_ms)
{
	uint32_t count = 0;

	for (size_t i = json_array_size(d->outbox); i-- > 0;) {
		const json_t *notice = json_array_get(d->outbox, i);
		const char *key = json_get_text(notice, "key");

		if (clock_span_ms(json_get_number(notice, "posted_ms"),
				  now_ms) <
		    (json_get_flag(notice, "of_decision")
			     ? DECISION_KEEP_MS
			     : DELIVERY_STATE_NEWS_MS))
			continue;
		/* An alert that is still firing will be queued again. */
		if (!alert_message_is_event(notice))
			json_object_del(d->firing, key);
		json_array_remove(d->outbox, i);
		d->changed = true;
		count++;
	}
	return count;
}
