/* The sockets and TLS sessions of the HTTP client. */
#include "cli/load/http_connection.h"

#include "base/arena.h"
#include "chain/url.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define READ_BYTES 32768U /* larger than a TLS record */
/* The TLS version, group and cipher that browsers prefer. */
#define TLS_PRIORITY                                                           \
	"NORMAL:-VERS-ALL:+VERS-TLS1.3:-GROUP-ALL:+GROUP-X25519:"              \
	"-CIPHER-ALL:+AES-128-GCM"

enum err http_site_init(struct http_site *site, const char *url,
			struct err_text *text)
{
	struct url parts;

	*site = (struct http_site){.loop = ev_loop_new(EVFLAG_AUTO)};
	if (!site->loop)
		return err_set(text, ERR_IO, "cannot create an event loop");
	if (!url_parse(&parts, url) || !url_has_host(&parts, "127.0.0.1") ||
	    !parts.port[0])
		return err_set(text, ERR_USAGE, "%s is not a loopback URL",
			       url);
	site->url = url;
	(void)snprintf(site->authority, sizeof(site->authority),
		       "127.0.0.1:%.5s", parts.port);
	site->port = (uint16_t)strtoul(parts.port, NULL, 10);
	if (strcmp(parts.scheme, "https") != 0)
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

/* --- Bytes --- */

static void wait_for(struct http_connection *link, int events)
{
	struct ev_loop *loop = link->device->site->loop;

	if (ev_is_active(&link->io) &&
	    (link->io.events & (EV_READ | EV_WRITE)) == events)
		return;
	ev_io_stop(loop, &link->io);
	ev_io_set(&link->io, link->io.fd, events);
	if (events != 0)
		ev_io_start(loop, &link->io);
}

/* Returns true if `result` means that the operation should be retried later. */
static bool is_for_later(const struct http_connection *link, ssize_t result)
{
	if (link->tls)
		return result < 0 && !gnutls_error_is_fatal((int)result);
	return result < 0 && (errno == EAGAIN || errno == EINTR);
}

/* Each HTTP/2 frame gets its own TLS record, which is the server's worst case.
 */
static bool send_all(struct http_connection *link)
{
	for (;;) {
		ssize_t n = (ssize_t)link->unsent_size;

		if (n == 0)
			n = link->protocol->output(link, &link->unsent);
		if (n <= 0) {
			wait_for(link, link->is_stalled ? 0 : EV_READ);
			return n == 0;
		}
		link->unsent_size = (size_t)n;
		n = link->tls ? gnutls_record_send(link->tls, link->unsent,
						   link->unsent_size)
			      : send(link->io.fd, link->unsent,
				     link->unsent_size, MSG_NOSIGNAL);
		if (n <= 0) {
			const bool is_open = is_for_later(link, n);

			wait_for(link, EV_WRITE);
			return is_open;
		}
		link->unsent += n;
		link->unsent_size -= (size_t)n;
	}
}

static void keep_ticket(const struct http_connection *link)
{
	if (link->tls && !link->device->ticket.data &&
	    (gnutls_session_get_flags(link->tls) &
	     GNUTLS_SFLAGS_SESSION_TICKET))
		gnutls_session_get_data2(link->tls, &link->device->ticket);
}

static bool receive_some(struct http_connection *link)
{
	static uint8_t data[READ_BYTES];
	ssize_t n = link->tls ? gnutls_record_recv(link->tls, data, READ_BYTES)
			      : recv(link->io.fd, data, READ_BYTES, 0);

	if (n <= 0)
		return is_for_later(link, n);
	keep_ticket(link);
	return link->protocol->input(link, data, (size_t)n);
}

static bool has_selected_http2(gnutls_session_t tls)
{
	gnutls_datum_t name;

	return gnutls_alpn_get_selected_protocol(tls, &name) == 0 &&
	       name.size == 2 && memcmp(name.data, "h2", 2) == 0;
}

static bool establish(struct http_connection *link)
{
	struct http_site *site = link->device->site;
	const int result = link->tls ? gnutls_handshake(link->tls) : 0;

	if (result != 0) {
		wait_for(link, gnutls_record_get_direction(link->tls)
				       ? EV_WRITE
				       : EV_READ);
		return is_for_later(link, result);
	}
	site->handshakes += link->tls != NULL;
	site->has_http2 = link->tls && has_selected_http2(link->tls);
	link->protocol = site->has_http2 ? &HTTP_CLIENT_V2 : &HTTP_CLIENT_V1;
	link->protocol->open(link);
	http_pool_dispatch(link->device);
	link->is_fresh = false;
	return send_all(link);
}

static bool advance(struct http_connection *link, int events)
{
	if (events & EV_ERROR)
		return false;
	if (!link->protocol)
		return establish(link);
	return (!(events & EV_READ) || receive_some(link)) && send_all(link);
}

static void on_ready(struct ev_loop *loop, ev_io *io, int events)
{
	(void)loop;
	if (!advance(io->data, events))
		http_pool_on_closed(io->data);
}

void http_connection_wake(struct http_connection *link)
{
	ev_feed_event(link->device->site->loop, &link->io, EV_CUSTOM);
}

/* --- Opening and closing --- */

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
	static unsigned char http2[] = "h2", http1[] = "http/1.1";
	const gnutls_datum_t offers[] = {{http2, sizeof(http2) - 1},
					 {http1, sizeof(http1) - 1}};
	const struct http_site *site = link->device->site;
	const gnutls_datum_t *ticket = &link->device->ticket;

	if (gnutls_init(&link->tls,
			GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL) ||
	    gnutls_priority_set(link->tls, site->priority) ||
	    gnutls_alpn_set_protocols(link->tls, offers, 2, 0) ||
	    gnutls_credentials_set(link->tls, GNUTLS_CRD_CERTIFICATE,
				   site->credentials))
		return false;
	if (ticket->data)
		gnutls_session_set_data(link->tls, ticket->data, ticket->size);
	gnutls_transport_set_int(link->tls, link->io.fd);
	return true;
}

struct http_connection *http_connection_open(struct http_device *device)
{
	struct http_connection *link = mem_alloc(sizeof(*link));
	const int fd = dial(device);

	link->device = device;
	link->is_fresh = true;
	ev_io_init(&link->io, on_ready, fd, EV_READ);
	link->io.data = link;
	if (fd >= 0 && (!device->site->credentials || begin_tls(link)))
		http_connection_wake(link);
	else
		ev_feed_event(device->site->loop, &link->io, EV_ERROR);
	return link;
}

void http_connection_free(struct http_connection *link)
{
	ev_io_stop(link->device->site->loop, &link->io);
	if (link->protocol)
		link->protocol->close(link);
	if (link->tls)
		gnutls_deinit(link->tls);
	if (link->io.fd >= 0)
		close(link->io.fd);
	free(link);
}
