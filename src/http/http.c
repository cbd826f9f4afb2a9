/* The listener's thread, and all communication between it and the node's
 * thread. */
#include "http/http.h"

#include "admin/server/public.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/files.h"
#include "base/log.h"
#include "http/pages/dashboard.h"
#include "http/transport/head.h"
#include "http/server.h"
#include "http/events/streams.h"

#include <errno.h>
#include <netdb.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <unistd.h>

struct identity {
	struct hash genesis;
	struct lineage lineage;
};

struct http {
	struct http_server server;
	pthread_t thread;
	bool is_running;
	struct http_settings own; /* settings of a metrics-only listener */
	uint64_t expires_ms;	  /* certificate expiry; 0: no TLS */
	/* The node's thread writes these, then sends `mail`. */
	ev_async mail;
	_Atomic uint64_t height;
	_Atomic int new_link;		      /* -1: none */
	struct identity *_Atomic new_genesis; /* set before `new_link` */
	struct tls *_Atomic new_tls;
	_Atomic bool must_stop;
};

/* --- Settings --- */

static enum err check_hosts(const char *list, struct err_text *text)
{
	char name[HTTP_HOST_BYTES];

	for (size_t size; (size = list_word(&list)); list += size) {
		if (!host_name(name, list, size))
			return err_set(text, ERR_CONFIG,
				       "http.hosts: \"%.*s\" is not a host "
				       "name such as vote.example.org",
				       (int)size, list);
	}
	return ERR_OK;
}

static enum err take_settings(struct http_server *s, struct err_text *text)
{
	const struct http_settings *c = s->settings;
	enum err e = ip_ranges_parse(&s->proxies, c->trusted_proxies,
				     "http.trusted_proxies", text);

	if (!e)
		e = check_hosts(c->hosts, text);
	if (!e)
		e = gate_take_settings(s, text);
	if (!e)
		e = dashboard_origins(&s->dashboard_origins, c->dashboard_nodes,
				      text);
	if (!e)
		e = site_load(&s->site, &c->site, text);
	if (!e && c->web_root[0] && !file_is_there(c->web_root, "index.html"))
		e = err_set(text, ERR_CONFIG,
			    "http.web_root: there is no index.html in %s",
			    c->web_root);
	if (!e && (c->cert[0] || c->key[0]))
		e = tls_load(&s->tls, c->cert, c->key, text);
	return e;
}

static enum err check_address(const char *listen, const char *key,
			      struct err_text *text)
{
	struct addrinfo *address;
	enum err e;

	if (!listen[0])
		return ERR_OK;
	e = accept_resolve(&address, listen, key, text);
	if (!e)
		freeaddrinfo(address);
	return e;
}

enum err http_check(const struct http_settings *settings,
		    const struct metrics_settings *metrics,
		    struct err_text *text)
{
	struct http_server s = {.settings = settings};
	enum err e = check_address(settings->listen, "http.listen", text);

	if (!e)
		e = check_address(metrics->listen, "metrics.listen", text);
	if (!e)
		e = metrics_take_settings(&s.metrics, metrics->allow, text);
	if (e || !settings->listen[0])
		return e;
	e = take_settings(&s, text);
	if (!e && s.tls)
		e = tls_check_dates(s.tls, clock_wall_ms(), text);
	if (!e && s.tls && tls_check_chain(s.tls, text))
		fprintf(stderr, "warning: %s\n", text->text);
	passes_fini(&s.gate.passes);
	site_fini(&s.site);
	tls_free(&s.tls);
	json_decref(s.dashboard_origins);
	return e;
}

/* --- The listener's thread --- */

static void on_mail(struct ev_loop *loop, ev_async *w, int events)
{
	struct http *h = w->data;
	struct http_server *s = &h->server;
	struct tls *tls = atomic_exchange(&h->new_tls, NULL);
	const int fd = atomic_exchange(&h->new_link, -1);
	struct identity *identity = atomic_exchange(&h->new_genesis, NULL);

	(void)events;
	if (identity) {
		s->gate.genesis = identity->genesis;
		s->gate.lineage = identity->lineage;
	}
	free(identity);
	if (tls) {
		shards_retire(s);
		tls_free(&s->tls);
		s->tls = tls;
	}
	if (fd >= 0)
		calls_attach(s->calls, fd);
	streams_advance(s->streams);
	if (h->must_stop)
		ev_break(loop, EVBREAK_ALL);
}

static void on_notice(void *arg, const json_t *event)
{
	const json_t *revoked = json_object_get(event, PUBLIC_REVOKED);
	struct http_server *s = arg;

	if (revoked)
		gate_revoke(s, revoked);
	else
		streams_notice(s->streams, event);
}

static void on_detached(void *arg)
{
	struct http_server *s = arg;

	streams_end(s->streams, NULL);
	gate_revoke(s, NULL);
}

static void *run(void *loop)
{
	pthread_setname_np(pthread_self(), "http");
	ev_run(loop, 0);
	return NULL;
}

/* --- The node's thread --- */

enum err http_start(struct http *h, struct err_text *text)
{
	sigset_t all, before;
	int failed;

	if (h->is_running)
		return ERR_OK;
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	failed = pthread_create(&h->thread, NULL, run, h->server.loop);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	h->is_running = !failed;
	return failed ? file_fail(text, failed, "start", "the HTTP thread")
		      : ERR_OK;
}

static void assemble(struct http *h, struct ev_loop *loop,
		     const struct http_settings *settings)
{
	struct http_server *s = &h->server;
	const struct calls_hooks hooks = {on_notice, on_detached, s};

	s->loop = loop;
	s->settings = settings;
	pthread_mutex_init(&s->metrics.lock, NULL);
	pthread_mutex_init(&s->hosts.lock, NULL);
	readings_init(&s->metrics.readings);
	clients_init(&s->clients, settings);
	s->calls = calls_new(loop, &hooks);
	s->streams = streams_new(loop, s->calls, &h->height);
	http2_sockets_init(s);
	h->new_link = -1;
	ev_async_init(&h->mail, on_mail);
	ev_set_priority(&h->mail, EV_MAXPRI);
	h->mail.data = h;
	ev_async_start(loop, &h->mail);
}

/* Frees *out when it fails. */
static enum err open_server(struct http **out,
			    const struct http_settings *settings,
			    const char *allow, struct err_text *text)
{
	struct ev_loop *loop = ev_loop_new(EVBACKEND_EPOLL);
	struct err_text dates;
	struct http *h = *out;
	enum err e;

	if (!loop) {
		e = file_fail(text, errno, "create", "the HTTP event loop");
		free(h);
		*out = NULL;
		return e;
	}
	assemble(h, loop, settings);
	e = metrics_take_settings(&h->server.metrics, allow, text);
	if (!e && !h->server.metrics.is_alone)
		e = take_settings(&h->server, text);
	if (h->server.tls)
		h->expires_ms = h->server.tls->until_ms;
	/* An expired certificate must not keep a validator from starting. */
	if (!e && h->server.tls &&
	    tls_check_dates(h->server.tls, clock_wall_ms(), &dates))
		log_warn(HTTP, "%s", dates.text);
	if (!e && h->server.tls && tls_check_chain(h->server.tls, &dates))
		log_warn(HTTP, "%s", dates.text);
	if (!e)
		e = accept_open(&h->server, text);
	if (e)
		http_free(out);
	return e;
}

enum err http_new(struct http **out, const struct http_settings *settings,
		  const struct metrics_settings *metrics, struct err_text *text)
{
	*out = mem_alloc(sizeof(**out));
	return open_server(out, settings, metrics->allow, text);
}

enum err http_new_metrics(struct http **out,
			  const struct metrics_settings *metrics,
			  bool is_private, struct err_text *text)
{
	struct http *h = *out = mem_alloc(sizeof(*h));

	h->own = (struct http_settings){
		.listen = metrics->listen,
		.connections = 64,
		.idle_connections = 64,
		.timeout_ms = 75000, /* longer than between two scrapes */
		.client_connections = 16,
		.client_rate = 50,
	};
	h->server.metrics.is_alone = true;
	h->server.gate.is_private = is_private;
	return open_server(out, &h->own, metrics->allow, text);
}

void http_set_data_dir(struct http *h, const char *data_dir)
{
	h->server.data_dir = data_dir;
}

void http_measure(const struct http *h, struct readings *out)
{
	metrics_measure(&h->server, out);
	if (h->expires_ms > 0)
		readings_set(out, METRIC_TLS_EXPIRES_IN,
			     ((double)h->expires_ms - (double)clock_wall_ms()) /
				     1000);
}

enum site_state http_site_state(struct http *h, struct err_text *text)
{
	return hosts_state(&h->server.hosts, text);
}

void http_publish(struct http *h, const struct readings *r)
{
	metrics_publish(&h->server.metrics, r);
}

static void on_changed(void *arg, uint64_t height)
{
	struct http *h = arg;

	calls_invalidate(h->server.calls);
	h->height = height;
	ev_async_send(h->server.loop, &h->mail);
}

static void offer_link(struct http *h, int fd)
{
	const int unused = atomic_exchange(&h->new_link, fd);

	if (unused >= 0)
		close(unused);
}

static void offer_tls(struct http *h, struct tls *tls)
{
	struct tls *unused = atomic_exchange(&h->new_tls, tls);

	tls_free(&unused);
}

enum err http_attach(struct http *h, struct admin_server *server,
		     const struct hash *genesis, const struct lineage *lineage,
		     struct err_text *text)
{
	struct identity *copy;
	int pair[2];

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0,
		       pair) != 0)
		return file_fail(text, errno, "connect", "the HTTP listener");
	admin_public_open(server, pair[0], on_changed, h);
	copy = mem_alloc(sizeof(*copy));
	*copy = (struct identity){*genesis, *lineage};
	free(atomic_exchange(&h->new_genesis, copy));
	offer_link(h, pair[1]);
	ev_async_send(h->server.loop, &h->mail);
	return ERR_OK;
}

enum err http_renew(struct http *h, struct err_text *text)
{
	const struct http_settings *c = h->server.settings;
	struct tls *tls;
	enum err e;

	if (!c->cert[0])
		return ERR_OK;
	e = tls_load(&tls, c->cert, c->key, text);
	if (!e)
		e = tls_check_dates(tls, clock_wall_ms(), text);
	if (e) {
		tls_free(&tls);
		return e;
	}
	h->expires_ms = tls->until_ms;
	offer_tls(h, tls);
	ev_async_send(h->server.loop, &h->mail);
	return ERR_OK;
}

static void close_server(struct http_server *s)
{
	accept_close(s);
	calls_attach(s->calls, -1);
	alpn_close(s);
	http2_sockets_close(s);
	shards_close(s);
	streams_free(&s->streams);
	calls_free(&s->calls);
	clients_fini(&s->clients);
	assets_free(s);
	free(s->relay);
	passes_fini(&s->gate.passes);
	site_fini(&s->site);
	json_decref(s->dashboard_origins);
	buffer_drop(&s->openapi);
	tls_free(&s->tls);
	pthread_mutex_destroy(&s->metrics.lock);
	pthread_mutex_destroy(&s->hosts.lock);
	ev_loop_destroy(s->loop);
}

void http_free(struct http **h)
{
	if (!*h)
		return;
	(*h)->must_stop = true;
	ev_async_send((*h)->server.loop, &(*h)->mail);
	if ((*h)->is_running)
		pthread_join((*h)->thread, NULL);
	offer_link(*h, -1);
	offer_tls(*h, NULL);
	free((*h)->new_genesis);
	close_server(&(*h)->server);
	free(*h);
	*h = NULL;
}
