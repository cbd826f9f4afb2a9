/* A seeded generator of signed transactions of every kind.
 *
 * It chooses each transaction from the state of the ledger passed to the call,
 * and remembers only its keys and recent nonces. The ledger may therefore lag
 * or differ between calls, and transactions may be lost. The same options and
 * calls give the same bytes. Call crypto_init first. */
#ifndef BCAI_TESTS_GENERATOR_GENERATOR_H
#define BCAI_TESTS_GENERATOR_GENERATOR_H

#include "ledger/ledger.h"
#include "ledger/preset.h"

/* The first nodes, which remain validators with `live_nodes`. */
#define GENERATOR_KEPT_NODES 3U

/* The first byte of the recipient of a withdrawal that only lost blocks had. */
#define GEN_LOST_RECIPIENT 0x10

struct generator_options {
	uint64_t seed;
	enum preset preset;
	uint32_t protocol;     /* of the genesis; at least PROTOCOL_MEMBERS */
	uint32_t protocol_max; /* that nodes support; 0: PROTOCOL_VERSION */
	uint64_t time_ms;      /* of the genesis */
	struct secret_key *const *nodes; /* The keys outlive the generator. */
	size_t node_count;
	/* The consecutive nodes that found the network. */
	size_t validator_count, first_validator;
	/* Real nodes use the node keys, and no EVM chain runs. The generator
	 * then signs only `leave` with these keys, elects no other keys,
	 * schedules only supported versions and keeps the timing workable. */
	bool live_nodes;
	/* Voting power comes from a model of a token. Needs PRESET_TOKENS and
	 * PROTOCOL_TOKEN_POWER, and excludes live_nodes. */
	bool token;
	/* After a gap, most chain reports are of refunds and of releases in the
	 * lost blocks. Excludes live_nodes. */
	bool lost_releases;
	/* For a caller that takes unsigned payloads; see internal.h. */
	const struct gen_guide *guide;
};

struct generated_tx {
	struct bytes raw; /* Valid until the next call of generator_next. */
	struct hash id;
	enum payload_kind kind;
	struct public_key signer;
	uint32_t account; /* whose nonce it uses; see tx_payer */
	uint64_t nonce;
};

struct generator;

struct generator *generator_new(const struct generator_options *options);
/* Free and null. */
void generator_free(struct generator **gen);

/* Initialise `out` and fill it with the preset, with periods of seconds. The
 * caller releases it with genesis_fini, and may first change parameters and add
 * accounts. The generator ignores those accounts and their proposals. With
 * members.equal, an account has a stake of 0 or 1 and no reputation. */
void generator_genesis(struct generator *gen, struct genesis *out);

/* Sign one transaction that expires at now_ms + valid_ms. It always decodes
 * under the ledger's protocol version, and usually passes admission. Returns
 * false if no transaction was found. */
bool generator_next(struct generator *gen, struct generated_tx *out,
		    const struct ledger *ledger,
		    const struct hash *genesis_hash, uint64_t now_ms,
		    uint64_t valid_ms);

/* With `token`: whether every running tally equals the model's votes of its
 * voters at the vote's reading, with each address counted once, and
 * every endorsement rests on the reading of its nominations. */
bool generator_power_is_true(const struct governance *g);

#endif
