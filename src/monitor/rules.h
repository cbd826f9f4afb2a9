/* Alert rules over the metrics in table.h.
 *
 * The rules are defined in rules.c. The node's operational alerts, the
 * Prometheus rules and the runbook are all derived from them. A released alert
 * name never changes its meaning. */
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
	RULE_DUPLICATE_KEY,
	RULE_NODE_ISOLATED,
	RULE_NODE_CUT_OFF,
	RULE_NODE_BEHIND,
	RULE_SIGNING_REFUSED,
	RULE_NOT_SIGNING,
	RULE_UPGRADE_NEEDED,
	RULE_CLOCK_OFF,
	RULE_DISK_ALMOST_FULL,
	RULE_DISK_FILLING,
	RULE_DISK_SLOW,
	RULE_SNAPSHOT_LARGE,
	RULE_BACKUP_OLD,
	RULE_CERTIFICATE_EXPIRING,
	RULE_EXECUTION_STUCK,
	RULE_ELECTION_DOUBTFUL,
	RULE_CONTROL_PROPOSED,
	RULE_CONTROL_PASSED,
	RULE_TRUSTEE_SEED_MISSING,
	RULE_TRUSTEE_OVERDUE,
	RULE_TRUSTEE_BARRED,
	RULE_NO_SPARE_TRUSTEE,
	RULE_TOKEN_OUTAGE,
	RULE_POWER_DISPUTED,
	RULE_CHAIN_UNREACHABLE,
	RULE_CHAIN_UNUSABLE,
	RULE_CHAIN_ENDPOINT_STALE,
	RULE_PAYER_POOR,
	RULE_HARDWARE_KEY_FAILING,
	RULE_CHAIN_ALARM,
	RULE_CHAIN_KEYS_STOLEN,
	RULE_ANCHOR_CONTRADICTED,
	RULE_ANCHOR_OVERDUE,
	RULE_GATEWAY_FROZEN,
	RULE_EXECUTION_DELAYED,
	RULE_EXECUTION_FAILING,
	RULE_DECISION_NOT_EXECUTED,
	RULE_DEPOSITS_UNSAFE,
	RULE_MEMBERS_ADMITTED,
	RULE_DETECTOR_ALERT,
	RULE_HARDWARE_KEY_SLOW,
	RULE_HALTS_REPEATED,
	RULE_CHECK_FAILING,
	RULE_NODE_GONE,
	RULE_OBSERVER_GONE,
	RULE_WATCHDOG,
	RULE_COUNT
};

/* The node sends these for each decision of the rules ExecutionDelayed and
 * ExecutionFailing. Prometheus has no such alerts. */
#define ALERT_DECISION_DELAYED "DecisionDelayed"
#define ALERT_DECISION_FAILING "DecisionFailing"

/* In ascending order. */
enum severity {
	SEVERITY_NONE,	   /* always firing: the watchdog */
	SEVERITY_INFO,	   /* informational */
	SEVERITY_WARNING,  /* handle by the next working day */
	SEVERITY_CRITICAL, /* page an operator */
};

enum rule_test {
	TEST_NEVER,
	TEST_ABOVE,
	TEST_BELOW,
	TEST_WAITED, /* like TEST_ABOVE, for a metric that is a wait time */
	TEST_GREW,   /* a counter rose in the last `threshold` seconds */
	/* Only Prometheus can evaluate these two tests. */
	TEST_GONE, /* the scrape fails, or TEST_WAITED is true */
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
	/* The alert concerns the whole network and may be shown publicly. */
	bool is_public;
	/* The condition is never true on an observer. */
	bool needs_validator;

	/* Evaluated for each label value of the metric other than `except`. */
	struct comparison when;
	const char *except;
	/* Suppresses the rule while true. Its metric must have no label. With
	 * TEST_GONE, it distinguishes observers from other nodes by the last
	 * scraped value. */
	struct comparison unless;
	/* This rule does not start firing while the condition of `yields_to` is
	 * true. If it is already firing it continues, so that a more severe
	 * failure does not look like a recovery. */
	const struct rule *yields_to;
	uint32_t for_s;

	/* One sentence. {value} and {label} are replaced by the value and the
	 * label value of the series. */
	const char *summary;
	/* Runbook entries: impact, first check, remedy and escalation.
	 * `command` is one command line; the others are Markdown. */
	const char *voters;
	const char *command;
	const char *then;
	const char *wake;
};

const struct rule *rule_get(enum rule_id id);
/* Returns true if a node can evaluate the rule without Prometheus. */
bool rule_is_local(const struct rule *rule);
/* Returns true for the names ControlProposed and ControlPassed. */
bool rule_is_about_control(const char *name);
/* "none", "info", "warning", "critical". */
const char *severity_name(enum severity severity);

/* The installed path of the runbook, and a rule's anchor within it. */
#define RUNBOOK_PATH	  "/usr/share/doc/bcai-gov/runbook.md"
#define RULE_ANCHOR_BYTES 32
const char *rule_anchor(char out[RULE_ANCHOR_BYTES], const struct rule *rule);

/* In a drill, no rule waits longer than `drill_s`, and an increase of a counter
 * is remembered for three times as long. HealthCheckFailing also waits three
 * times as long, because the specific rules must come first. 0 means no
 * drill. */
#define DRILL_S_MAX 3600u
uint32_t rule_for_s(const struct rule *rule, uint32_t drill_s);
double comparison_threshold(const struct comparison *c, uint32_t drill_s);

#define RULE_SENTENCE_BYTES 512
/* Return the rule's summary with {value} and {label} substituted. */
const char *rule_fill(char out[RULE_SENTENCE_BYTES], const struct rule *rule,
		      const char *value, const char *label);
/* Like rule_fill(), but formats `value` in the metric's unit. `label` may be
 * NULL. */
const char *rule_sentence(char out[RULE_SENTENCE_BYTES],
			  const struct rule *rule, double value,
			  const char *label);

#define AMOUNT_BYTES 48
/* Format a value in its unit, for example "2 min 5 s", "512 MiB" or "3". */
const char *amount_text(char out[AMOUNT_BYTES], enum metric_unit unit,
			double value);

#endif
