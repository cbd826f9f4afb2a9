/* The `chain guards` command: replaces guards who block every change of the
 * gateway policy (SPEC main-chain 3).
 *
 * The same command performs every step, because the gateway's state shows which
 * step is next. */
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/gateway.h"
#include "cli/evm/group_check.h"
#include "cli/evm/guards_requests.h"
#include "cli/evm/terms_spec.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define GROUP_ARGUMENTS "(address[],uint8)"

struct replacement {
	struct chain_terms terms; /* with the new guards */
	bool done, requested;
	uint64_t from_s; /* end of the notice period; 0: not approved */
};

static struct bytes encode(struct gateway *g, const struct replacement *r,
			   const char *function)
{
	return chain_encode_with_group(&g->arena, function, &r->terms.guards);
}

static enum err read_progress(struct gateway *g, struct replacement *r)
{
	struct guards_request request;
	struct chain_terms there;
	enum err e = gateway_terms(&there, g->client, &g->contracts.gateway,
				   &g->text);

	if (!e)
		e = guards_request_read(&request, g->client,
					&g->contracts.gateway, &r->terms.guards,
					&g->text);
	if (e)
		return e;
	r->done = memcmp(&there.guards, &r->terms.guards,
			 sizeof(there.guards)) == 0;
	r->requested = request.is_open;
	r->from_s = request.from_s;
	return ERR_OK;
}

static enum err send_next(struct gateway *g, json_t *result,
			  struct replacement *r)
{
	enum err e;

	if (!r->requested)
		return err_set(&g->text, ERR_USAGE,
			       "the gateway has no request for these guards; "
			       "without --from, this command prints the "
			       "proposal that makes the request");
	if (!r->from_s && !terms_group_has(&r->terms.recovery, &g->from))
		return err_set(&g->text, ERR_USAGE,
			       "the recovery set must approve the request, and "
			       "this key is not in it");
	if (g->state.at.time_s < r->from_s)
		return err_set(&g->text, ERR_CHAIN_REVERTED,
			       "the notice period for these guards ends at %s",
			       show_time(r->from_s * 1000));
	e = gateway_send(g, result,
			 encode(g, r,
				r->from_s ? "completeGuards" GROUP_ARGUMENTS
					  : "approveGuards" GROUP_ARGUMENTS));
	return e ? e : read_progress(g, r);
}

static const char *state_of(const struct replacement *r)
{
	if (r->done)
		return "replaced";
	if (!r->requested)
		return "not_requested";
	return r->from_s ? "notice" : "requested";
}

static void warn_of_groups(struct gateway *g, const struct chain_terms *t)
{
	struct members signers;

	group_check_note(g->cli, g->client, t,
			 gateway_check_signers(g, t, &signers));
}

static enum err work(struct gateway *g, json_t *result)
{
	struct replacement r = {.done = false};
	json_t *actions = json_array();
	enum err e = gateway_require_freeze(g);

	json_put(result, "actions", actions);
	if (!e)
		e = gateway_terms(&r.terms, g->client, &g->contracts.gateway,
				  &g->text);
	if (!e)
		e = terms_read_group(g->cli, &r.terms.guards, g->cli->words[0],
				     &g->text);
	if (!e)
		e = terms_check_disjoint(&r.terms, &g->text);
	if (!e) {
		warn_of_groups(g, &r.terms);
		e = read_progress(g, &r);
	}
	if (!e && !r.done && cli_option(g->cli, "from"))
		e = send_next(g, result, &r);
	else if (!e && !r.done && !r.requested)
		e = gateway_action(
			g, actions,
			encode(g, &r, "replaceGuards" GROUP_ARGUMENTS));
	if (e)
		return e;
	json_put(result, "guards", terms_group_value(&r.terms.guards));
	json_put(result, "state", json_string(state_of(&r)));
	json_put(result, "threshold", json_count(r.terms.recovery.needed));
	json_put(result, "from_ms",
		 r.from_s ? json_u64(r.from_s * 1000) : json_null());
	return ERR_OK;
}

static void show(struct cli *cli, const json_t *result)
{
	const char *state = json_get_text(result, "state");

	(void)cli;
	gateway_show(result);
	terms_show_guards(result);
	if (json_object_get(result, "data") && !gateway_show_sent(result))
		return;
	if (strcmp(state, "replaced") == 0)
		puts("these are the gateway's guards");
	else if (strcmp(state, "notice") == 0)
		printf("run this command with --from and any key after %s\n",
		       show_time(json_get_number(result, "from_ms")));
	else if (strcmp(state, "requested") == 0)
		printf("requested; the notice period starts when %" PRIu64
		       " members of the recovery set have run this command "
		       "with "
		       "--from\n",
		       json_get_number(result, "threshold"));
	else
		gateway_show_proposal("Replace the guards",
				      json_object_get(result, "actions"));
}

static int cmd_CHAIN_GUARDS(struct cli *cli)
{
	return gateway_command(cli, cli_option(cli, "from") ? "from" : NULL,
			       work, show);
}

static const struct cli_option CHAIN_GUARDS_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	OPTION_FROM("EVM key that approves the request as a member of the "
		    "recovery set, or any key that completes it"),
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_GUARDS = {
	.words = "chain guards",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "GROUP",
	.doc = "Replace the gateway's guards against their will",
	.details = "GROUP is \"[threshold=N] ADDRESS|KEY,…\" or council. "
		   "Without --from, the command prints the constitutional "
		   "proposal that requests the new guards, or shows the state "
		   "of the request. Do not add other actions to that proposal. "
		   "If the guards stop it or have frozen the gateway, members "
		   "of the recovery set approve it with --from. After the "
		   "notice period, or after 90 days if there is no recovery "
		   "set, anybody completes it with --from.",
	.options = CHAIN_GUARDS_OPTIONS,
	.output = GATEWAY_OUTPUT,
	.run = cmd_CHAIN_GUARDS,
};
