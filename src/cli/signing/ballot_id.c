#include "cli/signing/ballot_id.h"

#include "base/assert.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "cli/core/input.h"
#include "cli/core/render.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/assets.h"
#include "cli/signing/payload.h"
#include "cli/signing/sign.h"
#include "governance/proposals/proposal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* A node reads proposal texts from its store, which can briefly lag its
 * state. */
#define READ_TRIES    20
#define READ_AGAIN_MS 100u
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

struct reading {
	json_t *shown;
	struct arena arena;
	struct action_list actions;
	struct hash id;
};

/* Compute the id from the proposal's contents. Returns false if it differs from
 * the id that the node reports. */
static bool compute_id(struct reading *r, const struct hash *genesis)
{
	struct proposal p = {
		.nonce = json_get_number(r->shown, "nonce"),
		.type = proposal_type_from_name(
			json_get_text(r->shown, "type")),
	};
	struct public_key proposer;

	r->actions.count = 0;
	if (proposal_actions(r->shown, &r->actions, &r->arena, NULL) ||
	    !json_get_key(json_object_get(r->shown, "proposer_key"),
			  &proposer) ||
	    !json_get_hash(json_object_get(r->shown, "id"), &p.id))
		return false;
	actions_hash(&p.actions_hash, &r->actions);
	proposal_text_hash(&p.text_hash,
			   cli_bytes(json_get_text(r->shown, "title")),
			   cli_bytes(json_get_text(r->shown, "description")));
	proposal_compute_id(&r->id, genesis, &proposer, &p);
	return hash_equal(&r->id, &p.id);
}

static int read_proposal(struct cli *cli, struct reading *r, uint32_t number,
			 const struct hash *genesis)
{
	struct admin_error error;

	for (int i = 0; i < READ_TRIES; i++) {
		json_decref(r->shown);
		arena_reset(&r->arena);
		if (cli_ask(cli, "proposal.get",
			    cli_params_number("proposal", number), &r->shown,
			    &error))
			return error.code == ERR_CHECK_FAILED
				       ? cli_fail(cli, &error)
				       : cli_refused(cli, &error);
		if (compute_id(r, genesis))
			return CLI_EXIT_OK;
		clock_sleep_ms(READ_AGAIN_MS);
	}
	return cli_fail_code(cli, ERR_CHECK_FAILED,
			     "the proposal text returned by the node does not "
			     "match the proposal's id; nothing was signed");
}

/* Indent the text so that it cannot be mistaken for this program's output. */
static void tell_text(const char *text)
{
	char *copy = mem_copy(text, strlen(text) + 1), *rest = copy;

	make_harmless(copy);
	while (rest && *rest)
		fprintf(stderr, "    %s\n", strsep(&rest, "\n"));
	free(copy);
}

static void tell_proposal(const struct reading *r, uint32_t number)
{
	fprintf(stderr, "proposal #%" PRIu32 " reads:\n", number);
	tell_text(json_get_text(r->shown, "title"));
	tell_text(json_get_text(r->shown, "description"));
	if (json_get_number(r->shown, "ratifies"))
		fputs("  if rejected:\n", stderr);
	payload_tell_actions(stderr, &r->actions);
}

static int bind_ballot(struct cli *cli, struct ballot *b,
		       const struct hash *genesis, struct assets *assets)
{
	struct reading r = {.shown = NULL};
	int failed;

	arena_init(&r.arena, ACTION_SPECS_ARENA_BYTES);
	failed = read_proposal(cli, &r, b->proposal, genesis);
	if (!failed && cli->format == FORMAT_TABLE) {
		tell_proposal(&r, b->proposal);
		assets_print_payments(assets, cli, &r.actions);
	}
	if (!failed && b->has_id && !hash_equal(&b->id, &r.id))
		failed = cli_fail_code(cli, ERR_OTHER_PROPOSAL,
				       "the proposal's id does not match --id; "
				       "nothing was signed");
	b->id = r.id;
	json_decref(r.shown);
	arena_fini(&r.arena);
	return failed;
}

/* --- All --- */

/* Older protocol versions accept no id in a ballot, so --id is then only
 * compared. */
static int bind_all(struct cli *cli, struct ballot *ballots, uint32_t count,
		    const json_t *network)
{
	const bool takes_ids =
		json_get_number(network, "protocol") >= PROTOCOL_BALLOT_IDS;
	struct assets assets = {0};
	struct hash genesis;
	int failed = CLI_EXIT_OK;

	if (!json_get_hash(json_object_get(network, "genesis_hash"), &genesis))
		return cli_fail_code(cli, ERR_RPC_PARSE,
				     "the node's response has no genesis hash");
	for (uint32_t i = 0; !failed && i < count; i++) {
		if (takes_ids || ballots[i].has_id)
			failed = bind_ballot(cli, &ballots[i], &genesis,
					     &assets);
		ballots[i].has_id = takes_ids;
	}
	assets_fini(&assets);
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
		 uint32_t count)
{
	struct err_text text = {""};
	struct admin_error error;
	json_t *network;
	int failed;
	enum err e = take_pins(cli, ballots, count, &text);

	*protocol = 0;
	if (e)
		return cli_fail_code(cli, e, text.text);
	if (cli_signs_offline(cli)) {
		if (!ballots[0].has_id)
			cli_note(cli, "without a node, the ballot identifies "
				      "the proposal only by number; use --id "
				      "to bind it to the text");
		else if (count >= HASHED_BALLOTS_MIN)
			*protocol = protocol_offline(cli);
		return CLI_EXIT_OK;
	}
	e = cli_ask(cli, "network.get", NULL, &network, &error);
	/* A daemon without network.get predates ids in ballots. */
	if (e == ERR_RPC_METHOD && !cli->remote && !ballots[0].has_id)
		return CLI_EXIT_OK;
	if (e)
		return cli_fail(cli, &error);
	*protocol = (uint32_t)json_get_number(network, "protocol");
	failed = bind_all(cli, ballots, count, network);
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
		if (!ballots[i].has_id)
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
