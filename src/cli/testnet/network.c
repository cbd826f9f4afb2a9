#include "cli/testnet/network.h"

#include "admin/json/genesis_json.h"
#include "admin/json/json_file.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/cli.h"
#include "cli/core/process.h"
#include "cli/core/render.h"
#include "cli/evm/binding.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/chain_members.h"
#include "cli/setup/setup.h"
#include "crypto/keystore.h"
#include "http/tls.h"

#include <errno.h>
#include <ftw.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define TLS_CERT_FILE	 "cert.pem"
#define TLS_KEY_FILE	 "key.pem"
#define READY_TIMEOUT_MS 120000u
#define KILL_TIMEOUT_MS	 10000u
#define POLL_MS		 20u
#define WEIGHT		 100u
#define ADDRESS_TRIES	 3
#define SOCKET_PATH_MAX	 107u
#define CONFIG_BYTES	 (64u << 10)
#define STATE_BYTES_MAX	 (16u << 20)

#define REASON_HEAD_BYTES 140u
#define REASON_TAIL_BYTES 80u

/* --- The file that remembers --- */

static json_t *node_value(const struct network_node *n)
{
	json_t *o = json_object();

	json_put(o, "name", json_string(n->name));
	json_put(o, "role",
		 json_string(n->observer ? "observer" : "validator"));
	json_put(o, "socket", json_cstring(n->socket));
	json_put(o, "pid", json_integer(n->pid));
	json_put(o, "p2p", json_cstring(n->p2p));
	json_put(o, "http", json_cstring(n->http));
	json_put(o, "node_id", json_string(n->node_id));
	return o;
}

static json_t *chains_value(const struct network *net)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < net->chain_count; i++)
		json_push(list, testchain_value(&net->chains[i]));
	return list;
}

json_t *network_value(const struct network *net)
{
	json_t *o = json_object(), *list = json_array();

	for (uint32_t i = 0; i < net->count; i++)
		json_push(list, node_value(&net->nodes[i]));
	json_put(o, "dir", json_cstring(net->dir));
	json_put(o, "chain_id", json_cstring(net->chain_id));
	json_put(o, "nodes", list);
	json_put(o, "keys", json_cstring(net->keys));
	if (net->certificate[0])
		json_put(o, "certificate", json_cstring(net->certificate));
	if (net->chain_count > 0)
		json_put(o, "chains", chains_value(net));
	return o;
}

static enum err state_path(char out[FILE_PATH_BYTES], const char *dir)
{
	return file_path(out, dir, CLI_TESTNET_FILE);
}

enum err network_save(const struct network *net, struct err_text *text)
{
	json_t *o = network_value(net), *row;
	char path[FILE_PATH_BYTES], *dump;
	size_t i;
	enum err e = state_path(path, net->dir);

	json_array_foreach (json_object_get(o, "nodes"), i, row) {
		json_put(row, "dir", json_cstring(net->nodes[i].dir));
		json_put(row, "started", json_u64(net->nodes[i].started));
	}
	dump = json_dumps(o, JSON_INDENT(2));
	json_decref(o);
	if (!e)
		e = dump ? file_replace(path, dump, strlen(dump), 0600, text)
			 : ERR_NO_MEMORY;
	free(dump);
	return e;
}

static void copy_text(char *out, size_t size, const json_t *o, const char *name)
{
	snprintf(out, size, "%s", json_get_text(o, name));
}

/* The process that listens on a Unix socket, or 0. */
static pid_t listener_of(const char *path)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	struct ucred peer = {.pid = 0};
	socklen_t size = sizeof(peer);
	int fd;

	if (strlen(path) > SOCKET_PATH_MAX)
		return 0;
	memcpy(address.sun_path, path, strlen(path));
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return 0;
	if (connect(fd, (struct sockaddr *)&address, sizeof(address)) != 0 ||
	    getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0)
		peer.pid = 0;
	close(fd);
	return peer.pid;
}

/* The process that last locked a data directory, or 0. */
static pid_t last_locker_of(const char *dir)
{
	char path[FILE_PATH_BYTES], line[16];
	FILE *f = file_path(path, dir, "LOCK") ? NULL : fopen(path, "re");
	pid_t pid = 0;

	if (!f)
		return 0;
	if (fgets(line, sizeof(line), f))
		pid = (pid_t)strtol(line, NULL, 10);
	fclose(f);
	return pid;
}

/* Find a node that was started by hand. The process may receive signals later,
 * so it must both have locked the directory and serve the node's socket. */
static void adopt_process(struct network_node *n)
{
	const pid_t pid = last_locker_of(n->dir);
	struct process_facts facts;

	if (pid <= 0 || !process_facts(&facts, pid) ||
	    listener_of(n->socket) != pid)
		return;
	n->pid = pid;
	n->started = facts.started;
}

enum err network_load(struct network *net, const char *dir,
		      struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	const json_t *row;
	json_t *o;
	size_t i;
	enum err e = state_path(path, dir);

	memset(net, 0, sizeof(*net));
	if (!e)
		e = json_file_read(&o, path, STATE_BYTES_MAX, text);
	if (e == ERR_NOT_FOUND)
		return err_set(text, e,
			       "%s contains no test network; create one with "
			       "testnet up, or select another with --dir",
			       dir);
	if (e)
		return e;
	copy_text(net->dir, sizeof(net->dir), o, "dir");
	copy_text(net->keys, sizeof(net->keys), o, "keys");
	copy_text(net->certificate, sizeof(net->certificate), o, "certificate");
	copy_text(net->chain_id, sizeof(net->chain_id), o, "chain_id");
	json_array_foreach (json_object_get(o, "nodes"), i, row) {
		struct network_node *n = &net->nodes[net->count];

		if (net->count == NETWORK_NODES_MAX)
			break;
		net->count++;
		copy_text(n->name, sizeof(n->name), row, "name");
		n->observer =
			strcmp(json_get_text(row, "role"), "observer") == 0;
		copy_text(n->dir, sizeof(n->dir), row, "dir");
		copy_text(n->socket, sizeof(n->socket), row, "socket");
		copy_text(n->p2p, sizeof(n->p2p), row, "p2p");
		copy_text(n->http, sizeof(n->http), row, "http");
		copy_text(n->node_id, sizeof(n->node_id), row, "node_id");
		n->pid = (pid_t)json_get_number(row, "pid");
		n->started = json_get_number(row, "started");
		if (!network_is_running(n))
			adopt_process(n);
	}
	json_array_foreach (json_object_get(o, "chains"), i, row)
		if (net->chain_count < NETWORK_CHAINS_MAX)
			testchain_load(&net->chains[net->chain_count++],
				       net->dir, row);
	json_decref(o);
	if (net->count == 0)
		return err_set(text, ERR_DATA_DAMAGED, "%s", path);
	return ERR_OK;
}

/* --- Processes --- */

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
	bool (*is_reached)(const json_t *answer);
	const char *missed;
};

static bool is_up(const json_t *answer)
{
	(void)answer;
	return true;
}

static bool is_ready(const json_t *answer)
{
	return json_get_flag(answer, "ready");
}

static bool are_validators_online(const json_t *status)
{
	return json_get_number(status, "weight_online") ==
	       json_get_number(status, "weight_total");
}

static bool are_chains_open(const json_t *answer)
{
	size_t open = 0, i;
	const json_t *chain;

	json_array_foreach (answer, i, chain)
		open += json_get_flag(chain, "open") &&
			json_get_flag(chain, "reachable") &&
			!json_get_number(chain, "unbacked");
	return open > 0 && open == json_array_size(answer);
}

static const struct goal UP = {"node.status", is_up, "does not respond"};
static const struct goal READY = {"node.ready", is_ready, "is not ready"};
static const struct goal ALL_ONLINE = {"node.status", are_validators_online,
				       "still reports a validator as offline"};
static const struct goal CHAINS_OPEN = {
	"chain.status", are_chains_open,
	"is still waiting for its EVM chain to open: more than two thirds of "
	"the validators must attest the same contracts"};

static bool has_reached(const struct network_node *n, const struct goal *goal)
{
	struct admin_client *client = NULL;
	struct admin_error error;
	json_t *result = NULL;
	bool yes;

	if (admin_client_open(&client, n->socket, NULL))
		return false;
	yes = !admin_client_call(client, goal->method, NULL, 2000, &result,
				 &error) &&
	      goal->is_reached(result);
	json_decref(result);
	admin_client_close(&client);
	return yes;
}

/* Wait until nodes[index] reaches the goal. Fails as soon as any of the nodes
 * has exited, because the goal can depend on all of them. */
static enum err wait_for(const struct network_node *nodes, uint32_t count,
			 uint32_t index, const struct goal *goal,
			 uint64_t deadline_ms, struct err_text *text)
{
	const struct network_node *n = &nodes[index];

	while (!has_reached(n, goal)) {
		for (uint32_t i = 0; i < count; i++) {
			if (!network_is_running(&nodes[i]))
				return tell_end(&nodes[i], text);
		}
		if (clock_mono_ms() > deadline_ms)
			return err_set(text, ERR_TIMEOUT, "%s %s; see %s/log%s",
				       n->name, goal->missed, n->dir,
				       count > 1 ? " and the other nodes' logs"
						 : "");
		clock_sleep_ms(POLL_MS);
	}
	return ERR_OK;
}

enum err network_start(struct network *net, uint32_t index, uint64_t timeout_ms,
		       struct err_text *text)
{
	struct network_node *n = &net->nodes[index];
	enum err e;

	if (network_is_running(n))
		return err_set(text, ERR_PROCESS_STATE, "%s is already running",
			       n->name);
	e = spawn(n, text);
	if (!e)
		e = network_save(net, text);
	if (!e)
		e = wait_for(n, 1, 0, &UP, clock_mono_ms() + timeout_ms, text);
	return e;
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
	if (!wait_gone(n, clock_mono_ms() + KILL_TIMEOUT_MS))
		return err_set(text, ERR_TIMEOUT, "%s did not exit in time",
			       n->name);
	n->started = 0;
	return network_save(net, text);
}

static void end_nodes(struct network *net, uint64_t timeout_ms)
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
			wait_gone(n, clock_mono_ms() + KILL_TIMEOUT_MS);
		}
		n->started = 0;
	}
}

void network_down(struct network *net, uint64_t timeout_ms)
{
	end_nodes(net, timeout_ms);
	for (uint32_t i = 0; i < net->chain_count; i++) {
		struct testchain *c = &net->chains[i];

		/* What SIGKILL does not end is the system's now. */
		if (testchain_is_running(c) && testchain_end(c, SIGTERM, NULL))
			(void)!testchain_end(c, SIGKILL, NULL);
	}
}

static int remove_one(const char *path, const struct stat *st, int kind,
		      struct FTW *where)
{
	(void)st;
	(void)kind;
	(void)where;
	return remove(path);
}

enum err network_remove(const char *dir, struct err_text *text)
{
	if (nftw(dir, remove_one, 16, FTW_DEPTH | FTW_PHYS) != 0)
		return file_fail(text, errno, "remove", dir);
	return ERR_OK;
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

/* --- Making one --- */

static enum err make_folder(const char *path, struct err_text *text)
{
	if (mkdir(path, 0700) != 0 && errno != EEXIST)
		return file_fail(text, errno, "create directory", path);
	return ERR_OK;
}

/* A key for EVM chains, in clear as all of a local network. */
static enum err make_evm_key(struct evm_address *out, const char *keys,
			     const char *name, struct err_text *text)
{
	struct evm_key *key = evm_key_new();
	enum err e = keystore_create_evm(keys, name, key, NULL,
					 KEY_COST_INTERACTIVE, text);

	*out = *evm_key_address(key);
	evm_key_free(&key);
	return e;
}

/* Folder and keys of one node. */
static enum err make_node(struct network *net, uint32_t index,
			  const struct network_spec *spec,
			  struct err_text *text)
{
	const bool observer = index >= spec->validators;
	struct network_node *n = &net->nodes[index];
	struct secret_key *key = secret_key_new();
	char keys[FILE_PATH_BYTES];
	enum err e;

	snprintf(n->name, sizeof(n->name), "node%" PRIu32, index);
	n->observer = observer;
	e = file_path(n->dir, net->dir, n->name);
	if (!e)
		e = file_path(n->socket, n->dir, "admin.sock");
	if (!e)
		e = file_path(keys, n->dir, "keys");
	if (!e && strlen(n->socket) > SOCKET_PATH_MAX)
		e = err_set(text, ERR_USAGE,
			    "the directory's path is too long for a Unix "
			    "socket; use a shorter --dir");
	if (!e)
		e = make_folder(n->dir, text);
	if (!e)
		e = keystore_create(keys, "node", key, NULL,
				    KEY_COST_INTERACTIVE, text);
	hex_encode(n->node_id, secret_key_public(key)->b, PUBLIC_KEY_BYTES);
	if (!e && !observer && spec->chains)
		e = make_evm_key(&n->member, keys, "chain", text);
	if (!e && !observer && spec->chains)
		e = make_evm_key(&n->payer, keys, "payer", text);
	if (!e && !observer)
		e = genesis_add_validator(spec->genesis, secret_key_public(key),
					  WEIGHT, n->name, text);
	secret_key_free(&key);
	return e;
}

static enum err make_certificate(struct network *net, struct err_text *text)
{
	char key[FILE_PATH_BYTES];
	enum err e = file_path(net->certificate, net->dir, TLS_CERT_FILE);

	if (!e)
		e = file_path(key, net->dir, TLS_KEY_FILE);
	return e ? e : tls_make_local(net->certificate, key, text);
}

static bool has_setting(const struct network_spec *spec, const char *key)
{
	return spec->settings && strstr(spec->settings, key);
}

static void set_url(struct network_node *n, bool is_first,
		    const struct network_spec *spec, unsigned port)
{
	const char *scheme =
		spec->tls || has_setting(spec, "http.cert:") ? "https" : "http";

	if (spec->http_listen && !spec->http_listen[0])
		return;
	if (spec->http_listen && is_first)
		snprintf(n->http, sizeof(n->http), "%s://%s", scheme,
			 spec->http_listen);
	else
		snprintf(n->http, sizeof(n->http), "%s://127.0.0.1:%u", scheme,
			 port);
}

/* Two ports a node. All are held until every node has its own. */
static enum err take_ports(struct network *net, const struct network_spec *spec,
			   struct err_text *text)
{
	int held[2 * NETWORK_NODES_MAX];
	uint32_t taken = 0;
	enum err e = ERR_OK;

	while (taken < 2 * net->count) {
		struct network_node *n = &net->nodes[taken / 2];
		uint16_t port;

		e = process_free_port(&port, &held[taken], text);
		if (e)
			break;
		if (taken++ % 2)
			set_url(n, n == net->nodes, spec, port);
		else
			snprintf(n->p2p, sizeof(n->p2p), "127.0.0.1:%u",
				 (unsigned)port);
	}
	for (uint32_t i = 0; i < taken; i++)
		close(held[i]);
	return e;
}

static void write_http(FILE *f, const struct network *net,
		       const struct network_node *n)
{
	if (n->http[0])
		fprintf(f, "http.listen: \"%s\"\n", strrchr(n->http, '/') + 1);
	if (net->certificate[0])
		fprintf(f,
			"http.cert: \"%s\"\nhttp.key: \"%s/" TLS_KEY_FILE
			"\"\n",
			net->certificate, net->dir);
}

static void write_chains(FILE *f, const struct network *net,
			 const struct network_spec *spec)
{
	/* All polling intervals are multiples of stagger_ms. Only several
	 * validators need it to be longer than a block, to relay in turn. */
	const char *timing = spec->fast && spec->validators == 1
				     ? "stagger_ms: 1000\nresend_ms: 5000\n"
				     : "stagger_ms: 3000\nresend_ms: 5000\n";

	if (net->chain_count > 0)
		fputs("main_chain:\n", f);
	for (uint32_t i = 0; i < net->chain_count; i++) {
		const struct testchain *c = &net->chains[i];
		const struct chain_section section = {
			.chain = c->id,
			.end_point = c->end_point,
			.contracts = c->contracts,
			.payer = "payer",
			.start_block = c->start_block,
			.more = timing,
		};

		chain_section_write(f, 2, &section);
	}
}

static enum err write_config(const struct network *net, uint32_t index,
			     const struct network_spec *spec,
			     struct err_text *text)
{
	const struct network_node *n = &net->nodes[index];
	long cores = sysconf(_SC_NPROCESSORS_ONLN);
	long workers = cores / (long)net->count;
	char path[FILE_PATH_BYTES], *data = NULL;
	size_t size = 0;
	FILE *f = open_memstream(&data, &size);
	enum err e = file_path(path, n->dir, "config.yaml");

	assert(f);
	fprintf(f, "node_name: %s\nlisten: \"%s\"\n", n->name, n->p2p);
	write_http(f, net, n);
	if (!has_setting(spec, "workers:"))
		fprintf(f, "workers: %ld\n", workers < 1 ? 1 : workers);
	if (spec->settings)
		fputs(spec->settings, f);
	write_chains(f, net, spec);
	for (uint32_t i = 0, k = 0; i < net->count && k < 32; i++) {
		if (i == index || net->nodes[i].observer)
			continue;
		fprintf(f, "%s  - \"%s@%s\"\n", k++ ? "" : "bootstrap:\n",
			net->nodes[i].node_id, net->nodes[i].p2p);
	}
	fclose(f);
	if (!e)
		e = file_replace(path, data, size, 0600, text);
	free(data);
	return e;
}

/* One copy on the disk serves all nodes: nobody writes to it. */
static enum err write_genesis(const struct network *net,
			      const struct genesis *genesis,
			      struct err_text *text)
{
	char first[FILE_PATH_BYTES], path[FILE_PATH_BYTES];
	enum err e = file_path(first, net->nodes[0].dir, "genesis.json");

	if (!e)
		e = genesis_json_write(genesis, first, text);
	for (uint32_t i = 1; !e && i < net->count; i++) {
		e = file_path(path, net->nodes[i].dir, "genesis.json");
		if (!e && link(first, path) != 0)
			e = genesis_json_write(genesis, path, text);
	}
	return e;
}

/* The genesis is whole only when every validator has its key. */
static enum err make_sign_logs(const struct network *net,
			       const struct genesis *genesis,
			       struct err_text *text)
{
	struct public_key key;
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < net->count; i++) {
		const struct network_node *n = &net->nodes[i];
		bool good = hex_decode(key.b, PUBLIC_KEY_BYTES, n->node_id,
				       strlen(n->node_id));

		assert(good);
		e = setup_sign_log(n->dir, genesis, &key, text);
	}
	return e;
}

static enum err make_all(struct network *net, const struct network_spec *spec,
			 struct err_text *text)
{
	uint32_t total = spec->validators + spec->observers;
	enum err e = ERR_OK;

	if (spec->validators < 1 || total > NETWORK_NODES_MAX ||
	    spec->validators > LIMIT_VALIDATORS)
		return err_set(text, ERR_USAGE,
			       "a network needs 1 to %u validators and can "
			       "have at most %u nodes",
			       LIMIT_VALIDATORS, NETWORK_NODES_MAX);
	for (uint32_t i = 0; !e && i < total; i++) {
		e = make_node(net, i, spec, text);
		net->count = i + 1;
	}
	if (!e)
		e = genesis_check(spec->genesis, text);
	if (!e)
		e = write_genesis(net, spec->genesis, text);
	if (!e)
		e = make_sign_logs(net, spec->genesis, text);
	return e;
}

/* ---- Chains ---- */

static uint64_t stake_of(const struct genesis *genesis)
{
	uint64_t sum = 0;

	for (uint32_t i = 0; i < genesis->account_count; i++)
		sum += genesis->accounts[i].stake;
	return sum;
}

/* The gateways' members and who relays to them. */
static enum err take_members(const struct network *net, struct members *members,
			     struct evm_address *payers, struct err_text *text)
{
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < net->count; i++) {
		if (net->nodes[i].observer)
			continue;
		payers[members->count] = net->nodes[i].payer;
		e = members_add(members, &net->nodes[i].member, WEIGHT, text);
	}
	return e;
}

static enum err make_chains(struct network *net,
			    const struct network_spec *spec,
			    const struct cli *cli, struct err_text *text)
{
	struct evm_address payers[LIMIT_VALIDATORS];
	struct members members = {.count = 0};
	struct evm_key *faucet = evm_key_new();
	struct progress progress;
	enum err e = keystore_create_evm(net->keys, "faucet", faucet, NULL,
					 KEY_COST_INTERACTIVE, text);

	if (!e)
		e = take_members(net, &members, payers, text);
	progress_begin(&progress, cli, "creating", "chains", spec->chains);
	for (uint32_t i = 0; !e && i < spec->chains; i++) {
		const struct testchain_spec order = {
			.faucet = faucet,
			.members = members.list,
			.member_count = members.count,
			.payers = payers,
			.payer_count = members.count,
			.is_second = i > 0,
			.binding = binding_of_genesis(spec->genesis),
			.stake = i == 0 ? stake_of(spec->genesis) : 0,
		};

		net->chain_count = i + 1;
		e = testchain_new(&net->chains[i], net->dir, i, text);
		if (!e)
			e = testchain_furnish(&net->chains[i], &order, text);
		progress_step(&progress, i + 1);
	}
	evm_key_free(&faucet);
	return e;
}

/* Wait until all nodes reach the first goal, then the next, within one timeout.
 * `goals` ends with NULL. */
static enum err wait_all(const struct network *net,
			 const struct goal *const *goals,
			 struct progress *progress, struct err_text *text)
{
	const struct cli *cli = progress->cli;
	uint64_t deadline =
		clock_mono_ms() +
		(cli->timeout_given ? cli->timeout_ms : READY_TIMEOUT_MS);
	enum err e = ERR_OK;

	for (size_t g = 0; !e && goals[g]; g++) {
		for (uint32_t i = 0; !e && i < net->count; i++) {
			e = wait_for(net->nodes, net->count, i, goals[g],
				     deadline, text);
			if (!e && g == 0)
				progress_step(progress, i + 1);
		}
	}
	if (!e)
		progress_end(progress, net->count);
	return e;
}

/* READY needs only a quorum, so it does not show that the network tolerates the
 * loss of a validator. */
static enum err start_all(struct network *net, const struct cli *cli,
			  struct err_text *text)
{
	const struct goal *const goals[] = {&READY, &ALL_ONLINE, NULL};
	struct progress progress;
	enum err e = ERR_OK;

	progress_begin(&progress, cli, "starting", "nodes", net->count);
	for (uint32_t i = 0; !e && i < net->count; i++)
		e = spawn(&net->nodes[i], text);
	if (!e)
		e = network_save(net, text);
	return e ? e : wait_all(net, goals, &progress, text);
}

/* What is decided for a chain before it is open is refused. */
static enum err open_chains(const struct network *net, const struct cli *cli,
			    struct err_text *text)
{
	const struct goal *const goals[] = {&CHAINS_OPEN, NULL};
	struct progress progress;

	progress_begin(&progress, cli,
		       net->chain_count > 1 ? "connecting to the EVM chains"
					    : "connecting to the EVM chain",
		       "nodes", net->count);
	return wait_all(net, goals, &progress, text);
}

/* Somebody else may take a port between our look and the node's bind. */
static enum err start_somewhere(struct network *net, const struct cli *cli,
				const struct network_spec *spec,
				struct err_text *text)
{
	enum err e = ERR_OK;

	for (int i = 0; i < ADDRESS_TRIES; i++) {
		e = take_ports(net, spec, text);
		for (uint32_t n = 0; !e && n < net->count; n++)
			e = write_config(net, n, spec, text);
		if (!e)
			e = start_all(net, cli, text);
		if (!e)
			return e;
		end_nodes(net, KILL_TIMEOUT_MS);
		if (!strstr(text->text, "Address already in use"))
			break;
	}
	return e;
}

enum err network_up(struct network *net, const struct cli *cli,
		    const struct network_spec *spec, struct err_text *text)
{
	char path[FILE_PATH_BYTES], full[4096];
	enum err e;

	memset(net, 0, sizeof(*net));
	e = make_folder(spec->dir, text);
	if (e)
		return e;
	if (!realpath(spec->dir, full) || strlen(full) >= sizeof(net->dir))
		return err_set(text, ERR_IO, "the path of %s is too long",
			       spec->dir);
	snprintf(net->dir, sizeof(net->dir), "%.*s", (int)sizeof(net->dir) - 1,
		 full);
	snprintf(net->chain_id, sizeof(net->chain_id), "%s",
		 spec->genesis->chain_id);
	e = state_path(path, net->dir);
	if (!e && access(path, F_OK) == 0)
		e = err_set(
			text, ERR_FILE_EXISTS,
			"%s already contains a network; restart it with "
			"testnet start, or delete the directory and all its "
			"files with testnet down --remove",
			net->dir);
	if (!e)
		e = file_path(net->keys, net->dir, "keys");
	if (!e)
		e = make_folder(net->keys, text);
	if (!e)
		e = make_all(net, spec, text);
	if (!e && spec->tls)
		e = make_certificate(net, text);
	if (!e && spec->chains)
		e = make_chains(net, spec, cli, text);
	if (!e)
		e = start_somewhere(net, cli, spec, text);
	if (!e && spec->chains)
		e = open_chains(net, cli, text);
	if (e)
		network_down(net, KILL_TIMEOUT_MS);
	return e;
}
