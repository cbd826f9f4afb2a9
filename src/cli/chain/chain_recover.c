/* The `chain recover` command: the recovery set replaces the gateway's signers,
 * after a period of silence or during a freeze (SPEC main-chain 3).
 *
 * The same command performs every step, because the gateway's state shows which
 * step is next. */
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/binding.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/gateway.h"
#include "cli/evm/group_check.h"
#include "cli/evm/log_search.h"
#include "cli/evm/succession.h"
#include "cli/evm/terms_spec.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define ROTATIONS_MAX 64u /* searched for earlier signers */

struct recovery {
	struct members members;
	struct hash hash;
	struct chain_takeover takeover;
	struct chain_terms terms;
	uint64_t from_s; /* end of the notice period; 0: not started */
};

/* ---- Options ---- */

static enum err take_successor(struct gateway *g, struct chain_takeover *t)
{
	const char *successor = cli_option(g->cli, "successor");
	enum err e;

	if (!successor)
		return cli_option(g->cli, "first-nonce")
			       ? err_set(&g->text, ERR_USAGE,
					 "--first-nonce requires --successor")
			       : ERR_OK;
	e = gateway_require_freeze(g);
	if (!e && !cli_option(g->cli, "members"))
		e = err_set(&g->text, ERR_USAGE,
			    "--successor requires that network's signers; "
			    "specify them with --members");
	if (!e)
		e = binding_read_successor(&t->network, successor, &g->text);
	t->nonce = cli_value(g->cli, "first-nonce", t->nonce);
	return e;
}

static enum err take_guards(struct gateway *g, struct recovery *r)
{
	const char *spec = cli_option(g->cli, "guards");
	struct chain_terms after = r->terms;
	enum err e;

	if (!spec)
		return ERR_OK;
	e = gateway_require_freeze(g);
	if (!e && !g->state.safety.frozen_since_s)
		e = err_set(&g->text, ERR_USAGE,
			    "a recovery can name guards only while the gateway "
			    "is frozen");
	if (!e)
		e = terms_read_group(g->cli, &after.guards, spec, &g->text);
	if (!e && after.guards.count == 0)
		e = err_set(&g->text, ERR_USAGE,
			    "a recovery cannot remove all guards");
	r->takeover.guards = after.guards;
	if (!e)
		group_check_note(g->cli, g->client, &after, NULL);
	return e ? e : terms_check_disjoint(&after, &g->text);
}

/* The gateway epoch that the new signers get by default. Only a freeze allows
 * an epoch that the gateway has reached already, which is needed after a thief
 * has rotated it. */
static uint64_t default_epoch(const struct gateway *g, const struct recovery *r)
{
	if (!hash_is_zero(&r->takeover.network))
		return 1;
	return cli_option(g->cli, "members") ? g->state.at.epoch + 1 : g->epoch;
}

/* A set waits up to ten minutes for signatures that lost keys cannot give. The
 * current validator set then still contains those keys. */
static enum err check_no_set_waits(struct gateway *g)
{
	const json_t *rotation;
	size_t i;

	json_array_foreach (json_object_get(g->known, "rotations"), i, rotation)
		if (json_get_number(rotation, "epoch") > g->epoch)
			return err_set(
				&g->text, ERR_NOT_READY,
				"the validator set is about to change, so the "
				"current one may contain a lost key; wait "
				"until \"chain signers\" shows every new "
				"address, or give --members and --epoch");
	return ERR_OK;
}

static enum err take_members(struct gateway *g, struct recovery *r)
{
	const char *file = cli_option(g->cli, "members");
	struct chain_takeover *t = &r->takeover;
	bool any_epoch =
		g->state.safety.frozen_since_s || !hash_is_zero(&t->network);
	enum err e;

	if (!file && !g->known)
		return err_set(&g->text, ERR_USAGE,
			       "the validator set is unknown without a node; "
			       "specify the new signers with --members");
	if (!file && !any_epoch && g->epoch <= g->state.at.epoch)
		return check_no_set_waits(g)
			       ? ERR_NOT_READY
			       : err_set(&g->text, ERR_USAGE,
					 "the gateway already has the "
					 "network's gateway "
					 "epoch, or a later one; if keys were "
					 "lost, "
					 "replace them and wait until \"chain "
					 "signers\" "
					 "shows the new addresses, or give "
					 "--members");
	if (file && g->state.safety.frozen_since_s &&
	    hash_is_zero(&t->network) && !cli_option(g->cli, "epoch"))
		return err_set(&g->text, ERR_USAGE,
			       "during a freeze, --members requires --epoch "
			       "with the network's gateway epoch of these "
			       "signers");
	t->epoch = cli_value(g->cli, "epoch", default_epoch(g, r));
	e = file ? members_read(&r->members, file, &g->text)
		 : members_ask(g->cli, &r->members, &g->text);
	if (!e && t->epoch <= (any_epoch ? 0 : g->state.at.epoch))
		e = err_set(&g->text, ERR_USAGE,
			    "--epoch must be greater than %s%" PRIu64,
			    any_epoch ? "" : "the gateway's current epoch, ",
			    any_epoch ? 0 : g->state.at.epoch);
	t->members = r->members.list;
	t->member_count = r->members.count;
	chain_members_hash(&r->hash, t->members, t->member_count);
	return e;
}

/* ---- Replay ---- */

/* Whether the gateway's signers of `epoch`, which have this hash, keep more
 * than a third of the new weight. False if their addresses are unknown. */
static bool keeps_keys(struct gateway *g, const struct recovery *r,
		       uint64_t epoch, const struct hash *hash)
{
	unsigned __int128 kept = 0, total = 0;
	struct members earlier;
	struct hash decided;

	if (hash_equal(hash, &r->hash))
		return true;
	if (!g->known ||
	    members_ask_epoch(g->cli, &earlier, g->known, epoch, &g->text))
		return false;
	chain_members_hash(&decided, earlier.list, earlier.count);
	for (uint32_t i = 0; i < r->members.count; i++) {
		const struct chain_member *m = &r->members.list[i];

		total += m->weight;
		for (uint32_t k = 0; k < earlier.count; k++)
			if (evm_address_equal(&m->address,
					      &earlier.list[k].address))
				kept += m->weight;
	}
	return hash_equal(&decided, hash) && kept * 3 > total;
}

/* Returns a gateway epoch, not below the new one, whose keys remain; or 0. */
static uint64_t replayable_epoch(struct gateway *g, const struct recovery *r)
{
	const struct log_query query = {.contract = g->contracts.gateway,
					.event = {"Rotated(uint64,bytes32)"}};
	struct log_list logs;
	uint64_t found = 0;
	size_t searched = 0;
	bool complete;

	if (keeps_keys(g, r, g->state.at.epoch, &g->state.members))
		return g->state.at.epoch;
	complete = log_search(&logs, g->client, &query);
	for (size_t i = logs.count; !found && i-- > 0;) {
		const uint64_t epoch = abi_word_number(&logs.log[i].topic[1]);
		struct hash members;

		if (epoch < r->takeover.epoch)
			continue;
		if (++searched > ROTATIONS_MAX ||
		    !chain_log_word(&members, &logs.log[i], 0))
			complete = false;
		else if (keeps_keys(g, r, epoch, &members))
			found = epoch;
	}
	log_list_fini(&logs);
	if (!found && !complete)
		cli_note(g->cli, "the new signers were not compared with all "
				 "earlier signers of the gateway");
	return found;
}

/* A certificate does not name its signer set, so it is valid again whenever the
 * gateway has its epoch and enough of its signers. */
static enum err check_replay(struct gateway *g, const struct recovery *r)
{
	const struct chain_takeover *t = &r->takeover;
	const struct chain_binding *binding = &g->state.binding;
	uint64_t epoch;

	if (t->epoch > g->state.at.epoch)
		return ERR_OK;
	if (!hash_is_zero(&t->network))
		return binding->salted && hash_equal(&t->network,
						     &binding->network)
			       ? err_set(&g->text, ERR_USAGE,
					 "the gateway already belongs to this "
					 "network, so --epoch must be greater "
					 "than %" PRIu64,
					 g->state.at.epoch)
			       : ERR_OK;
	epoch = replayable_epoch(g, r);
	if (epoch)
		return err_set(
			&g->text, ERR_USAGE,
			"the signers of gateway epoch %" PRIu64
			" would keep more than a third of the weight, so "
			"old certificates could be used again; the "
			"validators must first run \"key rotate chain\"",
			epoch);
	cli_note(g->cli,
		 "the gateway has already reached epoch %" PRIu64
		 ", so old certificates are valid again unless these signers "
		 "have new keys; make sure that they ran \"key rotate chain\"",
		 t->epoch);
	return ERR_OK;
}

/* ---- Steps ---- */

/* Whether the options agree with the pending recovery. They need not repeat its
 * guards and its successor. */
static bool agrees(const struct chain_takeover *given,
		   const struct chain_takeover *pending)
{
	return given->epoch == pending->epoch &&
	       (!given->guards.count || memcmp(&given->guards, &pending->guards,
					       sizeof(given->guards)) == 0) &&
	       (hash_is_zero(&given->network) ||
		(hash_equal(&given->network, &pending->network) &&
		 given->nonce == pending->nonce));
}

static enum err read_notice(struct gateway *g, struct recovery *r)
{
	struct chain_takeover pending;
	struct hash named;
	enum err e = gateway_pending_recovery(g, &pending, &named);

	if (e || !g->state.at.recovery_s || !hash_equal(&named, &r->hash) ||
	    !agrees(&r->takeover, &pending))
		return e;
	r->from_s = g->state.at.recovery_s;
	r->takeover.guards = pending.guards;
	r->takeover.network = pending.network;
	return ERR_OK;
}

static struct bytes encode_vote(struct gateway *g,
				const struct chain_takeover *t)
{
	if (t->guards.count || !hash_is_zero(&t->network))
		return chain_encode_recover_with(&g->arena, t);
	return chain_encode_recover(&g->arena, t->members, t->member_count,
				    t->epoch);
}

static enum err nominate(struct gateway *g, json_t *result, struct recovery *r)
{
	uint64_t heard_s;
	enum err e = gateway_number(g, &heard_s, "heard()", NULL, 0);

	if (e)
		return e;
	if (g->state.at.recovery_s)
		cli_note(g->cli, "the pending recovery, which \"chain policy\" "
				 "shows, differs from this nomination; to "
				 "complete it, give its signers with --members "
				 "and its gateway epoch with --epoch");
	if (!terms_group_has(&r->terms.recovery, &g->from))
		return err_set(&g->text, ERR_USAGE,
			       "this key is not in the recovery set; \"chain "
			       "policy\" lists its addresses");
	if (!g->state.safety.frozen_since_s &&
	    g->state.at.time_s < heard_s + r->terms.silence_s)
		return err_set(&g->text, ERR_CHAIN_REVERTED,
			       "the gateway last accepted a certificate at %s; "
			       "recovery cannot start before %s%s",
			       show_time(heard_s * 1000),
			       show_time((heard_s + r->terms.silence_s) * 1000),
			       g->state.version >= GATEWAY_WITH_FREEZE
				       ? " unless the guards freeze the gateway"
				       : "");
	e = cli_option(g->cli, "members") ? ERR_OK : check_no_set_waits(g);
	if (!e)
		e = check_replay(g, r);
	if (e)
		return e;
	if (g->state.safety.frozen_since_s &&
	    hash_equal(&r->hash, &g->state.members))
		cli_note(g->cli, "these are the gateway's current signers; if "
				 "their keys were stolen, the validators must "
				 "first run \"key rotate chain\"");
	if (g->state.version >= GATEWAY_WITH_FREEZE)
		cli_note(g->cli,
			 "a completed recovery is final, because the new "
			 "signers and the recovery set can replace the "
			 "guards; guards who object must run "
			 "\"chain oppose\" within the notice period");
	if (!cli_option(g->cli, "members") &&
	    members_confirm_unproven(g->cli, &r->members, gateway_sends(g),
				     &g->text))
		return ERR_USAGE;
	e = gateway_send(g, result, encode_vote(g, &r->takeover));
	if (!e)
		e = read_notice(g, r);
	json_put(result, "state", json_string(r->from_s ? "notice" : "wanted"));
	return e;
}

static enum err complete(struct gateway *g, json_t *result,
			 const struct recovery *r)
{
	enum err e;

	if (g->state.at.time_s < r->from_s)
		return err_set(&g->text, ERR_CHAIN_REVERTED,
			       "these signers are already nominated; the "
			       "notice period ends at %s",
			       show_time(r->from_s * 1000));
	e = gateway_send(g, result,
			 chain_encode_complete_recovery(
				 &g->arena, r->members.list, r->members.count));
	if (!e && gateway_sends(g) && !hash_equal(&g->state.members, &r->hash))
		return err_set(&g->text, ERR_CHECK_FAILED,
			       "the transaction succeeded, but the gateway has "
			       "other signers");
	json_put(result, "state",
		 json_string(gateway_sends(g) ? "recovered" : "notice"));
	return e;
}

static enum err work(struct gateway *g, json_t *result)
{
	struct recovery r = {.from_s = 0};
	const struct chain_takeover *t = &r.takeover;
	enum err e = gateway_terms(&r.terms, g->client, &g->contracts.gateway,
				   &g->text);

	if (!e)
		e = take_successor(g, &r.takeover);
	if (!e)
		e = take_guards(g, &r);
	if (!e)
		e = take_members(g, &r);
	if (!e)
		e = read_notice(g, &r);
	if (!e && cli_option(g->cli, "successor"))
		e = succession_check_planned(
			result, g->client, &g->contracts.vault, &t->network,
			cli_option(g->cli, "successor"), &g->text);
	if (!e)
		e = r.from_s ? complete(g, result, &r)
			     : nominate(g, result, &r);
	if (e)
		return e;
	json_put(result, "members", members_value(&r.members));
	json_put(result, "epoch", json_u64(t->epoch));
	json_put(result, "threshold", json_count(r.terms.recovery.needed));
	json_put(result, "from_ms",
		 r.from_s ? json_u64(r.from_s * 1000) : json_null());
	if (t->guards.count)
		json_put(result, "guards", terms_group_value(&t->guards));
	if (!hash_is_zero(&t->network))
		json_put(result, "network", json_hash(&t->network));
	return ERR_OK;
}

static void show(struct cli *cli, const json_t *result)
{
	const char *state = json_get_text(result, "state");

	(void)cli;
	gateway_show(result);
	if (json_get_text(result, "network")[0])
		printf("successor   %s\n", json_get_text(result, "network"));
	printf("signers     for gateway epoch %s\n",
	       json_get_text(result, "epoch"));
	members_show(json_object_get(result, "members"));
	if (json_object_get(result, "guards"))
		terms_show_guards(result);
	gateway_show_warnings(result);
	if (!gateway_show_sent(result))
		return;
	if (strcmp(state, "wanted") == 0)
		printf("the notice period starts when %" PRIu64
		       " members of the recovery set have made the same "
		       "nomination\n",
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
	OPTION_FROM("EVM key that sends the transaction and pays for gas; to "
		    "nominate, it must be in the recovery set (required)"),
	{"members", "FILE.csv", false,
	 "CSV file with address,weight of each new signer (default: the "
	 "current validator set)"},
	{"epoch", "N", false,
	 "Gateway epoch of the new signers (default: the network's current "
	 "one; with --members, the gateway's next; with --successor, 1)",
	 VALUE_NUMBER, 0, UINT64_MAX},
	{"guards", "GROUP", false,
	 "New guards, only during a freeze: [threshold=N] ADDRESS|KEY,… "
	 "(default: unchanged)"},
	{"successor", "HASH|FILE", false,
	 "Genesis of another network that takes over the gateway (default: the "
	 "network stays the same)"},
	{"first-nonce", "N", false,
	 "Nonce of the successor's first chain batch (default: 0)",
	 VALUE_NUMBER, 0, UINT64_MAX},
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_RECOVER = {
	.words = "chain recover",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Replace gateway signers after a loss or theft",
	.details = "Members of the recovery set run this command to nominate "
		   "new signers. That is possible once the gateway has "
		   "accepted no certificate for the silence period, or while "
		   "it is frozen. When "
		   "enough members have nominated the same signers, the notice "
		   "period starts. After it ends, run the command again with "
		   "any funded key to complete the recovery, which also lifts "
		   "a freeze. With --gateway, "
		   "--endpoint and --members, no node is needed.",
	.options = CHAIN_RECOVER_OPTIONS,
	.is_local = true,
	.output = GATEWAY_OUTPUT,
	.run = cmd_CHAIN_RECOVER,
};
