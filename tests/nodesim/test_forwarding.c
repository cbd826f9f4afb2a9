/* Directed tests of transactions that an observer forwards. */
#include "tests/nodesim/directed.h"

static bool was_refused;

static bool note_refusal(const struct host *from, const struct host *to,
			 uint8_t kind)
{
	was_refused |= kind == WIRE_TX_RESULT;
	return false;
}

/* The observer is made to forward the transaction, as if its state had accepted
 * it. A penalty would fail the run. */
DIRECTED_TEST(a_refusal_by_a_ledger_rule_costs_no_penalty)
{
	struct payload own_guardian = {.kind = PAYLOAD_GUARDIANS};
	struct host *observer = &hosts[FOUNDERS];
	const struct submission *s;
	const struct node *n;

	plan();
	start();
	EXPECT(AWAIT(net_peer_is_up(network_of(observer), host_key(hosts)),
		     MINUTE));
	own_guardian.guardians = (struct payload_guardians){
		{secret_key_public(world.probe_key), 1}, 1};
	s = clients_send(observer, world.probe_key, &own_guardian,
			 ADMIN_WAIT_FINALIZED, HOUR);
	EXPECT(s->error == ERR_MALFORMED);
	network.drops = note_refusal;
	n = host_enter(observer);
	MUST(net_send(n->net, host_key(hosts), NET_BATCH, WIRE_TX_FORWARD,
		      s->raw.data, s->raw.size));
	host_leave();
	EXPECT(AWAIT(was_refused, SECOND));
}

/* An observer that is elected while it forwards a transaction has this mark. */
DIRECTED_TEST(a_validator_forgets_its_wait_as_an_observer)
{
	plan();
	world_set("consensus.heartbeat_ms", 0);
	start();
	hosts->node->forward.waits_ms = host_uptime(hosts) / MS;
	task_sleep(2 * MINUTE);
	EXPECT(reports_health_row(hosts, "finality").ok);
	EXPECT(reports_can_stop(hosts));
}
