#include "monitor/alerting.h"

#include "base/assert.h"

#include <string.h>

#define UNLESS " unless on (job, instance) "
#define AND    " and on (job, instance) "

bool alerting_is_word(const char *text)
{
	for (const char *c = text; *c; c++) {
		if (*c <= ' ' || *c > '~' || strchr("\"'\\`{}#", *c))
			return false;
	}
	return text[0] != '\0';
}

static void write_duration(FILE *out, uint32_t s)
{
	if (s > 0 && s % 3600 == 0)
		fprintf(out, "%uh", s / 3600);
	else if (s > 0 && s % 60 == 0)
		fprintf(out, "%um", s / 60);
	else
		fprintf(out, "%us", s);
}

static void write_comparison(FILE *out, const struct comparison *c,
			     uint32_t drill_s)
{
	fprintf(out, "%s %c %.15g", metric_info(c->metric)->name,
		c->test == TEST_BELOW ? '<' : '>',
		comparison_threshold(c, drill_s));
}

static void write_gauge(FILE *out, const struct rule *rule, uint32_t drill_s)
{
	write_comparison(out, &rule->when, drill_s);
	if (rule->unless.test == TEST_NEVER)
		return;
	fputs(UNLESS, out);
	write_comparison(out, &rule->unless, drill_s);
}

static void write_yielding(FILE *out, const struct rule *rule, uint32_t drill_s)
{
	fputs("\n         " UNLESS "(\n            ", out);
	write_gauge(out, rule->yields_to, drill_s);
	fprintf(out,
		"\n           " UNLESS
		"ALERTS{alertname=\"%s\", alertstate=\"firing\"})",
		rule->name);
}

static void write_counter(FILE *out, const struct rule *rule)
{
	const struct metric_info *m = metric_info(rule->when.metric);

	fputs(m->name, out);
	if (rule->except)
		fprintf(out, "{%s!=\"%s\"}", metric_label_name(m->label),
			rule->except);
}

/* increase() misses anything that a node counted before its first scrape, so a
 * non-zero counter on a recently started node also matches. */
static void write_growth(FILE *out, const struct rule *rule, uint32_t drill_s)
{
	uint32_t s = (uint32_t)comparison_threshold(&rule->when, drill_s);

	fputs("increase(", out);
	write_counter(out, rule);
	fputc('[', out);
	write_duration(out, s);
	fputs("]) > 0\n          or (", out);
	write_counter(out, rule);
	fprintf(out, " > 0" AND "abs(time() - %s) < %u)",
		metric_info(METRIC_UP_SINCE)->name, s);
}

/* A node is an observer if its last scrape reported so. After that sample ages
 * out, the ObserverGone alert itself preserves the role. NodeGone covers every
 * node that is not known to be an observer. */
static void write_gone(FILE *out, const struct rule *rule,
		       const struct alerting_options *o)
{
	const struct rule *observer = rule_get(RULE_OBSERVER_GONE);

	fprintf(out, "(up{job=\"%s\"} == 0 or ", o->job);
	write_comparison(out, &rule->when, o->drill_s);
	fprintf(out,
		")\n         %s(last_over_time(%s[1h]) == 0"
		" or ALERTS{alertname=\"%s\"})",
		rule == observer ? AND : UNLESS,
		metric_info(rule->unless.metric)->name, observer->name);
	if (rule != observer)
		fprintf(out, "\n          or absent(up{job=\"%s\"})", o->job);
}

static void write_expression(FILE *out, const struct rule *rule,
			     const struct alerting_options *o)
{
	switch (rule->when.test) {
	case TEST_ALWAYS:
		fputs("vector(1)", out);
		break;
	case TEST_GONE:
		write_gone(out, rule, o);
		break;
	case TEST_GREW:
		write_growth(out, rule, o->drill_s);
		break;
	case TEST_NEVER:
	case TEST_ABOVE:
	case TEST_BELOW:
	case TEST_WAITED:
		write_gauge(out, rule, o->drill_s);
		if (rule->yields_to)
			write_yielding(out, rule, o->drill_s);
		break;
	}
}

static void write_annotation(FILE *out, const char *name, const char *text)
{
	assert(!strpbrk(text, "\"\\\n"));
	fprintf(out, "          %s: \"%s\"\n", name, text);
}

static void write_summary(FILE *out, const struct rule *rule)
{
	const struct metric_info *m = metric_info(rule->when.metric);
	const char *name = metric_label_name(m->label);
	char label[64], summary[RULE_SENTENCE_BYTES];
	const char *value = "{{ $value }}";

	if (m->unit == METRIC_UNIT_SECONDS)
		value = "{{ $value | humanizeDuration }}";
	else if (m->unit == METRIC_UNIT_BYTES)
		value = "{{ $value | humanize1024 }}B";
	snprintf(label, sizeof(label), "{{ $labels.%s }}", name ? name : "");
	write_annotation(out, "summary",
			 rule_fill(summary, rule, value, label));
}

static void write_rule(FILE *out, const struct rule *rule,
		       const struct alerting_options *o)
{
	char anchor[RULE_ANCHOR_BYTES];

	fprintf(out, "\n      - alert: %s\n        expr: |-\n          ",
		rule->name);
	write_expression(out, rule, o);
	fputs("\n        for: ", out);
	write_duration(out, rule_for_s(rule, o->drill_s));
	fprintf(out,
		"\n        labels:\n          severity: %s\n"
		"        annotations:\n",
		severity_name(rule->severity));
	write_summary(out, rule);
	write_annotation(out, "description", rule->voters);
	write_annotation(out, "first_command", rule->command);
	fprintf(out, "          runbook_url: \"%s#%s\"\n", o->runbook,
		rule_anchor(anchor, rule));
}

void alerting_write(FILE *out, const struct alerting_options *o)
{
	assert(alerting_is_word(o->job) && alerting_is_word(o->runbook));
	fprintf(out,
		"# Alert rules for bcai-gov nodes, generated by `bcai-gov "
		"monitor rules`.\n# A rule that refers to its own ALERTS "
		"series does not start firing while a more severe rule "
		"applies.\ngroups:\n  - name: bcai-gov\n    interval: %s\n    "
		"rules:",
		o->drill_s ? "1s" : "5s");
	for (enum rule_id id = 0; id < RULE_COUNT; id++)
		write_rule(out, rule_get(id), o);
}

void alerting_write_default(FILE *out)
{
	alerting_write(out, &(struct alerting_options){ALERTING_JOB,
						       ALERTING_RUNBOOK, 0});
}

void alerting_write_example(FILE *out)
{
	fputs("# Example Prometheus configuration. Fill in your nodes and your "
	      "Alertmanager.\nrule_files:\n  - rules.yml\n\nscrape_configs:\n  "
	      "# NodeGone depends on this job name; to change it, use "
	      "`bcai-gov monitor rules --job`.\n  - job_name: " ALERTING_JOB
	      "\n"
	      "    scrape_interval: 15s\n"
	      "    static_configs:\n"
	      "      # The metrics.listen address of each node.\n"
	      "      - targets: [\"node1.example.org:9464\", "
	      "\"node2.example.org:9464\"]\n\n"
	      "alerting:\n"
	      "  alertmanagers:\n"
	      "    - static_configs:\n"
	      "        - targets: [\"localhost:9093\"]\n",
	      out);
}
