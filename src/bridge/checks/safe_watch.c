#include "bridge/checks/safe_watch.h"

#include "base/arena.h"
#include "base/clock.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define POLL_MS	   5000u
#define IDLE_TURNS 40u /* times stagger_ms, while nothing changes */

enum module_state { MODULE_UNREAD, MODULE_ENABLED, MODULE_DISABLED };

struct watched_treasury {
	struct chain_contracts contracts;
	bool safe_known;
	struct evm_address safe; /* zeros: an ordinary treasury */
	enum module_state treasury, gateway;
	bool failed; /* the last request */
};

static bool has_safe(const struct watched_treasury *t)
{
	return !evm_address_is_zero(&t->safe);
}

static bool is_current(const struct bridge_chain *c,
		       const struct watched_treasury *t)
{
	return client_is_open(c) &&
	       evm_address_equal(&t->contracts.treasury,
				 &client_state(c)->contracts.treasury);
}

/* --- Polling --- */

static void add_contracts(struct safe_watch *w,
			  const struct chain_contracts *contracts)
{
	for (size_t i = 0; i < w->count; i++)
		if (evm_address_equal(&w->list[i].contracts.treasury,
				      &contracts->treasury))
			return;
	w->list = mem_resize(w->list, (w->count + 1) * sizeof(*w->list));
	w->list[w->count++] =
		(struct watched_treasury){.contracts = *contracts};
	w->again_ms = 0;
}

/* A closed chain already has the first epoch of its next contracts, so the last
 * epoch is examined again on every poll. */
static void follow_ledger(struct bridge_chain *c)
{
	const struct chain_state *state = client_state(c);
	struct safe_watch *w = &c->safe_watch;

	if (!state || (!state->open && !state->closed))
		return;
	for (uint64_t epoch = w->epoch ? w->epoch : 1; epoch <= state->epoch;
	     epoch++)
		add_contracts(w,
			      governance_chain_contracts(client_governance(c),
							 state->id, epoch));
	w->epoch = state->epoch;
}

static json_t *module_request(const struct watched_treasury *t,
			      const struct evm_address *module)
{
	return view_request_about(&t->safe, "isModuleEnabled(address)", module,
				  NULL);
}

static json_t *requests(const struct safe_watch *w)
{
	json_t *list = json_array();

	for (size_t i = 0; i < w->count; i++) {
		const struct watched_treasury *t = &w->list[i];

		if (!t->safe_known) {
			json_array_append_new(
				list, view_request(&t->contracts.treasury,
						   "safe()", NULL));
		} else if (has_safe(t)) {
			json_array_append_new(
				list,
				module_request(t, &t->contracts.treasury));
			json_array_append_new(
				list, module_request(t, &t->contracts.gateway));
		}
	}
	return list;
}

/* A treasury of an earlier release lacks the function, and has no Safe. */
static bool read_safe(struct watched_treasury *t, const json_t *result)
{
	struct err_text unused;
	struct hash word;

	if (view_words(&word, 1, result))
		t->safe = abi_word_address(&word);
	else if (!result ||
		 chain_result_error(result, &unused) != ERR_CHAIN_REVERTED)
		return false;
	t->safe_known = true;
	return true;
}

static bool read_module(struct safe_watch *w, enum module_state *state,
			const json_t *result)
{
	const enum module_state before = *state;
	uint64_t enabled;

	if (!view_number(&enabled, result))
		return false;
	*state = enabled ? MODULE_ENABLED : MODULE_DISABLED;
	if (*state != before)
		w->changed_ms = clock_mono_ms();
	return true;
}

static void on_results(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	struct safe_watch *w = context;
	const struct bridge_chain *c = w->client;
	const uint64_t most_ms = IDLE_TURNS * c->config->stagger_ms;
	const json_t *all = e ? NULL : results;
	bool found_safe = false;
	size_t at = 0;

	(void)data;
	(void)text;
	w->asking = false;
	if (e == ERR_SHUTTING_DOWN)
		return;
	for (size_t i = 0; i < w->count; i++) {
		struct watched_treasury *t = &w->list[i];

		if (!t->safe_known) {
			t->failed = !read_safe(t, json_array_get(all, at++));
			found_safe |= has_safe(t);
		} else if (has_safe(t)) {
			t->failed = !read_module(w, &t->treasury,
						 json_array_get(all, at++));
			t->failed |= !read_module(w, &t->gateway,
						  json_array_get(all, at++));
		}
	}
	w->again_ms = clock_mono_ms();
	if (!found_safe)
		w->again_ms += client_interval_ms(c, w->changed_ms, POLL_MS,
						  most_ms < POLL_MS ? POLL_MS
								    : most_ms);
}

void safe_watch_poll(struct bridge_chain *c)
{
	struct safe_watch *w = &c->safe_watch;
	json_t *list;

	if (w->asking)
		return;
	follow_ledger(c);
	if (clock_mono_ms() < w->again_ms)
		return;
	list = requests(w);
	if (json_array_size(list) == 0) {
		json_decref(list);
		return;
	}
	w->asking = true;
	w->client = c;
	chain_rpc_each(c->rpc, list, on_results, w);
}

void safe_watch_fini(struct safe_watch *w)
{
	free(w->list);
	memset(w, 0, sizeof(*w));
}

/* --- Reporting --- */

void safe_watch_status(struct admin_chain *out, const struct bridge_chain *c)
{
	for (size_t i = 0; i < c->safe_watch.count; i++) {
		const struct watched_treasury *t = &c->safe_watch.list[i];

		if (is_current(c, t)) {
			out->module_disabled = t->treasury == MODULE_DISABLED;
		} else if (t->treasury == MODULE_ENABLED ||
			   t->gateway == MODULE_ENABLED) {
			out->retired_module = t->treasury == MODULE_ENABLED
						      ? t->contracts.treasury
						      : t->contracts.gateway;
			out->retired_safe = t->safe;
		}
	}
}

static bool has_unread_treasury(const struct bridge_chain *c)
{
	for (size_t i = 0; i < c->safe_watch.count; i++)
		if (c->safe_watch.list[i].failed &&
		    !is_current(c, &c->safe_watch.list[i]))
			return true;
	return false;
}

/* A disabled module is only a warning, because a new network runs without it
 * until enough members have deposited. */
bool safe_watch_health(struct admin_check *out, const struct bridge_chain *c)
{
	char module[EVM_ADDRESS_TEXT_BYTES], safe[EVM_ADDRESS_TEXT_BYTES];
	struct admin_chain seen = {.chain = 0};

	safe_watch_status(&seen, c);
	*out = (struct admin_check){.name = "safe"};
	if (!evm_address_is_zero(&seen.retired_module)) {
		evm_address_format(module, &seen.retired_module);
		evm_address_format(safe, &seen.retired_safe);
		snprintf(out->text, sizeof(out->text),
			 "%s: the closed contract %s is still a module of the "
			 "Safe %s, so old keys can spend its funds; the owners "
			 "must call disableModule",
			 c->name, module, safe);
		return true;
	}
	out->ok = out->is_warning = true;
	if (has_unread_treasury(c))
		snprintf(out->text, sizeof(out->text),
			 "%s: cannot read whether a closed treasury is still a "
			 "module of a Safe",
			 c->name);
	else if (seen.module_disabled)
		snprintf(out->text, sizeof(out->text),
			 "%s: the Safe's module is disabled, so validators "
			 "cancel payments that are due; \"chain doctor\" lists "
			 "the decisions that could still execute",
			 c->name);
	return out->text[0] != '\0';
}
