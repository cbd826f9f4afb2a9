/* Minimal HTTP/1.1 client connection to a node that `load` started on loopback.
 *
 * libcurl would use more of the machine than the nodes under test. This client
 * parses only what our own HTTP listener writes and trusts any certificate, so
 * do not use it for anything else. */
#ifndef BCAI_CLI_LOAD_HTTP_CONNECTION_H
#define BCAI_CLI_LOAD_HTTP_CONNECTION_H

#include "base/error.h"
#include "crypto/read_pass.h"

#include <ev.h>
#include <gnutls/gnutls.h>
#include <stdbool.h>
#include <stdint.h>

struct http_site {
	struct ev_loop *loop;
	uint16_t port;
	gnutls_certificate_credentials_t credentials; /* NULL: no TLS */
	gnutls_priority_t priority;
};

/* Returns ERR_USAGE unless the URL's host is 127.0.0.1. Call http_site_fini()
 * even after an error. */
enum err http_site_init(struct http_site *site, const char *url,
			struct err_text *text) MUST_USE;
void http_site_fini(struct http_site *site);

/* State shared by the connections of one simulated browser. */
struct http_device {
	const struct http_site *site;
	uint32_t number; /* determines its loopback address */
	bool is_slow;	 /* uses the smallest receive buffer */
	/* A header line with a read pass, or "". */
	char pass[sizeof(READ_PASS_HEADER ": \r\n") + READ_PASS_CHARS];
	gnutls_datum_t ticket; /* Owned; resumes TLS. */
};

void http_device_fini(struct http_device *device);

struct http_connection;

/* Callback for a complete response, or for each piece of an event stream
 * including its chunk framing. `body` is borrowed and NUL-terminated. Status 0
 * means that the connection ended first. The callback may send another request
 * or close the connection. */
typedef void http_response_handler(struct http_connection *link,
				   unsigned status, const char *body);

/* The caller sets the first three fields and zeroes the rest. */
struct http_connection {
	struct http_device *device;
	http_response_handler *on_answer;
	void *owner;

	enum web_link_state {
		WEB_CLOSED,
		WEB_GREETING, /* TLS handshake */
		WEB_SENDING,
		WEB_WAITING,
		WEB_STREAMING,
		WEB_IDLE,
	} state;
	ev_io io;
	gnutls_session_t tls;
	char *buffer; /* Owned; the request, then the partial response. */
	size_t size, sent;
};

/* Send a GET, or a POST if `body` is set, connecting first if necessary. The
 * callback never runs before this function returns. Returns false if a socket
 * cannot be opened. */
bool http_connection_ask(struct http_connection *link, const char *path,
			 const char *body);
/* Stay connected and read no more. */
void http_connection_stall(struct http_connection *link);
void http_connection_close(struct http_connection *link);

#endif
