/* One HTTP/1.1 connection to a node that `load` has started on loopback.
 *
 * libcurl would take more of the machine than the nodes that are measured. This
 * reads only what our own gateway writes, and trusts any certificate: it is no
 * client for other uses. */
#ifndef BCAI_CLI_WEB_LINK_H
#define BCAI_CLI_WEB_LINK_H

#include "base/error.h"

#include <ev.h>
#include <gnutls/gnutls.h>
#include <stdbool.h>
#include <stdint.h>

struct web_site {
	struct ev_loop *loop;
	uint16_t port;
	gnutls_certificate_credentials_t credentials; /* NULL: no TLS */
	gnutls_priority_t priority;
};

/* ERR_USAGE unless the URL is of 127.0.0.1. Finish it after an error, too. */
enum err web_site_init(struct web_site *site, const char *url,
		       struct err_text *text) MUST_USE;
void web_site_fini(struct web_site *site);

/* What the connections of one browser share. */
struct web_device {
	const struct web_site *site;
	uint32_t number;       /* gives it a loopback address of its own */
	bool is_slow;	       /* its buffers are as small as they can be */
	gnutls_datum_t ticket; /* Owned; resumes TLS. */
};

void web_device_fini(struct web_device *device);

struct web_link;

/* A whole answer; of an event stream each piece as it comes, with the framing
 * of its chunks. `body` ends with a NUL and is lent. Status 0: the connection
 * ended before that. May ask again, or close. */
typedef void web_answer(struct web_link *link, unsigned status,
			const char *body);

/* The caller sets the first three; the rest begins as zeros. */
struct web_link {
	struct web_device *device;
	web_answer *on_answer;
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
bool web_link_ask(struct web_link *link, const char *path, const char *body);
/* Stay connected and read no more. */
void web_link_stall(struct web_link *link);
void web_link_close(struct web_link *link);

#endif
