/* Connections in their TLS handshake.
 *
 * libmicrohttpd (0.9.75 to 1.0.10) busy-polls such a connection while it waits
 * for the client, so it is suspended here until its socket is ready. The
 * library documents suspension only from a request's callbacks, but calls none
 * during a handshake. Suspending between runs works because the library has no
 * thread of its own here; test_listener_handshakes checks it. */
#include "http/server.h"

#include <gnutls/gnutls.h>

static gnutls_session_t session_of(const struct connection *c)
{
	return MHD_get_connection_info(c->mhd,
				       MHD_CONNECTION_INFO_GNUTLS_SESSION)
		->tls_session;
}

void handshake_resume(struct connection *c)
{
	if (!ev_is_active(&c->handshake))
		return;
	ev_io_stop(c->server->loop, &c->handshake);
	MHD_resume_connection(c->mhd);
	shard_wake(c->shard);
}

static void on_ready(struct ev_loop *loop, ev_io *w, int events)
{
	(void)loop;
	(void)events;
	handshake_resume(w->data);
}

void handshake_begin(struct connection *c)
{
	const gnutls_datum_t key = {c->server->tls->ticket_key,
				    TLS_TICKET_KEY_BYTES};

	gnutls_session_ticket_enable_server(session_of(c), &key);
	packets_begin(c, session_of(c));
	ev_init(&c->handshake, on_ready);
	c->handshake.data = c;
}

/* GnuTLS has no description for a session until its handshake is complete. */
static bool is_established(gnutls_session_t session)
{
	char *description = gnutls_session_get_desc(session);
	const bool has_one = description != NULL;

	gnutls_free(description);
	return has_one;
}

bool handshake_wait(struct connection *c)
{
	if (ev_is_active(&c->handshake))
		return true;
	if (c->is_dropped || is_established(session_of(c)))
		return false;
	MHD_suspend_connection(c->mhd);
	ev_io_set(&c->handshake, c->fd,
		  gnutls_record_get_direction(session_of(c)) ? EV_WRITE
							     : EV_READ);
	ev_io_start(c->server->loop, &c->handshake);
	return true;
}
