/* Tests of a node whose state has named the next validator set: what it
 * proposes and votes for, and how it handles messages of other consensus
 * epochs. */
#include "base/arena.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "governance/internal.h"
#include "ledger/batch_fault.h"
#include "node/api/backend.h"
#include "node/driver/drive.h"
#include "node/driver/evidence.h"
#include "node/driver/payload.h"
#include "node/epoch/upgrade.h"
#include "node/mempool/seal.h"
#include "proto/codec_tx.h"
#include "tests/unit/support/batch_seal.h"
#include "tests/unit/support/node_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS 4u
#define ME     3u
#define NEW    4u /* replaces validator 0 from the next epoch on */

static const uint64_t WEIGHTS[] = {1, 1, 1, 1};
static const uint64_t ALONE[] = {1};

static struct governance *state_of(const struct scene *s)
{
	return (struct governance *)(uintptr_t)ledger_governance(
		s->node->ledger);
}

/* Name the next set, as if a proposal had passed. */
static void name_next(const struct scene *s, struct hash *set_change)
{
	struct validator_set *next =
		&validators_add(&state_of(s)->validators)->set;

	next->protocol = PROTOCOL_VALIDATOR_CHANGES;
	for (uint32_t i = 1; i <= VOTERS; i++) {
		next->list[next->count].key = s->b.keys[i];
		next->list[next->count++].weight = 10 * i;
	}
	validator_set_hash(set_change, &s->genesis, next);
}

static void write_again(struct scene *s, struct made_block *b)
{
	uint8_t *raw = arena_alloc(&s->arena, BLOCK_HEADER_BYTES);
	struct writer w;

	writer_init(&w, raw, BLOCK_HEADER_BYTES);
	block_header_write(&w, &b->header);
	assert_false(w.bad);
	b->raw = (struct bytes){raw, w.size};
	block_digest(&b->digest, &s->genesis, &b->header);
}

/* An empty first block that names the next set. */
static void name_in(struct scene *s, struct made_block *b,
		    const struct hash *named)
{
	scene_block(s, b, NULL);
	b->header.set_change = *named;
	memset(&b->header.payload, 0, sizeof(b->header.payload));
	b->payload = (struct bytes){NULL, 0};
	write_again(s, b);
}

/* A block that extends such a block. */
static void repeat(struct scene *s, struct made_block *b,
		   const struct made_block *parent)
{
	*b = *parent;
	b->header.height++;
	b->header.view++;
	b->header.parent_view++;
	b->header.time_ms++;
	b->header.parent = parent->digest;
	write_again(s, b);
}

static void a_header_names_the_set_that_the_state_names(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct block_header h = {.view = 1, .height = 1};

	(void)state;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_GOOD);
	h.set_change.b[0] = 1;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_BAD);
	governance_set_protocol(state_of(s), PROTOCOL_VALIDATOR_CHANGES);
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_WAITS);
	name_next(s, &h.set_change);
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_GOOD);
	/* The set's epoch has begun, but no block of it is applied, so the set
	 * names itself. */
	h.epoch++;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_WAITS);
	h.epoch--;
	h.set_change.b[0]++;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_BAD);
	scene_free(s);
}

/* After the set's deadline, only descendants of a block that named it may
 * repeat it. Any other block waits for the state at that point. */
static void a_header_does_not_name_a_set_after_its_deadline(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct block_header h = {.view = 2, .height = 2};
	struct made_block seal;
	struct hash named;
	uint64_t until;

	(void)state;
	scene_recall(s);
	governance_set_protocol(state_of(s), PROTOCOL_VALIDATOR_CHANGES);
	name_next(s, &named);
	state_of(s)->validators.terms[1]->made_ms = s->time_ms;
	until = governance_next_until_ms(state_of(s));
	name_in(s, &seal, &named);
	scene_propose(s, seal.header.proposer, &seal, seal.header.proposer,
		      NULL);
	assert_non_null(consensus_block(s->node->consensus, &seal.digest));

	h.set_change = named;
	h.time_ms = until - 1;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_GOOD);
	h.time_ms = until;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_WAITS);
	h.parent = seal.digest;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_GOOD);
	h.set_change.b[0]++;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_WAITS);
	h.time_ms = until - 1;
	assert_int_equal(epoch_judge(s->node, &h), EPOCH_BAD);
	scene_free(s);
}

/* Such a set blocks all later decisions. */
static void an_unreachable_next_set_is_reported(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct hash named;

	(void)state;
	governance_set_protocol(state_of(s), PROTOCOL_VALIDATOR_CHANGES);
	assert_false(epoch_is_stuck(s->node));
	name_next(s, &named);
	assert_true(epoch_is_stuck(s->node));
	state_of(s)->validators.terms[1]->made_ms = clock_wall_ms();
	assert_false(epoch_is_stuck(s->node));
	scene_free(s);
}

/* Too few validators could continue the network. */
static void a_version_that_too_few_support_is_not_named(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	struct validator_set *next;
	struct hash named;

	(void)state;
	governance_set_protocol(state_of(s), PROTOCOL_VALIDATOR_CHANGES);
	next = &validators_add(&state_of(s)->validators)->set;
	next->protocol = PROTOCOL_VALIDATOR_CHANGES;
	next->list[next->count].key = s->b.keys[0];
	next->list[next->count++].weight = 1;
	assert_true(epoch_may_name(s->node, 1, &named));
	assert_false(epoch_may_name(
		s->node, governance_next_until_ms(state_of(s)), &named));
	assert_true(NODE_BACKEND.are_up(s->node, next));
	next->protocol++;
	assert_false(epoch_may_name(s->node, 1, &named));
	assert_false(NODE_BACKEND.are_up(s->node, next));
	scene_free(s);
}

/* SPEC ledger 11.3. */
static void a_block_lists_nothing_of_a_later_version(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct governance *g = state_of(s);
	struct made_block made;
	struct pooled_block *b;
	struct pooled_batch *batch;

	(void)state;
	scene_recall(s);
	scene_block(s, &made, NULL);
	scene_say(s, 0, WIRE_BATCH, made.batches[0]);
	scene_propose(s, made.header.proposer, &made, made.header.proposer,
		      NULL);
	b = blockpool_find(s->node->blocks, &made.digest);
	batch = batchpool_find(s->node->batches, &made.refs[0].digest);
	assert_non_null(b);
	assert_non_null(batch);
	assert_false(payload_is_invalid(s->node, b));
	batch->since = PROTOCOL_VALIDATOR_CHANGES;
	assert_true(payload_is_invalid(s->node, b));
	b->header.height++; /* Its parent may still activate that version. */
	assert_false(payload_is_invalid(s->node, b));
	b->header.height--;
	governance_set_protocol(g, PROTOCOL_VALIDATOR_CHANGES);
	assert_false(payload_is_invalid(s->node, b));
	scene_free(s);
}

/* The evidence that a release without LEAVE creates for a batch that contains
 * one. */
static struct bytes old_evidence(struct scene *s)
{
	const struct payload leave = {.kind = PAYLOAD_LEAVE};
	const struct codec_tx_request request = {.key = s->b.hosts[0].key,
						 .genesis = &s->genesis,
						 .payload = &leave,
						 .valid_until_ms = 1000};
	uint8_t *room = arena_alloc(&s->arena, LIMIT_BATCH_BYTES);
	uint8_t *fault = arena_alloc(&s->arena, BATCH_FAULT_BYTES_MAX);
	struct batch_builder b;
	struct tx tx = {0};
	struct evidence e;
	struct batch batch;
	struct bytes body;
	struct hash digest;
	struct writer w;

	assert_int_equal(
		codec_tx_sign(&tx.raw, &tx.id, &s->arena, &request, NULL),
		ERR_OK);
	assert_int_equal(tx_split(&body, &tx.signature, tx.raw, NULL), ERR_OK);
	batch_begin(&b, room, LIMIT_BATCH_BYTES, &s->genesis, 0, 1);
	assert_true(batch_add(&b, &tx));
	body = batch_seal(&b, &digest, s->b.hosts[0].key);
	assert_int_equal(batch_parse(&batch, &s->arena, body, NULL), ERR_OK);
	assert_int_equal(batch_fault_make(&e, fault, &s->arena, &s->genesis,
					  &batch, 0, 0),
			 ERR_OK);
	room = arena_alloc(&s->arena, 2 * BATCH_FAULT_BYTES_MAX);
	writer_init(&w, room, 2 * BATCH_FAULT_BYTES_MAX);
	evidence_write(&w, &e);
	return (struct bytes){room, w.size};
}

/* Neither the batch's signer nor the peer that forwards the evidence is at
 * fault. */
static void evidence_from_older_releases_blames_nobody(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);

	(void)state;
	assert_true(upgrade_may_accuse(s->node));
	assert_int_equal(evidence_take(s->node, old_evidence(s)), ERR_OK);
	assert_int_equal(evidence_kept(s->node, 0, 0, EVIDENCE_INVALID_BATCH),
			 0);
	scene_free(s);
}

/* Signed by the validator with that index in the genesis. */
static struct bytes bad_batch(struct scene *s, uint32_t origin)
{
	uint8_t *room = arena_alloc(&s->arena, LIMIT_BATCH_BYTES);
	struct batch_builder b;
	struct tx tx = {0};
	struct bytes body;
	struct hash digest;

	tx.raw = scene_tx(s, &tx.id);
	((uint8_t *)(uintptr_t)tx.raw.data)[tx.raw.size - 1] ^= 1;
	assert_int_equal(tx_split(&body, &tx.signature, tx.raw, NULL), ERR_OK);
	batch_begin(&b, room, LIMIT_BATCH_BYTES, &s->genesis, origin, 1);
	assert_true(batch_add(&b, &tx));
	return batch_seal(&b, &digest, s->b.hosts[origin].key);
}

/* Deliver the evidence as if from another node. */
static enum err tell_fault(struct scene *s, struct bytes raw, uint32_t epoch,
			   uint32_t signer)
{
	uint8_t *fault = arena_alloc(&s->arena, BATCH_FAULT_BYTES_MAX);
	uint8_t *room = arena_alloc(&s->arena, 2 * BATCH_FAULT_BYTES_MAX);
	struct evidence e;
	struct batch batch;
	struct writer w;

	assert_int_equal(batch_parse(&batch, &s->arena, raw, NULL), ERR_OK);
	assert_int_equal(batch_fault_make(&e, fault, &s->arena, &s->genesis,
					  &batch, 0, epoch),
			 ERR_OK);
	e.signer = signer;
	writer_init(&w, room, 2 * BATCH_FAULT_BYTES_MAX);
	evidence_write(&w, &e);
	return evidence_take(s->node, (struct bytes){room, w.size});
}

static bool is_accused(struct scene *s, void *context)
{
	const uint32_t *who = context;

	return evidence_kept(s->node, who[0], who[1], EVIDENCE_INVALID_BATCH) ==
	       1;
}

/* Validator indexes change between epochs; origin numbers in batches do not. */
static void an_invalid_batch_is_attributed_to_its_origin(void **state)
{
	const uint32_t who[][2] = {{1, 0}, {0, 0}};
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct hash named;

	(void)state;
	name_next(s, &named);
	assert_true(epoch_enter_next(s->node));
	batchpool_set_origins(s->node->batches, s->node->epoch.origins,
			      s->node->epoch.origin_count);
	for (size_t i = 1; i <= NEW; i++)
		claims_note(&s->node->sync.claims, &s->b.keys[i], 0);
	scene_say(s, 1, WIRE_BATCH, bad_batch(s, 1));
	scene_wait(s, is_accused, (void *)(uintptr_t)who[0]);
	assert_int_equal(tell_fault(s, bad_batch(s, 2), 1, 2),
			 ERR_BAD_EVIDENCE);
	assert_int_equal(tell_fault(s, bad_batch(s, 2), 1, 1), ERR_OK);
	assert_int_equal(evidence_kept(s->node, 1, 1, EVIDENCE_INVALID_BATCH),
			 1);
	/* This validator has left since. */
	assert_int_equal(tell_fault(s, bad_batch(s, 0), 0, 0), ERR_OK);
	assert_true(is_accused(s, (void *)(uintptr_t)who[1]));
	scene_free(s);
}

static void past_and_next_epochs_have_separate_tables(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct electorate room;
	struct public_key key;
	struct hash named;

	(void)state;
	assert_ptr_equal(epoch_voters(s->node, 0, &room), &s->node->voters);
	assert_null(epoch_voters(s->node, 1, &room));
	assert_int_equal(epoch_me(s->node, 1), CONSENSUS_OBSERVER);
	name_next(s, &named);
	assert_ptr_equal(epoch_voters(s->node, 1, &room), &room);
	assert_int_equal(room.epoch, 1);
	assert_int_equal(room.total, 10 + 20 + 30 + 40);
	assert_int_equal(epoch_me(s->node, 0), ME);
	assert_int_equal(epoch_me(s->node, 1), ME - 1);
	assert_true(epoch_key(s->node, 1, 3, &key));
	assert_true(public_key_equal(&key, &s->b.keys[NEW]));
	assert_false(epoch_key(s->node, 1, 4, &key));
	assert_false(epoch_key(s->node, 2, 0, &key));
	scene_free(s);
}

/* A vote by validator `from` in that epoch. */
static void vote_in(struct scene *s, size_t from, uint32_t epoch)
{
	const struct statement what = {
		.kind = VOTE_NULLIFY, .epoch = epoch, .view = 1};

	scene_vote(s, from, (uint32_t)(from - epoch), from, &what);
}

static void early_messages_are_buffered(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const struct next_epoch_buffer *early = &s->node->epoch.early;
	struct hash named;

	(void)state;
	vote_in(s, 1, 1);
	vote_in(s, NEW, 1);
	assert_int_equal(early->count, 0); /* There is no such epoch. */
	name_next(s, &named);
	vote_in(s, 1, 1);
	vote_in(s, NEW, 1);
	assert_int_equal(early->count, 2);
	assert_true(public_key_equal(&early->last->peer, &s->b.keys[NEW]));
	assert_int_equal(early->last->kind, WIRE_VOTE);
	assert_int_equal(early->last->size, VOTE_BYTES);
	vote_in(s, 1, 0);   /* The vote is for the current epoch. */
	vote_in(s, 0, 1);   /* This validator has left by then. */
	vote_in(s, NEW, 0); /* This validator is not in the set yet. */
	assert_int_equal(early->count, 2);
	for (size_t i = 0; i <= NEW; i++)
		assert_null(strstr(scene_blame(s, i), "vote"));
	epoch_look(s->node);
	assert_int_equal(early->count, 2);
	/* The set has lapsed. */
	state_of(s)->validators.terms[1]->made_height++;
	epoch_look(s->node);
	assert_int_equal(early->count, 0);
	scene_free(s);
}

/* --- Late messages --- */

/* The last message of one kind that validator 0 received. */
struct heard {
	uint32_t count[256];
	uint32_t first[256]; /* its first four bytes */
};

static void hear(struct host *h, const struct public_key *peer, uint8_t kind,
		 struct bytes body)
{
	struct heard *heard = h->hook_context;
	struct reader r;

	(void)peer;
	reader_init(&r, body.data, body.size);
	heard->count[kind]++;
	heard->first[kind] = read_u32(&r);
}

static bool is_positive(struct scene *s, void *context)
{
	const uint32_t *count = context;

	(void)s;
	return *count > 0;
}

static bool is_linked(struct scene *s, void *context)
{
	return net_peer_is_up(s->node->net, context);
}

/* The node is in epoch 1 and is connected to validator 0, which is still in
 * epoch 0. */
static struct scene *turned(struct heard *heard)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct hash named;

	memset(heard, 0, sizeof(*heard));
	s->b.hosts[0].hook = hear;
	s->b.hosts[0].hook_context = heard;
	scene_connect(s, 0);
	scene_wait(s, is_linked, &s->b.keys[0]);
	name_next(s, &named);
	assert_true(epoch_enter_next(s->node));
	assert_int_equal(s->node->me, ME - 1);
	s->node->transition.end = mem_copy("end.", 4);
	s->node->transition.end_size = 4;
	bench_sleep(&s->b, 20);
	memset(heard, 0, sizeof(*heard));
	return s;
}

static void a_peer_in_an_ended_epoch_receives_its_seal(void **state)
{
	const uint8_t none[HASH_BYTES] = {0};
	struct heard heard;
	struct scene *s = turned(&heard);
	struct bytes late = scene_certificate(s, VOTE_NULLIFY, 1,
					      (const struct hash *)none, 0x7);

	(void)state;
	scene_say(s, 0, WIRE_CERTIFICATE, late);
	bench_sleep(&s->b, 20);
	assert_int_equal(heard.count[WIRE_CERTIFICATE], 0);
	vote_in(s, 0, 0);
	vote_in(s, 0, 0);
	scene_wait(s, is_positive, &heard.count[WIRE_CERTIFICATE]);
	bench_sleep(&s->b, 50);
	assert_int_equal(heard.count[WIRE_CERTIFICATE], 1);
	assert_int_equal(heard.first[WIRE_CERTIFICATE], 0x656e642e);
	scene_free(s);
}

/* A recovery request by that validator in that epoch, from a process that
 * started later. */
static void call(struct scene *s, size_t from, uint32_t voter, uint32_t epoch)
{
	uint8_t body[64];
	struct writer w;

	writer_init(&w, body, sizeof(body));
	write_u32(&w, voter);
	for (unsigned i = 0; i < INSTANCE_BYTES; i++)
		write_u8(&w, 0xff);
	write_u32(&w, epoch);
	write_u64(&w, 0);
	scene_say(s, from, WIRE_RECALL, (struct bytes){body, w.size});
}

/* An index alone is ambiguous, because each epoch has its own indexes. */
static void a_key_is_found_by_its_index_in_any_epoch(void **state)
{
	struct heard heard;
	struct scene *s = turned(&heard);

	(void)state;
	call(s, 2, ME - 1, 0);
	bench_sleep(&s->b, 20);
	assert_int_equal(heard.count[WIRE_ALIVE], 0);
	assert_true(s->node->recall.calls[1][0].heard_ms > 0);
	call(s, 0, ME, 0);
	scene_wait(s, is_positive, &heard.count[WIRE_ALIVE]);
	bench_sleep(&s->b, 50);
	assert_int_equal(heard.count[WIRE_ALIVE], 1);
	assert_int_equal(heard.first[WIRE_ALIVE], ME);
	scene_free(s);
}

/* A new validator requests its signing history as soon as it enters the
 * epoch. */
static void a_new_validators_request_waits_for_its_epoch(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct hash named;

	(void)state;
	name_next(s, &named);
	call(s, NEW, NEW - 1, 1);
	assert_int_equal(s->node->epoch.early.count, 1);
	call(s, 1, 0, 1);
	assert_int_equal(s->node->epoch.early.count, 2);
	scene_free(s);
}

static bool waits_for(const struct scene *s, uint32_t voter)
{
	struct consensus_status c;

	consensus_status(s->node->consensus, &c);
	return voter_set_has(&c.untold, voter);
}

static void a_recovery_response_counts_in_its_epoch(void **state)
{
	static const uint8_t one[] = {0, 0, 0, 1};
	struct heard heard;
	struct scene *s = turned(&heard);

	(void)state;
	assert_true(waits_for(s, 0));
	scene_say(s, 1, WIRE_RECORDS, (struct bytes){one, 0});
	assert_true(waits_for(s, 0));
	scene_say(s, 1, WIRE_RECORDS, (struct bytes){one, sizeof(one)});
	assert_false(waits_for(s, 0));
	scene_free(s);
}

/* Leaving the set does not make the votes signed before the epoch change
 * durable. */
static void a_leaving_validator_sends_only_durable_votes(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, 0);
	const struct drive_state *drive = &s->node->drive;
	struct consensus_event ev = {.kind = CONSENSUS_CERTIFICATE, .from = 1};
	struct made_block b;
	struct hash named;
	struct bytes raw;
	struct reader r;

	(void)state;
	scene_recall(s);
	scene_block(s, &b, NULL);
	for (size_t i = 0; i < MADE_BATCHES; i++)
		scene_say(s, 0, WIRE_BATCH, b.batches[i]);
	scene_wait(s, scene_batches_are_held, &b);
	scene_propose(s, b.header.proposer, &b, b.header.proposer, NULL);
	drive_answer_asks(s->node);
	assert_non_null(drive->held);
	name_next(s, &named);
	assert_true(epoch_enter_next(s->node));
	assert_false(node_is_validator(s->node));
	raw = scene_certificate(s, VOTE_NOTARIZE, b.header.view, &b.digest,
				0xe);
	reader_init(&r, raw.data, raw.size);
	certificate_read(&r, &ev.certificate);
	drive_event(s->node, &ev);
	assert_non_null(drive->held);
	scene_free(s);
}

/* The log must not be reported as missing, or the operator would search for it
 * in vain. */
static void a_corrupt_sign_log_is_reported_when_it_is_needed(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, NEW);
	const char *path = node_path(s->node, "keys/sign.log");
	FILE *file = fopen(path, "w");
	struct hash named;

	(void)state;
	assert_non_null(file);
	assert_true(fputs("no log", file) >= 0);
	assert_int_equal(fclose(file), 0);
	scene_restart(s);
	assert_null(s->node->note);
	name_next(s, &named);
	assert_true(epoch_enter_next(s->node));
	assert_false(node_is_validator(s->node));
	assert_non_null(strstr(s->node->note, "corrupt"));
	scene_free(s);
}

static void blocks_show_which_validators_are_active(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct governance *g = state_of(s);

	(void)state;
	assert_false(epoch_wants_blocks(s->node));
	g->validators.wait = WAIT_SEEN;
	assert_false(epoch_wants_blocks(s->node));
	for (size_t i = 0; i < 2; i++) {
		scene_connect(s, i);
		scene_wait(s, is_linked, &s->b.keys[i]);
	}
	assert_true(epoch_wants_blocks(s->node));
	g->validators.wait = WAIT_JOINING;
	assert_false(epoch_wants_blocks(s->node));

	/* An offender is to be removed once the others are active. */
	g->offences.list = mem_alloc(sizeof(*g->offences.list));
	g->offences.count = 1;
	for (uint32_t i = 0; i < 3; i++) {
		assert_true(governance_find_account(
			g, &g->offences.list->account, &s->b.keys[i]));
		g->offences.list->out = 0;
		assert_int_equal(epoch_wants_blocks(s->node), i == 2);
		g->offences.list->out = 1;
		assert_false(epoch_wants_blocks(s->node));
	}
	scene_free(s);
}

/* The plan differs from the set that begins, because more was decided in the
 * meantime. */
static void a_decision_during_an_epoch_change_causes_a_block(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct hash named;

	(void)state;
	name_next(s, &named);
	assert_false(epoch_wants_blocks(s->node));
	assert_true(epoch_enter_next(s->node));
	assert_true(epoch_wants_blocks(s->node));
	scene_free(s);
}

/* --- Epoch changes --- */

static void make_one_final(struct scene *s)
{
	struct hash id;
	struct bytes raw = scene_tx(s, &id);

	txpool_submit(s->node->txpool, raw, false, 0, NULL);
	scene_wait(s, scene_tx_is_final, &id);
}

static bool has_begun(struct scene *s, void *context)
{
	return s->node->voters.epoch == *(uint32_t *)context;
}

/* Deliver a block sync response: the first block, the headers up to the last
 * one, and its finalization. */
static void tell_end(struct scene *s, const struct made_block *blocks,
		     size_t count)
{
	struct wire_sync_block first = {.header = blocks[0].raw};
	struct bytes *headers =
		arena_alloc(&s->arena, (count + 1) * sizeof(*headers));
	const struct made_block *last = &blocks[count - 1];
	const struct wire_sync_blocks m = {
		.blocks = &first,
		.count = 1,
		.headers = headers,
		.header_count = count - 1,
		.certificate =
			scene_certificate(s, VOTE_FINALIZE, last->header.view,
					  &last->digest, 0x7),
		.height = 1,
	};

	for (size_t i = 1; i < count; i++)
		headers[i - 1] = blocks[i].raw;
	scene_say(s, 0, WIRE_SYNC_BLOCKS,
		  wire_encode_sync_blocks(&s->arena, &m));
}

static bool is_syncing(struct scene *s, void *context)
{
	struct consensus_status c;

	(void)context;
	consensus_status(s->node->consensus, &c);
	return c.syncing;
}

/* The node votes only once it knows the height of its peers. */
static void a_lagging_node_votes_in_no_epoch(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const struct wire_tip far = {.height = 100};
	const uint32_t next = 1;
	struct made_block seal;
	struct hash named;

	(void)state;
	governance_set_protocol(state_of(s), PROTOCOL_VALIDATOR_CHANGES);
	name_next(s, &named);
	for (size_t i = 0; i < ME; i++)
		scene_say(s, i, WIRE_TIP, wire_encode_tip(&s->arena, &far));
	scene_wait(s, is_syncing, NULL);
	name_in(s, &seal, &named);
	tell_end(s, &seal, 1);
	scene_wait(s, has_begun, (void *)(uintptr_t)&next);
	assert_true(is_syncing(s, NULL));
	scene_free(s);
}

/* Whether the seal of the previous epoch is valid. */
static bool is_sealed(struct scene *s, void *context)
{
	const uint32_t epoch = *(uint32_t *)context - 1;
	struct electorate room;
	struct loaded_seal *l;

	if (blockstore_load_seal(s->node->store, &l, epoch) != ERR_OK)
		return false;
	assert_int_equal(epoch_seal_verify(&l->seal,
					   epoch_voters(s->node, epoch, &room),
					   &s->genesis, drive_verify, NULL),
			 ERR_OK);
	free(l);
	return true;
}

static bool has_diverged(struct scene *s, void *context)
{
	(void)context;
	return node_stopped_by(s->node) == ERR_ROOT_DIVERGED;
}

/* If a quorum names a different set than the state does, the state is wrong. */
static void a_state_that_names_another_set_stops_the_node(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct made_block seal;
	struct hash named;

	(void)state;
	governance_set_protocol(state_of(s), PROTOCOL_VALIDATOR_CHANGES);
	name_next(s, &named);
	name_in(s, &seal, &named);
	seal.header.epoch++;
	write_again(s, &seal);
	tell_end(s, &seal, 1);
	/* The header names the wrong epoch. */
	assert_int_equal(s->node->commit.final_height, 0);
	named.b[0]++;
	name_in(s, &seal, &named);
	tell_end(s, &seal, 1);
	scene_wait(s, has_diverged, NULL);
	assert_int_equal(s->node->voters.epoch, 0);
	scene_free(s);
}

/* More blocks than can be kept would require a third of the validators to be
 * honest but absent. */
static void the_number_of_blocks_after_an_epochs_end_is_limited(void **state)
{
	const size_t most = EPOCH_SEAL_HEADERS_MAX;
	struct made_block *blocks = mem_alloc((most + 1) * sizeof(*blocks));
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const uint32_t next = 1;
	struct hash named;

	(void)state;
	governance_set_protocol(state_of(s), PROTOCOL_VALIDATOR_CHANGES);
	name_next(s, &named);
	name_in(s, &blocks[0], &named);
	for (size_t i = 1; i <= most; i++)
		repeat(s, &blocks[i], &blocks[i - 1]);
	tell_end(s, blocks, most + 1);
	assert_int_equal(s->node->commit.final_height, 0);
	tell_end(s, blocks, most);
	assert_int_equal(s->node->commit.final_height, 1);
	scene_wait(s, is_sealed, (void *)(uintptr_t)&next);
	free(blocks);
	scene_free(s);
}

static void a_network_continues_after_an_epoch_change(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);

	(void)state;
	for (uint32_t epoch = 1; epoch <= 3; epoch++) {
		scene_set_weight(s, 10 * epoch);
		make_one_final(s);
		scene_wait(s, has_begun, &epoch);
		assert_int_equal(s->node->voters.total, 10 * epoch);
		scene_wait(s, is_sealed, &epoch);
		if (epoch == 2)
			scene_restart(s);
		assert_int_equal(s->node->voters.epoch, epoch);
	}
	scene_free(s);
}

TEST_SUITE(test_epoch)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_header_names_the_set_that_the_state_names),
		cmocka_unit_test(
			a_header_does_not_name_a_set_after_its_deadline),
		cmocka_unit_test(an_unreachable_next_set_is_reported),
		cmocka_unit_test(a_version_that_too_few_support_is_not_named),
		cmocka_unit_test(a_block_lists_nothing_of_a_later_version),
		cmocka_unit_test(evidence_from_older_releases_blames_nobody),
		cmocka_unit_test(an_invalid_batch_is_attributed_to_its_origin),
		cmocka_unit_test(past_and_next_epochs_have_separate_tables),
		cmocka_unit_test(early_messages_are_buffered),
		cmocka_unit_test(a_peer_in_an_ended_epoch_receives_its_seal),
		cmocka_unit_test(a_key_is_found_by_its_index_in_any_epoch),
		cmocka_unit_test(a_new_validators_request_waits_for_its_epoch),
		cmocka_unit_test(a_recovery_response_counts_in_its_epoch),
		cmocka_unit_test(a_leaving_validator_sends_only_durable_votes),
		cmocka_unit_test(
			a_corrupt_sign_log_is_reported_when_it_is_needed),
		cmocka_unit_test(
			a_decision_during_an_epoch_change_causes_a_block),
		cmocka_unit_test(blocks_show_which_validators_are_active),
		cmocka_unit_test(a_network_continues_after_an_epoch_change),
		cmocka_unit_test(a_lagging_node_votes_in_no_epoch),
		cmocka_unit_test(a_state_that_names_another_set_stops_the_node),
		cmocka_unit_test(
			the_number_of_blocks_after_an_epochs_end_is_limited),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
