/* The `chain stop` command: a gateway guard cancels delayed chain batches.
 *
 * The transaction goes directly to the EVM chain, because the command is needed
 * when the validators cannot be trusted. */
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/gateway.h"

#include <inttypes.h>
#include <stdio.h>
#include <strings.h>

static enum err stop_one(struct gateway *g, json_t *result)
{
	uint64_t nonce = 0, until_s = 0;
	struct hash word;
	struct writer w;
	enum err e = cli_word_number(g->cli, 0, &nonce, &g->text);

	writer_init(&w, word.b, HASH_BYTES);
	word_write_u64(&w, nonce);
	if (!e)
		e = gateway_number(g, &until_s, "waits(uint64)", &word, 1);
	if (!e && until_s == 0)
		e = err_set(&g->text, ERR_USAGE,
			    "the gateway has no delayed chain batch with nonce "
			    "%" PRIu64 "; \"execution list\" shows the nonces",
			    nonce);
	if (!e)
		e = gateway_send(
			g, result,
			chain_encode_call(&g->arena, "stop(uint64)", &word, 1));
	if (!e)
		e = gateway_number(g, &until_s, "waits(uint64)", &word, 1);
	json_put(result, "still_held", json_boolean(until_s != 0));
	return e;
}

static enum err work(struct gateway *g, json_t *result)
{
	uint64_t up_to_s = 0;
	enum err e = gateway_require_guard(g, result);

	if (e)
		return e;
	g->is_urgent = true;
	json_put(result, "still_held", json_null());
	if (strcasecmp(g->cli->words[0], "all") != 0)
		return stop_one(g, result);
	gateway_note_handover(g);
	e = gateway_send(g, result,
			 chain_encode_call(&g->arena, "stopAll()", NULL, 0));
	if (!e)
		e = gateway_number(g, &up_to_s, "stoppedUpTo()", NULL, 0);
	if (!e && up_to_s)
		json_put(result, "stopped_up_to_ms", json_u64(up_to_s * 1000));
	return e;
}

/* A nonce is easily mistaken for a proposal's number. The node is queried last,
 * so that it cannot delay the request. */
static void show_proposal(struct cli *cli, const json_t *result)
{
	struct err_text ignored;
	uint64_t nonce = 0;

	if (cli_option(cli, "gateway") ||
	    cli_word_number(cli, 0, &nonce, &ignored))
		return;

	json_t *batch = rules_lookup(
		cli, "execution.show",
		json_pack("{soso}", "chain",
			  json_u64(json_get_number(result, "chain")), "nonce",
			  json_u64(nonce)));

	if (json_get_number(batch, "proposal"))
		printf("proposal    #%" PRIu64 ", according to the node\n",
		       json_get_number(batch, "proposal"));
	json_decref(batch);
}

static void show(struct cli *cli, const json_t *result)
{
	const json_t *held = json_object_get(result, "still_held");

	gateway_show(result);
	show_proposal(cli, result);
	if (!gateway_show_sent(result))
		return;
	if (json_get_number(result, "stopped_up_to_ms"))
		printf("stopped     everything that was delayed until %s\n",
		       show_time(json_get_number(result, "stopped_up_to_ms")));
	if (json_is_false(held))
		puts("the chain batch is no longer delayed; \"execution list\" "
		     "shows its outcome");
	else
		printf("%s stopped once %" PRIu64
		       " of the guards have requested it\n",
		       json_is_null(held)
			       ? "all chain batches that are delayed now are"
			       : "the chain batch is still delayed; it is",
		       json_get_number(result, "threshold"));
}

static int cmd_CHAIN_STOP(struct cli *cli)
{
	return gateway_command(cli, "from", work, show);
}

static const struct cli_option CHAIN_STOP_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	OPTION_FROM("EVM key of the guard, with coins for gas (required)"),
	OPTION_FEE_CAP,
	OPTIONS_END};

static const struct cli_field CHAIN_STOP_OUTPUT[] = {
	OUT_GROUP("", GATEWAY_OUTPUT),
	OUT("stopped_up_to_ms", TIME),
	OUT_END,
};

const struct cli_command COMMAND_CHAIN_STOP = {
	.words = "chain stop",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NONCE|all",
	.doc = "Stop a delayed chain batch as a gateway guard",
	.details =
		"Sends the guard's request directly to the gateway. The chain "
		"batch is cancelled once the guards' threshold is reached. "
		"\"all\" applies to every chain batch and rotation that is "
		"currently delayed. With --gateway and --endpoint, no node is "
		"needed.",
	.options = CHAIN_STOP_OPTIONS,
	.output = CHAIN_STOP_OUTPUT,
	.run = cmd_CHAIN_STOP,
};
