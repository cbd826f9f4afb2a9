/* The way out when a third of the validators' keys is lost: SPEC main-chain 3.
 * One command for each step, for the gateway knows which is due. */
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
	uint64_t from_s; /* when they may sign; 0: they are not named */
};

/* Those of --members in the next epoch, or the network's in its own. */
static enum err take_members(struct gateway *g, struct recovery *r)
{
	const char *file = cli_option(g->cli, "members");
	uint64_t there;
	enum err e = gateway_number(g, &there, "epoch()", NULL, 0);

	if (e)
		return e;
	if (!file && g->epoch <= there)
		return err_set(&g->text, ERR_USAGE,
			       "%s; name others with --members",
			       g->epoch ? "the network has no newer validators "
					  "or keys than the gateway"
					: "no node says who validates");
	r->epoch = file ? there + 1 : g->epoch;
	e = file ? members_read(&r->members, file, &g->text)
		 : members_ask(g->cli, &r->members, &g->text);
	if (!e)
		e = cli_number(g->cli, "epoch", UINT64_MAX, &r->epoch,
			       &g->text);
	if (!e && r->epoch <= there)
		e = err_set(&g->text, ERR_USAGE,
			    "--epoch: the gateway is in %" PRIu64 " already",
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
			       "this key is not of the recovery set; chain "
			       "terms shows it");
	if (now_s < heard_s + t->silence_s)
		return err_set(&g->text, ERR_CHAIN_REVERTED,
			       "the validators were heard at %s; the recovery "
			       "set may speak from %s on",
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
			       "they are named; the notice lasts until %s",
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
	printf("members     of epoch %s\n", json_get_text(result, "epoch"));
	json_array_foreach (json_object_get(result, "members"), i, row)
		printf("            %s,%s\n", json_get_text(row, "address"),
		       json_get_text(row, "weight"));
	gateway_show_sent(result);
	if (cli->dry_run)
		return;
	if (strcmp(state, "wanted") == 0)
		printf("the notice begins once %" PRIu64
		       " of the recovery set have named the same\n",
		       json_get_number(result, "threshold"));
	else if (strcmp(state, "notice") == 0)
		printf("the notice has begun; run this again from %s on, with "
		       "any key\n",
		       show_time(json_get_number(result, "from_ms")));
	else
		puts("the gateway counts on them now");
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
	 "an EVM key of the recovery set, with coins for gas"},
	{"members", "FILE.csv", false,
	 "address,weight of those who are to sign; absent: the network's "
	 "validators of now"},
	{"epoch", "N", false,
	 "theirs at the gateway; absent: the network's, or with --members the "
	 "next"},
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_RECOVER = {
	.words = "chain recover",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "as one of the recovery set, name validators in the place of "
	       "those whose keys are lost; after the notice, let them begin",
	.options = CHAIN_RECOVER_OPTIONS,
	.is_local = true,
	.run = cmd_CHAIN_RECOVER,
};
