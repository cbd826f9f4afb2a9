/* Delivery state of one receiver: the alerts announced to it and the notices
 * that are waiting.
 *
 * The state is a single JSON object that is stored as it is. Times are
 * wall-clock times because the state outlives the process. This module does no
 * I/O and reads no clock. */
#ifndef BCAI_NODE_NOTIFY_DELIVERY_STATE_H
#define BCAI_NODE_NOTIFY_DELIVERY_STATE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

/* Alerts older than this are not delivered. */
#define DELIVERY_STATE_NEWS_MS (UINT64_C(24) * 3600 * 1000)
/* Maximum number of queued detector alerts. The rest wait in the ledger. */
#define DELIVERY_STATE_EVENTS_MAX 16u
/* A quota allows this many notices at once, and then one an hour. */
#define DELIVERY_STATE_QUOTA 8u

struct delivery_state {
	json_t *all;
	json_t *firing; /* last notice of each firing alert, by key */
	json_t *outbox; /* notices, oldest first; at most two per rule */
	bool changed;	/* reset by the code that stores the state */
};

/* Resume from `stored`, or start empty if it is NULL or invalid. */
void delivery_state_init(struct delivery_state *d, json_t *stored,
			 uint64_t now_ms);
void delivery_state_fini(struct delivery_state *d);

/* Record that a rule is firing. Queues a notice the first time, and again every
 * `repeat_ms` unless that is 0. Steals `notice`. */
void delivery_state_fire(struct delivery_state *d, json_t *notice,
			 uint64_t repeat_ms, uint64_t now_ms);
/* Record that a rule is not firing. Queues a resolution if it was firing. */
void delivery_state_clear(struct delivery_state *d, const char *key,
			  uint64_t now_ms);
/* Drop all notices of a rule without sending a resolution. */
void delivery_state_forget(struct delivery_state *d, const char *key);

/* Take one notice from the quota of this name, which must start with "quota/".
 * Returns the number that was available before, so 0 if none was taken. */
uint32_t delivery_state_take_quota(struct delivery_state *d, const char *name,
				   uint64_t now_ms);

/* Returns the number of the next detector alert to examine, or 0 if the queue
 * is full. */
uint32_t delivery_state_next_event(const struct delivery_state *d);
/* Returns true if an alert raised at `time_ms` is recent enough to deliver. */
bool delivery_state_is_news(const struct delivery_state *d, uint64_t time_ms,
			    uint64_t now_ms);
/* Advance to the next detector alert, and queue `notice` unless it is NULL.
 * Steals `notice`. */
void delivery_state_event(struct delivery_state *d, json_t *notice,
			  uint64_t now_ms);

/* Returns the time of the detector alert with this number. */
typedef uint64_t delivery_state_alert_time(const void *context,
					   uint32_t number);
/* Align the position with a ledger that has `count` detector alerts. After a
 * rollback, new alerts reuse numbers. They are later than the last alert that
 * was examined, unlike those that a node replays while it syncs. Call it before
 * each round of delivery_state_event(). */
void delivery_state_rewind(struct delivery_state *d, uint32_t count,
			   delivery_state_alert_time *time_of,
			   const void *context);
/* Record the time of the alert that was examined last. */
void delivery_state_set_event_time(struct delivery_state *d, uint64_t time_ms);

/* Returns the next notice to deliver (borrowed), or NULL. The notice with the
 * fewest failed attempts goes first, but a resolution never precedes its alert.
 * A detector's notice overtakes a rule's notice only if the rule's notice has
 * failed repeatedly since the last delivery. */
json_t *delivery_state_next(const struct delivery_state *d);
bool delivery_state_was_tried(const json_t *notice);
void delivery_state_delivered(struct delivery_state *d, const json_t *notice);
void delivery_state_failed(json_t *notice);
/* Drop the notices that have waited for too long, and return
 * their number. */
uint32_t delivery_state_expire(struct delivery_state *d, uint64_t now_ms);

#endif
