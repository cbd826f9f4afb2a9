/* Internal types and functions of the listener: server, connections and
 * requests.
 *
 * Everything here belongs to the listener's thread unless noted otherwise. */
#ifndef BCAI_HTTP_SERVER_H
#define BCAI_HTTP_SERVER_H

#include "admin/schema/commands.h"
#include "base/lasting.h"
#include "http/api/calls.h"
#include "http/access/clients.h"
#include "http/fields.h"
#include "http/access/gate.h"
#include "http/access/power_limit.h"
#include "http/access/refused_hosts.h"
#include "http/pages/site.h"
#include "http/transport/tls.h"
#include "monitor/readings.h"

#include <gnutls/gnutls.h>
#include <microhttpd.h>
#include <pthread.h>

#define TYPE_JSON   "application/json"
#define TYPE_EVENTS "text/event-stream"

/* Smaller buffers, like ballots, are exempt from the limit on buffer memory. */
#define REQUEST_OWN_BYTES 4096U

struct http_metrics {
	bool is_alone; /* this listener serves only /metrics and probes */
	struct ip_ranges loopback, allowed;
	/* The node's thread reads these counters. */
	_Atomic uint64_t requests[LABEL_ROUTE_COUNT];
	_Atomic uint64_t responses[LABEL_STATUS_COUNT];
	_Atomic uint64_t streams;
	/* The node's thread writes these fields while it holds `lock`. */
	pthread_mutex_t lock;
	struct readings readings;
	uint64_t taken_ms;
};

struct http_hosts {
	pthread_mutex_t lock; /* the node's thread reads `refused` */
	struct refused_hosts refused;
	struct lasting logged[SITE_BROKEN + 1]; /* by state */
};

struct http2_shared {
	ev_prepare turn_end;
	struct http2_socket *due;   /* to be written in this iteration */
	struct http2_socket *large; /* counted in `bytes`; oldest first */
	size_t bytes;
	struct lasting refused;
	time_t date_time;
	char date[32]; /* the Date header for `date_time` */
};

struct http_server {
	struct ev_loop *loop;
	const struct http_settings *settings; /* Borrowed. */
	const char *data_dir;		      /* Borrowed; may be NULL. */
	struct tls *tls;		      /* NULL: plain HTTP */
	struct ip_ranges proxies;
	struct clients clients;
	struct http_metrics metrics;
	struct http_hosts hosts;
	struct gate gate;
	struct hash roster_challenge; /* zero until its first use */
	struct power_limit power_limit;
	struct relay *relay; /* allocated on first use */
	struct calls *calls;
	struct streams *streams;
	struct http2_shared http2;
	struct shard *shards;
	uint64_t large_heads_until_ms;
	struct buffer *
		*assets; /* by index in WEB_ASSETS; filled on first use */
	struct buffer *openapi; /* built on first use */
	json_t *dashboard_origins;
	struct site site;

	ev_io acceptable;
	ev_timer accept_again;
	struct lasting full;
	_Atomic uint64_t connection_count; /* the node's thread reads it */
	uint64_t connections_max;
	uint64_t extra_streams; /* beyond the first of each connection */
	struct connection *connections;
	struct connection *idle; /* between requests; oldest first */
	struct request *holding; /* with a large `held`; oldest first */
	size_t held_bytes;
	size_t batch_bytes;	  /* of the results in waiting batches */
	struct connection *spare; /* idle after a response; oldest first */
	uint64_t spare_count;
};

struct connection {
	struct http_server *server;
	int fd;
	struct ip peer;
	bool is_proxy, is_idle, is_dropped;
	struct client *peer_limits; /* NULL for a proxy */
	uint32_t stream_count;	    /* event streams */
	ev_timer deadline;	    /* active while it is idle */
	/* Starts closing the connection, but does not free it. */
	void (*on_drop)(struct connection *c);
	struct connection *prev, *next;
	struct connection *prev_idle, *next_idle;
	uint64_t spare_since_ms; /* 0: not spare */
	struct connection *prev_spare, *next_spare;

	ev_io handshake;      /* used by alpn.c, then by handshake.c */
	size_t awaited_bytes; /* of the ClientHello */
	struct http2_socket *http2;

	/* The other fields are for HTTP/1. */
	struct shard *shard;
	struct MHD_Connection *mhd; /* NULL until the library starts it */
	struct connection *next_pending;
	struct request *request;
	/* With TLS (packets.c). Set `keeps_next` only if at least two more
	 * records follow, because the first waits for the second. */
	struct buffer *unsent;
	bool keeps_next, is_corked;
	struct connection *prev_greeting,
		*next_greeting; /* NULL: not in handshake */
};

enum route_class {
	ROUTE_FILE,
	ROUTE_READ,
	ROUTE_SUBMIT,
	ROUTE_SIMULATE,
	ROUTE_EVENTS,
	ROUTE_DIGEST,
	ROUTE_READY,
	ROUTE_METRICS,
};

enum field_kind { FIELD_HEADER, FIELD_ARGUMENT };
/* Returns false to end the visit. */
typedef bool field_visitor(void *arg, const struct field *field);

/* The operations on a request that differ between HTTP/1 and HTTP/2. */
struct http_protocol {
	void (*visit)(const struct request *r, enum field_kind kind,
		      field_visitor *visitor, void *arg);
	void (*resume)(struct request *r);
	void (*drop)(struct request *r);
};

#define BODY_END (-1)
/* Write the next piece of a body of unknown length. Returns its size, BODY_END,
 * or 0 to wait for request_resume(). */
typedef ssize_t body_reader(void *state, char *out, size_t room);

/* The head is available only until the response is queued. */
struct request {
	struct connection *connection;
	const struct http_protocol *protocol;
	const char *verb, *path; /* Borrowed. */
	const char *host;	 /* Borrowed, and not terminated. */
	size_t host_size;
	const struct route *route;
	size_t body_size;
	struct buffer *held; /* the body, and later that of the response */
	struct request *prev_holding, *next_holding;
	ev_timer deadline;
	bool is_served; /* the route's handler has run */
	bool is_stream, is_suspended, is_dropped;
	struct ip client;      /* from a trusted proxy, or else the peer */
	struct client *limits; /* of `client` */
	struct ticket ticket;
	struct waiter waiter;
	void (*done)(void *r, const struct answer *answer); /* of its call */
	unsigned status; /* 0 until there is a response */
	struct fields reply_headers;
	body_reader *read; /* NULL: the body of the response is `held` */
	/* State of the route's handler, released when the request ends. */
	void *state;
	void (*release)(void *state);
};

/* A handler responds now or later, or returns the error to respond with. */
typedef enum err route_handler(struct request *r, struct err_text *text);

struct route {
	const char *path; /* a trailing slash matches all paths below */
	enum route_class class;
	const char *verbs;
	route_handler *serve;
};

/* --- accept.c --- */
/* accept_resolve() returns ERR_CONFIG for an invalid address. The caller frees
 * *out with freeaddrinfo(). */
struct addrinfo;
enum err accept_resolve(struct addrinfo **out, const char *address,
			const char *key, struct err_text *text) MUST_USE;
enum err accept_open(struct http_server *s, struct err_text *text) MUST_USE;
void accept_close(struct http_server *s);

/* --- alpn.c --- */
/* Wait for the ClientHello, then pass the connection to its protocol. */
void alpn_begin(struct connection *c);
/* Whether `data` starts with a complete ClientHello that offers HTTP/2. */
bool alpn_offers_http2(const uint8_t *data, size_t size);
/* Free the connections that are still waiting. */
void alpn_close(struct http_server *s);

/* --- http2_socket.c --- */
void http2_sockets_init(struct http_server *s);
/* Start the TLS handshake. The connection is freed if that fails. */
void http2_socket_open(struct connection *c);
/* Send the responses that are ready, and free all HTTP/2 connections. */
void http2_sockets_close(struct http_server *s);

/* --- http1.c --- */
enum MHD_Result http1_on_data(void *arg, struct MHD_Connection *mhd,
			      const char *path, const char *verb,
			      const char *version, const char *data,
			      size_t *size, void **state);
void http1_on_end(void *arg, struct MHD_Connection *mhd, void **state,
		  enum MHD_RequestTerminationCode why);
void http1_on_drop(struct connection *c);

/* --- shards.c --- */
/* Pass a connection to the library. The connection is freed if that fails. */
void shards_add(struct connection *c, const struct sockaddr *address,
		socklen_t size);
/* Run the library in the next event-loop iteration. */
void shard_wake(struct shard *shard);
/* Later connections go to new shards, which use the current certificate. */
void shards_retire(struct http_server *s);
/* Give later connections the buffer for large request heads. */
void shards_expect_large_heads(struct http_server *s);
void shards_close(struct http_server *s);

/* --- handshake.c --- */
void handshake_begin(struct connection *c);
/* Suspend the connection until its socket is ready; its deadline keeps running.
 * Call this between runs of the library. Returns false if the handshake is
 * over. */
bool handshake_wait(struct connection *c);
void handshake_resume(struct connection *c);

/* --- packets.c --- */
void packets_begin(struct connection *c, gnutls_session_t session);
/* Send the output of the handshake. Call this after each run of the library. */
void packets_flush(struct connection *c);

/* --- connection.c --- */
/* Returns NULL if the client has too many connections or opens them too
 * fast. */
struct connection *connection_new(struct http_server *s, int fd,
				  struct ip peer);
void connection_free(struct connection *c);
void connection_set_idle(struct connection *c, bool is_idle);
/* Mark the connection as spare: idle after a response, and safe to close. */
void connection_set_spare(struct connection *c);
/* Drop the oldest spare connection if there are too many. */
void connection_shed_spare(struct http_server *s);
/* Whether http.connections is reached. */
bool connection_limit_is_reached(const struct http_server *s);
/* Returns the idle connection that a new connection should replace, or NULL. */
struct connection *connection_to_evict(const struct http_server *s);
/* Count an event stream. Each but the first counts as another connection, as it
 * would with HTTP/1. Returns ERR_HTTP_LIMIT or ERR_RPC_BUSY above a limit. */
enum err connection_add_stream(struct connection *c) MUST_USE;
void connection_remove_stream(struct connection *c);
/* Close the connection. It is freed after the current event. */
void connection_drop(struct connection *c);

/* --- transfer.c --- */
/* The timeout plus the time allowed for transferring `bytes`. */
double transfer_seconds(const struct http_server *s, uint64_t bytes);
/* Set the deadline to that time from now. */
void request_allow(struct request *r, uint64_t bytes);
/* Extend the deadline by the time allowed for `bytes` that were received. */
void request_extend(struct request *r, uint64_t bytes);
/* Stop the deadline while the request waits for the node. Only its protocol
 * calls this. */
void request_suspend(struct request *r);
void request_resume(struct request *r);
/* Abort the request, and with HTTP/1 its connection. It is freed after the
 * current event. */
void request_drop(struct request *r);
/* Keep `b`, which may be NULL, as this request's buffer and charge its memory.
 * If the total exceeds the limit, the requests that have kept a large buffer
 * longest are dropped. */
void request_hold(struct request *r, struct buffer *b);
void request_hold_more(struct request *r, const char *data, size_t size);

/* --- hosts.c --- */
/* Returns true if the listener serves r->host, and records the result. */
bool hosts_admit(const struct request *r);
/* Call this from the node's thread. */
enum site_state hosts_state(struct http_hosts *h, struct err_text *text);

/* --- authority.c --- */
/* Whether a pass for this authority (crypto/read_pass.h) is for this site. */
bool authority_is_own(const struct request *r, const char *authority);

/* --- request.c --- */
/* A protocol calls the first six in this order. `r` starts zeroed. */
void request_init(struct request *r, struct connection *c,
		  const struct http_protocol *protocol);
/* Select the route, once the head is complete. */
void request_begin(struct request *r, const char *verb, const char *path);
/* Check the host and identify the client, or respond with an error. `host`
 * applies unless r->host is set. */
void request_admit(struct request *r, const char *host);
void request_add_body(struct request *r, const char *data, size_t size);
/* Run the route, unless it has run or the request has a response. */
void request_serve(struct request *r);
void request_fini(struct request *r);
/* These two return NULL if the header or query argument is absent. */
const char *request_header(const struct request *r, const char *name);
const char *request_argument(const struct request *r, const char *name);
/* Whether the request has any header that a proxy adds. */
bool request_is_forwarded(const struct request *r);
/* Returns true if the client accepts this content coding. */
bool request_accepts(const struct request *r, const char *coding);
/* Combine the query string and the body into a new parameter object. */
enum err request_params(const struct request *r, json_t **out,
			const struct rpc_param *known,
			struct err_text *text) MUST_USE;
/* Call the node in this client's scheduling round. Steals `params`, and passes
 * `r` to `done`. */
void request_ask(struct request *r, enum rpc_method_id method, json_t *params,
		 void (*done)(void *r, const struct answer *answer));

/* --- reply.c: call exactly one of the first seven per request --- */
/* Respond with 200 and the body that `read` produces from r->state. */
void reply_stream(struct request *r, const char *type, body_reader *read);
void reply_empty(struct request *r, unsigned status, const char *type);
/* Respond with 200 and a `body` that already has the content coding `coding`,
 * or none if that is NULL. */
void reply_encoded(struct request *r, const char *type, struct buffer *body,
		   const char *coding);
/* Compresses a large `body` if the client accepts that. */
void reply_body(struct request *r, unsigned status, const char *type,
		struct buffer *body);
void reply_answer(void *r, const struct answer *answer);
void reply_error(struct request *r, enum err code, const char *text,
		 uint32_t retry_after_ms);
/* Respond with the error of a connection limit. */
void reply_crowded(struct request *r, enum err code);
/* Set a header on the response that was just created. */
void reply_header(struct request *r, const char *name, const char *value);
bool reply_has_body(const struct request *r);
/* Count the response, which the protocol has passed to its library. */
void reply_on_queued(struct request *r);
unsigned reply_status(enum err code);

/* --- metrics.c --- */
/* Returns ERR_CONFIG if `allow` is invalid. */
enum err metrics_take_settings(struct http_metrics *m, const char *allow,
			       struct err_text *text) MUST_USE;
/* Whether the client is in metrics.allow. */
bool metrics_lists_client(const struct request *r);
void metrics_on_reply(struct request *r);
void metrics_on_end(const struct request *r);
/* Call these two functions from the node's thread. */
void metrics_publish(struct http_metrics *m, const struct readings *r);
void metrics_measure(const struct http_server *s, struct readings *out);

/* --- routes.c, and the handlers --- */
const struct route *route_find(const char *path);
void route_serve(struct request *r);

route_handler relay_open_serve, relay_exchange_serve;
route_handler api_serve, live_serve, ready_serve, assets_serve, stream_serve,
	calendar_serve, news_serve, openapi_serve, metrics_serve;
route_handler batch_serve, reminders_serve, roster_serve;
extern const struct rpc_param CALENDAR_PARAMS[], NEWS_PARAMS[];
void assets_free(struct http_server *s);

#endif
