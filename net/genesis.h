/* A genesis download with a time limit, for a caller that has other peers. */
#ifndef BCAI_NET_GENESIS_H
#define BCAI_NET_GENESIS_H

#include "net/net.h"

struct net_fetch_limit {
	uint64_t total_ms;	 /* even while data is arriving; 0: no limit */
	uint64_t received_bytes; /* set if that time has ended the download */
};

/* Like net_fetch_genesis_noting(). The limit causes ERR_TIMEOUT. */
enum err net_fetch_genesis_within(
	uint8_t **data, size_t *size, struct net_fetch_notes *notes,
	struct net_fetch_limit *limit, const char *address,
	const struct hash *expected, const struct secret_key *key,
	uint64_t timeout_ms, struct err_text *why) MUST_USE;

#endif
