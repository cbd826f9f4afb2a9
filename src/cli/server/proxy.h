/* The web server that terminates TLS in front of the node. */
#ifndef BCAI_CLI_SERVER_PROXY_H
#define BCAI_CLI_SERVER_PROXY_H

#include "admin/json/json.h"

#define PROXY_DIR	"/etc/caddy"
#define PROXY_CADDYFILE "/etc/caddy/Caddyfile"
#define PROXY_SITE_FILE "/etc/caddy/bcai-gov.caddy"

enum proxy {
	PROXY_CADDY = 1,
	PROXY_NGINX,
	PROXY_APACHE,
	PROXY_HAPROXY,
	PROXY_OTHER
};

/* The value for --proxy; NULL after the last. */
const char *proxy_name(uint32_t proxy);
/* The proxy whose process has this name. */
enum proxy proxy_of_program(const char *program);

/* A JSON string: the configuration that forwards `domain` to `upstream`, which
 * is ADDRESS:PORT. */
json_t *proxy_snippet(enum proxy proxy, const char *domain,
		      const char *upstream);

/* Write Caddy's snippet to `path`. A file that `setup` wrote for the same
 * domain and upstream is kept with its edits. ERR_FILE_EXISTS for any other
 * file. */
enum err proxy_write_site(const char *path, const char *domain,
			  const char *upstream, struct err_text *text) MUST_USE;

/* Check, without changes, that the system's Caddy can take the site: it is
 * installed, its configuration parses, and no other site has the domain. */
enum err proxy_check_caddy(const char *domain, const char *upstream,
			   struct err_text *text) MUST_USE;
/* Write the site file, import it, and reload Caddy. The Caddyfile only gains a
 * line, and only after Caddy has validated the result. */
enum err proxy_install_caddy(const char *domain, const char *upstream,
			     struct err_text *text) MUST_USE;

#endif
