/* Directed tests of the results that clients read back. */
#include "db/ballot_pages.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/late_copy.h"
#include "tests/nodesim/readback.h"

static bool has_record(const struct host *h, enum ballot_pages_key kind,
		       uint32_t index)
{
	const struct store_key key = key_numbered(kind, 1, index);

	return blockstore_has(h->node->store, &key);
}

static bool has_full_page(const struct host *h)
{
	for (uint32_t last = 0; last < world.genesis.account_count; last++) {
		if (has_record(h, BALLOT_PAGES_PAGE, last))
			return true;
	}
	return false;
}

static void open_vote(void)
{
	const struct payload motion = {
		PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD,
			   .title = {(const uint8_t *)"It", 2}}};

	clients_send(hosts, world.probe_key, &motion, ADMIN_WAIT_FINALIZED,
		     HOUR);
	task_sleep(10 * SECOND);
}

DIRECTED_TEST(packed_ballots_are_read_after_pruning_and_state_sync)
{
	struct host *deferring = &hosts[1];
	struct host *pruned = &hosts[2];
	struct host *synced = &hosts[NODES - 1];

	plan();
	crowd_add_voters(CROWD_MAX);
	host_configure(pruned, "keep", "10s");
	start();
	open_vote();
	EXPECT(crowd_vote(hosts));
	task_sleep(5 * SECOND);
	EXPECT(has_record(deferring, BALLOT_PAGES_RUN, 0));
	EXPECT(readback_check() == CROWD_MAX);
	EXPECT(AWAIT(oracle_vote(1)->closed_ms, LIVENESS_LIMIT));

	const uint64_t closed = oracle.height;

	for (unsigned i = 0; i < 20 && commit_base(pruned->node) <= closed;
	     i++) {
		finalise(hosts, 2);
		task_sleep(10 * SECOND);
	}
	host_kill(synced);
	operator_wipe(synced, false);
	host_start(synced);
	EXPECT(liveness_check_finality());
	EXPECT(commit_base(pruned->node) > closed);
	EXPECT(commit_base(synced->node) > closed);
	EXPECT(readback_check() == CROWD_MAX);
	EXPECT(has_full_page(hosts) && has_full_page(deferring));
}

DIRECTED_TEST(a_refusal_is_uncertain_while_a_forwarded_copy_is_delayed)
{
	plan();
	late_copy_plan();
	start();

	const struct submission *s = late_copy_arrange(&hosts[NODES - 1]);

	EXPECT(s && AWAIT(s->height, MINUTE) && !s->code);
	EXPECT(s->error == ERR_TIMEOUT);
}
