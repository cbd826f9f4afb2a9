/* What the files of net share; for them only. The README says what each is
 * for. */
#ifndef BCAI_NET_INTERNAL_H
#define BCAI_NET_INTERNAL_H

#include "base/bucket.h"
#include "base/lasting.h"
#include "crypto/keyed_uthash.h"
#include "governance/node_label.h"
#include "net/book.h"
#include "net/incoming.h"
#include "net/introduction.h"
#include "net/meter.h"
#include "net/net.h"
#include "net/probe.h"
#include "net/queue.h"
#include "net/resolve.h"
#include "net/send_window.h"
#include "net/sentry.h"
#include "net/tunnel.h"
#include "net/zap.h"

#include <ev.h>
#include <pthread.h>
#include <zmq.h>

#define NET_DRAIN_MAX	  64u	/* messages a socket in one turn of the loop */
#define NET_TURN_US	  2000u /* for taking messages, in one turn */
#define NET_ROUTE_ID_MAX  32u
#define NET_PING_MS	  5000u
#define NET_SILENCE_MS	  15000u
#define NET_CLOCK_OLD_MS  60000u /* what a clock showed then says nothing */
#define NET_HELLO_MS	  2000u	 /* until an answer is asked for again */
#define NET_REFUSED_MS	  30000u /* the same, after a refusal */
#define NET_REDIAL_MS	  20000u /* in vain, then another address */
#define NET_CONNECT_MS	  5000u	 /* for a connection, then for its handshake */
#define NET_BANNED_US_MS  60000u
#define NET_PENALTY_LIMIT 100u
#define NET_MUTE_MS	  1000u
#define NET_HOUR_MS	  (UINT64_C(3600) * 1000)
#define NET_GOSSIP_MAX	  256u

struct sock {
	struct net *net;
	void *zmq; /* NULL: closed */
	void *owner;
	/* Take at most NET_DRAIN_MAX messages, and none but the first once the
	 * turn is over. */
	void (*receive)(struct sock *s);
	ev_io io;
	/* Its descriptor fired or it was used: ZMQ_EVENTS must be read. */
	bool is_marked;
	struct sock *prev, *next;
	struct sock *marked_prev, *marked_next;
};

enum link_state { LINK_DOWN, LINK_GREETING, LINK_UP, LINK_REFUSED };
#define LINK_STATES 4
enum link_event { LINK_CONNECTED, LINK_ACCEPTED, LINK_DENIED, LINK_LOST };
#define LINK_EVENTS 4

struct link_outflow {
	struct send_window window;
	bool is_measured; /* otherwise the window is never full */
	bool is_tunnelled;
	uint64_t read_ms; /* of the kernel's counters; monotonic */
	/* In a tunnel: the PING that acknowledges `ping_sent` bytes, or 0. */
	uint64_t ping_token, ping_sent;
	uint64_t min_trip_us;
};

struct link {
	enum link_state state;
	struct transport_cert cert; /* of the key in the peer's handshake */
	uint64_t heard_ms;	    /* monotonic, as all below */
	uint64_t hello_ms;	    /* last sent */
	uint64_t ping_ms;	    /* last sent */
	struct link_meter meter;
	struct link_outflow outflow;
};

/* A connection we made. */
struct dealer {
	struct link link;
	struct peer *peer;
	struct sock socket;
	struct sock monitor;
	struct lookup *lookup; /* of the host's name; NULL: none under way */
	char host[ADDRESS_HOST_BYTES];
	char number[RESOLVE_NUMBER_BYTES]; /* of the host, once dialled */
	struct resolved addresses; /* of a host name; empty for a number */
	unsigned attempts;	   /* addresses dialled, counting repetitions */
	uint64_t dialled_ms;	   /* start of the latest attempt */
	bool has_failed;	   /* the latest attempt */
	uint16_t port;
	uint64_t opened_ms;
	uint64_t redial_ms; /* 0: no need */
	/* When the connection, then its handshake, was begun; 0: neither is
	 * under way. */
	uint64_t trying_ms;
	bool closing;
	bool is_tunnelled; /* it then has no host, number or port */
	ev_io tunnel_listener;
	struct public_key first_hop; /* of its latest tunnel */
	struct dealer *prev, *next;
};

#define CONNECTION_BYTES 64 /* the other end's number and port */

/* A connection made to us whose HELLO was accepted. */
struct route {
	uint8_t id[NET_ROUTE_ID_MAX];
	size_t id_size;
	char from[CONNECTION_BYTES]; /* "" when it is not known */
	uint64_t inode;		     /* of its socket; 0: unknown */
	char user_id[ZAP_USER_ID_BYTES];
	/* The address at which the peer dialled this node. */
	char dialled[ADDRESS_NUMBER_BYTES];
	uint16_t dialled_port;
	bool is_sentry;	       /* it was accepted as a listed sentry */
	bool dialled_own_host; /* by the advertised name */
	struct link link;
	struct peer *peer;
	UT_hash_handle hh;
};

/* A connection with a peer, whether or not its HELLO was accepted. */
struct path {
	uint8_t id[NET_ROUTE_ID_MAX];
	size_t id_size; /* of an incoming connection; 0: the peer's dealer */
};

/* A second process with a connected peer's key, whose HELLO is on hold. */
struct rival {
	struct wire_instance instance;
	struct path path;
	char number[ADDRESS_NUMBER_BYTES];
	uint64_t hello_ms; /* its last HELLO; 0: there is no rival */
	uint64_t asked_ms; /* the oldest challenge that may lack a response */
	bool first_signs;  /* as the connected process has reported */
	/* The connected process was dropped for this one at that time. */
	uint64_t preferred_ms;
};

struct peer_clock {
	struct net_clock is;
	uint64_t measured_ms; /* monotonic; 0: never */
	uint64_t heard_ms;    /* last, whether it was measured better or not */
	/* What its last PING told, and when that came (monotonic). */
	uint64_t ping_ms, pinged_us;
};

/* A peer that we turned away. */
struct denial {
	struct public_key key;
	uint64_t told_ms; /* 0: none */
};
#define NET_DENIALS 32

/* A peer that was lost lately. */
struct loss {
	struct public_key key;
	uint32_t count;	    /* how often; 0: the row is free */
	uint64_t since_ms;  /* the first time */
	uint64_t turned_ms; /* when it came or went last */
	bool told_up;	    /* the log's last word on it */
	struct lasting told;
};
#define NET_LOSSES 256

struct peer {
	struct public_key key;
	uint8_t curve[CURVE_KEY_BYTES];
	char user_id[ZAP_USER_ID_BYTES];      /* of `curve` */
	char certified_id[ZAP_USER_ID_BYTES]; /* of its last HELLO with a
						 certificate */
	bool validator;
	bool neighbour;	    /* net_set_neighbours() */
	bool is_remembered; /* as either, in a state that this node has lost */
	bool is_private;    /* likewise */
	bool wanted;	    /* to be dialled */
	bool up;
	/* A validator, a neighbour, or paired with this node. */
	bool is_admitted;
	struct peer_sentry sentry;
	struct peer_probes probes;
	struct peer_meter meter;
	struct {
		uint64_t until_ms; /* the peer is dialled until then */
		uint64_t since_ms; /* without success */
	} port_check;		   /* net_check_port(); monotonic */
	struct dealer *dealer;	   /* or NULL */
	struct route *route;	   /* or NULL */
	struct outbox outbox;
	bool waiting; /* in net->waiting: the outbox is not empty */
	struct peer *prev, *next;
	char version[NET_VERSION_BYTES];
	struct build_info build;
	uint64_t height;
	uint64_t first;
	uint32_t latency_us;
	uint64_t connected_ms; /* wall */
	uint64_t messages_in, messages_out, bytes_in, bytes_out, dropped;
	char last_error[ERR_TEXT_BYTES];
	char sees_us[ADDRESS_NUMBER_BYTES]; /* as its last HELLO told, or "" */
	char number[ADDRESS_NUMBER_BYTES];  /* its IP address, or "" */
	struct wire_instance instance;	    /* of the connected process */
	struct rival rival;
	bool bans_us;
	struct lasting unreached;
	struct peer_clock clock;
	bool is_latency_new; /* measured since the last ping was sent */
	uint32_t penalty;
	uint64_t penalty_ms;
	uint64_t muted_until_ms;
	struct bucket hellos, answers, addresses, flood, scoldings, notices,
		opens;
	UT_hash_handle hh;
	UT_hash_handle by_user;
};

/* A node that listens on all addresses learns from its peers which of them
 * others can dial. What they say is tried first: by dialling ourselves. */
struct seen {
	bool learns;
	uint16_t port; /* ours, at whatever address */
	bool look;     /* what peers say has changed */
	/* The address being tried; "": none. */
	char trying[ADDRESS_NUMBER_BYTES];
	void *zmq;
	struct sock monitor;
	bool done; /* tried: to be closed */
	uint64_t began_ms;
	struct bucket tries;
	/* One that did not lead here, and since when it is known. */
	char failed[ADDRESS_NUMBER_BYTES];
	uint64_t failed_ms;
	uint64_t untold_ms; /* since when peers are up and none says anything */
	uint64_t told_ms;   /* the operator, that an address is needed */
};

/* The check that peers can dial this node. */
struct reach {
	bool checks; /* the advertised address is not confirmed yet */
	struct resolved addresses;	 /* of its host */
	unsigned attempts;		 /* addresses tried in this round */
	char place[RESOLVE_PLACE_BYTES]; /* of the last failed round */
	struct lookup *lookup;
	unsigned failures;
	const char *failure; /* static text */
	uint64_t next_ms;
	/* Since when validators are connected but none has dialled this node.
	 */
	uint64_t undialled_ms;
	bool undialled;
};

struct book_saver {
	pthread_t thread;
	bool running;
	atomic_bool done;
	bool has_failed;
	char *text;
	const char *path;
	struct lasting failing;
};

struct net {
	struct ev_loop *loop;
	const struct secret_key *key;
	struct public_key self;
	uint8_t curve_public[CURVE_KEY_BYTES];
	uint8_t curve_secret[CURVE_KEY_BYTES];
	struct hash genesis;
	char version[NET_VERSION_BYTES];
	struct build_info build;
	char listen[NET_ADDRESS_BYTES];
	bool guest;
	bool admit_strangers;
	bool is_private;
	bool is_validator;
	bool is_neighbour;
	struct bytes genesis_file;
	char grant_sites[NET_GRANT_SITES_BYTES];
	struct net_limits limits;
	struct net_callbacks callbacks;
	uint64_t height;
	uint64_t first;

	void *context;
	struct zap *zap;
	struct incoming *incoming;
	struct sock router;
	struct sock router_monitor;
	struct sock *socks;
	/* The loop visits only these, so its cost does not grow with the peers.
	 */
	struct sock *marked;
	bool has_closing_dealer;
	struct dealer *dealers;
	struct route *routes;
	struct peer *peers;
	struct peer *peers_by_user;
	struct peer *waiting;
	struct book book;
	char *book_path;
	struct book_saver saver;
	uint64_t saved_ms;

	ev_prepare prepare;
	ev_check check;
	ev_idle idle;
	ev_timer tick;
	ev_timer retry; /* of routes and send windows that were full */
	uint64_t ticked_ms;
	uint64_t turn_ends_us;

	struct address_record own; /* host "" when nobody can dial us */
	struct seen seen;
	struct reach reach;
	struct net_sentry sentry;
	struct tunnels tunnels;
	struct probes probes;
	struct net_meter meter;
	struct introductions introductions;
	uint64_t announced_ms;	/* the own certificate; monotonic */
	unsigned announcements; /* since a validator has been missing */
	struct wire_instance instance;
	uint64_t started_ms;
	uint64_t drained_ms; /* monotonic; see clock_was_stalled() */
	struct net_duplicate duplicate;
	struct lasting duplicate_log;
	struct public_key gossip[NET_GOSSIP_MAX];
	size_t gossip_count;
	struct bucket stranger_hellos, genesis_bytes, strange_answers,
		denial_log;
	struct denial denials[NET_DENIALS];
	struct loss losses[NET_LOSSES];
	uint64_t emfile_logged_ms;
	size_t queue_bytes;
	struct net_counters counters;
	struct arena arena; /* one message at a time */
};

/* net.c */

/* Start to save a changed address book, if that is urgent or due. */
void net_save_book(struct net *n, uint64_t now_ms);

/* socket.c */

/* Options every socket has; false with errno set. */
bool socket_set(void *zmq, int option, int value);
/* A DEALER that proves our key and wants the peer's; NULL with errno set. */
void *socket_dealer(void *context, const uint8_t secret[CURVE_KEY_BYTES],
		    const uint8_t public_[CURVE_KEY_BYTES],
		    const uint8_t server[CURVE_KEY_BYTES]);
/* Without an address, the ROUTER accepts only tunnels. */
enum err socket_listen(struct net *n, const char *address,
		       struct err_text *why) MUST_USE;
/* A PAIR that hears of the socket's events; NULL with errno set. */
void *socket_monitor(struct net *n, void *zmq, int events);
/* The next event, or false. */
bool socket_monitor_read(void *monitor, int *event, int *value);
void sock_join(struct net *n, struct sock *s, void *zmq, void *owner,
	       void (*receive)(struct sock *s));
/* Call after every use of the socket. */
void sock_mark(struct sock *s);
void sock_leave(struct sock *s);
/* Have messages been taken for as long as one turn may? */
bool turn_is_over(const struct net *n);
/* Try the queues of all peers again in a moment. */
void retry_soon(struct net *n);
void loop_join(struct net *n);
void loop_leave(struct net *n);

/* link.c */

void link_turn(struct net *n, struct link *l, struct peer *p,
	       enum link_event event, const char *why);
void route_free(struct net *n, struct route *r, const char *why);
void router_receive(struct sock *s);
void router_monitor_receive(struct sock *s);
void dealer_receive(struct sock *s);
void dealer_monitor_receive(struct sock *s);
/* HELLOs and PINGs that are due, silences that are too long. */
void links_tick(struct net *n, uint64_t now_ms);
/* 0, or errno: EAGAIN when full, EHOSTUNREACH when it is gone. Past the
 * queues; for what net itself says. */
int dealer_write(struct dealer *d, uint8_t kind, struct bytes body);
int router_write(struct net *n, const uint8_t *id, size_t id_size, uint8_t kind,
		 struct bytes body);
int path_write(struct net *n, const struct peer *p, const struct path *path,
	       uint8_t kind, struct bytes body);
/* Make the process at the other end repeat its HELLO, or its response. */
void path_greet(struct net *n, const struct peer *p, const struct path *path);
/* Free the route if its connection has closed. */
void route_probe(struct net *n, struct route *r);
/* The peer's next frame that its send window permits, or NULL. The peer must be
 * up. */
struct net_frame *peer_next_frame(struct net *n, struct peer *p,
				  enum net_class *class_);
/* Send what waits for this peer, as far as its link takes it. */
void peer_flush(struct net *n, struct peer *p);
struct sock *peer_sock(struct net *n, const struct peer *p);

/* outflow.c */

/* Start the window of an accepted link. Call after meter_attach(). */
void outflow_attach(struct link *l, bool is_tunnelled);
/* Whether bulk data must wait. For these two, the peer must be up. */
bool outflow_is_full(struct net *n, struct peer *p);
void outflow_on_sent(struct net *n, struct peer *p, size_t size);
/* Whether the link's data needs a PING as its acknowledgement. */
bool outflow_needs_ping(const struct link *l);
void outflow_on_ping(struct link *l, uint64_t token);
void outflow_on_pong(struct link *l, uint64_t token, uint64_t trip_us);

/* certified.c */

/* Note the certificate in a configured peer key or address, if it has one. */
void certified_configure(struct net *n, const char *text);
/* Select the key with which the dealer expects its peer to respond. */
const uint8_t *certified_select(const struct net *n, struct dealer *d);
/* Whether the handshake of `user_id` fits a HELLO with this certificate. */
bool certified_matches(const struct peer *p, const struct transport_cert *cert,
		       const char *user_id);
/* Note the certificate of a verified HELLO, before duplicate_holds(). */
void certified_on_hello(struct net *n, struct peer *p,
			const struct transport_cert *cert, const char *user_id);
/* Stop dialling a certified key with which another node has responded. */
void certified_on_mismatch(struct net *n, const struct dealer *d);
/* Admit the current transport keys of known peers. */
void certified_admit(struct net *n);
void certified_tick(struct net *n, uint64_t now_ms);

/* clocks.c */

/* The peer's clock showed `time_ms` (0: it does not tell) at some time of the
 * last `trip_us`. */
void clock_told(struct peer *p, uint64_t time_ms, uint64_t trip_us,
		uint64_t now_us);
/* The peer has dialled, and sent this. */
void clock_pinged(struct peer *p, const struct wire_ping *ping,
		  uint64_t now_us);
/* Whether pings may still be queued from a stall of this process. Their times
 * would make the peers' clocks appear to be behind. Call before each tick. */
bool clock_was_stalled(struct net *n, uint64_t now_ms);

/* cut.c
 *
 * libzmq cannot drop one of a ROUTER's connections, but its socket can be shut
 * down. The descriptor that comes with a message may have been closed since,
 * and be another's now. So a duplicate, which nobody else closes, is looked at
 * first: files, other sockets and the connections of accepted peers stay. */

/* Note the other end of a connection whose message came by `fd` from the
 * machine `number`. */
void route_name(const struct net *n, struct route *r, int fd,
		const char *number);
/* `r` is the connection's own route, or NULL. */
void route_cut(const struct net *n, const struct route *r, int fd,
	       const char *number);

/* duplicate.c */

/* Return true if the HELLO must not be accepted, because another process with
 * that key is connected and may be alive. `number` is the sender's IP address.
 */
bool duplicate_holds(struct net *n, struct peer *p, const struct wire_hello *h,
		     const struct path *from, const char *number);
void duplicate_on_notice(struct net *n, struct peer *p, const struct path *from,
			 struct bytes body);
void duplicate_tick(struct net *n, uint64_t now_ms);

/* reach.c */

/* The result of seen_try(): NULL for success, or the cause as static text. */
void reach_on_outcome(struct net *n, const char *failure);
void reach_tick(struct net *n, uint64_t now_ms);

/* peers.c */

/* NULL when the key is no point, our own, or another's with the sign changed:
 * those two have one CURVE key. */
struct peer *peer_get(struct net *n, const struct public_key *key);
struct peer *peer_find(const struct net *n, const struct public_key *key);
struct peer *peer_find_user(const struct net *n, const char *user_id);
void peer_free(struct net *n, struct peer *p);
/* Up or down as its links say; tells the node. */
void peer_update(struct net *n, struct peer *p, bool accepted);
void peer_clear_outbox(struct net *n, struct peer *p);
void peer_error(struct peer *p, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* The peer's name and short key, for log lines. Returns `out`. */
const char *peer_label(char out[NODE_LABEL_BYTES], const struct net *n,
		       const struct public_key *key);
void peer_penalise(struct net *n, struct peer *p, uint32_t points,
		   const char *why);
void peer_disconnect(struct net *n, struct peer *p, const char *why);
void peers_tick(struct net *n);
enum err peer_queue(struct net *n, struct peer *p, enum net_class class_,
		    struct net_frame *f);
/* Queue a message in the class of its kind, if the peer is up and has room. */
void peer_post(struct net *n, struct peer *p, uint8_t kind, struct bytes body);
/* Whether the peer is a validator or a neighbour, or is remembered as such. */
bool peer_validates(const struct peer *p);
/* Whether one of this node and the peer is configured as the other's sentry. */
bool peer_is_paired(const struct peer *p);
void peer_update_admission(struct net *n, struct peer *p);

/* seen.c */

/* A HELLO of this peer names the address at which it sees us. */
void seen_told(struct net *n, struct peer *p, struct bytes number);
/* What most peers say; what we tell already unless another is better. */
const char *seen_choose(const struct net *n);
/* Try that, if it is new. */
void seen_look(struct net *n);
/* Dial this node at that IP address and the port in struct seen. */
void seen_try(struct net *n, const char *number);
void seen_tick(struct net *n, uint64_t now_ms);
void seen_close(struct net *n);

/* trouble.c */

/* Somebody was turned away; told once an hour of each. */
void trouble_denied(struct net *n, const struct public_key *key,
		    const char *why);
/* It is up now, or down. Of one that comes and goes not every turn is told, but
 * what the log says last holds, or does a minute later. */
void trouble_turned(struct net *n, const struct peer *p);
/* One that the operator or the network names is to be reached, and is not; of
 * others there are plenty. */
bool trouble_is_missed(const struct net *n, const struct peer *p);
/* Why it is not reached; "" while that is not known. */
const char *trouble_reason(const struct net *n, const struct peer *p);
void trouble_tick(struct net *n, uint64_t now_ms);

/* dial.c */

/* Stops at once, is freed at the next turn. */
void dealer_close(struct dealer *d, const char *why);
void dealers_reap(struct net *n);
/* Now, whatever the back-off says: the peer is alive. */
void dealer_hurry(struct net *n, struct peer *p);
/* Connect again immediately, at an address where the peer has just responded.
 */
void dealer_retry_at(struct dealer *d, const struct probe_target *target);
/* Whether this node needs every validator, unlike an ordinary observer. */
bool dial_wants_all(const struct net *n);
void dial_tick(struct net *n, uint64_t now_ms);
/* Pass on the node's address record with the next tick. */
void gossip_later(struct net *n, const struct public_key *key);
void gossip_learn(struct net *n, const struct wire_address *w,
		  const struct public_key *source);
void gossip_on_addresses(struct net *n, struct peer *p, struct bytes body);
void gossip_send_sample(struct net *n, struct peer *p);
void gossip_tick(struct net *n);
/* Sign the own record again, with a time after `after_ms`, and send it. */
void gossip_renew(struct net *n, uint64_t after_ms);

/* genesis.c */

/* The answer, in the arena. Data is NULL when it must wait or makes no sense.
 */
struct bytes genesis_answer(struct net *n, struct bytes body);

#endif
