/* Directed tests of the trustees' turns in secret votes. */
#include "governance/hidden/secret.h"
#include "monitor/readings.h"
#include "storage/trustee_seed.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/secret.h"

#include <string.h>

#define VOTERS	  2U
#define THRESHOLD 3U

static struct host *holder_of(const struct sealed_vote *vote)
{
	const struct trustee *t =
		secret_step_trustee(&vote->trustees, vote->trustees.mix.step);

	return t ? host_with_key(&t->key) : NULL;
}

static const struct trustee *trustee_of(const struct sealed_vote *vote,
					const struct host *h)
{
	return hidden_trustee(&vote->trustees, host_key(h));
}

/* Whichever trustee takes that step has the conduct for the message. */
static void instruct_all(enum trustee_conduct conduct, enum trustee_step step,
			 uint32_t mix_step)
{
	EACH_NODE (h) {
		struct sealed_trustee *t = &sealed_trustees[h->identity];

		t->conduct = conduct;
		t->step = step;
		t->mix_step = mix_step + 1;
		t->is_hanging = false;
	}
}

/* Returns the trustee that has sent the step's head, and withholds its rows. */
static struct host *hold_up(const struct sealed_vote *vote, uint32_t step)
{
	instruct_all(CONDUCT_HANGS, TRUSTEE_ROWS, step);
	EXPECT(AWAIT(
		vote->trustees.mix.step == step && holder_of(vote) &&
			sealed_trustees[holder_of(vote)->identity].is_hanging,
		MINUTE));
	instruct_all(CONDUCT_CORRECT, 0, 0);
	return holder_of(vote);
}

static unsigned proofs_made(void)
{
	unsigned count = 0;

	EACH_NODE (h)
		count += sealed_trustees[h->identity].proofs;
	return count;
}

static bool row_has(struct host *h, const char *text)
{
	return strstr(reports_health_row(h, "trustees").text, text) != NULL;
}

DIRECTED_TEST(each_shuffle_is_proven_by_one_trustee)
{
	secret_plan(VOTERS);
	start();

	const struct sealed_vote *vote = secret_hold_vote();

	secret_expect_result(vote);
	EXPECT(proofs_made() == THRESHOLD + FOUNDERS);
	EXPECT(vote->proposal.ended_ms < vote->proposal.voting_end_ms + 2000);
}

/* A timeout would take a minute. */
DIRECTED_TEST(a_restarted_trustee_replaces_its_turn_in_any_step)
{
	secret_plan(VOTERS);
	start();
	for (uint32_t step = 0; step < 2 * THRESHOLD; step++) {
		const struct sealed_vote *vote = secret_hold_vote();
		struct host *victim = hold_up(vote, step);

		host_cut_power(victim);
		host_start(victim);
		EXPECT(AWAIT(vote->trustees.mix.step > step, 30 * SECOND));
		secret_expect_result(vote);
		EXPECT(trustee_of(vote, victim)->abandoned == 1);
		EXPECT(!trustee_of(vote, victim)->fault);
	}
}

DIRECTED_TEST(a_secret_vote_ends_although_a_trustee_is_lost_in_any_step)
{
	secret_plan(VOTERS);
	start();
	for (uint32_t step = 0; step < 2 * THRESHOLD; step++) {
		const struct sealed_vote *vote = secret_hold_vote();
		struct host *victim = hold_up(vote, step);

		host_kill(victim);
		secret_expect_result(vote);
		EXPECT(trustee_of(vote, victim)->abandoned == 1);
		faults_end(NULL);
		EXPECT(liveness_check_finality());
	}
	sealed_check_liveness();
}

DIRECTED_TEST(an_absent_trustee_delays_the_shuffles_once)
{
	secret_plan(VOTERS);
	start();
	for (uint32_t i = 0; i < FOUNDERS; i++) {
		const struct sealed_vote *vote = secret_hold_vote();

		host_kill(&hosts[3]);
		secret_expect_result(vote);
		EXPECT(vote->proposal.ended_ms <
		       vote->proposal.voting_end_ms + 6000);
		faults_end(NULL);
		EXPECT(liveness_check_finality());
	}
}

DIRECTED_TEST(a_secret_vote_ends_although_a_trustee_lies_in_any_step)
{
	secret_plan(VOTERS);
	start();
	for (uint32_t step = 0; step < 2 * THRESHOLD; step++) {
		const struct sealed_vote *vote = secret_hold_vote();

		instruct_all(CONDUCT_LIES_FIRST, TRUSTEE_ROWS, step);
		secret_expect_result(vote);
		EXPECT(hidden_sound_trustees(&vote->trustees) == THRESHOLD);
	}
}

DIRECTED_TEST(reports_name_the_trustee_of_an_overdue_turn)
{
	secret_plan(VOTERS);
	start();

	const struct sealed_vote *vote = secret_hold_vote();
	struct host *victim = hold_up(vote, 1);
	struct host *witness = &hosts[(victim->identity + 1) % FOUNDERS];

	host_kill(victim);
	task_sleep(20 * SECOND);
	EXPECT(row_has(witness, "(shuffle 2 of 3) needs 3 of 4 trustees, and "
				"can spare none"));
	EXPECT(row_has(witness, "is awaited and is"));
	EXPECT(reports_metric(witness, METRIC_VOTES_WITHOUT_SPARE) == 1);
	EXPECT(reports_metric(witness, METRIC_TRUSTEE_AWAITED) < 30);
	task_sleep(15 * SECOND);
	EXPECT(reports_metric(witness, METRIC_TRUSTEE_AWAITED) > 30);
	secret_expect_result(vote);
}

/* The quorum could spare any validator, but the vote only the first decrypter
 * and the barred trustee. */
DIRECTED_TEST(a_trustee_without_a_spare_can_stop_after_its_decryption)
{
	secret_plan(VOTERS);
	world_set("trustee.round_ms", HOUR / MS);
	start();

	const struct sealed_vote *vote = secret_hold_vote();
	const struct hidden_vote *v = &vote->trustees;

	instruct_all(CONDUCT_LIES_FIRST, TRUSTEE_ROWS, 0);
	EACH_NODE (h)
		sealed_trustees[h->identity].slow_step = THRESHOLD + 1;
	EXPECT(AWAIT(v->mix.step == THRESHOLD + 1, MINUTE));
	task_sleep(3 * SECOND);
	for (struct host *h = hosts; h < hosts + FOUNDERS; h++) {
		const struct trustee *t = trustee_of(vote, h);
		const bool is_done =
			t->fault || t == secret_step_trustee(v, THRESHOLD);

		EXPECT(reports_can_stop(h) == is_done);
		EXPECT(sealed_has_seed(h, vote->proposal.number) != is_done);
	}
	EACH_NODE (h)
		sealed_trustees[h->identity].slow_step = 0;
	secret_expect_result(vote);
}

/* The seed is marked as if it had decrypted before a rollback of the network.
 */
DIRECTED_TEST(a_restored_trustee_refuses_to_decrypt_a_second_list)
{
	struct host *h = &hosts[1];
	struct trustee_seed seed;

	secret_plan(VOTERS);
	start();
	host_stop(h);
	EXPECT(operator_back_up(h));
	host_start(h);

	const struct sealed_vote *vote = secret_hold_vote();

	host_kill(h);
	MUST(trustee_seed_load(&seed, host_path(h, "keys"), 1, NULL));
	seed.list.b[0] = 1;
	MUST(trustee_seed_save(host_path(h, "keys"), &seed, NULL));
	EXPECT(operator_restore(h));
	sealed_trustees[h->identity].may_lack_seed = true;
	sealed_trustees[0].slow_step = THRESHOLD + 2;
	sealed_trustees[2].slow_step = THRESHOLD + 2;
	sealed_trustees[3].slow_step = THRESHOLD + 2;
	host_start(h);
	EXPECT(AWAIT(vote->trustees.mix.step == THRESHOLD + 2, MINUTE));
	task_sleep(15 * SECOND);
	EXPECT(vote->trustees.mix.step == THRESHOLD + 2);
	EXPECT(row_has(h, "has already decrypted another list"));
	EXPECT(reports_metric(h, METRIC_TRUSTEE_SEEDS_MISSING) == 1);
	EACH_NODE (other)
		sealed_trustees[other->identity].slow_step = 0;
	secret_expect_result(vote);
}

DIRECTED_TEST(named_observers_decrypt_a_secret_vote)
{
	struct named_trustees *named = &world.genesis.trustees;

	secret_plan(VOTERS);

	const struct public_key *a = host_key(&hosts[4]);
	const struct public_key *b = host_key(&hosts[5]);

	*named = memcmp(a, b, sizeof(*a)) < 0
			 ? (struct named_trustees){2, {*a, *b}}
			 : (struct named_trustees){2, {*b, *a}};
	start();

	const struct sealed_vote *vote = secret_hold_vote();

	EXPECT(AWAIT(reports_can_restart(&hosts[4]), 5 * SECOND));
	EXPECT(!reports_can_stop(&hosts[4]));
	EXPECT(!sealed_has_seed(hosts, vote->proposal.number));
	restart(hold_up(vote, 1));
	secret_expect_result(vote);
}

/* Each turn has two parts. The wiped trustee is needed, because another trustee
 * is lost afterwards. */
DIRECTED_TEST(a_trustee_continues_from_a_state_sync_in_mid_shuffle)
{
	struct host *wiped = &hosts[3];

	secret_plan(TRUSTEE_PART_ROWS + 1);
	world_set("trustee.work_per_ms", 1);
	world_set("checkpoint.ms", 200);
	start();
	host_kill(&hosts[4]);
	host_kill(&hosts[5]);

	const struct sealed_vote *vote = secret_hold_vote();
	const struct mix *mix = &vote->trustees.mix;

	host_kill(wiped);
	operator_wipe(wiped, false);
	EXPECT(AWAIT(mix->verified > 0, MINUTE));

	const uint64_t height = oracle.height;

	task_sleep(SECOND);
	host_start(wiped);
	EXPECT(AWAIT(wiped->node && sync_is_level(wiped->node), MINUTE));
	EXPECT(commit_base(wiped->node) >= height && mix->step < THRESHOLD);
	EXPECT(liveness_check_finality());
	host_kill(&hosts[2]);
	secret_expect_result(vote);
}
