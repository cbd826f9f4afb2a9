/* Directed tests of the links that a new validator set needs. SPEC governance
 * 16.12. */
#include "bridge/signing/rotations.h"
#include "tests/nodesim/bridge.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/growth.h"

#include <stdlib.h>
#include <string.h>

#define LINK_ENTRY_BYTES 16U
/* Less than the time after which a blocked set lapses. */
#define PROMPTLY (30 * SECOND)

static void give_account(const struct host *h)
{
	struct genesis *g = &world.genesis;

	for (uint32_t i = 0; i < g->account_count; i++) {
		if (public_key_equal(&g->accounts[i].key, host_key(h)))
			return;
	}
	MUST(genesis_add_account(g, host_key(h), g->accounts[0].stake, 0, "",
				 NULL));
}

static void plan_growth(uint32_t protocol, unsigned founders)
{
	plan_with(protocol, founders);
	growth_plan();
	world_set("constitutional.delay_ms", 0);
	world_set("constitutional.voting_ms", 10000);
	world_set("constitutional.timelock_ms", 0);
	world_make_private();
	/* A declaration before the election needs an account. */
	EACH_NODE (h)
		give_account(h);
}

/* The hosts from `first_closed` on have closed ports. */
static void start_growth(unsigned first_closed)
{
	for (unsigned i = first_closed; i < NODES; i++)
		network_close_port(&hosts[i]);
	world_found();
	growth_join(hosts);
	EXPECT(liveness_check_finality());
}

static struct action weight_of(unsigned host, uint64_t weight)
{
	return (struct action){.kind = ACTION_VALIDATORS,
			       .validators = {*host_key(&hosts[host]), weight}};
}

static void expect_set(uint32_t count)
{
	task_sleep(PROMPTLY);
	EXPECT(oracle.validators.count == count);
	EXPECT(liveness_check_finality());
}

static bool links_row_has(struct host *h, const char *text)
{
	const struct admin_check row = reports_health_row(h, "links");

	sim_log("links of %s: %s", h->name, row.text);
	return row.is_warning && strstr(row.text, text);
}

/* As `validator declare` does, or a node that ignores its links. */
static void declare(const struct host *h)
{
	struct payload p = {.kind = PAYLOAD_DECLARE,
			    .declare = {.protocol = PROTOCOL_VERSION,
					.host = {(const uint8_t *)"", 0}}};

	EXPECT(AWAIT(oracle.checkpoint_height, 2 * MINUTE));
	EXPECT(governance_last_checkpoint(
		ledger_governance(host_enter(hosts)->ledger), &p.declare.height,
		&p.declare.checkpoint));

	const struct submission *s =
		clients_send_entered(h->key, &p, ADMIN_WAIT_FINALIZED, HOUR);

	host_leave();
	EXPECT(AWAIT(s->answered, MINUTE) && !s->error && !s->code);
}

static void check_closed_ports(uint32_t protocol)
{
	plan_growth(protocol, 1);
	start_growth(1);
	growth_elect(0);
	task_sleep(7 * SECOND);
	for (unsigned i = 0; i < FOUNDERS; i++)
		EXPECT(links_row_has(&hosts[i], "validators cannot connect"));
	task_sleep(11 * MINUTE);
	expect_set(1);
	EXPECT(!oracle.has_next_validators);
	for (unsigned i = 0; i < FOUNDERS; i++)
		EXPECT(links_row_has(&hosts[i], "no link between"));
	network_heal();
	expect_set(4);
}

DIRECTED_TEST(seats_wait_until_ports_open)
{
	check_closed_ports(PROTOCOL_VERSION);
}

DIRECTED_TEST(seats_wait_under_an_old_protocol)
{
	check_closed_ports(8);
}

/* The last set works, but the founder and the two closed hosts would halt. */
DIRECTED_TEST(seats_avoid_an_unlinked_intermediate_set)
{
	plan_growth(PROTOCOL_VERSION, 1);
	hosts[1].runs_as_observer = true;
	start_growth(2);
	growth_elect(0);
	/* Neither host learns of the other's declaration in time. */
	network.delay = SECOND;
	task_sleep(MINUTE);
	network.delay = MS;
	expect_set(2);
	EXPECT(oracle_is_validator(&hosts[2]));
	EXPECT(!oracle.has_next_validators);
	hosts[1].runs_as_observer = false;
	restart(&hosts[1]);
	expect_set(4);
}

DIRECTED_TEST(seats_do_not_wait_for_offline_nodes)
{
	plan_growth(PROTOCOL_VERSION, 1);
	start_growth(NODES);
	host_kill(&hosts[2]);
	host_kill(&hosts[3]);
	growth_elect(0);
	expect_set(2);
}

DIRECTED_TEST(seats_stay_empty_across_a_restart_of_the_founder)
{
	plan_growth(PROTOCOL_VERSION, 1);
	start_growth(1);
	growth_elect(0);
	expect_set(1);
	network_isolate(&hosts[2]);
	network_isolate(&hosts[3]);
	restart(hosts);
	task_sleep(NET_REDIAL_MAX_MS * MS);
	network_heal();
	for (unsigned i = 1; i < NODES; i++)
		network_close_port(&hosts[i]);
	expect_set(1);
}

DIRECTED_TEST(seats_delay_no_removal_or_upgrade)
{
	plan_growth(PROTOCOL_VERSION - 1, FOUNDERS);
	world_set("technical.quorum_bp", 1);
	start_growth(FOUNDERS);
	for (unsigned i = 1; i < FOUNDERS; i++)
		network_block(&hosts[i], &hosts[4]);

	const struct action actions[] = {weight_of(4, 1), weight_of(3, 0)};
	const struct action upgrade = {
		.kind = ACTION_UPGRADE,
		.upgrade = {PROTOCOL_VERSION, {{1}}, oracle.height + 60}};

	growth_pass(TYPE_CONSTITUTIONAL, actions, 2);
	EXPECT(AWAIT(oracle.validators.count == 3, 11 * SECOND));
	growth_pass(TYPE_TECHNICAL, &upgrade, 1);
	finalise(hosts, 60);
	EXPECT(oracle.protocol == PROTOCOL_VERSION);
	EXPECT(!oracle_is_validator(&hosts[4]));
}

/* Without host 1, the set needs the link between the two closed hosts. */
DIRECTED_TEST(seats_skip_the_unlinked_step_of_a_replacement)
{
	plan_growth(PROTOCOL_VERSION, FOUNDERS);
	start_growth(NODES);
	network_close_port(&hosts[2]);
	network_close_port(&hosts[3]);

	const struct action actions[] = {weight_of(4, 1), weight_of(1, 0)};

	growth_pass(TYPE_CONSTITUTIONAL, actions, 2);
	expect_set(4);
	EXPECT(links_row_has(hosts, "no link between"));
	EXPECT(AWAIT(oracle_is_validator(&hosts[4]), 11 * MINUTE));
	expect_set(4);
}

/* The links close between the declarations and the execution. */
static void create_unlinked_set(void)
{
	EXPECT(AWAIT(oracle.checkpoint_height, 2 * MINUTE));
	growth_elect(0);
	for (unsigned i = 1; i < FOUNDERS; i++) {
		declare(&hosts[i]);
		network_close_port(&hosts[i]);
	}
	expect_set(1);
	EXPECT(oracle.has_next_validators);
}

DIRECTED_TEST(seats_wait_for_links_that_closed_after_the_declarations)
{
	plan_growth(PROTOCOL_VERSION, 1);
	world_set("consensus.heartbeat_ms", 0);
	start_growth(NODES);
	create_unlinked_set();
	network_heal();
	expect_set(4);
}

DIRECTED_TEST(seats_that_were_forced_delay_a_removal_until_the_lapse)
{
	plan_growth(PROTOCOL_VERSION, 2);
	network_block(&hosts[1], &hosts[2]);
	start_growth(NODES);

	const struct action addition =
		weight_of(2, world.genesis.validators[0].weight);
	const struct action removal = weight_of(1, 0);

	growth_pass(TYPE_CONSTITUTIONAL, &addition, 1);
	expect_set(2);
	declare(&hosts[2]);
	growth_pass(TYPE_CONSTITUTIONAL, &removal, 1);
	EXPECT(oracle.has_next_validators);
	EXPECT(AWAIT(!oracle_is_validator(&hosts[1]), 11 * MINUTE));
	expect_set(2);
}

DIRECTED_TEST(seats_without_links_cause_no_rotation)
{
	plan_growth(PROTOCOL_VERSION, 1);
	bridge_plan();
	start_growth(1);
	EXPECT(bridge_open(2 * MINUTE));
	growth_elect(0);
	expect_set(1);
	declare(&hosts[1]);
	expect_set(2);
	declare(&hosts[2]);
	expect_set(2);
	EXPECT(oracle.has_next_validators);
	/* A set with rotations would never lapse. */
	EXPECT(AWAIT(!oracle.has_next_validators, 11 * MINUTE));
	EXPECT(oracle.validators.count == 2 && evm_latest()->epoch == 2);
	network_heal();
	growth_await_validators();
	bridge_settle();
	EXPECT(evm_latest()->epoch > 2);
}

static const struct host *liar;

static bool drops_reports(const struct host *from, const struct host *to,
			  uint8_t kind)
{
	return from == liar && kind == WIRE_LINKS;
}

static int compare_entries(const void *a, const void *b)
{
	return memcmp(a, b, LINK_ENTRY_BYTES);
}

/* From now on, the host claims links to the first `count` hosts. */
static void lie(const struct host *h, size_t count)
{
	uint8_t entries[NODES][LINK_ENTRY_BYTES] = {0};

	for (size_t i = 0; i < count; i++)
		memcpy(entries[i], host_key(&hosts[i])->b,
		       LINK_ENTRY_BYTES - 1);
	qsort(entries, count, LINK_ENTRY_BYTES, compare_entries);
	for (unsigned i = 0; i < NODES; i++)
		network_send(network_of(h), i, NET_CONTROL, WIRE_LINKS,
			     (struct bytes){(const uint8_t *)entries,
					    count * LINK_ENTRY_BYTES});
	liar = h;
	network.drops = drops_reports;
}

DIRECTED_TEST(seats_ignore_links_that_a_candidate_invents)
{
	plan_growth(PROTOCOL_VERSION, 1);
	start_growth(1);
	lie(&hosts[1], NODES);
	create_unlinked_set();
}

DIRECTED_TEST(seats_are_taken_although_a_validator_denies_its_links)
{
	plan_growth(PROTOCOL_VERSION, FOUNDERS);
	start_growth(FOUNDERS);
	lie(&hosts[1], 0);

	const struct action action = weight_of(4, 1);

	growth_pass(TYPE_CONSTITUTIONAL, &action, 1);
	expect_set(5);
}

DIRECTED_TEST(seats_that_lose_their_link_are_named)
{
	plan_with(PROTOCOL_VERSION, 3);
	start();
	network_block(&hosts[1], &hosts[2]);
	restart(&hosts[2]);
	task_sleep(PROMPTLY);
	EXPECT(links_row_has(hosts, "no quorum is fully connected"));
	EXPECT(!strstr(reports_health_row(hosts, "quorum").text, "recovering"));
}

/* --- Removals. Without LEAVER, a quorum needs the link between B and C. --- */

#define HOST_B (&hosts[1])
#define HOST_C (&hosts[2])
#define LEAVER (&hosts[3])
/* Longer than the life of a next set, and than its wait for signatures. */
#define BEYOND_LAPSE (11 * MINUTE)

static void plan_removal(uint32_t protocol, unsigned validators)
{
	plan_with(protocol, validators);
	growth_plan();
	for (unsigned i = 0; i < validators; i++)
		world.genesis.validators[i].weight = 100;
	world_set("constitutional.delay_ms", 0);
	world_set("constitutional.voting_ms", 10000);
	world_set("constitutional.timelock_ms", 0);
}

static void cut_link(void)
{
	network_block(HOST_B, HOST_C);
	task_sleep(10 * SECOND);
}

static void start_without_link(void)
{
	plan_removal(PROTOCOL_VERSION, FOUNDERS);
	start();
	cut_link();
}

static void send_leave(const struct host *h)
{
	const struct payload payload = {.kind = PAYLOAD_LEAVE};
	const struct submission *s = clients_send(hosts, h->key, &payload,
						  ADMIN_WAIT_FINALIZED, HOUR);

	EXPECT(AWAIT(s->answered, MINUTE) && !s->error && !s->code);
}

static void vote_out(unsigned host)
{
	const struct action action = weight_of(host, 0);

	growth_pass(TYPE_CONSTITUTIONAL, &action, 1);
}

/* A liar announces no set either, although its node knows the true links. */
WRAP(epoch_may_name);
bool wrap_epoch_may_name(struct node *n, uint64_t time_ms,
			 struct hash *set_change)
{
	return sim.host != liar && real_epoch_may_name(n, time_ms, set_change);
}

static void expect_removal_after_repair(void)
{
	network_heal();
	expect_set(3);
	EXPECT(!oracle_is_validator(LEAVER));
}

static struct bytes sign_vote(uint8_t out[STATEMENT_BYTES],
			      struct signature *signature, const struct host *h,
			      uint8_t digest)
{
	const struct statement vote = {.kind = VOTE_NOTARIZE,
				       .epoch = oracle.validators.epoch,
				       .view = 1,
				       .digest = {{digest}}};

	statement_bytes(out, &world.genesis_hash, &vote);
	sign_message(signature, h->key, out, STATEMENT_BYTES);
	return (struct bytes){out, STATEMENT_BYTES};
}

/* Submit evidence that the host has signed two conflicting votes. */
static void accuse(const struct host *h)
{
	const uint32_t index =
		validator_set_find(&oracle.validators, host_key(h));
	uint8_t statements[2][STATEMENT_BYTES], raw[1024];
	struct evidence e = {.kind = EVIDENCE_TWO_NOTARIZE,
			     .epoch = oracle.validators.epoch,
			     .view = 1,
			     .signer = index};
	struct writer w;

	e.first = sign_vote(statements[0], &e.first_signature, h, 1);
	e.second = sign_vote(statements[1], &e.second_signature, h, 2);
	writer_init(&w, raw, sizeof(raw));
	evidence_write(&w, &e);

	const struct payload payload = {.kind = PAYLOAD_EVIDENCE,
					.evidence = {{raw, w.size}}};
	const struct submission *s = clients_send(hosts, hosts->key, &payload,
						  ADMIN_WAIT_FINALIZED, HOUR);

	EXPECT(AWAIT(s->answered, MINUTE) && !s->error && !s->code);
}

static void check_departure(void)
{
	start();
	cut_link();
	EXPECT(links_row_has(LEAVER, "a removal may have to wait: no link"));
	send_leave(LEAVER);
	expect_set(4);
	for (unsigned i = 0; i < FOUNDERS; i++)
		EXPECT(links_row_has(&hosts[i], "a removal waits: no link"));
	EXPECT(!reports_can_stop(LEAVER));
	task_sleep(BEYOND_LAPSE - MINUTE);
	expect_set(4);
	EXPECT(links_row_has(hosts, "a removal waits: no link"));
	/* The set has just lapsed and been created again. */
	EXPECT(!reports_health_row(hosts, "validators").ok);
	expect_removal_after_repair();
	EXPECT(reports_can_stop(LEAVER));
	EXPECT(reports_health_row(hosts, "validators").ok);
}

DIRECTED_TEST(removal_by_departure_waits_for_a_link)
{
	plan_removal(PROTOCOL_VERSION, FOUNDERS);
	check_departure();
}

DIRECTED_TEST(removal_waits_under_an_old_protocol_without_a_heartbeat)
{
	plan_removal(8, FOUNDERS);
	world_set("consensus.heartbeat_ms", 0);
	check_departure();
}

DIRECTED_TEST(removal_by_vote_waits_for_a_link)
{
	start_without_link();
	vote_out(3);
	expect_set(4);
	EXPECT(links_row_has(hosts, "a removal waits: no link"));
	expect_removal_after_repair();
}

DIRECTED_TEST(removal_of_weight_waits_for_a_link)
{
	start_without_link();

	const struct action actions[] = {weight_of(0, 1), weight_of(3, 1)};

	growth_pass(TYPE_CONSTITUTIONAL, actions, 2);
	expect_set(4);
	EXPECT(oracle.validators.epoch == 0);
	EXPECT(links_row_has(hosts, "a change of the set waits: no link"));
	network_heal();
	expect_set(4);
	EXPECT(oracle.validators.epoch == 1);
}

DIRECTED_TEST(removal_of_an_end_of_the_missing_link_does_not_wait)
{
	start_without_link();
	send_leave(HOST_C);
	expect_set(3);
}

DIRECTED_TEST(removal_is_neither_forced_nor_prolonged_by_the_leavers_reports)
{
	start_without_link();
	lie(LEAVER, 0);
	send_leave(LEAVER);
	expect_set(4);
	expect_removal_after_repair();
}

DIRECTED_TEST(removal_keeps_waiting_across_restarts)
{
	start_without_link();
	send_leave(LEAVER);
	for (unsigned i = FOUNDERS; i-- > 0;) {
		host_kill(&hosts[i]);
		task_sleep(10 * SECOND);
		host_start(&hosts[i]);
		expect_set(4);
	}
	expect_removal_after_repair();
}

DIRECTED_TEST(removal_completes_although_the_leaver_has_stopped)
{
	start_without_link();
	send_leave(LEAVER);
	expect_set(4);
	host_kill(LEAVER);
	task_sleep(BEYOND_LAPSE);
	expect_removal_after_repair();
}

DIRECTED_TEST(removal_ignores_a_link_that_one_end_invents)
{
	start_without_link();
	lie(HOST_B, NODES);
	send_leave(LEAVER);
	expect_set(4);
}

DIRECTED_TEST(removal_ignores_a_liar_that_no_quorum_needs)
{
	plan_removal(PROTOCOL_VERSION, FOUNDERS + 1);
	start();
	lie(HOST_B, 0);
	send_leave(LEAVER);
	expect_set(4);
}

DIRECTED_TEST(removal_that_a_liar_delays_ends_with_a_vote_against_it)
{
	plan_removal(PROTOCOL_VERSION, FOUNDERS);
	start();
	lie(HOST_B, 0);
	task_sleep(SECOND);
	send_leave(LEAVER);
	vote_out(1);
	expect_set(4);
	EXPECT(AWAIT(!oracle_is_validator(HOST_B), BEYOND_LAPSE));
	expect_set(2);
}

DIRECTED_TEST(removal_for_evidence_does_not_wait)
{
	start_without_link();
	accuse(LEAVER);
	EXPECT(AWAIT(!oracle_is_validator(LEAVER), 10 * SECOND));
	expect_removal_after_repair();
}

DIRECTED_TEST(removal_for_evidence_is_not_delayed_by_the_offenders_reports)
{
	plan_removal(PROTOCOL_VERSION, FOUNDERS);
	start();
	lie(HOST_B, 0);
	task_sleep(SECOND);
	send_leave(LEAVER);
	expect_set(4);
	accuse(HOST_B);
	expect_set(2);
	EXPECT(!oracle_is_validator(HOST_B));
}

/* The ledger removes an offender only while there is no next set. Starting the
 * unlinked set would halt the network with the offender in it. */
DIRECTED_TEST(removal_for_evidence_follows_the_lapse_of_a_waiting_set)
{
	start_without_link();
	send_leave(LEAVER);
	accuse(HOST_B);
	expect_set(4);
	EXPECT(AWAIT(!oracle_is_validator(HOST_B), BEYOND_LAPSE));
	expect_set(2);
}

static uint64_t signers_busy_until;

WRAP(rotations_sign);
void wrap_rotations_sign(struct bridge_chain *c)
{
	if (sim.now >= signers_busy_until)
		real_rotations_sign(c);
}

/* The rotation to the gateway's second epoch, or NULL. */
static const struct chain_rotation *first_rotation(void)
{
	const struct governance *g = ledger_governance(hosts->node->ledger);

	return governance_rotation(g, governance_chain_at(g, 0)->id, 2);
}

DIRECTED_TEST(removal_waits_before_its_rotation_is_signed)
{
	plan_removal(PROTOCOL_VERSION, FOUNDERS);
	bridge_plan();
	start();
	EXPECT(bridge_open(2 * MINUTE));
	cut_link();
	send_leave(LEAVER);
	expect_set(4);
	restart(hosts);
	task_sleep(BEYOND_LAPSE);
	EXPECT(first_rotation()->signatures.weight == 0);

	const struct payment *p = bridge_decide(PAYMENT_SMALL);

	EXPECT(AWAIT(p->state == STATE_EXECUTED, 5 * MINUTE));
	EXPECT(evm_latest()->epoch == 1);
	signers_busy_until = sim.now + 15 * SECOND;
	network_heal();
	EXPECT(AWAIT(!oracle_is_validator(LEAVER), PROMPTLY));
	EXPECT(first_rotation()->certified);
	host_kill(LEAVER);
	bridge_settle();
	EXPECT(AWAIT(evm_latest()->epoch == 2, 5 * MINUTE));
}
