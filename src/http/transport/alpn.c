/* The choice between HTTP/1 and HTTP/2 for a new TLS connection.
 *
 * libmicrohttpd cannot adopt an established TLS session, so the choice precedes
 * the handshake: the ClientHello is inspected and left in the socket. Anything
 * unusual goes to libmicrohttpd, whose handshake accepts or rejects it. */
#include "http/server.h"

#include <errno.h>
#include <unistd.h>

#define RECORD_HEAD_BYTES  5U
#define MESSAGE_HEAD_BYTES 4U
#define RECORD_HANDSHAKE   22U
#define EXTENSION_ALPN	   16U

static int on_extension(void *arg, unsigned type, const unsigned char *data,
			unsigned size)
{
	bool *is_offered = arg;

	if (type != EXTENSION_ALPN)
		return 0;
	/* The list has a length of two bytes, and each name one of one byte. */
	for (unsigned at = 2; at + 3 <= size; at += 1U + data[at])
		*is_offered |= memcmp(data + at, "\2h2", 3) == 0;
	return 0;
}

/* Returns the number of bytes that the choice needs, as far as `data` shows. */
static size_t needed_bytes(const uint8_t *data, size_t size)
{
	size_t length;

	if (size < RECORD_HEAD_BYTES || data[0] != RECORD_HANDSHAKE)
		return RECORD_HEAD_BYTES;
	length = (size_t)data[3] << 8 | data[4];
	return RECORD_HEAD_BYTES + (length <= TLS_RECORD_BYTES ? length : 0);
}

bool alpn_offers_http2(const uint8_t *data, size_t size)
{
	const size_t start = RECORD_HEAD_BYTES + MESSAGE_HEAD_BYTES;
	const size_t end = needed_bytes(data, size);
	bool is_offered = false;
	gnutls_datum_t hello;

	if (end > size || end <= start)
		return false;
	hello = (gnutls_datum_t){(unsigned char *)data + start,
				 (unsigned)(end - start)};
	return gnutls_ext_raw_parse(&is_offered, on_extension, &hello,
				    GNUTLS_EXT_RAW_FLAG_TLS_CLIENT_HELLO) ==
		       0 &&
	       is_offered;
}

/* Unread bytes would otherwise keep the socket readable. */
static bool await_bytes(struct connection *c, size_t bytes)
{
	const int value = (int)bytes;

	if (c->awaited_bytes == bytes)
		return true;
	c->awaited_bytes = bytes;
	return setsockopt(c->fd, SOL_SOCKET, SO_RCVLOWAT, &value,
			  sizeof(value)) == 0;
}

static void discard(struct connection *c)
{
	ev_io_stop(c->server->loop, &c->handshake);
	close(c->fd);
	connection_free(c);
}

static void hand_over(struct connection *c, bool is_http2)
{
	struct sockaddr_storage address;
	socklen_t size = sizeof(address);

	ev_io_stop(c->server->loop, &c->handshake);
	if (is_http2)
		http2_socket_open(c);
	else if (getpeername(c->fd, (struct sockaddr *)&address, &size) == 0)
		shards_add(c, (struct sockaddr *)&address, size);
	else
		discard(c);
}

static void on_readable(struct ev_loop *loop, ev_io *w, int events)
{
	uint8_t data[RECORD_HEAD_BYTES + TLS_RECORD_BYTES];
	struct connection *c = w->data;
	const ssize_t size = recv(c->fd, data, sizeof(data), MSG_PEEK);
	size_t needed;

	(void)loop;
	(void)events;
	if (size < 0 && errno == EAGAIN)
		return;
	if (size <= 0 || c->is_dropped) {
		discard(c);
		return;
	}
	needed = needed_bytes(data, (size_t)size);
	/* Never wait twice for the same bytes: a socket is also readable after
	 * its peer has closed it, or when the kernel is short of memory. */
	if (needed > (size_t)size && needed > c->awaited_bytes &&
	    await_bytes(c, needed))
		return;
	await_bytes(c, 1);
	hand_over(c, alpn_offers_http2(data, (size_t)size));
}

static void on_drop(struct connection *c)
{
	shutdown(c->fd, SHUT_RDWR);
}

void alpn_begin(struct connection *c)
{
	c->on_drop = on_drop;
	c->awaited_bytes = 1;
	ev_io_init(&c->handshake, on_readable, c->fd, EV_READ);
	c->handshake.data = c;
	ev_io_start(c->server->loop, &c->handshake);
}

void alpn_close(struct http_server *s)
{
	for (struct connection *c = s->connections, *next; c; c = next) {
		next = c->next;
		if (c->on_drop == on_drop)
			discard(c);
	}
}
