#include "cli/load/http_connection.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/user_agent.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define READ_BYTES   32768u /* larger than a TLS record */
#define ANSWER_BYTES (4u << 20)
#define HEAD_BYTES   640u /* request head, excluding the path */
/* Without Accept-Encoding, Caddy requests gzip and decompresses the response,
 * which then has no Content-Length. */
#define COMMON_HEADERS                                                         \
	"User-Agent: " USER_AGENT "\r\nAccept-Encoding: identity\r\n"
/* The TLS version, group and cipher that browsers prefer. */
#define TLS_PRIORITY                                                           \
	"NORMAL:-VERS-ALL:+VERS-TLS1.3:-GROUP-ALL:+GROUP-X25519:"              \
	"-CIPHER-ALL:+AES-128-GCM"

enum err http_site_init(struct http_site *site, const char *url,
			struct err_text *text)
{
	static const char HOST[] = "://127.0.0.1:";
	const char *host = strstr(url, HOST);

	*site = (struct http_site){.loop = ev_loop_new(EVFLAG_AUTO)};
	if (!site->loop)
		return err_set(text, ERR_IO, "cannot create an event loop");
	if (!host)
		return err_set(text, ERR_USAGE, "%s is not a loopback URL",
			       url);
	site->port = (uint16_t)strtoul(host + strlen(HOST), NULL, 10);
	if (strncmp(url, "https", strlen("https")) != 0)
		return ERR_OK;
	if (gnutls_certificate_allocate_credentials(&site->credentials) ||
	    gnutls_priority_init(&site->priority, TLS_PRIORITY, NULL))
		return err_set(text, ERR_IO,
			       "cannot initialise TLS 1.3 with GnuTLS");
	return ERR_OK;
}

void http_site_fini(struct http_site *site)
{
	if (site->priority)
		gnutls_priority_deinit(site->priority);
	if (site->credentials)
		gnutls_certificate_free_credentials(site->credentials);
	if (site->loop)
		ev_loop_destroy(site->loop);
}

void http_device_fini(struct http_device *device)
{
	gnutls_free(device->ticket.data);
}

/* --- Bytes --- */

static void wait_for(struct http_connection *link, int events)
{
	struct ev_loop *loop = link->device->site->loop;

	if (ev_is_active(&link->io) && (link->io.events & events))
		return;
	ev_io_stop(loop, &link->io);
	ev_io_set(&link->io, link->io.fd, events);
	ev_io_start(loop, &link->io);
}

static char *take_buffer(struct http_connection *link)
{
	char *buffer = link->buffer;

	link->buffer = NULL;
	link->size = link->sent = 0;
	return buffer;
}

void http_connection_stall(struct http_connection *link)
{
	ev_io_stop(link->device->site->loop, &link->io);
}

void http_connection_close(struct http_connection *link)
{
	if (link->state == WEB_CLOSED)
		return;
	http_connection_stall(link);
	if (link->tls)
		gnutls_deinit(link->tls);
	link->tls = NULL;
	close(link->io.fd);
	free(take_buffer(link));
	link->state = WEB_CLOSED;
}

/* Returns true if `result` means that the operation should be retried later. */
static bool is_for_later(const struct http_connection *link, ssize_t result)
{
	if (link->tls)
		return result < 0 && !gnutls_error_is_fatal((int)result);
	return result < 0 && (errno == EAGAIN || errno == EINTR);
}

static bool send_some(struct http_connection *link)
{
	const char *data = link->buffer + link->sent;
	size_t size = link->size - link->sent;
	ssize_t n = link->tls ? gnutls_record_send(link->tls, data, size)
			      : send(link->io.fd, data, size, MSG_NOSIGNAL);

	if (n > 0)
		link->sent += (size_t)n;
	else if (!is_for_later(link, n))
		return false;
	if (link->sent < link->size) {
		wait_for(link, EV_WRITE);
		return true;
	}
	free(take_buffer(link));
	link->state = WEB_WAITING;
	wait_for(link, EV_READ);
	return true;
}

static bool greet(struct http_connection *link)
{
	int result = gnutls_handshake(link->tls);

	if (result == GNUTLS_E_SUCCESS) {
		link->state = WEB_SENDING;
		return send_some(link);
	}
	wait_for(link,
		 gnutls_record_get_direction(link->tls) ? EV_WRITE : EV_READ);
	return is_for_later(link, result);
}

/* --- Responses --- */

static void keep_ticket(const struct http_connection *link)
{
	if (link->tls && !link->device->ticket.data &&
	    (gnutls_session_get_flags(link->tls) &
	     GNUTLS_SFLAGS_SESSION_TICKET))
		gnutls_session_get_data2(link->tls, &link->device->ticket);
}

/* Returns the text after `words` in the response head, or NULL if not found. */
static const char *find_header(const char *head, const char *end,
			       const char *words)
{
	const char *at =
		memmem(head, (size_t)(end - head), words, strlen(words));

	return at ? at + strlen(words) : NULL;
}

static void deliver_if_whole(struct http_connection *link)
{
	const char *body = strstr(link->buffer, "\r\n\r\n"), *length;
	char *head = link->buffer;

	if (!body)
		return;
	body += strlen("\r\n\r\n");
	length = find_header(head, body, "\nContent-Length:");
	if (length &&
	    strtoul(length, NULL, 10) > (size_t)(head + link->size - body))
		return;
	take_buffer(link);
	keep_ticket(link);
	link->state = length ? WEB_IDLE : WEB_STREAMING;
	if (length && find_header(head, body, "\nConnection: close"))
		http_connection_close(link);
	link->on_answer(link,
			(unsigned)strtoul(head + strcspn(head, " "), NULL, 10),
			body);
	free(head);
}

static bool receive_some(struct http_connection *link)
{
	static char data[READ_BYTES + 1];
	ssize_t n = link->tls ? gnutls_record_recv(link->tls, data, READ_BYTES)
			      : recv(link->io.fd, data, READ_BYTES, 0);

	if (n <= 0)
		return is_for_later(link, n);
	data[n] = '\0';
	if (link->state == WEB_STREAMING) {
		link->on_answer(link, 200, data);
		return true;
	}
	if (link->state == WEB_IDLE || link->size > ANSWER_BYTES)
		return false;
	link->buffer = mem_resize(link->buffer, link->size + (size_t)n + 1);
	memcpy(link->buffer + link->size, data, (size_t)n + 1);
	link->size += (size_t)n;
	deliver_if_whole(link);
	return true;
}

static bool go_on(struct http_connection *link)
{
	if (link->state == WEB_GREETING)
		return greet(link);
	return link->state == WEB_SENDING ? send_some(link)
					  : receive_some(link);
}

static void on_ready(struct ev_loop *loop, ev_io *io, int events)
{
	struct http_connection *link = io->data;
	bool was_idle = link->state == WEB_IDLE;

	(void)loop;
	if (!(events & EV_ERROR) && go_on(link))
		return;
	http_connection_close(link);
	if (!was_idle)
		link->on_answer(link, 0, "");
}

/* --- Requests --- */

/* The listener limits each address and each /24 prefix, so every device gets
 * its own address 127.x.y.z, with sixteen devices per prefix. */
static uint32_t address_of(const struct http_device *device)
{
	return INADDR_LOOPBACK + ((1 + device->number / 16) << 8) +
	       device->number % 16;
}

static int dial(const struct http_device *device)
{
	const struct sockaddr_in from = {.sin_family = AF_INET,
					 .sin_addr.s_addr =
						 htonl(address_of(device))};
	const struct sockaddr_in to = {.sin_family = AF_INET,
				       .sin_port = htons(device->site->port),
				       .sin_addr.s_addr =
					       htonl(INADDR_LOOPBACK)};
	const int one = 1;
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return -1;
	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof(one));
	/* Otherwise bind() searches the ports of all devices for a free one. */
	setsockopt(fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &one, sizeof(one));
	if (device->is_slow)
		setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &one, sizeof(one));
	if (bind(fd, (const struct sockaddr *)&from, sizeof(from)) == 0 &&
	    (connect(fd, (const struct sockaddr *)&to, sizeof(to)) == 0 ||
	     errno == EINPROGRESS))
		return fd;
	close(fd);
	return -1;
}

static bool begin_tls(struct http_connection *link)
{
	const struct http_site *site = link->device->site;
	const gnutls_datum_t *ticket = &link->device->ticket;

	if (gnutls_init(&link->tls,
			GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL) ||
	    gnutls_priority_set(link->tls, site->priority) ||
	    gnutls_credentials_set(link->tls, GNUTLS_CRD_CERTIFICATE,
				   site->credentials))
		return false;
	if (ticket->data)
		gnutls_session_set_data(link->tls, ticket->data, ticket->size);
	gnutls_transport_set_int(link->tls, link->io.fd);
	link->state = WEB_GREETING;
	return true;
}

static bool open_link(struct http_connection *link)
{
	int fd = dial(link->device);

	if (fd < 0)
		return false;
	ev_io_init(&link->io, on_ready, fd, EV_READ);
	link->io.data = link;
	link->state = WEB_SENDING;
	if (!link->device->site->credentials || begin_tls(link))
		return true;
	http_connection_close(link);
	return false;
}

static void write_request(struct http_connection *link, const char *path,
			  const char *body)
{
	size_t room = HEAD_BYTES + strlen(path) + (body ? strlen(body) : 0);
	unsigned port = link->device->site->port;
	int size;

	link->buffer = mem_alloc(room);
	if (body)
		size = snprintf(link->buffer, room,
				"POST %s HTTP/1.1\r\nHost: "
				"127.0.0.1:%u\r\n" COMMON_HEADERS
				"Content-Type: application/json\r\n"
				"Content-Length: %zu\r\n%s\r\n%s",
				path, port, strlen(body), link->device->pass,
				body);
	else
		size = snprintf(link->buffer, room,
				"GET %s HTTP/1.1\r\nHost: "
				"127.0.0.1:%u\r\n" COMMON_HEADERS "%s\r\n",
				path, port, link->device->pass);
	link->size = (size_t)size;
}

bool http_connection_ask(struct http_connection *link, const char *path,
			 const char *body)
{
	assert(link->state == WEB_CLOSED || link->state == WEB_IDLE);
	if (link->state == WEB_IDLE)
		link->state = WEB_SENDING;
	else if (!open_link(link))
		return false;
	write_request(link, path, body);
	if (!go_on(link))
		ev_feed_event(link->device->site->loop, &link->io, EV_ERROR);
	return true;
}
