#include "net/incoming.h"

#include "base/assert.h"
#include "base/clock.h"
#include "base/descriptors.h"
#include "base/log.h"
#include "net/internal.h"

#include <fcntl.h>
#include <linux/tcp.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utlist.h>

#define LISTENERS_MAX 2U
/* A sweep costs a system call per connection, so it runs only after this
 * fraction of the limit has arrived. */
#define SWEEP_DIVISOR 8U

struct accepted {
	int fd; /* owned by libzmq; stale if its inode has changed */
	uint64_t inode;
	uint64_t source;
	uint32_t routes;
	uint32_t newer; /* evictable connections from the same source */
	bool is_evicted;
	uint64_t silent_until_ms; /* 0: it needs no further check */
	struct accepted *prev, *next;
};

struct incoming {
	uint64_t listeners[LISTENERS_MAX]; /* inodes */
	size_t listener_count;
	struct accepted *connections; /* oldest first */
	uint32_t pending_max;
	uint32_t arrivals; /* since the last sweep */
	struct lasting full;
	struct incoming *next;
};

/* Guards the list and everything in it. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct incoming *instances;

/* Returns 0 unless `fd` is an open socket. */
static uint64_t inode_of(int fd)
{
	struct stat st;

	return fstat(fd, &st) == 0 && S_ISSOCK(st.st_mode) ? st.st_ino : 0;
}

/* The IPv4 address, the IPv6 /64 prefix, or the ID of the local user. */
static uint64_t source_of(int fd)
{
	union {
		struct sockaddr any;
		struct sockaddr_in v4;
		struct sockaddr_in6 v6;
	} peer = {.v6 = {0}};
	struct ucred user;
	socklen_t size = sizeof(peer);
	uint64_t prefix;

	if (getpeername(fd, &peer.any, &size) != 0)
		return UINT64_MAX;
	if (peer.any.sa_family == AF_INET)
		return ntohl(peer.v4.sin_addr.s_addr);
	if (peer.any.sa_family == AF_UNIX) {
		size = sizeof(user);
		return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &user, &size)
			       ? UINT64_MAX
			       : user.uid;
	}
	if (IN6_IS_ADDR_V4MAPPED(&peer.v6.sin6_addr))
		return ntohl(peer.v6.sin6_addr.s6_addr32[3]);
	memcpy(&prefix, &peer.v6.sin6_addr, sizeof(prefix));
	return be64toh(prefix);
}

/* --- In libzmq's I/O thread ---
 *
 * A context has one such thread, and only that thread closes connections. A
 * descriptor whose inode was checked therefore stays valid during a sweep. */

static void forget(struct incoming *in, struct accepted *c)
{
	DL_DELETE(in->connections, c);
	free(c);
}

static void forget_closed(struct incoming *in)
{
	for (struct accepted *c = in->connections, *next; c; c = next) {
		next = c->next;
		if (inode_of(c->fd) != c->inode)
			forget(in, c);
	}
}

static bool is_evictable(const struct accepted *c)
{
	return c->routes == 0 && !c->is_evicted;
}

/* Set `newer`, and return the number of evictable connections. */
static uint32_t rank(struct incoming *in)
{
	uint32_t count = 0;

	for (struct accepted *c = in->connections; c; c = c->next) {
		if (!is_evictable(c))
			continue;
		count++;
		c->newer = 0;
		for (const struct accepted *d = c->next; d; d = d->next)
			c->newer += d->source == c->source && is_evictable(d);
	}
	return count;
}

/* Shut down the oldest connection of the source that has the most. */
static void evict(struct incoming *in)
{
	struct accepted *victim = NULL;

	for (struct accepted *c = in->connections; c; c = c->next) {
		if (is_evictable(c) && (!victim || c->newer > victim->newer))
			victim = c;
	}
	assert(victim);
	victim->is_evicted = true;
	shutdown(victim->fd, SHUT_RDWR);
}

/* Leave room for two rounds of arrivals, because evicted connections count
 * until the next sweep finds them closed. */
static void sweep(struct incoming *in, bool lacks_descriptors)
{
	uint32_t keep = in->pending_max - 2 * (in->pending_max / SWEEP_DIVISOR);
	uint32_t count;

	in->arrivals = 0;
	forget_closed(in);
	count = rank(in);
	if (lacks_descriptors)
		keep = count / 2;
	if (count > keep && lasting_is_due(&in->full, clock_mono_ms()))
		log_warn(NET,
			 "closing the oldest of %u incoming connections that "
			 "have not identified a peer",
			 count);
	for (; count > keep; count--)
		evict(in);
}

static uint32_t count_pending(const struct incoming *in)
{
	uint32_t count = 0;

	for (const struct accepted *c = in->connections; c; c = c->next)
		count += c->routes == 0;
	return count;
}

static bool admit(struct incoming *in, int fd)
{
	const bool is_reserved = descriptor_is_reserved(fd);
	struct accepted *c;

	if (++in->arrivals >= in->pending_max / SWEEP_DIVISOR)
		sweep(in, is_reserved);
	if (is_reserved || count_pending(in) >= in->pending_max)
		return false;
	c = mem_alloc(sizeof(*c));
	c->fd = fd;
	c->silent_until_ms = clock_mono_ms() + INCOMING_SILENT_MS;
	c->inode = inode_of(fd);
	c->source = source_of(fd);
	DL_APPEND(in->connections, c);
	return true;
}

static struct incoming *owner_of(int listener)
{
	const uint64_t inode = inode_of(listener);

	for (struct incoming *in = instances; in; in = in->next) {
		for (size_t i = 0; i < in->listener_count; i++) {
			if (in->listeners[i] == inode)
				return in;
		}
	}
	return NULL;
}

bool incoming_refuses(int listener, int fd)
{
	struct incoming *in;
	bool is_refused;

	pthread_mutex_lock(&lock);
	in = owner_of(listener);
	is_refused = in && (fd < 0 || !admit(in, fd));
	pthread_mutex_unlock(&lock);
	return is_refused;
}

/* --- In the event loop --- */

struct incoming *incoming_new(void)
{
	struct incoming *in = mem_alloc(sizeof(*in));

	in->pending_max = descriptors_allow(SHARE_PENDING_PEERS, UINT32_MAX);
	pthread_mutex_lock(&lock);
	LL_PREPEND(instances, in);
	pthread_mutex_unlock(&lock);
	return in;
}

void incoming_free(struct incoming *in)
{
	pthread_mutex_lock(&lock);
	LL_DELETE(instances, in);
	pthread_mutex_unlock(&lock);
	for (struct accepted *c = in->connections, *next; c; c = next) {
		next = c->next;
		free(c);
	}
	free(in);
}

/* libzmq reports the listener's descriptor before zmq_bind() returns. */
static bool register_listener(struct net *n)
{
	struct incoming *in = n->incoming;
	int event, fd;

	assert(in->listener_count < LISTENERS_MAX);
	sock_mark(&n->router_monitor);
	while (socket_monitor_read(n->router_monitor.zmq, &event, &fd)) {
		if (event == ZMQ_EVENT_LISTENING) {
			in->listeners[in->listener_count++] = inode_of(fd);
			return true;
		}
	}
	return false;
}

bool incoming_bind(struct net *n, const char *endpoint)
{
	bool is_bound;

	/* The lock delays the first connection until the listener is known. */
	pthread_mutex_lock(&lock);
	is_bound =
		zmq_bind(n->router.zmq, endpoint) == 0 && register_listener(n);
	pthread_mutex_unlock(&lock);
	return is_bound;
}

static void move_route(struct incoming *in, struct route *r, uint64_t inode)
{
	pthread_mutex_lock(&lock);
	for (struct accepted *c = in->connections; c; c = c->next) {
		c->routes += c->inode == inode;
		c->routes -= c->inode == r->inode;
	}
	pthread_mutex_unlock(&lock);
	r->inode = inode;
}

void incoming_attach(struct incoming *in, struct route *r, int fd)
{
	move_route(in, r, inode_of(fd));
}

void incoming_detach(struct incoming *in, struct route *r)
{
	move_route(in, r, 0);
}

/* --- Connections without a message --- */

void incoming_note_message(struct incoming *in, int fd)
{
	pthread_mutex_lock(&lock);
	for (struct accepted *c = in->connections; c; c = c->next) {
		if (c->fd == fd)
			c->silent_until_ms = 0;
	}
	pthread_mutex_unlock(&lock);
}

static uint64_t received_bytes(int fd)
{
	struct tcp_info info = {0};
	socklen_t size = sizeof(info);

	getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size);
	return info.tcpi_bytes_received;
}

/* libzmq may close the descriptor at any time, so a duplicate is checked. The
 * first check avoids closing a duplicate of a file, which would drop its locks.
 */
static void cut(struct accepted *c)
{
	if (inode_of(c->fd) == c->inode) {
		const int held = fcntl(c->fd, F_DUPFD_CLOEXEC, 0);

		if (held < 0)
			return;
		if (inode_of(held) == c->inode)
			shutdown(held, SHUT_RDWR);
		close(held);
	}
	c->silent_until_ms = 0;
}

void incoming_cut_silent(struct incoming *in, uint64_t now_ms)
{
	pthread_mutex_lock(&lock);
	for (struct accepted *c = in->connections; c; c = c->next) {
		if (c->silent_until_ms > 0 && c->routes == 0 &&
		    (now_ms >= c->silent_until_ms ||
		     received_bytes(c->fd) > INCOMING_SILENT_BYTES))
			cut(c);
	}
	pthread_mutex_unlock(&lock);
}
