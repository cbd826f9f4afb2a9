#include "node/monitor/alerts.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "node/api/backend.h"
#include "node/monitor/concerned.h"
#include "node/monitor/control_watch.h"
#include "node/monitor/coverage.h"
#include "node/monitor/failed_decisions.h"
#include "node/monitor/monitor.h"
#include "node/state.h"

#include <stdlib.h>
#include <string.h>

#define CHECKS_MAX 48u

struct alerts {
	struct evaluator evaluator;
};

void alerts_open(struct node *n)
{
	n->alerts = mem_alloc(sizeof(*n->alerts));
	evaluator_init(&n->alerts->evaluator,
		       (uint32_t)n->config->alert_drill_s);
	if (n->config->alert_drill_s > 0)
		log_warn(NODE, "alert_drill_s is set: alerts fire earlier than "
			       "normal; remove the setting after the drill");
}

void alerts_close(struct node *n)
{
	free(n->alerts);
	n->alerts = NULL;
}

void alerts_read_checks(struct node *n, struct readings *out)
{
	struct admin_check rows[CHECKS_MAX] = {0};
	const size_t count = NODE_BACKEND.health(n, rows, CHECKS_MAX);

	coverage_read(out, rows, count, &n->alerts->evaluator);
}

/* Add the details that the node has, but Prometheus lacks. */
static void refine(struct node_alert *a, const struct readings *r)
{
	const double offline = readings_get(r, METRIC_VALIDATORS_OFFLINE, 0);
	char amount[AMOUNT_BYTES], who[64] = "A validator has";

	if (a->id == RULE_CHECK_FAILING && r->failing[0])
		snprintf(a->sentence, sizeof(a->sentence),
			 "A health check is failing: %s", r->failing);
	if (offline > 1)
		snprintf(who, sizeof(who), "%u validators are offline. One has",
			 (unsigned)offline);
	if (a->id == RULE_QUORUM_AT_RISK && readings_has(r, METRIC_MAY_FAIL, 0))
		snprintf(a->sentence, sizeof(a->sentence),
			 "%s been offline for %s, and %s.", who,
			 amount_text(amount, METRIC_UNIT_SECONDS, a->value),
			 readings_get(r, METRIC_MAY_FAIL, 0) < 0
				 ? "the validators that this node reaches are "
				   "not a quorum"
				 : "the network cannot tolerate another "
				   "failure");
}

/* A validator that is its own quorum needs no peer. It counts as isolated only
 * while it does not sign, so the alert must name that cause. */
static void explain_lone_validator(struct node_alert *a, const struct node *n)
{
	char reason[ERR_TEXT_BYTES];

	if (epoch_is_own_quorum(n, &n->voters) && recovery_explain(n, reason))
		snprintf(a->sentence, sizeof(a->sentence),
			 "This validator is not signing: %s", reason);
}

static void name_alert(struct node_alert *out, enum rule_id id, size_t series)
{
	*out = (struct node_alert){
		.id = id, .rule = rule_get(id), .series = series};
}

static void describe(struct node_alert *out, const struct node *n,
		     enum rule_id id, size_t series)
{
	const struct verdict *v = &n->alerts->evaluator.verdicts[id][series];
	const char *label = readings_label(monitor_latest(n),
					   rule_get(id)->when.metric, series);

	name_alert(out, id, series);
	out->state = v->state;
	out->since_ms = v->began.wall_ms;
	out->value = v->value;
	snprintf(out->label, sizeof(out->label), "%s", label ? label : "");
	rule_sentence(out->sentence, out->rule, v->value, label);
	refine(out, monitor_latest(n));
	if (id == RULE_NODE_ISOLATED)
		explain_lone_validator(out, n);
	if (id == RULE_DECISION_NOT_EXECUTED)
		failed_decisions_describe(out->sentence, n, (unsigned)v->value);
	control_watch_describe(out->sentence, n, id, series);
	concerned_append(out->sentence, n, id);
}

static void tell(void *arg, enum rule_id id, size_t series)
{
	struct node *n = arg;
	struct node_alert alert;

	describe(&alert, n, id, series);
	if (alert.state != RULE_FIRING)
		concerned_forget(n, id);
	/* control_watch.c logs each proposal. */
	if (alert.state == RULE_FIRING &&
	    rule_is_about_control(alert.rule->name))
		return;
	if (alert.state != RULE_FIRING)
		log_info(NODE, "alert %s resolved", alert.rule->name);
	else if (alert.rule->severity >= SEVERITY_WARNING)
		log_warn(NODE, "alert %s: %s", alert.rule->name,
			 alert.sentence);
	else
		log_info(NODE, "alert %s: %s", alert.rule->name,
			 alert.sentence);
}

void alerts_on_second(struct node *n)
{
	struct evaluator_time now = {clock_mono_ms(), network_time_ms()};

	evaluator_step(&n->alerts->evaluator, monitor_latest(n), now, tell, n);
}

size_t alerts_list(const struct node *n, struct node_alert *out, size_t max)
{
	size_t count = 0;

	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		const struct verdict *v = n->alerts->evaluator.verdicts[id];
		size_t before = count;

		for (size_t s = 0; s < RULE_SERIES_MAX && count < max; s++) {
			if (v[s].state != RULE_OK)
				describe(&out[count++], n, id, s);
		}
		if (count == before && count < max &&
		    rule_is_local(rule_get(id)))
			name_alert(&out[count++], id, 0);
	}
	return count;
}

size_t alerts_verdicts(void *ctx, struct admin_verdict *out, size_t max)
{
	struct node_alert *all = mem_alloc(max * sizeof(*all));
	size_t count = alerts_list(ctx, all, max);
	const bool is_observer =
		readings_get(monitor_latest(ctx), METRIC_IS_VALIDATOR, 0) < 1;

	for (size_t i = 0; i < count; i++) {
		const struct node_alert *a = &all[i];

		out[i] = (struct admin_verdict){
			.name = a->rule->name,
			.severity = severity_name(a->rule->severity),
			.state = rule_state_name(a->state),
			.command = a->rule->command,
			.is_public = a->rule->is_public,
			.is_skipped = is_observer && a->rule->needs_validator,
			.is_ok = a->state == RULE_OK,
			.since_ms = a->since_ms,
			.value = a->value,
		};
		snprintf(out[i].label, sizeof(out[i].label), "%s", a->label);
		snprintf(out[i].text, sizeof(out[i].text), "%s", a->sentence);
	}
	free(all);
	return count;
}
