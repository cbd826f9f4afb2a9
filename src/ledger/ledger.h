/* Applies finalised blocks to the state of the network.
 *
 * Holds governance, the nonce window of every account, the state tree over
 * all records, and what the last block was. Pure and deterministic: the same
 * blocks give the same records, results and roots on every node.
 *
 *	ledger_block_begin	the header; what time brings
 *	ledger_apply_tx		each transaction, in the block's order
 *	ledger_block_flush_some	changed records and closed votes, in slices
 *	ledger_block_end	the rest of them, results, events
 *
 * The host may spread the calls of one block over many turns, and call
 * ledger_work_some between them: each finishes what is left. What an update
 * points to is valid until the next ledger_block_begin. Signatures are the
 * caller's: nothing here checks one. Rules: doc/spec/ledger.md. */
#ifndef BCAI_LEDGER_LEDGER_H
#define BCAI_LEDGER_LEDGER_H

#include "consensus/electorate.h"
#include "governance/governance.h"
#include "governance/voting/closed.h"
#include "ledger/checkpoint.h"
#include "ledger/genesis.h"
#include "ledger/statetree.h"
#include "ledger/tx.h"

struct ledger;
struct vote_cut;

/* Takes records for storage; key and value are lent for the call. */
struct ledger_sink {
	void (*put)(void *context, struct bytes key, struct bytes value);
	void *context;
	/* NULL will do for a sink that keeps nothing, or only gets a genesis.
	 * Not called for the records of a closed vote: they leave the state,
	 * but are meant to stay in storage. */
	void (*remove)(void *context, struct bytes key);
	/* May be NULL. Each ballot of a vote that closes, ascending, with what
	 * stood for its record in the state tree. */
	statetree_leaf *closed;
	/* May be NULL. Called instead of `closed`, once, for a deferred vote.
	 */
	void (*deferred)(void *context, uint32_t number);
};

/* The state of height 0: every account of the genesis. All its records go to
 * the sink. ERR_GENESIS, with which account; *out is NULL then. */
enum err ledger_new(struct ledger **out, const struct genesis *genesis,
		    const struct ledger_sink *sink,
		    struct err_text *text) MUST_USE;

/* Or from stored records: open, load each one in ascending order of keys,
 * finish. Of the genesis the head is used, and before version 6 the names of
 * its accounts, which are in no record. ERR_DATA_DAMAGED: not a record, out of
 * order, missing, or contradicting another; the ledger may then only be freed.
 */
struct ledger *ledger_open(const struct hash *genesis_hash,
			   const struct genesis *genesis);
/* Before the first record is loaded: may a program that speaks that version of
 * the protocol read the state whose records `L` and `S` these are?
 * ERR_DATA_NEWER. Damage is found when they are loaded. */
enum err ledger_check_version(struct bytes globals, struct bytes settings,
			      uint32_t spoken, struct err_text *text) MUST_USE;
enum err ledger_load(struct ledger *l, struct bytes key, struct bytes value,
		     struct err_text *text) MUST_USE;
enum err ledger_load_finish(struct ledger *l, struct err_text *text) MUST_USE;

/* Free and null. */
void ledger_free(struct ledger **l);

/* ---- Admission ---- */

/* Would a block apply this transaction now? Everything but signatures, its own
 * and those in its payload.
 * `now_ms` is the node's clock: it bounds the validity, and the later of it
 * and the last block's time decides expiry. `account` (may be NULL) gets the
 * signer's index once its key and nonce are found good.
 *
 * In this order: ERR_EXPIRED, ERR_VALIDITY_TOO_LONG, ERR_TOO_LARGE or
 * ERR_MALFORMED (needs a later version), ERR_UNKNOWN_ACCOUNT, ERR_KEY_REPLACED,
 * ERR_REPLAY or ERR_NONCE_TOO_FAR, then those of governance_check. */
enum err ledger_admit(const struct ledger *l, uint32_t *account,
		      const struct tx *tx, uint64_t now_ms,
		      struct err_text *text) MUST_USE;

/* ---- Blocks ---- */

/* What the ledger keeps of a header. */
struct ledger_block {
	uint64_t height;
	uint64_t view;
	uint32_t epoch;
	uint64_t time_ms;
	struct hash digest;
	/* Not kept: 0 in a state that was read back. */
	uint32_t proposer;
	bool seals;	  /* its epoch ends with it */
	bool follows_gap; /* other successors of its parent may be lost */
};

/* Where a transaction stands in its block. */
struct tx_place {
	uint32_t batch; /* of the block's list */
	uint32_t index; /* within the batch */
};

/* One transaction that took effect: its nonce is used. */
struct ledger_result {
	struct hash id;
	uint32_t account;
	uint64_t nonce;
	enum err code;	   /* ERR_OK, or the rule it failed */
	uint32_t proposal; /* created or acted upon; 0 for votes, failures */
	struct tx_place place;
	/* Its events are those from the one to the other; not stored. */
	size_t event_begin, event_end;
};

struct ledger_update {
	struct ledger_block block;
	const struct ledger_result *results;
	size_t result_count;
	struct hash results_root;
	const struct governance_event *events;
	size_t event_count;
	bool checkpoint_due; /* see ledger_checkpoint */
};

/* ERR_BAD_BLOCK unless the block can follow the last one: its height is the
 * next, its time is neither 0 nor earlier, and its epoch is the running one or
 * has been prepared. Consensus ensures this unless a quorum is faulty. */
enum err ledger_block_check(const struct ledger *l,
			    const struct ledger_block *block,
			    struct err_text *text) MUST_USE;
/* The block must pass ledger_block_check(). Computes the root of a checkpoint
 * that is due and was not requested. */
void ledger_block_begin(struct ledger *l, const struct ledger_block *block);

/* Go on, for about `budget` steps of some microseconds, with what the block's
 * begin or its last transaction has left to do; true when nothing is left. */
bool ledger_work_some(struct ledger *l, uint32_t budget);

/* Apply one transaction. ERR_OK: it used its nonce, and `code` (may be NULL)
 * is its result; when that is not ERR_OK nothing but the nonce changed. Any
 * other return is a transaction without effect or result, which leaves no
 * trace in the block: ERR_EXPIRED (by block time), ERR_UNKNOWN_ACCOUNT,
 * ERR_KEY_REPLACED, ERR_REPLAY, ERR_NONCE_TOO_FAR, and every refusal of a
 * PAYLOAD_RECOVER. */
enum err ledger_apply_tx(struct ledger *l, enum err *code, const struct tx *tx,
			 struct tx_place place, struct err_text *text) MUST_USE;

/* Emit up to about `budget` of the changed records; true when only the last of
 * them are left, for ledger_block_end. Behind the last transaction, as often
 * as the host likes, or never. */
bool ledger_block_flush_some(struct ledger *l, const struct ledger_sink *sink,
			     uint32_t budget);

/* Emit each changed record once and tell what happened. Storing all of it
 * with the block in one write keeps state and height together. */
void ledger_block_end(struct ledger *l, struct ledger_update *up,
		      const struct ledger_sink *sink);

/* The ballots of votes that a block closed are freed when the next one begins.
 * A host whose readers need them until it has stored the block says so once,
 * and frees them itself, a vote with each call (governance_unreleased). */
void ledger_hold_ballots(struct ledger *l);
void ledger_release_ballots(struct ledger *l);
/* From PROTOCOL_DEFERRED_VOTES on, defer each vote that would make a block
 * visit more than this many records of closing votes (vote_cut.h). Such a vote
 * is not among governance_unreleased, and stays in memory until the host
 * releases it. */
void ledger_defer_votes(struct ledger *l, uint64_t records);
/* Whether the vote is deferred and not yet released. */
bool ledger_is_deferred(const struct ledger *l, uint32_t number);
struct vote_cut *ledger_vote_cut(struct ledger *l);
/* Release the first deferred vote. vote_cut_free_some frees its tree nodes. */
void ledger_release_deferred(struct ledger *l);

/* A result's leaf: H("bcai-gov/result/1", tx id || code u32). */
void ledger_result_leaf(struct hash *out, const struct hash *tx, enum err code);

/* ---- State root and checkpoints ---- */

/* Work towards the root in slices of `budget` hashes (0.5 us each); true when
 * nothing is left to do. Not between block_begin and block_end. */
bool ledger_root_some(struct ledger *l, uint32_t budget);
/* The root after the last block. */
void ledger_root(struct ledger *l, struct hash *out);
bool ledger_is_in_block(const struct ledger *l);

bool ledger_checkpoint_is_due(const struct ledger *l);
/* The checkpoint that the last blocks made due, once; false when there is
 * none. Finishes the root. */
bool ledger_checkpoint(struct ledger *l, struct checkpoint *out);

/* Prove a record, or that there is none, under the current root. */
enum err ledger_prove(struct ledger *l, struct statetree_proof *out,
		      struct arena *arena, struct bytes key) MUST_USE;

/* ---- Queries ---- */

const struct hash *ledger_genesis_hash(const struct ledger *l);
/* Before the first block: height 0, with the digest of block_genesis. */
const struct ledger_block *ledger_last_block(const struct ledger *l);
const struct governance *ledger_governance(const struct ledger *l);
const struct network_params *ledger_params(const struct ledger *l);
/* The window of an account that exists; base is its next free nonce. */
struct nonce_window ledger_nonces(const struct ledger *l, uint32_t account);
/* Whether the transaction counts towards the byte budget of its account. */
bool ledger_is_charged(const struct ledger *l, uint32_t account,
		       const struct tx *tx);
/* The bytes charged to the account in the current governance epoch, or 0 if
 * that epoch has ended by `now_ms`. Pass 0 for the time of the latest block. */
uint32_t ledger_bytes_used(const struct ledger *l, uint32_t account,
			   uint64_t now_ms);
/* Height of the last checkpoint; 0 before the first. */
uint64_t ledger_checkpoint_height(const struct ledger *l);
/* Whether the last checkpoint is early, and so does not count towards an
 * anchor. SPEC ledger 6. */
bool ledger_checkpoint_is_early(const struct ledger *l);
/* Results recorded since height 0. */
uint64_t ledger_result_count(const struct ledger *l);
/* Bytes held by tree and windows, without governance. */
size_t ledger_memory(const struct ledger *l);

/* ---- Who validates: electorates.c ---- */

/* The validators of an epoch: up to the running one, and the next when it is
 * made. ERR_NOT_FOUND. */
enum err ledger_electorate(const struct ledger *l, struct electorate *out,
			   uint32_t epoch) MUST_USE;
/* Who seals batches under this number, for ever: below LIMIT_VALIDATORS the
 * place in the genesis, else that much above an account's index. False when it
 * is nobody's. */
bool ledger_origin_key(const struct ledger *l, uint32_t origin,
		       struct public_key *out);
/* The only number of a key; false when it has neither place nor account. */
bool ledger_origin_of(const struct ledger *l, const struct public_key *key,
		      uint32_t *origin);

/* Keys of the ledger's own records. */
#define LEDGER_KEY_BYTES 5u
size_t ledger_key_nonces(uint8_t out[LEDGER_KEY_BYTES], uint32_t account);
size_t ledger_key_globals(uint8_t out[LEDGER_KEY_BYTES]);

/* For who keeps versions of it; its records must stay the ledger's. */
struct statetree *ledger_tree(struct ledger *l);

/* The block time from which on a block makes a checkpoint of what is fresh; 0:
 * nothing is. */
uint64_t ledger_checkpoint_deadline_ms(const struct ledger *l);

#endif
