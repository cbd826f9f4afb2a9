/* Lookup of the newest anchor directly on the main chain, without any peer. */
#include "statesync/join.h"

#include "chain/blocking.h"
#include "chain/endpoint_watch.h"
#include "chain/views.h"

struct reading {
	struct chain_blocking link;
	const struct evm_address *gateway;
	json_t *result; /* of the last request */
	struct err_text *text;
};

/* Takes `request`. */
static enum err ask(struct reading *r, json_t *request)
{
	struct err_text why;
	enum err e;

	json_decref(r->result);
	e = chain_ask(&r->link, &r->result,
		      json_string_value(json_array_get(request, 0)),
		      json_incref(json_array_get(request, 1)), &why);
	json_decref(request);
	return e ? err_set(r->text, e,
			   "cannot read the anchor from the main chain: %.200s",
			   why.text)
		 : ERR_OK;
}

static enum err no_gateway(struct reading *r)
{
	return err_set(
		r->text, ERR_CHAIN_CONTRACTS,
		"no gateway contract was found at the configured address");
}

static enum err read_anchor(struct reading *r, struct join_witness *out)
{
	struct gateway_anchor anchor;
	uint64_t height;
	enum err e = ask(r, view_request(r->gateway, "lastAnchor()", NULL));

	if (e)
		return e;
	if (!view_number(&height, r->result))
		return no_gateway(r);
	if (height == 0)
		return err_set(r->text, ERR_NOT_FOUND,
			       "the gateway has no anchor yet");
	e = ask(r, view_request_anchor(r->gateway, height));
	if (e)
		return e;
	if (!view_anchor(&anchor, r->result))
		return no_gateway(r);
	if (hash_is_zero(&anchor.checkpoint))
		return err_set(r->text, ERR_CHAIN_ANSWER,
			       "the gateway did not return the anchor that it "
			       "reports as its latest");
	*out = (struct join_witness){height, anchor.checkpoint, true};
	return ERR_OK;
}

enum err join_ask_anchor(struct join_witness *out,
			 const struct config_chain *chain,
			 struct err_text *text)
{
	struct chain_rpc_config config = {.chain = chain->chain_id,
					  .url_count = chain->endpoint_count};
	struct reading r = {.link.loop = ev_loop_new(EVFLAG_AUTO),
			    .gateway = &chain->contracts.gateway,
			    .text = text};
	/* Only the comparison between endpoints matters here. */
	const struct endpoint_watch_config watch = {.ignores_finality = true};
	struct endpoint_report report;
	enum err e;

	if (!config_chain_has_contracts(chain)) {
		ev_loop_destroy(r.link.loop);
		return err_set(text, ERR_NOT_FOUND,
			       "the main chain has no gateway");
	}
	for (unsigned i = 0; i < chain->endpoint_count; i++)
		config.url[i] = chain->endpoints[i];
	r.link.rpc = chain_rpc_new(r.link.loop, &config);
	if (chain->endpoint_count > 1)
		endpoint_survey(&report, r.link.loop, r.link.rpc, &watch);
	e = read_anchor(&r, out);
	json_decref(r.result);
	chain_rpc_free(&r.link.rpc);
	ev_loop_destroy(r.link.loop);
	return e;
}
