/* Each HTTP/2 stream is an "exchange" here, because a stream is an event stream
 * elsewhere. The library's callbacks only mark an exchange as due, and
 * http2_serve() advances it. Handlers therefore never reenter the library, and
 * a request that is reset in the same packet never reaches the node. */
#include "http/transport/http2.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "http/transport/http2_head.h"
#include "http/server.h"

#include <nghttp2/nghttp2.h>
#include <sys/mman.h>
#include <unistd.h>
#include <utlist.h>

#define STREAMS_MAX                                                            \
	100U /* clients assume this until they have the settings               \
	      */
/* A body is consumed as it arrives, so a large window costs no memory. */
#define WINDOW_BYTES (1 << 20)
/* Enough for the headers that all API responses share. */
#define DEFLATE_TABLE_BYTES 1024U
#define REPLY_HEADERS_MAX   32U
/* Estimates that include the library's records. */
#define EXCHANGE_BYTES	   (2048U + REQUEST_OWN_BYTES)
#define QUEUED_FRAME_BYTES 256U

enum exchange_state {
	EXCHANGE_HEAD,
	EXCHANGE_BODY,
	EXCHANGE_RECEIVED, /* or refused; its response is not queued yet */
	EXCHANGE_SENDING,
	EXCHANGE_SENT,
};

struct exchange {
	struct request request; /* must be first */
	struct http2 *session;
	int32_t id;
	enum exchange_state state;
	bool is_due;
	struct http2_head head;
	size_t unsent_bytes; /* at the end of request.held */
	struct exchange *prev, *next;
};

struct http2 {
	struct connection *connection;
	void (*wake)(struct connection *c);
	nghttp2_session *library;
	struct http2_budget budget;
	struct exchange *exchanges;
	struct http2_output *out; /* during http2_send() */
	size_t unsent_bytes;	  /* of all exchanges */
	uint32_t error;		  /* for GOAWAY */
	bool has_failed;	  /* `library` may only be deleted */
};

static void check_result(struct http2 *h, ssize_t result)
{
	if (result >= 0 || !nghttp2_is_fatal((int)result))
		return;
	h->has_failed = true;
	connection_drop(h->connection);
}

void http2_refuse(struct http2 *h, const char *limit)
{
	struct connection *c = h->connection;

	if (c->is_dropped)
		return;
	if (lasting_is_due(&c->server->http2.refused, clock_mono_ms()))
		log_info(HTTP,
			 "closed an HTTP/2 connection: it exceeded the limit "
			 "on %s",
			 limit);
	h->error = NGHTTP2_ENHANCE_YOUR_CALM;
	connection_drop(c);
}

/* --- Exchanges --- */

static void visit(const struct request *r, enum field_kind kind,
		  field_visitor *visitor, void *arg)
{
	const struct http2_head *head = &((const struct exchange *)r)->head;
	const struct fields *list =
		kind == FIELD_HEADER ? &head->headers : &head->arguments;
	struct field field;

	for (size_t at = 0; fields_next(list, &at, &field);) {
		if (!visitor(arg, &field))
			return;
	}
}

static void set_due(struct request *r)
{
	struct exchange *x = (struct exchange *)r;

	x->is_due = true;
	x->session->wake(r->connection);
}

static const struct http_protocol HTTP2 = {visit, set_due, set_due};

static struct exchange *exchange_of(nghttp2_session *library, int32_t id)
{
	return nghttp2_session_get_stream_user_data(library, id);
}

static void exchange_free(struct http2 *h, struct exchange *x)
{
	request_fini(&x->request);
	http2_head_clear(&x->head);
	h->unsent_bytes -= x->unsent_bytes;
	DL_DELETE(h->exchanges, x);
	free(x);
}

/* This includes the resets that a client provokes with invalid frames, and the
 * refusals that no rate limit covers. A few compressed bytes cause either. */
static bool was_wasted(const struct exchange *x)
{
	return x->state != EXCHANGE_SENT || !x->request.is_served ||
	       x->request.status == MHD_HTTP_TOO_MANY_REQUESTS;
}

static int on_close(nghttp2_session *library, int32_t id, uint32_t code,
		    void *arg)
{
	struct exchange *x = exchange_of(library, id);
	struct http2 *h = arg;

	(void)code;
	if (!x)
		return 0;
	/* A proxy resets a stream for each visitor who leaves. */
	if (was_wasted(x) && !h->connection->is_proxy &&
	    !http2_budget_reset(&h->budget, clock_mono_ms()))
		http2_refuse(h, "reset or refused requests");
	exchange_free(h, x);
	return 0;
}

static nghttp2_nv header_of(const char *name, const char *value)
{
	return (nghttp2_nv){(uint8_t *)name, (uint8_t *)value, strlen(name),
			    strlen(value), NGHTTP2_NV_FLAG_NONE};
}

/* --- Receiving --- */

static int on_begin(nghttp2_session *library, const nghttp2_frame *frame,
		    void *arg)
{
	struct http2 *h = arg;
	struct exchange *x;

	if (h->connection->is_dropped)
		return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
	if (frame->headers.cat != NGHTTP2_HCAT_REQUEST)
		return 0;
	x = mem_alloc(sizeof(*x));
	x->session = h;
	x->id = frame->hd.stream_id;
	request_init(&x->request, h->connection, &HTTP2);
	DL_APPEND(h->exchanges, x);
	return nghttp2_session_set_stream_user_data(library, x->id, x);
}

static int on_header(nghttp2_session *library, const nghttp2_frame *frame,
		     const uint8_t *name, size_t name_size,
		     const uint8_t *value, size_t value_size, uint8_t flags,
		     void *h)
{
	const struct field header = {(const char *)name, name_size,
				     (const char *)value, value_size};
	struct exchange *x = exchange_of(library, frame->hd.stream_id);

	(void)flags;
	if (!x)
		return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
	/* Trailers are counted and ignored. */
	if (frame->headers.cat == NGHTTP2_HCAT_REQUEST
		    ? http2_head_add(&x->head, header)
		    : http2_head_charge(&x->head, &header))
		return 0;
	http2_refuse(h, "header list size");
	return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
}

static void take_head(struct exchange *x)
{
	struct request *r = &x->request;
	struct err_text text = {""};
	struct head head;
	const enum err e = http2_head_check(&x->head, &head, &text);

	x->state = EXCHANGE_BODY;
	request_begin(r, x->head.verb, x->head.path ? x->head.path : "/");
	if (e)
		reply_error(r, e, text.text, 0);
	else
		request_admit(r, head.host);
}

static void invite_body(struct exchange *x)
{
	const char *expected = request_header(&x->request, "Expect");
	const nghttp2_nv status = header_of(":status", "100");

	if (expected && strcasecmp(expected, "100-continue") == 0)
		check_result(x->session,
			     nghttp2_submit_headers(x->session->library,
						    NGHTTP2_FLAG_NONE, x->id,
						    NULL, &status, 1, NULL));
}

static void stop_receiving(struct exchange *x)
{
	x->state = EXCHANGE_RECEIVED;
	set_due(&x->request);
}

static int on_frame(nghttp2_session *library, const nghttp2_frame *frame,
		    void *arg)
{
	struct exchange *x = exchange_of(library, frame->hd.stream_id);
	const bool is_head = frame->hd.type == NGHTTP2_HEADERS &&
			     frame->headers.cat == NGHTTP2_HCAT_REQUEST;

	(void)arg;
	if (!x || (frame->hd.type != NGHTTP2_HEADERS &&
		   frame->hd.type != NGHTTP2_DATA))
		return 0;
	if (is_head)
		take_head(x);
	if (x->state != EXCHANGE_BODY)
		return 0;
	if (x->request.status || frame->hd.flags & NGHTTP2_FLAG_END_STREAM)
		stop_receiving(x);
	else if (is_head)
		invite_body(x);
	return 0;
}

static int on_body(nghttp2_session *library, uint8_t flags, int32_t id,
		   const uint8_t *data, size_t size, void *arg)
{
	struct exchange *x = exchange_of(library, id);
	struct http2 *h = arg;

	(void)flags;
	if (!x || x->state != EXCHANGE_BODY || x->request.is_dropped)
		return 0;
	http2_budget_reward_body(&h->budget, size);
	/* Unlike in HTTP/1, the head need not announce a body. */
	if (strcmp(x->request.verb, "POST") != 0)
		reply_error(&x->request, ERR_HTTP_REQUEST, HEAD_UNWANTED_BODY,
			    0);
	else
		request_add_body(&x->request, (const char *)data, size);
	if (x->request.status || x->request.body_size > HTTP_BODY_BYTES)
		stop_receiving(x);
	return 0;
}

void http2_receive(struct http2 *h, const uint8_t *data, size_t size)
{
	const char *limit =
		http2_budget_receive(&h->budget, data, size, clock_mono_ms());

	if (limit)
		http2_refuse(h, limit);
	if (!h->connection->is_dropped)
		check_result(h,
			     nghttp2_session_mem_recv(h->library, data, size));
}

/* --- Responding --- */

static ssize_t read_held(struct exchange *x, char *out, size_t room,
			 uint32_t *flags)
{
	const struct buffer *body = x->request.held;
	const size_t size = x->unsent_bytes < room ? x->unsent_bytes : room;

	memcpy(out, body->data + body->size - x->unsent_bytes, size);
	x->unsent_bytes -= size;
	x->session->unsent_bytes -= size;
	if (x->unsent_bytes == 0)
		*flags |= NGHTTP2_DATA_FLAG_EOF;
	return (ssize_t)size;
}

static ssize_t read_stream(struct request *r, char *out, size_t room,
			   uint32_t *flags)
{
	const ssize_t size = r->is_suspended ? 0 : r->read(r->state, out, room);

	if (size == 0 || r->is_dropped) {
		request_suspend(r);
		return NGHTTP2_ERR_DEFERRED;
	}
	if (size != BODY_END)
		return size;
	*flags |= NGHTTP2_DATA_FLAG_EOF;
	return 0;
}

/* Write the payload of a DATA frame directly to its place in the output. The
 * library calls on_send_data() next, which adds the frame's head. */
static ssize_t on_read(nghttp2_session *library, int32_t id, uint8_t *unused,
		       size_t room, uint32_t *flags,
		       nghttp2_data_source *source, void *arg)
{
	struct exchange *x = exchange_of(library, id);
	struct http2 *h = arg;
	char *out =
		(char *)h->out->data + h->out->size + HTTP2_FRAME_HEAD_BYTES;

	(void)unused;
	(void)source;
	assert(h->out->size <= HTTP2_TURN_BYTES);
	if (!x || x->request.is_dropped)
		return NGHTTP2_ERR_DEFERRED;
	if (room > HTTP2_DATA_BYTES)
		room = HTTP2_DATA_BYTES;
	*flags |= NGHTTP2_DATA_FLAG_NO_COPY;
	return x->request.read ? read_stream(&x->request, out, room, flags)
			       : read_held(x, out, room, flags);
}

static int on_send_data(nghttp2_session *library, nghttp2_frame *frame,
			const uint8_t *head, size_t size,
			nghttp2_data_source *source, void *arg)
{
	struct http2 *h = arg;

	(void)library;
	(void)frame;
	(void)source;
	memcpy(h->out->data + h->out->size, head, HTTP2_FRAME_HEAD_BYTES);
	h->out->size += HTTP2_FRAME_HEAD_BYTES + size;
	http2_budget_reward_body(&h->budget, size);
	return h->out->size < HTTP2_TURN_BYTES ? 0 : NGHTTP2_ERR_PAUSE;
}

static ssize_t on_send(nghttp2_session *library, const uint8_t *data,
		       size_t size, int flags, void *arg)
{
	struct http2_output *out = ((struct http2 *)arg)->out;

	(void)library;
	(void)flags;
	if (out->size >= HTTP2_TURN_BYTES)
		return NGHTTP2_ERR_WOULDBLOCK;
	if (size > HTTP2_TURN_BYTES - out->size)
		size = HTTP2_TURN_BYTES - out->size;
	memcpy(out->data + out->size, data, size);
	out->size += size;
	return (ssize_t)size;
}

/* The upload of a refused request is not reset, because curl 7.88 would discard
 * the response. It is ignored, within the deadline and the frame budget. */
static int on_sent(nghttp2_session *library, const nghttp2_frame *frame,
		   void *arg)
{
	struct exchange *x = exchange_of(library, frame->hd.stream_id);

	(void)arg;
	if (x && frame->hd.flags & NGHTTP2_FLAG_END_STREAM)
		x->state = EXCHANGE_SENT;
	return 0;
}

static nghttp2_nv date_header(struct http2_shared *all)
{
	const time_t now = (time_t)(network_time_ms() / 1000);
	nghttp2_nv header;
	struct tm tm;

	if (now != all->date_time)
		strftime(all->date, sizeof(all->date),
			 "%a, %d %b %Y %H:%M:%S GMT", gmtime_r(&now, &tm));
	all->date_time = now;
	header = header_of("date", all->date);
	/* Dates would displace the constant headers from the table. */
	header.flags = NGHTTP2_NV_FLAG_NO_INDEX;
	return header;
}

static int submit_response(const struct exchange *x)
{
	static const nghttp2_data_provider BODY = {.read_callback = on_read};
	const struct request *r = &x->request;
	nghttp2_nv headers[REPLY_HEADERS_MAX];
	char status[12];
	char length[24];
	struct field field;
	size_t count = 0;

	snprintf(status, sizeof(status), "%u", r->status);
	headers[count++] = header_of(":status", status);
	headers[count++] = date_header(&r->connection->server->http2);
	if (r->held && !r->read && r->status != MHD_HTTP_NOT_MODIFIED) {
		snprintf(length, sizeof(length), "%zu", r->held->size);
		headers[count++] = header_of("content-length", length);
	}
	assert(count + r->reply_headers.count <= REPLY_HEADERS_MAX);
	/* The library copies the names in lower case. */
	for (size_t at = 0; fields_next(&r->reply_headers, &at, &field);)
		headers[count++] = header_of(field.name, field.value);
	return nghttp2_submit_response(x->session->library, x->id, headers,
				       count, reply_has_body(r) ? &BODY : NULL);
}

static void respond(struct http2 *h, struct exchange *x)
{
	struct request *r = &x->request;

	x->state = EXCHANGE_SENDING;
	if (reply_has_body(r) && !r->read)
		x->unsent_bytes = r->held->size;
	h->unsent_bytes += x->unsent_bytes;
	/* The response may have to wait for all earlier responses. */
	request_allow(r, h->unsent_bytes);
	check_result(h, submit_response(x));
	http2_budget_reward_response(&h->budget);
	reply_on_queued(r);
	/* An event stream would otherwise keep its head for hours. */
	http2_head_clear(&x->head);
	r->verb = r->path = r->host = NULL;
}

static void advance(struct http2 *h, struct exchange *x)
{
	struct request *r = &x->request;

	if (x->state == EXCHANGE_RECEIVED && !r->is_dropped)
		request_serve(r);
	x->is_due = false;
	/* No other frame can arrive until a header block is complete. */
	if (r->is_dropped && x->state == EXCHANGE_HEAD)
		connection_drop(h->connection);
	else if (r->is_dropped)
		check_result(h, nghttp2_submit_rst_stream(
					h->library, NGHTTP2_FLAG_NONE, x->id,
					NGHTTP2_CANCEL));
	else if (x->state != EXCHANGE_RECEIVED)
		check_result(h, nghttp2_session_resume_data(h->library, x->id));
	else if (r->status)
		respond(h, x);
	else
		request_suspend(r);
}

void http2_serve(struct http2 *h)
{
	for (struct exchange *x = h->exchanges; x; x = x->next) {
		if (x->is_due && !h->connection->is_dropped)
			advance(h, x);
	}
}

bool http2_send(struct http2 *h, struct http2_output *out)
{
	out->size = 0;
	if (h->connection->is_dropped && !h->has_failed)
		check_result(h, nghttp2_session_terminate_session(h->library,
								  h->error));
	if (h->has_failed)
		return false;
	h->out = out;
	check_result(h, nghttp2_session_send(h->library));
	h->out = NULL;
	return out->size >= HTTP2_TURN_BYTES;
}

/* --- The session --- */

bool http2_is_over(const struct http2 *h)
{
	return h->has_failed || (!nghttp2_session_want_read(h->library) &&
				 !nghttp2_session_want_write(h->library));
}

bool http2_has_requests(const struct http2 *h)
{
	return h->exchanges != NULL;
}

size_t http2_memory(const struct http2 *h)
{
	size_t bytes = QUEUED_FRAME_BYTES *
		       nghttp2_session_get_outbound_queue_size(h->library);

	/* Event streams count as connections instead. */
	for (const struct exchange *x = h->exchanges; x; x = x->next) {
		if (!x->request.read)
			bytes += EXCHANGE_BYTES + http2_head_memory(&x->head);
	}
	return bytes;
}

/* Each session allocates a buffer for the largest frame, but uses only its
 * start because on_read() bypasses it. Its pages are returned to the kernel. */
static void *on_malloc(size_t size, void *arg)
{
	char *block = malloc(size);

	(void)arg;
	if (block && size >= HTTP2_DATA_BYTES) {
		const size_t page = (size_t)sysconf(_SC_PAGESIZE);
		const size_t skipped = page - (uintptr_t)block % page;

		if (skipped < size)
			madvise(block + skipped, (size - skipped) / page * page,
				MADV_DONTNEED);
	}
	return block;
}

static void on_free(void *block, void *arg)
{
	(void)arg;
	free(block);
}

static void *on_calloc(size_t count, size_t size, void *arg)
{
	(void)arg;
	return calloc(count, size);
}

static void *on_realloc(void *block, size_t size, void *arg)
{
	return block ? realloc(block, size) : on_malloc(size, arg);
}

static nghttp2_session_callbacks *callbacks_new(void)
{
	nghttp2_session_callbacks *c;

	if (nghttp2_session_callbacks_new(&c) != 0)
		mem_exhausted();
	nghttp2_session_callbacks_set_on_begin_headers_callback(c, on_begin);
	nghttp2_session_callbacks_set_on_header_callback(c, on_header);
	nghttp2_session_callbacks_set_on_frame_recv_callback(c, on_frame);
	nghttp2_session_callbacks_set_on_data_chunk_recv_callback(c, on_body);
	nghttp2_session_callbacks_set_send_callback(c, on_send);
	nghttp2_session_callbacks_set_send_data_callback(c, on_send_data);
	nghttp2_session_callbacks_set_on_frame_send_callback(c, on_sent);
	nghttp2_session_callbacks_set_on_stream_close_callback(c, on_close);
	return c;
}

/* NULL if the library has no limit on resets. */
static void set_reset_limit(nghttp2_option *o, uint64_t burst, uint64_t rate)
	__attribute__((weakref("nghttp2_option_set_stream_reset_rate_limit")));

static nghttp2_option *options_new(bool is_proxy)
{
	nghttp2_option *o;

	if (nghttp2_option_new(&o) != 0)
		mem_exhausted();
	nghttp2_option_set_no_closed_streams(o, 1);
	nghttp2_option_set_max_deflate_dynamic_table_size(o,
							  DEFLATE_TABLE_BYTES);
	/* HTTP/1 accepts spaces around a value, and clients switch silently. */
	nghttp2_option_set_no_rfc9113_leading_and_trailing_ws_validation(o, 1);
	/* A proxy forwards the cancellations of all its clients. */
	if (is_proxy && set_reset_limit)
		set_reset_limit(o, UINT32_MAX, UINT32_MAX);
	return o;
}

struct http2 *http2_new(struct connection *c,
			void (*wake)(struct connection *c))
{
	static const nghttp2_settings_entry SETTINGS[] = {
		{NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, STREAMS_MAX},
		{NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, HTTP2_HEAD_BYTES},
		{NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, WINDOW_BYTES},
		/* A client can make the priority tree expensive. */
		{NGHTTP2_SETTINGS_NO_RFC7540_PRIORITIES, 1},
	};
	nghttp2_mem memory = {NULL, on_malloc, on_free, on_calloc, on_realloc};
	nghttp2_session_callbacks *callbacks = callbacks_new();
	nghttp2_option *options = options_new(c->is_proxy);
	struct http2 *h = mem_alloc(sizeof(*h));

	h->connection = c;
	h->wake = wake;
	http2_budget_init(&h->budget);
	if (nghttp2_session_server_new3(&h->library, callbacks, h, options,
					&memory) != 0 ||
	    nghttp2_submit_settings(h->library, NGHTTP2_FLAG_NONE, SETTINGS,
				    sizeof(SETTINGS) / sizeof(SETTINGS[0])) !=
		    0 ||
	    nghttp2_session_set_local_window_size(h->library, NGHTTP2_FLAG_NONE,
						  0, WINDOW_BYTES) != 0)
		mem_exhausted();
	nghttp2_session_callbacks_del(callbacks);
	nghttp2_option_del(options);
	return h;
}

void http2_free(struct http2 **session)
{
	struct http2 *h = *session;

	if (!h)
		return;
	nghttp2_session_del(h->library);
	while (h->exchanges)
		exchange_free(h, h->exchanges);
	free(h);
	*session = NULL;
}
