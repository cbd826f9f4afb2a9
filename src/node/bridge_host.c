#include "node/bridge_host.h"

#include "base/network_time.h"
#include "bridge/bridge.h"
#include "node/archive/archive.h"
#include "node/monitor/concerned.h"
#include "node/monitor/hooks.h"
#include "node/state.h"
#include "node/sync/closed_ballots.h"

static void wake_at(void *context, uint64_t mono_ms)
{
	struct node *n = context;

	if (!n->stopping)
		node_arm(n, &n->bridge_timer, mono_ms);
}

static bool is_in_sync(void *context)
{
	return sync_is_current(context);
}

static bool is_validator(void *context)
{
	return node_is_validator(context);
}

static bool next_set_waits(void *context)
{
	return seating_must_wait(context);
}

static bool submit(void *context, const struct payload *p)
{
	const struct node *n = context;

	return own_txs_say(n->own_txs, p);
}

static void forget(void *context, const struct payload *p)
{
	const struct node *n = context;

	own_txs_take_back(n->own_txs, p);
}

static enum err rejection(void *context, const struct payload *p)
{
	const struct node *n = context;

	return own_txs_problem(n->own_txs, p);
}

static bool send_message(void *context, const struct public_key *peer,
			 enum bridge_message kind, struct bytes message)
{
	const struct node *n = context;
	const uint8_t wire = kind == BRIDGE_POWER_REQUEST ? WIRE_POWER_REQUEST
							  : WIRE_POWER_RESULT;

	return net_send(n->net, peer, wire_kind_class(wire), wire, message.data,
			message.size) == ERR_OK;
}

static bool relay(void *context, struct public_key *out, size_t index)
{
	const struct node *n = context;

	if (index >= n->tx_relay.offer_count)
		return false;
	*out = n->tx_relay.offers[index].peer;
	return true;
}

static void alert(void *context, const char *kind, uint32_t proposal)
{
	struct node *n = context;
	const struct admin_event ev = {
		.type = ADMIN_EVENT_ALERT,
		.height = commit_durable_height(n),
		.time_ms = network_time_ms(),
		.proposal = proposal,
		.reason = kind,
	};

	monitor_on_chain_alert(n, kind);
	admin_publish(n->admin, &ev);
}

static void dispute(void *context, const struct public_key *validator)
{
	concerned_note(context, RULE_POWER_DISPUTED, validator);
}

static void label(void *context, char out[NODE_LABEL_BYTES],
		  const struct public_key *key)
{
	label_of_key(out, context, key);
}

static void respond(void *context, uint64_t ticket, enum err code,
		    const char *text, struct json_t *result)
{
	const struct node *n = context;

	admin_answer(n->admin, ticket, code, text, result);
}

static void resume(void *context)
{
	const struct node *n = context;

	admin_resume(n->admin);
}

static uint64_t base_height(void *context)
{
	return commit_base(context);
}

static uint64_t durable_height(void *context)
{
	return commit_durable_height(context);
}

static enum err fetch_block(void *context, struct store **out, uint64_t height,
			    struct err_text *text)
{
	struct shelf shelf;
	enum err e = archive_block(context, &shelf, height, text);

	if (e == ERR_OK)
		*out = shelf.store;
	return e;
}

static uint64_t next_height(void *context, uint64_t height)
{
	return archive_next_height(context, height);
}

static enum err read_retired(void *context, uint8_t **data, size_t *size,
			     struct bytes key)
{
	return closed_ballots_get_retired(context, data, size, key);
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	const struct node *n = w->data;

	(void)loop;
	(void)events;
	mainchain_poll(n->mainchain);
}

enum err bridge_host_open(struct node *n, struct err_text *text)
{
	const struct bridge_host host = {
		.loop = n->loop,
		.config = n->config,
		.ledger = n->ledger,
		.store = n->store,
		.genesis_hash = n->genesis_hash,
		.node_key = *secret_key_public(n->key),
		.context = n,
		.wake_at = wake_at,
		.is_in_sync = is_in_sync,
		.is_validator = is_validator,
		.next_set_waits = next_set_waits,
		.submit = submit,
		.forget = forget,
		.rejection = rejection,
		.send = send_message,
		.relay = relay,
		.alert = alert,
		.dispute = dispute,
		.label = label,
		.respond = respond,
		.resume = resume,
		.base_height = base_height,
		.durable_height = durable_height,
		.fetch_block = fetch_block,
		.next_height = next_height,
		.read_retired = read_retired,
	};

	ev_timer_init(&n->bridge_timer, on_timer, 0, 0);
	n->bridge_timer.data = n;
	return mainchain_open(&n->mainchain, &host, text);
}

void bridge_host_on_message(struct node *n, const struct public_key *peer,
			    uint8_t kind, struct bytes body)
{
	if (!mainchain_on_message(n->mainchain, peer,
				  kind == WIRE_POWER_REQUEST
					  ? BRIDGE_POWER_REQUEST
					  : BRIDGE_POWER_RESULT,
				  body))
		net_peer_penalise(n->net, peer, 20,
				  "sent an invalid message about voting power");
}

void bridge_host_close(struct node *n)
{
	mainchain_free(&n->mainchain);
	ev_timer_stop(n->loop, &n->bridge_timer);
}
