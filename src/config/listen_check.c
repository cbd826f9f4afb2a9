#include "config/listen_check.h"

#include "base/files.h"
#include "config/path_check.h"
#include "net/address.h"
#include "storage/datadir.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

/* One line: the pid, the configured port of each listener, and for each
 * listener 1 if its setting overrides the configuration file. */
#define PORTS_FILE  "ports"
#define PORTS_BYTES 64u
#define LISTENERS   3u

/* --- TCP ports --- */

struct listener {
	const char *key, *address;
	char host[ADDRESS_HOST_BYTES];
	uint16_t port;
	bool is_set;
};

static void list_listeners(struct listener out[LISTENERS],
			   const struct config *c)
{
	out[0] = (struct listener){
		.key = "listen", .address = c->sentries.count ? "" : c->listen};
	out[1] = (struct listener){.key = "http.listen",
				   .address = c->http.listen};
	out[2] = (struct listener){.key = "metrics.listen",
				   .address = c->metrics.listen};
	for (struct listener *l = out; l < out + LISTENERS; l++) {
		l->is_set = !address_split(l->host, &l->port, l->address);
		/* The HTTP listeners always accept this name. */
		if (l != out && strcmp(l->host, "localhost") == 0)
			strcpy(l->host, "127.0.0.1");
	}
}

void listen_check_record(const struct config_set *set)
{
	const struct config *c = config_get(set);
	struct listener l[LISTENERS];
	char path[FILE_PATH_BYTES];
	int fd;

	list_listeners(l, c);
	if (file_path(path, c->data_dir, PORTS_FILE))
		return;
	fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW,
		  0640);
	if (fd < 0)
		return;
	dprintf(fd, "%ld %u %u %u %d %d %d\n", (long)getpid(), l[0].port,
		l[1].port, l[2].port, config_is_overridden(set, l[0].key),
		config_is_overridden(set, l[1].key),
		config_is_overridden(set, l[2].key));
	close(fd);
}

/* What the running node has recorded. */
struct record {
	bool is_running, is_known;
	long ports[LISTENERS];
	bool is_overridden[LISTENERS];
};

static struct record read_record(const char *dir)
{
	struct record r = {.is_running = false};
	char path[FILE_PATH_BYTES], *at;
	uint8_t *line;
	size_t size;
	long pid;

	r.is_running = data_lock_is_held(dir, &pid);
	if (!r.is_running || file_path(path, dir, PORTS_FILE) ||
	    file_read(&line, &size, path, PORTS_BYTES, NULL))
		return r;
	r.is_known = strtol((char *)line, &at, 10) == pid;
	for (unsigned i = 0; r.is_known && i < LISTENERS; i++)
		r.ports[i] = strtol(at, &at, 10);
	for (unsigned i = 0; r.is_known && i < LISTENERS; i++)
		r.is_overridden[i] = strtol(at, &at, 10) != 0;
	free(line);
	return r;
}

/* A running node without a record may have any port. */
static bool is_own_port(const struct record *r, uint16_t port)
{
	bool is_own = r->is_running && !r->is_known;

	for (unsigned i = 0; r->is_known && i < LISTENERS; i++)
		is_own |= r->ports[i] == port;
	return is_own;
}

/* ZeroMQ accepts the name of an interface in place of its address. */
static void resolve_interface(char host[ADDRESS_HOST_BYTES])
{
	struct ifaddrs *all;

	if (getifaddrs(&all) != 0)
		return;
	for (const struct ifaddrs *i = all; i; i = i->ifa_next) {
		if (i->ifa_addr && i->ifa_addr->sa_family == AF_INET &&
		    strcmp(i->ifa_name, host) == 0)
			getnameinfo(i->ifa_addr, sizeof(struct sockaddr_in),
				    host, ADDRESS_HOST_BYTES, NULL, 0,
				    NI_NUMERICHOST);
	}
	freeifaddrs(all);
}

/* Leaves `host` unchanged unless it has an IPv4 address. */
static void resolve_name(char host[ADDRESS_HOST_BYTES])
{
	const struct addrinfo hints = {.ai_family = AF_INET,
				       .ai_socktype = SOCK_STREAM};
	struct addrinfo *a;

	if (getaddrinfo(host, NULL, &hints, &a) != 0)
		return;
	getnameinfo(a->ai_addr, a->ai_addrlen, host, ADDRESS_HOST_BYTES, NULL,
		    0, NI_NUMERICHOST);
	freeaddrinfo(a);
}

/* Returns 0 or an errno. Does not listen, so no client is accepted and a daemon
 * that starts at the same time is not disturbed. */
static int try_bind(const struct addrinfo *a)
{
	const int fd = socket(a->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	const int on = 1, off = 0;
	int failure = 0;

	if (fd < 0)
		return errno;
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
	if (a->ai_family == AF_INET6)
		setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof(off));
	if (bind(fd, a->ai_addr, a->ai_addrlen) != 0)
		failure = errno;
	close(fd);
	return failure;
}

static enum err check_port(struct listener *l, const struct record *running,
			   FILE *warnings, struct err_text *text)
{
	const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST,
				       .ai_socktype = SOCK_STREAM};
	struct addrinfo *a;
	char port[8];
	int failure;

	resolve_interface(l->host);
	if (strcmp(l->key, "listen") == 0 && address_can_listen_on_name())
		resolve_name(l->host);
	if (strcmp(l->key, "listen") == 0 && strcmp(l->host, "::") == 0 &&
	    !address_has_ipv6())
		snprintf(l->host, sizeof(l->host), "0.0.0.0");
	snprintf(port, sizeof(port), "%u", l->port);
	if (getaddrinfo(l->host, port, &hints, &a) != 0)
		return err_set(text, ERR_CONFIG,
			       "%s: \"%.64s\" is neither an IP address nor a "
			       "network interface; a host name belongs in "
			       "\"advertise\"",
			       l->key, l->host);
	failure = try_bind(a);
	freeaddrinfo(a);
	/* The service may have a capability that this process lacks. */
	if (failure == EACCES && running->is_known &&
	    is_own_port(running, l->port))
		return ERR_OK;
	if (failure == EACCES)
		fprintf(warnings,
			"warning: %s: this user cannot listen on port %u; the "
			"node starts only with CAP_NET_BIND_SERVICE\n",
			l->key, l->port);
	else if (failure &&
		 !(failure == EADDRINUSE && is_own_port(running, l->port)))
		return err_set(text, ERR_IO, "%s: cannot listen on %s: %s",
			       l->key, l->address, strerror(failure));
	return ERR_OK;
}

static bool covers(const char *host, const char *other)
{
	return strcmp(host, other) == 0 || strcmp(host, "::") == 0 ||
	       (strcmp(host, "0.0.0.0") == 0 && !strchr(other, ':'));
}

static enum err check_distinct(const struct listener *a,
			       const struct listener *b, struct err_text *text)
{
	if (!a->is_set || a->port == 0 || a->port != b->port ||
	    !(covers(a->host, b->host) || covers(b->host, a->host)))
		return ERR_OK;
	return err_set(text, ERR_CONFIG, "%s and %s both use port %u", a->key,
		       b->key, a->port);
}

enum err listen_check_ports(const struct config_set *set, FILE *warnings,
			    struct err_text *text)
{
	const struct config *c = config_get(set);
	const struct record running = read_record(c->data_dir);
	struct listener l[LISTENERS];
	enum err e = ERR_OK;

	if (config_warning(set))
		fprintf(warnings, "warning: %s\n", config_warning(set));
	list_listeners(l, c);
	for (unsigned i = 0; !e && i < LISTENERS; i++) {
		if (!l[i].is_set)
			continue;
		e = check_port(&l[i], &running, warnings, text);
		if (e && running.is_overridden[i] &&
		    !config_is_overridden(set, l[i].key)) {
			fprintf(warnings,
				"warning: the running node overrides %s; a "
				"start without that override would fail: %s\n",
				l[i].key, text->text);
			e = ERR_OK;
		}
		for (unsigned k = 0; !e && k < i; k++)
			e = check_distinct(&l[k], &l[i], text);
	}
	return e;
}

/* --- Admin sockets --- */

static bool has_listener(const struct sockaddr_un *address)
{
	const int fd =
		socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	bool has;

	if (fd < 0)
		return false;
	has = connect(fd, (const struct sockaddr *)address, sizeof(*address)) ==
		      0 ||
	      errno == EAGAIN;
	close(fd);
	return has;
}

/* A starting node removes the link to the place where its socket was before. */
static bool is_own_link(const char *path, const char *dir)
{
	char usual[FILE_PATH_BYTES];
	struct stat link, st;

	return !file_path(usual, dir, "admin.sock") &&
	       lstat(usual, &link) == 0 && S_ISLNK(link.st_mode) &&
	       lstat(path, &st) == 0 && st.st_dev == link.st_dev &&
	       st.st_ino == link.st_ino;
}

static enum err check_socket(const char *key, const char *path, const char *dir,
			     struct err_text *text)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	struct stat st;
	long pid;

	if (strlen(path) >= sizeof(address.sun_path))
		return err_set(text, ERR_CONFIG,
			       "%s: the path is longer than %zu bytes: %s", key,
			       sizeof(address.sun_path) - 1, path);
	memcpy(address.sun_path, path, strlen(path) + 1);
	if (is_own_link(path, dir))
		return ERR_OK;
	if (lstat(path, &st) == 0 && !S_ISSOCK(st.st_mode))
		return err_set(text, ERR_CONFIG, "%s: %s is not a socket", key,
			       path);
	if (!data_lock_is_held(dir, &pid) && has_listener(&address))
		return err_set(text, ERR_DATA_LOCKED,
			       "%s: another process is already listening on %s",
			       key, path);
	return path_check_parent(key, path, text);
}

enum err listen_check_sockets(const struct config *c, struct err_text *text)
{
	const struct group *group =
		c->socket_group[0] ? getgrnam(c->socket_group) : NULL;
	char usual[FILE_PATH_BYTES];
	const char *path = c->socket[0] ? c->socket : usual;
	enum err e;

	if (group && geteuid() != 0 && group->gr_gid != getegid() &&
	    !group_member(group->gr_gid))
		return err_set(text, ERR_CONFIG,
			       "socket_group: the node's user is not a member "
			       "of the group \"%s\"",
			       c->socket_group);
	if (file_path(usual, c->data_dir, "admin.sock"))
		return err_set(text, ERR_CONFIG, "data_dir: path too long");
	e = check_socket("socket", path, c->data_dir, text);
	return e || !c->socket_ro[0] ? e
				     : check_socket("socket_ro", c->socket_ro,
						    c->data_dir, text);
}
