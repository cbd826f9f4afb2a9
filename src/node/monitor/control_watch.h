/* The list of proposals that change the control of the network, for the alerts
 * ControlProposed and ControlPassed, the log, `status`, `health` and
 * `validator status`.
 *
 * Each proposal is classified while the ledger has its actions, also during a
 * catch-up, so a proposal that passed while the node was off is reported too.
 * Call these functions only from the event loop. */
#ifndef BCAI_NODE_MONITOR_CONTROL_WATCH_H
#define BCAI_NODE_MONITOR_CONTROL_WATCH_H

#include "governance/authority/control.h"
#include "monitor/readings.h"
#include "monitor/rules.h"

struct admin_control_proposal;
struct ledger_update;
struct node;

enum control_stage { CONTROL_SUBMITTED, CONTROL_OPENED, CONTROL_PASSED };

struct control_proposal {
	uint32_t number;
	struct control_change change;
	uint64_t height; /* at which it was listed */
	bool is_new;	 /* submitted while in sync, and not yet reported */

	/* As of the last control_watch_on_second(). */
	enum control_kind kind;
	enum control_stage stage;
	uint32_t support;  /* its turnout, or UINT32_MAX if it would pass */
	uint64_t ended_ms; /* monotonic; when it was first seen ended, or 0 */
	bool is_logged;	   /* with this kind and stage */
};

void control_watch_open(struct node *n);
void control_watch_close(struct node *n);
void control_watch_on_applied(struct node *n, const struct ledger_update *up);
/* Update and sort the list, and log the changes. */
void control_watch_on_second(struct node *n);
void control_watch_read(const struct node *n, struct readings *out);

/* Lend the list, by kind and then the most urgent first. Returns false until
 * the node has caught up, because its ledger may be outdated. */
bool control_watch_list(const struct node *n,
			const struct control_proposal **list, size_t *count);
enum rule_id control_proposal_rule(const struct control_proposal *x);
/* Sentences about its effect and its next deadline, without users' text. */
const char *control_proposal_text(char out[RULE_SENTENCE_BYTES],
				  const struct node *n,
				  const struct control_proposal *x);
/* Replace the sentence of a rule's series by that of its most urgent proposal.
 * Does nothing for other rules. */
void control_watch_describe(char out[RULE_SENTENCE_BYTES], const struct node *n,
			    enum rule_id id, size_t series);
/* The admin backend's `control_proposals` call. */
size_t control_watch_rows(void *node, struct admin_control_proposal *out,
			  size_t max, size_t *total);

#endif
