/* What a node tells of itself for node.overview, and the five lines that are
 * made of it. The words are made here so that every viewer says the same. */
#ifndef BCAI_ADMIN_METHODS_OVERVIEW_TEXT_H
#define BCAI_ADMIN_METHODS_OVERVIEW_TEXT_H

#include "admin/admin.h"
#include "base/limits.h"
#include "monitor/evaluator.h"

#define OVERVIEW_STRIP_BLOCKS 100u
#define OVERVIEW_ALERTS_MAX   64u
#define OVERVIEW_LINES	      5u

struct overview_seat {
	struct public_key node_id;
	const char *presence; /* "online", "silent", "unlinked", "unknown" */
};

struct overview_alert {
	const struct rule *rule;
	bool is_firing; /* else its condition has not held long enough */
	uint64_t since_ms;
	char sentence[RULE_SENTENCE_BYTES];
};

struct admin_overview {
	struct readings readings;
	/* A letter a block, the oldest first: signed, proposed, missed. */
	char strip[OVERVIEW_STRIP_BLOCKS + 1];
	struct overview_seat seats[LIMIT_VALIDATORS];
	struct overview_alert alerts[OVERVIEW_ALERTS_MAX]; /* gravest first */
	size_t seat_count, alert_count;
};

struct overview_line {
	const char *topic, *question;
	const char *level; /* "good", "warning", "critical" or "plain" */
	char answer[24];
	char detail[2 * ERR_TEXT_BYTES];
};

/* Leave out of both what the public is not told. */
void overview_make_public(struct admin_overview *o, struct admin_status *st);

void overview_lines(struct overview_line out[OVERVIEW_LINES],
		    const struct admin_overview *o,
		    const struct admin_status *st, bool is_public);

#endif
