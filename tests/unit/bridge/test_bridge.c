/* Tests of the bridge without a node. The host is a real ledger with one
 * validator and a stepped clock, and the chain is a recording. */
#include "bridge/bridge.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/files.h"
#include "base/log.h"
#include "chain/values.h"
#include "config/config.h"
#include "crypto/keystore.h"
#include "tests/unit/bridge/recorded_chain.h"
#include "tests/unit/support/ledger_fixture.h"

#include <ev.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define CHAIN_ID 31337u
#define STEP_MS	 10u
#define STEPS	 300u

static struct {
	const json_t *recording;
	char dir[32];
	struct world *world;
	struct config_set *config;
	struct ev_loop *loop;
	struct mainchain *bridge;
	uint64_t now_ms, wake_ms;
	bool in_sync;
	bool has_pending;
	struct payload pending;
	unsigned included, resumed;
	char alerts[128];
	uint64_t ticket;
	enum err response;
} host;

/* --- The host --- */

uint64_t stepped_mono_ms(void) __asm__("__wrap_clock_mono_ms");
uint64_t stepped_mono_ms(void)
{
	return host.now_ms;
}

uint64_t stepped_wall_ms(void) __asm__("__wrap_clock_wall_ms");
uint64_t stepped_wall_ms(void)
{
	return host.now_ms;
}

static void wake_at(void *context, uint64_t mono_ms)
{
	(void)context;
	host.wake_ms = mono_ms;
}

static bool is_in_sync(void *context)
{
	(void)context;
	return host.in_sync;
}

static bool is_validator(void *context)
{
	(void)context;
	return true;
}

/* One transaction per block is enough, because the bridge repeats the rest. */
static bool enqueue(void *context, const struct payload *p)
{
	(void)context;
	if (!host.has_pending)
		host.pending = *p;
	host.has_pending = true;
	return false;
}

static void forget(void *context, const struct payload *p)
{
	(void)context;
	if (host.pending.kind == p->kind)
		host.has_pending = false;
}

/* include_pending() fails the test if the ledger rejects a transaction. */
static enum err rejection(void *context, const struct payload *p)
{
	(void)context;
	(void)p;
	return ERR_OK;
}

static void alert(void *context, const char *kind, uint32_t proposal)
{
	size_t used = strlen(host.alerts);

	(void)context;
	(void)proposal;
	snprintf(host.alerts + used, sizeof(host.alerts) - used, "%s;", kind);
}

static void label(void *context, char out[NODE_LABEL_BYTES],
		  const struct public_key *key)
{
	(void)context;
	node_label(out, "", key);
}

static void respond(void *context, uint64_t ticket, enum err code,
		    const char *text, json_t *result)
{
	(void)context;
	(void)text;
	host.ticket = ticket;
	host.response = code;
	json_decref(result);
}

static void resume(void *context)
{
	(void)context;
	host.resumed++;
}

static void include_pending(void)
{
	struct tx tx = tx_of(0, host.included++, host.pending);

	tx.account = host.world->genesis.validators[0].key;
	tx.valid_until_ms = host.world->time_ms + MS_HOUR;
	host.has_pending = false;
	assert_int_equal(block_of(host.world, &tx), ERR_OK);
	mainchain_on_block(host.bridge);
	mainchain_on_decided(host.bridge);
}

static void run(void)
{
	for (unsigned i = 0; i < STEPS; i++) {
		host.now_ms += STEP_MS;
		if (host.now_ms >= host.wake_ms) {
			host.wake_ms = UINT64_MAX;
			mainchain_poll(host.bridge);
		}
		ev_run(host.loop, EVRUN_NOWAIT);
		recorded_chain_respond();
		if (host.has_pending)
			include_pending();
	}
}

static void advance_ledger(void)
{
	idle(host.world, host.now_ms - host.world->time_ms);
	mainchain_on_block(host.bridge);
	run();
}

/* A restart makes the bridge read the logs without waiting for a libev timer.
 * The host has no history, because the recorded chain loses no block. */
static void start_at(const char *stage)
{
	const struct bridge_host interface = {
		.loop = host.loop,
		.config = config_get(host.config),
		.ledger = host.world->l,
		.genesis_hash = host.world->hash,
		.node_key = host.world->genesis.validators[0].key,
		.wake_at = wake_at,
		.is_in_sync = is_in_sync,
		.is_validator = is_validator,
		.submit = enqueue,
		.forget = forget,
		.rejection = rejection,
		.alert = alert,
		.label = label,
		.respond = respond,
		.resume = resume,
	};
	struct err_text text = {""};

	mainchain_free(&host.bridge);
	host.wake_ms = UINT64_MAX;
	recorded_chain_select(stage);
	if (mainchain_open(&host.bridge, &interface, &text) != ERR_OK)
		fail_msg("%s", text.text);
	run();
}

/* --- Set-up --- */

/* A `later_ms` other than 0 gives another network with the same keys. */
static void create_ledger(uint64_t later_ms)
{
	char *json = json_dumps(json_object_get(host.recording, "genesis"), 0);

	host.world = mem_alloc(sizeof(*host.world));
	genesis_init(&host.world->genesis);
	assert_int_equal(genesis_json_parse(
				 &host.world->genesis,
				 (struct bytes){(uint8_t *)json, strlen(json)},
				 "recording", NULL),
			 ERR_OK);
	free(json);
	host.world->genesis.time_ms += later_ms;
	world_start(host.world);
	host.now_ms = host.world->time_ms;
}

static void create_key(void)
{
	uint8_t secret[EVM_SECRET_BYTES];
	char keys[FILE_PATH_BYTES];
	struct evm_key *key;

	assert_true(
		json_read_data(secret, sizeof(secret),
			       json_object_get(host.recording, "chain_key")));
	key = evm_key_from_secret(secret);
	assert_int_equal(file_path(keys, host.dir, "keys"), ERR_OK);
	assert_int_equal(keystore_create_evm(keys, "chain", key, NULL,
					     KEY_COST_INTERACTIVE, NULL),
			 ERR_OK);
	evm_key_free(&key);
}

static void configure(const char *key, const char *value)
{
	struct err_text text = {""};

	if (config_set_value(host.config, key, value, CONFIG_FLAG, &text))
		fail_msg("%s", text.text);
}

static void configure_chain(void)
{
	json_t *chain =
		json_pack("{s:i,s:[s],s:s}", "chain_id", CHAIN_ID, "endpoints",
			  "http://recording.invalid", "payer", "chain");
	char *yaml;

	json_object_update(chain, json_object_get(host.recording, "contracts"));
	yaml = json_dumps(chain, 0);
	configure("main_chain", yaml);
	free(yaml);
	json_decref(chain);
}

static int set_up(void **state)
{
	(void)state;
	memset(&host, 0, sizeof(host));
	snprintf(host.dir, sizeof(host.dir), "/tmp/bcai-bridge-XXXXXX");
	assert_non_null(mkdtemp(host.dir));
	host.recording = recorded_chain_open();
	host.loop = ev_loop_new(0);
	host.config = config_new();
	host.in_sync = true;
	create_ledger(0);
	create_key();
	configure("data_dir", host.dir);
	configure_chain();
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	mainchain_free(&host.bridge);
	recorded_chain_close();
	config_free(&host.config);
	world_free(host.world);
	ev_loop_destroy(host.loop);
	return file_remove_tree("/tmp", host.dir + strlen("/tmp/"), NULL) !=
	       ERR_OK;
}

/* --- Tests --- */

static const struct admin_chain *status(void)
{
	static struct admin_chain chain;

	assert_int_equal(mainchain_chains(host.bridge, &chain, 1), 1);
	return &chain;
}

static const struct governance *governance(void)
{
	return ledger_governance(host.world->l);
}

static void matching_contracts_are_attested(void **state)
{
	(void)state;
	start_at("deployed");
	assert_string_equal(status()->problem, "");
	assert_non_null(governance_main_chain(governance()));
	assert_true(status()->vault_known && status()->vault_equal);
	assert_string_equal(host.alerts, "");
}

static void a_gateway_of_another_network_is_not_attested(void **state)
{
	(void)state;
	world_free(host.world);
	create_ledger(1);
	start_at("deployed");
	assert_non_null(
		strstr(status()->problem, "belongs to another network"));
	assert_null(governance_main_chain(governance()));
}

static void nothing_is_sent_until_the_node_is_in_sync(void **state)
{
	(void)state;
	host.in_sync = false;
	start_at("deployed");
	assert_int_equal(recorded_chain_requests(), 0);
	assert_int_equal(host.included, 0);
	host.in_sync = true;
	run();
	assert_non_null(governance_main_chain(governance()));
}

static void a_deposit_is_reported_once(void **state)
{
	uint64_t number;

	(void)state;
	start_at("deployed");
	number = governance_main_chain(governance())->next_deposit;
	start_at("deposit");
	assert_int_equal(governance_main_chain(governance())->next_deposit,
			 number + 1);
	assert_int_equal(host.pending.chain_report.amount, 1234500000);
	number = host.included;
	start_at("deposit");
	assert_int_equal(host.included, number);
	assert_true(status()->vault_known && status()->vault_equal);
}

static void a_forged_rotation_raises_the_theft_alert(void **state)
{
	(void)state;
	start_at("deployed");
	start_at("forged rotation");
	/* An outdated ledger could lack a genuine rotation. */
	assert_string_equal(host.alerts, "");
	advance_ledger();
	assert_string_equal(host.alerts, "keys-stolen;");
	assert_true(status()->keys_stolen);
	assert_string_not_equal(status()->deposits_refused, "");
	start_at("frozen");
	advance_ledger();
	assert_non_null(strstr(host.alerts, "gateway-frozen;"));
	assert_true(status()->keys_stolen);
}

static void a_balance_request_is_resumed_and_then_cached(void **state)
{
	const struct evm_address coin = {{0}};
	json_t *result = NULL;

	(void)state;
	start_at("deployed");
	assert_int_equal(mainchain_balance(host.bridge, &result, CHAIN_ID,
					   &coin, 0, false),
			 ERR_BUSY);
	run();
	assert_int_equal(host.resumed, 1);
	assert_int_equal(mainchain_balance(host.bridge, &result, CHAIN_ID,
					   &coin, 0, false),
			 ERR_OK);
	assert_non_null(json_object_get(result, "amount"));
	json_decref(result);
}

static void an_unusable_receipt_is_rarely_requested_again(void **state)
{
	const struct chain_batch batch = {.chain = CHAIN_ID};
	json_t *result = NULL;

	(void)state;
	start_at("deployed");
	json_object_set_new((json_t *)host.recording,
			    "eth_getTransactionReceipt", json_object());
	assert_int_equal(mainchain_payments(host.bridge, &result, &batch),
			 ERR_BUSY);
	run();
	host.now_ms += 300000;
	assert_int_equal(mainchain_payments(host.bridge, &result, &batch),
			 ERR_CHAIN_ANSWER);
	host.now_ms += 300000;
	assert_int_equal(mainchain_payments(host.bridge, &result, &batch),
			 ERR_BUSY);
}

static void an_unconfigured_bridge_only_reports_the_open_chain(void **state)
{
	const struct chain_batch_data batch = {0};
	struct admin_check checks[2];

	(void)state;
	start_at("deployed");
	mainchain_free(&host.bridge);
	config_free(&host.config);
	host.config = config_new();
	start_at("deployed");
	mainchain_on_block(host.bridge);
	assert_int_equal(host.wake_ms, UINT64_MAX);
	assert_int_equal(mainchain_health(host.bridge, checks, 2), 1);
	assert_false(checks[0].ok);
	assert_non_null(strstr(checks[0].text, "has not loaded it"));
	mainchain_simulate(host.bridge, CHAIN_ID, &batch, 7);
	assert_int_equal(host.ticket, 7);
	assert_int_equal(host.response, ERR_NO_MAIN_CHAIN);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(matching_contracts_are_attested),
		TEST(a_gateway_of_another_network_is_not_attested),
		TEST(nothing_is_sent_until_the_node_is_in_sync),
		TEST(a_deposit_is_reported_once),
		TEST(a_forged_rotation_raises_the_theft_alert),
		TEST(a_balance_request_is_resumed_and_then_cached),
		TEST(an_unusable_receipt_is_rarely_requested_again),
		TEST(an_unconfigured_bridge_only_reports_the_open_chain),
	};

	if (crypto_init() != ERR_OK || log_set_level("error") != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
