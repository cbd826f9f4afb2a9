#include "cli/load/http_client.h"

#include "base/arena.h"
#include "base/user_agent.h"
#include "cli/load/http_connection.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>
#include <zlib.h>

#define CONNECTIONS_MAX 6U
#define GZIP_WINDOW	(MAX_WBITS + 16)

/* --- Exchanges --- */

static const struct http_client_header BROWSER_HEADERS[] = {
	{"accept", "*/*"},
	{"accept-encoding", "gzip, deflate, br, zstd"},
	{"accept-language", "en-US,en;q=0.9"},
	{"sec-ch-ua", "\"Not A Brand\";v=\"99\", \"Chromium\";v=\"156\""},
	{"sec-ch-ua-mobile", "?0"},
	{"sec-ch-ua-platform", "\"Linux\""},
	{"sec-fetch-dest", "empty"},
	{"sec-fetch-mode", "cors"},
	{"sec-fetch-site", "same-origin"},
};

size_t http_exchange_headers(struct http_client_header out[HTTP_CLIENT_HEADERS],
			     const struct http_device *device,
			     const struct http_exchange *x)
{
	size_t n = 0;

	if (device->is_browser) {
		memcpy(out, BROWSER_HEADERS, sizeof(BROWSER_HEADERS));
		n = sizeof(BROWSER_HEADERS) / sizeof(BROWSER_HEADERS[0]);
	} else {
		/* Without this header, Caddy requests gzip and decompresses the
		 * response, which then has no Content-Length. */
		out[n++] = (struct http_client_header){"accept-encoding",
						       "identity"};
	}
	out[n++] = (struct http_client_header){"user-agent", USER_AGENT};
	if (x->request)
		out[n++] = (struct http_client_header){"content-type",
						       "application/json"};
	if (x->request && device->is_browser)
		out[n++] = (struct http_client_header){"origin",
						       device->site->url};
	if (device->pass[0])
		out[n++] = (struct http_client_header){READ_PASS_HEADER,
						       device->pass};
	return n;
}

/* Leaves a body unchanged unless it is valid gzip. */
static void decompress(struct buffer *body)
{
	static uint8_t text[HTTP_CLIENT_RESPONSE_BYTES];
	z_stream z = {.next_in = (uint8_t *)body->data,
		      .avail_in = (uInt)body->size,
		      .next_out = text,
		      .avail_out = sizeof(text)};

	if (body->data[0] != '\x1f' || inflateInit2(&z, GZIP_WINDOW) != Z_OK)
		return;
	if (inflate(&z, Z_FINISH) == Z_STREAM_END) {
		buffer_consume(body, body->size);
		buffer_add(body, text, z.total_out);
	}
	inflateEnd(&z);
}

static void release(struct http_exchange *x)
{
	free(x->path);
	x->path = NULL;
	buffer_drop(&x->request);
	buffer_drop(&x->response);
}

static void finish(struct http_exchange *x, unsigned status)
{
	struct buffer *body = buffer_share(x->response);

	release(x);
	if (x->needs_text || status != 200)
		decompress(body);
	x->on_response(x, status, status ? body->data : "");
	buffer_drop(&body);
}

static bool is_streaming(const struct http_exchange *x)
{
	return x->is_stream && x->status == 200;
}

bool http_exchange_on_body(struct http_connection *link,
			   struct http_exchange *x, const void *data,
			   size_t size)
{
	buffer_add(x->response, data, size);
	if (is_streaming(x)) {
		link->is_stalled = link->device->is_slow;
		x->may_repeat = false;
		x->on_response(x, x->status, x->response->data);
		buffer_consume(x->response, size);
	}
	return x->response->size <= HTTP_CLIENT_RESPONSE_BYTES;
}

void http_exchange_on_end(struct http_connection *link, struct http_exchange *x,
			  bool is_complete)
{
	LL_DELETE(link->exchanges, x);
	finish(x, is_complete && !is_streaming(x) ? x->status : 0);
	http_pool_dispatch(link->device);
}

/* --- The pool --- */

static struct http_exchange *take_waiting(struct http_device *device)
{
	struct http_exchange *x = device->waiting;

	device->waiting = x->next;
	return x;
}

static void assign(struct http_connection *link)
{
	while (link->device->waiting && link->protocol->takes_request(link)) {
		struct http_exchange *x = take_waiting(link->device);

		x->may_repeat = !link->is_fresh;
		LL_PREPEND(link->exchanges, x);
		link->protocol->submit(link, x);
		http_connection_wake(link);
	}
}

void http_pool_dispatch(struct http_device *device)
{
	uint32_t all = 0, opening = 0, needed;
	const struct http_exchange *x;
	struct http_connection *link;

	LL_FOREACH (device->connections, link) {
		all++;
		if (link->protocol)
			assign(link);
		else
			opening++;
	}
	LL_COUNT(device->waiting, x, needed);
	if (needed > 1 && device->site->has_http2)
		needed = 1;
	for (; opening < needed && all < CONNECTIONS_MAX; opening++, all++) {
		link = http_connection_open(device);
		LL_PREPEND(device->connections, link);
	}
}

void http_pool_on_closed(struct http_connection *link)
{
	struct http_device *device = link->device;

	LL_DELETE(device->connections, link);
	if (!link->protocol && device->waiting)
		finish(take_waiting(device), 0);
	while (link->exchanges)
		http_exchange_on_end(link, link->exchanges, false);
	http_connection_free(link);
	http_pool_dispatch(device);
}

void http_device_send(struct http_device *device,
		      struct http_exchange *exchange, const char *path,
		      const char *body)
{
	exchange->status = 0;
	exchange->may_repeat = false;
	exchange->path = mem_copy(path, strlen(path) + 1);
	exchange->request = body ? buffer_new(body, strlen(body)) : NULL;
	exchange->response = buffer_new("", 0);
	LL_APPEND(device->waiting, exchange);
	http_pool_dispatch(device);
}

void http_device_fini(struct http_device *device)
{
	while (device->connections) {
		struct http_connection *link = device->connections;

		device->connections = link->next;
		for (struct http_exchange *x = link->exchanges; x; x = x->next)
			release(x);
		http_connection_free(link);
	}
	while (device->waiting)
		release(take_waiting(device));
	gnutls_free(device->ticket.data);
}
