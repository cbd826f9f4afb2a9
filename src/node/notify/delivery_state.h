/* What one receiver was told, and what it has yet to be told.
 *
 * No I/O and no clock; times are of the wall, since a diary outlives the
 * process. It is one JSON object, and is stored as it is. */
#ifndef BCAI_NODE_NOTIFY_DELIVERY_STATE_H
#define BCAI_NODE_NOTIFY_DELIVERY_STATE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

/* What is older is history, and nobody is woken for it. */
#define DELIVERY_STATE_NEWS_MS (UINT64_C(24) * 3600 * 1000)
/* More of the detectors' alerts wait in the ledger. */
#define DELIVERY_STATE_EVENTS_MAX 16u

struct delivery_state {
	json_t *all;
	json_t *firing; /* by a rule's key, its last notice */
	json_t *outbox; /* notices, oldest first; at most two of a rule */
	bool changed;	/* for whoever stores it to reset */
};

/* Goes on with `stored`, unless that is NULL or no diary. */
void delivery_state_init(struct delivery_state *d, json_t *stored,
			 uint64_t now_ms);
void delivery_state_fini(struct delivery_state *d);

/* A rule fires: told at first, and again every `repeat_ms` unless that is 0.
 * Steals the notice. */
void delivery_state_fire(struct delivery_state *d, json_t *notice,
			 uint64_t repeat_ms, uint64_t now_ms);
/* It does not: an all-clear, if it did. */
void delivery_state_clear(struct delivery_state *d, const char *key,
			  uint64_t now_ms);
/* Nothing more of this rule, not even an all-clear. */
void delivery_state_forget(struct delivery_state *d, const char *key);

/* The number of the detectors' alert to look at next; 0 when there is no room.
 */
uint32_t delivery_state_next_event(const struct delivery_state *d);
/* Whether what happened then is worth telling. */
bool delivery_state_is_news(const struct delivery_state *d, uint64_t time_ms,
			    uint64_t now_ms);
/* Done with that number. Steals the notice, which may be NULL. */
void delivery_state_event(struct delivery_state *d, json_t *notice,
			  uint64_t now_ms);

/* What to deliver now, lent, or NULL: what has failed least, and an all-clear
 * never before its alert. An event passes a rule only when that has failed
 * again and again since the last delivery. */
json_t *delivery_state_next(const struct delivery_state *d);
bool delivery_state_was_tried(const json_t *notice);
void delivery_state_delivered(struct delivery_state *d, const json_t *notice);
void delivery_state_failed(json_t *notice);
/* Gives up what has waited for DELIVERY_STATE_NEWS_MS; how many. */
uint32_t delivery_state_expire(struct delivery_state *d, uint64_t now_ms);

#endif
