#include "http/pages/console.h"

#include "admin/json/json.h"
#include "admin/server/public.h"
#include "base/arena.h"
#include "base/hex.h"
#include "http/pages/assets.h"
#include "http/transport/mhd.h"
#include "http/api/params.h"
#include "http/server.h"

#include <errno.h>
#include <netinet/in.h>
#include <unistd.h>

#define SECRET_BYTES 32u
#define BODY_BYTES   4096u
#define CONNECTIONS  128u
#define IDLE_S	     30u
#define BEARER	     "Bearer "
#define API	     "/api/"

struct console {
	struct MHD_Daemon *daemon;
	struct console_hooks hooks;
	char secret[2 * SECRET_BYTES + 1];
	char link[2 * SECRET_BYTES + 64];
};

struct upload {
	char body[BODY_BYTES];
	size_t size; /* may exceed BODY_BYTES */
};

/* --- Replies --- */

static enum MHD_Result send_bytes(struct MHD_Connection *mhd, unsigned status,
				  const char *type, const char *data,
				  size_t size)
{
	const char *const headers[][2] = {
		{"Content-Type", type},
		{"Cache-Control", "no-store"},
		{"Content-Security-Policy", ASSET_POLICY_DASHBOARD},
		{"X-Content-Type-Options", "nosniff"},
		{"Referrer-Policy", "no-referrer"},
		{"Cross-Origin-Opener-Policy", "same-origin"},
		{"Cross-Origin-Resource-Policy", "same-origin"},
	};
	struct MHD_Response *response = MHD_create_response_from_buffer(
		size, (void *)(uintptr_t)data, MHD_RESPMEM_MUST_COPY);
	enum MHD_Result queued;

	if (!response)
		return MHD_NO;
	for (size_t i = 0; i < sizeof(headers) / sizeof(headers[0]); i++)
		MHD_add_response_header(response, headers[i][0], headers[i][1]);
	queued = MHD_queue_response(mhd, status, response);
	MHD_destroy_response(response);
	return queued;
}

/* Steals `value`. */
static enum MHD_Result send_json(struct MHD_Connection *mhd, enum err code,
				 json_t *value)
{
	struct buffer *body = buffer_new("", 0);
	enum MHD_Result queued;

	buffer_add_json(body, value);
	json_decref(value);
	queued = send_bytes(mhd, reply_status(code), TYPE_JSON, body->data,
			    body->size);
	buffer_drop(&body);
	return queued;
}

static enum MHD_Result send_error(struct MHD_Connection *mhd,
				  const struct admin_error *error)
{
	json_t *value = rpc_error_value(error->code, NULL, 0, 0);

	json_put(value, "message",
		 json_text(error->message, strlen(error->message)));
	return send_json(mhd, error->code, json_pack("{so}", "error", value));
}

static enum MHD_Result refuse(struct MHD_Connection *mhd, enum err code,
			      const char *why)
{
	struct admin_error error;

	admin_error_set(&error, code, why);
	return send_error(mhd, &error);
}

/* --- Access checks --- */

static const char *header(struct MHD_Connection *mhd, const char *name)
{
	const char *value =
		MHD_lookup_connection_value(mhd, MHD_HEADER_KIND, name);

	return value ? value : "";
}

/* Any port is accepted, because a tunnel may forward from a different port. */
static bool is_loopback(const char *host)
{
	char name[HTTP_HOST_BYTES];

	return host_name(name, host, strlen(host)) &&
	       (strcmp(name, "127.0.0.1") == 0 || strcmp(name, "[::1]") == 0 ||
		strcasecmp(name, "localhost") == 0);
}

static bool is_own_origin(struct MHD_Connection *mhd)
{
	static const char SCHEME[] = "http://";
	const char *origin = header(mhd, "Origin");

	return !origin[0] ||
	       (strncmp(origin, SCHEME, strlen(SCHEME)) == 0 &&
		strcasecmp(origin + strlen(SCHEME), header(mhd, "Host")) == 0);
}

static bool has_secret(const struct console *c, struct MHD_Connection *mhd)
{
	const char *given = header(mhd, "Authorization");

	return strlen(given) == strlen(BEARER) + strlen(c->secret) &&
	       strncmp(given, BEARER, strlen(BEARER)) == 0 &&
	       secret_equal(given + strlen(BEARER), c->secret,
			    strlen(c->secret));
}

/* --- Routes --- */

static enum MHD_Result serve_file(struct MHD_Connection *mhd, const char *path)
{
	const struct asset *file =
		asset_find(strcmp(path, "/") == 0 || asset_is_dashboard(path)
				   ? ASSET_DASHBOARD
				   : path);

	if (strcmp(path, ASSET_DASHBOARD_NODES) == 0)
		return send_json(mhd, ERR_OK, json_pack("{sb}", "console", 1));
	if (!file)
		return refuse(mhd, ERR_NOT_FOUND, NULL);
	return send_bytes(mhd, MHD_HTTP_OK, asset_media_type(file->path),
			  file->data, file->size);
}

/* `route` is "NODE/METHOD". */
static enum err take_route(uint64_t *node, enum rpc_method_id *method,
			   const char *route, struct err_text *text)
{
	const size_t size = strcspn(route, "/");
	char number[24];

	snprintf(number, sizeof(number), "%.*s", (int)size, route);
	if (!route[size] || !parse_u64(number, node))
		return ERR_NOT_FOUND;
	*method = rpc_method_find(route + size + 1, strlen(route + size + 1));
	if (*method == RPC_METHOD_COUNT || !rpc_method(*method)->in_dashboard)
		return err_set(
			text, ERR_RPC_FORBIDDEN,
			"this method is not available through the dashboard");
	return ERR_OK;
}

static enum MHD_Result serve_call(const struct console *c,
				  struct MHD_Connection *mhd, const char *route,
				  const struct upload *upload)
{
	enum rpc_method_id method = RPC_METHOD_COUNT;
	json_t *params = json_object(), *result = NULL;
	struct err_text text = {""};
	struct admin_error error;
	uint64_t node = 0;
	enum err e = take_route(&node, &method, route, &text);

	if (!e && upload->size > 0)
		e = params_add_body(params, upload->body, upload->size, &text);
	if (e)
		admin_error_set(&error, e, text.text);
	else
		e = c->hooks.call(c->hooks.arg, node, method, params, &result,
				  &error);
	json_decref(params);
	return e ? send_error(mhd, &error) : send_json(mhd, ERR_OK, result);
}

static enum MHD_Result serve(const struct console *c,
			     struct MHD_Connection *mhd, const char *verb,
			     const char *path, const struct upload *upload)
{
	const bool is_call = strncmp(path, API, strlen(API)) == 0;

	if (!is_loopback(header(mhd, "Host")))
		return refuse(mhd, ERR_HTTP_HOST, NULL);
	if (!is_own_origin(mhd))
		return refuse(mhd, ERR_RPC_FORBIDDEN,
			      "cross-origin requests are not allowed");
	if (strcmp(verb, is_call ? "POST" : "GET") != 0)
		return refuse(mhd, ERR_HTTP_VERB, NULL);
	if (!is_call)
		return serve_file(mhd, path);
	if (!has_secret(c, mhd))
		return refuse(mhd, ERR_RPC_FORBIDDEN,
			      "missing or wrong access key; open the link that "
			      "bcai-gov dashboard printed");
	if (upload->size > BODY_BYTES)
		return refuse(mhd, ERR_RPC_TOO_LARGE, NULL);
	if (strcmp(path, API "nodes") == 0)
		return send_json(mhd, ERR_OK, c->hooks.look(c->hooks.arg));
	return serve_call(c, mhd, path + strlen(API), upload);
}

/* --- The library --- */

static enum MHD_Result on_data(void *arg, struct MHD_Connection *mhd,
			       const char *path, const char *verb,
			       const char *version, const char *data,
			       size_t *size, void **state)
{
	struct upload *upload = *state;

	(void)version;
	if (!upload) {
		struct err_text text = {""};
		struct head head;
		const enum err e = mhd_check_head(&head, mhd, verb, &text);

		*state = mem_alloc(sizeof(*upload));
		/* The library closes the connection after a response that is
		 * queued before the body has been read. */
		return e ? refuse(mhd, e, text.text) : MHD_YES;
	}
	if (*size == 0)
		return serve(arg, mhd, verb, path, upload);
	if (upload->size + *size <= BODY_BYTES)
		memcpy(upload->body + upload->size, data, *size);
	upload->size += *size;
	*size = 0;
	return upload->size <= HTTP_BODY_BYTES ? MHD_YES : MHD_NO;
}

static void on_end(void *arg, struct MHD_Connection *mhd, void **state,
		   enum MHD_RequestTerminationCode why)
{
	(void)arg;
	(void)mhd;
	(void)why;
	free(*state);
	*state = NULL;
}

/* Open the listening socket here, because the library does not report why it
 * cannot. A `port` of 0 is replaced by the port that the system chose. */
static enum err open_socket(int *out, uint16_t *port, struct err_text *text)
{
	struct sockaddr_in address = {
		.sin_family = AF_INET,
		.sin_port = htons(*port),
		.sin_addr.s_addr = htonl(INADDR_LOOPBACK),
	};
	socklen_t size = sizeof(address);
	const int on = 1;
	const int fd =
		socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (fd < 0 ||
	    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) != 0 ||
	    bind(fd, (struct sockaddr *)&address, size) != 0 ||
	    listen(fd, SOMAXCONN) != 0 ||
	    getsockname(fd, (struct sockaddr *)&address, &size) != 0) {
		err_set(text, ERR_IO, "cannot listen on 127.0.0.1:%u: %s",
			*port, strerror(errno));
		if (fd >= 0)
			close(fd);
		return ERR_IO;
	}
	*port = ntohs(address.sin_port);
	*out = fd;
	return ERR_OK;
}

/* The library takes ownership of `fd`. */
static struct MHD_Daemon *start_daemon(struct console *c, int fd)
{
	return MHD_start_daemon(
		MHD_USE_POLL_INTERNAL_THREAD | MHD_USE_THREAD_PER_CONNECTION |
			MHD_USE_ITC,
		0, NULL, NULL, on_data, c, MHD_OPTION_LISTEN_SOCKET, fd,
		MHD_OPTION_STRICT_FOR_CLIENT, mhd_strictness(),
		MHD_OPTION_URI_LOG_CALLBACK, mhd_skip_cookies, NULL,
		MHD_OPTION_NOTIFY_COMPLETED, on_end, NULL,
		MHD_OPTION_CONNECTION_LIMIT, CONNECTIONS,
		MHD_OPTION_CONNECTION_TIMEOUT, IDLE_S, MHD_OPTION_END);
}

enum err console_new(struct console **out, uint16_t port,
		     const struct console_hooks *hooks, struct err_text *text)
{
	uint8_t secret[SECRET_BYTES];
	struct console *c;
	int fd;
	const enum err e = open_socket(&fd, &port, text);

	*out = NULL;
	if (e)
		return e;
	c = mem_alloc(sizeof(*c));
	random_bytes(secret, sizeof(secret));
	hex_encode(c->secret, secret, sizeof(secret));
	c->hooks = *hooks;
	c->daemon = start_daemon(c, fd);
	if (!c->daemon) {
		free(c);
		return err_set(
			text, ERR_IO,
			"failed to start the HTTP server on 127.0.0.1:%u",
			port);
	}
	snprintf(c->link, sizeof(c->link),
		 "http://127.0.0.1:%u/dashboard#key=%s", port, c->secret);
	*out = c;
	return ERR_OK;
}

const char *console_link(const struct console *c)
{
	return c->link;
}

void console_free(struct console **c)
{
	if (*c)
		MHD_stop_daemon((*c)->daemon);
	free(*c);
	*c = NULL;
}
