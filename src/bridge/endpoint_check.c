#include "bridge/endpoint_check.h"

#include "base/log.h"
#include "bridge/contract_calls.h"
#include "bridge/mainchain.h"

#define INTERVAL_POLLS 32u /* a minute with the default stagger_ms */

void endpoint_check_poll(struct bridge_chain *c)
{
	struct err_text text = {""};
	bool warns;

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
	warns = endpoint_check_warning(c, &text);
	if (warns && !c->endpoint_warned)
		log_warn(CHAIN, "%s: %s", c->name, text.text);
	if (!warns && c->endpoint_warned && !endpoint_check_problem(c, &text))
		log_info(CHAIN, "%s: no RPC endpoint is stale any more",
			 c->name);
	c->endpoint_warned = warns;
}

bool endpoint_check_problem(const struct bridge_chain *c, struct err_text *text)
{
	struct endpoint_report r;

	endpoint_watch_report(c->endpoints, &r);
	if (!endpoint_report_is_stalled(&r))
		return false;
	err_set(text, ERR_CHAIN_ANSWER,
		"RPC endpoint %u %.130s; no endpoint is current, so this node "
		"misses new deposits and thefts",
		r.best + 1, r.endpoint[r.best].why.text);
	return true;
}

bool endpoint_check_warning(const struct bridge_chain *c, struct err_text *text)
{
	struct endpoint_report r;

	endpoint_watch_report(c->endpoints, &r);
	if (r.best == r.count || endpoint_report_is_stalled(&r))
		return false;
	for (unsigned i = 0; i < r.count; i++) {
		if (!freshness_is_stale(r.endpoint[i].freshness))
			continue;
		err_set(text, ERR_CHAIN_ANSWER,
			"RPC endpoint %u %.130s; endpoint %u is current", i + 1,
			r.endpoint[i].why.text, r.best + 1);
		return true;
	}
	return false;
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
