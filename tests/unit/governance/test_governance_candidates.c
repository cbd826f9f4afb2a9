/* Tests of joining and leaving the validator set. An elected validator joins
 * once its node has declared that it is online. A validator leaves only if the
 * others can continue. An owner can replace a validator's key. */
#include "tests/unit/support/validators_fixture.h"

#include "base/protocol.h"
#include "governance/internal.h"
#include "governance/proposals/execute.h"
#include "governance/validators/change_preview.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define NEW 7u /* not a founder */

static uint32_t account_of(const struct net *t, uint32_t validator)
{
	struct public_key key = validator_key_of(validator);
	uint32_t account;

	assert_true(governance_find_account(t->n.g, &account, &key));
	return account;
}

static struct hash digest_of(uint64_t height)
{
	struct hash out = {{(uint8_t)height}};

	return out;
}

/* Record the checkpoint that the last block made due. */
static void check_point(struct net *t)
{
	struct hash digest = digest_of(t->n.height);

	governance_note_checkpoint(t->n.g, t->n.height, &digest, &digest);
}

static struct payload declaration(const struct net *t)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};

	p.declare.protocol = PROTOCOL_VALIDATOR_CHANGES;
	assert_true(governance_last_checkpoint(t->n.g, &p.declare.height,
					       &p.declare.checkpoint));
	return p;
}

/* Within a block. */
static enum err declare(struct net *t, uint32_t validator)
{
	const struct payload p = declaration(t);

	return gov_apply(&t->n, account_of(t, validator), &p, NULL);
}

static void declare_alone(struct net *t, uint32_t validator)
{
	net_begin(t, NOBODY);
	assert_int_equal(declare(t, validator), ERR_OK);
	net_end(t);
}

/* Four founders, and the account of a fifth node that has no role yet. */
static void begin_five(struct net *t)
{
	struct payload p = {.kind = PAYLOAD_TRANSFER};

	net_init(t, 4, PROTOCOL_VALIDATOR_CHANGES);
	p.transfer.to = validator_key_of(NEW);
	p.transfer.amount = governance_param_global(governance_params(t->n.g),
						    PARAM_ACCOUNT_MIN_STAKE);
	net_rounds(t, 1, NOBODY);
	check_point(t);
	net_begin(t, NOBODY);
	assert_int_equal(gov_apply(&t->n, ALICE, &p, NULL), ERR_OK);
	net_end(t);
}

static void a_vote_and_a_declaration_make_a_validator(void **state)
{
	(void)state;
	for (int vote_first = 0; vote_first < 2; vote_first++) {
		struct net t;

		begin_five(&t);
		if (vote_first)
			net_decide(&t, NEW, 100);
		else
			declare_alone(&t, NEW);
		assert_null(governance_next_validators(t.n.g));
		if (vote_first)
			declare_alone(&t, NEW);
		else
			net_decide(&t, NEW, 100);
		assert_int_equal(next_weight(&t, NEW), 100);
		assert_int_equal(governance_validators_wait(t.n.g), WAIT_NONE);
		net_fini(&t);
	}
}

/* Four new validators replace all four founders. */
static void the_first_to_declare_does_not_validate_alone(void **state)
{
	struct net t;

	(void)state;
	begin_five(&t);
	net_begin(&t, NOBODY);
	for (uint32_t i = 0; i < 4; i++) {
		net_weigh(&t, i, 0);
		net_weigh(&t, 10 + i, 100);
	}
	net_end(&t);
	for (uint32_t i = 0; i < 3; i++) {
		struct validator_set seen;

		assert_int_equal(
			validators_draft(
				t.n.g, &governance_settings(t.n.g)->validators,
				&seen),
			WAIT_JOINING);
		assert_int_equal(seen.count, 4);
		assert_null(governance_next_validators(t.n.g));
		assert_int_equal(governance_validators_wait(t.n.g),
				 WAIT_JOINING);
		declare_alone(&t, 10 + i);
	}
	assert_int_equal(governance_next_validators(t.n.g)->count, 3);
	net_fini(&t);
}

static void an_outdated_declaration_does_not_admit_a_validator(void **state)
{
	struct net t;

	(void)state;
	begin_five(&t);
	declare_alone(&t, NEW);
	gov_sleep(&t.n, CANDIDATE_FRESH_MS);
	net_decide(&t, NEW, 100);
	assert_null(governance_next_validators(t.n.g));
	assert_int_equal(governance_validators_wait(t.n.g), WAIT_JOINING);
	declare_alone(&t, NEW);
	assert_int_equal(next_weight(&t, NEW), 100);
	net_fini(&t);
}

static void a_node_with_an_older_version_is_not_admitted(void **state)
{
	struct payload p;
	struct net t;

	(void)state;
	begin_five(&t);
	net_decide(&t, NEW, 100);
	p = declaration(&t);
	p.declare.protocol--;
	net_begin(&t, NOBODY);
	assert_int_equal(gov_apply(&t.n, account_of(&t, NEW), &p, NULL),
			 ERR_OK);
	net_end(&t);
	assert_null(governance_next_validators(t.n.g));
	net_fini(&t);
}

static void a_declaration_names_one_of_the_last_two_checkpoints(void **state)
{
	struct payload old, p;
	uint32_t account;
	struct net t;

	(void)state;
	begin_five(&t);
	account = account_of(&t, NEW);
	old = declaration(&t);
	net_rounds(&t, 1, NOBODY);
	check_point(&t);
	net_begin(&t, NOBODY);
	assert_int_equal(gov_apply(&t.n, account, &old, NULL), ERR_OK);
	p = declaration(&t);
	p.declare.checkpoint.b[31] ^= 1;
	assert_int_equal(gov_apply(&t.n, account, &p, NULL), ERR_NOT_LEVEL);
	net_end(&t);
	check_point(&t);
	net_begin(&t, NOBODY);
	assert_int_equal(gov_apply(&t.n, account, &old, NULL), ERR_NOT_LEVEL);
	net_end(&t);
	net_fini(&t);
}

static void a_declared_owner_is_kept(void **state)
{
	const struct public_key mine = validator_key_of(50),
				other = validator_key_of(51);
	const struct candidate *x;
	struct payload p;
	uint32_t account;
	struct net t;

	(void)state;
	begin_five(&t);
	account = account_of(&t, NEW);
	p = declaration(&t);
	p.declare.owner = mine;
	p.declare.host = text_of("node.example");
	p.declare.port = 7;
	net_begin(&t, NOBODY);
	assert_int_equal(gov_apply(&t.n, account, &p, NULL), ERR_OK);
	p.declare.owner = other;
	assert_int_equal(gov_apply(&t.n, account, &p, NULL), ERR_UNAUTHORISED);
	assert_int_equal(declare(&t, NEW), ERR_OK);
	net_end(&t);
	x = candidate_of(&t.n.g->candidates, account);
	assert_true(public_key_equal(&x->owner, &mine));
	assert_string_equal(x->host, "");
	net_fini(&t);
}

static enum err leave(struct net *t, uint32_t validator)
{
	const struct payload p = {.kind = PAYLOAD_LEAVE};
	enum err err;

	net_begin(t, NOBODY);
	err = gov_apply(&t->n, account_of(t, validator), &p, NULL);
	net_end(t);
	return err;
}

static void a_validator_leaves_only_if_the_rest_can_continue(void **state)
{
	static const struct {
		const char *name;
		uint32_t validators;
		uint32_t down;
		uint32_t who;
		enum err expected;
	} CASES[] = {
		{"one of four", 4, NOBODY, 1, ERR_OK},
		{"who comes back to say so", 4, 1, 1, ERR_OK},
		{"one of four, another is down", 4, 2, 1, ERR_BAD_ELECTORATE},
		{"one of two", 2, NOBODY, 0, ERR_OK},
		{"the last", 1, NOBODY, 0, ERR_BAD_ELECTORATE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct net t;

		net_init(&t, CASES[i].validators, PROTOCOL_VALIDATOR_CHANGES);
		net_rounds(&t, ROUNDS, CASES[i].down);
		if (leave(&t, CASES[i].who) != CASES[i].expected)
			fail_msg("%s", CASES[i].name);
		assert_int_equal(governance_next_validators(t.n.g) != NULL,
				 CASES[i].expected == ERR_OK);
		assert_int_equal(next_weight(&t, CASES[i].who), 0);
		if (CASES[i].expected == ERR_OK)
			assert_int_equal(leave(&t, CASES[i].who),
					 ERR_NOT_VALIDATOR);
		net_fini(&t);
	}
}

/* ---- Key replacement ---- */

#define OLD 2u /* a founder */

static struct secret_key *owner_key(uint8_t n)
{
	const uint8_t seed[SEED_BYTES] = {n};

	return secret_key_from_seed(seed);
}

/* Within a block. */
static enum err declare_owner(struct net *t, uint32_t validator, uint8_t owner)
{
	struct secret_key *key = owner_key(owner);
	struct payload p = declaration(t);

	p.declare.owner = *secret_key_public(key);
	secret_key_free(&key);
	return gov_apply(&t->n, account_of(t, validator), &p, NULL);
}

/* A replacement signed by that owner. The last argument is the next owner, or 0
 * to keep the same one. */
static struct payload replacement(uint32_t old, uint32_t fresh, uint8_t owner,
				  uint8_t next)
{
	const struct public_key key = validator_key_of(fresh);
	struct payload p = {.kind = PAYLOAD_REPLACE};
	struct secret_key *signer = owner_key(owner);
	struct secret_key *follows = owner_key(next);
	struct hash digest;

	p.replace.old = validator_key_of(old);
	if (next)
		p.replace.owner = *secret_key_public(follows);
	governance_replace_digest(&digest, &test_genesis, &p.replace.old, &key,
				  &p.replace.owner);
	sign_message(&p.replace.signature, signer, digest.b, HASH_BYTES);
	secret_key_free(&signer);
	secret_key_free(&follows);
	return p;
}

/* In a block of its own. */
static enum err send(struct net *t, uint32_t from, const struct payload *p)
{
	enum err err;

	net_begin(t, NOBODY);
	err = gov_apply(&t->n, account_of(t, from), p, NULL);
	net_end(t);
	return err;
}

/* The old key has an owner, and the new key has declared itself. */
static void begin_owned(struct net *t)
{
	begin_five(t);
	net_begin(t, NOBODY);
	assert_int_equal(declare_owner(t, OLD, 1), ERR_OK);
	assert_int_equal(declare(t, NEW), ERR_OK);
	net_end(t);
}

static void a_new_key_takes_the_index_and_weight_of_the_old(void **state)
{
	const struct payload p = replacement(OLD, NEW, 1, 0);
	const struct public_key fresh = validator_key_of(NEW);
	struct governance *read;
	struct payload again;
	struct net t;

	(void)state;
	begin_owned(&t);
	net_decide(&t, OLD, 170);
	t.epoch++;
	assert_int_equal(send(&t, NEW, &p), ERR_OK);
	assert_int_equal(next_weight(&t, NEW), 170);
	assert_int_equal(next_weight(&t, OLD), 0);
	assert_int_equal(
		validator_set_find(governance_next_validators(t.n.g), &fresh),
		OLD);
	/* The old key can never return: not on its own, by a vote or through
	 * its owner. */
	read = map_load(&t.map, t.n.g);
	governance_free(&t.n.g);
	t.n.g = read;
	net_begin(&t, NOBODY);
	assert_int_equal(declare(&t, OLD), ERR_KEY_RETIRED);
	again = replacement(NEW, OLD, 1, 0);
	assert_int_equal(gov_apply(&t.n, account_of(&t, OLD), &again, NULL),
			 ERR_NOT_DECLARED);
	net_end(&t);
	assert_int_equal(send(&t, NEW, &p), ERR_NOT_VALIDATOR);
	net_fini(&t);
}

/* A vote takes longer than the epoch after which a key can be replaced. */
static void a_new_key_cannot_evade_a_vote(void **state)
{
	const struct payload p = replacement(OLD, NEW, 1, 0);
	const struct action actions[] = {
		{.kind = ACTION_VALIDATORS,
		 .validators = {validator_key_of(OLD), 0}},
		{.kind = ACTION_VALIDATORS,
		 .validators = {validator_key_of(NEW), 100}},
	};
	const struct action_list out = {actions, 1}, both = {actions, 2};
	const struct execution x = {.type = TYPE_CONSTITUTIONAL,
				    .height = 1000};
	const struct execution decided = {
		.type = TYPE_CONSTITUTIONAL, .height = 1000, .decided = true};
	struct change_result upshot;
	struct validator_plan plan;
	struct net t;

	(void)state;
	begin_owned(&t);
	assert_int_equal(send(&t, NEW, &p), ERR_OK);
	t.epoch++;
	net_decide(&t, OLD, 90);
	t.epoch++;
	assert_int_equal(
		validator_plan_weight(&governance_settings(t.n.g)->validators,
				      &actions[1].validators.key),
		90);
	change_preview_plan(&plan, t.n.g, &out);
	assert_int_equal(plan.count, 3);
	/* Two actions on the same validator conflict. */
	assert_int_equal(execute_preview(t.n.g, &x, &both, NULL, NULL),
			 ERR_NOT_VALIDATOR);
	net_decide(&t, OLD, 0);
	assert_int_equal(governance_next_validators(t.n.g)->count, 3);
	assert_int_equal(next_weight(&t, NEW), 0);
	assert_true(
		governance_change_result(t.n.g, &out, t.n.time_ms, &upshot));
	assert_true(upshot.is_made);
	assert_int_equal(upshot.epoch, t.epoch + 1);
	/* A decided proposal does not fail because one of its actions is
	 * already satisfied. */
	assert_int_equal(execute_preview(t.n.g, &decided, &both, NULL, NULL),
			 ERR_OK);
	assert_int_equal(net_try_weigh(&t, OLD, 0), ERR_NOT_VALIDATOR);
	net_fini(&t);
}

static void only_its_owner_replaces_a_key(void **state)
{
	const struct payload good = replacement(OLD, NEW, 1, 0);
	struct payload cases[] = {
		replacement(OLD, NEW, 2, 0),	 /* another owner */
		replacement(OLD + 1, NEW, 1, 0), /* for another old key */
		replacement(OLD, NEW + 1, 1, 0), /* for another new key */
		replacement(OLD, NEW, 1, 3),	 /* for another next owner */
	};
	struct net t;

	(void)state;
	begin_owned(&t);
	cases[1].replace.old = good.replace.old;
	cases[3].replace.owner = good.replace.owner;
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++)
		if (send(&t, NEW, &cases[i]) != ERR_BAD_SIGNATURE)
			fail_msg("case %zu", i);
	assert_null(governance_next_validators(t.n.g));
	assert_int_equal(send(&t, NEW, &good), ERR_OK);
	net_fini(&t);
}

static void an_impossible_replacement_is_refused_with_a_reason(void **state)
{
	struct payload older, p;
	struct net t;

	(void)state;
	begin_owned(&t);
	p = replacement(NEW + 1, NEW, 1, 0);
	assert_int_equal(send(&t, NEW, &p), ERR_NOT_VALIDATOR);
	p = replacement(OLD, OLD + 1, 1, 0);
	assert_int_equal(send(&t, OLD + 1, &p), ERR_BAD_ELECTORATE);
	p = replacement(OLD + 1, NEW, 1, 0);
	assert_int_equal(send(&t, NEW, &p), ERR_NO_OWNER);
	gov_sleep(&t.n, CANDIDATE_FRESH_MS);
	p = replacement(OLD, NEW, 1, 0);
	assert_int_equal(send(&t, NEW, &p), ERR_NOT_DECLARED);
	older = declaration(&t);
	older.declare.protocol--;
	assert_int_equal(send(&t, NEW, &older), ERR_OK);
	assert_int_equal(send(&t, NEW, &p), ERR_NOT_DECLARED);
	declare_alone(&t, NEW);
	assert_int_equal(send(&t, NEW, &p), ERR_OK);
	net_fini(&t);
}

static void transfer_to(struct net *t, uint32_t validator)
{
	struct payload p = {.kind = PAYLOAD_TRANSFER};

	p.transfer.to = validator_key_of(validator);
	p.transfer.amount = governance_param_global(governance_params(t->n.g),
						    PARAM_ACCOUNT_MIN_STAKE);
	net_begin(t, NOBODY);
	assert_int_equal(gov_apply(&t->n, ALICE, &p, NULL), ERR_OK);
	net_end(t);
}

/* The owner stays with the validator, and can transfer the ownership. */
static void a_validator_gets_one_new_key_per_epoch(void **state)
{
	struct payload p = replacement(OLD, NEW, 1, 5);
	struct net t;

	(void)state;
	begin_owned(&t);
	transfer_to(&t, NEW + 1);
	assert_int_equal(send(&t, NEW, &p), ERR_OK);
	t.epoch++;
	declare_alone(&t, NEW + 1);
	p = replacement(NEW, NEW + 1, 5, 0);
	assert_int_equal(send(&t, NEW + 1, &p), ERR_REPLACE_RATE);
	gov_sleep(&t.n, governance_param_global(governance_params(t.n.g),
						PARAM_EPOCH_MS));
	declare_alone(&t, NEW + 1);
	p = replacement(NEW, NEW + 1, 1, 0);
	assert_int_equal(send(&t, NEW + 1, &p), ERR_BAD_SIGNATURE);
	p = replacement(NEW, NEW + 1, 5, 0);
	assert_int_equal(send(&t, NEW + 1, &p), ERR_OK);
	net_begin(&t, NOBODY);
	assert_int_equal(declare_owner(&t, NEW + 1, 1), ERR_UNAUTHORISED);
	assert_int_equal(declare_owner(&t, NEW + 1, 5), ERR_OK);
	net_end(&t);
	net_fini(&t);
}

/* ---- Every set of up to five validators, with any of them offline ---- */

#define FIVE	   5u
#define WEIGHTS_OF 4u /* 0 to 3 */

static void set_from(struct validator_set *out, uint32_t digits)
{
	memset(out, 0, sizeof(*out));
	for (uint32_t i = 0; i < FIVE; i++, digits /= WEIGHTS_OF) {
		if (digits % WEIGHTS_OF == 0)
			continue;
		out->list[out->count].key = validator_key_of(i);
		out->list[out->count++].weight = digits % WEIGHTS_OF;
	}
}

/* Whether the online validators have more than two thirds of the weight. */
static bool can_meet(uint32_t digits, uint32_t down)
{
	uint32_t total = 0, up = 0;

	for (uint32_t i = 0; i < FIVE; i++, digits /= WEIGHTS_OF) {
		total += digits % WEIGHTS_OF;
		up += down >> i & 1 ? 0 : digits % WEIGHTS_OF;
	}
	return 3 * up > 2 * total;
}

static void only_sets_with_an_online_quorum_are_usable(void **state)
{
	uint32_t sets = 1;

	(void)state;
	for (uint32_t i = 0; i < FIVE; i++)
		sets *= WEIGHTS_OF;
	for (uint32_t down = 0; down < 1u << FIVE; down++) {
		struct net t;

		net_init(&t, FIVE, PROTOCOL_VALIDATOR_CHANGES);
		for (uint32_t i = 0; i < ROUNDS * FIVE; i++) {
			net_begin(&t, down >> i % FIVE & 1 ? NOBODY : i % FIVE);
			net_end(&t);
		}
		for (uint32_t digits = 0; digits < sets; digits++) {
			struct validator_set s;

			set_from(&s, digits);
			if ((validators_works(t.n.g, &s, NULL) == ERR_OK) !=
			    can_meet(digits, down))
				fail_msg("weights %u, down %u", digits, down);
		}
		net_fini(&t);
	}
}

/* ---- Records ---- */

static void random_block(struct net *t, struct chance *c)
{
	uint32_t who = chance_below(c, 8);

	t->epoch +=
		governance_next_validators(t->n.g) && chance_below(c, 4) == 0;
	if (chance_below(c, 5) == 0)
		check_point(t);
	net_begin(t, chance_below(c, 8));
	if (chance_below(c, 4) == 0)
		net_weigh(t, who, 50 + chance_below(c, 100));
	else if (chance_below(c, 3) == 0 && who < 4)
		assert_int_equal(declare(t, who), ERR_OK);
	else if (chance_below(c, 3) == 0)
		assert_int_equal(declare(t, NEW), ERR_OK);
	net_end(t);
}

static void a_reloaded_state_stays_equal_to_the_original(void **state)
{
	struct chance a, b;
	struct net once, always;

	(void)state;
	chance_init(&a, 7);
	b = a;
	begin_five(&once);
	begin_five(&always);
	for (int i = 0; i < 300; i++) {
		struct governance *read = map_load(&always.map, always.n.g);

		governance_free(&always.n.g);
		always.n.g = read;
		random_block(&once, &a);
		random_block(&always, &b);
		map_assert_equal(&once.map, &always.map);
	}
	assert_true(once.epoch > 10);
	assert_true(governance_validators(once.n.g, once.epoch)->count > 4);
	net_fini(&once);
	net_fini(&always);
}

static void corrupt_records_are_refused(void **state)
{
	struct payload p;
	struct net t;

	(void)state;
	begin_five(&t);
	p = declaration(&t);
	p.declare.host = text_of("node.example");
	p.declare.port = 7;
	net_begin(&t, NOBODY);
	assert_int_equal(gov_apply(&t.n, account_of(&t, NEW), &p, NULL),
			 ERR_OK);
	net_end(&t);
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	for (size_t i = 0; i < t.map.count; i++) {
		struct map_record *r = &t.map.list[i];
		size_t whole = r->size;

		if (r->key[0] != RECORD_CANDIDATE)
			continue;
		for (r->size = 0; r->size < whole; r->size++)
			assert_int_equal(map_try_load(&t.map, t.n.g),
					 ERR_DATA_DAMAGED);
		r->value[0]++;
		assert_int_equal(map_try_load(&t.map, t.n.g), ERR_DATA_DAMAGED);
		r->value[0]--;
		r->key[1]++;
		assert_int_equal(map_try_load(&t.map, t.n.g), ERR_DATA_DAMAGED);
		r->key[1]--;
	}
	net_fini(&t);
}

TEST_SUITE(test_governance_candidates)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_vote_and_a_declaration_make_a_validator),
		cmocka_unit_test(the_first_to_declare_does_not_validate_alone),
		cmocka_unit_test(
			an_outdated_declaration_does_not_admit_a_validator),
		cmocka_unit_test(a_node_with_an_older_version_is_not_admitted),
		cmocka_unit_test(
			a_declaration_names_one_of_the_last_two_checkpoints),
		cmocka_unit_test(a_declared_owner_is_kept),
		cmocka_unit_test(
			a_validator_leaves_only_if_the_rest_can_continue),
		cmocka_unit_test(
			a_new_key_takes_the_index_and_weight_of_the_old),
		cmocka_unit_test(a_new_key_cannot_evade_a_vote),
		cmocka_unit_test(only_its_owner_replaces_a_key),
		cmocka_unit_test(
			an_impossible_replacement_is_refused_with_a_reason),
		cmocka_unit_test(a_validator_gets_one_new_key_per_epoch),
		cmocka_unit_test(only_sets_with_an_online_quorum_are_usable),
		cmocka_unit_test(a_reloaded_state_stays_equal_to_the_original),
		cmocka_unit_test(corrupt_records_are_refused),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
