/* Alert notifications, in their stored form and in the form sent to receivers.
 *
 * The stored form, a notice, is a JSON object with name, severity, summary,
 * status (firing or resolved) and since_ms, and optionally runbook, labels,
 * until_ms and repeat. A rule's notice also has `key`, and a detector's notice
 * has `evidence`. A decision's notice has `key` and `of_decision`, can have
 * the untrusted texts `title` and `cause`, and has `outcome` once resolved. A
 * notice about a change of control is a decision's, with `stage` and `kind`. */
#ifndef BCAI_NODE_NOTIFY_MESSAGE_H
#define BCAI_NODE_NOTIFY_MESSAGE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#define ALERT_MESSAGE_FIRING   "firing"
#define ALERT_MESSAGE_RESOLVED "resolved"

struct rule;

struct alert_origin {
	char node[64];	     /* the label `instance` */
	const char *network; /* borrowed */
	char sender[128];    /* the node's name for people */
};

json_t *alert_message_new(const char *name, const char *severity,
			  const char *summary, uint64_t since_ms);
/* A notice with the severity and the runbook entry of a rule. */
json_t *alert_message_of_rule(const struct rule *rule, const char *name,
			      const char *summary, uint64_t since_ms);
bool alert_message_is_event(const json_t *notice);

/* Build the JSON message for a command's standard input or a webhook's body
 * (doc/operations/notifications.md). Text written by voters is verbatim in
 * `evidence` and sanitised everywhere else. */
json_t *alert_message_body(const json_t *notice,
			   const struct alert_origin *from);

/* Build a command's environment: BCAI_ALERT_* from `message`, and the variables
 * of `own` that locate programs and set proxies and the locale. */
char **alert_message_environment(const json_t *message, char *const *own);
void alert_message_environment_free(char **environment);

#endif
