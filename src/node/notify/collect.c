#include "node/notify/collect.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/network_time.h"
#include "base/span.h"
#include "config/alert_check.h"
#include "governance/detectors/detect.h"
#include "node/commit/commit.h"
#include "node/monitor/alerts.h"
#include "node/monitor/concerned.h"
#include "node/monitor/monitor.h"
#include "node/notify/control.h"
#include "node/notify/decisions.h"
#include "node/notify/message.h"
#include "node/notify/stale_alerts.h"
#include "node/state.h"

#include <stdlib.h>
#include <string.h>

#define KEY_BYTES (RULE_ANCHOR_BYTES + READING_TEXT_BYTES)
/* Maximum number of detector alerts to examine in one call. */
#define LOOKS_MAX 2000u

struct collector {
	struct node *n;
	uint64_t began_ms; /* monotonic */
	uint64_t repeat_ms;
	json_t *seen; /* keys of the alerts that fired since the start */
	struct decision_notices decisions;
	size_t count;
	struct node_alert rows[ALERTS_MAX];
};

struct collector *collector_new(struct node *n)
{
	struct collector *news = mem_alloc(sizeof(*news));

	news->n = n;
	news->began_ms = clock_mono_ms();
	news->seen = json_object();
	if (!span_parse(&news->repeat_ms, n->config->alerts.repeat))
		news->repeat_ms = 0;
	return news;
}

void collector_free(struct collector **news)
{
	json_decref((*news)->seen);
	decision_notices_fini(&(*news)->decisions);
	free(*news);
	*news = NULL;
}

static bool is_wanted(const struct collector *news, const struct rule *rule)
{
	const struct alert_settings *s = &news->n->config->alerts;

	for (enum severity below = SEVERITY_NONE; below <= rule->severity;
	     below++) {
		if (strcmp(s->severity, severity_name(below)) == 0)
			return !alert_settings_omit(s, rule->name);
	}
	return false;
}

/* --- Rules --- */

static const char *key_of(char out[KEY_BYTES], const struct node_alert *a)
{
	snprintf(out, KEY_BYTES, "%s/%s", a->rule->name, a->label);
	return out;
}

/* DetectorAlert and the rules about control are left out because each detector
 * alert and each proposal is sent individually. */
static bool is_told(const struct collector *news, const struct node_alert *a)
{
	return a->state == RULE_FIRING && a->id != RULE_DETECTOR_ALERT &&
	       !rule_is_about_control(a->rule->name) &&
	       is_wanted(news, a->rule);
}

void collector_look(struct collector *news)
{
	char key[KEY_BYTES];

	decision_notices_update(&news->decisions, news->n);
	news->count = alerts_list(news->n, news->rows, ALERTS_MAX);
	for (size_t i = 0; i < news->count; i++) {
		if (is_told(news, &news->rows[i]))
			json_put(news->seen, key_of(key, &news->rows[i]),
				 json_true());
	}
}

static json_t *firing_notice(const struct node_alert *a)
{
	json_t *o = alert_message_of_rule(a->rule, a->rule->name, a->sentence,
					  a->since_ms);
	char key[KEY_BYTES];

	json_put(o, "key", json_cstring(key_of(key, a)));
	if (a->label[0])
		json_put(o, "labels",
			 json_pack("{so}",
				   metric_label_name(
					   metric_info(a->rule->when.metric)
						   ->label),
				   json_cstring(a->label)));
	return o;
}

static const struct rule *rule_named(const char *name)
{
	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		if (strcmp(rule_get(id)->name, name) == 0)
			return rule_get(id);
	}
	return NULL;
}

/* Returns true if the alert with this key is pending or firing. */
static bool holds(const struct collector *news, const struct rule *rule,
		  const char *key)
{
	char other[KEY_BYTES];

	for (size_t i = 0; i < news->count; i++) {
		const struct node_alert *a = &news->rows[i];

		if (a->rule == rule && a->state != RULE_OK &&
		    strcmp(key, key_of(other, a)) == 0)
			return true;
	}
	return false;
}

static bool may_still_hold(const struct collector *news,
			   const struct rule *rule, const char *key,
			   const json_t *told)
{
	const char *slash = strchr(key, '/');
	const struct stale_alerts doubt = {
		.up_s = (clock_mono_ms() - news->began_ms) / 1000,
		.drill_s = (uint32_t)news->n->config->alert_drill_s,
		.is_syncing = news->n->sync.syncing,
		.readings = monitor_latest(news->n),
		.rows = news->rows,
		.count = news->count,
	};
	const uint64_t age_ms = clock_span_ms(json_get_number(told, "since_ms"),
					      network_time_ms());

	return stale_alerts_remains(&doubt, rule, slash ? slash + 1 : "",
				    age_ms / 1000);
}

/* DecisionNotExecuted fires for an hour, and must not hide a further failure.
 * Its sentence begins with the latest proposal's number. */
static void forget_if_outdated(struct delivery_state *delivery,
			       const struct node_alert *a)
{
	char key[KEY_BYTES];
	const json_t *told = json_object_get(delivery->firing, key_of(key, a));

	if (a->id == RULE_DECISION_NOT_EXECUTED && told &&
	    strncmp(json_get_text(told, "summary"), a->sentence,
		    strcspn(a->sentence, ",")) != 0)
		delivery_state_forget(delivery, key);
}

static void enter_rules(const struct collector *news,
			struct delivery_state *delivery)
{
	const uint64_t now_ms = network_time_ms();
	json_t *before = json_copy(delivery->firing), *told;
	const char *key;

	for (size_t i = 0; i < news->count; i++) {
		if (!is_told(news, &news->rows[i]))
			continue;
		forget_if_outdated(delivery, &news->rows[i]);
		delivery_state_fire(delivery, firing_notice(&news->rows[i]),
				    news->repeat_ms, now_ms);
	}
	json_object_foreach (before, key, told) {
		const struct rule *rule =
			rule_named(json_get_text(told, "name"));

		if (decision_notice_rule(json_get_text(told, "name")))
			continue;
		if (!rule || !is_wanted(news, rule))
			delivery_state_forget(delivery, key);
		else if (!rule_is_about_control(rule->name) &&
			 !holds(news, rule, key) &&
			 (json_object_get(news->seen, key) ||
			  !may_still_hold(news, rule, key, told)))
			delivery_state_clear(delivery, key, now_ms);
	}
	json_decref(before);
}

/* --- Decisions --- */

static bool is_decision_wanted(const struct collector *news,
			       const json_t *notice)
{
	const char *name = json_get_text(notice, "name");

	return is_wanted(news, decision_notice_rule(name)) &&
	       !alert_settings_omit(&news->n->config->alerts, name);
}

static void enter_decisions(const struct collector *news,
			    struct delivery_state *delivery)
{
	const uint64_t now_ms = network_time_ms();
	json_t *current = news->decisions.current;
	json_t *before = json_copy(delivery->firing), *notice;
	const char *key;

	json_object_foreach (current, key, notice) {
		if (json_is_object(notice) && is_decision_wanted(news, notice))
			delivery_state_fire(delivery, json_deep_copy(notice),
					    news->repeat_ms, now_ms);
	}
	json_object_foreach (before, key, notice) {
		if (!decision_notice_rule(json_get_text(notice, "name")))
			continue;
		if (!is_decision_wanted(news, notice)) {
			delivery_state_forget(delivery, key);
		} else if (current && !json_object_get(current, key)) {
			json_put(notice, "outcome",
				 json_string(decision_notice_outcome(news->n,
								     notice)));
			delivery_state_clear(delivery, key, now_ms);
		}
	}
	json_decref(before);
}

/* --- Detectors --- */

/* Returns NULL if the alert is too old or is filtered out by the settings. */
static json_t *event_notice(const struct collector *news,
			    const struct delivery_state *delivery,
			    const struct alert *a)
{
	const struct rule *rule = rule_get(RULE_DETECTOR_ALERT);
	const char *name = detector_name(a->kind);
	char text[RULE_SENTENCE_BYTES];
	json_t *o;

	if (!delivery_state_is_news(delivery, a->time_ms, network_time_ms()) ||
	    !is_wanted(news, rule) ||
	    alert_settings_omit(&news->n->config->alerts, name))
		return NULL;
	o = alert_message_of_rule(rule, name,
				  concerned_detector_text(text, news->n, a),
				  a->time_ms);
	json_put(o, "labels", json_pack("{so}", "number", json_u64(a->number)));
	json_put(o, "evidence", admin_alert_value(news->n->admin, a));
	return o;
}

static uint64_t alert_time(const void *governance, uint32_t number)
{
	const struct alert *a = governance_alert(governance, number);

	return a ? a->time_ms : 0;
}

static void enter_events(const struct collector *news,
			 struct delivery_state *delivery)
{
	const struct governance *g = ledger_governance(news->n->ledger);

	delivery_state_rewind(delivery, governance_alert_count(g), alert_time,
			      g);
	for (uint32_t looks = 0; looks < LOOKS_MAX; looks++) {
		const struct alert *a = governance_alert(
			g, delivery_state_next_event(delivery));

		/* The proposal's title is read from the store. */
		if (!a || a->height > commit_durable_height(news->n))
			return;
		delivery_state_event(delivery, event_notice(news, delivery, a),
				     network_time_ms());
		delivery_state_set_event_time(delivery, a->time_ms);
	}
}

void collector_enter(struct collector *news, struct delivery_state *delivery)
{
	enter_rules(news, delivery);
	enter_decisions(news, delivery);
	if (is_wanted(news, rule_get(RULE_CONTROL_PROPOSED)))
		control_notices_enter(news->n, RULE_CONTROL_PROPOSED, delivery);
	if (is_wanted(news, rule_get(RULE_CONTROL_PASSED)))
		control_notices_enter(news->n, RULE_CONTROL_PASSED, delivery);
	enter_events(news, delivery);
}
