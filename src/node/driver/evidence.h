/* Evidence of validator misbehaviour: verification, storage and gossip. */
#ifndef BCAI_NODE_DRIVER_EVIDENCE_H
#define BCAI_NODE_DRIVER_EVIDENCE_H

#include "base/error.h"
#include "consensus/evidence.h"
#include "crypto/keyed_uthash.h"
#include "db/blockstore.h"

struct node;

/* Evidence kept last: what was submitted to the store is not there at once. */
#define EVIDENCE_RECENT 64u
/* Of one signer: more would say nothing new, and it can make any number. */
#define EVIDENCE_OF_A_KIND 64u

/* Of a batch that makes no sense, while this node may only be behind. */
struct waiting_evidence {
	struct waiting_evidence *next;
	size_t size;
	uint8_t raw[];
};
#define EVIDENCE_WAITING_BYTES (1024u * 1024u)

/* So much is kept of a validator of that epoch. */
struct evidence_count {
	struct {
		uint32_t epoch, signer;
	} of;
	uint32_t kept[EVIDENCE_KINDS + 1];
	/* Monotonic; when it was first seen that it counts; 0: never. */
	uint64_t counts_ms;
	UT_hash_handle hh;
};

struct evidence_state {
	struct waiting_evidence *waiting; /* owned */
	size_t waiting_bytes;
	struct evidence_count *counts; /* owned */
	uint8_t recent[EVIDENCE_RECENT][EVIDENCE_ID_BYTES];
	uint32_t next;
};

/* Count what is stored. */
enum err evidence_restore(struct node *n, struct err_text *text) MUST_USE;
/* Store it, tell peers and whoever watches; nothing when it is known, or
 * enough is known of its signer. */
void evidence_keep(struct node *n, const struct evidence *e);
uint32_t evidence_kept(const struct node *n, uint32_t epoch, uint32_t signer,
		       enum evidence_kind kind);
/* To a peer that came up: it may have been away when it was spread. */
void evidence_tell(struct node *n, const struct public_key *peer);
/* From a peer. ERR_PEER_MALFORMED and those of evidence_verify(). */
enum err evidence_take(struct node *n, struct bytes body) MUST_USE;
/* Of a batch whose origin signed it with transaction `bad` inside. */
void evidence_of_batch(struct node *n, struct bytes raw, uint32_t bad);
/* Once a second: look again at what could not be judged. */
void evidence_judge(struct node *n);
void evidence_fini(struct node *n);

#endif
