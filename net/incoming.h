/* The limit on pending connections: incoming connections without a route.
 *
 * libzmq accepts connections in its I/O thread. It has no option to limit them,
 * and its monitor reports them too late for a hard bound. The limit therefore
 * applies in our replacement of accept4(); see system_calls.h.
 *
 * Older pending connections are closed to make room for new ones, so that idle
 * connections cannot lock out a validator. */
#ifndef BCAI_NET_INCOMING_H
#define BCAI_NET_INCOMING_H

#include <stdbool.h>
#include <stdint.h>

/* The limits until a connection's first message. */
#define INCOMING_SILENT_MS    10000U
#define INCOMING_SILENT_BYTES 262144U

struct incoming;
struct net;
struct route;

struct incoming *incoming_new(void);
/* Call after the ZeroMQ context has ended. */
void incoming_free(struct incoming *in);
/* Bind the ROUTER, at most once for TCP and once for tunnels. Returns false
 * with errno set. */
bool incoming_bind(struct net *n, const char *endpoint);
/* Whether libzmq must not get this result of accept4(): an error, or a
 * connection above the limit. Always false for other listeners than those of
 * incoming_bind(). */
bool incoming_refuses(int listener, int fd);
/* Exempt the route's connection from the limit. `fd` may be a duplicate. */
void incoming_attach(struct incoming *in, struct route *r, int fd);
/* Make the route's connection pending again. */
void incoming_detach(struct incoming *in, struct route *r);
/* Exempt a connection from incoming_cut_silent(). */
void incoming_note_message(struct incoming *in, int fd);
/* Shut down the connections that exceed those limits. libzmq itself buffers any
 * number of frames of an unfinished message. Any thread may call this. */
void incoming_cut_silent(struct incoming *in, uint64_t now_ms);

#endif
