/* A proof as a node sends it (doc/spec/proofs.md 2), read and checked. Every
 * error is ERR_CHECK_FAILED, with what does not hold. */
#ifndef BCAI_ADMIN_PROVEN_PROOF_H
#define BCAI_ADMIN_PROVEN_PROOF_H

#include "ledger/checkpoint.h"

#include <jansson.h>

struct proof_head {
	uint64_t node_height;
	bool current;
	/* Zeros at height 0. Its signatures are not checked yet. */
	struct checkpoint_certificate certificate;
	uint8_t raw[CHECKPOINT_CERTIFICATE_BYTES_MAX];
};

enum err proof_read_head(struct proof_head *out, const json_t *proof,
			 struct err_text *text) MUST_USE;
/* Put each record into the set (proven.h) once its path leads to `root`. */
enum err proof_take_records(json_t *records, const json_t *proof,
			    const struct hash *root,
			    struct err_text *text) MUST_USE;

/* Put rows of state.closed, at least one, into the set and the tree. They are
 * proven only when the caller has compared the tree's root. */
struct treestream;
bool proof_take_closed(json_t *records, struct treestream *tree,
		       const json_t *rows) MUST_USE;
/* From `head` and `accounts_hash`. The caller compares the hash. */
struct genesis;
bool proof_read_network(struct genesis *head, uint32_t *accounts,
			struct hash *hash, const json_t *network,
			struct err_text *text) MUST_USE;

/* The bytes of a member in hex, in the arena; without data when it is no such
 * string, or too long. */
struct arena;
struct bytes proof_bytes(struct arena *arena, const json_t *o,
			 const char *name);

#endif
