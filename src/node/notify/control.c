#include "node/notify/control.h"

#include "admin/json/json.h"
#include "base/network_time.h"
#include "node/commit/commit.h"
#include "node/monitor/control_watch.h"
#include "node/notify/message.h"
#include "node/state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define KEY_BYTES 80U

/* A proposal is announced again when voting opens, and when another decision
 * makes it more serious. It is not repeated, because a vote can last weeks. */
static bool is_news(const json_t *sent, const struct control_proposal *x)
{
	return !sent || json_get_number(sent, "stage") < x->stage ||
	       json_get_number(sent, "kind") > x->kind;
}

static json_t *notice_of(struct node *n, const struct control_proposal *x,
			 const char *key, bool exhausts_quota)
{
	const struct rule *rule = rule_get(control_proposal_rule(x));
	char text[RULE_SENTENCE_BYTES];
	json_t *summary = json_format(
		"%s To review it, run: bcai-gov proposal show %" PRIu32 "%s",
		control_proposal_text(text, n, x), x->number,
		exhausts_quota ? " | Further notifications of this kind are "
				 "limited to one an hour; bcai-gov validator "
				 "status lists the proposals"
			       : "");
	json_t *o = alert_message_of_rule(rule, rule->name,
					  json_string_value(summary),
					  network_time_ms());

	json_decref(summary);
	json_put(o, "key", json_string(key));
	json_put(o, "labels",
		 json_pack("{so}", "proposal", json_u64(x->number)));
	json_put(o, "stage", json_count(x->stage));
	json_put(o, "kind", json_count(x->kind));
	json_put(o, "of_decision", json_true());
	admin_put_title(n->admin, o, x->number);
	return o;
}

static void announce(struct node *n, const struct control_proposal *x,
		     const char *key, struct delivery_state *delivery)
{
	const uint64_t now_ms = network_time_ms();
	char quota[KEY_BYTES];

	/* The proposal's title is read from the store. */
	if (!is_news(json_object_get(delivery->firing, key), x) ||
	    x->height > commit_durable_height(n))
		return;
	snprintf(quota, sizeof(quota), "quota/%s/%s",
		 rule_get(control_proposal_rule(x))->name,
		 metric_label_value(LABEL_CONTROL, x->kind));

	const uint32_t available =
		delivery_state_take_quota(delivery, quota, now_ms);

	if (available == 0)
		return;
	delivery_state_forget(delivery, key);
	delivery_state_fire(delivery, notice_of(n, x, key, available == 1), 0,
			    now_ms);
}

static const char *outcome_of(const struct node *n, const json_t *notice)
{
	const struct proposal *p = governance_proposal(
		ledger_governance(n->ledger),
		(uint32_t)json_get_number(json_object_get(notice, "labels"),
					  "proposal"));

	/* A rollback can undo a proposal, or its result. */
	if (!p)
		return "";
	if (p->state == STATE_EXECUTED)
		return "It was executed.";
	if (p->state == STATE_PASSED || p->state == STATE_QUEUED)
		return "It has passed.";
	if (p->state == STATE_REJECTED)
		return "It was rejected.";
	if (p->reason == REASON_VETOED)
		return "It was vetoed.";
	return p->ended_ms > 0 ? "It has ended without effect." : "";
}

void control_notices_enter(struct node *n, enum rule_id id,
			   struct delivery_state *delivery)
{
	const char *name = rule_get(id)->name;
	const struct control_proposal *list = NULL;
	size_t count = 0;

	if (!control_watch_list(n, &list, &count))
		return;

	json_t *unlisted = json_copy(delivery->firing);
	json_t *notice = NULL;
	const char *old_key = NULL;

	for (size_t i = 0; i < count; i++) {
		char key[KEY_BYTES];

		if (control_proposal_rule(&list[i]) != id)
			continue;
		snprintf(key, sizeof(key), "%s/%" PRIu32, name, list[i].number);
		json_object_del(unlisted, key);
		announce(n, &list[i], key, delivery);
	}
	json_object_foreach (unlisted, old_key, notice) {
		if (strcmp(json_get_text(notice, "name"), name) != 0)
			continue;
		json_put(notice, "outcome", json_string(outcome_of(n, notice)));
		delivery_state_clear(delivery, old_key, network_time_ms());
	}
	json_decref(unlisted);
}
