/* The names of the validators and trustees that an alert concerns.
 *
 * The metrics have no label for them, so the node adds the names to its own
 * alerts. Call these functions only from the event loop. */
#ifndef BCAI_NODE_MONITOR_CONCERNED_H
#define BCAI_NODE_MONITOR_CONCERNED_H

#include "base/limits.h"
#include "governance/node_label.h"
#include "monitor/rules.h"

struct alert;
struct node;

/* Distinct keys, in the order of their addition. */
struct concerned {
	uint32_t count;
	struct public_key keys[LIMIT_VALIDATORS];
};

/* Ignores a key that is listed or does not fit. */
void concerned_add(struct concerned *list, const struct public_key *key);

/* Record the node that has made the counter of this rule grow. */
void concerned_note(struct node *n, enum rule_id id,
		    const struct public_key *key);
/* Drop those records when the alert is resolved. */
void concerned_forget(struct node *n, enum rule_id id);

/* The name in the genesis, else the account's name, else "". Alerts reach chat
 * services, so an account's name counts only if it cannot be markup. */
const char *concerned_name(const struct node *n, const struct public_key *key);

/* Append " Offline: NAME (KEY)." or the like, if the rule concerns others. */
void concerned_append(char sentence[RULE_SENTENCE_BYTES], const struct node *n,
		      enum rule_id id);
/* The sentence of a detector alert, with the validator if it is about one. */
const char *concerned_detector_text(char out[RULE_SENTENCE_BYTES],
				    const struct node *n,
				    const struct alert *a);

#endif
