#include "tests/nodesim/world.h"

#include "admin/json/genesis_json.h"
#include "config/config.h"
#include "crypto/keystore.h"
#include "storage/signlog.h"
#include "tests/nodesim/keys.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/task.h"

#include <stdio.h>
#include <sys/stat.h>

struct world world;

static void plan_host(struct host *h)
{
	const unsigned index = (unsigned)(h - hosts);

	snprintf(h->name, sizeof(h->name), "n%c", '0' + index);
	h->identity = index < NODES ? index : TWINNED;
	h->key = keys_make(h->identity);
	h->sync_delay = MS;
	h->config = config_new();
	host_configure(h, "data_dir", h->name);
	host_configure(h, "token_pin_file", "pin");
	/* Half of the nodes defer every closed vote, and must still agree. */
	if (index % 2 == 1)
		host_configure(h, "closing_ballots", "0");
}

void world_plan(enum preset preset, uint32_t protocol, unsigned validators)
{
	static struct secret_key *keys[HOSTS];
	const struct generator_options options = {
		.seed = sim_below(UINT64_MAX),
		.preset = preset,
		.protocol = protocol,
		.protocol_max = sim_one_in(2) ? protocol : PROTOCOL_VERSION,
		.time_ms = sim_wall_ms(),
		.nodes = keys,
		.node_count = NODES,
		.validator_count = validators,
		.live_nodes = true,
	};
	struct genesis *g = &world.genesis;

	EACH_HOST (h) {
		plan_host(h);
		keys[h - hosts] = h->key;
	}
	network.delay = MS;
	world.generator = generator_new(&options);
	generator_genesis(world.generator, g);
	network_params_default(&g->network);
	world.probe_key = keys_make(HOSTS);
	MUST(genesis_add_account(g, secret_key_public(world.probe_key),
				 g->accounts[0].stake, 0, "", NULL));
}

void world_set(const char *parameter, uint64_t value)
{
	sim_log("%s = %" PRIu64, parameter, value);
	MUST(genesis_param_set(&world.genesis, parameter, value, NULL));
}

static void install(const struct host *h)
{
	const struct signlog_identity identity = {world.genesis_hash,
						  *host_key(h)};

	sim_log("%s: sync %" PRIu64 " us, token %" PRIu64 " us, keep %" PRIu64
		" ms%s",
		h->name, h->sync_delay, h->token_delay,
		config_get(h->config)->keep_ms,
		h->is_byzantine ? ", twin" : "");
	MUST(mkdir(h->name, 0700));
	MUST(genesis_json_write(&world.genesis, host_path(h, "genesis.json"),
				NULL));
	MUST(keystore_create(host_path(h, "keys"), "node", h->key, NULL,
			     KEY_COST_INTERACTIVE, NULL));
	MUST(signlog_create(host_path(h, "keys/sign.log"), &identity, NULL));
}

void world_start(void)
{
	sim_log("protocol %u, link delay %" PRIu64 " us",
		world.genesis.protocol, network.delay);
	genesis_hash(&world.genesis_hash, &world.genesis);
	EACH_HOST (h) {
		if (h < hosts + NODES || h->is_byzantine) {
			install(h);
			host_start(h);
		}
	}
	task_spawn(NULL, network_run, NULL);
}
