#include "admin/client.h"

#include "admin/json/json.h"
#include "admin/json/writer.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/hex.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#define CHUNK_BYTES    (64u << 10)
#define LINE_BYTES_MAX (256u << 20)
/* connect() blocks only if the listen backlog is full. */
#define CONNECT_S 10
#define HANG_HINT                                                              \
	"check its disk and memory, save `bcai-gov debug bundle FILE` and "    \
	"restart it; a request may still be executed if the process resumes"

struct buffer {
	char *data;
	size_t start, size, capacity;
};

struct admin_client {
	struct admin_stream stream; /* zeros: it is the socket */
	int fd;
	uint64_t next_id;
	struct buffer in, out;
	size_t scanned;	 /* of `in`: no newline before that */
	json_t *waiting; /* notifications that came before an answer */
};

/* --- Errors --- */

/* The rest of a message that begins with the error's sentence, or NULL. */
static const char *after_sentence(enum err code, const char *message)
{
	const char *sentence = error_info(code)->sentence;
	const size_t size = strlen(sentence);

	if (strncmp(message, sentence, size) != 0)
		return NULL;
	if (strncmp(message + size, ": ", 2) == 0)
		return message + size + 2;
	return message[size] ? NULL : "";
}

enum err admin_error_set(struct admin_error *error, enum err code,
			 const char *context)
{
	const struct error_info *info = error_info(code);
	/* Callers pass on the complete message of an earlier error. */
	const char *rest = context ? after_sentence(code, context) : NULL;

	if (rest)
		context = rest;
	memset(error, 0, sizeof(*error));
	error->code = code;
	error->number = (int)code;
	snprintf(error->name, sizeof(error->name), "%s", info->name);
	snprintf(error->hint, sizeof(error->hint), "%s", info->hint);
	snprintf(error->message, sizeof(error->message), "%s%s%s",
		 info->sentence, context && *context ? ": " : "",
		 context ? context : "");
	return code;
}

/* This client calls only the methods of its own release. The remedy is in the
 * message, because some callers report no hint. */
static void explain_missing_method(struct admin_error *error)
{
	const size_t used = strlen(error->message);

	snprintf(error->message + used, sizeof(error->message) - used,
		 "; upgrade the node, whose release is too old for this "
		 "bcai-gov");
	snprintf(error->hint, sizeof(error->hint),
		 "if the new release is already installed, restart the node");
}

enum err admin_error_take(struct admin_error *error, const json_t *object)
{
	const json_t *data = json_object_get(object, "data");

	memset(error, 0, sizeof(*error));
	error->number =
		(int)json_integer_value(json_object_get(object, "code"));
	error->code = error_from_number(error->number);
	if (!error->code)
		error->code = ERR_RPC_INTERNAL;
	snprintf(error->name, sizeof(error->name), "%s",
		 json_get_text(data, "name"));
	snprintf(error->message, sizeof(error->message), "%s",
		 json_get_text(object, "message"));
	snprintf(error->hint, sizeof(error->hint), "%s",
		 json_get_text(data, "hint"));
	error->retry_after_ms =
		(uint32_t)json_get_number(data, "retry_after_ms");
	error->from_height = json_get_number(data, "from_height");
	error->searched_from = json_get_number(data, "searched_from");
	error->cause = refusal_cause_from_name(json_get_text(data, "cause"));
	if (error->code == ERR_RPC_METHOD)
		explain_missing_method(error);
	return error->code;
}

const char *admin_error_context(const struct admin_error *error)
{
	const char *rest = after_sentence(error->code, error->message);

	return rest && rest[0] ? rest : error->message;
}

/* --- A node that hangs --- */

/* Returns 0 if the process is in another PID namespace. */
static pid_t server_pid(int fd)
{
	struct ucred server;
	socklen_t size = sizeof(server);

	return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &server, &size) == 0
		       ? server.pid
		       : 0;
}

static bool is_suspended(pid_t pid)
{
	char path[32], line[128];
	const char *name_end;
	FILE *file;

	snprintf(path, sizeof(path), "/proc/%d/stat", (int)pid);
	file = fopen(path, "re");
	if (!file)
		return false;
	name_end = fgets(line, sizeof(line), file) ? strrchr(line, ')') : NULL;
	fclose(file);
	return name_end && strncmp(name_end, ") T", 3) == 0;
}

enum err admin_client_hang_error(const struct admin_client *client,
				 struct admin_error *error)
{
	const pid_t pid = server_pid(client->fd);
	const bool suspended = pid > 0 && is_suspended(pid);
	char process[32] = "";

	admin_error_set(error, ERR_TIMEOUT, NULL);
	if (pid > 0)
		snprintf(process, sizeof(process), " %d", (int)pid);
	snprintf(error->message, sizeof(error->message),
		 "the node's process%s hangs: %s", process,
		 suspended ? "it was suspended by a signal"
			   : "its socket is open, but it does not respond");
	if (suspended)
		snprintf(error->hint, sizeof(error->hint),
			 "resume it with `kill -CONT %d`; the request may then "
			 "still be executed",
			 (int)pid);
	else
		snprintf(error->hint, sizeof(error->hint), HANG_HINT);
	return ERR_TIMEOUT;
}

/* --- Connection --- */

/* A path that is too long can be a link to a shorter one. */
static bool set_address(struct sockaddr_un *address, const char *path)
{
	const size_t capacity = sizeof(address->sun_path);
	char *real = strlen(path) < capacity ? NULL : realpath(path, NULL);
	const char *used = real ? real : path;
	const bool fits = strlen(used) < capacity;

	if (fits)
		memcpy(address->sun_path, used, strlen(used) + 1);
	free(real);
	return fits;
}

enum err admin_client_open(struct admin_client **out, const char *path,
			   struct err_text *text)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	const struct timeval patience = {.tv_sec = CONNECT_S};
	struct admin_client *c;
	int fd;

	*out = NULL;
	if (!set_address(&address, path))
		return err_set(text, ERR_UNREACHABLE,
			       "the socket path is too long: %s", path);
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return err_set(text, ERR_UNREACHABLE, "%s", strerror(errno));
	setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof(patience));
	if (connect(fd, (struct sockaddr *)&address, sizeof(address)) != 0) {
		enum err e =
			errno == EACCES ? ERR_RPC_FORBIDDEN : ERR_UNREACHABLE;

		err_set(text, e, "%s: %s", path,
			errno == EAGAIN ? "the node's process hangs and "
					  "accepts no connections"
					: strerror(errno));
		close(fd);
		return e;
	}
	c = mem_alloc(sizeof(*c));
	c->fd = fd;
	c->waiting = json_array();
	*out = c;
	return ERR_OK;
}

struct admin_client *admin_client_of_stream(const struct admin_stream *stream)
{
	struct admin_client *c = mem_alloc(sizeof(*c));

	c->stream = *stream;
	c->fd = -1;
	return c;
}

void admin_client_close(struct admin_client **client)
{
	struct admin_client *c = *client;

	if (!c)
		return;
	if (c->stream.close)
		c->stream.close(c->stream.context);
	else
		close(c->fd);
	json_decref(c->waiting);
	free(c->in.data);
	free(c->out.data);
	free(c);
	*client = NULL;
}

int admin_client_fd(const struct admin_client *client)
{
	return client->fd;
}

static void make_room(struct buffer *b, size_t more)
{
	size_t used = b->size - b->start;
	size_t capacity = b->capacity ? b->capacity : CHUNK_BYTES;

	if (b->size + more <= b->capacity)
		return;
	if (b->start > 0) {
		memmove(b->data, b->data + b->start, used);
		b->start = 0;
		b->size = used;
	}
	while (capacity < used + more)
		capacity *= 2;
	if (capacity == b->capacity)
		return;
	b->data = mem_resize(b->data, capacity);
	b->capacity = capacity;
}

void admin_client_queue(struct admin_client *client, const char *line,
			size_t size)
{
	make_room(&client->out, size);
	memcpy(client->out.data + client->out.size, line, size);
	client->out.size += size;
}

void admin_client_request(struct admin_client *client, uint64_t id,
			  const char *method, json_t *params)
{
	struct json_writer w = {NULL, 0, 0};
	json_t *line = json_object();

	json_put(line, "jsonrpc", json_string("2.0"));
	json_put(line, "id", json_integer((json_int_t)id));
	json_put(line, "method", json_cstring(method));
	json_put(line, "params", params ? params : json_object());
	/* Release 0.6.0 returns a hidden tally only with this member. */
	if (strcmp(method, "proposal.get") == 0 ||
	    strcmp(method, "tally.get") == 0)
		json_put(line, "hidden", json_true());
	json_write(&w, line);
	json_write_raw(&w, "\n");
	json_decref(line);
	admin_client_queue(client, w.data, w.size);
	free(w.data);
}

size_t admin_client_unsent(const struct admin_client *client)
{
	return client->out.size - client->out.start;
}

enum err admin_client_flush(struct admin_client *client)
{
	struct buffer *b = &client->out;

	while (b->start < b->size) {
		ssize_t n =
			send(client->fd, b->data + b->start, b->size - b->start,
			     MSG_NOSIGNAL | MSG_DONTWAIT);

		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return errno == EAGAIN ? ERR_OK : ERR_UNREACHABLE;
		b->start += (size_t)n;
	}
	b->start = b->size = 0;
	return ERR_OK;
}

/* Reads all there is; what came before the end of the stream is kept. */
static enum err pump_in(struct admin_client *c)
{
	struct buffer *b = &c->in;

	for (;;) {
		ssize_t n;
		size_t moved = b->start;

		make_room(b, CHUNK_BYTES);
		if (b->start == 0)
			c->scanned -= moved;
		n = recv(c->fd, b->data + b->size, CHUNK_BYTES, MSG_DONTWAIT);
		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0 && errno == EAGAIN)
			return ERR_OK;
		if (n <= 0)
			return ERR_UNREACHABLE;
		b->size += (size_t)n;
		if (b->size - b->start > LINE_BYTES_MAX)
			return ERR_TOO_LARGE;
		if (n < (ssize_t)CHUNK_BYTES)
			return ERR_OK;
	}
}

enum err admin_client_pump(struct admin_client *client)
{
	enum err sent = admin_client_flush(client);
	enum err e = pump_in(client);

	return e ? e : sent;
}

bool admin_client_line(struct admin_client *client, struct bytes *line)
{
	struct buffer *b = &client->in;
	char *end = client->scanned < b->size
			    ? memchr(b->data + client->scanned, '\n',
				     b->size - client->scanned)
			    : NULL;

	if (!end) {
		client->scanned = b->size;
		if (b->start == b->size)
			b->start = b->size = client->scanned = 0;
		return false;
	}
	line->data = (const uint8_t *)b->data + b->start;
	line->size = (size_t)(end - b->data) - b->start;
	b->start += line->size + 1;
	client->scanned = b->start;
	return true;
}

/* The next line as JSON, waiting for it. *line is NULL on failure. */
static enum err wait_line(struct admin_client *c, uint64_t deadline_ms,
			  json_t **line, struct admin_error *error)
{
	enum err e = ERR_OK;
	struct bytes text;

	*line = NULL;
	for (;;) {
		struct pollfd p = {.fd = c->fd, .events = POLLIN};
		uint64_t now;

		if (admin_client_line(c, &text))
			break;
		if (e == ERR_TOO_LARGE)
			return admin_error_set(
				error, ERR_CHECK_FAILED,
				"the response exceeds the limit of 256 MiB; "
				"check that the socket belongs to a node");
		if (e)
			return admin_error_set(error, ERR_UNREACHABLE,
					       "the connection was closed");
		now = clock_mono_ms();
		if (now >= deadline_ms)
			return admin_error_set(error, ERR_TIMEOUT, NULL);
		if (admin_client_unsent(c) > 0)
			p.events |= POLLOUT;
		if (poll(&p, 1,
			 (int)(deadline_ms - now < 60000 ? deadline_ms - now
							 : 60000)) != 0)
			e = admin_client_pump(c);
	}
	*line = json_loadb((const char *)text.data, text.size, 0, NULL);
	if (!*line)
		return admin_error_set(error, ERR_RPC_PARSE,
				       "the node's response is not valid JSON");
	return ERR_OK;
}

enum err admin_client_call(struct admin_client *client, const char *method,
			   json_t *params, uint64_t timeout_ms, json_t **result,
			   struct admin_error *error)
{
	uint64_t deadline_ms = clock_mono_ms() + timeout_ms;
	uint64_t id = ++client->next_id;
	json_t *line;
	enum err e;

	*result = NULL;
	admin_client_request(client, id, method, params);
	e = admin_client_flush(client);
	if (e)
		e = pump_in(client); /* It may have said why. */
	for (;;) {
		const json_t *answered;

		e = wait_line(client, deadline_ms, &line, error);
		if (e)
			return e;
		answered = json_object_get(line, "id");
		if (!answered)
			json_array_append(client->waiting, line);
		else if (json_is_null(answered) ||
			 json_get_number(line, "id") == id)
			break;
		json_decref(line);
	}
	if (json_object_get(line, "error")) {
		e = admin_error_take(error, json_object_get(line, "error"));
	} else {
		*result = json_incref(json_object_get(line, "result"));
		if (!*result)
			e = admin_error_set(
				error, ERR_RPC_PARSE,
				"the node's response has no result");
	}
	json_decref(line);
	return e;
}

enum err admin_client_next(struct admin_client *client, uint64_t timeout_ms,
			   json_t **params, struct admin_error *error)
{
	uint64_t deadline_ms = clock_mono_ms() + timeout_ms;
	json_t *line;
	enum err e = ERR_OK;

	*params = NULL;
	if (client->stream.next)
		return client->stream.next(client->stream.context, timeout_ms,
					   params, error);
	if (json_array_size(client->waiting) > 0) {
		line = json_incref(json_array_get(client->waiting, 0));
		json_array_remove(client->waiting, 0);
	} else {
		e = wait_line(client, deadline_ms, &line, error);
	}
	if (e)
		return e;
	if (json_object_get(line, "error"))
		e = admin_error_take(error, json_object_get(line, "error"));
	else
		*params = json_incref(json_object_get(line, "params"));
	if (!e && !*params)
		e = admin_error_set(error, ERR_RPC_PARSE,
				    "the node sent an event without params");
	json_decref(line);
	return e;
}

size_t admin_submit_line(char *out, size_t capacity, uint64_t id,
			 struct bytes raw, bool finalized, uint64_t timeout_ms)
{
	int n, m;

	assert(capacity >= ADMIN_SUBMIT_LINE_BYTES(raw.size));
	n = snprintf(out, capacity,
		     ADMIN_LINE_HEAD
		     "%" PRIu64
		     ",\"method\":\"tx.submit\",\"params\":{\"tx\":\"",
		     id);
	hex_encode(out + n, raw.data, raw.size);
	n += (int)(2 * raw.size);
	m = snprintf(out + n, capacity - (size_t)n,
		     "\",\"wait\":\"%s\",\"timeout_ms\":%" PRIu64 "}}\n",
		     finalized ? "finalized" : "accepted", timeout_ms);
	return (size_t)n + (size_t)m;
}

size_t admin_request_renumber(char **line, size_t size, uint64_t id)
{
	const char *old_id = *line + strlen(ADMIN_LINE_HEAD);
	const char *rest = old_id + strspn(old_id, "0123456789");
	const size_t tail = size - (size_t)(rest - *line);
	const size_t room = sizeof(ADMIN_LINE_HEAD "18446744073709551615");
	char *out = mem_alloc(room + tail);
	const size_t head =
		(size_t)snprintf(out, room, ADMIN_LINE_HEAD "%" PRIu64, id);

	memcpy(out + head, rest, tail);
	free(*line);
	*line = out;
	return head + tail;
}
