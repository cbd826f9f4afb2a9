/* Requests over HTTP/1, which libmicrohttpd parses.
 *
 * The library calls http1_on_data() for the head, for each piece of the body,
 * and then repeatedly until a response is queued. */
#include "http/server.h"

#include "base/arena.h"
#include "base/assert.h"
#include "http/transport/mhd.h"

#define LARGE_HEAD_BYTES 2048U
#define BLOCK_BYTES	 256U /* a stream's buffer; only HTTP/1.0 uses it */

struct http1_request {
	struct request request; /* must be first */
	ev_io hang_up;
};

static ev_io *hang_up_of(struct request *r)
{
	return &((struct http1_request *)r)->hang_up;
}

static struct connection *connection_of(struct MHD_Connection *mhd)
{
	return MHD_get_connection_info(mhd, MHD_CONNECTION_INFO_SOCKET_CONTEXT)
		->socket_context;
}

struct visit {
	field_visitor *visitor;
	void *arg;
};

static enum MHD_Result on_field(void *arg, enum MHD_ValueKind kind,
				const char *name, size_t name_size,
				const char *value, size_t value_size)
{
	const struct field field = {name, name_size, value, value_size};
	const struct visit *v = arg;

	(void)kind;
	return v->visitor(v->arg, &field) ? MHD_YES : MHD_NO;
}

static void visit(const struct request *r, enum field_kind kind,
		  field_visitor *visitor, void *arg)
{
	struct visit v = {visitor, arg};

	MHD_get_connection_values_n(
		r->connection->mhd,
		kind == FIELD_HEADER ? MHD_HEADER_KIND : MHD_GET_ARGUMENT_KIND,
		on_field, &v);
}

/* Call this only from the library's callbacks. */
static void suspend(struct request *r)
{
	if (!r->is_suspended)
		MHD_suspend_connection(r->connection->mhd);
	request_suspend(r);
}

static void resume(struct request *r)
{
	MHD_resume_connection(r->connection->mhd);
	shard_wake(r->connection->shard);
}

static void drop(struct request *r)
{
	connection_drop(r->connection);
}

static const struct http_protocol HTTP1 = {visit, resume, drop};

void http1_on_drop(struct connection *c)
{
	/* Before it starts a connection, the library may close the descriptor
	 * without notice. shards.c repeats the drop at the start. */
	if (c->mhd)
		shutdown(c->fd, SHUT_RDWR);
	handshake_resume(c);
	if (c->request)
		request_drop(c->request);
}

/* --- The response --- */

static ssize_t on_writable(void *arg, uint64_t offset, char *out, size_t room)
{
	struct request *r = arg;
	const ssize_t size = r->read(r->state, out, room);

	(void)offset;
	if (r->is_dropped)
		return MHD_CONTENT_READER_END_WITH_ERROR;
	if (size == 0)
		suspend(r);
	return size == BODY_END ? MHD_CONTENT_READER_END_OF_STREAM : size;
}

/* The library does not watch a suspended connection. */
static void on_hang_up(struct ev_loop *loop, ev_io *w, int events)
{
	(void)events;
	ev_io_stop(loop, w);
	request_drop(w->data);
}

static struct MHD_Response *stream_response(struct request *r)
{
	ev_io *hang_up = hang_up_of(r);

	ev_io_init(hang_up, on_hang_up, r->connection->fd, EV_READ);
	hang_up->data = r;
	ev_io_start(r->connection->server->loop, hang_up);
	reply_header(r, "Connection", "close");
	return MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, BLOCK_BYTES,
						 on_writable, r, NULL);
}

static void drop_body(void *arg)
{
	struct buffer *body = arg;

	buffer_drop(&body);
}

static struct MHD_Response *buffer_response(struct buffer *body)
{
	if (!body)
		return MHD_create_response_from_buffer(0, NULL,
						       MHD_RESPMEM_PERSISTENT);
	return MHD_create_response_from_buffer_with_free_callback_cls(
		body->size, body->data, drop_body, buffer_share(body));
}

static enum MHD_Result send_reply(struct request *r)
{
	struct MHD_Response *response =
		r->read ? stream_response(r) : buffer_response(r->held);
	enum MHD_Result queued;
	struct field header;

	assert(response);
	for (size_t at = 0; fields_next(&r->reply_headers, &at, &header);)
		MHD_add_response_header(response, header.name, header.value);
	queued = MHD_queue_response(r->connection->mhd, r->status, response);
	MHD_destroy_response(response);
	r->connection->keeps_next = reply_has_body(r);
	reply_on_queued(r);
	return queued;
}

/* --- The request --- */

/* Load balancers send their health checks as HTTP/1.0 without Host. Browsers
 * never do, so this permits no DNS rebinding. */
static bool may_omit_host(const struct request *r, const char *version)
{
	return r->route->class == ROUTE_READY &&
	       strcmp(version, MHD_HTTP_VERSION_1_0) == 0 &&
	       strcmp(r->verb, "POST") != 0;
}

static void take_head(struct request *r, const char *version)
{
	struct connection *c = r->connection;
	struct err_text text = {""};
	struct head head;
	const enum err e = mhd_check_head(&head, c->mhd, r->verb, &text);

	if (e && (e != ERR_HTTP_HOST || !may_omit_host(r, version))) {
		reply_error(r, e, text.text, 0);
		return;
	}
	if (mhd_head_size(c->mhd) > LARGE_HEAD_BYTES)
		shards_expect_large_heads(c->server);
	request_admit(r, e ? "localhost" : head.host);
}

static struct request *begin(struct connection *c, const char *verb,
			     const char *target, const char *version)
{
	struct http1_request *own = mem_alloc(sizeof(*own));
	struct request *r = &own->request;

	c->request = r;
	request_init(r, c, &HTTP1);
	request_begin(r, verb, target_path(target, &r->host, &r->host_size));
	r->is_dropped = c->is_dropped;
	take_head(r, version);
	/* After a refusal, the end of the request body is unknown. */
	if (r->status)
		reply_header(r, "Connection", "close");
	return r;
}

enum MHD_Result http1_on_data(void *arg, struct MHD_Connection *mhd,
			      const char *path, const char *verb,
			      const char *version, const char *data,
			      size_t *size, void **state)
{
	struct request *r = *state;

	(void)arg;
	if (!r) {
		r = *state = begin(connection_of(mhd), verb, path, version);
		return r->status ? send_reply(r) : MHD_YES;
	}
	if (r->is_dropped)
		return MHD_NO;
	if (*size > 0) {
		request_add_body(r, data, *size);
		*size = 0;
		/* The library cannot respond in the middle of a body, so an
		 * oversized body is read to its end, up to twice the limit. */
		return r->body_size / 2 <= HTTP_BODY_BYTES ? MHD_YES : MHD_NO;
	}
	request_serve(r);
	if (r->is_dropped)
		return MHD_NO;
	if (r->status)
		return send_reply(r);
	suspend(r);
	return MHD_YES;
}

void http1_on_end(void *arg, struct MHD_Connection *mhd, void **state,
		  enum MHD_RequestTerminationCode why)
{
	struct request *r = *state;
	struct connection *c = connection_of(mhd);

	(void)arg;
	(void)why;
	/* The head was never completed, possibly because it did not fit. */
	if (!r) {
		if (c)
			shards_expect_large_heads(c->server);
		return;
	}
	ev_io_stop(c->server->loop, hang_up_of(r));
	request_fini(r);
	free(r);
	*state = c->request = NULL;
	connection_set_spare(c);
}
