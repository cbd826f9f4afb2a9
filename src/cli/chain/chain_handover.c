/* The `chain handover` command: gives a gateway and its funds to a successor
 * network (SPEC main-chain 3).
 *
 * The current network decides the handover. After a notice period, anybody
 * completes it, and the successor's operators run `chain adopt`. */
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/binding.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/gateway.h"

#include <stdio.h>
#include <string.h>

struct handover {
	struct members members;
	struct chain_takeover takeover;
};

static enum err take_options(struct gateway *g, struct handover *h)
{
	const char *file = cli_option(g->cli, "members");
	struct chain_takeover *t = &h->takeover;
	enum err e =
		binding_read_successor(&t->network, g->cli->words[0], &g->text);

	if (!e && !file)
		e = err_set(&g->text, ERR_USAGE,
			    "--members is required: the addresses and weights "
			    "of the successor's validators");
	if (!e)
		e = members_read(&h->members, file, &g->text);
	t->members = h->members.list;
	t->member_count = h->members.count;
	t->epoch = 1;
	if (!e)
		e = cli_number(g->cli, "epoch", UINT64_MAX, &t->epoch,
			       &g->text);
	return e ? e
		 : cli_number(g->cli, "first-nonce", UINT64_MAX, &t->nonce,
			      &g->text);
}

static enum err complete(struct gateway *g, json_t *result,
			 const struct chain_takeover *t)
{
	const struct gateway_state *s = &g->state;
	enum err e;

	if (!s->handover_from_s)
		return err_set(&g->text, ERR_USAGE,
			       "no handover is pending; without --from, this "
			       "command prints the proposal that starts it");
	if (s->now_s < s->handover_from_s)
		return err_set(&g->text, ERR_CHAIN_REVERTED,
			       "the notice period of the handover ends at %s",
			       show_time(s->handover_from_s * 1000));
	e = gateway_send(
		g, result,
		chain_encode_with_members(&g->arena, "completeHandOver(bytes)",
					  t->members, t->member_count));
	if (!e && gateway_sends(g) &&
	    !hash_equal(&s->binding.network, &t->network))
		return err_set(&g->text, ERR_CHECK_FAILED,
			       "the pending handover was completed, but it was "
			       "for another network than the given one");
	return e;
}

static const char *state_of(const struct gateway *g,
			    const struct chain_takeover *t)
{
	if (hash_equal(&g->state.binding.network, &t->network))
		return "handed_over";
	return g->state.handover_from_s ? "notice" : "not_decided";
}

static enum err work(struct gateway *g, json_t *result)
{
	struct handover h = {.members = {.count = 0}};
	const struct chain_takeover *t = &h.takeover;
	json_t *actions = json_array();
	enum err e = gateway_require_freeze(g);

	json_put(result, "actions", actions);
	if (!e)
		e = take_options(g, &h);
	if (e)
		return e;
	if (hash_equal(&g->state.binding.network, &t->network))
		e = ERR_OK;
	else if (cli_option(g->cli, "from"))
		e = complete(g, result, t);
	else if (!g->state.handover_from_s)
		e = gateway_action(g, actions,
				   chain_encode_hand_over(&g->arena, t));
	json_put(result, "network", json_hash(&t->network));
	json_put(result, "members", members_value(&h.members));
	json_put(result, "epoch", json_u64(t->epoch));
	json_put(result, "state", json_string(state_of(g, t)));
	json_put(result, "from_ms",
		 g->state.handover_from_s
			 ? json_u64(g->state.handover_from_s * 1000)
			 : json_null());
	return e;
}

static void show(struct cli *cli, const json_t *result)
{
	const char *state = json_get_text(result, "state");

	(void)cli;
	gateway_show(result);
	printf("successor   %s\nsigners     for gateway epoch %s\n",
	       json_get_text(result, "network"),
	       json_get_text(result, "epoch"));
	members_show(json_object_get(result, "members"));
	if (json_object_get(result, "data") && !gateway_show_sent(result))
		return;
	if (strcmp(state, "handed_over") == 0)
		puts("the gateway belongs to this network, whose operators can "
		     "run \"chain adopt\"");
	else if (strcmp(state, "notice") == 0)
		printf("a handover is pending; run this command with --from "
		       "and "
		       "any key after %s\n",
		       show_time(json_get_number(result, "from_ms")));
	else
		gateway_show_proposal("Hand the gateway over",
				      json_object_get(result, "actions"));
}

static int cmd_CHAIN_HANDOVER(struct cli *cli)
{
	return gateway_command(cli, cli_option(cli, "from") ? "from" : NULL,
			       work, show);
}

static const struct cli_option CHAIN_HANDOVER_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	{"members", "FILE.csv", false,
	 "CSV file with address,weight of each validator of the successor "
	 "(required)"},
	{"epoch", "N", false,
	 "The successor's first gateway epoch (default: 1)"},
	{"first-nonce", "N", false,
	 "Nonce of the successor's first chain batch (default: 0)"},
	OPTION_FROM("Any funded EVM key, to complete the handover"),
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_HANDOVER = {
	.words = "chain handover",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "GENESIS-HASH|FILE",
	.doc = "Give the gateway to a successor network",
	.details =
		"Without --from, the command prints the constitutional "
		"proposal that starts the handover. A notice period of at "
		"least 7 days follows, in which the guards can end it with "
		"\"chain oppose\". Then run the command with --from. The "
		"successor gets the treasury and the vault, and this network "
		"loses them. The successor needs protocol version 9 or "
		"later.",
	.options = CHAIN_HANDOVER_OPTIONS,
	.run = cmd_CHAIN_HANDOVER,
};
