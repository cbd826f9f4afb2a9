/* A trustee's seed file, and the messages that it makes from the file. */
#include "base/files.h"
#include "node/trustee/task.h"
#include "storage/trustee_seed.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PROPOSAL 7U

static char keys[64];
static char path[FILE_PATH_BYTES];
static struct trustee_task task;
static struct err_text text;

static int set_up(void **state)
{
	(void)state;
	snprintf(keys, sizeof(keys), "trustee-test-XXXXXX");
	task = (struct trustee_task){
		.keys = keys,
		.genesis = {{1}},
		.trustee = {{2}},
		.proposal = PROPOSAL,
		.privacy = PRIVACY_SEALED,
		.vote = {.phase = HIDDEN_COMMIT,
			 .count = 1,
			 .trustees = {{.key = {{2}}, .number = 1}},
			 .dkg = {.id = {{3}}, .count = 1, .threshold = 1}},
	};
	return !mkdtemp(keys) || file_path(path, keys, "trustee-7.seed");
}

static int tear_down(void **state)
{
	(void)state;
	return file_remove_tree(".", keys, NULL) != ERR_OK;
}

static struct dkg_commit commit(void)
{
	struct dkg_commit made;

	assert_int_equal(trustee_task_run(&task, &text), ERR_OK);
	assert_int_equal(task.message.step, TRUSTEE_COMMIT);
	memcpy(&made, task.message.data, sizeof(made));
	return made;
}

static void enter_deal(void)
{
	task.vote.dkg.commits[0] = commit();
	task.vote.trustees[0].sent = SENT_COMMIT;
	task.vote.phase = HIDDEN_DEAL;
}

static void expect_failure(enum err e, const char *cause)
{
	assert_int_equal(trustee_task_run(&task, &text), e);
	assert_non_null(strstr(text.text, cause));
	assert_int_equal(task.message.step, 0);
}

static void a_commit_is_repeated_from_its_private_file(void **state)
{
	const struct dkg_commit first = commit();
	const struct dkg_commit again = commit();
	struct trustee_seed seed;
	struct stat st;

	(void)state;
	assert_memory_equal(&first, &again, sizeof(first));
	assert_int_equal(stat(path, &st), 0);
	assert_int_equal(st.st_mode & 0777, 0600);
	assert_int_equal(trustee_seed_load(&seed, keys, PROPOSAL, NULL),
			 ERR_OK);
	assert_int_equal(seed.privacy, PRIVACY_SEALED);
}

static void no_commit_is_made_without_a_saved_seed(void **state)
{
	(void)state;
	assert_int_equal(rmdir(keys), 0);
	expect_failure(ERR_NOT_FOUND, "trustee-7.seed");
}

static void an_attempt_gets_a_new_seed_that_old_state_keeps(void **state)
{
	struct trustee_seed seeds[3];

	(void)state;
	for (uint8_t i = 0; i < 2; i++) {
		task.vote.dkg.attempt = i;
		commit();
		assert_int_equal(
			trustee_seed_load(&seeds[i], keys, PROPOSAL, NULL),
			ERR_OK);
	}
	assert_memory_not_equal(&seeds[0].secret, &seeds[1].secret,
				GROUP_BYTES);
	task.vote.dkg.attempt = 0;
	expect_failure(ERR_WRONG_STATE, "newer");
	assert_int_equal(trustee_seed_load(&seeds[2], keys, PROPOSAL, NULL),
			 ERR_OK);
	assert_memory_equal(&seeds[1].secret, &seeds[2].secret, GROUP_BYTES);
}

static void an_unreadable_seed_is_not_replaced(void **state)
{
	const struct dkg_commit first = commit();

	(void)state;
	assert_int_equal(chmod(path, 0644), 0);
	expect_failure(ERR_KEY_PERMISSIONS, "trustee-7.seed");
	assert_int_equal(chmod(path, 0600), 0);

	const struct dkg_commit again = commit();

	assert_memory_equal(&first, &again, sizeof(first));
}

static void a_seed_serves_only_its_vote_and_mode(void **state)
{
	(void)state;
	enter_deal();

	const struct trustee_task right = task;

	task.privacy = PRIVACY_SECRET;
	expect_failure(ERR_KEY_DAMAGED, "not the seed");
	task = right;
	task.genesis.b[0]++;
	expect_failure(ERR_KEY_DAMAGED, "not the seed");
	task = right;
	task.vote.dkg.commits[0].commitment.b[0] ^= 1;
	expect_failure(ERR_KEY_DAMAGED, "not the seed");
	task = right;
	assert_int_equal(trustee_task_run(&task, &text), ERR_OK);
	assert_int_equal(task.message.step, TRUSTEE_DEAL);
}

static void a_seed_deals_for_only_one_set_of_commits(void **state)
{
	const struct group_seed others[] = {{{4}}, {{5}}};
	struct dkg *dkg = &task.vote.dkg;

	(void)state;
	dkg->count = 2;
	enter_deal();
	dkg->commits[1] = dkg_make_commit(dkg, 2, &others[0]);
	for (int i = 0; i < 2; i++) {
		assert_int_equal(trustee_task_run(&task, &text), ERR_OK);
		assert_int_equal(task.message.step, TRUSTEE_DEAL);
	}
	dkg->commits[1] = dkg_make_commit(dkg, 2, &others[1]);
	expect_failure(ERR_WRONG_STATE, "other messages");
}

static void a_seed_never_complains_after_its_confirmation(void **state)
{
	static const uint8_t ZEROS[TRUSTEE_MESSAGE_BYTES];
	struct dkg_deal *deal = &task.vote.dkg.deals[0];
	struct reader r;

	(void)state;
	enter_deal();
	assert_int_equal(trustee_task_run(&task, &text), ERR_OK);
	reader_init(&r, task.message.data, task.message.size);
	dkg_deal_read(&r, &task.vote.dkg, deal);
	task.vote.trustees[0].sent = SENT_DEAL;
	task.vote.phase = HIDDEN_CONFIRM;
	deal->shares[0].b[0] ^= 1;
	assert_int_equal(trustee_task_run(&task, &text), ERR_OK);
	assert_int_equal(task.message.step, TRUSTEE_COMPLAIN);
	deal->shares[0].b[0] ^= 1;
	for (int i = 0; i < 2; i++) {
		assert_int_equal(trustee_task_run(&task, &text), ERR_OK);
		assert_int_equal(task.message.step, TRUSTEE_CONFIRM);
	}
	deal->shares[0].b[0] ^= 1;
	expect_failure(ERR_WRONG_STATE, "other messages");
	assert_memory_equal(task.message.data, ZEROS, sizeof(ZEROS));
}

static void a_lost_seed_is_found_while_nothing_is_awaited(void **state)
{
	(void)state;
	enter_deal();
	task.vote.phase = HIDDEN_KEYED;
	assert_int_equal(trustee_task_run(&task, &text), ERR_OK);
	assert_int_equal(task.message.step, 0);
	assert_int_equal(truncate(path, TRUSTEE_SEED_BYTES - 1), 0);
	expect_failure(ERR_KEY_DAMAGED, "is corrupt");
	assert_int_equal(unlink(path), 0);
	expect_failure(ERR_NOT_FOUND, "is missing");
}

static void every_changed_bit_is_detected(void **state)
{
	struct trustee_seed seed = {.proposal = PROPOSAL, .secret = {{9}}};
	uint8_t data[TRUSTEE_SEED_BYTES];
	struct writer w;
	struct reader r;

	(void)state;
	writer_init(&w, data, sizeof(data));
	trustee_seed_write(&w, &seed);
	assert_true(!w.bad && w.size == sizeof(data));
	for (size_t i = 0; i < 8 * sizeof(data); i++) {
		data[i / 8] ^= (uint8_t)(1U << i % 8);
		reader_init(&r, data, sizeof(data));
		assert_false(trustee_seed_read(&r, &seed));
		data[i / 8] ^= (uint8_t)(1U << i % 8);
	}
}

static void erasing_also_empties_other_links(void **state)
{
	static const uint8_t ZEROS[TRUSTEE_SEED_BYTES];
	char other[FILE_PATH_BYTES];
	struct trustee_seed_list list;
	uint8_t *data = NULL;
	size_t size = 0;

	(void)state;
	commit();
	task.proposal = 10;
	commit();
	assert_int_equal(file_path(other, keys, "trustee-07.seed"), ERR_OK);
	assert_int_equal(link(path, other), 0);
	assert_int_equal(trustee_seed_list(&list, keys, NULL), ERR_OK);
	assert_int_equal(list.count, 2);
	assert_true(list.proposals[0] == PROPOSAL && list.proposals[1] == 10);
	free(list.proposals);
	for (int i = 0; i < 2; i++)
		assert_int_equal(trustee_seed_erase(keys, PROPOSAL, NULL),
				 ERR_OK);
	assert_false(file_is_there(keys, "trustee-7.seed"));
	assert_int_equal(file_read(&data, &size, other, 1024, NULL), ERR_OK);
	assert_int_equal(size, sizeof(ZEROS));
	assert_memory_equal(data, ZEROS, size);
	free(data);
}

static void a_replaced_file_and_a_temporary_file_keep_no_secret(void **state)
{
	static const uint8_t ZEROS[TRUSTEE_SEED_BYTES];
	char other[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;

	(void)state;
	commit();
	assert_int_equal(file_path(other, keys, "trustee-7.seed.a1B2c3"),
			 ERR_OK);
	assert_int_equal(link(path, other), 0);
	task.vote.dkg.attempt++;
	commit();
	assert_int_equal(file_read(&data, &size, other, 1024, NULL), ERR_OK);
	assert_memory_equal(data, ZEROS, sizeof(ZEROS));
	free(data);
	assert_int_equal(trustee_seed_erase(keys, PROPOSAL, NULL), ERR_OK);
	assert_int_equal(rmdir(keys), 0);
}

static bool erase_orphan(void)
{
	bool is_gone = false;

	assert_int_equal(trustee_task_erase_orphan(&is_gone, &task, &text),
			 ERR_OK);
	assert_int_equal(file_is_there(keys, "trustee-7.seed"), !is_gone);
	return is_gone;
}

static void only_a_later_block_of_its_network_orphans_a_seed(void **state)
{
	(void)state;
	task.time_ms = 5000;
	commit();
	assert_false(erase_orphan());
	task.time_ms++;
	task.genesis.b[0]++;
	assert_false(erase_orphan());
	task.genesis.b[0]--;
	assert_true(erase_orphan());
	assert_true(erase_orphan());
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_SUITE(test_trustee_task)
{
	const struct CMUnitTest tests[] = {
		TEST(a_commit_is_repeated_from_its_private_file),
		TEST(no_commit_is_made_without_a_saved_seed),
		TEST(an_attempt_gets_a_new_seed_that_old_state_keeps),
		TEST(an_unreadable_seed_is_not_replaced),
		TEST(a_seed_serves_only_its_vote_and_mode),
		TEST(a_seed_deals_for_only_one_set_of_commits),
		TEST(a_seed_never_complains_after_its_confirmation),
		TEST(a_lost_seed_is_found_while_nothing_is_awaited),
		TEST(every_changed_bit_is_detected),
		TEST(erasing_also_empties_other_links),
		TEST(a_replaced_file_and_a_temporary_file_keep_no_secret),
		TEST(only_a_later_block_of_its_network_orphans_a_seed),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
