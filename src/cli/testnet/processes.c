/* The processes of a local network: starting, waiting and stopping. */
#include "cli/testnet/internal.h"

#include "base/clock.h"
#include "base/clock_sync.h"
#include "base/files.h"
#include "cli/core/interrupt.h"
#include "cli/core/local_node.h"
#include "cli/core/process.h"
#include "cli/core/render.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define READY_TIMEOUT_MS   120000u
#define CONFIRM_TIMEOUT_MS 10000u
#define POLL_MS		   20u

#define REASON_HEAD_BYTES 140u
#define REASON_TAIL_BYTES 80u

bool network_is_running(const struct network_node *node)
{
	return process_is_running(node->pid, node->started);
}

static enum err spawn(struct network_node *n, struct err_text *text)
{
	char program[FILE_PATH_BYTES], log[FILE_PATH_BYTES];
	char *argv[] = {program, (char *)(uintptr_t) "--data-dir", n->dir,
			NULL};
	enum err e = file_path(log, n->dir, "log");

	if (e)
		return e;
	process_find(program, sizeof(program), "bcai-govd");
	return process_spawn(&n->pid, &n->started, argv, log, text);
}

/* The last non-empty line of the node's log, or NULL. The caller frees it. */
static char *last_log_line(const struct network_node *n)
{
	char path[FILE_PATH_BYTES], *line = NULL, *last = NULL;
	FILE *f = file_path(path, n->dir, "log") ? NULL : fopen(path, "re");
	size_t capacity = 0;

	if (!f)
		return NULL;
	while (getline(&line, &capacity, f) > 0) {
		line[strcspn(line, "\n")] = '\0';
		if (!line[0])
			continue;
		free(last);
		last = mem_copy(line, strlen(line) + 1);
	}
	free(line);
	fclose(f);
	return last;
}

/* Skip the time, level and subsystem of an error line in text format. */
static const char *log_message(const char *line)
{
	const char *level = line[0] == '{' ? NULL : strstr(line, "Z error ");
	const char *colon = level ? strstr(level, ": ") : NULL;

	return colon ? colon + 2 : line;
}

/* Cut the middle out of a long message, because its start names the error and
 * its end the cause. UTF-8 sequences stay intact. */
static void shorten(char out[ERR_TEXT_BYTES], const char *message)
{
	const size_t size = strlen(message);
	size_t head = REASON_HEAD_BYTES, tail = REASON_TAIL_BYTES;

	if (size <= head + strlen("...") + tail) {
		snprintf(out, ERR_TEXT_BYTES, "%s", message);
		return;
	}
	while (head > 0 && (message[head] & 0xc0) == 0x80)
		head--;
	while (tail > 0 && (message[size - tail] & 0xc0) == 0x80)
		tail--;
	snprintf(out, ERR_TEXT_BYTES, "%.*s...%s", (int)head, message,
		 message + size - tail);
}

/* Report why a node exited, from the last line of its log. Returns
 * ERR_CHECK_FAILED. */
static enum err tell_end(const struct network_node *n, struct err_text *text)
{
	char *line = last_log_line(n), reason[ERR_TEXT_BYTES];
	const char *message = line ? log_message(line) : "its log is empty";
	const bool port_busy = strstr(message, strerror(EADDRINUSE));
	const char *detail = strstr(message, "): ");

	/* The generic sentence of the node's I/O error would hide the cause. */
	shorten(reason, port_busy && detail ? detail + strlen("): ") : message);
	free(line);
	return err_set(text, ERR_CHECK_FAILED, "%s exited: %s", n->name,
		       reason);
}

/* A condition on a node's response to `method`. */
struct goal {
	const char *method;
	/* Returns the text for a timeout, or NULL if the condition is met. */
	const char *(*missed)(const json_t *answer);
};

/* Readiness needs only a quorum, so it does not show that the network tolerates
 * the loss of a validator. */
static const char *check_ready(const json_t *status)
{
	if (!json_get_flag(status, "ready"))
		return "is not ready";
	if (json_get_number(status, "weight_online") !=
	    json_get_number(status, "weight_total"))
		return "still reports a validator as offline";
	return NULL;
}

static const char *check_chains(const json_t *answer)
{
	size_t open = 0, i;
	const json_t *chain;

	json_array_foreach (answer, i, chain)
		open += json_get_flag(chain, "open") &&
			json_get_flag(chain, "reachable") &&
			!json_get_number(chain, "unbacked");
	if (open > 0 && open == json_array_size(answer))
		return NULL;
	return "is still waiting for its EVM chain to open: more than two "
	       "thirds of the validators must attest the same contracts";
}

static const char *check_reading(const json_t *status)
{
	return json_is_object(json_object_get(status, "reading"))
		       ? NULL
		       : "has not read the token; it needs a supply in a "
			 "finalised block";
}

static const struct goal HAS_READING = {"power.get", check_reading};
static const struct goal UP = {"node.status", NULL};
static const struct goal READY = {"node.status", check_ready};
static const struct goal CHAINS_OPEN = {"chain.status", check_chains};

static const char *check_goal(const struct network_node *n,
			      const struct goal *goal)
{
	const char *missed = "does not respond";
	struct admin_client *client = NULL;
	struct admin_error error;
	json_t *result = NULL;

	if (local_node_open(&client, n->socket, NULL))
		return missed;
	if (!admin_client_call(client, goal->method, NULL, 2000, &result,
			       &error))
		missed = goal->missed ? goal->missed(result) : NULL;
	json_decref(result);
	admin_client_close(&client);
	return missed;
}

/* Wait until nodes[index] reaches the goal. Fails if any of the nodes has
 * exited, because the goal can depend on all of them. Each poll checks one
 * process. */
static enum err wait_for(const struct network_node *nodes, uint32_t count,
			 uint32_t index, const struct goal *goal,
			 uint64_t deadline_ms, struct err_text *text)
{
	const struct network_node *n = &nodes[index];
	const char *missed;

	for (uint32_t i = 0; (missed = check_goal(n, goal));
	     i = (i + 1) % count) {
		if (!network_is_running(&nodes[i]))
			return tell_end(&nodes[i], text);
		if (clock_mono_ms() > deadline_ms)
			return err_set(text, ERR_TIMEOUT, "%s %s; see %s/log%s",
				       n->name, missed, n->dir,
				       count > 1 ? " and the other nodes' logs"
						 : "");
		clock_sleep_ms(POLL_MS);
	}
	return ERR_OK;
}

/* An interrupt must not leave a running node that the manifest does not list.
 */
static enum err spawn_and_save(struct network *net, uint32_t first,
			       uint32_t count, struct err_text *text)
{
	enum err e = ERR_OK, saved = ERR_OK;
	uint32_t running = 0;

	interrupt_defer();
	while (running < count &&
	       !(e = spawn(&net->nodes[first + running], text)))
		running++;
	if (running > 0)
		saved = network_save(net, e ? NULL : text);
	interrupt_allow();
	return e ? e : saved;
}

enum err network_start(struct network *net, uint32_t index, uint64_t timeout_ms,
		       struct err_text *text)
{
	struct network_node *n = &net->nodes[index];
	enum err e;

	if (network_is_running(n))
		return err_set(text, ERR_PROCESS_STATE, "%s is already running",
			       n->name);
	e = net->former_dir[0] ? network_save(net, text) : ERR_OK;
	if (!e)
		e = spawn_and_save(net, index, 1, text);
	if (!e)
		e = wait_for(n, 1, 0, &UP, clock_mono_ms() + timeout_ms, text);
	return e;
}

bool network_confirm_clock(const struct network_node *node)
{
	const uint64_t now_ms = clock_wall_ms();
	json_auto_t *status = NULL;
	json_auto_t *result = NULL;
	struct admin_client *client = NULL;
	struct admin_error error;

	if (file_is_there(node->dir, CLOCK_MARK_FILE))
		return true;

	enum err e = local_node_open(&client, node->socket, NULL);

	if (!e)
		e = admin_client_call(client, "node.status", NULL,
				      CONFIRM_TIMEOUT_MS, &status, &error);
	if (!e &&
	    now_ms > json_get_number(status, "block_time_ms") + CLOCK_JUMP_MS)
		e = admin_client_call(
			client, "clock.confirm",
			json_pack("{s:o}", "time_ms", json_u64(now_ms)),
			CONFIRM_TIMEOUT_MS, &result, &error);
	admin_client_close(&client);
	return !e;
}

static bool wait_gone(const struct network_node *n, uint64_t deadline_ms)
{
	while (network_is_running(n)) {
		if (clock_mono_ms() > deadline_ms)
			return false;
		clock_sleep_ms(POLL_MS);
	}
	return true;
}

enum err network_kill(struct network *net, uint32_t index,
		      struct err_text *text)
{
	struct network_node *n = &net->nodes[index];

	if (!network_is_running(n))
		return err_set(text, ERR_PROCESS_STATE, "%s is not running",
			       n->name);
	kill(n->pid, SIGKILL);
	if (!wait_gone(n, clock_mono_ms() + NETWORK_KILL_TIMEOUT_MS))
		return err_set(text, ERR_TIMEOUT, "%s did not exit in time",
			       n->name);
	n->started = 0;
	return network_save(net, text);
}

void network_stop_nodes(struct network *net, uint64_t timeout_ms)
{
	uint64_t deadline = clock_mono_ms() + timeout_ms;

	for (uint32_t i = 0; i < net->count; i++) {
		if (network_is_running(&net->nodes[i]))
			kill(net->nodes[i].pid, SIGTERM);
	}
	for (uint32_t i = 0; i < net->count; i++) {
		struct network_node *n = &net->nodes[i];

		if (!wait_gone(n, deadline)) {
			kill(n->pid, SIGKILL);
			wait_gone(n, clock_mono_ms() + NETWORK_KILL_TIMEOUT_MS);
		}
		n->started = 0;
	}
}

void network_down(struct network *net, uint64_t timeout_ms)
{
	network_stop_nodes(net, timeout_ms);
	for (uint32_t i = 0; i < net->chain_count; i++) {
		struct testchain *c = &net->chains[i];

		/* What SIGKILL does not end is the system's now. */
		if (testchain_is_running(c) && testchain_end(c, SIGTERM, NULL))
			(void)!testchain_end(c, SIGKILL, NULL);
	}
}

static void add_facts(const struct network *net, uint64_t *cpu, uint64_t *rss)
{
	struct process_facts facts;

	*cpu = *rss = 0;
	for (uint32_t i = 0; i < net->count; i++) {
		if (!process_facts(&facts, net->nodes[i].pid) ||
		    facts.started != net->nodes[i].started)
			continue;
		*cpu += facts.cpu_us;
		*rss += facts.rss_bytes;
	}
}

uint64_t network_cpu_us(const struct network *net)
{
	uint64_t cpu, rss;

	add_facts(net, &cpu, &rss);
	return cpu;
}

uint64_t network_rss_bytes(const struct network *net)
{
	uint64_t cpu, rss;

	add_facts(net, &cpu, &rss);
	return rss;
}

static enum err wait_all(const struct network *net, const struct goal *goal,
			 struct progress *progress, struct err_text *text)
{
	const struct cli *cli = progress->cli;
	uint64_t deadline =
		clock_mono_ms() +
		(cli->timeout_given ? cli->timeout_ms : READY_TIMEOUT_MS);
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < net->count; i++) {
		e = wait_for(net->nodes, net->count, i, goal, deadline, text);
		if (!e)
			progress_step(progress, i + 1);
	}
	if (!e)
		progress_end(progress, net->count);
	return e;
}

enum err network_start_all(struct network *net, const struct cli *cli,
			   struct err_text *text)
{
	struct progress progress;
	enum err e;

	progress_begin(&progress, cli, "starting", "nodes", net->count);
	e = spawn_and_save(net, 0, net->count, text);
	return e ? e : wait_all(net, &READY, &progress, text);
}

/* What is decided for a chain before it is open is refused. */
enum err network_wait_chains(const struct network *net, const struct cli *cli,
			     struct err_text *text)
{
	struct progress progress;

	progress_begin(&progress, cli,
		       net->chain_count > 1 ? "connecting to the EVM chains"
					    : "connecting to the EVM chain",
		       "nodes", net->count);
	return wait_all(net, &CHAINS_OPEN, &progress, text);
}

enum err network_wait_reading(const struct network *net, const struct cli *cli,
			      struct err_text *text)
{
	struct progress progress;

	progress_begin(&progress, cli, "reading the token", "nodes",
		       net->count);
	return wait_all(net, &HAS_READING, &progress, text);
}
