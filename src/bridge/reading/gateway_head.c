#include "bridge/reading/gateway_head.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/span.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"

#include <inttypes.h>

#define IDLE_TURNS 8u /* times stagger_ms between polls, at most */

/* --- State changes --- */

/* Only a chain batch can upgrade the gateway. */
uint64_t head_version(const struct bridge_chain *c)
{
	return c->head.version >= GATEWAY_WITH_FREEZE ||
			       c->head.version_settled == c->head.at.settled
		       ? c->head.version
		       : 0;
}

/* The state settles a chain batch only when its block is finalised. */
bool head_sets_aside(const struct bridge_chain *c)
{
	for (const struct chain_task *t = c->tasks; t; t = t->next)
		if (t->order.calls_gateway &&
		    (relay_is_met(t) || !hold_is_current(t)))
			return false;
	return c->head.version >= GATEWAY_WITH_SET_ASIDE;
}

const char *head_time_left(char out[SPAN_BYTES], const struct bridge_chain *c,
			   uint64_t until_s)
{
	return span_text(
		out, clock_span_ms(c->head.at.time_s * 1000, until_s * 1000));
}

static bool recovery_problem(const struct bridge_chain *c,
			     struct err_text *text)
{
	char span[SPAN_BYTES];

	if (c->head.at.recovery_s == 0)
		return false;
	err_set(text, ERR_CHAIN_CONTRACTS,
		"the recovery set has nominated new signers, who can take over "
		"the gateway permanently in %s; %s",
		head_time_left(span, c, c->head.at.recovery_s),
		c->head.safety.frozen_since_s != 0
			? "the gateway is frozen, so only the guards can "
			  "cancel the recovery, with \"chain oppose\""
			: "any chain batch or anchor accepted before then "
			  "cancels the recovery");
	return true;
}

static bool freeze_problem(const struct bridge_chain *c, struct err_text *text)
{
	if (c->head.safety.frozen_since_s == 0)
		return false;
	err_set(text, ERR_CHAIN_CONTRACTS,
		"the guards have frozen the gateway: it executes no chain "
		"batch "
		"and stores no anchor until they lift the freeze or a recovery "
		"is completed");
	return true;
}

static bool handover_problem(const struct bridge_chain *c,
			     struct err_text *text)
{
	char span[SPAN_BYTES];

	if (c->head.safety.handover_from_s == 0)
		return false;
	err_set(text, ERR_CHAIN_CONTRACTS,
		"a handover is pending: another network can take over the "
		"gateway in %s, unless the guards stop it",
		head_time_left(span, c, c->head.safety.handover_from_s));
	return true;
}

bool head_problem(const struct bridge_chain *c, struct err_text *text)
{
	return recovery_problem(c, text) || freeze_problem(c, text) ||
	       handover_problem(c, text);
}

static void alarm_for(const struct bridge_chain *c, const char *kind,
		      const struct err_text *text)
{
	log_error(CHAIN, "ALARM: %s: %s", c->name, text->text);
	client_alert(c, kind, 0);
}

static void take_safety(struct bridge_chain *c,
			const struct gateway_safety *now)
{
	const struct gateway_safety before = c->head.safety;
	struct err_text text;

	c->head.safety = *now;
	if (now->rotations_held != before.rotations_held ||
	    now->frozen_since_s != before.frozen_since_s)
		head_stir(c);
	if (now->frozen_since_s != before.frozen_since_s) {
		if (freeze_problem(c, &text))
			alarm_for(c, "gateway-frozen", &text);
		else
			log_info(CHAIN, "%s: the gateway is no longer frozen",
				 c->name);
	}
	if (now->handover_from_s == before.handover_from_s)
		return;
	/* A handover that has ended may have changed the binding. */
	c->contract_check.again_ms = 0;
	if (handover_problem(c, &text))
		alarm_for(c, "handover-begun", &text);
}

static void take(struct bridge_chain *c, const struct gateway_standing *now,
		 const struct gateway_safety *safety)
{
	const struct gateway_standing before = c->head.at;
	struct err_text text;

	c->head.at = *now;
	c->head.seen_ms = clock_mono_ms();
	/* Version 1 is in place, so the next upgrade emits no digest, whatever
	 * code the gateway had earlier. */
	if (!now->has_terms)
		c->digests_from = 0;
	take_safety(c, safety);
	if (now->next_nonce != before.next_nonce ||
	    now->epoch != before.epoch || now->settled != before.settled ||
	    now->held != before.held)
		head_stir(c);
	/* The signers may have changed: check them immediately. A recovery
	 * during a freeze can keep the epoch. */
	if ((before.epoch != 0 && now->epoch != before.epoch) ||
	    (before.recovery_s != 0 && now->recovery_s == 0))
		c->contract_check.again_ms = 0;
	if (now->recovery_s != before.recovery_s && recovery_problem(c, &text))
		alarm_for(c, "recovery-begun", &text);
	mainchain_look(c->main);
}

/* The version was requested before the counters, so it is at least as recent as
 * the counters of the previous response. */
static bool take_version(struct bridge_chain *c,
			 const struct gateway_standing *now,
			 const json_t *answer)
{
	uint64_t version;

	if (!view_version(&version, now, answer))
		return false;
	/* An upgrade may have bound the gateway. */
	if (c->head.version != 0 && version != c->head.version) {
		c->contract_check.again_ms = 0;
		head_stir(c);
	}
	c->head.version = version;
	c->head.version_settled = c->head.at.settled;
	return true;
}

static void on_answers(void *context, enum err e, const json_t *answers,
		       const char *data, const struct err_text *text)
{
	struct bridge_chain *c = context;
	struct gateway_head *h = &c->head;
	const json_t *safety_answer = json_array_get(answers, h->asks_version);
	const size_t standing_at = (size_t)h->asks_version + h->asks_safety;
	struct gateway_safety safety = {0};
	struct gateway_standing now;

	(void)data;
	h->asking = false;
	if (e == ERR_OK && view_standing(&now, answers, standing_at) &&
	    (!h->asks_version ||
	     take_version(c, &now, json_array_get(answers, 0))) &&
	    (h->version < GATEWAY_WITH_FREEZE ||
	     view_safety(&safety, safety_answer))) {
		h->failures.count = 0;
		take(c, &now, &safety);
		return;
	}
	failures_note(&h->failures, e, answers, text);
	if (e != ERR_OK)
		return;
	/* The block that upgraded the gateway may have been reverted. */
	if (chain_result_error(json_array_get(answers, standing_at), NULL) ==
	    ERR_CHAIN_REVERTED)
		h->at.has_terms = false;
	if (h->asks_safety &&
	    chain_result_error(safety_answer, NULL) == ERR_CHAIN_REVERTED)
		h->version = 0;
}

/* --- Scheduling --- */

/* An unsettled chain batch may be an upgrade, which a reorganisation can undo
 * without changing the gateway's counters. */
static bool version_may_change(const struct bridge_chain *c)
{
	const struct chain_state *state = client_state(c);

	return c->head.version == 0 ||
	       c->head.version_settled != c->head.at.settled ||
	       (state && state->settled < state->next_nonce);
}

static void ask_after(struct bridge_chain *c, uint64_t interval_ms)
{
	const struct evm_address *gateway = &c->config->contracts.gateway;
	json_t *questions;

	if (c->head.asking)
		return;
	if (c->head.asked_ms != 0 &&
	    clock_mono_ms() < c->head.asked_ms + interval_ms) {
		mainchain_look_at(c->main, c->head.asked_ms + interval_ms);
		return;
	}
	c->head.asking = true;
	c->head.asked_ms = clock_mono_ms();
	c->head.asks_version = version_may_change(c);
	c->head.asks_safety =
		c->head.asks_version || c->head.version >= GATEWAY_WITH_FREEZE;
	questions = json_array();
	if (c->head.asks_version)
		json_array_append_new(questions,
				      view_request(gateway, "version()", NULL));
	if (c->head.asks_safety)
		json_array_append_new(questions,
				      view_request(gateway, "safety()", NULL));
	view_add_standing(questions, gateway, c->head.at.has_terms, NULL);
	chain_rpc_each(c->rpc, questions, on_answers, c);
}

void head_stir(struct bridge_chain *c)
{
	c->head.stirred_ms = clock_mono_ms();
}

void head_look(struct bridge_chain *c)
{
	uint64_t most_ms = IDLE_TURNS * c->config->stagger_ms;

	if (c->head.stirred_ms == 0)
		head_stir(c);
	if (c->tasks || c->head.seen_ms == 0 || c->head.failures.count > 0)
		ask_after(c, client_interval_ms(c, c->head.stirred_ms,
						client_poll_ms(c), most_ms));
	else
		ask_after(c, chain_rpc_pace(c->rpc, most_ms));
}

bool head_is_seen(struct bridge_chain *c, uint64_t since_ms)
{
	if (c->head.seen_ms >= since_ms)
		return true;
	if (c->head.asked_ms < since_ms)
		ask_after(c, 0);
	return false;
}
