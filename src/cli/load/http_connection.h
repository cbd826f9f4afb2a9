/* The parts of the HTTP client (http_client.h): a connection, its two
 * protocols, and their calls back into the pool. */
#ifndef BCAI_CLI_LOAD_HTTP_CONNECTION_H
#define BCAI_CLI_LOAD_HTTP_CONNECTION_H

#include "cli/load/http_client.h"
#include "http/buffer.h"

#include <sys/types.h>

#define HTTP_CLIENT_RESPONSE_BYTES (4U << 20)
#define HTTP_CLIENT_HEADERS	   16U

struct http_connection {
	struct http_device *device;
	struct http_connection *next;
	ev_io io;
	gnutls_session_t tls;
	const struct http_protocol *protocol; /* NULL until it is established */
	void *session;			      /* of the protocol */
	struct http_exchange *exchanges;      /* in progress */
	const uint8_t *unsent;		      /* borrowed from the protocol */
	size_t unsent_size;
	bool is_fresh; /* being established */
	bool is_stalled;
};

struct http_protocol {
	void (*open)(struct http_connection *link);
	void (*close)(struct http_connection *link);
	bool (*takes_request)(const struct http_connection *link);
	void (*submit)(struct http_connection *link, struct http_exchange *x);
	/* The next bytes to send, which stay valid until the next call. Returns
	 * their number, or a negative value to close the connection. */
	ssize_t (*output)(struct http_connection *link, const uint8_t **data);
	/* Returns false to close the connection. */
	bool (*input)(struct http_connection *link, const uint8_t *data,
		      size_t size);
};

extern const struct http_protocol HTTP_CLIENT_V1, HTTP_CLIENT_V2;

/* --- http_connection.c --- */

/* A failure is reported later, through http_pool_on_closed(). */
struct http_connection *http_connection_open(struct http_device *device);
/* Send the protocol's output later in this event-loop iteration. */
void http_connection_wake(struct http_connection *link);
void http_connection_free(struct http_connection *link);

/* --- http_client.c --- */

struct http_client_header {
	const char *name, *value;
};

/* Write the headers other than the host and the length; return their number. */
size_t http_exchange_headers(struct http_client_header out[HTTP_CLIENT_HEADERS],
			     const struct http_device *device,
			     const struct http_exchange *x);
/* Returns false if the response has become too large. */
bool http_exchange_on_body(struct http_connection *link,
			   struct http_exchange *x, const void *data,
			   size_t size);
void http_exchange_on_end(struct http_connection *link, struct http_exchange *x,
			  bool is_complete);
/* Assign waiting exchanges to connections, and open further connections. */
void http_pool_dispatch(struct http_device *device);
/* Fail the connection's exchanges, and free it. */
void http_pool_on_closed(struct http_connection *link);

#endif
