/* The file testnet.json, which lists the nodes and chains of a local network.
 */
#include "cli/testnet/internal.h"

#include "admin/json/json_file.h"
#include "cli/core/process.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define SOCKET_PATH_MAX 107u
#define STATE_BYTES_MAX (16u << 20)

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

enum err network_manifest_path(char out[FILE_PATH_BYTES], const char *dir)
{
	return file_path(out, dir, CLI_TESTNET_FILE);
}

enum err network_save(const struct network *net, struct err_text *text)
{
	json_t *o = network_value(net), *row;
	char path[FILE_PATH_BYTES], *dump;
	size_t i;
	enum err e = network_manifest_path(path, net->dir);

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
	enum err e = network_manifest_path(path, dir);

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
