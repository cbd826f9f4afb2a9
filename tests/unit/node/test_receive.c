/* Tests of messages that a dishonest validator forges in the name of other
 * validators or about them. The signatures are invalid, so the messages have no
 * effect. Each test ends with the honest version of the message, which does. */
#include "tests/unit/support/node_fixture.h"
#include "tests/unit/support/vouch_fixture.h"

#include "base/protocol.h"
#include "node/driver/evidence.h"
#include "node/driver/evidence_submit.h"
#include "node/epoch/upgrade.h"
#include "node/monitor/monitor.h"
#include "tests/unit/support/batch_seal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS 4u
#define LIAR   0u
#define ME     3u

static const uint64_t WEIGHTS[VOTERS] = {1, 1, 1, 1};

static uint64_t view_of(const struct scene *s)
{
	struct consensus_status status;

	consensus_status(s->node->consensus, &status);
	return status.view;
}

static void forged_votes_end_no_view(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const uint64_t view = view_of(s);
	const struct statement against = {.kind = VOTE_NULLIFY, .view = view};

	(void)state;
	for (uint32_t i = 0; i < ME; i++)
		scene_vote(s, LIAR, i, LIAR, &against);
	assert_int_equal(view_of(s), view);
	assert_string_equal(scene_blame(s, LIAR),
			    "sent an invalid vote message: bad_certificate");
	for (uint32_t i = 0; i < ME; i++)
		scene_vote(s, LIAR, i, i, &against);
	assert_int_equal(view_of(s), view + 1);
	scene_free(s);
}

static void flip_last_byte(struct bytes b)
{
	((uint8_t *)b.data)[b.size - 1] ^= 1;
}

static void a_certificate_needs_the_signatures_of_a_quorum(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const uint64_t view = view_of(s);
	struct bytes c = scene_certificate(s, VOTE_NULLIFY, view, NULL, 0x3);

	(void)state;
	scene_say(s, LIAR, WIRE_CERTIFICATE, c);
	assert_int_equal(view_of(s), view);
	c = scene_certificate(s, VOTE_NULLIFY, view, NULL, 0x7);
	flip_last_byte(c);
	scene_say(s, LIAR, WIRE_CERTIFICATE, c);
	assert_int_equal(view_of(s), view);
	flip_last_byte(c);
	scene_say(s, LIAR, WIRE_CERTIFICATE, c);
	assert_int_equal(view_of(s), view + 1);
	scene_free(s);
}

static void only_the_leader_can_sign_a_proposal(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct made_block b;

	(void)state;
	scene_block(s, &b, NULL);
	assert_int_not_equal(b.header.proposer, LIAR);
	scene_propose(s, LIAR, &b, LIAR, NULL);
	assert_null(blockpool_find(s->node->blocks, &b.digest));
	scene_propose(s, LIAR, &b, b.header.proposer, NULL);
	assert_non_null(blockpool_find(s->node->blocks, &b.digest));
	scene_free(s);
}

static void the_proofs_in_a_proposal_are_verified(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const uint64_t view = view_of(s);
	struct made_block first, second;
	struct bytes proof;

	(void)state;
	scene_block(s, &first, NULL);
	scene_block(s, &second, &first);
	proof = scene_certificate(s, VOTE_NOTARIZE, first.header.view,
				  &first.digest, 0x7);
	flip_last_byte(proof);
	scene_propose(s, LIAR, &second, second.header.proposer, &proof);
	assert_int_equal(view_of(s), view);
	assert_null(blockpool_find(s->node->blocks, &second.digest));
	flip_last_byte(proof);
	scene_propose(s, LIAR, &second, second.header.proposer, &proof);
	assert_int_equal(view_of(s), view + 1);
	assert_non_null(blockpool_find(s->node->blocks, &second.digest));
	scene_free(s);
}

/* --- Checkpoints --- */

#define HEIGHTS 2u

static bool has_checkpoints(struct scene *s, void *context)
{
	(void)context;
	return s->node->commit.durable_height == HEIGHTS &&
	       !ledger_checkpoint_is_due(s->node->ledger);
}

/* Import blocks until the node has computed the checkpoint of each height. */
static void import_blocks(struct scene *s)
{
	struct made_block b[HEIGHTS];

	scene_block(s, &b[0], NULL);
	scene_block(s, &b[1], &b[0]);
	scene_tell_blocks(s, LIAR, b, HEIGHTS, MADE_BATCHES,
			  scene_certificate(s, VOTE_FINALIZE, b[1].header.view,
					    &b[1].digest, 0x7));
	scene_wait(s, has_checkpoints, NULL);
}

/* A checkpoint that no node computed. */
static const struct checkpoint OTHER = {.height = 1, .state_root = {{9}}};

static void say_checkpoint(struct scene *s, uint32_t voters, bool forged)
{
	uint8_t raw[CHECKPOINT_CERTIFICATE_BYTES_MAX];
	struct signature signatures[VOTERS];
	struct checkpoint_certificate c = {.checkpoint = OTHER,
					   .signatures = signatures};
	struct writer w;

	for (uint32_t i = 0; i < VOTERS; i++) {
		struct checkpoint_vote v;

		if (!(voters >> i & 1))
			continue;
		checkpoint_vote_sign(&v,
				     s->b.hosts[forged ? (size_t)LIAR : i].key,
				     i, &s->genesis, &OTHER);
		voter_set_add(&c.voters, i);
		signatures[c.count++] = v.signature;
	}
	writer_init(&w, raw, sizeof(raw));
	checkpoint_certificate_write(&w, &c);
	scene_say(s, LIAR, WIRE_CHECKPOINT, (struct bytes){raw, w.size});
}

static void only_a_certified_conflicting_checkpoint_stops_a_node(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	(void)state;
	import_blocks(s);
	say_checkpoint(s, 0x3, false);
	assert_int_equal(node_stopped_by(s->node), ERR_OK);
	say_checkpoint(s, 0x7, true);
	assert_int_equal(node_stopped_by(s->node), ERR_OK);
	assert_string_equal(scene_blame(s, LIAR),
			    "sent an invalid checkpoint certificate");
	say_checkpoint(s, 0x7, false);
	assert_int_equal(node_stopped_by(s->node), ERR_ROOT_DIVERGED);
	scene_free(s);
}

static void say_vote(struct scene *s, size_t from,
		     const struct checkpoint_vote *v)
{
	uint8_t raw[CHECKPOINT_VOTE_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	checkpoint_vote_write(&w, v);
	scene_say(s, from, WIRE_CHECKPOINT_VOTE, (struct bytes){raw, w.size});
}

static void vote_for_other(struct scene *s, uint32_t voter, size_t signer)
{
	struct checkpoint_vote v;

	checkpoint_vote_sign(&v, s->b.hosts[signer].key, voter, &s->genesis,
			     &OTHER);
	say_vote(s, signer, &v);
}

static double mismatches(struct scene *s)
{
	struct readings r;

	monitor_read(s->node, &r);
	return readings_get(&r, METRIC_ROOT_MISMATCHES, 0);
}

/* The signature covers only the digest, so any peer that has received a vote
 * can attach another height to it, of a computed or a future checkpoint. */
static void a_checkpoint_vote_counts_only_from_its_voter(void **state)
{
	const struct checkpoint heard = {.height = 77};
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct checkpoint_vote v;

	(void)state;
	for (uint64_t height = 1; height <= HEIGHTS; height++) {
		for (uint32_t i = 0; i < ME; i++) {
			checkpoint_vote_sign(&v, s->b.hosts[i].key, i,
					     &s->genesis, &heard);
			v.height = height;
			say_vote(s, (i + 1) % ME, &v);
		}
		assert_int_equal(node_stopped_by(s->node), ERR_OK);
		if (height == 1)
			import_blocks(s);
	}
	assert_true(mismatches(s) == 0);
	vote_for_other(s, 1, 1);
	assert_true(mismatches(s) == 1);
	scene_free(s);
}

static bool has_written(struct scene *s, void *context)
{
	(void)context;
	return !s->node->drive.writes;
}

static void a_lagging_node_keeps_votes_for_several_checkpoints(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct checkpoint_vote v;

	(void)state;
	for (uint64_t height = 1; height <= 8; height++) {
		checkpoint_vote_sign(&v, s->b.hosts[1].key, 1, &s->genesis,
				     &OTHER);
		v.height = height == 1 ? 1 : HEIGHTS + height;
		say_vote(s, 1, &v);
	}
	import_blocks(s);
	scene_wait(s, has_written, NULL);
	assert_true(mismatches(s) == 1);
	scene_free(s);
}

static void forged_checkpoint_votes_do_not_count(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	const struct checkpoint_vote unsigned_vote = {.height = 1,
						      .voter = LIAR};

	(void)state;
	import_blocks(s);
	say_vote(s, LIAR, &unsigned_vote);
	for (uint32_t i = 0; i < ME; i++)
		vote_for_other(s, i, LIAR);
	assert_int_equal(node_stopped_by(s->node), ERR_OK);
	assert_string_equal(scene_blame(s, LIAR),
			    "sent an invalid checkpoint vote");
	for (uint32_t i = 0; i < ME; i++)
		vote_for_other(s, i, i);
	assert_int_equal(node_stopped_by(s->node), ERR_ROOT_DIVERGED);
	scene_free(s);
}

/* Record the node's votes as its peer receives them. */
static void keep_votes(struct host *h, const struct public_key *peer,
		       uint8_t kind, struct bytes body)
{
	struct checkpoint_vote *votes = h->hook_context, v;
	struct reader r;

	(void)peer;
	if (kind != WIRE_CHECKPOINT_VOTE)
		return;
	reader_init(&r, body.data, body.size);
	checkpoint_vote_read(&r, &v);
	assert_in_range(v.height, 1, HEIGHTS);
	votes[v.height] = v;
}

static bool has_all_votes(struct scene *s, void *context)
{
	const struct checkpoint_vote *votes = context;

	(void)s;
	return votes[1].height && votes[HEIGHTS].height;
}

static bool is_linked(struct scene *s, void *context)
{
	(void)context;
	return net_peer_is_up(s->node->net, &s->b.keys[0]) &&
	       net_peer_is_up(s->b.hosts[0].net, &s->b.keys[ME]);
}

static void a_checkpoint_is_certified_even_after_later_ones(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct checkpoint_vote votes[HEIGHTS + 1] = {0};
	uint8_t bytes[CHECKPOINT_SIGN_BYTES];

	(void)state;
	scene_connect(s, 0);
	s->b.hosts[0].hook = keep_votes;
	s->b.hosts[0].hook_context = votes;
	scene_wait(s, is_linked, NULL);
	import_blocks(s);
	scene_wait(s, has_all_votes, votes);
	checkpoint_sign_bytes(bytes, &votes[1].digest);
	for (uint32_t i = 0; i < 2; i++) {
		scene_wait(s, has_written, NULL);
		assert_int_equal(checkpoints_certified_height(s->node), 0);
		votes[1].voter = i;
		sign_message(&votes[1].signature, s->b.hosts[i].key, bytes,
			     sizeof(bytes));
		say_vote(s, i, &votes[1]);
	}
	/* It counts as the latest checkpoint only once it can be read. */
	assert_int_equal(checkpoints_certified_height(s->node), 0);
	scene_wait(s, has_written, NULL);
	assert_int_equal(checkpoints_certified_height(s->node), 1);
	scene_free(s);
}

/* --- Evidence --- */

/* The liar claims that validator 1 voted for two blocks in one view. */
static void accuse(struct scene *s, size_t signer)
{
	struct statement what = {.kind = VOTE_NOTARIZE,
				 .view = VOUCHED_SEQUENCE + 1};
	uint8_t first[STATEMENT_BYTES], second[STATEMENT_BYTES], raw[1024];
	struct evidence e = {.kind = EVIDENCE_TWO_NOTARIZE,
			     .view = what.view,
			     .signer = 1,
			     .first = {first, sizeof(first)},
			     .second = {second, sizeof(second)}};
	struct writer w;

	what.digest.b[0] = 1;
	e.first_signature = scene_sign(s, signer, &what);
	statement_bytes(first, &s->genesis, &what);
	what.digest.b[0] = 2;
	e.second_signature = scene_sign(s, signer, &what);
	statement_bytes(second, &s->genesis, &what);
	writer_init(&w, raw, sizeof(raw));
	evidence_write(&w, &e);
	assert_false(w.bad);
	scene_say(s, LIAR, WIRE_EVIDENCE, (struct bytes){raw, w.size});
}

static uint32_t kept(const struct scene *s, uint32_t signer,
		     enum evidence_kind kind)
{
	return evidence_kept(s->node, 0, signer, kind);
}

static void evidence_needs_the_signatures_of_the_accused(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	(void)state;
	accuse(s, LIAR);
	assert_int_equal(kept(s, 1, EVIDENCE_TWO_NOTARIZE), 0);
	assert_string_equal(scene_blame(s, LIAR),
			    "sent an invalid evidence message: bad_evidence");
	accuse(s, 1);
	assert_int_equal(kept(s, 1, EVIDENCE_TWO_NOTARIZE), 1);
	scene_free(s);
}

/* Send a batch that contains a transaction with an invalid signature. */
static void say_bad_batch(struct scene *s, uint64_t sequence)
{
	uint8_t *buffer = arena_alloc(&s->arena, LIMIT_BATCH_BYTES);
	struct batch_builder b;
	struct tx tx = {0};
	struct bytes body;
	struct hash digest;

	assert_non_null(buffer);
	tx.raw = scene_tx(s, &tx.id);
	flip_last_byte(tx.raw);
	assert_int_equal(tx_split(&body, &tx.signature, tx.raw, NULL), ERR_OK);
	batch_begin(&b, buffer, LIMIT_BATCH_BYTES, &s->genesis, LIAR, sequence);
	assert_true(batch_add(&b, &tx));
	scene_say(s, LIAR, WIRE_BATCH,
		  batch_seal(&b, &digest, s->b.hosts[LIAR].key));
}

static bool has_waiting(struct scene *s, void *context)
{
	(void)context;
	return s->node->evidence.waiting != NULL;
}

/* SPEC governance 11.1: a batch that looks invalid may be of a newer protocol
 * version, until this node knows that no such version is in force. */
static void a_possibly_newer_validator_is_not_accused(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct governance *g =
		(struct governance *)(uintptr_t)ledger_governance(
			s->node->ledger);

	(void)state;
	say_bad_batch(s, 1);
	scene_wait(s, has_waiting, NULL);
	evidence_judge(s->node);
	assert_int_equal(kept(s, LIAR, EVIDENCE_INVALID_BATCH),
			 0); /* No peer has reported its height. */
	for (size_t i = 0; i < ME; i++)
		claims_note(&s->node->sync.claims, &s->b.keys[i], 0);
	governance_set_protocol(g, PROTOCOL_VERSION + 1);
	evidence_judge(s->node);
	assert_int_equal(kept(s, LIAR, EVIDENCE_INVALID_BATCH), 0);
	/* The evidence is forged, but the node cannot know that yet. */
	accuse(s, LIAR);
	assert_null(strstr(scene_blame(s, LIAR), "evidence"));
	governance_set_protocol(g, PROTOCOL_VERSION);
	evidence_judge(s->node);
	assert_int_equal(kept(s, LIAR, EVIDENCE_INVALID_BATCH), 1);
	scene_free(s);
}

/* The liar claims that validator 1 vouched for a batch that contains a
 * forgery. */
static void accuse_of_vouch(struct scene *s, bool forged)
{
	struct bytes raw = vouched_evidence(&(struct vouched){
		.genesis = &s->genesis,
		.key = s->b.hosts[1].key,
		.signer = 1,
		.forged = forged,
	});

	scene_say(s, LIAR, WIRE_EVIDENCE, raw);
	free((void *)raw.data);
}

static void vouch_evidence_is_verified(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	(void)state;
	accuse_of_vouch(s, false);
	assert_int_equal(kept(s, 1, EVIDENCE_FALSE_VOUCH), 0);
	assert_string_equal(scene_blame(s, LIAR),
			    "sent an invalid evidence message: bad_evidence");
	accuse_of_vouch(s, true);
	assert_int_equal(kept(s, 1, EVIDENCE_FALSE_VOUCH), 1);
	scene_free(s);
}

static void count_evidence(struct host *h, const struct public_key *peer,
			   uint8_t kind, struct bytes body)
{
	uint32_t *told = h->hook_context;

	(void)peer;
	if (kind == WIRE_EVIDENCE)
		told[body.data[0]]++;
}

static bool has_three(struct scene *s, void *count)
{
	(void)s;
	return *(uint32_t *)count >= 3;
}

static bool has_stored_evidence(struct scene *s, void *kind)
{
	const struct evidence e = {.kind = *(enum evidence_kind *)kind,
				   .signer = 1,
				   .view = VOUCHED_SEQUENCE};

	return blockstore_has_evidence(s->node->store, &e);
}

static void vouch_evidence_is_sent_to_peers(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	enum evidence_kind kind = EVIDENCE_FALSE_VOUCH;
	uint32_t told[EVIDENCE_KINDS + 1] = {0};

	(void)state;
	scene_connect(s, 0);
	s->b.hosts[0].hook = count_evidence;
	s->b.hosts[0].hook_context = told;
	scene_wait(s, is_linked, NULL);
	accuse_of_vouch(s, true);
	scene_wait(s, has_stored_evidence, &kind);
	scene_wait(s, has_written, NULL);
	evidence_tell(s->node, &s->b.keys[0]);
	evidence_tell(s->node, &s->b.keys[0]);
	scene_wait(s, has_three, &told[kind]);
	scene_free(s);
}

static bool selects(struct scene *s, void *kind)
{
	const struct bytes raw = evidence_submit_select(s->node, 0, 1);
	const bool is_kind =
		raw.data && raw.data[0] == *(enum evidence_kind *)kind;

	free((void *)raw.data);
	return is_kind;
}

static void set_protocol(struct scene *s, uint32_t version)
{
	governance_set_protocol((struct governance *)(uintptr_t)
					ledger_governance(s->node->ledger),
				version);
}

/* The vouch sorts first in the store, and must not hide the equivocation. */
static void a_false_vouch_is_submitted_only_if_the_ledger_takes_it(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	enum evidence_kind kind = EVIDENCE_FALSE_VOUCH;

	(void)state;
	set_protocol(s, PROTOCOL_VOUCHING);
	accuse_of_vouch(s, true);
	scene_wait(s, selects, &kind);
	set_protocol(s, PROTOCOL_VOUCHING - 1);
	assert_null(evidence_submit_select(s->node, 0, 1).data);
	accuse(s, 1);
	kind = EVIDENCE_TWO_NOTARIZE;
	scene_wait(s, selects, &kind);
	scene_free(s);
}

/* --- Numbers that no honest node sends --- */

static const uint32_t NOBODY = UINT32_MAX - 1;

static void say_batch_of_nobody(struct scene *s)
{
	struct batch_ref ref;
	struct bytes batch = scene_batch(s, 5, &ref);

	((uint8_t *)batch.data)[4] = VOTERS; /* the origin's last byte */
	scene_say(s, LIAR, WIRE_BATCH, batch);
}

static void say_checkpoint_vote_of_nobody(struct scene *s)
{
	say_vote(s, LIAR,
		 &(struct checkpoint_vote){.height = 7, .voter = NOBODY});
}

static void say_evidence_of_nobody(struct scene *s)
{
	const struct evidence e = {.kind = EVIDENCE_TWO_NOTARIZE,
				   .signer = NOBODY};
	uint8_t raw[1024];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	evidence_write(&w, &e);
	scene_say(s, LIAR, WIRE_EVIDENCE, (struct bytes){raw, w.size});
}

static void say_no_blocks(struct scene *s)
{
	const struct wire_sync_blocks m = {.height = 7};

	scene_say(s, LIAR, WIRE_SYNC_BLOCKS,
		  wire_encode_sync_blocks(&s->arena, &m));
}

static void say_too_many_proofs(struct scene *s)
{
	struct bytes proofs[WIRE_PROOFS_MAX];
	struct made_block b;
	struct wire_proposal m = {.proofs = proofs,
				  .proof_count = WIRE_PROOFS_MAX};
	struct statement what = {.kind = VOTE_PROPOSAL};

	scene_block(s, &b, NULL);
	for (size_t i = 0; i < WIRE_PROOFS_MAX; i++)
		proofs[i] =
			scene_certificate(s, VOTE_NULLIFY, 1 + i, NULL, 0x7);
	what.view = b.header.view;
	what.digest = b.digest;
	m.header = b.raw;
	m.payload = b.payload;
	m.signature = scene_sign(s, b.header.proposer, &what);
	scene_say(s, LIAR, WIRE_PROPOSAL, wire_encode_proposal(&s->arena, &m));
	assert_null(blockpool_find(s->node->blocks, &b.digest));
}

static void nonsensical_values_are_refused_without_a_crash(void **state)
{
	static const struct {
		void (*say)(struct scene *s);
		const char *blame;
	} ROWS[] = {
		{say_batch_of_nobody, "invalid batch message: not_validator"},
		{say_checkpoint_vote_of_nobody, ""},
		{say_evidence_of_nobody,
		 "invalid evidence message: not_validator"},
		{say_no_blocks, "sent a malformed sync response"},
		{say_too_many_proofs,
		 "invalid proposal message: peer_malformed"},
	};
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		ROWS[i].say(s);
		if (!strstr(scene_blame(s, LIAR), ROWS[i].blame))
			fail_msg("%s, not %s", scene_blame(s, LIAR),
				 ROWS[i].blame);
	}
	scene_free(s);
}

TEST_SUITE(test_receive)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(forged_votes_end_no_view),
		cmocka_unit_test(
			a_certificate_needs_the_signatures_of_a_quorum),
		cmocka_unit_test(only_the_leader_can_sign_a_proposal),
		cmocka_unit_test(the_proofs_in_a_proposal_are_verified),
		cmocka_unit_test(
			only_a_certified_conflicting_checkpoint_stops_a_node),
		cmocka_unit_test(a_checkpoint_vote_counts_only_from_its_voter),
		cmocka_unit_test(
			a_lagging_node_keeps_votes_for_several_checkpoints),
		cmocka_unit_test(forged_checkpoint_votes_do_not_count),
		cmocka_unit_test(
			a_checkpoint_is_certified_even_after_later_ones),
		cmocka_unit_test(
			nonsensical_values_are_refused_without_a_crash),
		cmocka_unit_test(evidence_needs_the_signatures_of_the_accused),
		cmocka_unit_test(a_possibly_newer_validator_is_not_accused),
		cmocka_unit_test(vouch_evidence_is_verified),
		cmocka_unit_test(
			a_false_vouch_is_submitted_only_if_the_ledger_takes_it),
		cmocka_unit_test(vouch_evidence_is_sent_to_peers),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
