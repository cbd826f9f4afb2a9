#include "tests/nodesim/bridge.h"

#include "base/protocol.h"
#include "config/config.h"
#include "crypto/keystore.h"
#include "statesync/join.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/endpoints.h"
#include "tests/nodesim/evm_faults.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#include <stdio.h>

#define SEEDS_PER_BRIDGE       8u
#define GENERATED_PAYMENTS_MAX 12u
#define DECISION_ATTEMPTS      12u
/* The ledger cancels a chain batch this long after its deadline. */
#define CANCELLATION_DELAY (15 * MINUTE)
/* The longest time without progress, once no fault and no deadline is left. */
#define PROGRESS_LIMIT (5 * MINUTE)

static bool is_planned, is_generating;

/* --- Keys --- */

/* Operators never lose their EVM keys, so these need no files. */
static struct evm_key *key_named(const char *name)
{
	const uint8_t secret[EVM_SECRET_BYTES] = {(uint8_t)name[0],
						  (uint8_t)sim.host->identity};

	return evm_key_from_secret(secret);
}

WRAP(keystore_info_evm);
enum err wrap_keystore_info_evm(struct key_info *out, const char *dir,
				const char *name, struct err_text *text)
{
	struct evm_key *key;

	if (!is_planned || !sim.host ||
	    (strcmp(name, "chain") != 0 && strcmp(name, "payer") != 0))
		return real_keystore_info_evm(out, dir, name, text);
	key = key_named(name);
	*out = (struct key_info){.address = *evm_key_address(key)};
	evm_key_free(&key);
	return ERR_OK;
}

WRAP(keystore_open_evm);
enum err wrap_keystore_open_evm(struct evm_key **out, const char *dir,
				const char *name,
				const struct passphrase *passphrase,
				struct err_text *text)
{
	*out = key_named(name);
	return ERR_OK;
}

/* --- Set-up --- */

static void print_address(FILE *out, const char *name,
			  const struct evm_address *address)
{
	char text[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(text, address);
	fprintf(out, "    %s: \"%s\"\n", name, text);
}

/* Of every three hosts, one has only the first endpoint, one has both, and one
 * has only the second. */
static void configure(struct host *h)
{
	struct err_text text = {""};
	char yaml[1024];
	FILE *out = fmemopen(yaml, sizeof(yaml), "w");

	MUST(!out);
	fprintf(out, "main_chain:\n  - chain_id: %u\n", GATEWAY_CHAIN);
	print_address(out, "gateway", &GATEWAY_CONTRACTS.gateway);
	print_address(out, "treasury", &GATEWAY_CONTRACTS.treasury);
	print_address(out, "vault", &GATEWAY_CONTRACTS.vault);
	print_address(out, "parameters", &GATEWAY_CONTRACTS.parameters);
	print_address(out, "token", &GATEWAY_CONTRACTS.token);
	fputs("    stagger_ms: 5000\n    resend_ms: 15000\n    endpoints:\n",
	      out);
	if (h->identity % 3 != 2)
		fprintf(out, "      - %s\n", ENDPOINT_URLS[0]);
	if (h->identity % 3 != 0)
		fprintf(out, "      - %s\n", ENDPOINT_URLS[1]);
	MUST(fclose(out));
	REQUIRE(!config_load_text(h->config, h->name, yaml, &text),
		"set-up: %s", text.text);
}

void bridge_plan(void)
{
	is_planned = true;
	EACH_HOST (h)
		configure(h);
	payments_plan();
	world_set("anchor.ms", MINUTE / MS);
	evm.genesis.is_salted =
		world.genesis.protocol >= PROTOCOL_BOUND_GATEWAYS;
	evm.genesis.delay = 10 * sim_below(3);
	evm.genesis.retry = 5 * sim_below(3);
	evm.genesis.version = sim_one_in(3) ? 3 : 4;
	evm_start();
}

/* A real node is configured only after the deployment. State sync also gives up
 * during a fault of the chain, as it does without peers. */
WRAP(join_ask_anchor);
enum err wrap_join_ask_anchor(struct join_witness *out,
			      const struct config_chain *chain,
			      struct err_text *text)
{
	if (evm.genesis.epoch == 0)
		return err_set(text, ERR_NOT_FOUND, "there is no gateway yet");

	const enum err e = real_join_ask_anchor(out, chain, text);

	return e == ERR_CHAIN_UNREACHABLE || e == ERR_CHAIN_ANSWER
		       ? ERR_NO_SOURCE
		       : e;
}

/* Every deployment has the same addresses, so the nodes need no restart. */
void bridge_deploy(void)
{
	if (payments.chain.open ||
	    hash_equal(&evm.genesis.members, &payments.signers))
		return;
	sim_log("deploy the gateway");
	evm.genesis.network = world.genesis_hash;
	evm.genesis.members = payments.signers;
	evm.genesis.epoch = 1;
}

bool bridge_open(uint64_t limit)
{
	const uint64_t end = sim.now + limit;

	while (!payments.chain.open && sim.now < end) {
		bridge_deploy();
		task_sleep(500 * MS);
	}
	return payments.chain.open;
}

/* The chain can open before, while or after the network grows. */
static void *deploy_eventually(void *unused)
{
	task_sleep(sim_one_in(2) ? 0 : sim_below(40 * SECOND));
	bridge_open(NEVER - sim.now);
	return NULL;
}

void bridge_plan_sometimes(void)
{
	if (!sim_one_in(SEEDS_PER_BRIDGE))
		return;
	bridge_plan();
	task_spawn(NULL, deploy_eventually, NULL);
}

bool bridge_is_planned(void)
{
	return is_planned;
}

/* --- Load and faults --- */

static void *generate_payments(void *unused)
{
	static const enum payment_amount AMOUNTS[] = {
		PAYMENT_SMALL, PAYMENT_SMALL, PAYMENT_LARGE, PAYMENT_LARGE,
		PAYMENT_EXCESSIVE};

	while (is_generating && payments.count < GENERATED_PAYMENTS_MAX) {
		if (payments.chain.open)
			payments_decide(AMOUNTS[sim_below(COUNT(AMOUNTS))]);
		task_sleep(sim_below(4 * SECOND));
	}
	return NULL;
}

static void *generate_faults(void *unused)
{
	while (is_generating) {
		if (sim_one_in(4))
			evm_faults_end();
		else if (payments.chain.open)
			evm_faults_inject();
		task_sleep(sim_below(8 * SECOND));
	}
	return NULL;
}

void bridge_generate(void)
{
	if (!is_planned)
		return;
	is_generating = true;
	task_spawn(NULL, generate_payments, NULL);
	task_spawn(NULL, generate_faults, NULL);
}

void bridge_stop_generating(void)
{
	if (is_generating)
		evm_faults_end();
	is_generating = false;
}

/* --- Liveness --- */

const struct payment *bridge_decide(enum payment_amount amount)
{
	for (unsigned i = 0; i < DECISION_ATTEMPTS; i++) {
		const struct payment *p = payments_decide(amount);

		if (p)
			return p;
		task_sleep(5 * SECOND);
	}
	sim_fail("set-up: no vote on a payment passes");
}

static bool is_settled(void)
{
	return payments.chain.settled == payments.chain.next_nonce &&
	       evm_latest()->epoch == payments.chain.epoch;
}

static uint64_t progress(void)
{
	return payments.chain.settled + evm_latest()->epoch;
}

/* The time for which the protocol makes the first unsettled chain batch wait:
 * until its deadline if it is to be replaced, and longer if it has expired. A
 * payment that is set aside may wait only if it can never succeed. */
static uint64_t prescribed_wait(void)
{
	const uint64_t nonce = payments.chain.settled;
	const struct gateway_wait *w = &evm_latest()->waits[nonce];
	const uint64_t now = sim_wall_ms() * MS;
	uint64_t end = payments.deadline_s * SECOND;

	if (nonce == payments.chain.next_nonce)
		return 0;
	if (w->is_excessive)
		end = w->retried_until * SECOND;
	else if (now > end && nonce >= evm_latest()->next_nonce)
		end += CANCELLATION_DELAY;
	else if (!payments.is_postponed ||
		 evm_finalised()->waits[nonce].outcome == CHAIN_PENDING ||
		 evm_finalised()->waits[nonce].outcome == CHAIN_EXECUTED)
		return 0;
	return end > now ? end - now : 0;
}

/* Under earlier protocol versions, the old signers can settle the anchor that
 * was the new signers' key proof. An idle network then makes no other anchor,
 * so the rotation waits for a transaction. */
static void cause_anchor_if_awaited(uint64_t before)
{
	if (oracle.protocol < PROTOCOL_INHERITED_ANCHORS &&
	    payments.chain.settled == payments.chain.next_nonce &&
	    !AWAIT(progress() != before || prescribed_wait() > 0, 2 * MINUTE))
		clients_probe(hosts);
}

void bridge_settle(void)
{
	while (!is_settled()) {
		const uint64_t before = progress();

		cause_anchor_if_awaited(before);
		REQUIRE(AWAIT(progress() != before || prescribed_wait() > 0,
			      PROGRESS_LIMIT),
			"settlement: %" PRIu64 " of %" PRIu64
			" chain batches are settled, and the gateway has epoch "
			"%" PRIu64 " of %" PRIu64,
			payments.chain.settled, payments.chain.next_nonce,
			evm_latest()->epoch, payments.chain.epoch);
		if (prescribed_wait() == 0)
			continue;
		sim_log("suspend all hosts for %" PRIu64 " s",
			prescribed_wait() / SECOND);
		sim.now += prescribed_wait();
	}
	evm_faults_replay_all();
	payments_check();
}

bool bridge_race_freeze(struct bridge_race *out)
{
	out->payment = bridge_decide(PAYMENT_SMALL);
	evm.is_congested = evm.is_finality_stalled = true;
	if (!AWAIT((out->execution = evm_faults_pending_execution()), MINUTE))
		return false;
	out->block_before = evm.head;
	evm_faults_guard("freeze()");
	return evm_faults_replay(out->execution) &&
	       AWAIT(payments.is_postponed, 30 * SECOND);
}

/* Random faults rarely make a postponed payment race its own cancellation. */
static void race_cancellation(void)
{
	struct bridge_race race;

	if (bridge_race_freeze(&race) && !sim_one_in(4)) {
		evm.is_congested = sim_one_in(2);
		task_sleep(sim_below(10 * SECOND));
		evm_reorganise(race.block_before);
		evm_faults_replay(race.execution);
	}
	evm_faults_end();
	bridge_settle();
}

/* Random faults rarely outlast the retry period of a payment. */
static void outlast_retry_period(void)
{
	const uint64_t nonce = payments.chain.next_nonce;

	evm_faults_guard("drain()");

	const struct payment *p =
		bridge_decide(sim_one_in(2) ? PAYMENT_SMALL : PAYMENT_LARGE);
	const bool is_set_aside =
		AWAIT(evm_latest()->waits[nonce].retried_until, MINUTE);

	evm_faults_end();
	bridge_settle();
	REQUIRE(!is_set_aside || p->state == STATE_EXECUTED,
		"settlement: proposal %u is %s although its obstacle ended in "
		"time",
		p->submission->proposal, proposal_state_name(p->state));
}

/* A rotation can outlast the short deadline of a payment. */
static void check_new_payment(void)
{
	const struct payment *p;
	uint64_t epoch;

	do {
		epoch = payments.chain.epoch;
		p = bridge_decide(PAYMENT_SMALL);
		bridge_settle();
	} while (p->state != STATE_EXECUTED && epoch != payments.chain.epoch);
	REQUIRE(p->state == STATE_EXECUTED,
		"settlement: proposal %u is %s without any fault",
		p->submission->proposal, proposal_state_name(p->state));
}

void bridge_check_liveness(void)
{
	unsigned executed;

	if (!is_planned)
		return;
	sim_log("check the bridge");
	REQUIRE(bridge_open(PROGRESS_LIMIT),
		"settlement: the chain does not open");
	bridge_settle();
	if (payments.needs_reputation) {
		sim_log("no new payment: a vote has changed "
			"treasury.mechanism");
		return;
	}
	executed = payments_executed_count();
	if (evm.genesis.version >= 4 && evm.genesis.retry && sim_one_in(2))
		outlast_retry_period();
	else if (oracle.protocol >= PROTOCOL_POSTPONED_BATCHES)
		race_cancellation();
	if (payments_executed_count() == executed)
		check_new_payment();
}

const char *bridge_summary(void)
{
	static char text[96];

	if (is_planned)
		snprintf(text, sizeof(text),
			 ", %u of %" PRIu64 " chain batches paid, %" PRIu64
			 " rotations",
			 payments_executed_count(), payments.chain.next_nonce,
			 payments.chain.epoch - 1);
	return text;
}
