/* Output of a TLS connection, in as few packets as possible.
 *
 * GnuTLS sends a handshake in three pieces, and libmicrohttpd sends the head
 * and the body of a response separately. Each packet costs both sides more than
 * its encryption does, so the pieces are joined here. */
#include "http/server.h"

#include <errno.h>
#include <gnutls/gnutls.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

static ssize_t keep(struct connection *c, const giovec_t *pieces, int count)
{
	size_t size = 0;

	if (!c->unsent)
		c->unsent = buffer_new("", 0);
	for (int i = 0; i < count; i++) {
		buffer_add(c->unsent, pieces[i].iov_base, pieces[i].iov_len);
		size += pieces[i].iov_len;
	}
	return (ssize_t)size;
}

/* Send the kept bytes and the first piece. Returns the bytes sent of that
 * piece. */
static ssize_t send_joined(struct connection *c, const giovec_t *piece)
{
	const size_t kept = c->unsent->size;
	struct iovec both[] = {{c->unsent->data, kept}, *piece};
	const struct msghdr message = {.msg_iov = both, .msg_iovlen = 2};
	const ssize_t sent = sendmsg(c->fd, &message, MSG_NOSIGNAL);

	if (sent < 0)
		return sent;
	if ((size_t)sent > kept) {
		buffer_drop(&c->unsent);
		return sent - (ssize_t)kept;
	}
	/* The socket is full. */
	buffer_consume(c->unsent, (size_t)sent);
	errno = EAGAIN;
	return -1;
}

static ssize_t push(gnutls_transport_ptr_t arg, const giovec_t *pieces,
		    int count)
{
	struct connection *c = arg;
	const struct msghdr message = {.msg_iov = (giovec_t *)(uintptr_t)pieces,
				       .msg_iovlen = (size_t)count};

	if (c->keeps_next) {
		c->keeps_next = false;
		return keep(c, pieces, count);
	}
	if (c->unsent)
		return send_joined(c, pieces);
	c->is_corked = c->prev_greeting != NULL;
	return sendmsg(c->fd, &message,
		       MSG_NOSIGNAL | (c->is_corked ? MSG_MORE : 0));
}

void packets_begin(struct connection *c, gnutls_session_t session)
{
	gnutls_transport_set_ptr2(session, gnutls_transport_get_ptr(session),
				  c);
	gnutls_transport_set_vec_push_function(session, push);
}

void packets_flush(struct connection *c)
{
	const int on = 1;

	if (c->is_corked)
		setsockopt(c->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
	c->is_corked = false;
}
