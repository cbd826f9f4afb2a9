#include "bridge/reading/endpoint_check.h"

#include "base/log.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"

#define INTERVAL_POLLS 32u /* a minute with the default stagger_ms */

static bool find_warning(const struct endpoint_report *r, struct err_text *text)
{
	if (r->best == r->count || endpoint_report_is_stalled(r))
		return false;
	for (unsigned i = 0; i < r->count; i++) {
		const struct endpoint_state *e = &r->endpoint[i];

		if (!e->fails && !freshness_is_stale(e->freshness))
			continue;
		err_set(text, ERR_CHAIN_ANSWER,
			"RPC endpoint %u %.130s; endpoint %u is current", i + 1,
			e->why.text, r->best + 1);
		return true;
	}
	return false;
}

void endpoint_check_poll(struct bridge_chain *c)
{
	struct err_text text = {""};
	struct endpoint_report r;

	if (!c->endpoints) {
		const struct endpoint_watch_config config = {
			.limits = {c->config->max_block_age_ms,
				   c->config->max_finality_lag_ms},
			.ignores_finality = c->config->finality_depth > 0,
			.interval_ms = INTERVAL_POLLS * client_poll_ms(c),
		};

		c->endpoints =
			endpoint_watch_new(c->main->host.loop, c->rpc, &config);
	}
	endpoint_watch_report(c->endpoints, &r);
	if (!c->endpoint_warned && find_warning(&r, &text)) {
		log_warn(CHAIN, "%s: %s", c->name, text.text);
		c->endpoint_warned = true;
	} else if (c->endpoint_warned && r.stale == 0) {
		log_info(CHAIN, "%s: all RPC endpoints are current again",
			 c->name);
		c->endpoint_warned = false;
	}
}

bool endpoint_check_problem(const struct bridge_chain *c, struct err_text *text)
{
	struct endpoint_report r;

	endpoint_watch_report(c->endpoints, &r);
	if (!endpoint_report_is_stalled(&r))
		return false;
	err_set(text, ERR_CHAIN_ANSWER,
		"RPC endpoint %u %.130s; no endpoint is current, so this node "
		"%s",
		r.best + 1, r.endpoint[r.best].why.text,
		config_chain_has_contracts(c->config)
			? "misses new deposits and thefts"
		: c->main->power ? "cannot take a new reading of the token"
				 : "misses new anchors");
	return true;
}

bool endpoint_check_warning(const struct bridge_chain *c, struct err_text *text)
{
	struct endpoint_report r;

	endpoint_watch_report(c->endpoints, &r);
	return find_warning(&r, text);
}

void endpoint_check_measure(const struct bridge_chain *c, size_t series,
			    struct readings *out)
{
	struct endpoint_report r;

	endpoint_watch_report(c->endpoints, &r);
	if (r.best == r.count)
		return;
	readings_set_at(out, METRIC_CHAIN_ENDPOINTS_STALE, series, r.stale);
	readings_set_at(out, METRIC_CHAIN_HEAD_AGE, series,
			(double)r.best_age_ms / 1000.);
}
