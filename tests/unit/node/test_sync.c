/* Tests of block sync: catching up from dishonest peers, and limits on peers
 * that request a lot. */
#include "tests/unit/support/node_fixture.h"

#include "base/clock.h"
#include "base/log.h"
#include "db/block_pack.h"
#include "db/blockstore.h"
#include "ledger/checkpoint.h"
#include "node/commit/apply.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/sync/serve.h"
#include "node/sync/sync.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS	 4u
#define OBSERVER VOTERS

static const uint64_t WEIGHTS[VOTERS] = {1, 1, 1, 1};

/* Two blocks and their proof, as a peer sends them. */
struct tale {
	struct made_block blocks[2];
	struct bytes certificate;
	size_t batches; /* with each block */
};

static struct tale truth(struct scene *s)
{
	struct tale t = {.batches = MADE_BATCHES};

	scene_block(s, &t.blocks[0], NULL);
	scene_block(s, &t.blocks[1], &t.blocks[0]);
	t.certificate =
		scene_certificate(s, VOTE_FINALIZE, t.blocks[1].header.view,
				  &t.blocks[1].digest, 0x7);
	return t;
}

static void tell(struct scene *s, const struct tale *t)
{
	scene_tell_blocks(s, 0, t->blocks, 2, t->batches, t->certificate);
}

static void flip_last_byte(struct bytes b)
{
	((uint8_t *)b.data)[b.size - 1] ^= 1;
}

static void unsigned_batch(struct scene *s, struct tale *t)
{
	(void)s;
	flip_last_byte(t->blocks[1].batches[0]);
}

static void another_batch(struct scene *s, struct tale *t)
{
	struct made_block *b = &t->blocks[1];
	struct batch_ref twin;

	b->batches[0] = scene_batch(s, b->refs[0].sequence, &twin);
}

static void a_batch_less(struct scene *s, struct tale *t)
{
	(void)s;
	t->batches--;
}

static void another_payload(struct scene *s, struct tale *t)
{
	(void)s;
	t->blocks[1].payload = t->blocks[0].payload;
	memcpy(t->blocks[1].batches, t->blocks[0].batches,
	       sizeof(t->blocks[1].batches));
}

static void another_parent(struct scene *s, struct tale *t)
{
	scene_block(s, &t->blocks[0], NULL);
}

static void certificate_of(struct scene *s, struct tale *t, size_t block,
			   enum vote_kind kind, uint32_t voters)
{
	t->certificate =
		scene_certificate(s, kind, t->blocks[block].header.view,
				  &t->blocks[block].digest, voters);
}

static void only_the_first_is_final(struct scene *s, struct tale *t)
{
	certificate_of(s, t, 0, VOTE_FINALIZE, 0x7);
}

static void only_notarized(struct scene *s, struct tale *t)
{
	certificate_of(s, t, 1, VOTE_NOTARIZE, 0x7);
}

static void of_another_view(struct scene *s, struct tale *t)
{
	t->certificate = scene_certificate(s, VOTE_FINALIZE,
					   t->blocks[1].header.view + 1,
					   &t->blocks[1].digest, 0x7);
}

static void signed_by_two(struct scene *s, struct tale *t)
{
	certificate_of(s, t, 1, VOTE_FINALIZE, 0x3);
}

static void a_forged_signature(struct scene *s, struct tale *t)
{
	(void)s;
	flip_last_byte(t->certificate);
}

/* An observer with batches that are large enough to be verified by workers. */
static struct scene *heavy_scene(void)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);

	s->text_bytes = LIMIT_SHORT_DESCRIPTION_BYTES;
	s->txs = 6;
	return s;
}

static void tell_as_asked(struct scene *s, const struct tale *t)
{
	s->node->sync.asked = s->b.keys[0];
	s->node->sync.asked_ms = clock_mono_ms();
	tell(s, t);
}

static bool is_checked(struct scene *s, void *context)
{
	(void)context;
	return !s->node->sync.checking;
}

static void believes_only_the_truth(struct scene *s,
				    void (*say)(struct scene *s,
						const struct tale *t))
{
	static const struct {
		const char *name;
		void (*lie)(struct scene *s, struct tale *t);
	} LIES[] = {
		{"a batch that its origin did not sign", unsigned_batch},
		{"another batch than the listed one", another_batch},
		{"a batch less", a_batch_less},
		{"another payload than the header's", another_payload},
		{"a block that does not follow", another_parent},
		{"the finalization of the block before",
		 only_the_first_is_final},
		{"a notarization", only_notarized},
		{"a finalization of another view", of_another_view},
		{"a finalization by two of four", signed_by_two},
		{"a finalization with a forged signature", a_forged_signature},
	};
	struct tale t;

	for (size_t i = 0; i < sizeof(LIES) / sizeof(LIES[0]); i++) {
		t = truth(s);
		LIES[i].lie(s, &t);
		say(s, &t);
		scene_wait(s, is_checked, NULL);
		if (s->node->commit.final_height > 0)
			fail_msg("%s is believed", LIES[i].name);
	}
	assert_string_equal(scene_blame(s, 0), "sent invalid blocks");
	t = truth(s);
	say(s, &t);
	scene_wait(s, is_checked, NULL);
	assert_int_equal(s->node->commit.final_height, 2);
	scene_free(s);
}

static void an_invalid_response_is_not_imported(void **state)
{
	(void)state;
	believes_only_the_truth(scene_new(WEIGHTS, VOTERS, OBSERVER), tell);
}

static void an_invalid_response_is_not_imported_by_workers(void **state)
{
	(void)state;
	believes_only_the_truth(heavy_scene(), tell_as_asked);
}

static void an_outdated_response_is_dropped(void **state)
{
	struct scene *s = heavy_scene();
	const struct tale t = truth(s);

	(void)state;
	tell_as_asked(s, &t);
	assert_non_null(s->node->sync.checking);
	assert_int_equal(s->node->commit.final_height, 0);
	tell(s, &t);
	assert_int_equal(s->node->commit.final_height, 2);
	scene_wait(s, is_checked, NULL);
	assert_int_equal(s->node->commit.final_height, 2);
	scene_free(s);
}

/* Meanwhile, other messages are decoded into the memory that held the
 * response. */
static void a_response_keeps_its_certificate_during_verification(void **state)
{
	struct scene *s = heavy_scene();
	const struct tale t = truth(s);
	struct tale other = t;
	const struct certificate *kept;

	(void)state;
	other.certificate =
		scene_certificate(s, VOTE_NOTARIZE, t.blocks[1].header.view,
				  &t.blocks[1].digest, 0x7);
	tell_as_asked(s, &t);
	scene_tell_blocks(s, 1, other.blocks, 2, other.batches,
			  other.certificate);
	assert_int_equal(s->node->commit.final_height, 0);
	scene_wait(s, is_checked, NULL);
	assert_int_equal(s->node->commit.final_height, 2);
	kept = consensus_certificate(s->node->consensus, VOTE_FINALIZE,
				     t.blocks[1].header.view);
	assert_non_null(kept);
	assert_int_equal(certificate_verify(kept, &s->node->voters, &s->genesis,
					    drive_verify, s->node),
			 ERR_OK);
	scene_free(s);
}

static void a_node_may_stop_while_workers_verify_a_response(void **state)
{
	struct scene *s = heavy_scene();
	const struct tale t = truth(s);

	(void)state;
	tell_as_asked(s, &t);
	assert_non_null(s->node->sync.checking);
	scene_restart(s);
	assert_int_equal(s->node->commit.final_height, 0);
	scene_free(s);
}

static unsigned count_lines(FILE *log)
{
	unsigned lines = 0;

	rewind(log);
	for (int c = getc(log); c != EOF; c = getc(log))
		lines += c == '\n';
	return lines;
}

static void a_persistent_liar_does_not_flood_the_log(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct tale t = truth(s);
	FILE *log = tmpfile();

	(void)state;
	assert_non_null(log);
	a_forged_signature(s, &t);
	assert_int_equal(log_set_level("warn"), ERR_OK);
	log_set_fd(fileno(log));
	for (unsigned i = 0; i < 50; i++)
		tell(s, &t);
	log_set_fd(STDERR_FILENO);
	assert_in_range(count_lines(log), 1, 4);
	fclose(log);
	scene_free(s);
}

static bool has_first(struct scene *s, void *context)
{
	(void)context;
	return s->node->commit.durable_height == 1;
}

static bool has_both(struct scene *s, void *context)
{
	(void)context;
	return s->node->commit.durable_height == 2;
}

/* Validator 1 forwards what validator 0 signed. */
static void batches_of_a_finalised_block_are_taken_from_any_peer(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct tale t = truth(s);

	(void)state;
	/* The batches are too large to be included in the response. */
	t.batches = 0;
	tell(s, &t);
	for (size_t i = 0; i < 2; i++) {
		for (size_t k = 0; k < MADE_BATCHES; k++)
			scene_say(s, 1, WIRE_BATCH, t.blocks[i].batches[k]);
		scene_wait(s, i == 0 ? has_first : has_both, NULL);
	}
	scene_free(s);
}

/* The contents of a response; `blocks` is 0 if none has arrived. */
struct served_blocks {
	size_t blocks, batches;
};

static void note_blocks(struct host *h, const struct public_key *peer,
			uint8_t kind, struct bytes body)
{
	struct served_blocks *got = h->hook_context;
	struct wire_sync_blocks m;
	struct arena arena;

	(void)peer;
	if (kind != WIRE_SYNC_BLOCKS)
		return;
	arena_init(&arena, 4 * LIMIT_MESSAGE_BYTES);
	assert_int_equal(wire_decode_sync_blocks(&m, &arena, body, NULL),
			 ERR_OK);
	got->blocks = m.count;
	for (size_t i = 0; i < m.count; i++)
		got->batches += m.blocks[i].batch_count;
	arena_fini(&arena);
}

static bool is_linked(struct scene *s, void *context)
{
	(void)context;
	return net_peer_is_up(s->b.hosts[1].net, &s->b.keys[s->me]);
}

static bool is_answered(struct scene *s, void *context)
{
	(void)s;
	return ((const struct served_blocks *)context)->blocks > 0;
}

/* Request blocks as validator 1, which is connected. */
static struct served_blocks ask_from(struct scene *s, uint64_t height)
{
	const struct wire_sync_request m = {.from_height = height,
					    .max_blocks = 9};
	const struct bytes question = wire_encode_sync_request(&s->arena, &m);
	struct served_blocks got = {0, 0};

	s->b.hosts[1].hook = note_blocks;
	s->b.hosts[1].hook_context = &got;
	scene_wait(s, is_linked, NULL);
	assert_int_equal(net_send(s->b.hosts[1].net, &s->b.keys[s->me],
				  NET_CONTROL, WIRE_SYNC_REQUEST, question.data,
				  question.size),
			 ERR_OK);
	scene_wait(s, is_answered, &got);
	s->b.hosts[1].hook = NULL;
	return got;
}

/* The block's batches do not fit into one message. */
static void a_block_of_any_size_is_served(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct made_block b;

	(void)state;
	s->text_bytes = LIMIT_SHORT_DESCRIPTION_BYTES;
	s->txs = 31;
	scene_block(s, &b, NULL);
	assert_true(MADE_BATCHES * b.batches[0].size > LIMIT_MESSAGE_BYTES);
	scene_tell_blocks(s, 0, &b, 1, 0,
			  scene_certificate(s, VOTE_FINALIZE, b.header.view,
					    &b.digest, 0x7));
	for (size_t i = 0; i < MADE_BATCHES; i++)
		scene_say(s, 0, WIRE_BATCH, b.batches[i]);
	scene_wait(s, has_first, NULL);
	scene_connect(s, 1);
	assert_int_equal(ask_from(s, 1).blocks, 1);
	scene_free(s);
}

/* Each block fits into a response with its batches, but both together do
 * not. */
static void a_block_waits_for_a_response_that_fits_its_batches(void **state)
{
	struct scene *s = heavy_scene();
	struct made_block b[2];

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		s->txs = i == 0 ? 5 : 16;
		scene_block(s, &b[i], i == 0 ? NULL : &b[0]);
		scene_tell_blocks(s, 0, &b[i], 1, MADE_BATCHES,
				  scene_certificate(s, VOTE_FINALIZE,
						    b[i].header.view,
						    &b[i].digest, 0x7));
	}
	scene_wait(s, has_both, NULL);
	scene_connect(s, 1);
	for (uint64_t height = 1; height <= 2; height++) {
		const struct served_blocks got = ask_from(s, height);

		assert_int_equal(got.blocks, 1);
		assert_int_equal(got.batches, MADE_BATCHES);
	}
	scene_free(s);
}

/* The validator has got the batches from their origins. */
static void
a_connected_validator_gets_a_recent_block_without_batches(void **state)
{
	struct scene *s = heavy_scene();
	struct made_block b;

	(void)state;
	scene_connect(s, 1);
	scene_wait(s, is_linked, NULL);
	scene_block(s, &b, NULL);
	scene_tell_blocks(s, 0, &b, 1, MADE_BATCHES,
			  scene_certificate(s, VOTE_FINALIZE, b.header.view,
					    &b.digest, 0x7));
	scene_wait(s, has_first, NULL);

	const struct served_blocks got = ask_from(s, 1);

	assert_int_equal(got.blocks, 1);
	assert_int_equal(got.batches, 0);
	scene_free(s);
}

/* The budget that an unknown peer pays for block 1. */
static int64_t cost_of_first_block(struct scene *s)
{
	const struct wire_sync_request m = {.from_height = 1, .max_blocks = 1};
	const int64_t full_budget = INT64_C(64) << 20;
	const struct public_key peer = {{9}};

	s->node->serve.strangers = (struct share){0};
	serve_on_request(s->node, &peer,
			 wire_encode_sync_request(&s->arena, &m));
	return full_budget - s->node->serve.strangers.left;
}

static void a_peer_pays_for_decoding_a_pack(void **state)
{
	static const struct block_pack pack = {.headers = {{.height = 1}}};
	static uint8_t raw[BLOCK_PACK_BYTES_MAX];
	const struct store_key own = key_block(1), packed = key_block_pack(1);
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct store_batch changes = {0};
	const struct store_batch *list = &changes;
	struct tale t = truth(s);
	struct writer w;

	(void)state;
	tell(s, &t);
	scene_wait(s, has_both, NULL);
	assert_in_range(cost_of_first_block(s), 4096, 16 * 4096);
	writer_init(&w, raw, sizeof(raw));
	block_pack_write(&w, &pack);
	blockstore_put(&changes, &packed, raw, w.size);
	store_batch_delete(&changes, own.data, own.size);
	assert_int_equal(store_write(s->node->store, &list, 1, false, NULL),
			 ERR_OK);
	assert_in_range(cost_of_first_block(s), 128 * 4096, 129 * 4096);
	store_batch_fini(&changes);
	scene_free(s);
}

static bool found_invalid_tx(struct scene *s, void *context)
{
	(void)context;
	return node_stopped_by(s->node) == ERR_INVALID_FINAL_TX;
}

/* The exit reason names the height, the transaction and the fault. */
static void expect_reason(struct scene *s, struct bytes batch_bytes,
			  const char *fault)
{
	char hex[HASH_HEX_BYTES];
	struct signature signature;
	struct last_word word;
	struct batch batch;
	struct bytes body;
	struct hash id;

	assert_int_equal(batch_parse(&batch, &s->arena, batch_bytes, NULL),
			 ERR_OK);
	assert_int_equal(
		tx_split(&body, &signature, batch.txs[batch.count - 1], NULL),
		ERR_OK);
	tx_compute_id(&id, &s->genesis, body);
	hash_hex(hex, &id);
	assert_true(last_word_read(&word, s->folder));
	assert_int_equal(word.code, ERR_INVALID_FINAL_TX);
	assert_non_null(strstr(word.text.text, "block 2: "));
	assert_non_null(strstr(word.text.text, hex));
	assert_non_null(strstr(word.text.text, fault));
}

/* Block 2 has an invalid transaction at the end of its last batch. */
static void stops_at_second_block(size_t me, size_t along, bool forged)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, me);
	struct made_block *b;
	struct tale t = truth(s);
	struct writer w;

	b = &t.blocks[1];
	s->forged = forged;
	s->newer = !forged;
	s->txs = forged ? 150 : 1; /* more than one job of the workers */
	b->batches[2] = scene_batch(s, b->refs[2].sequence, &b->refs[2]);
	payload_root(&b->header.payload, b->refs, MADE_BATCHES);
	writer_init(&w, (uint8_t *)b->payload.data, b->payload.size);
	payload_write(&w, b->refs, MADE_BATCHES);
	writer_init(&w, (uint8_t *)b->raw.data, b->raw.size);
	block_header_write(&w, &b->header);
	block_digest(&b->digest, &s->genesis, &b->header);
	scene_tell_blocks(s, 0, t.blocks, 1, MADE_BATCHES,
			  scene_certificate(s, VOTE_FINALIZE, 1,
					    &t.blocks[0].digest, 0x7));
	scene_wait(s, has_first, NULL);
	for (unsigned start = 0; start < 2; start++) {
		scene_tell_blocks(s, 0, b, 1, along,
				  scene_certificate(s, VOTE_FINALIZE, 2,
						    &b->digest, 0x7));
		for (size_t i = 0; i < MADE_BATCHES && along == 0; i++)
			scene_say(s, 0, WIRE_BATCH, b->batches[i]);
		scene_wait(s, found_invalid_tx, NULL);
		expect_reason(s, b->batches[2],
			      forged ? "has an invalid signature"
				     : "cannot be decoded");
		scene_restart(s);
		assert_int_equal(s->node->commit.durable_height, 1);
	}
	scene_free(s);
}

/* Whether the batches come with the block or through the pool. */
static void an_invalid_transaction_stops_the_node_at_every_start(void **state)
{
	(void)state;
	for (size_t along = 0; along <= MADE_BATCHES; along += MADE_BATCHES) {
		stops_at_second_block(OBSERVER, along, false);
		stops_at_second_block(OBSERVER, along, true);
		stops_at_second_block(VOTERS - 1, along, true);
	}
}

/* Each peer has its own quota; unknown peers also share a common quota. */
static void unknown_peers_cannot_use_up_the_validators_quota(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	const struct public_key one = {{1}}, other = {{2}};

	(void)state;
	assert_true(serve_may_read(s->node, &one));
	assert_true(serve_may_read(s->node, &other));
	/* More than is refilled while this test runs. */
	serve_charge(s->node, &one, (size_t)1 << 32);
	assert_false(serve_may_read(s->node, &one));
	assert_false(serve_may_read(s->node, &other));
	assert_true(serve_may_read(s->node, &s->b.keys[0]));
	serve_charge(s->node, &s->b.keys[0], (size_t)1 << 34);
	assert_false(serve_may_read(s->node, &s->b.keys[0]));
	assert_true(serve_may_read(s->node, &s->b.keys[1]));
	scene_free(s);
}

static bool is_stopping(struct scene *s, void *context)
{
	(void)context;
	return s->node->stopping;
}

/* Encode a block again after its header was changed. */
static void encode_again(const struct scene *s, struct made_block *b)
{
	struct writer w;

	writer_init(&w, (uint8_t *)b->raw.data, b->raw.size);
	block_header_write(&w, &b->header);
	block_digest(&b->digest, &s->genesis, &b->header);
}

static void finalised_blocks_with_invalid_views_are_refused(void **state)
{
	static const uint64_t INVALID[] = {4, 5, UINT64_MAX};
	struct scene *s = scene_new(WEIGHTS, VOTERS, 3);
	struct tale t = truth(s);
	struct made_block *first = &t.blocks[0], *second = &t.blocks[1];

	(void)state;
	first->header.view = 5;
	encode_again(s, first);
	second->header.parent = first->digest;
	/* First in one response with the parent, then after the parent's
	 * import. */
	for (size_t held = 0; held < 2; held++) {
		for (size_t i = 0; i < sizeof(INVALID) / sizeof(*INVALID);
		     i++) {
			second->header.view = INVALID[i];
			encode_again(s, second);
			certificate_of(s, &t, 1, VOTE_FINALIZE, 0x7);
			scene_tell_blocks(s, 0, t.blocks + held, 2 - held,
					  t.batches, t.certificate);
			assert_int_equal(s->node->commit.final_height, held);
		}
		certificate_of(s, &t, 0, VOTE_FINALIZE, 0x7);
		scene_tell_blocks(s, 1, first, 1, t.batches, t.certificate);
		scene_wait(s, has_first, NULL);
	}
	assert_false(s->node->stopping);
	scene_free(s);
}

static void a_finalised_block_from_the_past_stops_the_node(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct tale t = truth(s);

	(void)state;
	t.blocks[1].header.time_ms = t.blocks[0].header.time_ms - 1;
	encode_again(s, &t.blocks[1]);
	certificate_of(s, &t, 1, VOTE_FINALIZE, 0x7);
	tell_as_asked(s, &t);
	scene_wait(s, is_stopping, NULL);
	assert_int_equal(s->node->stopped_by, ERR_BAD_BLOCK);
	assert_int_equal(ledger_last_block(s->node->ledger)->height, 1);
	scene_free(s);
}

static void a_finalised_block_of_another_height_stops_the_node(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct commit_item item = {.header.height = 2};

	(void)state;
	commit_push(s->node, &item);
	assert_int_equal(s->node->stopped_by, ERR_BAD_BLOCK);
	assert_int_equal(s->node->commit.final_height, 0);
	scene_free(s);
}

static bool has_requested(struct scene *s, void *context)
{
	(void)context;
	return s->node->sync.asked_ms != 0;
}

static bool has_no_work(struct scene *s, void *context)
{
	(void)context;
	return !s->node->drive.work_told;
}

/* Validators that are restored beside newer sign logs finalise blocks that they
 * cannot apply, until the queue is full. */
static void a_missing_body_is_requested_while_the_queue_is_full(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct made_block b;

	(void)state;
	scene_block(s, &b, NULL);
	for (uint64_t i = 0; i < 3 * WIRE_SYNC_BLOCKS_MAX; i++) {
		struct commit_item item = {.header = b.header,
					   .digest = b.digest};

		item.header.height += i;
		commit_push(s->node, &item);
	}
	assert_true(commit_lacks_body(s->node));
	drive_set_work(s->node, true);
	scene_connect(s, 1);
	scene_wait(s, is_linked, NULL);
	sync_on_tip(s->node, &s->b.keys[1], 1);
	scene_wait(s, has_requested, NULL);
	scene_wait(s, has_no_work, NULL);
	scene_free(s);
}

static void a_damaged_stored_batch_stops_the_node(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct batch_ref ref = {.sequence = 1};
	const struct pooled_block body = {.refs = &ref, .ref_count = 1};
	struct commit_item item = {
		.header = {.height = 1, .view = 1, .time_ms = s->time_ms + 1}};
	struct store_batch changes;
	const struct store_batch *list = &changes;
	struct apply *a;

	(void)state;
	store_batch_init(&changes);
	blockstore_put_batch(&changes, &ref,
			     (struct bytes){(const uint8_t *)"junk", 4});
	assert_int_equal(store_write(s->node->store, &list, 1, false, NULL),
			 ERR_OK);
	store_batch_fini(&changes);
	a = apply_begin(s->node, &item, &body);
	assert_false(apply_some(a, UINT64_MAX));
	assert_int_equal(s->node->stopped_by, ERR_DATA_DAMAGED);
	apply_free(&a);
	scene_free(s);
}

/* Let peer 0 respond to the node's next request with a certificate for `height`
 * that the first `signers` validators have signed. */
static void offer_checkpoint(struct scene *s, uint64_t height, uint32_t signers)
{
	struct signature signatures[VOTERS];
	struct checkpoint_certificate c = {.checkpoint.height = height,
					   .count = signers,
					   .signatures = signatures};
	uint8_t raw[1024];
	struct writer w;

	for (uint32_t i = 0; i < signers; i++) {
		struct checkpoint_vote vote;

		checkpoint_vote_sign(&vote, s->b.hosts[i].key, i, &s->genesis,
				     &c.checkpoint);
		signatures[i] = vote.signature;
		voter_set_add(&c.voters, i);
	}
	s->node->stranded.sent_ms = 0;
	stranded_tick(s->node);
	writer_init(&w, raw, sizeof(raw));
	snapshot_question_write(&w, &s->node->stranded.request);
	write_u8(&w, SNAPSHOT_HERE);
	write_u32(&w, (uint32_t)checkpoint_certificate_size(&c));
	checkpoint_certificate_write(&w, &c);
	scene_say(s, 0, WIRE_SNAPSHOT, (struct bytes){raw, w.size});
}

static bool is_stranded_after_waiting(struct node *n)
{
	n->stranded.available_ms = n->commit.applied_ms = 0;
	stranded_tick(n);
	return sync_is_stranded(n);
}

static void a_pruned_height_counts_only_with_a_certificate(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, OBSERVER);
	struct node *n = s->node;

	(void)state;
	sync_on_tip(n, &s->b.keys[0], 1000000);
	claims_note_first(&n->sync.claims, &s->b.keys[0], 900000);
	assert_false(is_stranded_after_waiting(n));
	offer_checkpoint(s, 1000000, 2);
	assert_false(is_stranded_after_waiting(n));
	assert_int_equal(claims_highest(&n->sync.claims, 0), 0);
	offer_checkpoint(s, 50, 3);
	assert_true(is_stranded_after_waiting(n));
	sync_on_peer_up(n);
	assert_int_equal(n->sync.target, 50);
	claims_note(&n->sync.claims, &s->b.keys[1], 50);
	assert_false(is_stranded_after_waiting(n));
	scene_free(s);
}

/* After a rollback, certificates of the abandoned history are still valid. */
static void a_replayed_certificate_does_not_stop_a_quorum(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, VOTERS - 1);
	struct node *n = s->node;

	(void)state;
	sync_on_tip(n, &s->b.keys[0], 50);
	claims_note_first(&n->sync.claims, &s->b.keys[0], 40);
	offer_checkpoint(s, 50, 3);
	sync_on_peer_up(n);
	assert_int_equal(n->sync.target, 50);
	sync_on_tip(n, &s->b.keys[1], 0);
	sync_on_peer_up(n);
	assert_int_equal(n->sync.target, 0);
	assert_false(is_stranded_after_waiting(n));
	scene_free(s);
}

TEST_SUITE(test_sync)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_invalid_response_is_not_imported),
		cmocka_unit_test(
			an_invalid_response_is_not_imported_by_workers),
		cmocka_unit_test(an_outdated_response_is_dropped),
		cmocka_unit_test(a_replayed_certificate_does_not_stop_a_quorum),
		cmocka_unit_test(
			a_pruned_height_counts_only_with_a_certificate),
		cmocka_unit_test(
			a_response_keeps_its_certificate_during_verification),
		cmocka_unit_test(
			a_node_may_stop_while_workers_verify_a_response),
		cmocka_unit_test(a_persistent_liar_does_not_flood_the_log),
		cmocka_unit_test(
			batches_of_a_finalised_block_are_taken_from_any_peer),
		cmocka_unit_test(a_block_of_any_size_is_served),
		cmocka_unit_test(a_peer_pays_for_decoding_a_pack),
		cmocka_unit_test(
			a_block_waits_for_a_response_that_fits_its_batches),
		cmocka_unit_test(
			a_connected_validator_gets_a_recent_block_without_batches),
		cmocka_unit_test(
			an_invalid_transaction_stops_the_node_at_every_start),
		cmocka_unit_test(
			unknown_peers_cannot_use_up_the_validators_quota),
		cmocka_unit_test(
			a_finalised_block_from_the_past_stops_the_node),
		cmocka_unit_test(
			a_finalised_block_of_another_height_stops_the_node),
		cmocka_unit_test(
			a_missing_body_is_requested_while_the_queue_is_full),
		cmocka_unit_test(a_damaged_stored_batch_stops_the_node),
		cmocka_unit_test(
			finalised_blocks_with_invalid_views_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
