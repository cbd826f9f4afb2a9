#include "tests/nodesim/faults.h"

#include "node/state.h"
#include "tests/nodesim/bandwidth.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/disk.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/recovery.h"
#include "tests/nodesim/sign_log.h"
#include "tests/nodesim/task.h"

static struct host *unreliable_host;
static uint64_t end_time;

static bool is_used(const struct host *h)
{
	return h < hosts + NODES || h->is_byzantine;
}

static struct host *any_host(void)
{
	return &hosts[sim_below(is_used(&hosts[NODES]) ? HOSTS : NODES)];
}

static void crash(struct host *h)
{
	if (sim_one_in(2))
		host_kill(h);
	else
		host_cut_power(h);
	h->checks_db = sim_one_in(16);
}

/* Later syncs belong to later steps of a block. */
static void await_some_sync(const struct host *h)
{
	for (uint64_t i = 1 + sim_below(8); i > 0; i--)
		disk_await_sync(h, 400 * MS);
}

static void crash_in_write(struct host *h)
{
	do {
		if (sim_one_in(3))
			sign_log_compact(h);
		await_some_sync(h);
		crash(h);
		host_start(h);
	} while (sim_one_in(4));
}

static void crash_all(struct host *first)
{
	await_some_sync(first);
	EACH_HOST (h) {
		if (is_used(h)) {
			crash(h);
			host_start(h);
		}
	}
}

static void restart(struct host *h)
{
	await_some_sync(h);
	host_stop(h);
	host_start(h);
}

/* An observer passes checkpoints without a vote, which a pruned node cannot
 * recompute. SPEC ledger 6.2. */
static void change_role(struct host *h)
{
	uint64_t height = h->node ? commit_durable_height(h->node) : 0;

	sim_log("%s becomes an observer by its setting", h->name);
	h->runs_as_observer = true;
	restart(h);
	if (height == 0 || config_get(h->config)->keep_ms == 0 ||
	    oracle_is_quorum(~host_bit(h)))
		return;
	for (; height <= oracle.height; height++)
		oracle_waive_checkpoint(height);
}

static void freeze(struct host *h)
{
	h->frozen_until = sim.now + sim_delay(2 * SECOND);
	sim_log("freeze %s until %" PRIu64 " ms", h->name,
		h->frozen_until / MS);
}

/* Some machines are off, and the others are suspended. */
static void pause_for_hours(struct host *first)
{
	const uint64_t downtime = HOUR + sim_below(2 * HOUR);

	await_some_sync(first);
	sim_log("downtime of %" PRIu64 " s", downtime / SECOND);
	EACH_HOST (h) {
		if (sim_one_in(2))
			crash(h);
	}
	sim.now += downtime;
	end_time += downtime;
}

static void partition(struct host *unused)
{
	const uint64_t side = sim_below(1u << HOSTS);

	sim_log("partition, hosts 0x%02" PRIx64, side);
	EACH_HOST (a) {
		EACH_HOST (b) {
			if ((side >> (a - hosts) & 1) >
			    (side >> (b - hosts) & 1))
				network_block(a, b);
		}
	}
}

static void isolate(struct host *h)
{
	await_some_sync(h);
	network_isolate(h);
}

static void disturb_links(struct host *h)
{
	sim_log("disturb the links of %s", h->name);
	network_stall(h, any_host(), sim.now + sim_delay(2 * SECOND));
	network_disconnect(h, any_host());
	network_block(h, any_host());
}

static void close_ports(struct host *h)
{
	network_close_port(h);
	while (!sim_one_in(3))
		network_close_port(any_host());
}

static void congest_links(struct host *h)
{
	const uint64_t kbit_per_s = UINT64_C(128) << sim_below(5);

	sim_log("limit all links to %" PRIu64 " kbit/s", kbit_per_s);
	bandwidth_limit(kbit_per_s);
	crowd_burst(h);
}

static void fill_disk(struct host *h)
{
	sim_log("fill the disk of %s", h->name);
	h->is_disk_full = true;
}

static void slow_disk(struct host *h)
{
	sim_log("slow down the disk of %s", h->name);
	if (sim_one_in(2))
		h->slow_disk_delay = sim_below(500 * MS);
	else
		h->disk_stalled_until = sim.now + sim_below(10 * SECOND);
}

static void remove_token(struct host *h)
{
	sim_log("remove the token of %s, if it has one", h->name);
	h->is_token_removed = true;
}

static void set_clock(struct host *h)
{
	const uint64_t limit =
		h == unreliable_host ? SECOND << sim_below(15) : 400 * MS;

	h->clock_error_ms =
		((int64_t)sim_below(2 * limit) - (int64_t)limit) / (int64_t)MS;
	sim_log("the clock of %s is off by %" PRId64 " ms", h->name,
		h->clock_error_ms);
}

static void lose_data(struct host *h)
{
	crash(h);
	recovery_apply(h);
	host_start(h);
	if (sim_one_in(2))
		crash_in_write(h);
}

static void back_up(struct host *h)
{
	crash(h);
	recovery_prepare(h);
	host_start(h);
}

static const struct fault {
	void (*inject)(struct host *h);
	unsigned weight;
	bool needs_unreliable;
} FAULTS[] = {
	{crash, 3},	      {crash_in_write, 8}, {crash_all, 3},
	{restart, 3},	      {change_role, 1},	   {freeze, 3},
	{pause_for_hours, 1}, {partition, 3},	   {isolate, 3},
	{disturb_links, 3},   {fill_disk, 2},	   {slow_disk, 3},
	{remove_token, 2},    {set_clock, 1},	   {set_clock, 2, true},
	{lose_data, 5, true}, {back_up, 2, true},  {close_ports, 2},
	{congest_links, 2},
};

void faults_end(const struct host *absent)
{
	sim_log("end all faults");
	network_heal();
	bandwidth_limit(0);
	EACH_HOST (h) {
		h->is_disk_full = h->is_token_removed = false;
		h->slow_disk_delay = h->disk_stalled_until = 0;
		h->clock_error_ms = 0;
		if (h->runs_as_observer) {
			h->runs_as_observer = false;
			host_stop(h);
		}
		if (is_used(h) && (!absent || h->identity != absent->identity))
			host_start(h);
	}
}

/* Each run uses about half of the kinds, so that frequent faults do not always
 * hide the effects of rare ones. */
void faults_inject(struct host *unreliable, uint64_t duration)
{
	const uint64_t kinds = 1 + sim_below((1u << COUNT(FAULTS)) - 1);
	const uint64_t pause = 3 * SECOND << sim_below(3);

	unreliable_host = unreliable;
	end_time = sim.now + duration;
	while (sim.now < end_time) {
		const uint64_t kind = sim_below(COUNT(FAULTS));
		const struct fault *f = &FAULTS[kind];

		if (!(kinds >> kind & 1) || sim_below(8) >= f->weight)
			continue;
		sign_log_compact(any_host());
		if (!f->needs_unreliable)
			f->inject(any_host());
		else if (unreliable)
			f->inject(unreliable);
		task_sleep(sim_below(sim_one_in(4) ? 100 * MS : pause));
		if (sim_one_in(2))
			faults_end(NULL);
	}
}
