/* A stored history of six blocks, and everything that may be wrong with one: a
 * vote gives the validator another weight, which ends an epoch. Each fault is
 * what a checksum does not see: well-formed bytes that say something else. */
#include "cli/data/history.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "cli/load/bulk.h"
#include "consensus/certificate.h"
#include "db/block_pack.h"
#include "db/blockstore.h"
#include "db/stored_state.h"
#include "proto/codec_tx.h"
#include "tests/unit/support/batch_seal.h"
#include "tests/unit/support/epochs_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define START_MS UINT64_C(1767225600000)
#define DAY	 UINT64_C(86400000)
#define BATCHES	 2 /* a proposal, and the vote on it */
#define SEALING	 5 /* the last block of epoch 0 */
#define BLOCKS	 6
#define WEIGHT	 5 /* in epoch 1 */

/* The vote begins, ends, and its proposal is executed. */
static const uint64_t TIMES[BLOCKS + 1] = {
	START_MS,
	START_MS + 1,
	START_MS + 3 * DAY,
	START_MS + 20 * DAY,
	START_MS + 23 * DAY,
	START_MS + 23 * DAY + 1,
	START_MS + 23 * DAY + 2,
};

/* The height whose transaction gets an invalid signature; 0: none. */
static uint32_t forged_height;

struct world {
	struct genesis *genesis;
	struct hash hash;
	struct secret_key *validator, *voter;
	struct store *store;
	struct store_batch batch; /* of the block being made */
	struct ledger *ledger;
	struct ledger_update up;
	struct arena arena;
	struct tx tx; /* of the batch being made; lives in the arena */
	struct batch_ref refs[BLOCKS + 1];
	struct block_header headers[BLOCKS + 1];
	struct hash digests[BLOCKS + 1];
	struct snapshot_file *snapshot;
	struct store *views[BLOCKS + 1]; /* of the store after each block */
};

static void put_state(void *context, struct bytes key, struct bytes value)
{
	struct world *w = context;
	struct store_key k = key_state(key);

	store_batch_put(&w->batch, k.data, k.size, value.data, value.size);
}

static void put(struct world *w, struct store_key key, const void *value,
		size_t size)
{
	store_batch_put(&w->batch, key.data, key.size, value, size);
}

static void flush(struct world *w)
{
	const struct store_batch *batch = &w->batch;

	assert_int_equal(store_write(w->store, &batch, 1, false, NULL), ERR_OK);
	store_batch_clear(&w->batch);
}

/* --- Making it --- */

static struct payload propose(struct action *action, const struct world *w)
{
	struct payload p = {.kind = PAYLOAD_SUBMIT};

	action->kind = ACTION_VALIDATORS;
	action->validators.key = *secret_key_public(w->validator);
	action->validators.weight = WEIGHT;
	p.submit.type = TYPE_CONSTITUTIONAL;
	p.submit.title = (struct bytes){(const uint8_t *)"title", 5};
	p.submit.actions = (struct action_list){action, 1};
	return p;
}

static struct payload vote(const struct ballot *ballot)
{
	struct payload p = {.kind = PAYLOAD_VOTE};

	p.vote.ballots = ballot;
	p.vote.count = 1;
	return p;
}

static void make_batch(struct world *w, uint32_t h, uint64_t nonce)
{
	const struct ballot ballot = {.proposal = 1, .choice = CHOICE_FOR};
	struct action action = {0};
	struct payload payload = h == 1 ? propose(&action, w) : vote(&ballot);
	struct codec_tx_request request = {w->voter, &w->hash, &payload, nonce,
					   TIMES[h] + 3600000};
	uint8_t *buffer = mem_alloc(LIMIT_BATCH_BYTES);
	struct batch_builder b;
	struct bytes raw;

	arena_reset(&w->arena);
	assert_int_equal(codec_tx_sign(&raw, NULL, &w->arena, &request, NULL),
			 ERR_OK);
	((uint8_t *)raw.data)[raw.size - 1] ^= h == forged_height;
	assert_int_equal(
		codec_tx_decode(&w->tx, &w->arena, &w->hash, raw, NULL),
		ERR_OK);
	batch_begin(&b, buffer, LIMIT_BATCH_BYTES, &w->hash, 0, h);
	assert_true(batch_add(&b, &w->tx));
	w->refs[h] = (struct batch_ref){.origin = 0, .sequence = h};
	raw = batch_seal(&b, &w->refs[h].digest, w->validator);
	put(w, key_batch(&w->refs[h]), raw.data, raw.size);
	free(buffer);
}

static void put_block(struct world *w, uint32_t h, size_t refs,
		      const struct ledger_result *results, size_t count)
{
	const struct stored_block s = {.header = w->headers[h],
				       .refs = &w->refs[h],
				       .ref_count = refs,
				       .results = results,
				       .result_count = count};
	size_t size = stored_block_size(&s);
	uint8_t *raw = mem_alloc(size);
	struct writer out;

	writer_init(&out, raw, size);
	stored_block_write(&out, &s);
	put(w, key_block(h), raw, out.size);
	free(raw);
}

static void put_finalization(struct world *w, uint32_t h,
			     const struct secret_key *key)
{
	uint8_t bytes[STATEMENT_BYTES], raw[CERTIFICATE_BYTES_MAX];
	struct signature signature;
	struct certificate c = {.what = {.kind = VOTE_FINALIZE,
					 .epoch = w->headers[h].epoch,
					 .view = w->headers[h].view,
					 .digest = w->digests[h]},
				.count = 1,
				.signatures = &signature};
	struct writer out;

	voter_set_add(&c.voters, 0);
	statement_bytes(bytes, &w->hash, &c.what);
	sign_message(&signature, key, bytes, sizeof(bytes));
	writer_init(&out, raw, sizeof(raw));
	certificate_write(&out, &c);
	put(w, key_finalization(h), raw, out.size);
}

static void put_checkpoint(struct world *w, uint32_t h,
			   const struct hash *state_root)
{
	uint8_t raw[CHECKPOINT_CERTIFICATE_BYTES_MAX];
	struct checkpoint_vote vote;
	struct checkpoint_certificate c = {
		.checkpoint = {.height = h,
			       .epoch = w->headers[h].epoch,
			       .time_ms = TIMES[h]},
		.count = 1};
	struct writer out;

	c.checkpoint.block = w->digests[h];
	c.checkpoint.state_root = *state_root;
	checkpoint_vote_sign(&vote, w->validator, 0, &w->hash, &c.checkpoint);
	voter_set_add(&c.voters, 0);
	c.signatures = &vote.signature;
	writer_init(&out, raw, sizeof(raw));
	checkpoint_certificate_write(&out, &c);
	put(w, key_checkpoint(h), raw, out.size);
}

/* What ends epoch 0, by that key. */
static void put_seal(struct world *w, struct secret_key *key)
{
	struct bytes raw =
		seal_of(&w->arena, &w->hash, &w->headers[SEALING], 2, &key, 1);

	put(w, key_seal(0), raw.data, raw.size);
}

static struct block_header make_header(const struct world *w, uint32_t h)
{
	struct block_header header = {.epoch = h > SEALING,
				      .view = h > SEALING ? h - SEALING : h,
				      .height = h,
				      .parent = w->digests[h - 1],
				      .time_ms = TIMES[h]};

	header.parent_view = header.view - 1;
	if (h == SEALING)
		validator_set_hash(&header.set_change, &w->hash,
				   governance_next_validators(
					   ledger_governance(w->ledger)));
	return header;
}

static void make_block(struct world *w, uint32_t h)
{
	const struct ledger_sink sink = {.put = put_state, .context = w};
	struct block_header *header = &w->headers[h];
	struct ledger_block block = {.height = h, .time_ms = TIMES[h]};
	size_t refs = h <= BATCHES;

	*header = make_header(w, h);
	block.epoch = header->epoch;
	block.view = header->view;
	if (refs) {
		make_batch(w, h, h - 1);
		payload_root(&header->payload, &w->refs[h], 1);
	}
	block_digest(&w->digests[h], &w->hash, header);
	block.digest = w->digests[h];
	ledger_block_begin(w->ledger, &block);
	if (refs)
		assert_int_equal(ledger_apply_tx(w->ledger, NULL, &w->tx,
						 (struct tx_place){0, 0}, NULL),
				 ERR_OK);
	ledger_block_end(w->ledger, &w->up, &sink);
	stored_state_put_checksum(&w->batch, w->ledger);
	put_block(w, h, refs, w->up.results, w->up.result_count);
}

/* Of the state as it is stored now. The file lives on as a descriptor. */
static void make_snapshot(struct world *w, uint32_t h)
{
	const struct store_key key = key_checkpoint(h);
	char dir[] = "/tmp/bcai-history-XXXXXX";
	struct snapshot_order order = {.data_dir = mkdtemp(dir),
				       .genesis = &w->hash,
				       .view = w->store,
				       .header = w->headers[h]};
	atomic_bool stop = false;
	struct hash root;
	uint8_t *raw;

	ledger_root(w->ledger, &root);
	put_checkpoint(w, h, &root);
	flush(w);
	assert_int_equal(
		blockstore_get(w->store, &key, &raw, &order.certificate.size),
		ERR_OK);
	order.certificate.data = raw;
	snapshot_file_close(&w->snapshot);
	assert_int_equal(snapshot_file_make(&w->snapshot, &order, &stop, NULL),
			 ERR_OK);
	assert_int_equal(file_remove_tree(dir, SNAPSHOT_FOLDER, NULL), ERR_OK);
	rmdir(dir);
	free(raw);
}

/* With a snapshot of that height, unless 0. */
static struct world *world_new(uint32_t snapshot)
{
	struct world *w = mem_alloc(sizeof(*w));
	const struct ledger_sink sink = {.put = put_state, .context = w};
	struct hash root;

	w->genesis = mem_alloc(sizeof(*w->genesis));
	genesis_init(w->genesis);
	memcpy(w->genesis->chain_id, "history", sizeof("history"));
	w->genesis->time_ms = START_MS;
	w->genesis->protocol = PROTOCOL_VALIDATOR_CHANGES;
	w->validator = bulk_key("validator");
	w->voter = bulk_key("voter");
	assert_int_equal(genesis_add_validator(w->genesis,
					       secret_key_public(w->validator),
					       1, "", NULL),
			 ERR_OK);
	assert_int_equal(genesis_add_account(w->genesis,
					     secret_key_public(w->voter),
					     1000000 * TOKEN, 1000, "", NULL),
			 ERR_OK);
	genesis_hash(&w->hash, w->genesis);
	w->store = store_new_memory();
	store_batch_init(&w->batch);
	arena_init(&w->arena, 4 * CODEC_TX_ARENA_BYTES);
	assert_int_equal(ledger_new(&w->ledger, w->genesis, &sink, NULL),
			 ERR_OK);
	block_genesis(&w->headers[0], &w->digests[0], &w->hash, START_MS);
	for (uint32_t h = 1; h <= BLOCKS; h++) {
		make_block(w, h);
		flush(w);
		w->views[h] = store_view(w->store);
		if (h == snapshot)
			make_snapshot(w, h);
	}
	ledger_root(w->ledger, &root);
	put_checkpoint(w, BLOCKS, &root);
	put_finalization(w, BLOCKS, w->validator);
	put_seal(w, w->validator);
	flush(w);
	return w;
}

static void world_free(struct world *w)
{
	snapshot_file_close(&w->snapshot);
	ledger_free(&w->ledger);
	store_batch_fini(&w->batch);
	arena_fini(&w->arena);
	for (uint32_t h = 1; h <= BLOCKS; h++)
		store_close(&w->views[h]);
	store_close(&w->store);
	secret_key_free(&w->validator);
	secret_key_free(&w->voter);
	genesis_fini(w->genesis);
	free(w->genesis);
	free(w);
}

static enum err check(struct world *w, struct history_summary *sum,
		      struct err_text *text)
{
	const struct cli cli = {.progress = false};
	const struct history_order order = {w->store, w->genesis, w->snapshot,
					    HISTORY_FULL};
	struct progress progress;

	progress_begin(&progress, &cli, "", "", 0);
	return history_check(sum, &order, &progress, text);
}

/* --- Faults --- */

static void remove_key(struct world *w, struct store_key key)
{
	store_batch_delete(&w->batch, key.data, key.size);
}

static void lose_a_batch(struct world *w)
{
	remove_key(w, key_batch(&w->refs[2]));
}

static void swap_a_batch(struct world *w)
{
	struct store_key key = key_batch(&w->refs[1]);
	uint8_t *raw;
	size_t size;

	assert_int_equal(blockstore_get(w->store, &key, &raw, &size), ERR_OK);
	put(w, key_batch(&w->refs[2]), raw, size);
	free(raw);
}

static void change_an_outcome(struct world *w)
{
	struct loaded_block b;
	struct ledger_result result;

	assert_int_equal(blockstore_load(w->store, &b, 1), ERR_OK);
	result = b.block.results[0];
	result.code = ERR_TOO_MANY_OPEN;
	loaded_block_fini(&b);
	put_block(w, 1, 1, &result, 1);
}

static void lose_an_outcome(struct world *w)
{
	put_block(w, 1, 1, NULL, 0);
}

static void cut_the_chain(struct world *w)
{
	w->headers[2].parent = w->digests[0];
	put_block(w, 2, 1, NULL, 0);
}

static void change_the_payload(struct world *w)
{
	w->headers[2].payload.b[0] ^= 1;
	put_block(w, 2, 1, NULL, 0);
}

static void lose_a_block_below(struct world *w)
{
	remove_key(w, key_block(2));
}

static void lose_the_last_block(struct world *w)
{
	remove_key(w, key_block(BLOCKS));
}

/* A nonce that nobody used. */
static void change_the_state(struct world *w)
{
	static const uint8_t KEY[] = {'N', 0, 0, 0, 0};
	struct store_key key = key_state((struct bytes){KEY, sizeof(KEY)});
	uint8_t *raw;
	size_t size;

	assert_int_equal(blockstore_get(w->store, &key, &raw, &size), ERR_OK);
	raw[size - 1] ^= 4;
	put(w, key, raw, size);
	free(raw);
}

static void checkpoint_of_another_state(struct world *w)
{
	put_checkpoint(w, BLOCKS, &w->digests[1]);
}

static void finalization_by_a_stranger(struct world *w)
{
	put_finalization(w, BLOCKS, w->voter);
}

static void finalization_of_another_block(struct world *w)
{
	w->digests[BLOCKS].b[0] ^= 1;
	put_finalization(w, BLOCKS, w->validator);
}

static void finalization_by_a_retired_set(struct world *w)
{
	w->headers[BLOCKS].epoch = 0;
	put_finalization(w, BLOCKS, w->validator);
}

static void finalization_by_the_next_set(struct world *w)
{
	remove_key(w, key_finalization(BLOCKS));
	w->headers[SEALING - 1].epoch = 1;
	put_finalization(w, SEALING - 1, w->validator);
}

static void lose_the_end_of_an_epoch(struct world *w)
{
	remove_key(w, key_seal(0));
}

static void end_an_epoch_as_a_stranger(struct world *w)
{
	put_seal(w, w->voter);
}

static void end_an_epoch_elsewhere(struct world *w)
{
	w->headers[SEALING].time_ms++;
	put_seal(w, w->validator);
}

static void name_other_validators(struct world *w)
{
	w->headers[SEALING].set_change.b[0] ^= 1;
	put_block(w, SEALING, 0, NULL, 0);
}

/* As if no epoch had ended. */
static void go_on_in_the_old_epoch(struct world *w)
{
	w->headers[BLOCKS].epoch = 0;
	put_block(w, BLOCKS, 0, NULL, 0);
}

static void a_sound_history_is_counted(void **state)
{
	struct world *w = world_new(0);
	struct history_summary sum;
	struct err_text text = {""};
	struct hash root;

	(void)state;
	if (check(w, &sum, &text))
		fail_msg("%s", text.text);
	assert_int_equal(sum.blocks, BLOCKS);
	assert_int_equal(sum.transactions, BATCHES);
	assert_int_equal(sum.signatures.valid, BATCHES);
	assert_int_equal(history_require_valid(&sum, &text), ERR_OK);
	assert_int_equal(sum.epochs, 1);
	assert_int_equal(sum.checkpoints, 1);
	assert_int_equal(sum.final_height, BLOCKS);
	ledger_root(w->ledger, &root);
	assert_true(hash_equal(&root, &sum.state_root));
	world_free(w);
}

static void what_does_not_follow_is_named(void **state)
{
	static const struct {
		const char *name;
		void (*fault)(struct world *w);
		enum err outcome;
		const char *says;
	} CASES[] = {
		{"a batch is lost", lose_a_batch, ERR_DATA_DAMAGED,
		 "block 2: a transaction batch is missing"},
		{"a batch is another", swap_a_batch, ERR_DATA_DAMAGED,
		 "block 2: a transaction batch does not match its digest"},
		{"an outcome is another", change_an_outcome, ERR_DATA_DAMAGED,
		 "block 1: the replay produced a different transaction result"},
		{"an outcome is lost", lose_an_outcome, ERR_DATA_DAMAGED,
		 "block 1: the replay produced a different number of "
		 "transaction results"},
		{"a parent is another", cut_the_chain, ERR_DATA_DAMAGED,
		 "block 2: it is not a valid successor"},
		{"a payload is another", change_the_payload, ERR_DATA_DAMAGED,
		 "block 2: its transaction batches do not match its header"},
		{"a block is lost", lose_a_block_below, ERR_DATA_DAMAGED,
		 "block 6: an earlier block is missing"},
		{"the last block is lost", lose_the_last_block,
		 ERR_DATA_DAMAGED, "block 6: it is finalised but missing"},
		{"the state is another", change_the_state, ERR_DATA_DAMAGED,
		 "does not match the result of replaying 6 blocks"},
		{"a checkpoint is of another state",
		 checkpoint_of_another_state, ERR_DATA_DAMAGED,
		 "block 6: its checkpoint does not match the replayed state"},
		{"a finalization is a stranger's", finalization_by_a_stranger,
		 ERR_BAD_CERTIFICATE, "the finalization of block 6"},
		{"a retired set finalizes", finalization_by_a_retired_set,
		 ERR_BAD_CERTIFICATE, "the finalization of block 6"},
		{"the next set finalizes", finalization_by_the_next_set,
		 ERR_BAD_CERTIFICATE, "the finalization of block 4"},
		{"another block is final", finalization_of_another_block,
		 ERR_DATA_DAMAGED,
		 "block 6: the finalization at this height is for a different "
		 "block"},
		{"the end of an epoch is lost", lose_the_end_of_an_epoch,
		 ERR_DATA_DAMAGED,
		 "block 5: the proof of the end of its consensus epoch is "
		 "missing"},
		{"the end of an epoch is a stranger's",
		 end_an_epoch_as_a_stranger, ERR_BAD_CERTIFICATE,
		 "the end of consensus epoch 0 at block 5"},
		{"an epoch ended elsewhere", end_an_epoch_elsewhere,
		 ERR_DATA_DAMAGED,
		 "block 5: the proof of the end of its consensus epoch is for "
		 "a different block"},
		{"other validators are named", name_other_validators,
		 ERR_DATA_DAMAGED,
		 "block 5: its next validator set does not match"},
		{"an epoch goes on", go_on_in_the_old_epoch, ERR_DATA_DAMAGED,
		 "block 6: it is not a valid successor"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct world *w = world_new(0);
		struct history_summary sum;
		struct err_text text = {""};
		enum err e;

		CASES[i].fault(w);
		flush(w);
		e = check(w, &sum, &text);
		if (e != CASES[i].outcome || !strstr(text.text, CASES[i].says))
			fail_msg("%s: %s: %s", CASES[i].name, error_name(e),
				 text.text);
		world_free(w);
	}
}

/* Frees the world. */
static void expect_damage(struct world *w, const char *says)
{
	struct history_summary sum;
	struct err_text text = {""};

	flush(w);
	assert_int_equal(check(w, &sum, &text), ERR_DATA_DAMAGED);
	assert_non_null(strstr(text.text, says));
	world_free(w);
}

static void every_field_of_a_result_is_compared(void **state)
{
	const struct store_key key = key_block(1);

	(void)state;
	for (size_t back = 1; back < STORED_RESULT_BYTES; back += 4) {
		struct world *w = world_new(0);
		uint8_t *raw;
		size_t size;

		assert_int_equal(blockstore_get(w->store, &key, &raw, &size),
				 ERR_OK);
		raw[size - back] ^= 1;
		put(w, key, raw, size);
		free(raw);
		expect_damage(w, "a different transaction result");
	}
}

static void a_block_must_not_have_a_copy_in_a_pack(void **state)
{
	static const struct block_pack pack = {.headers = {{.height = 1}}};
	static uint8_t raw[BLOCK_PACK_BYTES_MAX];
	struct world *w = world_new(0);
	struct writer out;

	(void)state;
	writer_init(&out, raw, sizeof(raw));
	block_pack_write(&out, &pack);
	put(w, key_block_pack(1), raw, out.size);
	expect_damage(w, "block 1: it cannot be read");
}

static void nothing_lies_beyond_the_last_block(void **state)
{
	const struct store_key keys[] = {
		key_block(BLOCKS + 2),	    key_block_pack(1000),
		key_checkpoint(BLOCKS + 1), key_term_proof(BLOCKS + 1),
		key_events(BLOCKS + 1),	    key_seal(1)};

	(void)state;
	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		struct world *w = world_new(0);

		put(w, keys[i], "x", 1);
		expect_damage(w, "after the last block");
	}
}

/* --- From a snapshot --- */

static void prune(struct world *w, uint32_t base)
{
	for (uint32_t h = 1; h <= base; h++) {
		remove_key(w, key_block(h));
		remove_key(w, key_batch(&w->refs[h]));
		blockstore_put_base(&w->batch, &w->hash, &w->headers[h]);
	}
	flush(w);
}

static void every_snapshot_and_base_lead_to_one_root(void **state)
{
	(void)state;
	for (uint32_t at = 1; at <= BLOCKS; at++) {
		struct world *w = world_new(at);
		struct history_summary sum;
		struct err_text text = {""};
		struct hash root;

		ledger_root(w->ledger, &root);
		for (uint32_t base = 0; base <= at; base++) {
			prune(w, base);
			if (check(w, &sum, &text))
				fail_msg("%u, %u: %s", at, base, text.text);
			assert_int_equal(sum.old_blocks, at - base);
			assert_int_equal(sum.blocks, BLOCKS - at);
			assert_int_equal(sum.epochs, 1);
			assert_int_equal(sum.final_height, BLOCKS);
			assert_true(hash_equal(&root, &sum.state_root));
		}
		world_free(w);
	}
}

static void snapshot_by_a_stranger(struct world *w)
{
	struct secret_key *validator = w->validator;

	w->validator = w->voter;
	make_snapshot(w, BLOCKS);
	w->validator = validator;
}

static void seal_for_other_validators(struct world *w)
{
	w->headers[SEALING].set_change.b[0] ^= 1;
	put_seal(w, w->validator);
}

static void change_the_base(struct world *w)
{
	w->headers[1].time_ms++;
	prune(w, 1);
}

static void lose_the_snapshot(struct world *w)
{
	snapshot_file_close(&w->snapshot);
}

static void a_snapshot_is_believed_as_far_as_it_is_proven(void **state)
{
	static const struct {
		uint32_t snapshot;
		void (*fault)(struct world *w);
		const char *says;
	} CASES[] = {
		{6, snapshot_by_a_stranger, "the state snapshot of block 6"},
		{6, lose_the_end_of_an_epoch,
		 "the proof of the end of consensus epoch 0 is missing"},
		{6, end_an_epoch_as_a_stranger, "the end of consensus epoch 0"},
		{6, seal_for_other_validators,
		 "its next validator set does not match"},
		{5, end_an_epoch_elsewhere,
		 "the proof of the end of its consensus epoch is for a "
		 "different block"},
		{6, lose_the_last_block,
		 "refers to this block, but it is not stored"},
		{6, change_the_state, "the stored state does not match"},
		{3, lose_a_block_below, "block 2: it is missing"},
		{3, lose_a_batch, "block 2: a transaction batch is missing"},
		{3, cut_the_chain,
		 "block 2: it is not the parent of the next block"},
		{3, change_the_base,
		 "block 1: it is not the parent of the next block"},
		{3, finalization_by_a_stranger, "the finalization of block 6"},
		{3, lose_the_snapshot, "neither block 1 nor a state snapshot"},
		{1, cut_the_chain, "block 2: it is not a valid successor"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct world *w = world_new(CASES[i].snapshot);
		struct history_summary sum;
		struct err_text text = {""};

		prune(w, 1);
		CASES[i].fault(w);
		flush(w);
		if (!check(w, &sum, &text) || !strstr(text.text, CASES[i].says))
			fail_msg("not \"%s\": %s", CASES[i].says, text.text);
		world_free(w);
	}
}

/* --- Loading the stored state --- */

static const struct store_key CHECKSUM = {"!checksum", 9};

/* As a node does at start, which also requires the state's last block. */
static enum err load(struct world *w)
{
	struct ledger *l = ledger_open(&w->hash, w->genesis);
	struct block_header header;
	enum err e;

	flush(w);
	e = stored_state_load(w->store, l, NULL);
	if (!e &&
	    blockstore_header(w->store, &header, ledger_last_block(l)->height))
		e = ERR_DATA_DAMAGED;
	ledger_free(&l);
	return e;
}

/* Put the record back as it was after block `h`; false if there was none. */
static bool revert(struct world *w, struct store_key key, uint32_t h,
		   struct bytes unless)
{
	uint8_t *old;
	size_t size;
	bool differs;

	if (blockstore_get(w->views[h], &key, &old, &size))
		return false;
	differs = size != unless.size || memcmp(old, unless.data, size) != 0;
	if (differs)
		put(w, key, old, size);
	free(old);
	return differs;
}

struct damage {
	struct world *w;
	unsigned accepted, lost, stale, altered;
};

static void try_load(struct damage *d, unsigned *count)
{
	enum err e = load(d->w);

	assert_true(e == ERR_OK || e == ERR_DATA_DAMAGED);
	d->accepted += e == ERR_OK;
	++*count;
}

static bool damage_record(void *context, struct bytes bare, struct bytes value)
{
	const struct store_key key = key_state(bare);
	uint8_t *copy = mem_copy(value.data, value.size);
	struct damage *d = context;

	remove_key(d->w, key);
	try_load(d, &d->lost);
	for (uint32_t h = 1; h < BLOCKS; h++)
		if (revert(d->w, key, h, value))
			try_load(d, &d->stale);
	for (size_t i = 0; i < value.size; i++) {
		copy[i] ^= 1;
		put(d->w, key, copy, value.size);
		try_load(d, &d->altered);
		copy[i] ^= 1;
	}
	put(d->w, key, copy, value.size);
	assert_int_equal(load(d->w), ERR_OK);
	free(copy);
	return true;
}

/* Damage each record in turn; how often the state was loaded nevertheless. */
static unsigned count_accepted_damage(struct world *w)
{
	struct damage d = {.w = w};

	assert_int_equal(
		stored_state_each(w->views[BLOCKS], damage_record, &d, NULL),
		ERR_OK);
	assert_true(d.lost > 0 && d.stale > 0 && d.altered > 0);
	return d.accepted;
}

static void a_lost_stale_or_altered_record_is_refused(void **state)
{
	struct world *w = world_new(0);

	(void)state;
	assert_int_equal(count_accepted_damage(w), 0);
	/* Without the checksum the loader misses some, but never aborts. */
	remove_key(w, CHECKSUM);
	assert_true(count_accepted_damage(w) > 0);
	world_free(w);
}

static void a_checksum_that_an_earlier_release_left_is_ignored(void **state)
{
	struct world *w = world_new(0);

	(void)state;
	assert_true(revert(w, CHECKSUM, BLOCKS - 1, (struct bytes){NULL, 0}));
	assert_int_equal(load(w), ERR_OK);
	world_free(w);
}

static void a_damaged_checksum_fails_the_start_and_the_check(void **state)
{
	static const uint8_t WRONG[16] = {[7] = BLOCKS};

	(void)state;
	for (size_t size = 4; size <= sizeof(WRONG); size *= 4) {
		struct world *w = world_new(0);

		put(w, CHECKSUM, WRONG, size);
		assert_int_equal(load(w), ERR_DATA_DAMAGED);
		expect_damage(w, "does not match the checksum");
	}
}

static void a_forged_ballot_is_named_before_and_after_a_snapshot(void **state)
{
	(void)state;
	for (uint32_t snapshot = 0; snapshot <= 3; snapshot++) {
		char id[HASH_HEX_BYTES], signer[HASH_HEX_BYTES];
		char expected[ERR_TEXT_BYTES];
		struct history_summary sum;
		struct err_text text = {""};
		struct world *w;

		forged_height = 2;
		w = world_new(snapshot);
		forged_height = 0;
		assert_int_equal(check(w, &sum, &text), ERR_OK);
		assert_int_equal(sum.signatures.valid, 1);
		assert_int_equal(history_require_valid(&sum, &text),
				 ERR_INVALID_FINAL_TX);
		hash_hex(id, &w->tx.id);
		hex_encode(signer, w->tx.account.b, PUBLIC_KEY_BYTES);
		snprintf(expected, sizeof(expected),
			 "block 2: transaction %s (signer %s) has an invalid "
			 "signature; 1 invalid in all, other checks passed",
			 id, signer);
		assert_string_equal(text.text, expected);
		world_free(w);
	}
}

TEST_SUITE(test_history)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_sound_history_is_counted),
		cmocka_unit_test(what_does_not_follow_is_named),
		cmocka_unit_test(
			a_forged_ballot_is_named_before_and_after_a_snapshot),
		cmocka_unit_test(every_field_of_a_result_is_compared),
		cmocka_unit_test(a_block_must_not_have_a_copy_in_a_pack),
		cmocka_unit_test(nothing_lies_beyond_the_last_block),
		cmocka_unit_test(every_snapshot_and_base_lead_to_one_root),
		cmocka_unit_test(a_snapshot_is_believed_as_far_as_it_is_proven),
		cmocka_unit_test(a_lost_stale_or_altered_record_is_refused),
		cmocka_unit_test(
			a_checksum_that_an_earlier_release_left_is_ignored),
		cmocka_unit_test(
			a_damaged_checksum_fails_the_start_and_the_check),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
