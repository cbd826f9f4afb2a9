/* The `chain recover` command: replaces the gateway's signers when validators
 * with a third of the weight have lost their keys (SPEC main-chain 3).
 *
 * The same command performs every step, because the gateway's state shows which
 * step is next. */
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/gateway.h"
#include "cli/evm/terms_spec.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

struct recovery {
	struct members members;
	struct hash hash;
	uint64_t epoch;
	uint64_t from_s; /* end of the notice period; 0: not started */
};

/* Choose the new signers and their gateway epoch: the --members file with the
 * next epoch, or else the network's validator set with its current epoch. */
static enum err take_members(struct gateway *g, struct recovery *r)
{
	const char *file = cli_option(g->cli, "members");
	uint64_t there;
	enum err e = gateway_number(g, &there, "epoch()", NULL, 0);

	if (e)
		return e;
	if (!file && g->epoch <= there)
		return err_set(&g->text, ERR_USAGE,
			       "%s; specify the new signers with --members",
			       g->epoch
				       ? "the gateway already has the "
					 "network's current validators and keys"
				       : "the validator set is unknown without "
					 "a node");
	r->epoch = file ? there + 1 : g->epoch;
	e = file ? members_read(&r->members, file, &g->text)
		 : members_ask(g->cli, &r->members, &g->text);
	if (!e)
		e = cli_number(g->cli, "epoch", UINT64_MAX, &r->epoch,
			       &g->text);
	if (!e && r->epoch <= there)
		e = err_set(&g->text, ERR_USAGE,
			    "--epoch must be greater than the gateway's "
			    "current epoch, %" PRIu64,
			    there);
	chain_members_hash(&r->hash, r->members.list, r->members.count);
	return e;
}

static enum err read_notice(struct gateway *g, struct recovery *r)
{
	struct u256 named;
	uint64_t epoch;
	enum err e = gateway_number(g, &r->from_s, "recoveryFrom()", NULL, 0);

	if (!e)
		e = gateway_number(g, &epoch, "recoveryEpoch()", NULL, 0);
	if (!e)
		e = gateway_word(g, &named, "recoveryMembers()", NULL, 0);
	if (!e &&
	    (epoch != r->epoch || memcmp(named.b, r->hash.b, HASH_BYTES) != 0))
		r->from_s = 0;
	return e;
}

static enum err name(struct gateway *g, json_t *result, struct recovery *r,
		     const struct chain_terms *t, uint64_t now_s)
{
	uint64_t heard_s;
	enum err e = gateway_number(g, &heard_s, "heard()", NULL, 0);

	if (e)
		return e;
	if (!terms_group_has(&t->recovery, evm_key_address(g->key)))
		return err_set(&g->text, ERR_USAGE,
			       "this key is not in the recovery set; \"chain "
			       "policy\" lists its addresses");
	if (now_s < heard_s + t->silence_s)
		return err_set(&g->text, ERR_CHAIN_REVERTED,
			       "the gateway last accepted a certificate at %s; "
			       "recovery cannot start before %s",
			       show_time(heard_s * 1000),
			       show_time((heard_s + t->silence_s) * 1000));
	e = gateway_send(g, result,
			 chain_encode_recover(&g->arena, r->members.list,
					      r->members.count, r->epoch));
	if (!e)
		e = read_notice(g, r);
	json_put(result, "state", json_string(r->from_s ? "notice" : "wanted"));
	return e;
}

static enum err complete(struct gateway *g, json_t *result,
			 const struct recovery *r, uint64_t now_s)
{
	if (now_s < r->from_s)
		return err_set(&g->text, ERR_CHAIN_REVERTED,
			       "these signers are already nominated; the "
			       "notice period ends at %s",
			       show_time(r->from_s * 1000));
	json_put(result, "state",
		 json_string(g->cli->dry_run ? "notice" : "recovered"));
	return gateway_send(g, result,
			    chain_encode_complete_recovery(&g->arena,
							   r->members.list,
							   r->members.count));
}

static json_t *members_value(const struct members *m)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < m->count; i++)
		json_push(list,
			  json_pack("{s:o,s:o}", "address",
				    json_address(&m->list[i].address), "weight",
				    json_u64(m->list[i].weight)));
	return list;
}

static enum err work(struct gateway *g, json_t *result)
{
	struct recovery r = {.epoch = 0};
	struct chain_terms t;
	uint64_t now_s = 0;
	enum err e =
		gateway_terms(&t, g->client, &g->contracts.gateway, &g->text);

	if (!e)
		e = take_members(g, &r);
	if (!e)
		e = read_notice(g, &r);
	if (!e)
		e = gateway_number(g, &now_s, "standing()", NULL,
				   STANDING_TIME);
	if (!e)
		e = r.from_s ? complete(g, result, &r, now_s)
			     : name(g, result, &r, &t, now_s);
	if (e)
		return e;
	json_put(result, "members", members_value(&r.members));
	json_put(result, "epoch", json_u64(r.epoch));
	json_put(result, "threshold", json_count(t.recovery.needed));
	json_put(result, "from_ms",
		 r.from_s ? json_u64(r.from_s * 1000) : json_null());
	return ERR_OK;
}

static void show(struct cli *cli, const json_t *result)
{
	const char *state = json_get_text(result, "state");
	const json_t *row;
	size_t i;

	gateway_show(result);
	printf("signers     for gateway epoch %s\n",
	       json_get_text(result, "epoch"));
	json_array_foreach (json_object_get(result, "members"), i, row)
		printf("            %s,%s\n", json_get_text(row, "address"),
		       json_get_text(row, "weight"));
	gateway_show_sent(result);
	if (cli->dry_run)
		return;
	if (strcmp(state, "wanted") == 0)
		printf("the notice period starts when %" PRIu64
		       " members of the recovery set have nominated the same "
		       "signers\n",
		       json_get_number(result, "threshold"));
	else if (strcmp(state, "notice") == 0)
		printf("the notice period has started; run this command again "
		       "after %s, with any key\n",
		       show_time(json_get_number(result, "from_ms")));
	else
		puts("recovery complete: the gateway now uses these signers");
}

static int cmd_CHAIN_RECOVER(struct cli *cli)
{
	return gateway_command(cli, "from", work, show);
}

static const struct cli_option CHAIN_RECOVER_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	{"from", "KEY", false,
	 "EVM key that sends the transaction and pays for gas; to nominate, it "
	 "must be in the recovery set (required)"},
	{"members", "FILE.csv", false,
	 "CSV file with address,weight of each new signer (default: the "
	 "current validator set)"},
	{"epoch", "N", false,
	 "Gateway epoch of the new signers (default: the network's current "
	 "one; with --members, the gateway's next)"},
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_RECOVER = {
	.words = "chain recover",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Replace gateway signers whose keys are lost",
	.details = "Members of the recovery set run this command to nominate "
		   "new signers. That is possible once the gateway has "
		   "accepted no certificate for the silence period. When "
		   "enough members have nominated the same signers, the notice "
		   "period starts. After it ends, run the command again with "
		   "any funded key to complete the recovery. With --gateway, "
		   "--endpoint and --members, no node is needed.",
	.options = CHAIN_RECOVER_OPTIONS,
	.is_local = true,
	.run = cmd_CHAIN_RECOVER,
};
