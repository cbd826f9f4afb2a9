#include "tests/nodesim/late_copy.h"

#include "node/mempool/forward.h"
#include "node/state.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/task.h"

#include <stdio.h>
#include <string.h>

#define STEP_LIMIT (3 * SECOND)

static const struct secret_key *member;
static const struct secret_key *rival;
static const struct submission *awaited;
static struct host *receiver; /* of the delayed copy */
static bool is_stopped;

void late_copy_plan(void)
{
	member = crowd_add_account();
	rival = crowd_add_account();
}

WRAP(forward_on_tx);
void wrap_forward_on_tx(struct node *n, const struct public_key *peer,
			struct bytes body)
{
	clients_on_forward(body);
	if (!awaited || body.size != awaited->raw.size ||
	    memcmp(body.data, awaited->raw.data, body.size) != 0) {
		real_forward_on_tx(n, peer, body);
		return;
	}
	sim_log("tx %u: this copy is delayed", clients_number(awaited));
	receiver = sim.host;
	awaited = NULL;
}

/* Returns NULL if the node does not respond. */
static const struct submission *
request_name(struct host *h, const struct secret_key *key, const char *name)
{
	const struct payload payload = {
		.kind = PAYLOAD_SET_NAME,
		.set_name.name = {(const uint8_t *)name, strlen(name)}};

	if (!host_enter(h))
		return NULL;

	const struct submission *s =
		clients_send_entered(key, &payload, ADMIN_WAIT_FINALIZED, HOUR);

	host_leave();
	return s;
}

static void rename_rival(const char *name)
{
	const struct submission *s = request_name(receiver, rival, name);

	AWAIT(!s || s->answered, STEP_LIMIT);
}

static void deliver(const struct submission *s)
{
	struct node *n = host_enter(receiver);

	if (!n)
		return;
	sim_log("tx %u: the delayed copy arrives", clients_number(s));
	real_forward_on_tx(n, host_key(s->host), s->raw);
	host_leave();
}

const struct submission *late_copy_arrange(struct host *observer)
{
	static unsigned serial;
	char name[24];

	if (!observer->node || node_is_validator(observer->node))
		return NULL;
	snprintf(name, sizeof(name), "wanted%u", ++serial);

	const struct submission *s = request_name(observer, member, name);

	receiver = NULL;
	awaited = s;
	AWAIT(!s || s->answered || receiver, STEP_LIMIT);
	awaited = NULL;
	if (!s || !receiver)
		return NULL;
	rename_rival(name);
	AWAIT(s->answered || is_stopped, 2 * MS * FORWARD_LIMITED_MS);
	rename_rival("");
	deliver(s);
	return s;
}

static void *generate(void *unused)
{
	while (!is_stopped) {
		late_copy_arrange(&hosts[sim_below(HOSTS)]);
		task_sleep(sim_below(2 * SECOND));
	}
	return NULL;
}

void late_copy_generate(bool is_on)
{
	is_stopped = !is_on;
	if (is_on)
		task_spawn(NULL, generate, NULL);
}
