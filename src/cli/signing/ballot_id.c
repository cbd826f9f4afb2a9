#include "cli/signing/ballot_id.h"

#include "base/assert.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "cli/core/input.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/sign.h"
#include "cli/signing/upgrades.h"
#include "governance/proposals/proposal.h"
#include "cli/signing/validator_change.h"
#include "cli/signing/verified_proposal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* With fewer ballots than this, each keeps its id and can be verified on its
 * own. */
#define HASHED_BALLOTS_MIN 8u

static enum err take_pins(struct cli *cli, struct ballot *ballots,
			  uint32_t count, struct err_text *text)
{
	const char *id;
	uint32_t given = 0;
	int at = 0;

	while ((id = cli_option_next(cli, "id", &at)) && given < count) {
		struct ballot *b = &ballots[given++];

		b->has_id = hex_decode(b->id.b, HASH_BYTES, id, strlen(id));
		if (!b->has_id)
			return err_set(text, ERR_USAGE,
				       "--id takes the 64 hex digits that "
				       "proposal show prints");
	}
	if (id || (given > 0 && given < count))
		return err_set(text, ERR_USAGE,
			       "give one --id for each ballot, in their order");
	return ERR_OK;
}

/* --- One proposal --- */

static int check_election(struct cli *cli, const struct ballot *b)
{
	struct err_text message;

	if (b->choice == CHOICE_AGAINST)
		cli_note(cli,
			 "proposal #%" PRIu32 " is an election, so \"against\" "
			 "means none of its options",
			 b->proposal);
	if (b->choice != CHOICE_FOR)
		return CLI_EXIT_OK;
	err_set(&message, ERR_USAGE,
		"proposal #%" PRIu32 " is an election, so a ballot must mark "
		"options; nothing was signed",
		b->proposal);
	return cli_fail_with(cli, ERR_USAGE, message.text,
			     "use `bcai-gov election vote NUMBER OPTION…`");
}

struct binding {
	struct hash genesis;
	struct assets assets;
	struct sealing *sealing;
	bool has_several; /* signing previews only a single ballot that it sends
			   */
};

static void warn_of_effects(struct cli *cli, const struct verified_proposal *r)
{
	if (cli->format != FORMAT_TABLE ||
	    (!actions_may_repeat(&r->actions) &&
	     !actions_may_shift_weight(&r->actions)))
		return;

	json_t *preview =
		rules_lookup(cli, "proposal.preview",
			     cli_params_number("proposal", r->number));

	show_repeats(stderr, preview);
	validator_change_warn_of_weight(stderr, preview);
	json_decref(preview);
}

/* Without a file, the proposal comes from the node. */
static int bind_ballot(struct cli *cli, struct ballot *b, struct binding *with,
		       const char *file)
{
	struct verified_proposal r;
	int failed;

	verified_proposal_init(&r, b->proposal);
	failed = file ? verified_proposal_load(&r, cli, &with->genesis, file)
		      : verified_proposal_fetch(&r, cli, &with->genesis);
	if (!failed)
		failed = verified_proposal_present(&r, cli, &with->assets,
						   b->has_id ? &b->id : NULL);
	if (!failed && (with->has_several || (cli->dry_run && !cli->offline)))
		warn_of_effects(cli, &r);
	if (!failed && r.actions.count > 0 &&
	    r.actions.list[0].kind == ACTION_ELECTION)
		failed = check_election(cli, b);
	if (!failed)
		failed = sealing_add(with->sealing, cli, &r, b);
	b->id = r.id;
	verified_proposal_fini(&r);
	return failed;
}

/* --- All --- */

/* Older protocol versions accept no id in a ballot, so --id is then only
 * compared. */
static int bind_all(struct cli *cli, struct ballot *ballots, uint32_t count,
		    const json_t *network, struct sealing *sealing)
{
	const bool takes_ids =
		json_get_number(network, "protocol") >= PROTOCOL_BALLOT_IDS;
	struct binding with = {.sealing = sealing, .has_several = count > 1};
	int failed = CLI_EXIT_OK;

	if (!json_get_hash(json_object_get(network, "genesis_hash"),
			   &with.genesis))
		return cli_fail_code(cli, ERR_RPC_PARSE,
				     "the node's response has no genesis hash");
	for (uint32_t i = 0; !failed && i < count; i++) {
		if (takes_ids || ballots[i].has_id)
			failed = bind_ballot(cli, &ballots[i], &with, NULL);
		else if (cli->remote) /* The proven version can be outdated. */
			failed = sealing_require_public(cli,
							ballots[i].proposal);
		if (!failed && !takes_ids && !ballots[i].has_id &&
		    cli->format == FORMAT_TABLE)
			upgrades_print_wait_of(cli, ballots[i].proposal);
		ballots[i].has_id = takes_ids;
	}
	assets_fini(&with.assets);
	return failed;
}

static int bind_saved(struct cli *cli, struct ballot *ballots, uint32_t count,
		      struct sealing *sealing)
{
	struct binding with = {.sealing = sealing};
	uint32_t given = 0;
	uint64_t now_ms;
	int at = 0;

	while (cli_option_next(cli, "definition", &at))
		given++;
	if (given != count)
		return cli_fail_code(cli, ERR_USAGE,
				     "give one --definition for each ballot, "
				     "in their order");

	int failed = cli_network(cli, &with.genesis, &now_ms);

	at = 0;
	for (uint32_t i = 0; !failed && i < count; i++) {
		failed = bind_ballot(cli, &ballots[i], &with,
				     cli_option_next(cli, "definition", &at));
		ballots[i].has_id = true;
	}
	assets_fini(&with.assets);
	return failed;
}

/* The genesis gives a lower bound on the protocol version. With a remote node,
 * the genesis in the data directory is not used, because it may belong to
 * another network. */
static uint32_t protocol_offline(struct cli *cli)
{
	return cli->remote && !cli_option(cli, "genesis")
		       ? 0
		       : input_first_protocol(cli);
}

int ballots_bind(struct cli *cli, uint32_t *protocol, struct ballot *ballots,
		 uint32_t count, struct sealing *sealing)
{
	struct err_text text = {""};
	struct admin_error error;
	json_t *network;
	int failed;
	enum err e = take_pins(cli, ballots, count, &text);

	*protocol = 0;
	if (e)
		return cli_fail_code(cli, e, text.text);
	if (cli_option(cli, "definition"))
		return bind_saved(cli, ballots, count, sealing);
	if (cli_signs_offline(cli)) {
		cli_note(cli, "without a node, the ballot is not encrypted, so "
			      "`tx submit` sends it only to a public vote; a "
			      "hidden vote needs --definition");
		if (!ballots[0].has_id)
			cli_note(cli, "without a node, the ballot identifies "
				      "the proposal only by number; use --id "
				      "to bind it to the text");
		else if (count >= HASHED_BALLOTS_MIN)
			*protocol = protocol_offline(cli);
		return CLI_EXIT_OK;
	}
	e = cli_ask(cli, "network.get", NULL, &network, &error);
	if (e)
		return cli_fail(cli, &error);
	*protocol = (uint32_t)json_get_number(network, "protocol");
	failed = bind_all(cli, ballots, count, network, sealing);
	json_decref(network);
	return failed;
}

struct payload_vote ballots_paper(struct ballot *ballots, uint32_t count,
				  uint32_t protocol)
{
	struct payload_vote vote = {.ballots = ballots, .count = count};
	struct hash ids[LIMIT_TX_BALLOTS];

	assert(count <= LIMIT_TX_BALLOTS);
	if (count < HASHED_BALLOTS_MIN || protocol < PROTOCOL_IDS_HASH)
		return vote;
	for (uint32_t i = 0; i < count; i++) {
		if (!ballots[i].has_id || ballots[i].choice == CHOICE_HIDDEN)
			return vote;
		ids[i] = ballots[i].id;
	}
	for (uint32_t i = 0; i < count; i++)
		ballots[i].has_id = false;
	vote.has_ids_hash = true;
	proposal_ids_hash(&vote.ids_hash, ids, count);
	return vote;
}

static bool names_pins(const struct payload_vote *v, const struct ballot *pins)
{
	struct hash ids[LIMIT_TX_BALLOTS], hash;
	bool named = true;

	for (uint32_t i = 0; i < v->count; i++) {
		ids[i] = pins[i].id;
		named = named && v->ballots[i].has_id &&
			hash_equal(&v->ballots[i].id, &ids[i]);
	}
	if (!v->has_ids_hash)
		return named;
	proposal_ids_hash(&hash, ids, v->count);
	return hash_equal(&hash, &v->ids_hash);
}

enum err ballots_check_pins(struct cli *cli, const struct payload *payload,
			    struct err_text *text)
{
	struct ballot pins[LIMIT_TX_BALLOTS] = {0};
	enum err e;

	if (!cli_option(cli, "id"))
		return ERR_OK;
	if (payload->kind != PAYLOAD_VOTE)
		return err_set(text, ERR_CHECK_FAILED,
			       "--id applies only to votes, and this "
			       "transaction is not a vote");
	assert(payload->vote.count <= LIMIT_TX_BALLOTS);
	e = take_pins(cli, pins, payload->vote.count, text);
	if (e || names_pins(&payload->vote, pins))
		return e;
	return err_set(text, ERR_CHECK_FAILED,
		       "the proposal ids in the vote do not match the --id "
		       "options in the order given");
}
