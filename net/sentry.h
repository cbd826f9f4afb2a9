/* Sentries: the nodes through which a hidden validator is reached. SPEC wire 7.
 *
 * This module keeps the configured roles and the signed sentry lists, and
 * derives the routes from them. tunnel.h carries the connections. */
#ifndef BCAI_NET_SENTRY_H
#define BCAI_NET_SENTRY_H

#include "base/bucket.h"
#include "net/net.h"

struct peer;

/* A node's signed list of its sentries. An empty list withdraws the last one.
 */
struct sentry_list {
	struct public_key owner;
	uint64_t time_ms; /* 0: there is no list */
	uint8_t count;
	struct public_key keys[NET_SENTRIES_MAX];
	struct signature signature;
	struct transport_cert cert; /* of the key that has signed */
};

struct peer_sentry {
	bool is_own;	   /* a sentry of this node */
	bool is_protected; /* this node is its sentry */
	bool relays;	   /* an own sentry has confirmed its role */
	struct sentry_list list;
	bool is_list_applied; /* its sentries are admitted */
	/* The list is from disk, and none of its sentries has connected. The
	 * peer may have left them, so it is still dialled directly. */
	bool is_list_unconfirmed;
	/* For each position in `list`, then for the peer itself; see tunnel.c.
	 */
	uint64_t debt_ms[NET_SENTRIES_MAX + 1];
	uint32_t attempts; /* selects the next route */
	struct bucket lists, requests;
};

struct net_sentry {
	struct sentry_list own;
	bool protects;
	uint64_t other_ms; /* of a list by another process with this key */
	bool must_request; /* lists of new validators may have been ignored */
	struct bucket signings;
};

/* ERR_PEER_ADDRESS for an invalid entry. */
enum err sentry_configure(struct net *n, const struct net_config *c,
			  struct err_text *why) MUST_USE;
/* Admit the peer's sentries exactly while it validates or is protected. */
void sentry_apply_list(struct net *n, struct peer *p);
void sentry_on_hello(struct net *n, struct peer *p, bool is_first);
void sentry_on_message(struct net *n, struct peer *p, struct bytes body);
/* Write the lists of the nodes that this node protects, for an introduction. */
void sentry_write_protected(struct writer *w, const struct net *n);
/* Process one such list, which anybody may have sent. */
void sentry_on_introduced(struct net *n, struct bytes encoded);
void sentry_tick(struct net *n, uint64_t now_ms);

/* Whether the peer's address is neither dialled nor passed on. `p` may be NULL.
 */
bool sentry_hides(const struct peer *p);
/* Whether this node dials the peer through a tunnel. */
bool sentry_needs_tunnel(const struct net *n, const struct peer *p);
/* Whether `p` is the validator `origin`, or one of its sentries. */
bool sentry_speaks_for(const struct net *n, const struct peer *p,
		       const struct public_key *origin);
/* Choose the next route to `target`, and return its first hop. `entry` receives
 * the target's sentry, or the target if it has none. Without a route, returns
 * NULL and sets the target's last error. */
struct peer *sentry_route(const struct net *n, struct peer *target,
			  struct public_key *entry);

#endif
