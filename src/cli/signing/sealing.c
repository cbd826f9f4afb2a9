#include "cli/signing/sealing.h"

#include "admin/proven/ballot_form.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/epochs.h"
#include "cli/core/network_rules.h"
#include "cli/remote/remote.h"
#include "cli/signing/privacy.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "crypto/group.h"
#include "governance/elections/definition.h"
#include "governance/hidden/ballot.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Embedding a plaintext takes 16 trials on average, and a trial less than 0.1
 * ms. All ballots together get a time slot that is far longer. */
#define SLOT_MS		   100U
#define SLOT_PER_BALLOT_MS 10U

struct sealed_ballot {
	struct sealed_ballot *next;
	struct ballot *ballot;
	struct proposal proposal; /* only the number, id and key */
	bool is_election;
	struct count_rules rules;
	uint32_t voter;
	uint8_t field[HIDDEN_FIELD_BYTES];
};

static int refuse(struct cli *cli, enum err code, uint32_t number,
		  const char *cause, const char *hint)
{
	struct err_text message;

	err_set(&message, code,
		"proposal #%" PRIu32 " is a sealed vote, %s; nothing was sent",
		number, cause);
	return cli_fail_with(cli, code, message.text, hint);
}

/* ---- The key, the trustees and the voter's index ---- */

static int read_form(json_t **facts, struct cli *cli,
		     const struct verified_proposal *r,
		     const struct public_key *voter)
{
	const struct ballot_form_subject subject = {r->genesis, r->number,
						    r->id, *voter};
	struct epoch_proofs epochs;
	struct err_text text = {""};

	if (!json_object_get(r->shown, "proofs"))
		return refuse(cli, ERR_USAGE, r->number,
			      "and the file does not prove its key",
			      "save the file with `bcai-gov proposal show "
			      "NUMBER --voter KEY -o json`");

	const bool is_valid =
		!epochs_read(&epochs, json_object_get(r->shown, "epochs"),
			     &text) &&
		!ballot_form_verify(facts, r->shown, &epochs, &subject, &text);

	epochs_free(&epochs);
	return is_valid ? CLI_EXIT_OK
			: cli_fail_code(cli, ERR_CHECK_FAILED, text.text);
}

static int query_node(json_t **facts, struct cli *cli,
		      const struct verified_proposal *r,
		      const struct public_key *voter)
{
	struct admin_error error;

	if (cli_ask(cli, "voter.get", id_params_account(voter), facts, &error))
		return cli_refused(cli, &error);
	json_object_set(*facts, "vote_key",
			json_object_get(r->shown, "vote_key"));
	json_object_set(*facts, "trustees",
			json_object_get(r->shown, "trustees"));
	return CLI_EXIT_OK;
}

static int take_facts(struct sealed_ballot *b, struct cli *cli,
		      const json_t *facts)
{
	const char *key = json_get_text(facts, "vote_key");

	if (!hex_decode(b->proposal.vote_key.b, GROUP_BYTES, key, strlen(key)))
		return refuse(cli, ERR_WRONG_STATE, b->proposal.number,
			      "and its trustees have not generated a key",
			      "`bcai-gov proposal show` prints their progress");
	b->voter = (uint32_t)json_get_number(facts, "index");
	privacy_note_readers(cli, b->proposal.number, facts);
	return CLI_EXIT_OK;
}

/* ---- Ballots ---- */

int sealing_add(struct sealing *s, struct cli *cli,
		const struct verified_proposal *proposal, struct ballot *ballot)
{
	const char *as = cli_option(cli, "as");
	struct election_definition d;
	struct public_key voter;
	json_t *facts = NULL;

	if (privacy_of(proposal->shown) == PRIVACY_PUBLIC)
		return CLI_EXIT_OK;
	if (privacy_of(proposal->shown) != PRIVACY_SEALED)
		return cli_fail_code(cli, ERR_DATA_NEWER,
				     "a secret vote needs a newer client");
	if (ballot->reason.size > 0)
		return refuse(cli, ERR_USAGE, proposal->number,
			      "and a reason would be public", "omit --reason");
	if (!as)
		return cli_fail_code(cli, ERR_USAGE, "--as is required");

	struct sealed_ballot *b = mem_alloc(sizeof(*b));

	b->next = s->ballots;
	s->ballots = b;
	b->ballot = ballot;
	b->proposal.number = proposal->number;
	b->proposal.id = proposal->id;
	b->is_election = election_of_actions(&d, &proposal->actions);
	if (b->is_election)
		election_count_rules(&b->rules, &d);

	int failed = cli_public_key(cli, as, &voter);

	if (!failed)
		failed = proposal->is_saved
				 ? read_form(&facts, cli, proposal, &voter)
				 : query_node(&facts, cli, proposal, &voter);
	if (!failed)
		failed = take_facts(b, cli, facts);
	json_decref(facts);
	return failed;
}

static enum err seal(struct sealed_ballot *b, struct err_text *text)
{
	struct group_seed seed;

	random_bytes(&seed, sizeof(seed));

	const enum err e = hidden_ballot_seal(b->ballot, b->field, &b->proposal,
					      b->is_election ? &b->rules : NULL,
					      b->voter, &seed, text);

	group_wipe(&seed, sizeof(seed));
	return e;
}

int sealing_encrypt(struct sealing *s, struct cli *cli)
{
	const uint64_t start_us = clock_mono_us();
	uint64_t slot_us = SLOT_MS * UINT64_C(1000);
	struct err_text text = {""};

	if (!s->ballots)
		return CLI_EXIT_OK;
	for (struct sealed_ballot *b = s->ballots; b; b = b->next) {
		const enum err e = seal(b, &text);

		if (e)
			return cli_fail_code(cli, e, text.text);
		slot_us += SLOT_PER_BALLOT_MS * UINT64_C(1000);
	}
	/* A slow device ends at a later multiple of the slot. */
	usleep((useconds_t)(slot_us - (clock_mono_us() - start_us) % slot_us));
	return CLI_EXIT_OK;
}

void sealing_fini(struct sealing *s)
{
	while (s->ballots) {
		struct sealed_ballot *b = s->ballots;

		s->ballots = b->next;
		free(b);
	}
}

/* ---- Transactions that were signed elsewhere ---- */

/* The response is not verified, because submission must also work without read
 * access, and at a node that has no proofs until its next transaction. */
static int check_plain(struct cli *cli, uint32_t number, bool *can_read)
{
	json_t *params = cli_params_number("proposal", number);
	json_t *tally = cli->remote
				? remote_peek(cli->remote, "tally.get", params)
				: rules_lookup(cli, "tally.get", params);
	const bool is_hidden = privacy_of(tally) != PRIVACY_PUBLIC;

	*can_read = tally != NULL;
	json_decref(tally);
	return is_hidden ? refuse(cli, ERR_BALLOT_PRIVACY, number,
				  "but the ballot is not encrypted",
				  "sign it again, with --definition and the "
				  "output of `bcai-gov proposal show NUMBER "
				  "--voter KEY -o json`")
			 : CLI_EXIT_OK;
}

int sealing_check_signed(struct cli *cli, const struct hash *genesis,
			 struct bytes raw)
{
	int failed = CLI_EXIT_OK;
	bool can_read = true;
	struct arena arena;
	struct tx tx;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);

	const bool is_vote =
		!codec_tx_decode(&tx, &arena, genesis, raw, NULL) &&
		tx.payload.kind == PAYLOAD_VOTE;

	for (uint32_t i = 0; is_vote && !failed && i < tx.payload.vote.count;
	     i++) {
		const struct ballot *b = &tx.payload.vote.ballots[i];

		if (can_read && !ballot_is_hidden(b))
			failed = check_plain(cli, b->proposal, &can_read);
	}
	arena_fini(&arena);
	return failed;
}
