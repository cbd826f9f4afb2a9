#include "tests/nodesim/reports.h"

#include "node/api/backend.h"
#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/sealed.h"
#include "tests/nodesim/task.h"

#include <string.h>

#define ROWS_MAX 48u
/* Nodes detect a silent failure by timeouts. */
#define DETECTION_LIMIT MINUTE
#define CONFIRMATION	(10 * SECOND)

/* Sets of hosts, one bit each. */
struct outage {
	unsigned connected; /* can exchange messages and store blocks */
	unsigned voting;    /* can also sign */
	uint32_t epoch;
	bool has_stalled_disk;
};

static struct node *enter(struct host *h)
{
	struct node *n = host_enter(h);

	REQUIRE(n, "running: %s does not respond", h->name);
	return n;
}

/* A stalled disk can block the event loop. */
static bool responds(struct host *h)
{
	if (!host_enter(h))
		return false;
	host_leave();
	return true;
}

struct admin_check reports_health_row(struct host *h, const char *name)
{
	struct admin_check rows[ROWS_MAX];
	const size_t count = NODE_BACKEND.health(enter(h), rows, ROWS_MAX);

	host_leave();
	for (size_t i = 0; i < count; i++) {
		if (strcmp(rows[i].name, name) == 0)
			return rows[i];
	}
	sim_fail("reports: %s has no health check %s", h->name, name);
}

static bool permits_stop(struct host *h, bool is_restart)
{
	const uint64_t start = sim.now;
	struct admin_stop stop;

	do {
		uint64_t age;

		task_sleep(250 * MS);
		if (!responds(h))
			return false;
		age = sim.now - start < CONFIRMATION ? sim.now - start
						     : CONFIRMATION;
		stop = (struct admin_stop){0};
		NODE_BACKEND.can_stop(enter(h), age / MS, &stop);
		host_leave();
	} while (stop.is_unconfirmed && sim.now < start + 3 * CONFIRMATION);
	sim_log("can-stop on %s: %s: %s", h->name, stop.can_stop ? "yes" : "no",
		stop.text);
	return stop.can_stop || (is_restart && stop.can_restart);
}

bool reports_can_stop(struct host *h)
{
	return permits_stop(h, false);
}

bool reports_can_restart(struct host *h)
{
	return permits_stop(h, true);
}

static void disable(struct outage *o, struct host *h)
{
	const uint64_t way = sim_below(h->token_delay ? 5 : 4);

	o->voting &= ~host_bit(h);
	if (way == 4) {
		sim_log("remove the token of %s", h->name);
		h->is_token_removed = true;
		return;
	}
	o->connected &= ~host_bit(h);
	if (way == 0) {
		host_kill(h);
	} else if (way == 1) {
		host_cut_power(h);
	} else if (way == 2) {
		network_isolate(h);
	} else {
		sim_log("stall the disk of %s", h->name);
		h->disk_stalled_until = NEVER;
		o->has_stalled_disk = true;
	}
}

static bool is_outdated(const struct outage *o)
{
	return oracle.validators.epoch != o->epoch ||
	       oracle.has_next_validators;
}

static bool finalises(const struct outage *o, const struct host *h)
{
	return (o->connected & host_bit(h)) && oracle_is_quorum(o->voting);
}

/* These rows fail for states of the ledger that the generator produces. */
static bool concerns_ledger(const struct admin_check *row)
{
	return strcmp(row->name, "validators") == 0 ||
	       strcmp(row->name, "trustees") == 0 ||
	       strcmp(row->name, "anchors") == 0 ||
	       strstr(row->text, "is not backed by the vault") ||
	       strcmp(row->name, "evidence") == 0;
}

static bool is_truthful(const struct outage *o, struct host *h,
			struct err_text *why)
{
	struct admin_check rows[ROWS_MAX];
	const struct admin_check *failed = NULL;
	struct node *n = enter(h);
	struct err_text text = {""};
	const bool is_ready = NODE_BACKEND.ready(n, &text) == ERR_OK;
	const size_t count = NODE_BACKEND.health(n, rows, ROWS_MAX);

	host_leave();
	for (size_t i = 0; i < count; i++) {
		if (!rows[i].ok && !concerns_ledger(&rows[i]))
			failed = &rows[i];
	}
	err_set(why, ERR_OK, "ready: %.100s; health: %.120s",
		is_ready ? "yes" : text.text, failed ? failed->text : "passes");
	return is_ready == finalises(o, h) &&
	       !failed == (finalises(o, h) && (o->voting & host_bit(h)));
}

static void check_node(const struct outage *o, const struct submission *probe)
{
	struct host *h = probe->host;
	const uint64_t deadline = sim.now + DETECTION_LIMIT;
	struct err_text why;

	while (!is_outdated(o) && (responds(h) || finalises(o, h)) &&
	       !is_truthful(o, h, &why)) {
		REQUIRE(sim.now < deadline,
			"reports: %s %s finalise, but reports %s", h->name,
			finalises(o, h) ? "can" : "cannot", why.text);
		task_sleep(SECOND);
	}
	REQUIRE(AWAIT(is_outdated(o) ||
			      clients_is_confirmed(probe) == finalises(o, h),
		      LIVENESS_LIMIT),
		"reports: the outcome of tx %u contradicts the readiness of %s",
		clients_number(probe), h->name);
}

/* A positive answer must be true immediately. A negative answer may be wrong
 * until the node has detected the outage. */
static void check_can_stop(const struct outage *o, struct host *h,
			   bool is_detected)
{
	const bool is_spare = oracle_is_quorum(o->voting & ~host_bit(h));

	if (!h->is_enabled || !oracle_is_validator(h))
		return;
	if (!is_spare)
		REQUIRE(!reports_can_stop(h) || is_outdated(o),
			"reports: can-stop succeeds on %s, which the network "
			"needs",
			h->name);
	else if (is_detected && finalises(o, h))
		REQUIRE(AWAIT(reports_can_stop(h) || is_outdated(o) ||
				      sealed_is_running(),
			      DETECTION_LIMIT),
			"reports: can-stop fails on %s, which can be spared",
			h->name);
}

bool reports_check_outage(void)
{
	const unsigned all = liveness_enabled_hosts();
	struct outage o = {all, all};
	const struct submission *probes[NODES] = {0};

	/* A validator that is recovering would count as failed too. */
	liveness_check_signing();
	o.epoch = oracle.validators.epoch;
	sim_log("check the reports");
	for (uint64_t i = sim_below(4); i > 0; i--)
		disable(&o, &hosts[sim_below(NODES)]);
	/* Earlier messages are on their way, and tokens are probed every
	 * second. */
	task_sleep(10 * network.delay + 2 * SECOND);
	/* Without regular votes, nothing reveals a stalled disk this early. */
	if (!o.has_stalled_disk ||
	    (oracle.heartbeat_ms > 0 &&
	     oracle.heartbeat_ms <= CONFIRMATION / 2 / MS))
		check_can_stop(&o, &hosts[sim_below(FOUNDERS)], false);
	EACH_NODE (h)
		probes[h->identity] = responds(h) ? clients_probe(h) : NULL;
	task_sleep(6 * SECOND);
	EACH_NODE (h) {
		if (probes[h->identity])
			check_node(&o, probes[h->identity]);
	}
	check_can_stop(&o, &hosts[sim_below(FOUNDERS)], true);
	return !is_outdated(&o);
}

double reports_labelled_metric(struct host *h, enum metric m, unsigned label)
{
	struct node *n = host_enter(h);
	struct readings r;

	REQUIRE(n, "running: %s does not respond", h->name);
	NODE_BACKEND.metrics(n, &r);
	host_leave();
	return readings_get(&r, m, label);
}

double reports_metric(struct host *h, enum metric m)
{
	return reports_labelled_metric(h, m, 0);
}
