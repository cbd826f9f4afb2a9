/* Evidence of validator misbehaviour: verification, storage and gossip. */
#ifndef BCAI_NODE_DRIVER_EVIDENCE_H
#define BCAI_NODE_DRIVER_EVIDENCE_H

#include "base/error.h"
#include "consensus/evidence.h"
#include "crypto/keyed_uthash.h"
#include "db/blockstore.h"

struct node;

/* Number of recent evidence ids kept in memory, because a submitted write is
 * not visible in the store immediately. */
#define EVIDENCE_RECENT 64u
/* Limit per signer and kind. More adds nothing, and a signer can produce any
 * amount. */
#define EVIDENCE_OF_A_KIND 64u

/* Deferred evidence about a batch that this node cannot decode, possibly
 * because its release is too old. */
struct waiting_evidence {
	struct waiting_evidence *next;
	size_t size;
	uint8_t raw[];
};
#define EVIDENCE_WAITING_BYTES (1024u * 1024u)

/* The amount of stored evidence against one validator of one epoch. */
struct evidence_count {
	struct {
		uint32_t epoch, signer;
	} of;
	uint32_t kept[EVIDENCE_KINDS + 1];
	/* Monotonic time when the evidence was first found chargeable; 0: not
	 * yet. */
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

/* Count the stored evidence at startup. */
enum err evidence_restore(struct node *n, struct err_text *text) MUST_USE;
/* Store evidence and notify peers and subscribers. Does nothing if the evidence
 * is known or the signer's limit is reached. */
void evidence_keep(struct node *n, const struct evidence *e);
uint32_t evidence_kept(const struct node *n, uint32_t epoch, uint32_t signer,
		       enum evidence_kind kind);
/* Send the stored evidence to a newly connected peer, which may have missed the
 * broadcast. */
void evidence_tell(struct node *n, const struct public_key *peer);
/* Process evidence from a peer. Returns ERR_PEER_MALFORMED or an error of
 * evidence_verify(). */
enum err evidence_take(struct node *n, struct bytes body) MUST_USE;
/* Record evidence that the origin signed a batch whose transaction number `bad`
 * is invalid. */
void evidence_of_batch(struct node *n, struct bytes raw, uint32_t bad);
/* Re-evaluate deferred evidence. Called once a second. */
void evidence_judge(struct node *n);
void evidence_fini(struct node *n);

#endif
