#include "tests/nodesim/host.h"

#include "base/hex.h"
#include "node/state.h"
#include "tests/nodesim/disk.h"
#include "tests/nodesim/loop.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/returns.h"
#include "tests/nodesim/sign_log.h"
#include "tests/nodesim/task.h"

#include <stdio.h>
#include <stdlib.h>

#define BOOT_TIME     (10 * SECOND)
#define RESTART_DELAY (2 * SECOND)

struct host hosts[HOSTS];

const struct public_key *host_key(const struct host *h)
{
	return secret_key_public(h->key);
}

unsigned host_bit(const struct host *h)
{
	return 1U << h->identity;
}

const char *host_address(const struct host *h)
{
	static char address[NET_ADDRESS_BYTES];
	char key[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(key, host_key(h)->b, PUBLIC_KEY_BYTES);
	snprintf(address, sizeof(address), "%s@%.16s:%u", key, h->name,
		 HOST_PORT);
	return address;
}

struct host *host_with_key(const struct public_key *key)
{
	EACH_NODE (h) {
		if (memcmp(key->b, host_key(h)->b, sizeof(key->b)) == 0)
			return h;
	}
	return NULL;
}

uint64_t host_wall_ms(const struct host *h)
{
	return sim_wall_ms() + (h ? (uint64_t)h->clock_error_ms : 0);
}

uint64_t host_uptime(const struct host *h)
{
	return BOOT_TIME + sim.now - (h ? h->booted : 0);
}

const char *host_path(const struct host *h, const char *name)
{
	static char path[FILE_PATH_BYTES];

	MUST(file_path(path, h->name, name));
	return path;
}

void host_configure(struct host *h, const char *setting, const char *value)
{
	MUST(config_set_value(h->config, setting, value, CONFIG_FLAG, NULL));
}

void host_set_bootstrap(struct host *h, unsigned peers)
{
	/* The product has no reason to shorten a list. */
	struct config_list *list =
		(struct config_list *)&config_get(h->config)->bootstrap;

	while (list->count > 0)
		free(list->items[--list->count]);
	h->bootstrap = peers;
	EACH_NODE (peer) {
		if (peers & host_bit(peer) & ~host_bit(h))
			host_configure(h, "bootstrap", host_address(peer));
	}
}

/* The equivalent of run() in the daemon's main.c. */
static enum err run_node(struct host *h, bool *starts_over,
			 struct err_text *text)
{
	struct ev_loop *loop = ev_loop_new(0);
	struct node *n = NULL;
	enum err e = node_new(&n, loop, config_get(h->config), NULL, text);

	if (!e) {
		sign_log_on_start(h);
		h->node = n;
		if (!node_stopped_by(n))
			ev_run(loop, 0);
		sign_log_check(h);
		h->is_misled = node_stopped_by(n) == ERR_OTHER_HISTORY &&
			       !h->is_forking && returns_can_mislead(h);
		h->node = NULL;
		e = err_set(text, node_stopped_by(n), "see its log");
		*starts_over = node_starts_over(n);
		node_free(&n);
	}
	ev_loop_destroy(loop);
	return e;
}

static void release_process(struct host *h, bool loses_power)
{
	if (h->node)
		sign_log_check(h);
	task_kill_all(h);
	network_unplug(h, loses_power);
	database_abandon(h);
	disk_close_all(h);
	/* Reusing the largest allocation saves many page faults. */
	if (h->node)
		consensus_free(&h->node->consensus);
	h->node = NULL;
	h->met_full_disk = false;
}

static void run_process(struct host *h)
{
	struct err_text text = {""};
	bool starts_over = true;
	enum err e = ERR_OK;

	host_configure(h, "role", h->runs_as_observer ? "observer" : "auto");
	while (h->is_joining && !operator_run_join(h))
		task_sleep(RESTART_DELAY);
	if (h->checks_db)
		operator_check_db(h);
	h->checks_db = false;
	while (!e && starts_over)
		e = run_node(h, &starts_over, &text);
	sim_log("exits with %s", error_name(e));
	h->exit_error = e;
	/* State sync gives up if its sources disappear during a download. */
	REQUIRE(!e || e == ERR_NO_SOURCE || h->is_byzantine ||
			(e == ERR_OTHER_HISTORY && h->is_forking) ||
			h->is_misled ||
			(e == ERR_EQUIVOCATION && h->may_meet_fork) ||
			(e == ERR_DISK_FULL && h->met_full_disk),
		"running: %s exited with %s: %s", h->name, error_name(e),
		text.text);
	if (h->is_misled)
		operator_resume_stopped(h);
	h->is_misled = false;
	release_process(h, false);
}

static void *supervise(void *host)
{
	struct host *h = host;

	while (h->is_enabled) {
		run_process(h);
		if (h->is_enabled)
			task_sleep(RESTART_DELAY);
	}
	h->is_running = false;
	return NULL;
}

static void *run_once(void *host)
{
	run_process(host);
	return supervise(host);
}

void host_start_once(struct host *h)
{
	h->is_running = true;
	task_spawn(h, run_once, h);
}

void host_start(struct host *h)
{
	h->is_enabled = true;
	if (h->is_running)
		return;
	sim_log("start %s", h->name);
	h->is_running = true;
	task_spawn(h, supervise, h);
}

void host_stop(struct host *h)
{
	struct node *n = host_enter(h);

	if (n) {
		sim_log("receives SIGTERM");
		h->is_enabled = false;
		node_stop(n);
		host_leave();
		REQUIRE(AWAIT(!h->is_running, 90 * SECOND),
			"running: %s does not stop", h->name);
	}
	host_kill(h);
}

static void end_abruptly(struct host *h, bool loses_power)
{
	if (h->is_running)
		sim_log("%s %s", loses_power ? "cut the power of" : "kill",
			h->name);
	release_process(h, loses_power);
	h->is_enabled = h->is_running = false;
	h->frozen_until = 0;
}

void host_kill(struct host *h)
{
	end_abruptly(h, false);
}

void host_cut_power(struct host *h)
{
	end_abruptly(h, true);
	disk_lose_unsynced(h);
	h->booted = sim.now;
}

struct node *host_enter(struct host *h)
{
	const uint64_t deadline = sim.now + 5 * SECOND;

	while (h->node && h->frozen_until <= sim.now && sim.now < deadline) {
		if (loop_is_asleep(h->node->loop) &&
		    !ledger_is_in_block(h->node->ledger)) {
			sim.host = h;
			return h->node;
		}
		task_sleep(MS);
	}
	return NULL;
}

void host_leave(void)
{
	task_wake(sim.host->node->loop, sim.now);
	sim.host = NULL;
}
