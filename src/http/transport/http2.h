/* The HTTP/2 session of one connection, on top of nghttp2.
 *
 * It converts decrypted bytes to requests, and responses to bytes. It does no
 * I/O: http2_socket.c and the fuzz target drive it. After a failure, it drops
 * its connection. */
#ifndef BCAI_HTTP_TRANSPORT_HTTP2_H
#define BCAI_HTTP_TRANSPORT_HTTP2_H

#include "http/transport/http2_budget.h"

/* The output for one connection in one iteration ends after this many bytes, or
 * with the DATA frame that crosses that mark. */
#define HTTP2_TURN_BYTES (32U << 10)
#define HTTP2_DATA_BYTES (16U << 10)

struct http2_output {
	size_t size;
	uint8_t data[HTTP2_TURN_BYTES + HTTP2_FRAME_HEAD_BYTES +
		     HTTP2_DATA_BYTES];
};

struct connection;

/* `wake` requests a later call of http2_serve() and http2_send(). */
struct http2 *http2_new(struct connection *c,
			void (*wake)(struct connection *c));
/* End all requests. */
void http2_free(struct http2 **session);

void http2_receive(struct http2 *h, const uint8_t *data, size_t size);
/* Run the handlers of complete requests, and queue finished responses. */
void http2_serve(struct http2 *h);
/* Write the next frames, or GOAWAY if the connection is dropped. Returns true
 * if `out` is full, so that more may follow. */
bool http2_send(struct http2 *h, struct http2_output *out);

/* Drop the connection, and log that it has exceeded `limit`. */
void http2_refuse(struct http2 *h, const char *limit);
/* Whether either side has ended the session, and nothing is left to send. */
bool http2_is_over(const struct http2 *h);
bool http2_has_requests(const struct http2 *h);
/* An upper estimate of the session's memory that no other limit covers. */
size_t http2_memory(const struct http2 *h);

#endif
