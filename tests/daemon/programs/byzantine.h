/* A peer that breaks the protocol, for process tests and simulations.
 *
 * It uses the key of a stopped node, waits until its peers are connected,
 * performs one attack and stays connected. Correct nodes must survive that. */
#ifndef BCAI_TESTS_BYZANTINE_H
#define BCAI_TESTS_BYZANTINE_H

#include "net/net.h"

#define BYZANTINE_PEERS_MAX 16

struct byzantine_options {
	const char *attack; /* a name from ATTACKS in byzantine.c */
	struct hash genesis;
	struct secret_key *key;
	uint32_t index; /* in the validator set; arbitrary for an observer */
	uint32_t validators;
	struct public_key peers[BYZANTINE_PEERS_MAX];
	const char *const *addresses; /* of the peers; NULL in a simulation */
	size_t peer_count;
	/* Called once, when the attack is complete or a flood has begun. */
	void (*on_done)(void);
};

/* Returns only if the attack cannot start. */
enum err byzantine_run(const struct byzantine_options *o,
		       struct err_text *text);

#endif
