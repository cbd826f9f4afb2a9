/* HTTP/2 for the load generator, with nghttp2 and Chromium's settings. */
#include "base/arena.h"
#include "cli/load/http_connection.h"

#include <nghttp2/nghttp2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CONNECTION_WINDOW (15 << 20)
#define PSEUDO_HEADERS	  4U

static const nghttp2_settings_entry SETTINGS[] = {
	{NGHTTP2_SETTINGS_HEADER_TABLE_SIZE, 65536},
	{NGHTTP2_SETTINGS_ENABLE_PUSH, 0},
	{NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, 6 << 20},
	{NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, 262144},
};

static int on_header(nghttp2_session *session, const nghttp2_frame *frame,
		     const uint8_t *name, size_t name_size,
		     const uint8_t *value, size_t value_size, uint8_t flags,
		     void *link)
{
	struct http_exchange *x = nghttp2_session_get_stream_user_data(
		session, frame->hd.stream_id);

	(void)name_size;
	(void)value_size;
	(void)flags;
	(void)link;
	if (x && strcmp((const char *)name, ":status") == 0)
		x->status = (unsigned)strtoul((const char *)value, NULL, 10);
	return 0;
}

static int on_data(nghttp2_session *session, uint8_t flags, int32_t stream,
		   const uint8_t *data, size_t size, void *link)
{
	struct http_exchange *x =
		nghttp2_session_get_stream_user_data(session, stream);

	(void)flags;
	return !x || http_exchange_on_body(link, x, data, size)
		       ? 0
		       : NGHTTP2_ERR_CALLBACK_FAILURE;
}

static bool takes_request(const struct http_connection *link)
{
	return nghttp2_session_check_request_allowed(link->session);
}

static int on_close(nghttp2_session *session, int32_t stream, uint32_t error,
		    void *link)
{
	struct http_exchange *x =
		nghttp2_session_get_stream_user_data(session, stream);

	if (!x)
		return 0;
	/* A repetition on the same connection could be reset forever. */
	if (takes_request(link))
		x->may_repeat = false;
	http_exchange_on_end(link, x, error == NGHTTP2_NO_ERROR);
	return 0;
}

static void open_session(struct http_connection *link)
{
	nghttp2_session_callbacks *callbacks;
	nghttp2_session *session;

	if (nghttp2_session_callbacks_new(&callbacks))
		mem_exhausted();
	nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
	nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks,
								  on_data);
	nghttp2_session_callbacks_set_on_stream_close_callback(callbacks,
							       on_close);
	if (nghttp2_session_client_new(&session, callbacks, link) ||
	    nghttp2_submit_settings(session, 0, SETTINGS,
				    sizeof(SETTINGS) / sizeof(SETTINGS[0])) ||
	    nghttp2_session_set_local_window_size(session, 0, 0,
						  CONNECTION_WINDOW))
		mem_exhausted();
	nghttp2_session_callbacks_del(callbacks);
	link->session = session;
}

static void close_session(struct http_connection *link)
{
	nghttp2_session_del(link->session);
}

static ssize_t read_body(nghttp2_session *session, int32_t stream, uint8_t *out,
			 size_t size, uint32_t *flags,
			 nghttp2_data_source *source, void *link)
{
	struct buffer *body = source->ptr;

	(void)session;
	(void)stream;
	(void)link;
	if (size >= body->size) {
		size = body->size;
		*flags |= NGHTTP2_DATA_FLAG_EOF;
	}
	memcpy(out, body->data, size);
	buffer_consume(body, size);
	return (ssize_t)size;
}

/* nghttp2 copies both strings, and converts the name to lower case. */
static nghttp2_nv field(const char *name, const char *value)
{
	return (nghttp2_nv){(uint8_t *)(uintptr_t)name,
			    (uint8_t *)(uintptr_t)value, strlen(name),
			    strlen(value), NGHTTP2_NV_FLAG_NONE};
}

static void submit(struct http_connection *link, struct http_exchange *x)
{
	const nghttp2_data_provider body = {{.ptr = x->request}, read_body};
	struct http_client_header headers[HTTP_CLIENT_HEADERS];
	const size_t count = http_exchange_headers(headers, link->device, x);
	nghttp2_nv fields[PSEUDO_HEADERS + HTTP_CLIENT_HEADERS + 1] = {
		field(":method", x->request ? "POST" : "GET"),
		field(":authority", link->device->site->authority),
		field(":scheme", "https"), field(":path", x->path)};
	size_t n = PSEUDO_HEADERS;
	char length[24];

	for (size_t i = 0; i < count; i++)
		fields[n++] = field(headers[i].name, headers[i].value);
	if (x->request) {
		snprintf(length, sizeof(length), "%zu", x->request->size);
		fields[n++] = field("content-length", length);
	}
	if (nghttp2_submit_request(link->session, NULL, fields, n,
				   x->request ? &body : NULL, x) < 0)
		mem_exhausted();
}

static ssize_t output(struct http_connection *link, const uint8_t **data)
{
	const ssize_t size = nghttp2_session_mem_send(link->session, data);

	return size == 0 && !nghttp2_session_want_read(link->session) ? -1
								      : size;
}

static bool input(struct http_connection *link, const uint8_t *data,
		  size_t size)
{
	return nghttp2_session_mem_recv(link->session, data, size) >= 0;
}

const struct http_protocol HTTP_CLIENT_V2 = {
	open_session, close_session, takes_request, submit, output, input};
