/* Minimal HTTP client for a site on loopback, with a browser's connection pool.
 *
 * A device uses one connection if the TLS handshake selects HTTP/2, and up to
 * six otherwise. libcurl would use more of the machine than the nodes under
 * test. This client parses only what our listener and its proxies write, and
 * trusts any certificate, so do not use it for anything else. */
#ifndef BCAI_CLI_LOAD_HTTP_CLIENT_H
#define BCAI_CLI_LOAD_HTTP_CLIENT_H

#include "base/error.h"
#include "crypto/read_pass.h"

#include <ev.h>
#include <gnutls/gnutls.h>
#include <stdbool.h>
#include <stdint.h>

struct http_site {
	struct ev_loop *loop;
	const char *url; /* borrowed */
	char authority[sizeof("127.0.0.1:65535")];
	uint16_t port;
	gnutls_certificate_credentials_t credentials; /* NULL: no TLS */
	gnutls_priority_t priority;
	uint64_t handshakes; /* completed by all devices */
	bool has_http2;	     /* the latest handshake selected it */
};

/* Returns ERR_USAGE unless the URL's host is 127.0.0.1. Call http_site_fini()
 * even after an error. */
enum err http_site_init(struct http_site *site, const char *url,
			struct err_text *text) MUST_USE;
void http_site_fini(struct http_site *site);

/* One simulated browser. The caller sets the first group of fields and zeroes
 * the rest. */
struct http_device {
	struct http_site *site;
	uint32_t number; /* determines its loopback address */
	bool is_slow;	 /* stops reading once a stream has begun */
	bool is_browser; /* sends Chromium's headers, and accepts compression */
	char pass[READ_PASS_CHARS + 1]; /* a read pass, or "" */

	gnutls_datum_t ticket; /* Owned; resumes TLS. */
	struct http_connection *connections;
	struct http_exchange *waiting; /* for a connection */
};

/* Close the connections and drop their exchanges, without callbacks. */
void http_device_fini(struct http_device *device);

/* Callback for a complete response, or for each piece of an event stream, with
 * its chunk framing in HTTP/1.1. `body` is borrowed and NUL-terminated. Status
 * 0 means that no response arrived, or that the stream has ended. After the
 * last callback has begun, the exchange may be used again. */
typedef void http_response_handler(struct http_exchange *exchange,
				   unsigned status, const char *body);

/* A request and its response. The caller sets the first group of fields and
 * zeroes the rest. */
struct http_exchange {
	http_response_handler *on_response;
	void *owner;
	bool is_stream;
	bool needs_text; /* otherwise, a 200 response stays compressed */

	/* It used an older connection, which the server may just have closed.
	 */
	bool may_repeat;
	unsigned status;
	char *path;			   /* owned */
	struct buffer *request, *response; /* the bodies */
	struct http_exchange *next;
};

/* Send a GET, or a POST if `body` is set. The callback never runs before this
 * function returns. */
void http_device_send(struct http_device *device,
		      struct http_exchange *exchange, const char *path,
		      const char *body);

#endif
