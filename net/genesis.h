/* The download of a genesis file from the first of several peers that has it.
 */
#ifndef BCAI_NET_GENESIS_H
#define BCAI_NET_GENESIS_H

#include "net/net.h"

struct net_genesis_order {
	const char *const *peers; /* PUBKEY@HOST:PORT; at least one */
	size_t peer_count;
	const struct hash *expected;
	const struct secret_key *key; /* NULL: a throwaway key */
	uint64_t timeout_ms;	      /* for each peer */
	void *context;
	/* Verify and keep a downloaded file; after an error, the other peers
	 * are used. If it is NULL, the first handshake ends all attempts with
	 * ERR_OK. */
	enum err (*take)(void *context, const char *peer, struct bytes file,
			 struct err_text *why);
	/* Report a peer's failure that is not the final error. May be NULL. */
	void (*report)(void *context, const char *text);
};

struct net_genesis_outcome {
	/* Of the peer that sent the file. After an error, a flag is set if it
	 * applies to any peer. */
	struct net_fetch_notes notes;
	bool has_timed_out; /* some attempt */
};

/* Request the file from the peers in order. Earlier attempts continue while the
 * next starts. It starts immediately if the latest attempt is refused or its
 * name does not resolve, and otherwise after 2 s in which no peer has sent
 * data. Blocks, and needs no struct net. CURVE authenticates the peer, but
 * `take` must compute the genesis hash, which covers the canonical encoding.
 *
 * Returns the error of the attempt that ended last, from `take` or:
 * ERR_PEER_ADDRESS        not PUBKEY@HOST:PORT
 * ERR_PEER_WRONG_NETWORK  the peer runs another network
 * ERR_TIMEOUT             the peer is unreachable, has another key, or refuses
 *                         unknown peers
 * ERR_PEER_MALFORMED      the response is invalid, or above 256 MiB
 * ERR_NOT_FOUND           the peer has no genesis file */
enum err net_fetch_genesis_first(struct net_genesis_outcome *out,
				 const struct net_genesis_order *order,
				 struct err_text *why) MUST_USE;

#endif
