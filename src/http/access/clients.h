/* Connection and rate limits per client and per network prefix (SPEC http 6).
 *
 * It does no I/O, and the caller passes the current time. */
#ifndef BCAI_HTTP_ACCESS_CLIENTS_H
#define BCAI_HTTP_ACCESS_CLIENTS_H

#include "base/bucket.h"
#include "crypto/keyed_uthash.h"
#include "http/access/ip.h"
#include "http/settings.h"

/* Costs are in tenths of a request. */
#define COST_FILE    1u
#define COST_REQUEST 10u

struct client {
	struct client_key {
		uint8_t salt[15]; /* prevents hash flooding */
		bool is_prefix;
		struct ip ip;
	} key;
	struct client *prefix; /* valid while it has connections */
	uint32_t connections;
	struct bucket requests, submissions, handshakes, passes;
	uint64_t round; /* of its last call to the node (calls.h) */
	uint64_t idle_since_ms;
	struct client *prev, *next; /* among those without connections */
	UT_hash_handle hh;
};

struct clients {
	const struct http_settings *settings; /* Borrowed. */
	struct client_key salted;
	struct client *by_key, *idle;
	uint32_t idle_count;
	struct bucket passes; /* for checks beyond a prefix's allowance */
};

void clients_init(struct clients *all, const struct http_settings *settings);
/* Call this after all clients have left. */
void clients_fini(struct clients *all);

/* Count a new connection. Returns NULL if the client or its prefix has too
 * many. */
struct client *client_enter(struct clients *all, struct ip ip, uint64_t now_ms);
void client_leave(struct clients *all, struct client **client, uint64_t now_ms);

/* Charge a request or a submission. Returns 0 on success. Otherwise charges
 * nothing and returns the milliseconds to wait. */
uint32_t client_spend(const struct clients *all, struct client *client,
		      uint64_t cost, uint64_t now_ms);
uint32_t client_submit(const struct clients *all, struct client *client,
		       uint64_t now_ms);
/* The same for the check of a pass that is not in the cache. *is_shared is set
 * if the prefix has used up its allowance, so that the limit for all clients
 * applies. Clients elsewhere therefore cannot lock a member out. */
uint32_t client_check_pass(struct clients *all, struct client *client,
			   bool *is_shared, uint64_t now_ms);
/* Undo that charge for a pass that was accepted. */
void client_refund_pass(struct clients *all, struct client *client,
			bool is_shared);
/* Undo a part of the charge of client_spend(). */
void client_refund(const struct clients *all, struct client *client,
		   uint64_t cost);
/* Count a TLS handshake, which costs work even if no request follows. */
bool client_may_greet(const struct clients *all, struct client *client,
		      uint64_t now_ms);

#endif
