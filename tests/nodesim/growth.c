#include "tests/nodesim/growth.h"

#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

/* A slow network can miss the end of a vote, and a node's own transaction can
 * take the nonce of `leave`. */
#define ATTEMPTS 8U

static bool has_closed_ports;

void growth_plan(void)
{
	world_set("constitutional.quorum_bp", 1);
}

void growth_join(struct host *sponsor)
{
	REQUIRE(AWAIT(sponsor->node, LIVENESS_LIMIT),
		"running: %s does not start", sponsor->name);
	EACH_NODE (h) {
		if (world.founders & host_bit(h))
			continue;
		if (world.is_private)
			operator_admit(sponsor, h);
		world_install(h);
		operator_join(h, host_bit(sponsor),
			      h < hosts + ARCHIVES || sim_one_in(2));
		host_start(h);
	}
}

static const struct submission *transact(struct host *h,
					 const struct secret_key *key,
					 const struct payload *payload)
{
	const struct submission *s =
		clients_send(h, key, payload, ADMIN_WAIT_FINALIZED, HOUR);

	REQUIRE(AWAIT(s->answered, LIVENESS_LIMIT),
		"finality: %s does not finalise tx %u", h->name,
		clients_number(s));
	return s;
}

static bool has_opened(uint32_t proposal)
{
	const struct node *n = host_enter(hosts);

	if (!n)
		return false;

	const struct proposal *p =
		governance_proposal(ledger_governance(n->ledger), proposal);

	host_leave();
	return p->state != STATE_SUBMITTED;
}

static bool pass(const struct payload *motion)
{
	const struct submission *s = transact(hosts, world.probe_key, motion);
	const struct ballot ballot = {s->proposal, CHOICE_FOR};
	const struct payload vote = {.kind = PAYLOAD_VOTE,
				     .vote = {&ballot, 1}};

	REQUIRE(s->proposal, "set-up: the election failed with %s",
		error_name(s->error ? s->error : s->code));
	REQUIRE(AWAIT(has_opened(s->proposal), LIVENESS_LIMIT),
		"deadline: vote %u does not open", s->proposal);
	s = transact(hosts, world.probe_key, &vote);
	return clients_is_confirmed(s) && !s->code;
}

void growth_pass(enum proposal_type type, const struct action *actions,
		 uint32_t count)
{
	const struct payload motion = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = type,
			   .title = {(const uint8_t *)"Growth", 6},
			   .actions = {actions, count}},
	};

	for (unsigned i = 0; !pass(&motion); i++)
		REQUIRE(i < ATTEMPTS, "set-up: the election does not pass");
}

void growth_elect(unsigned removed)
{
	struct action actions[NODES];
	uint32_t count = 0;

	EACH_NODE (h) {
		const bool is_added =
			h < hosts + FOUNDERS && !oracle_is_validator(h);

		if (is_added || (removed & host_bit(h)))
			actions[count++] = (struct action){
				.kind = ACTION_VALIDATORS,
				.validators = {.key = *host_key(h),
					       .weight = is_added}};
	}
	growth_pass(TYPE_CONSTITUTIONAL, actions, count);
}

void growth_close_ports_sometimes(void)
{
	has_closed_ports = sim_one_in(3);
	for (unsigned i = 0; has_closed_ports && i < FOUNDERS; i++) {
		if (!oracle_is_validator(&hosts[i]) && !sim_one_in(4))
			network_close_port(&hosts[i]);
	}
}

void growth_await_validators(void)
{
	if (has_closed_ports) {
		task_sleep(30 * SECOND);
		REQUIRE(liveness_check_finality(),
			"finality: no quorum remains behind closed ports");
		EACH_NODE (h)
			network_open_port(h);
		has_closed_ports = false;
	}
	for (const struct host *h = hosts; h < hosts + FOUNDERS; h++)
		REQUIRE(AWAIT(oracle_is_validator(h), LIVENESS_LIMIT),
			"finality: %s is elected, but does not become a "
			"validator",
			h->name);
}

void growth_leave(struct host *h)
{
	static const struct payload LEAVE = {.kind = PAYLOAD_LEAVE};

	for (unsigned i = 0; transact(h, h->key, &LEAVE)->error; i++) {
		REQUIRE(i < ATTEMPTS, "set-up: %s cannot leave", h->name);
		/* The node's own transactions use the same nonces. */
		task_sleep(3 * SECOND);
	}
}

static bool is_observer(const struct host *h)
{
	return oracle.height > 0 ? !oracle_is_validator(h)
				 : !(world.founders & host_bit(h));
}

static void *admit_observers(void *unused)
{
	for (;;) {
		EACH_NODE (h) {
			for (unsigned i = 0;
			     i < GENERATOR_KEPT_NODES && is_observer(h); i++) {
				operator_admit(&hosts[i], h);
				operator_add_peer(h, &hosts[i]);
			}
		}
		task_sleep(SECOND);
	}
	return NULL;
}

void growth_admit_observers(void)
{
	if (world.is_private)
		task_spawn(NULL, admit_observers, NULL);
}
