/* The check that a pass was made for this site (SPEC http 11).
 *
 * Any site can make a visitor sign a pass for that site's own authority, and
 * can then send the pass here with a forged Host header. The listener therefore
 * accepts fewer hosts for a pass than for a public request. */
#include "http/server.h"

#include "http/transport/head.h"

#include <netinet/in.h>
#include <string.h>

struct local_address {
	struct ip ip;
	unsigned port;
};

static struct local_address local_address_of(const struct connection *c)
{
	union {
		struct sockaddr any;
		struct sockaddr_storage storage;
		struct sockaddr_in v4;
		struct sockaddr_in6 v6;
	} a = {.storage = {.ss_family = AF_INET}};
	socklen_t size = sizeof(a);

	(void)getsockname(c->fd, &a.any, &size);
	return (struct local_address){ip_of_socket(&a.storage),
				      ntohs(a.any.sa_family == AF_INET
						    ? a.v4.sin_port
						    : a.v6.sin6_port)};
}

static bool is_authority(const char *authority, const char *host, size_t size)
{
	struct read_pass_site site;

	return read_pass_set_authority(&site, host, size) &&
	       strcmp(site.authority, authority) == 0;
}

static bool is_listed(const char *authority, const char *list)
{
	for (size_t size; (size = list_word(&list)); list += size) {
		if (is_authority(authority, list, size))
			return true;
	}
	return false;
}

/* A forwarded request comes from another machine, where a loopback address
 * belongs to another server. */
static bool is_local_name(const struct request *r, const char *name,
			  struct ip local)
{
	const struct http_server *s = r->connection->server;
	const bool is_loopback = ip_ranges_have(&s->metrics.loopback, local);
	struct ip ip;

	if (is_loopback && request_is_forwarded(r))
		return false;
	if (strcmp(name, "localhost") == 0)
		return is_loopback;
	return ip_parse(&ip, name, strlen(name)) &&
	       memcmp(&ip, &local, sizeof(ip)) == 0;
}

bool authority_is_own(const struct request *r, const char *authority)
{
	const struct http_server *s = r->connection->server;
	char name[HTTP_HOST_BYTES];
	char direct[HTTP_HOST_BYTES + sizeof(":4294967295")];
	struct local_address local;
	bool is_certified;

	if (is_listed(authority, s->settings->hosts))
		return true;
	if (!host_name(name, authority, strlen(authority)))
		return false;
	is_certified = s->tls && tls_has_exact_name(s->tls, name);
	if (is_certified && strcmp(name, authority) == 0)
		return true;
	local = local_address_of(r->connection);
	snprintf(direct, sizeof(direct), "%s:%u", name, local.port);
	return is_authority(authority, direct, strlen(direct)) &&
	       (is_certified || is_listed(name, s->settings->hosts) ||
		is_local_name(r, name, local.ip));
}
