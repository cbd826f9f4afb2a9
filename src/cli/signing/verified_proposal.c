#include "cli/signing/verified_proposal.h"

#include "admin/json/action_json.h"
#include "base/clock.h"
#include "base/json_bounds.h"
#include "base/text.h"
#include "cli/core/input.h"
#include "cli/core/names.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/privacy.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/election_text.h"
#include "cli/signing/payload.h"
#include "cli/signing/upgrades.h"
#include "governance/proposals/proposal.h"

#include <inttypes.h>
#include <stdlib.h>

/* A node reads proposal texts from its store, which can briefly lag its
 * state. */
#define READ_TRIES	20
#define READ_AGAIN_MS	100U
#define SAVED_BYTES_MAX (16U << 20)

void verified_proposal_init(struct verified_proposal *r, uint32_t number)
{
	*r = (struct verified_proposal){.number = number};
	arena_init(&r->arena, ACTION_SPECS_ARENA_BYTES);
}

void verified_proposal_fini(struct verified_proposal *r)
{
	json_decref(r->shown);
	arena_fini(&r->arena);
}

static bool derive_id(struct verified_proposal *r, const struct hash *genesis)
{
	struct proposal p = {
		.nonce = json_get_number(r->shown, "nonce"),
		.type = proposal_type_from_name(
			json_get_text(r->shown, "type")),
		.privacy = privacy_of(r->shown),
	};
	struct public_key proposer;

	r->genesis = *genesis;
	r->actions.count = 0;
	if (proposal_actions(r->shown, &r->actions, &r->arena, NULL) ||
	    !json_get_key(json_object_get(r->shown, "proposer_key"), &proposer))
		return false;
	actions_hash(&p.actions_hash, &r->actions);
	proposal_text_hash(&p.text_hash,
			   cli_bytes(json_get_text(r->shown, "title")),
			   cli_bytes(json_get_text(r->shown, "description")));
	proposal_compute_id(&r->id, genesis, &proposer, &p);
	return true;
}

/* Compute the id from the proposal's contents. Returns false if it differs from
 * the id that the node reports. */
static bool compute_id(struct verified_proposal *r, const struct hash *genesis)
{
	struct hash reported;

	return derive_id(r, genesis) &&
	       json_get_hash(json_object_get(r->shown, "id"), &reported) &&
	       hash_equal(&r->id, &reported);
}

bool verified_proposal_id(struct hash *id, json_t *contents,
			  const struct hash *genesis)
{
	struct verified_proposal r;

	verified_proposal_init(&r, 0);
	r.shown = json_incref(contents);

	const bool is_valid = derive_id(&r, genesis);

	*id = r.id;
	verified_proposal_fini(&r);
	return is_valid;
}

int verified_proposal_fetch(struct verified_proposal *r, struct cli *cli,
			    const struct hash *genesis)
{
	struct admin_error error;

	for (int i = 0; i < READ_TRIES; i++) {
		json_decref(r->shown);
		arena_reset(&r->arena);
		if (cli_ask(cli, "proposal.get",
			    cli_params_number("proposal", r->number), &r->shown,
			    &error))
			return error.code == ERR_CHECK_FAILED ||
					       error.code == ERR_DATA_NEWER ||
					       !cli_takes(cli, "as")
				       ? cli_fail(cli, &error)
				       : cli_refused(cli, &error);
		names_learn(r->shown);
		if (compute_id(r, genesis))
			return CLI_EXIT_OK;
		clock_sleep_ms(READ_AGAIN_MS);
	}
	return cli_fail_code(cli, ERR_CHECK_FAILED,
			     "the proposal text returned by the node does not "
			     "match the proposal's id; nothing was signed");
}

bool verified_proposal_lookup(struct verified_proposal *r, struct cli *cli)
{
	json_t *network = rules_lookup(cli, "network.get", NULL);
	struct hash genesis;
	const bool has_genesis = json_get_hash(
		json_object_get(network, "genesis_hash"), &genesis);

	json_decref(network);
	r->shown = rules_lookup(cli, "proposal.get",
				cli_params_number("proposal", r->number));
	return has_genesis && compute_id(r, &genesis);
}

int verified_proposal_load(struct verified_proposal *r, struct cli *cli,
			   const struct hash *genesis, const char *path)
{
	struct err_text text = {""};
	char *plain = NULL;
	enum err e = input_check(path, &text);

	if (!e)
		e = text_read_once(&plain, path, SAVED_BYTES_MAX, NULL, &text);
	if (!e)
		e = json_bounds_check(cli_bytes(plain), JSON_BOUNDS_VALUES,
				      text_origin(path), &text);
	if (!e)
		r->shown = json_loads(plain, JSON_REJECT_DUPLICATES, NULL);
	free(plain);
	r->is_saved = true;
	if (!e && (json_get_number(r->shown, "proposal") != r->number ||
		   !compute_id(r, genesis)))
		e = err_set(&text, ERR_CHECK_FAILED,
			    "%s is not the unchanged output of `proposal show "
			    "%" PRIu32
			    " -o json` on this network; nothing was signed",
			    text_origin(path), r->number);
	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

/* Indent the text so that it cannot be mistaken for this program's output. */
static void print_text(const char *text)
{
	char *copy = mem_copy(text, strlen(text) + 1), *rest = copy;

	make_harmless(copy);
	while (rest && *rest)
		fprintf(stderr, "    %s\n", strsep(&rest, "\n"));
	free(copy);
}

static void print_proposal(const struct verified_proposal *r,
			   const struct cli *cli)
{
	struct election_definition election;

	fprintf(stderr, "proposal #%" PRIu32 " reads:\n", r->number);
	print_text(json_get_text(r->shown, "title"));
	print_text(json_get_text(r->shown, "description"));
	if (json_get_number(r->shown, "ratifies"))
		fputs("  if rejected:\n", stderr);
	if (election_of_actions(&election, &r->actions))
		election_print(stderr, cli, &election, NULL, NULL);
	else
		payload_tell_actions(stderr, &r->actions);
	election_print_dismissed(stderr, cli, &r->actions);
}

int verified_proposal_present(const struct verified_proposal *r,
			      struct cli *cli, struct assets *assets,
			      const struct hash *expected)
{
	if (cli->format == FORMAT_TABLE) {
		json_auto_t *actions =
			actions_value(&r->actions, TOKEN_UNIT_UNKNOWN);

		print_proposal(r, cli);
		upgrades_print_wait(cli, stderr, actions);
		assets_print_payments(assets, cli, r->number, &r->actions);
	}
	if (expected && !hash_equal(expected, &r->id))
		return cli_fail_code(cli, ERR_OTHER_PROPOSAL,
				     "the proposal's id does not match --id; "
				     "nothing was signed");
	return CLI_EXIT_OK;
}
