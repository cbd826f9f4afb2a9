/* Parser for URLs, on top of libcurl. Code that inspects a URL therefore sees
 * the same host as a request to it. */
#ifndef BCAI_CHAIN_URL_H
#define BCAI_CHAIN_URL_H

#include <stdbool.h>
#include <stddef.h>

#define URL_SCHEME_BYTES 48
#define URL_HOST_BYTES	 256
#define URL_PORT_BYTES	 8
#define URL_PATH_BYTES	 8192

struct url {
	char scheme[URL_SCHEME_BYTES]; /* in lower case */
	char host[URL_HOST_BYTES];     /* an IPv6 address has its brackets */
	char port[URL_PORT_BYTES];     /* "" if the URL has none */
	char path[URL_PATH_BYTES];     /* at least "/"; without the query */
	bool has_user;
};

/* Returns false, and clears `out`, if the text is not an absolute URL or a part
 * is too long. */
bool url_parse(struct url *out, const char *text);
/* The same, but the scheme is optional, as in "example.org:8443". */
bool url_parse_site(struct url *out, const char *text);

/* Write SCHEME://HOST[:PORT]. */
void url_origin(char *out, size_t size, const struct url *url);
/* Compare the host, ignoring case. */
bool url_has_host(const struct url *url, const char *host);

#endif
