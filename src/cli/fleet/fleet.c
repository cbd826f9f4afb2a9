#include "cli/fleet/fleet.h"

#include "admin/methods/overview_text.h"
#include "admin/server/public.h"
#include "base/arena.h"
#include "base/clock.h"
#include "cli/core/local_node.h"
#include "cli/core/retry.h"
#include "cli/fleet/roots.h"
#include "cli/remote/reader.h"
#include "cli/remote/transport.h"

#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <unistd.h>

#define EVERY_MS       1000u
#define PATIENCE_MS    5000u
#define STEP_MS	       50u
#define END_MS	       500u
#define OVERVIEW_BYTES (64u << 10)

struct watched {
	struct fleet *fleet;
	const char *given;
	pthread_t thread;
	struct transport *transport; /* NULL for a local socket */
	struct admin_client
		*client; /* used by the thread; NULL if not connected */
	/* Under the fleet's lock. */
	json_t *overview; /* the latest response */
	json_t *problem;  /* of the last call; NULL: none */
	uint64_t heard_ms;
};

struct fleet {
	pthread_mutex_t lock;
	struct watched *nodes;
	size_t count, started;
	struct roots *roots; /* under the lock */
	const char *ca_file;
	struct reader_keys *keys;
	uint64_t patience_ms;
	atomic_bool is_ending;
	atomic_size_t running;
};

/* --- Requests --- */

const char *fleet_address(const struct fleet *f, size_t node,
			  char socket[FILE_PATH_BYTES])
{
	const struct watched *w = &f->nodes[node];

	if (w->transport)
		return w->given;
	/* Check on every call, because the directory may be created later. */
	if (!file_is_there(w->given, ".") ||
	    file_path(socket, w->given, "admin.sock"))
		snprintf(socket, FILE_PATH_BYTES, "%s", w->given);
	return NULL;
}

static enum err connect_to(struct admin_client **client,
			   const struct watched *w, struct admin_error *error)
{
	char path[FILE_PATH_BYTES];
	struct err_text text = {""};
	const size_t node = (size_t)(w - w->fleet->nodes);
	enum err e;

	fleet_address(w->fleet, node, path);
	e = local_node_open(client, path, &text);
	if (e && !strchr(path, '/') && access(path, F_OK) != 0)
		err_set(&text, e,
			"%.100s does not exist; for a remote node, give a URL "
			"that starts with https:// or http://",
			path);
	return e ? admin_error_set(error, e, text.text) : ERR_OK;
}

/* Retry after a rate limit of the node or its proxy, which is no sign of a
 * failed node. Other errors are shown until a later poll succeeds. */
static enum err call_http(const struct fleet *f, struct transport *transport,
			  const char *method, const json_t *params,
			  json_t **result, struct admin_error *error)
{
	const uint64_t until_ms = clock_mono_ms() + f->patience_ms;

	transport_use_keys(transport, reader_key, f->keys);
	for (;;) {
		const enum err e =
			transport_call(transport, method, params,
				       f->patience_ms, result, error);

		if (!e || f->is_ending ||
		    !retry_pause_as_requested(RETRY_HTTP_LIMIT | RETRY_OUTAGE,
					      error, until_ms))
			return e;
	}
}

static enum err ask_overview(struct watched *w, json_t **overview,
			     struct admin_error *error)
{
	const char *method = rpc_method(RPC_NODE_OVERVIEW)->name;
	const uint64_t patience_ms = w->fleet->patience_ms;
	enum err e;

	if (w->transport)
		return call_http(w->fleet, w->transport, method, NULL, overview,
				 error);
	if (!w->client && connect_to(&w->client, w, error))
		return error->code;
	e = admin_client_call(w->client, method, NULL, patience_ms, overview,
			      error);
	/* Keep the connection after a timeout: new connections would fill the
	 * listen backlog of a suspended node. */
	if (e && e != ERR_TIMEOUT)
		admin_client_close(&w->client);
	return e == ERR_TIMEOUT ? admin_client_hang_error(w->client, error) : e;
}

static bool is_overview(const json_t *o)
{
	const json_t *lines = json_object_get(o, "lines"), *line;
	uint64_t height;
	size_t i;

	json_array_foreach (lines, i, line) {
		if (!json_get_text(line, "question")[0] ||
		    !json_get_text(line, "level")[0] ||
		    !json_get_text(line, "answer")[0])
			return false;
	}
	return json_array_size(lines) == OVERVIEW_LINES &&
	       json_get_u64(json_object_get(o, "height"), &height) &&
	       json_dumpb(o, NULL, 0, JSON_COMPACT) <= OVERVIEW_BYTES;
}

static void visit(struct watched *w)
{
	struct fleet *f = w->fleet;
	struct admin_error error;
	json_t *overview = NULL;
	enum err e = ask_overview(w, &overview, &error);

	if (!e && !is_overview(overview))
		e = admin_error_set(
			&error, ERR_CHECK_FAILED,
			"the node sent an invalid node.overview response");
	if (!e && w->transport)
		json_put(overview, "access", json_string("public"));
	pthread_mutex_lock(&f->lock);
	json_decref(w->problem);
	w->problem = e ? json_text(error.message, strlen(error.message)) : NULL;
	if (!e) {
		json_decref(w->overview);
		w->overview = json_incref(overview);
		w->heard_ms = clock_mono_ms();
		roots_note(f->roots, (size_t)(w - f->nodes), overview);
	}
	json_decref(overview);
	pthread_mutex_unlock(&f->lock);
}

static void *watch(void *arg)
{
	struct watched *w = arg;
	struct fleet *f = w->fleet;

	while (!f->is_ending) {
		visit(w);
		for (unsigned ms = 0; ms < EVERY_MS && !f->is_ending;
		     ms += STEP_MS)
			clock_sleep_ms(STEP_MS);
	}
	f->running--;
	return NULL;
}

static enum err call_url(const struct watched *w, enum rpc_method_id method,
			 const json_t *params, json_t **result,
			 struct admin_error *error)
{
	struct transport *transport;
	struct err_text text = {""};
	enum err e;

	if (rpc_method(method)->role != RPC_READ || !public_may_call(method))
		return admin_error_set(error, ERR_RPC_FORBIDDEN,
				       "only public read methods are available "
				       "for a node given by URL");
	e = transport_new(&transport, w->given, w->fleet->ca_file, &text);
	if (e)
		return admin_error_set(error, e, text.text);
	e = call_http(w->fleet, transport, rpc_method(method)->name, params,
		      result, error);
	transport_free(&transport);
	return e;
}

enum err fleet_call(const struct fleet *f, uint64_t node,
		    enum rpc_method_id method, json_t *params, json_t **result,
		    struct admin_error *error)
{
	struct admin_client *client;
	enum err e;

	if (node >= f->count)
		return admin_error_set(error, ERR_NOT_FOUND, "no such node");
	if (f->nodes[node].transport)
		return call_url(&f->nodes[node], method, params, result, error);
	if (connect_to(&client, &f->nodes[node], error))
		return error->code;
	e = admin_client_call(client, rpc_method(method)->name,
			      json_incref(params), f->patience_ms, result,
			      error);
	admin_client_close(&client);
	return e;
}

/* --- Current state --- */

static bool is_overdue(const struct watched *w)
{
	return clock_mono_ms() - w->heard_ms > w->fleet->patience_ms + EVERY_MS;
}

/* A short label from the node's URL or path, used until the node reports its
 * name. */
static const char *short_label(const struct watched *w, const char *label)
{
	const char *end = label + strlen(label);

	if (w->transport)
		return strstr(label, "://") + strlen("://");
	if (strcmp(basename(label), "admin.sock") == 0)
		end = basename(label);
	while (end > label && end[-1] == '/')
		end--;
	while (end > label && end[-1] != '/')
		end--;
	return end;
}

static json_t *row_of(const struct watched *w)
{
	const char *label =
		w->transport ? transport_url(w->transport) : w->given;
	const char *name = json_get_text(w->overview, "name");
	const bool is_silent = w->problem || is_overdue(w);
	json_t *row = json_object();

	if (!name[0])
		name = short_label(w, label);
	json_put(row, "node", json_text(label, strlen(label)));
	json_put(row, "name", json_text(name, strlen(name)));
	json_put(row, "overview",
		 w->overview && !is_silent ? json_deep_copy(w->overview)
					   : json_null());
	json_put(row, "problem",
		 w->problem  ? json_deep_copy(w->problem)
		 : is_silent ? json_string("the request timed out")
			     : json_null());
	json_put(row, "silent_ms",
		 json_count(is_silent ? clock_mono_ms() - w->heard_ms : 0));
	return row;
}

json_t *fleet_look(struct fleet *f)
{
	json_t *rows = json_array(), *all = json_object();

	pthread_mutex_lock(&f->lock);
	for (size_t i = 0; i < f->count; i++)
		json_push(rows, row_of(&f->nodes[i]));
	json_put(all, "nodes", rows);
	json_put(all, "disagreements", roots_disagreements(f->roots, rows));
	pthread_mutex_unlock(&f->lock);
	return all;
}

void fleet_wait(struct fleet *f)
{
	for (size_t i = 0; i < f->count;) {
		const struct watched *w = &f->nodes[i];
		bool is_known;

		pthread_mutex_lock(&f->lock);
		is_known = w->overview || w->problem || is_overdue(w);
		pthread_mutex_unlock(&f->lock);
		if (is_known)
			i++;
		else
			clock_sleep_ms(STEP_MS);
	}
}

/* --- Start and stop --- */

static enum err take_node(struct fleet *f, const char *given, bool is_url,
			  struct err_text *text)
{
	struct watched *w = &f->nodes[f->count++];

	w->fleet = f;
	w->given = given;
	w->heard_ms = clock_mono_ms();
	if (!given || !given[0])
		return err_set(
			text, ERR_USAGE,
			"NODE must be a data directory, a socket or a URL");
	return is_url ? transport_new(&w->transport, given, f->ca_file, text)
		      : ERR_OK;
}

static enum err take_nodes(struct fleet *f, const struct cli *cli,
			   struct err_text *text)
{
	const char *url = cli_option(cli, "node");
	enum err e = ERR_OK;

	if (cli->word_count == 0 && cli->remote)
		return take_node(f, url ? url : getenv("BCAI_GOV_NODE"), true,
				 text);
	if (cli->word_count == 0)
		return take_node(f, cli->socket, false, text);
	for (int i = 0; !e && i < cli->word_count; i++)
		e = take_node(f, cli->words[i], strstr(cli->words[i], "://"),
			      text);
	return e;
}

static bool has_url(const struct fleet *f)
{
	for (size_t i = 0; i < f->count; i++) {
		if (f->nodes[i].transport)
			return true;
	}
	return false;
}

static enum err start_threads(struct fleet *f, struct err_text *text)
{
	sigset_t all, before;
	int failed = 0;

	/* The method table is initialised lazily, so do that before the threads
	 * start. */
	rpc_method(RPC_NODE_OVERVIEW);
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	while (!failed && f->started < f->count) {
		struct watched *w = &f->nodes[f->started];

		failed = pthread_create(&w->thread, NULL, watch, w);
		f->started += !failed;
		f->running += !failed;
	}
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	return failed ? file_fail(text, failed, "start", "a thread") : ERR_OK;
}

static void fleet_free(struct fleet **fleet)
{
	struct fleet *f = *fleet;

	f->is_ending = true;
	for (size_t i = 0; i < f->started; i++)
		pthread_join(f->nodes[i].thread, NULL);
	for (size_t i = 0; i < f->count; i++) {
		transport_free(&f->nodes[i].transport);
		admin_client_close(&f->nodes[i].client);
		json_decref(f->nodes[i].overview);
		json_decref(f->nodes[i].problem);
	}
	roots_free(&f->roots);
	reader_free(&f->keys);
	pthread_mutex_destroy(&f->lock);
	free(f->nodes);
	free(f);
	*fleet = NULL;
}

enum err fleet_new(struct fleet **out, struct cli *cli, struct err_text *text)
{
	const size_t room = cli->word_count ? (size_t)cli->word_count : 1;
	const char *ca_file = cli_option(cli, "ca-file");
	struct fleet *f = mem_alloc(sizeof(*f));
	enum err e;

	pthread_mutex_init(&f->lock, NULL);
	f->nodes = mem_alloc(room * sizeof(*f->nodes));
	f->roots = roots_new(room);
	f->ca_file = ca_file ? ca_file : getenv("BCAI_GOV_CA_FILE");
	f->patience_ms = cli->timeout_given ? cli->timeout_ms : PATIENCE_MS;
	f->keys = reader_new(cli);
	e = take_nodes(f, cli, text);
	if (!e && has_url(f))
		e = reader_open_early(f->keys, text);
	if (!e)
		e = start_threads(f, text);
	if (e)
		fleet_free(&f);
	*out = f;
	return e;
}

int fleet_end(struct fleet **f, int code)
{
	const uint64_t until_ms = clock_mono_ms() + END_MS;

	(*f)->is_ending = true;
	while ((*f)->running > 0 && clock_mono_ms() < until_ms)
		clock_sleep_ms(STEP_MS / 5);
	if ((*f)->running > 0) {
		/* exit() would run library destructors while that thread still
		 * uses the libraries. */
		fflush(NULL);
		_exit(code);
	}
	fleet_free(f);
	return code;
}
