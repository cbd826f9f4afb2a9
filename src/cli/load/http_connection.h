/* One HTTP/1.1 connection to a node that `load` has started on loopback.
 *
 * libcurl would take more of the machine than the nodes that are measured. This
 * reads only what our own gateway writes, and trusts any certificate: it is no
 * client for other uses. */
#ifndef BCAI_CLI_LOAD_HTTP_CONNECTION_H
#define BCAI_CLI_LOAD_HTTP_CONNECTION_H

#include "base/error.h"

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

/* ERR_USAGE unless the URL is of 127.0.0.1. Finish it after an error, too. */
enum err http_site_init(struct http_site *site, const char *url,
			struct err_text *text) MUST_USE;
void http_site_fini(struct http_site *site);

/* What the connections of one browser share. */
struct http_device {
	const struct http_site *site;
	uint32_t number;       /* gives it a loopback address of its own */
	bool is_slow;	       /* its buffers are as small as they can be */
	gnutls_datum_t ticket; /* Owned; resumes TLS. */
};

void http_device_fini(struct http_device *device);

struct http_connection;

/* A whole answer; of an event stream each piece as it comes, with the framing
 * of its chunks. `body` ends with a NUL and is lent. Status 0: the connection
 * ended before that. May ask again, or close. */
typedef void http_response_handler(struct http_connection *link,
				   unsigned status, const char *body);

/* The caller sets the first three; the rest begins as zeros. */
struct http_connection {
	struct http_device *device;
	http_response_handler *on_answer;
	void *owner;

	enum web_link_state {
		WEB_CLOSED,
		WEB_GREETING, /* the handshake of TLS */
		WEB_SENDING,
		WEB_WAITING,
		WEB_STREAMING,
		WEB_IDLE,
	} state;
	ev_io io;
	gnutls_session_t tls;
	char *buffer; /* Owned; the request, then its answer so far. */
	size_t size, sent;
};

/* GET, or POST with a body; connects first if need be. The answer never comes
 * from within. False: there is no socket to be had. */
bool http_connection_ask(struct http_connection *link, const char *path,
			 const char *body);
/* Stay connected and read no more. */
void http_connection_stall(struct http_connection *link);
void http_connection_close(struct http_connection *link);

#endif
