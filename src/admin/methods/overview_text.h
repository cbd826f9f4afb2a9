/* Input data and summary lines of node.overview. The node composes the text so
 * that all dashboards display the same wording. */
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
	bool is_firing; /* false: the alert is still pending */
	uint64_t since_ms;
	char sentence[RULE_SENTENCE_BYTES];
};

struct admin_overview {
	struct readings readings;
	/* One letter per block, oldest first: signed, proposed or missed. */
	char strip[OVERVIEW_STRIP_BLOCKS + 1];
	struct overview_seat seats[LIMIT_VALIDATORS];
	struct overview_alert alerts[OVERVIEW_ALERTS_MAX]; /* by severity */
	size_t seat_count, alert_count;
};

struct overview_line {
	const char *topic, *question;
	const char *level; /* "good", "warning", "critical" or "plain" */
	char answer[24];
	char detail[2 * ERR_TEXT_BYTES];
};

/* Remove the information that public callers must not see from `o` and `st`. */
void overview_make_public(struct admin_overview *o, struct admin_status *st);

void overview_lines(struct overview_line out[OVERVIEW_LINES],
		    const struct admin_overview *o,
		    const struct admin_status *st, bool is_public);

#endif
