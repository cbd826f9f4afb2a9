/* Where the node keeps blocks and what belongs to them in the store.
 *
 *	!base                           header of the last block not held
 *	!pruned, !growth                see prune.h, node/pruning/forecast.h
 *	!undo                           see certified_state.c
 *	!checksum                       of the state: stored_state.h
 *	!deferred number(4)             see deferred_votes.h
 *	!retired                        see retired_records.h
 *	!compacting                     see compaction.c
 *	!packed                         see pack_step.h
 *	!gone origin(4)                 highest sequence(8) that was pruned
 *	f, g                            empty: see blockstore_put_fences
 *	h height(8)                     block: ledger/stored.h
 *	d height(8)                     empty blocks up to there: block_pack.h
 *	f height(8)                     finalization of just that block
 *	b origin(4) sequence(8) digest(32)  batch
 *	p origin sequence digest        the batch is here; empty, or height(8)
 *	                                of the last block that needs it
 *	u origin sequence digest        the batch is not final yet; empty
 *	t id(16)                        height(8) index(4)
 *	c view(8) digest(32)            block not final yet: header, payload
 *	z epoch(4)                      what ended that epoch: epoch_seal.h
 *	k height(8)                     checkpoint certificate
 *	q height(8)                     proof of who validated, under its root
 *	w height(8)                     missing or pruned: checkpoint_note.h
 *	w 0(8)                          all that are missing are noted so
 *	e evidence id                   evidence
 *	v height(8)                     what changed in that block
 *	r account(4)                    when its stake matured: stake_maturity.h
 *	s key                           record of the state
 *	m                               STORED_STATE_READY: stored_state.h
 *	i, j, l, n, o                   ballots: ballot_index.h, ballot_pages.h
 *	x, y                            see vote_signatures.h
 *
 * Integers are big-endian, so that scans go upwards. This module knows keys;
 * values are encoded by their own modules. */
#ifndef BCAI_NODE_BLOCKSTORE_H
#define BCAI_NODE_BLOCKSTORE_H

#include "consensus/evidence.h"
#include "ledger/batch.h"
#include "ledger/epoch_seal.h"
#include "ledger/stored.h"
#include "storage/store.h"

#define BLOCKSTORE_KEY_BYTES 48

struct store_key {
	uint8_t data[BLOCKSTORE_KEY_BYTES];
	size_t size;
};

struct store_key key_block(uint64_t height);
/* The key of the pack that covers this height. */
struct store_key key_block_pack(uint64_t height);
struct store_key key_finalization(uint64_t height);
struct store_key key_events(uint64_t height);
struct store_key key_batch(const struct batch_ref *ref);
/* All batches of an origin start with it. */
struct store_key key_batches_of(uint32_t origin);
/* And their records `p` with this. Search those: a search reads all deleted
 * records in its way, and deleted batches may be gigabytes. */
struct store_key key_present_of(uint32_t origin);
struct store_key key_unfinished(const struct batch_ref *ref);
struct store_key key_tx(const struct hash *id);
struct store_key key_candidate(uint64_t view, const struct hash *digest);
struct store_key key_seal(uint32_t epoch);
struct store_key key_checkpoint(uint64_t height);
struct store_key key_term_proof(uint64_t height);
struct store_key key_missing_checkpoint(uint64_t height);
struct store_key key_matured(uint32_t account);
struct store_key key_state(struct bytes key);
/* A letter and one number. */
struct store_key key_indexed(char prefix, uint32_t index);
/* A letter and two numbers; and back, which is false for another size. */
struct store_key key_numbered(uint8_t letter, uint32_t first, uint32_t second);
bool key_numbered_read(struct bytes key, uint32_t *first, uint32_t *second);
/* Of a key that is a letter and a height. */
uint64_t key_height(struct bytes key);

void blockstore_put(struct store_batch *to, const struct store_key *key,
		    const void *value, size_t size);
void blockstore_put_tx(struct store_batch *to, const struct hash *id,
		       uint64_t height, uint32_t index);
void blockstore_put_evidence(struct store_batch *to, const struct evidence *e,
			     struct bytes raw);

/* What changed, and by which transaction; ballots are found again from those.
 */
void blockstore_put_events(struct store_batch *to, uint64_t height,
			   const struct ledger_update *up);

struct stored_event {
	struct governance_event event;
	/* Of the block. EVENT_BY_TIME: of no transaction that took effect;
	 * mostly the block's first events. */
	uint32_t result;
};
#define EVENT_BY_TIME UINT32_MAX

/* In order; *out is the caller's to free. None is fine. */
enum err blockstore_get_events(struct store *s, uint64_t height,
			       struct stored_event **out,
			       size_t *count) MUST_USE;

void blockstore_put_batch(struct store_batch *to, const struct batch_ref *ref,
			  struct bytes raw);
/* The same, with the mark that it is not final yet. */
void blockstore_put_unfinished(struct store_batch *to,
			       const struct batch_ref *ref, struct bytes raw);

/* The bytes are borrowed. */
struct unfinished_batch {
	struct bytes mark; /* its key `u` */
	enum err error;	   /* of blockstore_get; only `mark` is valid then */
	struct batch_ref ref;
	struct bytes raw;
};
typedef void blockstore_visit_unfinished(void *context,
					 const struct unfinished_batch *batch);
/* Visit each batch that is marked as unfinalised. Errors: those of store_scan.
 */
enum err blockstore_each_unfinished(struct store *s,
				    blockstore_visit_unfinished *visit,
				    void *context,
				    struct err_text *text) MUST_USE;
/* Without reading half a megabyte to know. */
bool blockstore_has_batch(struct store *s, const struct batch_ref *ref);

/* Up to which height a stored batch is needed, as pruning notes it; 0: that is
 * not known. */
void blockstore_put_needed(struct store_batch *to, const struct batch_ref *ref,
			   uint64_t height);
uint64_t blockstore_needed(struct store *s, const struct batch_ref *ref);
/* Returns false to end it. */
typedef bool blockstore_batch(void *context, const struct batch_ref *ref,
			      uint64_t needed);
/* In the order of their keys. Errors of store_scan. */
enum err blockstore_each_batch(struct store *s, const struct batch_ref *from,
			       blockstore_batch *tell, void *context,
			       struct err_text *text) MUST_USE;

/* With its finalization, events and ids; not its batches. */
void blockstore_delete_block(struct store_batch *to,
			     const struct stored_block *b);
void blockstore_delete_batch(struct store_batch *to,
			     const struct batch_ref *ref);
void blockstore_delete_checkpoint(struct store_batch *to, uint64_t height);
/* A scan ends at the first record behind its prefix, and steps over all that
 * are deleted and not yet compacted to find it. These end scans of `e` and `f`
 * in front of pruned finalizations and blocks. */
void blockstore_put_fences(struct store_batch *to);

bool blockstore_has_evidence(struct store *s, const struct evidence *e);

/* What blockstore_get would answer. */
enum err blockstore_look(struct store *s, const struct store_key *key) MUST_USE;
bool blockstore_has(struct store *s, const struct store_key *key);
/* Copies; free *value. ERR_NOT_FOUND and those of store_get. */
enum err blockstore_get(struct store *s, const struct store_key *key,
			uint8_t **value, size_t *size) MUST_USE;
/* Before the state is loaded: is it one that a program may read which speaks
 * that version of the protocol? ERR_DATA_NEWER, and those of store_get. */
enum err blockstore_check_version(struct store *s, uint32_t spoken,
				  struct err_text *text) MUST_USE;
enum err blockstore_find_tx(struct store *s, const struct hash *id,
			    uint64_t *height, uint32_t *index) MUST_USE;

/* Returns false to end it. */
typedef bool blockstore_id(void *context, const struct hash *id);

/* Tell of all final transactions by their ids, or of all accounts by their
 * public keys, in that order, from `from` on. A block is read for each
 * transaction: the keys have half of its id. Those of blockstore_get, and
 * ERR_DATA_DAMAGED. */
enum err blockstore_each_id(struct store *s, const struct hash *from,
			    blockstore_id *tell, void *context) MUST_USE;
enum err blockstore_each_account(struct store *s, const struct hash *from,
				 blockstore_id *tell, void *context) MUST_USE;

/* A stored block with the memory it lives in. */
struct loaded_block {
	struct stored_block block;
	struct arena arena;
	uint8_t *raw;
	bool is_packed;
};

/* Read a block from its own record or from its pack. Errors: ERR_NOT_FOUND,
 * ERR_DATA_DAMAGED. Call loaded_block_fini only after ERR_OK. */
enum err blockstore_load(struct store *s, struct loaded_block *out,
			 uint64_t height) MUST_USE;
void loaded_block_fini(struct loaded_block *b);
/* Read a header from its pack only. Errors as for blockstore_load. */
enum err blockstore_packed_header(struct store *s, struct block_header *out,
				  uint64_t height) MUST_USE;
/* The last height of the run of packed blocks that follows `height` in its
 * pack. Returns `height` if there is no such run or the pack cannot be read. */
uint64_t blockstore_packed_run_end(struct store *s, uint64_t height);

/* A store that was pruned, or began with a snapshot, has the blocks above its
 * base; 0: all. Older programs refuse it by its schema. */
void blockstore_put_base(struct store_batch *to, const struct hash *genesis,
			 const struct block_header *header);
enum err blockstore_base(struct store *s, uint64_t *height) MUST_USE;
/* Of a block that is held, or of the base. ERR_NOT_FOUND, ERR_DATA_DAMAGED. */
enum err blockstore_header(struct store *s, struct block_header *out,
			   uint64_t height) MUST_USE;

/* What ended an epoch, and behind it the memory it lives in. */
struct loaded_seal {
	struct epoch_seal seal;
	struct bytes end; /* its finalization, as it goes over the wire */
	uint8_t raw[];
};

/* ERR_NOT_FOUND, ERR_DATA_DAMAGED. Free it with free(). */
enum err blockstore_load_seal(struct store *s, struct loaded_seal **out,
			      uint32_t epoch) MUST_USE;

/* Told of each transaction with a result, in the block's order: its place among
 * the results, and its bytes, which last as long as the call. */
typedef void blockstore_tx(void *context, uint32_t result, struct bytes raw);

/* Reads each batch that has one once. Those of blockstore_get, and
 * ERR_DATA_DAMAGED; what was told before is right. */
enum err blockstore_each_tx(struct store *s, const struct stored_block *b,
			    blockstore_tx *tell, void *context) MUST_USE;

#endif
