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
	world_plan_founders(preset, protocol, 0, validators);
}

void world_plan_founders(enum preset preset, uint32_t protocol, unsigned first,
			 unsigned count)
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
		.validator_count = count,
		.first_validator = first,
		.live_nodes = true,
	};
	struct genesis *g = &world.genesis;

	EACH_HOST (h) {
		plan_host(h);
		keys[h - hosts] = h->key;
	}
	network.delay = MS;
	world.founders = ((1U << count) - 1) << first;
	world.generator = generator_new(&options);
	generator_genesis(world.generator, g);
	network_params_default(&g->network);
	world.probe_key = keys_make(HOSTS);
	MUST(genesis_add_account(g, secret_key_public(world.probe_key),
				 g->accounts[0].stake, 0, "", NULL));
}

bool world_grows(void)
{
	return world.founders != (1U << FOUNDERS) - 1;
}

void world_make_private(void)
{
	world.is_private = true;
	EACH_HOST (h) {
		host_configure(h, "strangers", "refuse");
		host_configure(h, "http.access", "members");
	}
}

void world_set(const char *parameter, uint64_t value)
{
	sim_log("%s = %" PRIu64, parameter, value);
	MUST(genesis_param_set(&world.genesis, parameter, value, NULL));
}

void world_install_key(const struct host *h)
{
	MUST(keystore_create(host_path(h, "keys"), "node", h->key, NULL,
			     KEY_COST_INTERACTIVE, NULL));
}

void world_install(struct host *h)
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
	world_install_key(h);
	host_set_bootstrap(h, world.founders);
	if (h->data_losses == 0)
		MUST(signlog_create(host_path(h, "keys/sign.log"), &identity,
				    NULL));
}

static void start_hosts(unsigned members)
{
	sim_log("protocol %u, link delay %" PRIu64 " us",
		world.genesis.protocol, network.delay);
	genesis_hash(&world.genesis_hash, &world.genesis);
	EACH_HOST (h) {
		if ((members & host_bit(h)) &&
		    (h < hosts + NODES || h->is_byzantine)) {
			world_install(h);
			host_start(h);
		}
	}
	task_spawn(NULL, network_run, NULL);
}

void world_start(void)
{
	start_hosts(~0U);
}

void world_found(void)
{
	start_hosts(world.founders);
}
