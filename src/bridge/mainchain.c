#include "bridge/mainchain.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "bridge/bridge.h"
#include "bridge/chain_answers.h"
#include "bridge/signing/chain_keys.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/checks/contract_check.h"
#include "bridge/reading/counters.h"
#include "bridge/reading/endpoint_check.h"
#include "bridge/checks/foreign.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/host.h"
#include "bridge/reading/log_range.h"
#include "bridge/vault/lost_deposits.h"
#include "bridge/power/work.h"
#include "bridge/reading/reports.h"
#include "bridge/signing/rotations.h"
#include "bridge/reading/shared_reads.h"
#include "bridge/checks/theft.h"
#include "bridge/vault/vault_check.h"
#include "bridge/relay/waiting.h"
#include "crypto/chain_keystore.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define SIGNER_KEY  "chain"
#define LOOK_MS	    1000u /* when nothing else is due */
#define RPC_WAIT_MS 10000u
#define GATHER_MS   10u /* what several blocks change is looked at once */

/* --- Looking --- */

void mainchain_look_at(struct mainchain *m, uint64_t mono_ms)
{
	if (mono_ms >= m->look_ms || m->count == 0)
		return;
	m->look_ms = mono_ms;
	m->host.wake_at(m->host.context, mono_ms);
}

void mainchain_look(struct mainchain *m)
{
	mainchain_look_at(m, clock_mono_ms());
}

/* Drop everything that this node knows about the contracts of a chain that has
 * closed, because the chain can open again with others. */
static void forget_contracts(struct bridge_chain *c)
{
	log_info(CHAIN, "%s is closed", c->name);
	reports_free(c);
	chain_follower_close(&c->follower);
	tasks_free(c);
	waiting_free(c);
	chain_rpc_forget(c->rpc, c);
	chain_rpc_forget(c->rpc, &c->module_check);
	c->module_check = (struct module_check){0};
	log_range_forget(c);
	c->contract_check = (struct contract_check){0};
	c->head = (struct gateway_head){0};
	c->theft = (struct theft_watch){0};
	c->lost_deposits = (struct lost_deposits){0};
	c->range = (struct log_range){0};
	c->reading = (struct counter_reading){0};
	c->bygone = (struct bygone){0};
	c->foreign = (struct foreign){0};
	c->vault = (struct vault_check){0};
	c->handed = c->aim = c->mark = c->whole = 0;
	c->upgraded = c->digests_from = c->certified_cancel = c->stop_vote = 0;
	memset(&c->finalised, 0, sizeof(c->finalised));
	c->missing = c->undone = c->lost = false;
}

void mainchain_poll(struct mainchain *m)
{
	m->look_ms = UINT64_MAX;
	chain_keys_poll(m);
	/* An old state would have this validator say what is long settled. */
	for (unsigned i = 0;
	     m->host.is_in_sync(m->host.context) && i < m->count; i++) {
		struct bridge_chain *c = &m->clients[i];

		if (c->contract_check.was_open && !client_is_open(c))
			forget_contracts(c);
		endpoint_check_poll(c);
		anchor_watch_poll(c);
		rotations_sign(c);
		contract_check_look(c);
		safe_watch_poll(c);
		if (!config_chain_has_contracts(c->config))
			client_tell(c);
		if (!c->contract_check.good)
			continue;
		if (client_is_open(c)) {
			head_look(c);
			tasks_look(c);
			waiting_poll(c);
			forecast_poll(c);
			lost_deposits_look(c);
			reports_look(c);
			foreign_look(c);
			theft_look(c);
			reading_look(c);
		}
		client_tell(c);
	}
	if (m->power && m->host.is_in_sync(m->host.context))
		power_work_poll(m->power);
	mainchain_look_at(m, clock_mono_ms() + LOOK_MS);
}

void mainchain_on_block(struct mainchain *m)
{
	if (m)
		mainchain_look_at(m, clock_mono_ms() + GATHER_MS);
}

/* --- For the other files --- */

const struct governance *client_governance(const struct bridge_chain *c)
{
	return ledger_governance(c->main->host.ledger);
}

const struct chain_state *client_state(const struct bridge_chain *c)
{
	return governance_chain(client_governance(c), c->config->chain_id);
}

bool client_is_open(const struct bridge_chain *c)
{
	const struct chain_state *state = client_state(c);

	return state && state->open;
}

bool client_is_main(const struct bridge_chain *c)
{
	return client_state(c) == governance_main_chain(client_governance(c));
}

uint32_t mainchain_protocol(const struct mainchain *m)
{
	return governance_protocol(ledger_governance(m->host.ledger),
				   ledger_last_block(m->host.ledger)->height);
}

void client_alert(const struct bridge_chain *c, const char *kind,
		  uint32_t proposal)
{
	const struct bridge_host *host = &c->main->host;

	host->alert(host->context, kind, proposal);
}

uint32_t validator_seat(const struct governance *g,
			const struct public_key *key)
{
	uint64_t weight;

	for (uint32_t i = 0; i < governance_seat_count(g); i++) {
		if (public_key_equal(governance_seat_key(g, i, &weight), key))
			return i;
	}
	return UINT32_MAX;
}

uint32_t mainchain_seat(const struct mainchain *m)
{
	return m->key ? validator_seat(ledger_governance(m->host.ledger),
				       &m->host.node_key)
		      : UINT32_MAX;
}

void mainchain_say(struct mainchain *m, const struct payload *p)
{
	if (m->host.submit(m->host.context, p))
		m->host.forget(m->host.context, p);
}

void client_path(char out[FILE_PATH_BYTES], const struct bridge_chain *c,
		 const char *name)
{
	char file[64];

	snprintf(file, sizeof(file), "chain-%" PRIu64 ".%s",
		 c->config->chain_id, name);
	if (file_path(out, c->main->host.config->data_dir, file) != ERR_OK)
		out[0] = '\0'; /* Opening "" fails with a clear error. */
}

/* --- Opening --- */

static enum err open_evm_key(struct mainchain *m, struct evm_key **out,
			     const char *name, struct err_text *text)
{
	struct passphrase *passphrase = NULL;
	char keys[FILE_PATH_BYTES], prompt[128];
	const char *file = m->host.config->passphrase_file;
	struct key_info info;
	enum err e = file_path(keys, m->host.config->data_dir, "keys");

	if (e == ERR_OK)
		e = keystore_info_evm(&info, keys, name, text);
	if (e == ERR_KEY_UNKNOWN)
		return err_set(
			text, e,
			"main_chain is configured, but key \"%s\" is missing "
			"from %s; restore it from a backup; only if there is "
			"none, create it with \"bcai-gov key new --evm %s\"",
			name, keys, name);
	if (e == ERR_OK && info.encrypted) {
		snprintf(prompt, sizeof(prompt),
			 "Passphrase for key %s: ", name);
		e = passphrase_obtain(&passphrase, file[0] ? file : NULL,
				      prompt, false, text);
	}
	/* A payer signs on the event loop, so it cannot be in a token. */
	if (e == ERR_OK && out == &m->key)
		e = chain_keystore_open(out, keys, name, passphrase, text);
	else if (e == ERR_OK)
		e = keystore_open_evm(out, keys, name, passphrase, text);
	passphrase_free(&passphrase);
	return e;
}

/* Without asking anybody: a node that may become a validator while it runs has
 * its keys at hand, and one that lacks them is an observer all the same. */
static bool has_evm_key(const struct mainchain *m, const char *name)
{
	char keys[FILE_PATH_BYTES];
	struct key_info info;

	return strcmp(m->host.config->role, "observer") != 0 &&
	       file_path(keys, m->host.config->data_dir, "keys") == ERR_OK &&
	       keystore_info_evm(&info, keys, name, NULL) == ERR_OK &&
	       (!info.encrypted || m->host.config->passphrase_file[0]);
}

static enum err open_own_key(struct mainchain *m, struct evm_key **out,
			     const char *name, bool is_needed,
			     struct err_text *text)
{
	struct err_text why = {""};

	if (is_needed && m->host.is_validator(m->host.context))
		return open_evm_key(m, out, name, text);
	if (has_evm_key(m, name) && open_evm_key(m, out, name, &why) != ERR_OK)
		log_warn(CHAIN, "cannot use key %s: %s", name, why.text);
	return ERR_OK;
}

static enum err open_client(struct mainchain *m,
			    const struct config_chain *config,
			    struct err_text *text)
{
	struct bridge_chain *c = &m->clients[m->count++];
	struct chain_rpc_config rpc = {.chain = config->chain_id,
				       .url_count = config->endpoint_count,
				       .calls_per_day = config->calls_per_day,
				       .timeout_ms = RPC_WAIT_MS};
	enum err e = ERR_OK;

	c->main = m;
	c->config = config;
	c->spending.started_ms = clock_mono_ms();
	snprintf(c->name, sizeof(c->name), "chain %" PRIu64, config->chain_id);
	for (unsigned i = 0; i < config->endpoint_count; i++)
		rpc.url[i] = config->endpoints[i];
	if (m->key && config_chain_has_contracts(config))
		e = open_own_key(m, &c->payer, config->payer, true, text);
	if (e == ERR_OK)
		c->rpc = chain_rpc_new(m->host.loop, &rpc);
	return e;
}

static bool has_contracts(const struct config *c)
{
	for (unsigned i = 0; i < c->main_chain_count; i++)
		if (config_chain_has_contracts(c->main_chain[i]))
			return true;
	return false;
}

enum err mainchain_open(struct mainchain **out, const struct bridge_host *host,
			struct err_text *text)
{
	const struct config *c = host->config;
	struct mainchain *m = mem_alloc(sizeof(*m));
	enum err e;

	*out = m;
	m->host = *host;
	m->look_ms = UINT64_MAX;
	if (c->main_chain_count == 0) {
		m->power = power_work_new(m);
		return ERR_OK;
	}
	e = open_own_key(m, &m->key, SIGNER_KEY, has_contracts(c), text);
	chain_keys_open(m);
	for (unsigned i = 0; e == ERR_OK && i < c->main_chain_count; i++)
		e = open_client(m, c->main_chain[i], text);
	m->power = power_work_new(m);
	if (e == ERR_OK)
		mainchain_look(m);
	return e;
}

/* --- Closing --- */

static void close_client(struct bridge_chain *c)
{
	reports_free(c);
	chain_follower_close(&c->follower);
	tasks_free(c);
	waiting_free(c);
	chain_sender_close(&c->sender);
	endpoint_watch_free(&c->endpoints);
	anchor_watch_free(&c->anchors);
	if (c->rpc)
		chain_rpc_free(&c->rpc);
	shared_reads_fini(c);
	safe_watch_fini(&c->safe_watch);
	evm_key_free(&c->payer);
}

void mainchain_free(struct mainchain **bridge)
{
	struct mainchain *m = *bridge;

	if (!m)
		return;
	power_routes_fini(&m->routes);
	power_work_free(&m->power);
	for (unsigned i = 0; i < m->count; i++)
		close_client(&m->clients[i]);
	chain_keys_free(m);
	evm_key_free(&m->key);
	free(m);
	*bridge = NULL;
}

void mainchain_on_decided(struct mainchain *m)
{
	if (m)
		mainchain_look(m);
}
