#include "cli/operate/grafana.h"

#include "admin/json/json.h"
#include "monitor/rules.h"

#include <string.h>

#define NODES	    "{job=~\"$job\", instance=~\"$instance\"}"
#define GRID_WIDTH  24
#define QUERY_BYTES 400

/* Panels are laid out from left to right, in lines of equal height. */
struct grid {
	json_t *panels;
	int id, x, y, height;
};

/* Each of these metrics starts a new dashboard row. */
static const char *const SECTIONS[METRIC_COUNT] = {
	[METRIC_BUILD_INFO] = "Process",
	[METRIC_HEIGHT] = "Finality",
	[METRIC_VALIDATORS] = "Validator set",
	[METRIC_OWN_WEIGHT] = "Individual validators",
	[METRIC_PEERS_CONNECTED] = "Peers and queues",
	[METRIC_DISK_SYNC] = "Disk",
	[METRIC_PROPOSALS] = "Governance",
	[METRIC_CHAIN_REACHABLE] = "EVM chains",
	[METRIC_NOTIFICATIONS] = "Alert delivery",
	[METRIC_HTTP_REQUESTS] = "HTTP listener",
};

/* The summary panels. Each shows the worst value among all nodes, and turns
 * from green to red at `step`. */
static const struct answer {
	const char *title;
	const char *worst; /* min or max, whichever is worse */
	enum metric metric;
	double step;
} ANSWERS[] = {
	{"Finality overdue by", "max", METRIC_FINALITY_OVERDUE, 10},
	{"Further validator failures tolerated", "min", METRIC_MAY_FAIL, 1},
	{"Missed blocks (last 100)", "max", METRIC_MISSED_RECENT, 10},
	{"Blocks behind", "max", METRIC_SYNC_BEHIND, 50},
};

static json_t *data_source(void)
{
	return json_pack("{ss ss}", "type", "prometheus", "uid",
			 "${datasource}");
}

static json_t *place(struct grid *g, const char *type, const char *title,
		     int width, int height)
{
	json_t *panel;

	if (g->x + width > GRID_WIDTH) {
		g->y += g->height;
		g->x = 0;
	}
	panel = json_pack("{si ss ss s{si si si si}}", "id", ++g->id, "type",
			  type, "title", title, "gridPos", "x", g->x, "y", g->y,
			  "w", width, "h", height);
	g->x += width;
	g->height = height;
	json_push(g->panels, panel);
	return panel;
}

static json_t *ask(json_t *panel, const char *query, const char *legend)
{
	json_t *target =
		json_pack("{ss so ss ss}", "refId", "A", "datasource",
			  data_source(), "expr", query, "legendFormat", legend);

	json_put(panel, "datasource", data_source());
	json_put(panel, "targets", json_pack("[o]", target));
	return target;
}

static const char *unit_of(const struct metric_info *m)
{
	static const char *const UNITS[][2] = {
		[METRIC_UNIT_NONE] = {"locale", "cps"},
		[METRIC_UNIT_FLAG] = {"none"},
		[METRIC_UNIT_RATIO] = {"percentunit"},
		[METRIC_UNIT_SECONDS] = {"s", "percentunit"},
		[METRIC_UNIT_TIMESTAMP] = {"dateTimeAsIso"},
		[METRIC_UNIT_BYTES] = {"bytes", "binBps"},
		[METRIC_UNIT_COINS] = {"none"},
	};

	return UNITS[m->unit][m->kind == METRIC_COUNTER];
}

static json_t *set_unit(json_t *panel, const char *unit)
{
	json_t *defaults = json_pack("{ss}", "unit", unit);

	json_put(panel, "fieldConfig",
		 json_pack("{so s[]}", "defaults", defaults, "overrides"));
	return defaults;
}

static void set_threshold(json_t *defaults, double step, bool low_is_bad)
{
	json_put(defaults, "thresholds",
		 json_pack("{ss s[{ss sn} {ss sf}]}", "mode", "absolute",
			   "steps", "color", low_is_bad ? "red" : "green",
			   "value", "color", low_is_bad ? "green" : "red",
			   "value", step));
}

static void add_answer(struct grid *g, const struct answer *a)
{
	const struct metric_info *m = metric_info(a->metric);
	json_t *panel = place(g, "stat", a->title, 5, 4);
	char query[QUERY_BYTES];

	snprintf(query, sizeof(query), "%s(%s" NODES ")", a->worst, m->name);
	json_put(panel, "description", json_string(m->help));
	json_put(ask(panel, query, ""), "instant", json_true());
	set_threshold(set_unit(panel, unit_of(m)), a->step,
		      strcmp(a->worst, "min") == 0);
}

static void add_votes(struct grid *g)
{
	json_t *panel = place(g, "stat", "Proposals in voting", 4, 4);
	char query[QUERY_BYTES];

	snprintf(
		query, sizeof(query),
		"max(%s{state=\"%s\", job=~\"$job\", instance=~\"$instance\"})",
		metric_info(METRIC_PROPOSALS)->name,
		metric_label_value(LABEL_STATE, STATE_LABEL_VOTING));
	json_put(ask(panel, query, ""), "instant", json_true());
	json_put(set_unit(panel, "none"), "color",
		 json_pack("{ss ss}", "mode", "fixed", "fixedColor", "blue"));
}

/* Nodes that have the same blocks agree, so one value for each validator is
 * enough. Its label is the key's short form, as in `bcai-gov validators`. */
static void add_availability(struct grid *g)
{
	const struct metric_info *m = metric_info(METRIC_AVAILABILITY);
	json_t *panel = place(g, "stat", "Availability of validators (30 days)",
			      GRID_WIDTH, 4);
	json_t *defaults = set_unit(panel, unit_of(m));
	char query[QUERY_BYTES];

	snprintf(query, sizeof(query),
		 "label_replace(min by (validator) (%s" NODES "), \"key\", "
		 "\"$1…$2\", \"validator\", \"(.{6}).*(.{4})\")",
		 m->name);
	json_put(panel, "description", json_string(m->help));
	json_put(panel, "options",
		 json_pack("{ss}", "textMode", "value_and_name"));
	json_put(ask(panel, query, "{{key}}"), "instant", json_true());
	json_put(defaults, "decimals", json_integer(2));
	json_put(defaults, "color",
		 json_pack("{ss ss}", "mode", "fixed", "fixedColor", "blue"));
}

static void add_alerts(struct grid *g)
{
	json_t *panel = place(g, "table", "Firing alerts", GRID_WIDTH, 6);
	json_t *target =
		ask(panel,
		    "sum without (job, alertstate) (ALERTS{alertstate="
		    "\"firing\", job=~\"$job\", instance=~\"$instance\"})",
		    "");

	json_put(target, "instant", json_true());
	json_put(target, "format", json_string("table"));
	json_put(set_unit(panel, "none"), "noValue",
		 json_string("No alerts are firing."));
	json_put(panel, "transformations",
		 json_pack("[{ss s{s{} s{} s{sb sb}}}]", "id", "organize",
			   "options", "indexByName", "renameByName",
			   "excludeByName", "Time", true, "Value", true));
}

/* Draw a line at the threshold of the first alert rule for this metric. */
static void mark_rule(json_t *defaults, enum metric metric)
{
	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		const struct comparison *c = &rule_get(id)->when;

		if (c->metric != metric || c->test == TEST_GREW ||
		    c->test == TEST_ALWAYS ||
		    metric_info(metric)->unit == METRIC_UNIT_FLAG)
			continue;
		set_threshold(defaults, c->threshold, c->test == TEST_BELOW);
		json_put(defaults, "custom",
			 json_pack("{s{ss}}", "thresholdsStyle", "mode",
				   "dashed"));
		return;
	}
}

/* Write the query for a metric to `out`, and return the suffix of its title. */
static const char *graph_query(char out[QUERY_BYTES],
			       const struct metric_info *m)
{
	if (m->kind == METRIC_HISTOGRAM) {
		snprintf(out, QUERY_BYTES,
			 "histogram_quantile(0.99, rate(%s_bucket" NODES
			 "[$__rate_interval]))",
			 m->name);
		return ", 99th percentile";
	}
	if (m->kind == METRIC_COUNTER) {
		snprintf(out, QUERY_BYTES,
			 "rate(%s" NODES "[$__rate_interval])", m->name);
		return ", per second";
	}
	snprintf(out, QUERY_BYTES, "%s" NODES "%s", m->name,
		 m->unit == METRIC_UNIT_TIMESTAMP ? " * 1000 > 0" : "");
	return "";
}

static void add_graph(struct grid *g, enum metric metric)
{
	const struct metric_info *m = metric_info(metric);
	const char *label = metric_label_name(m->label);
	char query[QUERY_BYTES], title[128], legend[64] = "{{instance}}";
	json_t *panel;

	snprintf(title, sizeof(title), "%s%s", m->name + strlen("bcai_"),
		 graph_query(query, m));
	if (label)
		snprintf(legend, sizeof(legend), "{{instance}} {{%s}}", label);
	panel = place(g, "timeseries", title, 8, 7);
	json_put(panel, "description", json_string(m->help));
	ask(panel, query, legend);
	mark_rule(set_unit(panel, unit_of(m)), metric);
}

/* Add a collapsed row. Its graphs are nested in it and take no space in the
 * outer grid. Returns the first metric of the next row. */
static enum metric add_section(struct grid *g, enum metric metric)
{
	json_t *row = place(g, "row", SECTIONS[metric], GRID_WIDTH, 1);
	struct grid inner = *g;

	inner.panels = json_array();
	do {
		add_graph(&inner, metric++);
	} while (metric < METRIC_COUNT && !SECTIONS[metric]);
	json_put(row, "collapsed", json_true());
	json_put(row, "panels", inner.panels);
	g->id = inner.id;
	return metric;
}

static json_t *label_variable(const char *name, const char *filter)
{
	char query[QUERY_BYTES];

	snprintf(query, sizeof(query), "label_values(%s%s, %s)",
		 metric_info(METRIC_BUILD_INFO)->name, filter, name);
	return json_pack("{ss ss so ss si si sb sb s{ss ss}}", "name", name,
			 "type", "query", "datasource", data_source(), "query",
			 query, "refresh", 2, "sort", 1, "multi", true,
			 "includeAll", true, "current", "text", "All", "value",
			 "$__all");
}

static json_t *variables(void)
{
	json_t *instance = label_variable("instance", "{job=~\"$job\"}");

	/* Match any instance, so that NodeGone also shows for a node that was
	 * never scraped. */
	json_put(instance, "allValue", json_string(".*"));
	return json_pack("{s[{ss ss ss ss} o o]}", "list", "name", "datasource",
			 "label", "data source", "type", "datasource", "query",
			 "prometheus", label_variable("job", ""), instance);
}

void grafana_dashboard_write(FILE *out)
{
	struct grid g = {.panels = json_array()};
	json_t *board;

	for (size_t i = 0; i < sizeof(ANSWERS) / sizeof(ANSWERS[0]); i++)
		add_answer(&g, &ANSWERS[i]);
	add_votes(&g);
	add_alerts(&g);
	add_availability(&g);
	add_graph(&g, METRIC_HEIGHT);
	add_graph(&g, METRIC_FINALITY);
	add_graph(&g, METRIC_TRANSACTIONS);
	for (enum metric metric = 0; metric < METRIC_COUNT;)
		metric = add_section(&g, metric);
	board = json_pack("{ss ss s[s] si ss s{ss ss} so so}", "uid",
			  "bcai-gov", "title", "bcai-gov", "tags", "bcai-gov",
			  "schemaVersion", 39, "refresh", "30s", "time", "from",
			  "now-6h", "to", "now", "templating", variables(),
			  "panels", g.panels);
	json_dumpf(board, out, JSON_INDENT(1));
	fputc('\n', out);
	json_decref(board);
}
