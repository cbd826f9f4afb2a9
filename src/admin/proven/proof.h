/* Parser and verifier for the proofs that nodes send (doc/spec/proofs.md 2).
 * All errors are ERR_CHECK_FAILED, with a text that names the failed check. */
#ifndef BCAI_ADMIN_PROVEN_PROOF_H
#define BCAI_ADMIN_PROVEN_PROOF_H

#include "ledger/checkpoint.h"

#include <jansson.h>

struct proof_head {
	uint64_t node_height;
	bool current;
	/* All zero at height 0. The signatures are not verified yet. */
	struct checkpoint_certificate certificate;
	uint8_t raw[CHECKPOINT_CERTIFICATE_BYTES_MAX];
};

enum err proof_read_head(struct proof_head *out, const json_t *proof,
			 struct err_text *text) MUST_USE;
/* Verify each record's Merkle path against `root` and add the record to the set
 * `records` (see proven.h). */
enum err proof_take_records(json_t *records, const json_t *proof,
			    const struct hash *root,
			    struct err_text *text) MUST_USE;

/* Add one or more rows from state.closed to the set and the tree. They are
 * proven only after the caller has verified the tree's root. */
struct treestream;
bool proof_take_closed(json_t *records, struct treestream *tree,
		       const json_t *rows) MUST_USE;
/* Decode `head` and compute the genesis hash from it and `accounts_hash`. The
 * caller must compare the hash with the trusted value. */
struct genesis;
bool proof_read_network(struct genesis *head, uint32_t *accounts,
			struct hash *hash, const json_t *network,
			struct err_text *text) MUST_USE;

/* Decode the hex field `name` into the arena. The result has NULL data if the
 * field is not a hex string or is too long. */
struct arena;
struct bytes proof_bytes(struct arena *arena, const json_t *o,
			 const char *name);

#endif
