#include "tests/unit/bridge/power_network.h"

#include "base/arena.h"
#include "config/config.h"

#include <ev.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include <cmocka.h>

#define STEP_MS 50U

struct message {
	struct test_node *from, *to;
	enum bridge_message kind;
	size_t size;
	struct message *prev, *next;
	uint8_t data[];
};

struct power_network net;
static struct ev_loop *loop;
static struct message *messages;

uint64_t stepped_mono_ms(void) __asm__("__wrap_clock_mono_ms");
uint64_t stepped_mono_ms(void)
{
	return net.now_ms;
}

uint64_t stepped_wall_ms(void) __asm__("__wrap_clock_wall_ms");
uint64_t stepped_wall_ms(void)
{
	return net.now_ms;
}

const struct governance *gov(void)
{
	return ledger_governance(net.world->l);
}

/* --- The host --- */

static void wake_at(void *context, uint64_t mono_ms)
{
	((struct test_node *)context)->wake_ms = mono_ms;
}

static bool is_in_sync(void *context)
{
	return !((struct test_node *)context)->is_behind;
}

static bool is_validator(void *context)
{
	return (struct test_node *)context < &net.nodes[VALIDATORS];
}

static struct submission *find(struct test_node *n, const struct payload *p)
{
	for (size_t i = 0; i < n->submission_count; i++) {
		const struct payload *other = &n->submissions[i].payload;

		if (other->kind == p->kind &&
		    (p->kind == PAYLOAD_POWER_PAGE
			     ? other->power_page.kind == p->power_page.kind
			     : other->power_confirm.page ==
				       p->power_confirm.page))
			return &n->submissions[i];
	}
	return NULL;
}

static void remove_submission(struct test_node *n, struct submission *s)
{
	free(s->data);
	*s = n->submissions[--n->submission_count];
}

static bool enqueue(void *context, const struct payload *p)
{
	struct test_node *n = context;
	struct submission *s = find(n, p);

	if (s)
		return s->is_decided && s->result == ERR_OK;
	if (n->submission_count == SUBMISSIONS_MAX)
		remove_submission(n, n->submissions);
	s = &n->submissions[n->submission_count++];
	*s = (struct submission){.payload = *p};
	if (p->kind == PAYLOAD_POWER_PAGE && p->power_page.data.size > 0) {
		s->data = mem_copy(p->power_page.data.data,
				   p->power_page.data.size);
		s->payload.power_page.data.data = s->data;
	}
	return false;
}

static void forget(void *context, const struct payload *p)
{
	if (find(context, p))
		remove_submission(context, find(context, p));
}

static enum err rejection(void *context, const struct payload *p)
{
	return find(context, p) ? find(context, p)->result : ERR_OK;
}

static void dispute(void *context, const struct public_key *validator)
{
	const struct test_node *n = context;

	assert_false(public_key_equal(validator, &n->key));
}

static void label(void *context, char out[NODE_LABEL_BYTES],
		  const struct public_key *key)
{
	(void)context;
	node_label(out, "", key);
}

static bool send_message(void *context, const struct public_key *peer,
			 enum bridge_message kind, struct bytes body)
{
	struct test_node *from = context;
	struct test_node *to = net.nodes;

	while (to < net.nodes + NODES && !public_key_equal(&to->key, peer))
		to++;
	if (to == net.nodes + NODES || to->is_cut_off ||
	    (from == &net.nodes[REMOTE] && is_validator(to)))
		return false;

	struct message *m = mem_alloc(sizeof(*m) + body.size);

	*m = (struct message){from, to, kind, body.size, NULL, NULL};
	memcpy(m->data, body.data, body.size);
	DL_APPEND(messages, m);
	return true;
}

static bool relay(void *context, struct public_key *out, size_t index)
{
	*out = net.nodes[OBSERVER].key;
	return context == &net.nodes[REMOTE] && index == 0;
}

/* --- Time --- */

static void lie(const struct message *m)
{
	uint8_t result[HASH_BYTES + 2 + 8];
	struct writer w;
	struct hash id;

	hash_bytes(&id, "bcai-gov/power-route/1", m->data + 1, m->size - 1);
	writer_init(&w, result, sizeof(result));
	write_bytes(&w, id.b, HASH_BYTES);
	write_u16(&w, m->to->conduct == CLAIMS_ZERO ? ERR_BELOW_MINIMUM_STAKE
						    : ERR_OK);
	write_u64(&w, 0);
	send_message(m->to, &m->from->key, BRIDGE_POWER_RESULT,
		     (struct bytes){result, w.size});
}

static void deliver(void)
{
	while (messages) {
		struct message *m = messages;

		DL_DELETE(messages, m);
		if (m->to->conduct == HONEST)
			assert_true(mainchain_on_message(
				m->to->bridge, &m->from->key, m->kind,
				(struct bytes){m->data, m->size}));
		else if (m->to->conduct != SILENT)
			lie(m);
		free(m);
	}
}

enum err network_apply(const struct public_key *key, uint64_t nonce,
		       struct payload payload)
{
	struct tx tx = tx_of(0, nonce, payload);
	enum err code = ERR_OK;
	uint32_t count = 0;

	tx.account = *key;
	tx.valid_until_ms = net.now_ms + MS_HOUR;
	begin(net.world, net.now_ms > net.world->time_ms
				 ? net.now_ms - net.world->time_ms
				 : 0);

	const enum err e = apply(net.world, &code, &tx);

	end(net.world);
	if (payload.kind == PAYLOAD_POWER_PAGE &&
	    payload.power_page.kind == PAGE_ENTRIES &&
	    !power_page_check_form(&count, &payload.power_page, NULL))
		net.entries += count;
	for (unsigned i = 0; i < NODES; i++)
		mainchain_on_block(net.nodes[i].bridge);
	return e ? e : code;
}

static void include(struct test_node *n)
{
	for (size_t i = 0; i < n->submission_count; i++) {
		struct submission *s = &n->submissions[i];

		if (s->is_decided)
			continue;
		s->result = network_apply(&n->key, n->nonce++, s->payload);
		s->is_decided = true;
	}
}

void network_run(uint64_t span_ms)
{
	for (uint64_t i = 0; i < span_ms; i += STEP_MS) {
		net.now_ms += STEP_MS;
		deliver();
		for (struct test_node *n = net.nodes; n < net.nodes + NODES;
		     n++) {
			include(n);
			if (net.now_ms < n->wake_ms)
				continue;
			n->wake_ms = UINT64_MAX;
			mainchain_poll(n->bridge);
		}
		ev_run(loop, EVRUN_NOWAIT);
		token_chain_respond();
		if (net.now_ms >= net.world->time_ms + MS_SECOND)
			idle(net.world, net.now_ms - net.world->time_ms);
	}
}

/* --- Set-up --- */

static void configure(struct test_node *n, const char *key, const char *value)
{
	struct err_text text = {""};

	if (config_set_value(n->config, key, value, CONFIG_FLAG, &text))
		fail_msg("%s", text.text);
}

static void stop(struct test_node *n)
{
	mainchain_free(&n->bridge);
	if (n->config)
		config_free(&n->config);
	while (n->submission_count > 0)
		remove_submission(n, n->submissions);
}

void network_restart(unsigned node, bool has_chain)
{
	struct test_node *n = &net.nodes[node];
	struct err_text text = {""};
	char yaml[256];

	stop(n);
	n->config = config_new();
	n->wake_ms = UINT64_MAX;
	configure(n, "data_dir", "/nonexistent");
	(void)snprintf(yaml, sizeof(yaml),
		       "{chain_id: %u, endpoints: [\"http://%u.invalid\"]%s}",
		       MOCK_CHAIN_ID, node, net.chain_settings);
	if (has_chain)
		configure(n, "main_chain", yaml);

	const struct bridge_host host = {
		.loop = loop,
		.config = config_get(n->config),
		.ledger = net.world->l,
		.genesis_hash = net.world->hash,
		.node_key = n->key,
		.context = n,
		.wake_at = wake_at,
		.is_in_sync = is_in_sync,
		.is_validator = is_validator,
		.submit = enqueue,
		.forget = forget,
		.rejection = rejection,
		.send = send_message,
		.relay = relay,
		.dispute = dispute,
		.label = label,
	};

	if (mainchain_open(&n->bridge, &host, &text))
		fail_msg("%s", text.text);
}

int network_plan(void **state)
{
	(void)state;
	memset(&net, 0, sizeof(net));
	chain = (struct token_chain){.clock = TOKEN_CLOCK_BLOCK,
				     .supply = MOCK_SUPPLY};
	loop = ev_loop_new(0);
	net.now_ms = START_MS;
	net.chain_settings = "";
	net.token = (struct power_token){.source = TOKEN_SOURCE_ERC5805,
					 .clock = TOKEN_CLOCK_BLOCK,
					 .chain = MOCK_CHAIN_ID,
					 .address = {{0xab}},
					 .decimals = 6,
					 .symbol = "GOV"};
	net.world = mem_alloc(sizeof(*net.world));

	struct genesis *g = &net.world->genesis;

	genesis_init(g);
	memcpy(g->chain_id, "test", sizeof("test"));
	g->time_ms = START_MS;
	g->protocol = PROTOCOL_TOKEN_POWER;
	genesis_params_fast(g);
	for (unsigned i = 0; i < NODES; i++)
		net.nodes[i].key = account_key(1000 + i);
	for (unsigned i = 0; i < VALIDATORS; i++)
		assert_int_equal(genesis_add_validator(g, &net.nodes[i].key, 1,
						       "", NULL),
				 ERR_OK);
	return genesis_param_set(g, "epoch.length_ms", MS_DAY, NULL) ||
	       genesis_param_set(g, "standard.voting_ms", 60 * MS_SECOND,
				 NULL) ||
	       genesis_param_set(g, "power.outage_ms", 12 * MS_SECOND, NULL);
}

void network_start(void)
{
	genesis_set_token(&net.world->genesis, &net.token);
	world_start(net.world);
	for (unsigned i = 0; i < NODES; i++)
		network_restart(i, i < VALIDATORS);
	network_run(10 * MS_SECOND);
}

int network_end(void **state)
{
	(void)state;
	deliver();
	for (unsigned i = 0; i < NODES; i++)
		stop(&net.nodes[i]);
	world_free(net.world);
	ev_loop_destroy(loop);
	return 0;
}
