#include "http/access/clients.h"

#include "base/arena.h"
#include "base/assert.h"
#include "crypto/sign.h"

#include <utlist.h>

#define BURST_S	 UINT64_C(10) /* also how long a bucket takes to fill */
#define IDLE_MAX 65536u
/* Refused passes per second that do not count towards the shared limit. */
#define PREFIX_ALLOWANCE  UINT64_C(2)
#define SHARED_PASSES_A_S UINT64_C(1000)

void clients_init(struct clients *all, const struct http_settings *settings)
{
	*all = (struct clients){.settings = settings};
	random_bytes(all->salted.salt, sizeof(all->salted.salt));
}

static void forget_idle(struct clients *all, uint64_t now_ms)
{
	while (all->idle &&
	       (all->idle_count > IDLE_MAX ||
		now_ms - all->idle->idle_since_ms > BURST_S * 1000)) {
		struct client *c = all->idle;

		assert(all->by_key);
		DL_DELETE(all->idle, c);
		HASH_DEL(all->by_key, c);
		all->idle_count--;
		free(c);
	}
}

void clients_fini(struct clients *all)
{
	forget_idle(all, UINT64_MAX);
	assert(!all->by_key);
}

static struct client *enter(struct clients *all, struct ip ip, bool is_prefix)
{
	struct client_key key = all->salted;
	struct client *c;

	key.ip = ip;
	key.is_prefix = is_prefix;
	HASH_FIND(hh, all->by_key, &key, sizeof(key), c);
	if (!c) {
		c = mem_alloc(sizeof(*c));
		c->key = key;
		HASH_ADD(hh, all->by_key, key, sizeof(key), c);
	} else if (c->connections == 0) {
		DL_DELETE(all->idle, c);
		all->idle_count--;
	}
	c->connections++;
	return c;
}

static void leave(struct clients *all, struct client *c, uint64_t now_ms)
{
	if (--c->connections > 0)
		return;
	c->idle_since_ms = now_ms;
	DL_APPEND(all->idle, c);
	all->idle_count++;
}

static bool is_over(const struct client *c, uint64_t limit)
{
	return limit > 0 && c->connections > limit;
}

struct client *client_enter(struct clients *all, struct ip ip, uint64_t now_ms)
{
	struct client *c = enter(all, ip_prefix(ip, 32, 64), false);

	c->prefix = enter(all, ip_prefix(ip, 24, 48), true);
	if (is_over(c, all->settings->client_connections) ||
	    is_over(c->prefix, all->settings->prefix_connections))
		client_leave(all, &c, now_ms);
	return c;
}

void client_leave(struct clients *all, struct client **client, uint64_t now_ms)
{
	if (!*client)
		return;
	leave(all, (*client)->prefix, now_ms);
	leave(all, *client, now_ms);
	*client = NULL;
	forget_idle(all, now_ms);
}

static uint32_t take(struct bucket *b, uint64_t cost, uint64_t rate,
		     uint64_t now_ms)
{
	const uint64_t most = rate * BURST_S;

	if (cost > most)
		cost = most;
	if (rate == 0 || bucket_take(b, now_ms, cost, rate, most))
		return 0;
	return (uint32_t)bucket_wait_ms(b, cost, rate);
}

uint32_t client_spend(const struct clients *all, struct client *client,
		      uint64_t cost, uint64_t now_ms)
{
	const struct http_settings *s = all->settings;
	struct bucket own = client->requests;
	uint32_t wait_ms =
		take(&own, cost, s->client_rate * COST_REQUEST, now_ms);

	if (!wait_ms)
		wait_ms = take(&client->prefix->requests, cost,
			       s->prefix_rate * COST_REQUEST, now_ms);
	if (!wait_ms)
		client->requests = own;
	return wait_ms;
}

uint32_t client_submit(const struct clients *all, struct client *client,
		       uint64_t now_ms)
{
	return take(&client->submissions, 1, all->settings->submit_rate,
		    now_ms);
}

static uint64_t pass_rate(const struct clients *all)
{
	return (all->settings->client_rate + 3) / 4;
}

uint32_t client_check_pass(struct clients *all, struct client *client,
			   bool *is_shared, uint64_t now_ms)
{
	struct bucket own = client->passes;
	uint32_t wait_ms = take(&own, 1, pass_rate(all), now_ms);

	*is_shared = !wait_ms &&
		     take(&client->prefix->passes, 1, PREFIX_ALLOWANCE, now_ms);
	if (*is_shared)
		wait_ms = take(&all->passes, 1, SHARED_PASSES_A_S, now_ms);
	if (!wait_ms)
		client->passes = own;
	return wait_ms;
}

void client_refund_pass(struct clients *all, struct client *client,
			bool is_shared)
{
	bucket_give_back(&client->passes, 1, pass_rate(all) * BURST_S);
	if (is_shared)
		bucket_give_back(&all->passes, 1, SHARED_PASSES_A_S * BURST_S);
	else
		bucket_give_back(&client->prefix->passes, 1,
				 PREFIX_ALLOWANCE * BURST_S);
}

void client_refund(const struct clients *all, struct client *client,
		   uint64_t cost)
{
	const struct http_settings *s = all->settings;

	bucket_give_back(&client->requests, cost,
			 s->client_rate * COST_REQUEST * BURST_S);
	bucket_give_back(&client->prefix->requests, cost,
			 s->prefix_rate * COST_REQUEST * BURST_S);
}

bool client_may_greet(const struct clients *all, struct client *client,
		      uint64_t now_ms)
{
	const struct http_settings *s = all->settings;

	return !take(&client->handshakes, 1, s->client_rate, now_ms) &&
	       !take(&client->prefix->handshakes, 1, s->prefix_rate, now_ms);
}
