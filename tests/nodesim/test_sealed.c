/* Directed tests of the trustees of sealed votes. */
#include "monitor/readings.h"
#include "storage/trustee_seed.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/sealed.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define VICTIM	 (&hosts[3])
#define ROUND_MS 40000U

static const enum trustee_step STEPS[] = {TRUSTEE_COMMIT, TRUSTEE_DEAL,
					  TRUSTEE_CONFIRM, TRUSTEE_SHARE};

static const struct secret_key *voter;

static void plan_sealed(void)
{
	plan();
	world_set("standard.delay_ms", 0);
	world_set("standard.voting_ms", 30000);
	world_set("trustee.round_ms", ROUND_MS);
	world_set("trustee.wait_ms", SEALED_LONG_WAIT_MS);
	voter = sealed_add_voter();
}

static const struct sealed_vote *propose(void)
{
	const struct submission *s = clients_send(hosts, voter, &SEALED_MOTION,
						  ADMIN_WAIT_FINALIZED, HOUR);

	EXPECT(AWAIT(s->answered, MINUTE) && s->proposal);
	return sealed_vote(s->proposal);
}

static void cast(const struct sealed_vote *vote)
{
	EXPECT(AWAIT(vote->proposal.state == STATE_VOTING, LIVENESS_LIMIT));
	task_sleep(SECOND);
	EXPECT(host_enter(hosts));
	sealed_cast(vote->proposal.number);
	host_leave();
	EXPECT(AWAIT(vote->ballots == 1, MINUTE));
}

static const struct sealed_vote *propose_and_cast(void)
{
	const struct sealed_vote *vote = propose();

	cast(vote);
	return vote;
}

static void expect_opening(const struct sealed_vote *vote)
{
	sealed_check_liveness();
	EXPECT(vote->trustees.opened == 1);
}

static enum trustee_fault fault_of(const struct sealed_vote *vote,
				   const struct host *h)
{
	return hidden_trustee(&vote->trustees, host_key(h))->fault;
}

static struct sealed_trustee *instruct(const struct host *h,
				       enum trustee_conduct conduct,
				       enum trustee_step step)
{
	struct sealed_trustee *t = &sealed_trustees[h->identity];

	t->conduct = conduct;
	t->step = step;
	t->is_hanging = false;
	return t;
}

static bool row_has(struct host *h, const char *text)
{
	const struct admin_check row = reports_health_row(h, "trustees");

	sim_log("trustees on %s: %s", h->name, row.text);
	return strstr(row.text, text) != NULL;
}

/* The power fails after the message is made, and before it is sent. */
static void interrupt_each_step(bool returns)
{
	plan_sealed();
	start();
	for (size_t i = 0; i < COUNT(STEPS); i++) {
		const struct sealed_trustee *t =
			instruct(VICTIM, CONDUCT_HANGS, STEPS[i]);
		const bool is_share = STEPS[i] == TRUSTEE_SHARE;
		const struct sealed_vote *vote = propose();

		/* The others could otherwise finish before it begins. */
		if (is_share) {
			cast(vote);
			instruct(&hosts[2], CONDUCT_HANGS, TRUSTEE_SHARE);
		}
		EXPECT(AWAIT(t->is_hanging, MINUTE));
		host_cut_power(VICTIM);
		instruct(VICTIM, CONDUCT_CORRECT, 0);
		if (returns)
			host_start(VICTIM);
		if (!is_share) {
			cast(vote);
		} else if (!returns) {
			instruct(&hosts[2], CONDUCT_CORRECT, 0);
			restart(&hosts[2]);
		} else {
			host_kill(&hosts[2]);
		}
		expect_opening(vote);
		EXPECT(fault_of(vote, VICTIM) ==
		       (returns || is_share ? TRUSTEE_SOUND : TRUSTEE_ABSENT));
		faults_end(NULL);
		EXPECT(liveness_check_finality());
	}
	sealed_check_liveness();
}

DIRECTED_TEST(a_trustee_resumes_each_step_after_a_power_loss)
{
	interrupt_each_step(true);
}

DIRECTED_TEST(a_vote_opens_although_a_trustee_is_lost_in_any_step)
{
	interrupt_each_step(false);
}

DIRECTED_TEST(a_vote_opens_although_a_trustee_lies_in_any_step)
{
	plan_sealed();
	/* Its share arrives before the others' shares. */
	set_token_delays(100 * MS);
	VICTIM->token_delay = 0;
	start();
	for (size_t i = 0; i < COUNT(STEPS); i++) {
		instruct(VICTIM, CONDUCT_LIES, STEPS[i]);

		const struct sealed_vote *vote = propose_and_cast();

		if (STEPS[i] == TRUSTEE_CONFIRM)
			EXPECT(row_has(hosts, "is barred"));
		expect_opening(vote);
		EXPECT(fault_of(vote, VICTIM) != TRUSTEE_SOUND);
	}
	EXPECT(reports_metric(hosts, METRIC_TRUSTEES_BARRED) >= 3);
}

DIRECTED_TEST(reports_name_an_overdue_trustee_and_the_lost_spare)
{
	plan_sealed();
	start();
	instruct(VICTIM, CONDUCT_HANGS, TRUSTEE_DEAL);

	const struct sealed_vote *vote = propose();

	task_sleep(2 * SECOND);
	EXPECT(!reports_health_row(hosts, "trustees").is_warning);
	EXPECT(!reports_can_stop(hosts));
	task_sleep(30 * SECOND);
	EXPECT(reports_health_row(hosts, "trustees").is_warning);
	EXPECT(row_has(hosts, "(deal)") && row_has(hosts, "; node3"));
	EXPECT(reports_metric(hosts, METRIC_TRUSTEE_AWAITED) > 30);
	EXPECT(reports_metric(hosts, METRIC_VOTES_WITHOUT_SPARE) == 0);
	instruct(VICTIM, CONDUCT_CORRECT, 0);
	EXPECT(AWAIT(vote->trustees.phase == HIDDEN_KEYED, MINUTE));
	restart(VICTIM);
	cast(vote);
	EXPECT(row_has(hosts, "can spare none; node3"));
	EXPECT(reports_metric(hosts, METRIC_TRUSTEE_AWAITED) == 0);
	EXPECT(reports_metric(hosts, METRIC_VOTES_WITHOUT_SPARE) == 1);
	EXPECT(AWAIT(reports_can_restart(hosts), 20 * SECOND));
	EXPECT(!reports_can_stop(hosts));
	expect_opening(vote);
}

static void lose_seed(const struct host *h, const struct sealed_vote *vote)
{
	char name[32];

	snprintf(name, sizeof(name), "keys/trustee-%u.seed",
		 vote->proposal.number);
	sealed_trustees[h->identity].may_lack_seed = true;
	MUST(unlink(host_path(h, name)));
}

DIRECTED_TEST(two_lost_seeds_end_a_vote_immediately)
{
	plan_sealed();
	world_set("standard.voting_ms", HOUR / MS);
	start();

	const struct sealed_vote *vote = propose_and_cast();

	lose_seed(&hosts[2], vote);
	EXPECT(AWAIT(row_has(hosts, "can spare none; node2"), 20 * SECOND));
	EXPECT(!reports_can_stop(hosts));
	lose_seed(VICTIM, vote);
	EXPECT(AWAIT(vote->proposal.reason == REASON_KEY_LOST, 20 * SECOND));
	EXPECT(AWAIT(!sealed_has_seed(hosts, 1), 20 * SECOND));
}

/* A copy has the sign log, but the original may still have the seeds. */
DIRECTED_TEST(a_validators_copy_that_only_observes_reports_no_lost_seed)
{
	plan_sealed();
	world_set("standard.voting_ms", HOUR / MS);
	start();

	const struct sealed_vote *vote = propose_and_cast();

	host_stop(VICTIM);
	lose_seed(VICTIM, vote);
	VICTIM->runs_as_observer = true;
	host_start(VICTIM);
	task_sleep(30 * SECOND);
	EXPECT(fault_of(vote, VICTIM) == TRUSTEE_SOUND);
	EXPECT(row_has(VICTIM, "is missing"));
	host_stop(VICTIM);
	VICTIM->runs_as_observer = false;
	host_start(VICTIM);
	EXPECT(AWAIT(fault_of(vote, VICTIM) == TRUSTEE_ABSENT, MINUTE));
}

DIRECTED_TEST(a_former_validator_with_a_token_sends_its_share)
{
	plan_sealed();
	world_set("standard.voting_ms", 2 * MINUTE / MS);
	VICTIM->token_delay = 50 * MS;
	start();

	const struct sealed_vote *vote = propose_and_cast();

	leave(VICTIM);
	EXPECT(AWAIT(reports_can_stop(VICTIM), 20 * SECOND));
	lose_seed(&hosts[2], vote);
	host_kill(&hosts[1]);
	task_sleep(11 * SECOND);
	EXPECT(!reports_health_row(&hosts[2], "trustees").ok);
	EXPECT(reports_metric(&hosts[2], METRIC_TRUSTEE_SEEDS_MISSING) == 1);
	EXPECT(row_has(VICTIM, "can spare none"));
	host_start(&hosts[1]);
	restart(VICTIM);
	expect_opening(vote);
}

DIRECTED_TEST(a_needed_former_validator_cannot_be_stopped)
{
	plan_sealed();
	world_set("standard.voting_ms", 2 * MINUTE / MS);
	instruct(&hosts[2], CONDUCT_LIES, TRUSTEE_CONFIRM);
	start();

	const struct sealed_vote *vote = propose_and_cast();

	leave(VICTIM);
	task_sleep(10 * SECOND);
	EXPECT(!reports_can_restart(VICTIM));
	expect_opening(vote);
	EXPECT(reports_can_stop(VICTIM));
}

DIRECTED_TEST(seeds_outlast_a_wipe_and_a_restore)
{
	plan_sealed();
	world_set("standard.voting_ms", 2 * MINUTE / MS);
	instruct(&hosts[2], CONDUCT_LIES, TRUSTEE_CONFIRM);
	start();
	host_stop(&hosts[1]);
	EXPECT(operator_back_up(&hosts[1]));
	host_start(&hosts[1]);

	const struct sealed_vote *vote = propose_and_cast();

	host_kill(&hosts[1]);
	EXPECT(operator_restore(&hosts[1]));
	host_start(&hosts[1]);
	host_kill(VICTIM);
	operator_wipe(VICTIM, true);
	host_start(VICTIM);
	expect_opening(vote);
}

DIRECTED_TEST(a_seed_is_erased_once_the_ledger_has_passed_it_without_its_vote)
{
	struct trustee_seed seed = {.proposal = 9};

	plan_sealed();
	start();
	host_kill(VICTIM);
	seed.genesis = world.genesis_hash;
	seed.time_ms = sim_wall_ms() + MINUTE / MS;
	MUST(trustee_seed_save(host_path(VICTIM, "keys"), &seed, NULL));
	host_start(VICTIM);
	task_sleep(50 * SECOND);
	EXPECT(sealed_has_seed(VICTIM, seed.proposal));
	task_sleep(11 * SECOND);
	finalise(hosts, 1);
	EXPECT(AWAIT(!sealed_has_seed(VICTIM, seed.proposal), 20 * SECOND));
}

DIRECTED_TEST(no_share_is_made_before_the_end_of_voting_is_durable)
{
	plan_sealed();
	start();

	const struct sealed_vote *vote = propose_and_cast();

	task_sleep((vote->proposal.voting_end_ms - sim_wall_ms() - 100) * MS);
	VICTIM->slow_disk_delay = 500 * MS;
	instruct(&hosts[2], CONDUCT_HANGS, TRUSTEE_SHARE);
	EXPECT(AWAIT(vote->trustees.opened == 1, MINUTE));
	EXPECT(sealed_trustees[VICTIM->identity].shares == 1);
}

/* There are more messages than a trustee keeps pending. */
DIRECTED_TEST(twenty_votes_get_their_keys_together)
{
	const uint32_t count = 20;

	plan_sealed();
	world_set("proposal.max_open", count);
	world_set("proposal.deposit", 0);
	start();
	host_kill(VICTIM);
	for (uint32_t i = 0; i < count; i++) {
		clients_send(hosts, world.probe_key, &SEALED_MOTION,
			     ADMIN_WAIT_FINALIZED, HOUR);
		task_sleep(20 * MS);
	}
	host_start(VICTIM);
	for (uint32_t i = 1; i <= count; i++) {
		const struct sealed_vote *vote = sealed_vote(i);

		EXPECT(AWAIT(vote->phase_heights[HIDDEN_KEYED], MINUTE));
		EXPECT(vote->trustees.dkg.attempt == 0);
	}
}
