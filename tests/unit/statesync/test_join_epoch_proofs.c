/* Tests of the epoch proofs that a joining node verifies during state sync. */
#include "statesync/epoch_proofs.h"

#include "governance/records/records.h"
#include "ledger/statetree.h"

#include "tests/unit/support/epochs_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const struct hash GENESIS = {{7}};

/* A founder that has named two successor sets: [0] legitimately, and [1] after
 * it left. */
struct world {
	struct genesis genesis;
	struct arena arena;
	struct secret_key *founder;
	struct validator_set sets[2];
	struct epoch_chain lines[2];
};

static int set_up(void **state)
{
	struct world *w = *state = mem_alloc(sizeof(*w));

	arena_init(&w->arena, 1u << 20);
	w->founder = secret_key_new();
	w->genesis.validator_count = 1;
	w->genesis.validators[0].key = *secret_key_public(w->founder);
	w->genesis.validators[0].weight = 1;
	for (uint8_t i = 0; i < 2; i++) {
		w->sets[i] = (struct validator_set){1, 3, 1, {{{{i}}, 5}}};
		w->lines[i] =
			(struct epoch_chain){&w->genesis, &GENESIS, NULL, 0};
		if (epoch_chain_add(&w->lines[i],
				    proof_of(&w->arena, &GENESIS, &w->sets[i],
					     0, &w->founder, 1),
				    NULL))
			return -1;
	}
	return 0;
}

static int tear_down(void **state)
{
	struct world *w = *state;

	epoch_chain_fini(&w->lines[0]);
	epoch_chain_fini(&w->lines[1]);
	secret_key_free(&w->founder);
	arena_fini(&w->arena);
	free(w);
	return 0;
}

static void a_former_validator_cannot_name_a_further_epoch(void **state)
{
	struct world *w = *state;
	struct validator_set next = w->sets[0];

	next.epoch = 2;
	assert_int_equal(epoch_chain_add(&w->lines[0],
					 proof_of(&w->arena, &GENESIS, &next, 0,
						  &w->founder, 1),
					 NULL),
			 ERR_CHECK_FAILED);
	assert_int_equal(w->lines[0].last, 1);
	assert_int_equal(epoch_chain_fork(&w->lines[0], &w->lines[0]), 0);
	assert_int_equal(epoch_chain_fork(&w->lines[0], &w->lines[1]), 1);
}

static void an_epoch_has_no_checkpoint_after_its_end(void **state)
{
	const struct world *w = *state;
	struct checkpoint c = {.epoch = 0};
	struct block_header end;

	epoch_chain_end(&w->lines[0], &end, 0);
	c.height = end.height;
	assert_false(epoch_chain_is_past(&w->lines[0], &c));
	c.height++;
	assert_true(epoch_chain_is_past(&w->lines[0], &c));
	c.epoch++;
	assert_false(epoch_chain_is_past(&w->lines[0], &c));
}

/* A checkpoint of a state that has this set. */
static struct shown_checkpoint show(struct world *w,
				    const struct validator_set *set)
{
	struct shown_checkpoint shown = {.certificate.checkpoint.epoch = 1};
	struct statetree *tree = statetree_new();
	struct statetree_proof proof;
	struct governance_key term;
	struct bytes key;
	struct writer out;

	governance_key_term(&term, 1);
	key = (struct bytes){term.data, term.size};
	writer_init(&out, arena_alloc(&w->arena, 4096), 4096);
	validator_set_write(&out, set);
	write_u64(&out, 9);
	shown.term = (struct bytes){out.data, out.size};
	assert_int_equal(statetree_put(tree, key, shown.term), ERR_OK);
	assert_int_equal(statetree_prove(tree, &proof, &w->arena, key), ERR_OK);
	statetree_root(tree, &shown.certificate.checkpoint.state_root);
	writer_init(&out, arena_alloc(&w->arena, 4096), 4096);
	statetree_proof_write(&out, &proof);
	shown.proof = (struct bytes){out.data, out.size};
	statetree_free(&tree);
	return shown;
}

static void a_real_checkpoint_does_not_validate_a_forged_history(void **state)
{
	struct world *w = *state;
	struct shown_checkpoint shown = show(w, &w->sets[0]);
	const struct shown_checkpoint made_up = show(w, &w->sets[1]);

	assert_true(epoch_chain_is_in_state(&w->lines[0], &shown));
	assert_false(epoch_chain_is_in_state(&w->lines[1], &shown));
	shown.term = made_up.term;
	assert_false(epoch_chain_is_in_state(&w->lines[1], &shown));
	shown.proof = made_up.proof;
	assert_false(epoch_chain_is_in_state(&w->lines[1], &shown));
	shown.proof.size = 0;
	assert_false(epoch_chain_is_in_state(&w->lines[1], &shown));
}

TEST_SUITE(test_join_epoch_proofs)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_epoch_has_no_checkpoint_after_its_end),
		cmocka_unit_test(
			a_former_validator_cannot_name_a_further_epoch),
		cmocka_unit_test(
			a_real_checkpoint_does_not_validate_a_forged_history),
	};

	return crypto_init() ||
	       cmocka_run_group_tests(tests, set_up, tear_down);
}
