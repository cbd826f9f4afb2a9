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
#include "cli/evm/log_search.h"
#include "cli/evm/succession.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

struct handover {
	struct members members;
	struct chain_takeover takeover;
	bool is_pending; /* this handover is in its notice period */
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
	t->epoch = cli_value(g->cli, "epoch", 1);
	t->nonce = cli_value(g->cli, "first-nonce", t->nonce);
	return e;
}

/* Only the gateway's last HandingOver event names the pending handover. */
static bool is_pending(struct gateway *g, json_t *result,
		       const struct chain_takeover *t)
{
	const struct log_query query = {
		.contract = g->contracts.gateway,
		.event = {"HandingOver(bytes32,bytes32,uint64)"},
		.count = 1,
	};
	struct hash network = {{0}}, members, from, wanted;
	struct log_list last;
	bool known;

	if (!g->state.safety.handover_from_s)
		return false;
	known = log_search(&last, g->client, &query) && last.count == 1 &&
		chain_log_word(&members, last.log, 0) &&
		chain_log_word(&from, last.log, 1) &&
		abi_word_number(&from) == g->state.safety.handover_from_s;
	if (known)
		network = last.log->topic[1];
	log_list_fini(&last);
	if (!known) {
		if (!json_object_get(result, "warnings"))
			json_put(result, "warnings", json_array());
		json_push(json_object_get(result, "warnings"),
			  json_string(
				  "the endpoint does not return the gateway's "
				  "logs, so the pending handover may be for "
				  "another network or other signers"));
		return true;
	}
	chain_members_hash(&wanted, t->members, t->member_count);
	if (hash_equal(&network, &t->network) && hash_equal(&members, &wanted))
		return true;
	cli_note(g->cli,
		 "a handover to another network or to other signers is "
		 "pending; the guards can end it with \"chain oppose\"");
	return false;
}

static enum err complete(struct gateway *g, json_t *result,
			 const struct handover *h)
{
	const struct chain_takeover *t = &h->takeover;
	const struct gateway_state *s = &g->state;
	enum err e;

	if (!h->is_pending)
		return err_set(
			&g->text, ERR_USAGE,
			"this handover is not pending; without --from, this "
			"command prints the proposal that starts it");
	if (s->at.time_s < s->safety.handover_from_s)
		return err_set(&g->text, ERR_CHAIN_REVERTED,
			       "the notice period of the handover ends at %s",
			       show_time(s->safety.handover_from_s * 1000));
	e = gateway_send(
		g, result,
		chain_encode_with_members(&g->arena, "completeHandOver(bytes)",
					  t->members, t->member_count));
	if (!e && gateway_sends(g) &&
	    !hash_equal(&s->binding.network, &t->network))
		return err_set(&g->text, ERR_CHECK_FAILED,
			       "the pending handover was completed, but it was "
			       "for another network than the given one");
	if (!e && gateway_sends(g) &&
	    (s->at.epoch != t->epoch || s->binding.nonce != t->nonce))
		return err_set(&g->text, ERR_CHECK_FAILED,
			       "the pending handover was completed, but with "
			       "gateway epoch %" PRIu64
			       " and first nonce %" PRIu64
			       ", which differ from the given values",
			       s->at.epoch, s->binding.nonce);
	return e;
}

static const char *state_of(const struct gateway *g, const struct handover *h)
{
	if (hash_equal(&g->state.binding.network, &h->takeover.network))
		return "handed_over";
	return h->is_pending ? "notice" : "not_decided";
}

static enum err advance(struct gateway *g, json_t *result, struct handover *h)
{
	const struct chain_takeover *t = &h->takeover;
	const enum err e = succession_check_planned(
		result, g->client, &g->contracts.vault, &t->network,
		g->cli->words[0], &g->text);

	if (e)
		return e;
	h->is_pending = is_pending(g, result, t);
	if (cli_option(g->cli, "from"))
		return complete(g, result, h);
	return h->is_pending
		       ? ERR_OK
		       : gateway_action(g, json_object_get(result, "actions"),
					chain_encode_hand_over(&g->arena, t));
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
	if (!hash_equal(&g->state.binding.network, &t->network))
		e = advance(g, result, &h);
	json_put(result, "network", json_hash(&t->network));
	json_put(result, "members", members_value(&h.members));
	json_put(result, "epoch", json_u64(t->epoch));
	json_put(result, "state", json_string(state_of(g, &h)));
	json_put(result, "from_ms",
		 h.is_pending && g->state.safety.handover_from_s
			 ? json_u64(g->state.safety.handover_from_s * 1000)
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
	gateway_show_warnings(result);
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
	 "The successor's first gateway epoch (default: 1)", VALUE_NUMBER, 0,
	 UINT64_MAX},
	{"first-nonce", "N", false,
	 "Nonce of the successor's first chain batch (default: 0)",
	 VALUE_NUMBER, 0, UINT64_MAX},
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
		"loses them. Given a genesis file, the command compares its "
		"stake with the vault.",
	.options = CHAIN_HANDOVER_OPTIONS,
	.output = GATEWAY_OUTPUT,
	.run = cmd_CHAIN_HANDOVER,
};
