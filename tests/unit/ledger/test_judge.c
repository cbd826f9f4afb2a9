/* Tests of evidence verification in the ledger. Evidence proves a validator's
 * offence by signatures, and has no effect if any part of it is changed. */
#include "tests/unit/support/ledger_fixture.h"
#include "tests/unit/support/vouch_fixture.h"

#include "base/protocol.h"
#include "consensus/evidence.h"
#include "ledger/judge.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VALIDATORS 4u
#define BAD	   2u /* the equivocating validator */

struct net {
	struct world *w;
	struct secret_key *key[VALIDATORS];
	uint64_t nonce;
};

static void start(struct net *t, uint32_t protocol)
{
	memset(t, 0, sizeof(*t));
	t->w = world_new(); /* This validator has an account. */
	for (uint32_t i = 1; i < VALIDATORS; i++) {
		t->key[i] = secret_key_new();
		assert_int_equal(
			genesis_add_validator(&t->w->genesis,
					      secret_key_public(t->key[i]), 1,
					      "", NULL),
			ERR_OK);
	}
	t->w->genesis.protocol = protocol;
	ledger_free(&t->w->l);
	while (t->w->disk.count > 0)
		free(t->w->disk.records[--t->w->disk.count].value);
	world_start(t->w);
	/* All validators have been active. */
	for (uint32_t i = 0; i < VALIDATORS; i++) {
		t->w->proposer = i;
		idle(t->w, 10);
	}
}

static void end_net(struct net *t)
{
	for (uint32_t i = 1; i < VALIDATORS; i++)
		secret_key_free(&t->key[i]);
	world_free(t->w);
}

struct piece {
	uint8_t statement[2][STATEMENT_BYTES];
	uint8_t raw[1024];
	size_t size;
};

static void sign_both(struct piece *p, struct evidence *e, const struct net *t,
		      enum vote_kind first, enum vote_kind second)
{
	const enum vote_kind kind[2] = {first, second};
	struct signature *signature[2] = {&e->first_signature,
					  &e->second_signature};
	struct bytes *bytes[2] = {&e->first, &e->second};

	for (int i = 0; i < 2; i++) {
		struct statement s = {.kind = kind[i], .view = e->view};

		if (s.kind != VOTE_NULLIFY)
			s.digest.b[0] = (uint8_t)(1 + i);
		statement_bytes(p->statement[i], &t->w->hash, &s);
		*bytes[i] = (struct bytes){p->statement[i], STATEMENT_BYTES};
		sign_message(signature[i], t->key[BAD], p->statement[i],
			     STATEMENT_BYTES);
	}
}

static void write_piece(struct piece *p, const struct evidence *e)
{
	struct writer w;

	writer_init(&w, p->raw, sizeof(p->raw));
	evidence_write(&w, e);
	assert_false(w.bad);
	p->size = w.size;
}

static void make_piece(struct piece *p, const struct net *t,
		       enum evidence_kind kind, enum vote_kind first,
		       enum vote_kind second)
{
	struct evidence e = {.kind = kind, .view = 7, .signer = BAD};

	sign_both(p, &e, t, first, second);
	write_piece(p, &e);
}

/* Submitted by another validator, in the current block. */
static enum err bring_now(struct net *t, struct bytes raw)
{
	struct payload p = {.kind = PAYLOAD_EVIDENCE, .evidence.raw = raw};
	struct tx tx = tx_of(0, t->nonce++, p);
	enum err code = ERR_OK;

	tx.account = *secret_key_public(t->key[1]);
	assert_int_equal(apply(t->w, &code, &tx), ERR_OK);
	return code;
}

/* In a block of its own. */
static enum err bring(struct net *t, struct bytes raw)
{
	enum err code;

	t->w->proposer = (t->w->proposer + 1) % VALIDATORS;
	begin(t->w, 10);
	code = bring_now(t, raw);
	end(t->w);
	return code;
}

static bool is_out(const struct net *t)
{
	const struct governance *g = ledger_governance(t->w->l);
	const struct validator_set *next = governance_next_validators(g);
	const struct public_key *key = secret_key_public(t->key[BAD]);

	return next && validator_set_find(next, key) == next->count;
}

static void each_kind_of_equivocation_removes_a_validator(void **state)
{
	static const struct {
		enum evidence_kind kind;
		enum vote_kind first, second;
	} CASES[] = {
		{EVIDENCE_TWO_PROPOSALS, VOTE_PROPOSAL, VOTE_PROPOSAL},
		{EVIDENCE_TWO_NOTARIZE, VOTE_NOTARIZE, VOTE_NOTARIZE},
		{EVIDENCE_TWO_FINALIZE, VOTE_FINALIZE, VOTE_FINALIZE},
		{EVIDENCE_NULLIFY_FINALIZE, VOTE_NULLIFY, VOTE_FINALIZE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const struct offence *o;
		struct piece p;
		struct net t;

		start(&t, PROTOCOL_VALIDATOR_CHANGES);
		make_piece(&p, &t, CASES[i].kind, CASES[i].first,
			   CASES[i].second);
		assert_int_equal(bring(&t, (struct bytes){p.raw, p.size}),
				 ERR_OK);
		assert_true(is_out(&t));
		o = governance_offence(ledger_governance(t.w->l),
				       secret_key_public(t.key[BAD]));
		assert_true(o->charge.kind == CASES[i].kind &&
			    o->charge.epoch == 0 && o->charge.view == 7 &&
			    o->charge.place == BAD);
		end_net(&t);
	}
}

static void evidence_changed_anywhere_removes_nobody(void **state)
{
	struct piece p;
	struct net t;

	(void)state;
	start(&t, PROTOCOL_VALIDATOR_CHANGES);
	make_piece(&p, &t, EVIDENCE_TWO_NOTARIZE, VOTE_NOTARIZE, VOTE_NOTARIZE);
	for (size_t i = 0; i < p.size; i++) {
		enum err code;

		p.raw[i] ^= 1;
		code = bring(&t, (struct bytes){p.raw, p.size});
		if (code != ERR_MALFORMED && code != ERR_NOT_VALIDATOR &&
		    code != ERR_BAD_EVIDENCE)
			fail_msg("byte %zu: %s", i, error_name(code));
		assert_false(is_out(&t));
		p.raw[i] ^= 1;
	}
	for (size_t size = 0; size < p.size; size++)
		assert_int_equal(bring(&t, (struct bytes){p.raw, size}),
				 ERR_MALFORMED);
	assert_int_equal(bring(&t, (struct bytes){p.raw, p.size + 1}),
			 ERR_MALFORMED);
	assert_int_equal(bring(&t, (struct bytes){p.raw, p.size}), ERR_OK);
	assert_true(is_out(&t));
	end_net(&t);
}

/* Different releases may disagree on whether a batch is valid. */
static void an_invalid_batch_removes_nobody(void **state)
{
	const struct evidence e = {.kind = EVIDENCE_INVALID_BATCH,
				   .signer = BAD};
	struct piece p;
	struct net t;

	(void)state;
	start(&t, PROTOCOL_VALIDATOR_CHANGES);
	write_piece(&p, &e);
	assert_int_equal(bring(&t, (struct bytes){p.raw, p.size}),
			 ERR_MALFORMED);
	end_net(&t);
}

static enum err bring_vouch(struct net *t, struct vouched v)
{
	struct bytes raw;
	enum err code;

	v.genesis = &t->w->hash;
	v.key = t->key[BAD];
	raw = vouched_evidence(&v);
	code = bring(t, raw);
	free((void *)raw.data);
	return code;
}

static void a_false_vouch_removes_its_signer(void **state)
{
	static const struct {
		struct vouched v;
		enum err code;
	} CASES[] = {
		{{.signer = BAD}, ERR_BAD_EVIDENCE},
		{{.signer = BAD + 1, .forged = true}, ERR_BAD_EVIDENCE},
		{{.signer = VALIDATORS, .forged = true}, ERR_NOT_VALIDATOR},
		{{.signer = BAD, .epoch = 1, .forged = true},
		 ERR_NOT_VALIDATOR},
		{{.signer = BAD,
		  .size = LIMIT_VOUCHED_TX_BYTES + 1,
		  .forged = true},
		 ERR_BAD_EVIDENCE},
		{{.signer = BAD,
		  .count = LIMIT_BATCH_TXS,
		  .size = LIMIT_VOUCHED_TX_BYTES,
		  .forged = true},
		 ERR_OK},
	};
	const struct offence *o;
	struct net t;

	(void)state;
	start(&t, PROTOCOL_VOUCHING);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		assert_int_equal(bring_vouch(&t, CASES[i].v), CASES[i].code);
		assert_int_equal(is_out(&t), CASES[i].code == ERR_OK);
	}
	ledger_free(&t.w->l);
	world_start(t.w);
	o = governance_offence(ledger_governance(t.w->l),
			       secret_key_public(t.key[BAD]));
	assert_true(o->charge.kind == EVIDENCE_FALSE_VOUCH &&
		    o->charge.view == VOUCHED_SEQUENCE &&
		    o->charge.place == BAD && o->out == 1);
	end_net(&t);
}

/* Must match releases that know only five kinds of evidence: the transaction is
 * included in the block, fails as malformed, and uses up its sender's one piece
 * of evidence for that block. */
static void a_false_vouch_is_malformed_before_its_version(void **state)
{
	struct payload p = {.kind = PAYLOAD_EVIDENCE};
	struct piece two;
	struct net t;

	(void)state;
	start(&t, PROTOCOL_VOUCHING - 1);
	p.evidence.raw =
		vouched_evidence(&(struct vouched){.genesis = &t.w->hash,
						   .key = t.key[BAD],
						   .signer = BAD,
						   .forged = true});
	assert_int_equal(payload_since(&p), PROTOCOL_VALIDATOR_CHANGES);
	make_piece(&two, &t, EVIDENCE_TWO_NOTARIZE, VOTE_NOTARIZE,
		   VOTE_NOTARIZE);
	begin(t.w, 10);
	assert_int_equal(bring_now(&t, p.evidence.raw), ERR_MALFORMED);
	assert_int_equal(bring_now(&t, (struct bytes){two.raw, two.size}),
			 ERR_RATE_LIMITED);
	end(t.w);
	assert_false(is_out(&t));
	/* It is not even parsed far enough to notice the unknown epoch. */
	assert_int_equal(bring_vouch(&t, (struct vouched){.epoch = 9}),
			 ERR_MALFORMED);
	free((void *)p.evidence.raw.data);
	end_net(&t);
}

TEST_SUITE(test_judge)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_kind_of_equivocation_removes_a_validator),
		cmocka_unit_test(evidence_changed_anywhere_removes_nobody),
		cmocka_unit_test(an_invalid_batch_removes_nobody),
		cmocka_unit_test(a_false_vouch_removes_its_signer),
		cmocka_unit_test(a_false_vouch_is_malformed_before_its_version),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
