/* Tests of a proposed block's payload: fetching its missing parts, and when the
 * vote for it is sent. */
#include "tests/unit/support/node_fixture.h"

#include "base/protocol.h"
#include "net/codec.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/driver/payload.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS 4u
#define ME     3u

static const uint64_t WEIGHTS[VOTERS] = {1, 1, 1, 1};

static void note_question(struct host *h, const struct public_key *peer,
			  uint8_t kind, struct bytes body)
{
	(void)peer;
	(void)body;
	if (kind == WIRE_BATCH_REQUEST)
		*(bool *)h->hook_context = true;
}

static bool are_linked(struct scene *s, void *context)
{
	(void)context;
	for (size_t i = 0; i < s->me; i++) {
		if (!net_peer_is_up(s->node->net, &s->b.keys[i]))
			return false;
	}
	return true;
}

static bool all_were_asked(struct scene *s, void *context)
{
	const bool *asked = context;

	(void)s;
	return asked[0] && asked[1] && asked[2];
}

/* No peer responds. The validator that listed a batch may be withholding it. */
static void a_missing_batch_is_requested_from_every_peer(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	bool asked[ME] = {false};
	struct made_block b;

	(void)state;
	for (size_t i = 0; i < ME; i++) {
		scene_connect(s, i);
		s->b.hosts[i].hook = note_question;
		s->b.hosts[i].hook_context = &asked[i];
	}
	scene_wait(s, are_linked, NULL);
	scene_block(s, &b, NULL);
	scene_propose(s, b.header.proposer, &b, b.header.proposer, NULL);
	scene_wait(s, all_were_asked, asked);
	scene_free(s);
}

#define MANY_VOTERS 7u

struct block_requests {
	struct scene *scene;
	uint32_t count;
	uint32_t peers[MANY_VOTERS]; /* a bit set for each block */
};

static void note_block_request(struct host *h, const struct public_key *peer,
			       uint8_t kind, struct bytes body)
{
	struct block_requests *r = h->hook_context;
	struct wire_block_request m;

	(void)peer;
	if (kind != WIRE_BLOCK_REQUEST)
		return;
	assert_int_equal(
		wire_decode_block_request(&m, &r->scene->arena, body, NULL),
		ERR_OK);
	r->peers[m.digest.b[0]] |= 1u << (h - r->scene->b.hosts);
	r->count++;
}

static bool all_requests_arrived(struct scene *s, void *context)
{
	const struct block_requests *r = context;

	(void)s;
	return r->count == MANY_VOTERS * MANY_VOTERS;
}

/* There are as many blocks as validators, so a counter that the blocks shared
 * would select the same peer for a block in every round. */
static void each_missing_block_is_requested_from_every_peer(void **state)
{
	static const uint64_t EQUAL[MANY_VOTERS] = {1, 1, 1, 1, 1, 1, 1};
	struct scene *s = scene_new(EQUAL, MANY_VOTERS, MANY_VOTERS - 1);
	struct block_requests r = {.scene = s};

	(void)state;
	for (size_t i = 0; i < s->me; i++) {
		scene_connect(s, i);
		s->b.hosts[i].hook = note_block_request;
		s->b.hosts[i].hook_context = &r;
	}
	scene_wait(s, are_linked, NULL);
	for (uint32_t i = 0; i < MANY_VOTERS * MANY_VOTERS; i++) {
		const struct hash digest = {{(uint8_t)(i % MANY_VOTERS), 1}};

		payload_request_block(s->node, &digest, 0);
	}
	scene_wait(s, all_requests_arrived, &r);
	for (size_t i = 0; i < MANY_VOTERS; i++)
		assert_int_equal(r.peers[i], (1u << s->me) - 1);
	scene_free(s);
}

static bool has_left(struct scene *s, void *context)
{
	(void)context;
	return !s->node->drive.held;
}

/* Deliver the leader's block and all batches that it lists. */
static struct made_block propose_held(struct scene *s)
{
	struct made_block b;

	scene_recall(s);
	scene_block(s, &b, NULL);
	for (size_t i = 0; i < MADE_BATCHES; i++)
		scene_say(s, 0, WIRE_BATCH, b.batches[i]);
	scene_wait(s, scene_batches_are_held, &b);
	scene_wait(s, has_left, NULL);
	scene_propose(s, b.header.proposer, &b, b.header.proposer, NULL);
	drive_answer_asks(s->node);
	return b;
}

/* The node learns of completed writes only when the event loop runs. */
static void a_vote_waits_until_it_is_durable(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const uint64_t before = s->node->drive.durable_position;
	struct made_block b = propose_held(s);

	(void)state;
	assert_non_null(s->node->drive.held);
	scene_wait(s, has_left, NULL);
	assert_true(s->node->drive.durable_position > before);
	/* The payload is durable too, because other nodes may have to fetch it
	 * from this one. */
	scene_restart(s);
	assert_non_null(blockpool_find(s->node->blocks, &b.digest));
	scene_free(s);
}

/* SPEC governance 11.1. */
static void a_block_of_a_newer_version_gets_no_vote(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	(void)state;
	scene_set_protocol(s, PROTOCOL_VERSION + 1);
	propose_held(s);
	assert_null(s->node->drive.held);
	scene_free(s);
}

static bool is_applied(struct scene *s, void *context)
{
	(void)context;
	return s->node->commit.durable_height == 1;
}

/* The node's own vote is one of the three that finalise the block. The node
 * must not act on that vote before it is durable. */
static void finality_waits_until_the_own_vote_is_durable(void **state)
{
	static const enum vote_kind KINDS[] = {VOTE_NOTARIZE, VOTE_FINALIZE};
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct made_block b = propose_held(s);

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		const struct statement what = {.kind = KINDS[i],
					       .view = b.header.view,
					       .digest = b.digest};

		for (uint32_t v = 0; v < 2; v++)
			scene_vote(s, v, v, v, &what);
	}
	assert_int_equal(s->node->commit.final_height, 1);
	commit_run(s->node);
	assert_null(s->node->commit.apply);
	assert_int_equal(ledger_last_block(s->node->ledger)->height, 0);
	scene_wait(s, is_applied, NULL);
	scene_free(s);
}

/* Consensus would otherwise make empty blocks until the disk has caught up. */
static void a_block_that_waits_for_the_disk_is_no_work(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const struct made_block b = propose_held(s);
	struct commit_item item = {.header = b.header,
				   .digest = b.digest,
				   .release_after = UINT64_MAX};

	(void)state;
	assert_true(s->node->drive.work_told);
	commit_push(s->node, &item);
	ev_invoke(s->node->loop, &s->node->commit.more, EV_TIMER);
	assert_false(s->node->drive.work_told);
	assert_int_equal(ledger_last_block(s->node->ledger)->height, 0);
	scene_free(s);
}

/* This happens if the database was lost but the sign log was kept. */
static void an_own_block_without_its_payload_is_tolerated(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct made_block b;

	(void)state;
	scene_block(s, &b, NULL);
	payload_keep_own(s->node, &b.header);
	assert_null(blockpool_find(s->node->blocks, &b.digest));
	assert_false(lasting_is_over(&s->node->payload.full_blockpool));
	scene_free(s);
}

TEST_SUITE(test_payload)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_missing_batch_is_requested_from_every_peer),
		cmocka_unit_test(
			each_missing_block_is_requested_from_every_peer),
		cmocka_unit_test(a_vote_waits_until_it_is_durable),
		cmocka_unit_test(a_block_of_a_newer_version_gets_no_vote),
		cmocka_unit_test(finality_waits_until_the_own_vote_is_durable),
		cmocka_unit_test(a_block_that_waits_for_the_disk_is_no_work),
		cmocka_unit_test(an_own_block_without_its_payload_is_tolerated),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
