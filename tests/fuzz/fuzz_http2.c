/* An HTTP/2 session with the real routes, and the parser of the ClientHello.
 *
 * The first byte selects the kind of site and peer. The rest is a sequence of
 * steps: a byte of flags, a length byte, and that many bytes from the client.
 * The node never responds, so a call ends only when the node is detached. */
#include "base/assert.h"
#include "crypto/sign.h"
#include "http/transport/http2.h"
#include "http/server.h"
#include "http/events/streams.h"

#include <unistd.h>

enum { IS_PRIVATE = 1, IS_PROXY = 2 };
enum { STEP_SERVE = 1, STEP_SEND = 2, STEP_DETACH = 4, STEP_EVICT = 8 };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const struct http_settings SETTINGS = {
	.hosts = "",
	.web_root = "",
	.site = {"", "", "", "", ""},
	.connections = 4,
	.client_connections = 3,
	.timeout_ms = 600000,
};
/* It outlives an input, so that files are compressed only once. */
static struct http_server server = {.settings = &SETTINGS};

static void on_detached(void *arg)
{
	(void)arg;
	streams_end(server.streams, NULL);
}

static void ignore(struct connection *c)
{
	(void)c;
}

static void start_server(void)
{
	static const struct calls_hooks HOOKS = {.detached = on_detached};
	static _Atomic uint64_t height;
	struct err_text text;
	enum err e = crypto_init();

	if (!e)
		e = site_load(&server.site, &SETTINGS.site, &text);
	assert(!e);
	server.loop = ev_loop_new(EVBACKEND_EPOLL);
	server.dashboard_origins = json_array();
	pthread_mutex_init(&server.metrics.lock, NULL);
	pthread_mutex_init(&server.hosts.lock, NULL);
	readings_init(&server.metrics.readings);
	clients_init(&server.clients, &SETTINGS);
	server.calls = calls_new(server.loop, &HOOKS);
	server.streams = streams_new(server.loop, server.calls, &height);
}

static struct connection *connect_client(uint8_t kind)
{
	const char *address = "192.0.2.1";
	struct err_text text;
	struct connection *c;
	struct ip peer;
	const bool is_valid =
		ip_parse(&peer, address, strlen(address)) &&
		!ip_ranges_parse(&server.proxies,
				 kind & IS_PROXY ? address : "", "", &text);

	assert(is_valid);
	server.gate.is_private = kind & IS_PRIVATE;
	c = connection_new(&server, -1, peer);
	assert(c);
	c->on_drop = ignore;
	return c;
}

static void run_step(struct http2 *h, uint8_t flags)
{
	static struct http2_output out;

	if (flags & STEP_DETACH)
		calls_attach(server.calls, -1);
	if (flags & STEP_EVICT && server.holding)
		request_drop(server.holding);
	if (flags & STEP_SERVE)
		http2_serve(h);
	if (flags & STEP_SEND)
		http2_send(h, &out);
	assert(out.size <= sizeof(out.data));
	assert(http2_memory(h) < 16U << 20);
}

static void run_session(const uint8_t *data, size_t size)
{
	static const uint8_t PREFACE[] = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
	struct connection *c = connect_client(data[0]);
	struct http2 *h = http2_new(c, ignore);

	http2_receive(h, PREFACE, sizeof(PREFACE) - 1);
	for (size_t at = 1; at + 2 <= size && !c->is_dropped;) {
		const size_t left = size - at - 2;
		const size_t length = data[at + 1] < left ? data[at + 1] : left;

		http2_receive(h, data + at + 2, length);
		run_step(h, data[at]);
		at += 2 + length;
	}
	connection_drop(c);
	run_step(h, STEP_SEND);
	http2_free(&h);
	connection_free(c);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	int pair[2];

	if (!server.loop)
		start_server();
	if (alpn_offers_http2(data, size))
		assert(memmem(data, size, "\2h2", 3));
	if (size == 0 || socketpair(AF_UNIX, SOCK_STREAM, 0, pair) != 0)
		return 0;
	calls_attach(server.calls, pair[0]);
	run_session(data, size);
	calls_attach(server.calls, -1);
	close(pair[1]);
	/* No request leaves anything behind. */
	assert(!server.holding && server.held_bytes == 0);
	assert(server.extra_streams == 0 && server.metrics.streams == 0);
	clients_fini(&server.clients);
	return 0;
}
