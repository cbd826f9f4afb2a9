/* Forced shutdown of an incoming connection through its descriptor. The
 * addresses are checked first, because the descriptor may have been reused. */
#include "net/internal.h"

#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define PORT_BYTES 8
/* The start of the address that libzmq reports for a Unix socket. */
#define LOCAL_PEER "localhost"

static bool name_end(int fd, int (*get)(int, struct sockaddr *, socklen_t *),
		     char number[NI_MAXHOST], char port[PORT_BYTES])
{
	struct sockaddr_storage a;
	socklen_t size = sizeof(a);

	return get(fd, (struct sockaddr *)&a, &size) == 0 &&
	       (a.ss_family == AF_INET || a.ss_family == AF_INET6) &&
	       getnameinfo((struct sockaddr *)&a, size, number, NI_MAXHOST,
			   port, PORT_BYTES,
			   NI_NUMERICHOST | NI_NUMERICSERV) == 0;
}

static bool name_tcp(const struct net *n, int fd, const char *number,
		     char from[CONNECTION_BYTES])
{
	const char *colon = strrchr(n->listen, ':');
	char there[NI_MAXHOST], here[NI_MAXHOST];
	char port[PORT_BYTES], our_port[PORT_BYTES];

	if (!colon || !name_end(fd, getsockname, here, our_port) ||
	    strcmp(our_port, colon + 1) != 0 ||
	    !name_end(fd, getpeername, there, port) ||
	    strcmp(there, number) != 0)
		return false;
	snprintf(from, CONNECTION_BYTES, "%.*s %s", CONNECTION_BYTES - 10,
		 there, port);
	return true;
}

/* The other end of a tunnel's socket has no address, so the inode is used. */
static bool name_tunnel(const struct net *n, int fd, const char *number,
			char from[CONNECTION_BYTES])
{
	struct stat st;

	if (strncmp(number, LOCAL_PEER, strlen(LOCAL_PEER)) != 0 ||
	    !local_has_name(fd, &n->tunnels.router) || fstat(fd, &st) != 0)
		return false;
	snprintf(from, CONNECTION_BYTES, "tunnel %ju", (uintmax_t)st.st_ino);
	return true;
}

/* Duplicate the descriptor if it is still a connection from the address
 * `number` to the ROUTER; otherwise return -1. A unique name of the connection
 * is stored in `from`. */
static int hold(const struct net *n, int fd, const char *number,
		char from[CONNECTION_BYTES])
{
	int held = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, 0);

	from[0] = '\0';
	if (held < 0 || name_tcp(n, held, number, from) ||
	    name_tunnel(n, held, number, from))
		return held;
	close(held);
	return -1;
}

void route_name(const struct net *n, struct route *r, int fd,
		const char *number)
{
	int held = hold(n, fd, number, r->from);

	if (held < 0)
		return;
	incoming_attach(n->incoming, r, held);
	close(held);
}

static bool is_another_s(const struct net *n, const struct route *own,
			 const char *from)
{
	const struct route *r;

	for (r = n->routes; r; r = r->hh.next) {
		if (r != own && strcmp(r->from, from) == 0)
			return true;
	}
	return false;
}

void route_cut(const struct net *n, const struct route *r, int fd,
	       const char *number)
{
	char from[CONNECTION_BYTES];
	int held = hold(n, fd, number, from);

	if (held < 0)
		return;
	if (!is_another_s(n, r, from))
		shutdown(held, SHUT_RDWR);
	close(held);
}
