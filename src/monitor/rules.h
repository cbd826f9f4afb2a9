/* The alert rules: the second half of the table in table.h. The rows stand in
 * rules.c. They make the node's own alerts, the rules for Prometheus and the
 * runbook. A name that was released keeps its meaning. */
#ifndef BCAI_MONITOR_RULES_H
#define BCAI_MONITOR_RULES_H

#include "monitor/table.h"

#include <stdbool.h>
#include <stdint.h>

enum rule_id {
	RULE_NETWORK_HALTED,
	RULE_QUORUM_AT_RISK,
	RULE_VALIDATOR_DOWN,
	RULE_FINALITY_SLOW,
	RULE_DOUBLE_SIGN,
	RULE_STATE_DIFFERS,
	RULE_NODE_ISOLATED,
	RULE_NODE_BEHIND,
	RULE_SIGNING_REFUSED,
	RULE_NOT_SIGNING,
	RULE_UPGRADE_NEEDED,
	RULE_CLOCK_OFF,
	RULE_DISK_ALMOST_FULL,
	RULE_DISK_FILLING,
	RULE_DISK_SLOW,
	RULE_BACKUP_OLD,
	RULE_CERTIFICATE_EXPIRING,
	RULE_EXECUTION_STUCK,
	RULE_CHAIN_UNREACHABLE,
	RULE_CHAIN_UNUSABLE,
	RULE_PAYER_POOR,
	RULE_CHAIN_ALARM,
	RULE_DETECTOR_ALERT,
	RULE_NODE_GONE,
	RULE_OBSERVER_GONE,
	RULE_WATCHDOG,
	RULE_COUNT
};

/* In ascending order. */
enum severity {
	SEVERITY_NONE,	   /* always there: the watchdog */
	SEVERITY_INFO,	   /* news */
	SEVERITY_WARNING,  /* for the next working day */
	SEVERITY_CRITICAL, /* wakes somebody */
};

enum rule_test {
	TEST_NEVER,
	TEST_ABOVE,
	TEST_BELOW,
	TEST_WAITED, /* above; the metric is a time that something has waited */
	TEST_GREW,   /* a counter, within the last `threshold` seconds */
	/* These two only Prometheus can see. */
	TEST_GONE, /* no scrape, or as TEST_WAITED */
	TEST_ALWAYS,
};

struct comparison {
	enum metric metric;
	enum rule_test test;
	double threshold;
};

struct rule {
	const char *name; /* "NetworkHalted" */
	enum severity severity;
	/* It concerns the whole network, and anybody may be shown it. */
	bool is_public;

	/* Judged for each value of the metric's label, but for `except`. */
	struct comparison when;
	const char *except;
	/* Of a metric without a label: while it holds, the rule does not. With
	 * TEST_GONE it tells observers from others, by what was last seen. */
	struct comparison unless;
	/* While that rule's condition holds this one does not begin to fire.
	 * Once it fires it goes on: worse trouble is no all-clear. */
	const struct rule *yields_to;
	uint32_t for_s;

	/* One sentence; {value} and {label} stand for those of the series. */
	const char *summary;
	/* The runbook. `command` is one line; the others are Markdown. */
	const char *voters;
	const char *command;
	const char *then;
	const char *wake;
};

const struct rule *rule_get(enum rule_id id);
/* Can a node see it itself? */
bool rule_is_local(const struct rule *rule);
/* "none", "info", "warning", "critical". */
const char *severity_name(enum severity severity);

/* Where `make install` puts the runbook, and a rule's anchor in it. */
#define RUNBOOK_PATH	  "/usr/share/doc/bcai-gov/runbook.md"
#define RULE_ANCHOR_BYTES 32
const char *rule_anchor(char out[RULE_ANCHOR_BYTES], const struct rule *rule);

/* In a drill no rule waits longer than `drill_s`, and a counter's growth is
 * remembered for three times that; 0 is no drill. */
#define DRILL_S_MAX 3600u
uint32_t rule_for_s(const struct rule *rule, uint32_t drill_s);
double comparison_threshold(const struct comparison *c, uint32_t drill_s);

#define RULE_SENTENCE_BYTES 256
/* The summary with these words in the place of {value} and {label}. */
const char *rule_fill(char out[RULE_SENTENCE_BYTES], const struct rule *rule,
		      const char *value, const char *label);
/* The same of a series, with the value in its unit; `label` may be NULL. */
const char *rule_sentence(char out[RULE_SENTENCE_BYTES],
			  const struct rule *rule, double value,
			  const char *label);

#define AMOUNT_BYTES 48
/* "2 min 5 s", "512 MiB", "3". */
const char *amount_text(char out[AMOUNT_BYTES], enum metric_unit unit,
			double value);

#endif
