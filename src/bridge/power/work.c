#include "bridge/power/work.h"

#include "admin/admin.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/span.h"
#include "bridge/mainchain.h"
#include "monitor/readings.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define TURN_MS		 2000U
#define TURNS_DIVISOR	 12U /* of power.outage_ms */
#define DISPUTE_SHOWN_MS MS_HOUR

struct power_work *power_work_new(struct mainchain *m)
{
	const struct power_token *token =
		governance_token(ledger_governance(m->host.ledger));

	if (!token)
		return NULL;

	struct power_work *w = mem_alloc(sizeof(*w));

	w->main = m;
	w->token = token;
	for (unsigned i = 0; i < m->count; i++) {
		if (m->clients[i].config->chain_id == token->chain)
			w->chain = &m->clients[i];
	}
	return w;
}

void power_work_free(struct power_work **work)
{
	struct power_work *w = *work;

	if (!w)
		return;
	if (w->chain && w->chain->rpc)
		chain_rpc_forget(w->chain->rpc, w);
	power_sponsor_fini(&w->sponsor);
	power_confirm_fini(&w->confirm);
	power_calls_fini(&w->calls);
	power_history_fini(&w->history);
	free(w);
	*work = NULL;
}

const struct governance *power_governance(const struct power_work *w)
{
	return ledger_governance(w->main->host.ledger);
}

const struct validator_set *power_validators(const struct power_work *w)
{
	const struct governance *g = power_governance(w);

	return governance_validators(g, governance_running_epoch(g));
}

uint32_t power_seat(const struct power_work *w)
{
	const struct bridge_host *host = &w->main->host;
	const struct validator_set *set = power_validators(w);

	if (!host->is_validator(host->context))
		return POWER_NO_SEAT;
	for (uint32_t i = 0; i < set->count; i++) {
		if (public_key_equal(&set->list[i].key, &host->node_key))
			return i;
	}
	return POWER_NO_SEAT;
}

uint64_t power_now_ms(const struct power_work *w)
{
	const uint64_t block_ms =
		ledger_last_block(w->main->host.ledger)->time_ms;
	const uint64_t wall_ms = network_time_ms();

	return wall_ms > block_ms ? wall_ms : block_ms;
}

/* All turns fit into half a grace period, so that the last validator's probe is
 * still in time. Many silent validators with little weight could otherwise
 * reopen every vote. */
uint64_t power_turn_ms(const struct power_work *w)
{
	const struct governance *g = power_governance(w);
	const uint64_t count = power_validators(w)->count;
	const uint64_t step_ms =
		governance_param_global(governance_params(g),
					PARAM_POWER_OUTAGE_MS) /
		(TURNS_DIVISOR * count);
	uint64_t ends_ms = 0;

	return ((uint64_t)power_seat(w) + governance_epoch(g, &ends_ms)) %
	       count * (step_ms < TURN_MS ? step_ms : TURN_MS);
}

void power_dispute(struct power_work *w, const struct power_page *page,
		   const char *subject)
{
	const struct bridge_host *host = &w->main->host;
	const struct public_key *sponsor =
		&power_validators(w)->list[page->sponsor].key;
	char label[NODE_LABEL_BYTES];

	host->dispute(host->context, sponsor);
	host->label(host->context, label, sponsor);
	err_set(&w->dispute, ERR_CHAIN_ANSWER,
		"this node did not confirm %s from validator %s; one of the "
		"two has a faulty RPC endpoint, or that validator is dishonest",
		subject, label);
	w->disputes++;
	w->disputed_ms = clock_mono_ms();
	if (w->disputes == 1 || lasting_is_due(&w->dispute_log, w->disputed_ms))
		log_warn(CHAIN, "%s", w->dispute.text);
}

static bool is_final_rejection(enum err e)
{
	return e != ERR_OK && e != ERR_REPLAY && e != ERR_NONCE_TOO_FAR &&
	       e != ERR_RATE_LIMITED && e != ERR_BUSY;
}

bool power_submit_page(struct power_work *w, struct payload_power_page *page)
{
	const struct bridge_host *host = &w->main->host;
	const struct payload p = {.kind = PAYLOAD_POWER_PAGE,
				  .power_page = *page};

	if (page->kind == 0)
		return false;
	if (!host->submit(host->context, &p) &&
	    !is_final_rejection(host->rejection(host->context, &p)))
		return true;
	host->forget(host->context, &p);
	page->kind = 0;
	return false;
}

/* Until then, a stalled endpoint would pass as current. */
static bool has_polled_endpoints(const struct bridge_chain *c)
{
	struct endpoint_report r;

	endpoint_watch_report(c->endpoints, &r);
	return r.count > 0 && (r.best < r.count || r.endpoint[0].fails);
}

void power_work_poll(struct power_work *w)
{
	if (!w->chain || power_seat(w) == POWER_NO_SEAT) {
		power_sponsor_fini(&w->sponsor);
		return;
	}
	if (!has_polled_endpoints(w->chain))
		return;
	power_history_poll(w);
	power_confirm_poll(w);
	power_readings_poll(w);
	power_sponsor_poll(w);
	power_calls_send(w);
}

/* --- Monitoring --- */

static bool find_failure(const struct power_work *w, struct err_text *text)
{
	const struct err_text *problem = w->calls.problem.text[0]
						 ? &w->calls.problem
						 : &w->readings.problem;

	if (power_seat(w) == POWER_NO_SEAT)
		return false;
	if (!problem->text[0] && power_history_problem(w))
		problem = power_history_problem(w);
	if (!w->chain)
		err_set(text, ERR_NO_MAIN_CHAIN,
			"this validator cannot attest voting power: add EVM "
			"chain %" PRIu64 " with its endpoints to main_chain "
			"in config.yaml, and restart the node",
			w->token->chain);
	else if (problem->text[0])
		err_set(text, ERR_CHAIN_ANSWER,
			"this validator cannot read the token: %s",
			problem->text);
	return text->text[0] != '\0';
}

static bool find_warning(const struct power_work *w, struct err_text *text)
{
	const struct governance *g = power_governance(w);

	if (governance_power_is_out(g, power_now_ms(w)))
		err_set(text, ERR_CHAIN_UNREACHABLE,
			"too few validators can read the token, so holders "
			"cannot get voting power and open votes are extended");
	else if (w->disputes > 0 &&
		 clock_mono_ms() - w->disputed_ms < DISPUTE_SHOWN_MS)
		*text = w->dispute;
	else if (!governance_newest_reading(g))
		err_set(text, ERR_NO_READING,
			"the validators have not agreed on a first reading of "
			"the token yet, so proposals are refused");
	else if (governance_newest_reading(g)->is_lost)
		err_set(text, ERR_NO_READING,
			"the newest reading is lost, so no vote opens before "
			"the next governance epoch");
	return text->text[0] != '\0';
}

static uint64_t age_ms(const struct power_work *w, const struct reading *r)
{
	return clock_span_ms(r->point.block_time_s * MS_SECOND,
			     power_now_ms(w));
}

void power_work_health(const struct power_work *w, struct admin_check *out)
{
	const struct reading *r =
		governance_newest_reading(power_governance(w));
	struct err_text text = {""};
	char age[SPAN_BYTES];

	*out = (struct admin_check){.name = "power"};
	out->ok = !find_failure(w, &text);
	out->is_warning = out->ok && find_warning(w, &text);
	if (out->ok && !out->is_warning)
		err_set(&text, ERR_NOT_READY,
			"reading %" PRIu32 " of %s is from block %" PRIu64
			", %s ago",
			r->epoch, w->token->symbol, r->point.block,
			span_text(age, age_ms(w, r)));
	(void)snprintf(out->text, sizeof(out->text), "%s", text.text);
}

void power_work_measure(const struct power_work *w, struct readings *out)
{
	const struct governance *g = power_governance(w);
	const struct reading *r = governance_newest_reading(g);

	readings_set(out, METRIC_POWER_HOLDERS,
		     governance_power_status(g)->holders);
	readings_set(out, METRIC_POWER_OUTAGE,
		     governance_power_is_out(g, power_now_ms(w)));
	if (r)
		readings_set(out, METRIC_POWER_READING_AGE,
			     (double)age_ms(w, r) / MS_SECOND);
	readings_set(out, METRIC_POWER_CALLS, (double)w->calls.sent);
	readings_set(out, METRIC_POWER_LIMITED, (double)w->sponsor.limited);
	readings_set(out, METRIC_POWER_DISPUTES, (double)w->disputes);
}
