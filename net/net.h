/* The node's links to other nodes: encrypted, authenticated, bounded.
 *
 * One ROUTER takes incoming connections and one DEALER goes out to each peer
 * dialled. Both ends prove their keys (CURVE, with keys derived from the
 * Ed25519 node keys), then name network and version in a HELLO; only after
 * that do messages reach the node. Nothing promises delivery: a message that
 * is queued may be lost with the connection, so callers repeat what matters.
 *
 * It does not know what messages mean: see codec.h for their shapes. All
 * calls come from the thread of the loop. */
#ifndef BCAI_NET_NET_H
#define BCAI_NET_NET_H

#include "base/build_info.h"
#include "base/bytes.h"
#include "base/error.h"
#include "crypto/hash.h"
#include "crypto/sign.h"
#include "crypto/transport_cert.h"
#include "net/codec.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct ev_loop;
struct net; /* Opaque. */

/* A node refuses a peer with another number, so a change ends rolling upgrades.
 */
#define NET_PROTOCOL_VERSION 1u

#define NET_HOST_BYTES	  254 /* with the NUL */
#define NET_ADDRESS_BYTES 272 /* "host:port" with the NUL */
#define NET_VERSION_BYTES 64
/* The sentries of one validator, and the validators of one sentry. */
#define NET_SENTRIES_MAX 4u
/* The longest time that a running node needs to reach a validator or a
 * configured peer that returns at its previous address, with round trips of up
 * to 300 ms. If the peer's machine vanished without closing its connections,
 * the time starts 7 s after that at the earliest. SPEC wire 1.9 */
#define NET_REDIAL_MAX_MS 4000u

struct net_callbacks {
	void *context;
	/* From a peer whose HELLO was accepted; `body` is borrowed until the
	 * callback returns. The kind is any byte: see enum wire_kind. */
	void (*on_message)(void *context, const struct public_key *peer,
			   uint8_t kind, struct bytes body);
	/* A HELLO was accepted on the first link to the peer. */
	void (*on_peer_up)(void *context, const struct public_key *peer);
	/* One was accepted while a link was up: its second link, or it started
	 * again before its end was seen. What it missed may be sent again. */
	void (*on_peer_again)(void *context, const struct public_key *peer);
	/* The last link is gone; its queues are emptied. */
	void (*on_peer_down)(void *context, const struct public_key *peer);
	/* Optional: the name of a peer for log lines, or "". */
	const char *(*name_of)(void *context, const struct public_key *peer);
	/* Optional: whether this process acts as a validator. */
	bool (*signs)(void *context);
	/* Optional: another process with this key takes precedence, and has
	 * received this process's address. `text` describes the other process.
	 */
	void (*on_outranked)(void *context, const char *text);
	/* Optional: a dialled peer does not admit this node, but accepts
	 * net_send_proof(). Repeated while the refusal lasts. A peer that has
	 * just returned may be reported before it has decided. */
	void (*on_peer_refuses)(void *context, const struct public_key *peer);
	/* Optional: an unverified EPOCH_PROOF from a key that this node does
	 * not admit. `body` is borrowed until the callback returns. */
	void (*on_proof)(void *context, struct bytes body);
};

/* Zero means the default. */
struct net_limits {
	size_t queue_bytes[NET_CLASSES]; /* 4, 1, 16 and 8 MiB */
	size_t queue_bytes_total;	 /* 256 MiB, all peers and classes */
	uint32_t inbound_max;		 /* 64 peers that are not validators */
	uint32_t outbound_max;		 /* 4 peers that are not validators */
	uint32_t validators_max;  /* 8 dialled by one that is not a validator;
				   * a validator dials all */
	uint32_t strangers_per_s; /* 20 handshakes a second */
};

/* All pointers are borrowed for the call of net_new() only, except `loop`,
 * `key`, `genesis_file` and the callbacks' context: those outlive the net. */
struct net_config {
	struct ev_loop *loop;
	const struct secret_key *key;
	struct hash genesis;	 /* hash of the network's genesis */
	const char *version;	 /* of the software, for people */
	struct build_info build; /* reported to peers */
	const char *listen;	 /* "host:port", "[::]:port"; port 0: any free
				  * one; NULL: do not listen */
	const char *advertise;	 /* "host:port" others reach us at; NULL: as
				  * bound. A wildcard: peers tell */
	const char *const *bootstrap; /* "PUBKEY@host:port"; a node leaves
				       * itself out */
	size_t bootstrap_count;
	/* "PUBKEY@host:port". A node with sentries connects only to them, and
	 * ignores `listen`, `advertise`, `bootstrap` and `admit_strangers`. */
	const char *const *sentries;
	size_t sentry_count;
	/* The validators whose sentry this node is, in hex. */
	const char *const *protected_keys;
	size_t protected_count;
	const char *book_path; /* address book; NULL: kept in memory only */
	const struct public_key *validators; /* always admitted, never banned
					      * by the node itself */
	size_t validator_count;
	bool admit_strangers; /* as observers; else only validators, bootstrap
			       * peers and those the operator added */
	/* Exchange messages only with admitted peers, also on connections that
	 * this node dials or has accepted earlier. No effect if strangers are
	 * admitted. */
	bool is_private;
	bool guest; /* learns addresses, and passes none on */
	/* Send no instance id. Peers then prefer any other process with this
	 * key, and that process receives no proof of a duplicate. */
	bool yields;
	struct bytes genesis_file; /* served to those who join; may be empty */
	const char *grant_sites;   /* likewise; borrowed, and may be NULL */
	struct net_limits limits;
	struct net_callbacks callbacks;
};

/* Bind, start to dial, and join the loop. Call after any fork.
 *
 * ERR_PEER_ADDRESS  a bootstrap, listen or advertised address is malformed
 * ERR_IO            the address cannot be bound, or a system limit was hit
 * `why` (may be NULL) has the sentence. A damaged address book is set aside
 * and logged, not an error. */
enum err net_new(struct net **out, const struct net_config *config,
		 struct err_text *why) MUST_USE;
/* Save the book, close all, leave the loop, free and null. No callbacks. */
void net_free(struct net **net);

/* "host:port" as bound; "" when not listening. Borrowed. */
const char *net_listen_address(const struct net *net);

/* What HELLO and PING tell others. */
void net_set_height(struct net *net, uint64_t height);
void net_set_first(struct net *net, uint64_t height);
/* A new epoch's validators; borrowed for the call. */
void net_set_validators(struct net *net, const struct public_key *keys,
			size_t count);
/* Those who will validate, or did until lately: let in, and dialled by and as
 * validators; what goes to all validators does not go to them. */
void net_set_neighbours(struct net *net, const struct public_key *keys,
			size_t count);
/* Report the consensus epoch and the last block's time, once the validators and
 * neighbours of that state are set. A node that restarts with an older state
 * admits and dials them until it has caught up. */
void net_set_epoch(struct net *net, uint32_t epoch, uint64_t block_time_ms);
/* Where one of these says in the ledger that it is; "": nowhere. Dialled when
 * neither the operator nor a peer knows better. */
void net_set_declared(struct net *net, const struct public_key *key,
		      const char *host, uint16_t port);
/* Where others reach us, as "host:port"; false: that is not known. */
bool net_own_address(const struct net *net, char out[NET_ADDRESS_BYTES]);

/* Whether this node has sentries. */
bool net_is_hidden(const struct net *net);
/* Whether this node is a sentry of the peer. */
bool net_protects(const struct net *net, const struct public_key *peer);
/* Whether a validator that this node protects is not connected. */
bool net_misses_protected(const struct net *net);

struct net_sentry_info {
	struct public_key key;
	bool is_up;
	bool relays; /* it is up, and has confirmed that it protects this node
		      */
};
/* List this node's sentries, and return their number. */
size_t net_sentries(const struct net *net,
		    struct net_sentry_info out[NET_SENTRIES_MAX]);

/* Another process that has proven that it runs with this node's key. */
struct net_duplicate {
	char text[ERR_TEXT_BYTES]; /* its addresses, as a phrase */
	bool outranks;		   /* it takes precedence over this process */
	bool signs;		   /* it acts as the validator */
	uint64_t proven_ms;	   /* monotonic, of the last proof; 0: never */
};
const struct net_duplicate *net_duplicate(const struct net *net);

/* Return true, with the cause and the remedy, if peers cannot dial this node.
 */
bool net_is_undiallable(const struct net *net, struct err_text *why);
/* Whether this node is a validator, or is about to become one. */
bool net_needs_address(const struct net *net);

/* Queue one message. `data` is copied.
 *
 * ERR_PEER_DOWN  no accepted link to that peer now
 * ERR_BUSY       the queue is full, and its class refuses the newest
 * ERR_TOO_LARGE  above LIMIT_MESSAGE_BYTES */
enum err net_send(struct net *net, const struct public_key *peer,
		  enum net_class class_, uint8_t kind, const void *data,
		  size_t size) MUST_USE;
/* Queue for every connected validator but us; one copy for all. Returns how
 * many queues took it. */
size_t net_broadcast_validators(struct net *net, enum net_class class_,
				uint8_t kind, const void *data, size_t size);
/* The same for the other connected peers, and for all connected peers. */
size_t net_broadcast_observers(struct net *net, enum net_class class_,
			       uint8_t kind, const void *data, size_t size);
size_t net_broadcast_peers(struct net *net, enum net_class class_, uint8_t kind,
			   const void *data, size_t size);
/* One message by the connection that we made and by the one made to us: two
 * processes with one key may be at their ends. Past the queues, so a few small
 * ones at most. Returns by how many it went. */
size_t net_send_links(struct net *net, const struct public_key *peer,
		      uint8_t kind, struct bytes body);
/* Send an EPOCH_PROOF to a peer that refuses this node. Call it only from
 * on_peer_refuses(), and at most once for each call. */
void net_send_proof(struct net *net, const struct public_key *peer,
		    struct bytes body);
bool net_peer_is_up(const struct net *net, const struct public_key *peer);
/* Whether the peer refused this node's last handshake because of a ban. */
bool net_peer_bans_us(const struct net *net, const struct public_key *peer);
/* Who chose a connected peer, in descending order of trust. */
enum net_origin { NET_CONFIGURED, NET_DIALLED, NET_INCOMING };
enum net_origin net_peer_origin(const struct net *net,
				const struct public_key *peer);
/* As it last told; 0: it is no peer. */
uint64_t net_peer_height(const struct net *net, const struct public_key *peer);
/* The lowest block that the peer has last reported to store. 0: it serves no
 * blocks, as during `join`. */
uint64_t net_peer_first(const struct net *net, const struct public_key *peer);
/* What waits in that queue to be sent to the peer. */
size_t net_queued_bytes(const struct net *net, const struct public_key *peer,
			enum net_class class_);

/* A peer's clock of the day less our monotonic one, which nobody sets: between
 * these two. */
struct net_clock {
	int64_t low_ms, high_ms;
};
/* As measured within the last minute; false: it was not, or its program tells
 * no time. */
bool net_peer_clock(const struct net *net, const struct public_key *peer,
		    struct net_clock *out);
/* Measure anew, from the next second on. */
void net_forget_clocks(struct net *net);

/* Operator's doings; all survive a restart when there is a book.
 *
 * ERR_PEER_ADDRESS  neither PUBKEY@host:port nor PUBKEY, or our own key
 * ERR_PEER_UNKNOWN  neither connected nor in the book
 * ERR_PEER_BANNED   add: unban it first */
enum err net_peer_add(struct net *net, const char *address,
		      struct err_text *why) MUST_USE;
/* Disconnect and forget the address; a validator is dialled again when its
 * address is learnt again. ERR_CONFIG for a sentry of this node. */
enum err net_peer_remove(struct net *net,
			 const struct public_key *peer) MUST_USE;
/* Disconnect and refuse for that long; 0 seconds is for ever. */
enum err net_peer_ban(struct net *net, const struct public_key *peer,
		      uint64_t seconds) MUST_USE;
enum err net_peer_unban(struct net *net,
			const struct public_key *peer) MUST_USE;
/* The peer sent what no correct node sends; `why` is logged and shown as its
 * last error. A hundred points within an hour ban it for an hour; a validator
 * is never banned this way, but what it sends is dropped for a second. */
void net_peer_penalise(struct net *net, const struct public_key *peer,
		       uint32_t points, const char *why);

/* A ban for penalty points, not by the operator. */
struct net_ban {
	struct public_key key;
	const char
		*reason; /* borrowed until the next call that changes a ban */
};
/* Return the number of such bans. `out` receives one of them, with the reason
 * `preferred` if possible. */
size_t net_bans(const struct net *net, const char *preferred,
		struct net_ban *out);

enum net_peer_state {
	NET_PEER_KNOWN,	     /* in the book, not dialled now */
	NET_PEER_CONNECTING, /* dialled, no HELLO yet */
	NET_PEER_UP,
	NET_PEER_REFUSED, /* another network or version; see last_error */
	NET_PEER_BANNED,
};

struct net_peer_info {
	struct public_key key;
	char address[NET_ADDRESS_BYTES]; /* "" when unknown */
	enum net_peer_state state;
	bool validator;
	bool is_added;	/* by the operator */
	bool is_hidden; /* behind sentries */
	bool is_relayed;
	struct public_key sentry; /* the first hop, if relayed */
	bool outbound;		  /* our link to it is accepted */
	bool inbound;		  /* its link to us is accepted */
	char version[NET_VERSION_BYTES];
	struct build_info build;  /* as the peer reported it */
	uint64_t height;	  /* as last told */
	uint64_t first;		  /* see net_peer_first() */
	uint32_t latency_us;	  /* round trip; 0: not measured */
	uint64_t connected_ms;	  /* wall clock of coming up; 0: down */
	uint64_t banned_until_ms; /* wall clock; UINT64_MAX: for ever */
	uint64_t messages_in, messages_out;
	uint64_t bytes_in, bytes_out;
	size_t queue_bytes[NET_CLASSES];
	uint64_t dropped; /* messages its queues dropped or refused */
	char last_error[ERR_TEXT_BYTES];
};

/* Every peer connected, dialled, banned or in the book, connected first.
 * Fills at most `capacity` and returns how many there are. */
size_t net_peers(const struct net *net, struct net_peer_info *out,
		 size_t capacity);

/* Those of them that are down though the operator or the network names them: a
 * validator misses each other one. */
size_t net_missed_peers(const struct net *net, struct net_peer_info *out,
			size_t capacity);

/* The nodes that have dialled this node within the last minute, and that it
 * does not admit. Anybody can appear here. Returns their number. */
#define NET_REFUSED_MAX 8u
size_t net_refused_peers(const struct net *net,
			 struct net_peer_info out[NET_REFUSED_MAX]);

/* Since the start; all for metrics. */
struct net_counters {
	uint32_t peers_up, validators_up, peers_inbound, peers_outbound;
	uint64_t messages_in, messages_out, bytes_in, bytes_out;
	uint64_t dropped[NET_CLASSES]; /* oldest thrown out of a full queue */
	uint64_t refused[NET_CLASSES]; /* newest not taken by a full queue */
	size_t queue_bytes[NET_CLASSES];
	uint64_t handshakes_admitted; /* by the ZAP handler */
	uint64_t handshakes_refused;  /* 300: not now */
	uint64_t handshakes_banned;   /* 400 */
	uint64_t hello_refused;	      /* identity, network or version */
	uint64_t malformed;	      /* frames that are no message */
	uint64_t unexpected;	      /* messages before HELLO */
	uint64_t accept_failed;	      /* descriptors ran out */
	uint64_t addresses_learnt, addresses_refused;
	uint32_t book_entries;
	uint32_t private_peers; /* connected and admitted, with `is_private` */
};
void net_counters(const struct net *net, struct net_counters *out);

/* Split "PUBKEY@host:port"; `address` gets "host:port". PUBKEY may have a
 * certificate; see peer_key_parse(). */
enum err net_address_parse(struct public_key *key,
			   char address[NET_ADDRESS_BYTES], const char *text,
			   struct err_text *why) MUST_USE;

#define NET_GRANT_SITES_BYTES 4096U

/* Observations of a genesis download, which are also set after an error. */
struct net_fetch_notes {
	bool is_port_open;  /* a TCP connection was established */
	bool is_connected;  /* the handshake succeeded */
	bool is_private;    /* as the peer reported */
	bool is_unresolved; /* the host name gave no address */
	/* The peer's setting, or "" if it is no list of hosts. */
	char grant_sites[NET_GRANT_SITES_BYTES];
};

#endif
