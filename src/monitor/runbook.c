#include "monitor/runbook.h"

#include "monitor/rules.h"

static const char HEAD[] =
	"# Runbook\n\n"
	"What each alert means and what to do. `make reference` writes this "
	"page from\n`src/monitor/rules.c`.\n\n"
	"Every node judges the rules itself, once a second: `bcai-gov monitor "
	"alerts` shows the\nresult. Prometheus judges the same rules from the "
	"[metrics](reference/metrics.md), and adds NodeGone,\nObserverGone and "
	"Watchdog. "
	"Run the "
	"commands on the node that the alert names.\n\n"
	"| severity | route it to |\n|---|---|\n"
	"| critical | a pager |\n"
	"| warning | whoever looks on the next working day |\n"
	"| info | a chat or mailbox, never a pager |\n"
	"| none | a dead man's switch |\n\n"
	"## Set up Prometheus and Grafana\n\n"
	"`make install` puts these files under `share/bcai-gov`; in the source "
	"they are in `contrib`.\n\n"
	"| file | what | printed by |\n|---|---|---|\n"
	"| `prometheus/rules.yml` | the rules | `bcai-gov monitor rules` |\n"
	"| `prometheus/prometheus.yml` | an example that scrapes nodes and "
	"loads them | |\n"
	"| `grafana/board.json` | a board to import; choose the data "
	"source at its top | `bcai-gov monitor board` |\n\n"
	"`monitor rules --job NAME` is for a scrape job that is not called "
	"`bcai-gov`, and\n`--runbook URL` for links to your copy of this "
	"page. Keep all nodes in that one job, also those of\nseveral "
	"networks: in another job a dead node raises no alert. A failed "
	"scrape starts every\nrule's wait anew.\n\n"
	"The board is written to Grafana's dashboard model, and its queries "
	"are tested against\nPrometheus. It has not been imported into a "
	"Grafana.\n\n"
	"To rehearse, print the rules with `--drill 5` and start a node with "
	"`alert_drill_s: 5`.\nNo rule then waits longer than 5 seconds, and a "
	"counter's growth is remembered for 15, so\nscrape every second or "
	"two. Do not leave it so: every restart would raise an alert.\n\n"
	"## The alerts\n\n"
	"| alert | severity | says |\n|---|---|---|\n";

static void write_time(FILE *out, double seconds)
{
	static const struct {
		unsigned seconds;
		const char *name;
	} UNITS[] = {{86400, "d"}, {3600, "h"}, {60, "min"}, {1, "s"}};
	size_t i = 0;

	while (UNITS[i].seconds > 1 && seconds < UNITS[i].seconds)
		i++;
	fprintf(out, "%g %s", seconds / UNITS[i].seconds, UNITS[i].name);
}

static void write_comparison(FILE *out, const struct comparison *c)
{
	const struct metric_info *m = metric_info(c->metric);
	char amount[AMOUNT_BYTES];

	fprintf(out, "`%s` ", m->name);
	if (m->unit == METRIC_UNIT_FLAG) {
		fprintf(out, "is %d", c->test != TEST_BELOW);
		return;
	}
	fputs(c->test == TEST_GREW    ? "has grown within "
	      : c->test == TEST_BELOW ? "is below "
				      : "is above ",
	      out);
	if (m->unit == METRIC_UNIT_SECONDS || c->test == TEST_GREW)
		write_time(out, c->threshold);
	else
		fputs(amount_text(amount, m->unit, c->threshold), out);
}

static const char *summary_of(char out[RULE_SENTENCE_BYTES],
			      const struct rule *rule)
{
	const struct metric_info *m = metric_info(rule->when.metric);

	return rule_fill(out, rule,
			 m->unit == METRIC_UNIT_SECONDS ? "TIME"
			 : m->unit == METRIC_UNIT_BYTES ? "SIZE"
							: "N",
			 m->label == LABEL_CHAIN ? "ID" : "KIND");
}

static void write_link(FILE *out, const struct rule *rule)
{
	char anchor[RULE_ANCHOR_BYTES];

	fprintf(out, "[%s](#%s)", rule->name, rule_anchor(anchor, rule));
}

static void write_condition(FILE *out, const struct rule *rule)
{
	if (rule->when.test == TEST_ALWAYS) {
		fputs("Always.", out);
		return;
	}
	if (rule->when.test == TEST_GONE)
		fputs("Scrapes fail or ", out);
	write_comparison(out, &rule->when);
	if (rule->except)
		fprintf(out, ", except for `%s`", rule->except);
	if (rule->for_s > 0) {
		fputs(" for ", out);
		write_time(out, rule->for_s);
	}
	if (rule->unless.test != TEST_NEVER) {
		fputs(", unless ", out);
		write_comparison(out, &rule->unless);
	}
	fputc('.', out);
	if (rule->yields_to) {
		fputs(" It does not begin while ", out);
		write_link(out, rule->yields_to);
		fputs(" applies.", out);
	}
}

static void write_section(FILE *out, const struct rule *rule)
{
	char says[RULE_SENTENCE_BYTES];

	fprintf(out, "\n## %s\n\n%s\n\n- **Severity:** %s\n- **Fires:** ",
		rule->name, summary_of(says, rule),
		severity_name(rule->severity));
	write_condition(out, rule);
	fprintf(out,
		"%s\n- **For voters:** %s\n- **First command:** `%s`\n"
		"- **Then:** %s\n- **Wake somebody:** %s\n",
		rule_is_local(rule) ? "" : " Only in Prometheus.", rule->voters,
		rule->command, rule->then, rule->wake);
}

void runbook_write(FILE *out)
{
	char says[RULE_SENTENCE_BYTES];

	fputs(HEAD, out);
	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		const struct rule *rule = rule_get(id);

		fputs("| ", out);
		write_link(out, rule);
		fprintf(out, " | %s | %s |\n", severity_name(rule->severity),
			summary_of(says, rule));
	}
	for (enum rule_id id = 0; id < RULE_COUNT; id++)
		write_section(out, rule_get(id));
}
