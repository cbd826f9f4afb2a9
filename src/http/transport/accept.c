/* The listening socket. Connection limits are applied here, before any TLS
 * work. */
#include "http/server.h"

#include "admin/json/json.h"
#include "base/clock.h"
#include "base/descriptors.h"
#include "base/log.h"
#include "http/transport/head.h"

#include <errno.h>
#include <inttypes.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <unistd.h>

#define ACCEPTS_A_TURN	8
#define ACCEPT_RETRY_S	0.1
#define REFUSED_RETRY_S 5u
#define UNSENT_BYTES	(16 << 10)

/* Reject a connection. With TLS no error is sent, because that would require a
 * handshake. */
static void refuse(struct http_server *s, int fd, enum err code)
{
	struct answer a = answer_of_error(code, "too many connections",
					  REFUSED_RETRY_S * 1000);
	const unsigned status = reply_status(code);
	char unread[4096];

	if (lasting_is_due(&s->full, clock_mono_ms()))
		log_warn(HTTP, "refusing connections: reached %s",
			 descriptor_is_reserved(fd) ? "the open file limit"
			 : s->metrics.is_alone
				 ? "the connection limit of metrics.listen"
			 : code == ERR_RPC_BUSY
				 ? "the limit http.connections"
				 : "a per-client or per-prefix limit "
				   "(http.client_*, http.prefix_*)");
	if (!s->tls)
		dprintf(fd,
			"HTTP/1.1 %u %s\r\nConnection: close\r\n"
			"Retry-After: %u\r\nContent-Type: " TYPE_JSON "\r\n"
			"Content-Length: %zu\r\n\r\n%s",
			status, MHD_get_reason_phrase_for(status),
			REFUSED_RETRY_S, a.body->size, a.body->data);
	/* Closing with unread bytes would reset the connection. */
	recv(fd, unread, sizeof(unread), 0);
	buffer_drop(&a.body);
	close(fd);
}

static void admit(struct http_server *s, int fd,
		  const struct sockaddr_storage *address, socklen_t size)
{
	const bool is_full = s->connection_count >= s->connections_max ||
			     connection_limit_is_reached(s);
	struct connection *evicted = is_full ? connection_to_evict(s) : NULL;
	struct connection *c;

	if (descriptor_is_reserved(fd) || (is_full && !evicted)) {
		if (s->idle)
			connection_drop(connection_to_evict(s));
		refuse(s, fd, ERR_RPC_BUSY);
		return;
	}
	c = connection_new(s, fd, ip_of_socket(address));
	if (!c) {
		refuse(s, fd, ERR_HTTP_LIMIT);
		return;
	}
	if (evicted)
		connection_drop(evicted);
	else
		connection_shed_spare(s);
	if (s->tls)
		alpn_begin(c);
	else
		shards_add(c, (const struct sockaddr *)address, size);
}

static void on_acceptable(struct ev_loop *loop, ev_io *w, int events)
{
	struct http_server *s = w->data;

	(void)events;
	for (int i = 0; i < ACCEPTS_A_TURN; i++) {
		struct sockaddr_storage address = {0};
		socklen_t size = sizeof(address);
		int fd = accept4(w->fd, (struct sockaddr *)&address, &size,
				 SOCK_NONBLOCK | SOCK_CLOEXEC);

		if (fd < 0 && (errno == EMFILE || errno == ENFILE)) {
			if (lasting_is_due(&s->full, clock_mono_ms()))
				log_warn(HTTP, "cannot accept connections: out "
					       "of file descriptors");
			ev_io_stop(loop, w);
			ev_timer_again(loop, &s->accept_again);
		}
		if (fd < 0)
			return;
		admit(s, fd, &address, size);
	}
}

static void on_accept_again(struct ev_loop *loop, ev_timer *w, int events)
{
	struct http_server *s = w->data;

	(void)events;
	ev_timer_stop(loop, w);
	ev_io_start(loop, &s->acceptable);
}

/* Cap the connections so that public clients cannot use up the file descriptors
 * that the node needs. */
static uint64_t connections_max(const struct http_server *s)
{
	const uint64_t wanted = s->settings->connections;
	const uint64_t files = descriptors_limit();
	const uint64_t room = descriptors_allow(
		s->metrics.is_alone ? SHARE_METRICS : SHARE_HTTP, wanted);

	if (room >= wanted)
		return wanted;
	log_info(HTTP,
		 "accepting at most %" PRIu64 " connections instead of %" PRIu64
		 " because the open file limit is %" PRIu64
		 "; raise it with LimitNOFILE or ulimit -n",
		 room, wanted, files);
	return room;
}

enum err accept_resolve(struct addrinfo **out, const char *address,
			const char *key, struct err_text *text)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM,
				       .ai_flags = AI_NUMERICHOST};
	const char *colon = strrchr(address, ':');
	char host[HTTP_HOST_BYTES];
	uint64_t port;

	if (colon && parse_u64(colon + 1, &port) && port <= UINT16_MAX &&
	    host_name(host, address, strlen(address))) {
		const char *number = host + (host[0] == '[');

		host[strcspn(host, "]")] = '\0';
		if (strcmp(host, "localhost") == 0)
			number = "127.0.0.1";
		if (getaddrinfo(number, colon + 1, &hints, out) == 0)
			return ERR_OK;
	}
	err_set(text, ERR_CONFIG,
		"%s: \"%.64s\" is not an IP address with a port, such as "
		"127.0.0.1:8080 or [::]:443",
		key, address);
	return ERR_CONFIG;
}

static void set_option(int fd, int level, int name, int value)
{
	setsockopt(fd, level, name, &value, sizeof(value));
}

static void log_address(const struct http_server *s, int fd, struct addrinfo *a)
{
	const char *address = s->settings->listen;
	char port[8] = "";

	if (getsockname(fd, a->ai_addr, &a->ai_addrlen) == 0)
		getnameinfo(a->ai_addr, a->ai_addrlen, NULL, 0, port,
			    sizeof(port), NI_NUMERICSERV);
	log_info(HTTP, "serving %s%s://%.*s:%s",
		 s->metrics.is_alone ? "metrics at " : "",
		 s->tls ? "https" : "http",
		 (int)(strrchr(address, ':') - address), address, port);
}

static bool listen_at(int fd, const struct addrinfo *a)
{
	set_option(fd, SOL_SOCKET, SO_REUSEADDR, 1);
	if (a->ai_family == AF_INET6)
		set_option(fd, IPPROTO_IPV6, IPV6_V6ONLY, 0);
	/* Accepted sockets inherit this option. It limits the kernel memory
	 * used by a client that does not read. */
	set_option(fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, UNSENT_BYTES);
	/* Otherwise a piece of a TLS handshake can wait a round trip. */
	set_option(fd, IPPROTO_TCP, TCP_NODELAY, 1);
	return bind(fd, a->ai_addr, a->ai_addrlen) == 0 &&
	       listen(fd, SOMAXCONN) == 0;
}

enum err accept_open(struct http_server *s, struct err_text *text)
{
	struct addrinfo *a;
	const char *key =
		s->metrics.is_alone ? "metrics.listen" : "http.listen";
	enum err e = accept_resolve(&a, s->settings->listen, key, text);
	int fd;

	if (e)
		return e;
	fd = socket(a->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC,
		    0);
	if (fd < 0 || !listen_at(fd, a)) {
		e = err_set(text, errno == EACCES ? ERR_CONFIG : ERR_IO,
			    "%s: cannot listen on %s: %s", key,
			    s->settings->listen, strerror(errno));
		if (fd >= 0)
			close(fd);
	} else {
		log_address(s, fd, a);
		descriptors_raise_limit();
		s->connections_max = connections_max(s);
		ev_io_init(&s->acceptable, on_acceptable, fd, EV_READ);
		ev_timer_init(&s->accept_again, on_accept_again, 0.,
			      ACCEPT_RETRY_S);
		s->acceptable.data = s->accept_again.data = s;
		ev_io_start(s->loop, &s->acceptable);
	}
	freeaddrinfo(a);
	return e;
}

void accept_close(struct http_server *s)
{
	if (!s->acceptable.data)
		return;
	ev_io_stop(s->loop, &s->acceptable);
	ev_timer_stop(s->loop, &s->accept_again);
	close(s->acceptable.fd);
}
