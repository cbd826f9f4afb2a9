#include "cli/signing/sealing.h"

#include "admin/proven/ballot_form.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/epochs.h"
#include "cli/core/render.h"
#include "cli/signing/pending_key.h"
#include "cli/signing/privacy.h"
#include "cli/signing/attestation.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "crypto/group.h"
#include "governance/elections/definition.h"
#include "governance/hidden/ballot.h"
#include "governance/hidden/secret.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Embedding a plaintext takes 16 trials on average, and a trial less than 0.1
 * ms. All ballots together get a time slot that is far longer. */
#define SLOT_MS		   100U
#define SLOT_PER_BALLOT_MS 10U

struct sealed_ballot {
	struct sealed_ballot *next;
	struct ballot *ballot;
	struct ballot copy;	  /* of a member that the signer represents */
	struct proposal proposal; /* only the number, id, mode and key */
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
		"proposal #%" PRIu32 " is a hidden vote, %s; nothing was sent",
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
	bool is_pending;
	const enum err e =
		pending_key_ask_voter(cli, voter, facts, &is_pending, &error);

	if (e == ERR_UNKNOWN_ACCOUNT && cli_power_token(cli))
		return attestation_fail_unlinked(cli);
	if (e)
		return cli_refused(cli, &error);
	json_put_flag(*facts, "pending_key", is_pending);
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
	privacy_note_readers(cli, &b->proposal, facts);
	return CLI_EXIT_OK;
}

static void name_voter(struct sealing *s, uint32_t index, const char *name)
{
	char key[sizeof("4294967295")];

	snprintf(key, sizeof(key), "%" PRIu32, index);
	if (!s->voters)
		s->voters = json_object();
	json_put(s->voters, key, json_text(name, strlen(name)));
}

/* ---- Proxies ---- */

static void add_member(struct sealing *s, const struct sealed_ballot *own,
		       const json_t *row)
{
	struct sealed_ballot *b = mem_copy(own, sizeof(*b));

	b->next = s->ballots;
	s->ballots = b;
	b->copy = *own->ballot;
	b->ballot = &b->copy;
	b->voter = (uint32_t)json_get_number(row, "index");
}

static const char *obstacle_of(const json_t *row)
{
	const char *signer = json_get_text(row, "cast_by");

	if (!*signer)
		return "the limit for one proxy is reached, or your key cannot "
		       "vote on this proposal";
	return strcmp(signer, "member") == 0 ? "the member has voted in person"
					     : "it cannot be replaced again";
}

static void add_members(struct sealing *s, struct cli *cli,
			const struct verified_proposal *r, const json_t *rows)
{
	const struct sealed_ballot *own = s->ballots;

	for (size_t i = 0; i < json_array_size(rows) && i < SECRET_MEMBERS_MAX;
	     i++) {
		const json_t *row = json_array_get(rows, i);
		const char *name = json_get_text(row, "name");
		const char *who =
			*name ? name
			      : show_short(json_get_text(row, "account"));

		if (json_get_flag(row, "can_cast")) {
			add_member(s, own, row);
			name_voter(s, s->ballots->voter, who);
			cli_note(cli,
				 "as a proxy, you cast the same ballot on "
				 "proposal #%" PRIu32 " for %s",
				 r->number, who);
		} else {
			cli_note(cli,
				 "you cast no ballot on proposal #%" PRIu32
				 " for %s: %s",
				 r->number, who, obstacle_of(row));
		}
	}
	if (s->ballots != own)
		cli_note(cli, "warning: identical ballots can make your choice "
			      "recognisable in the result; --only marks each "
			      "ballot separately");
}

/* Turn the signer's ballot into that of one member. */
static int choose_member(struct sealing *s, struct cli *cli, const char *member,
			 const json_t *rows)
{
	const uint32_t number = s->ballots->proposal.number;

	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);

		if (!*member ||
		    (strcasecmp(member, json_get_text(row, "name")) != 0 &&
		     strcasecmp(member, json_get_text(row, "account")) != 0))
			continue;
		if (!json_get_flag(row, "can_cast"))
			return refuse(
				cli, ERR_PROXY_BALLOT, number,
				"and you cannot cast this member's ballot",
				obstacle_of(row));
		s->ballots->voter = (uint32_t)json_get_number(row, "index");
		name_voter(s, s->ballots->voter, member);
		cli_note(cli, "as a proxy, you cast this ballot only for %s",
			 member);
		return CLI_EXIT_OK;
	}
	return refuse(cli, ERR_NOT_PROXY, number,
		      "and you are not this member's proxy",
		      "give --only the member's name or public key");
}

/* The list has no proof, but the ledger refuses a ballot for a false member. */
static int represent(struct sealing *s, struct cli *cli,
		     const struct verified_proposal *r,
		     const struct public_key *proxy)
{
	const char *only = cli_option(cli, "only");
	json_t *rows = NULL;
	int failed = CLI_EXIT_OK;

	if (only && strcmp(only, cli_option(cli, "as")) == 0)
		return CLI_EXIT_OK;
	if (r->is_saved)
		rows = json_incref(json_object_get(r->shown, "proxy_members"));
	else
		failed = sealing_fetch_members(cli, &rows, r->number, proxy);
	if (!failed && only)
		failed = choose_member(s, cli, only, rows);
	else if (!failed)
		add_members(s, cli, r, rows);
	json_decref(rows);
	return failed;
}

int sealing_fetch_members(struct cli *cli, json_t **rows, uint32_t number,
			  const struct public_key *proxy)
{
	json_t *params = id_params_account(proxy);

	json_put(params, "proposal", json_count(number));
	return cli_call_pages(cli, "proxy.list", params, "members",
			      SECRET_MEMBERS_MAX, rows);
}

/* ---- Ballots ---- */

/* A node can prove an old checkpoint, at which a hidden vote was a public
 * draft. */
static int check_not_draft(struct cli *cli, const json_t *proposal,
			   uint32_t number)
{
	struct err_text message;

	if (!cli->remote ||
	    strcmp(json_get_text(proposal, "state"), "draft") != 0)
		return CLI_EXIT_OK;
	err_set(&message, ERR_NOT_VOTING,
		"proposal #%" PRIu32 " is still a draft", number);
	return cli_fail_code(cli, ERR_NOT_VOTING, message.text);
}

/* A file can be outdated, so it suffices only if nothing is sent. */
static int check_public(struct cli *cli, const struct verified_proposal *r)
{
	if (!r->is_saved)
		return check_not_draft(cli, r->shown, r->number);
	return cli_signs_offline(cli) ? CLI_EXIT_OK
				      : sealing_require_public(cli, r->number);
}

/* After voting, the secret key may be public, so the node could read a ballot
 * that it refuses. Takes a result of proposal.get or tally.get. */
static int check_not_ended(struct cli *cli, const json_t *proposal,
			   uint32_t number)
{
	struct admin_error error;
	struct err_text message;

	if (json_get_number(proposal, "snapshot_height") == 0 ||
	    strcmp(json_get_text(proposal, "state"), "voting") == 0)
		return CLI_EXIT_OK;
	err_set(&message, ERR_NOT_VOTING,
		"voting on proposal #%" PRIu32 " has ended; nothing was sent",
		number);
	cli_error_set(&error, ERR_NOT_VOTING, message.text);
	return cli_refused(cli, &error);
}

static int require_not_ended(struct cli *cli, uint32_t number)
{
	struct admin_error error;
	json_t *tally = NULL;

	if (cli_ask(cli, "tally.get", cli_params_number("proposal", number),
		    &tally, &error))
		return cli_refused(cli, &error);

	const int failed = check_not_ended(cli, tally, number);

	json_decref(tally);
	return failed;
}

static int check_open(struct cli *cli, const struct verified_proposal *r)
{
	if (cli->dry_run)
		return CLI_EXIT_OK;
	return r->is_saved ? require_not_ended(cli, r->number)
			   : check_not_ended(cli, r->shown, r->number);
}

int sealing_add(struct sealing *s, struct cli *cli,
		const struct verified_proposal *proposal, struct ballot *ballot)
{
	const char *as = cli_option(cli, "as");
	struct election_definition d;
	struct public_key voter;
	json_t *facts = NULL;

	if (privacy_of(proposal->shown) == PRIVACY_PUBLIC)
		return check_public(cli, proposal);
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
	b->proposal.privacy = privacy_of(proposal->shown);
	b->is_election = election_of_actions(&d, &proposal->actions);
	if (b->is_election)
		election_count_rules(&b->rules, &d);

	int failed = cli_public_key(cli, as, &voter);

	if (!failed)
		failed = check_open(cli, proposal);
	if (!failed)
		failed = proposal->is_saved
				 ? read_form(&facts, cli, proposal, &voter)
				 : query_node(&facts, cli, proposal, &voter);
	if (!failed)
		failed = take_facts(b, cli, facts);
	name_voter(s, b->voter, "yourself");
	/* The signing prompt cannot show an encrypted choice. An election's
	 * ballot has already been printed. */
	if (!failed && !b->is_election)
		cli_note(cli, "your ballot on proposal #%" PRIu32 ": %s",
			 proposal->number, choice_name(ballot->choice));
	/* A pending key is no proxy, so the node refuses it for --only. */
	if (!failed && b->proposal.privacy == PRIVACY_SECRET &&
	    (!json_get_flag(facts, "pending_key") || cli_option(cli, "only")))
		failed = represent(s, cli, proposal, &voter);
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
	clock_sleep_ms((slot_us - (clock_mono_us() - start_us) % slot_us) /
		       1000);
	return CLI_EXIT_OK;
}

/* Send a full transaction that another will follow. */
static int send_part(struct cli *cli, const struct payload *payload)
{
	json_t *result = NULL;

	if (cli->dry_run || cli_option(cli, "nonce"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"your members' ballots need several transactions; omit "
			"--dry-run and --nonce");

	const int failed = cli_transact(cli, payload, &result);

	if (!failed)
		cli_note(cli, "sent %" PRIu32 " ballots in transaction %s",
			 payload->vote.count, json_get_text(result, "tx"));
	json_decref(result);
	return failed;
}

static size_t count_secret(const struct sealing *s)
{
	size_t count = 0;

	for (const struct sealed_ballot *b = s->ballots; b; b = b->next)
		count += b->proposal.privacy == PRIVACY_SECRET;
	return count;
}

int sealing_send(const struct sealing *s, struct cli *cli,
		 const struct payload_vote *own)
{
	struct ballot ballots[LIMIT_TX_BALLOTS];
	struct payload payload = {.kind = PAYLOAD_VOTE, .vote = *own};
	int failed = CLI_EXIT_OK;

	if (cli_option(cli, "only") && count_secret(s) != own->count)
		return cli_fail_code(cli, ERR_USAGE,
				     "--only needs secret votes; in other "
				     "votes a delegate has a single ballot");
	memcpy(ballots, own->ballots, own->count * sizeof(*ballots));
	payload.vote.ballots = ballots;
	cli->voters = s->voters;
	for (const struct sealed_ballot *b = s->ballots; b && !failed;
	     b = b->next) {
		if (b->ballot != &b->copy)
			continue;
		if (payload.vote.count == LIMIT_TX_BALLOTS) {
			failed = send_part(cli, &payload);
			payload.vote.count = 0;
		}
		ballots[payload.vote.count++] = b->copy;
	}
	if (!failed)
		failed = cli_transact_show(cli, &payload);
	cli->voters = NULL;
	return failed;
}

void sealing_fini(struct sealing *s)
{
	while (s->ballots) {
		struct sealed_ballot *b = s->ballots;

		s->ballots = b->next;
		free(b);
	}
	json_decref(s->voters);
	s->voters = NULL;
}

/* ---- Transactions that were signed elsewhere ---- */

int sealing_require_public(struct cli *cli, uint32_t number)
{
	struct admin_error error;
	json_t *tally = NULL;

	if (cli_ask(cli, "tally.get", cli_params_number("proposal", number),
		    &tally, &error)) {
		if (error.code == ERR_UNKNOWN_PROPOSAL)
			return cli_refused(cli, &error);
		cli_note(cli,
			 "nothing was sent, because proposal #%" PRIu32
			 " is not known to be a public vote%s",
			 number,
			 cli_takes(cli, "public")
				 ? "; if you know that it is, give --public"
				 : "");
		return cli_fail(cli, &error);
	}

	const int failed =
		privacy_of(tally) == PRIVACY_PUBLIC
			? check_not_draft(cli, tally, number)
			: refuse(cli, ERR_BALLOT_PRIVACY, number,
				 "but the ballot is not encrypted",
				 "sign it again, with --definition and the "
				 "output of `bcai-gov proposal show NUMBER "
				 "--voter KEY -o json`");

	json_decref(tally);
	return failed;
}

/* The repetition of a finalised transaction reveals nothing. */
static bool is_finalised(struct cli *cli, const struct hash *tx)
{
	struct admin_error error;
	json_t *found = NULL;
	const enum err e =
		cli_ask(cli, "tx.get", json_pack("{so}", "tx", json_hash(tx)),
			&found, &error);

	json_decref(found);
	return !e;
}

int sealing_check_signed(struct cli *cli, const struct hash *genesis,
			 struct bytes raw)
{
	int failed = CLI_EXIT_OK;
	struct arena arena;
	struct tx tx;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);

	const bool is_vote =
		!cli_flag(cli, "public") &&
		!codec_tx_decode(&tx, &arena, genesis, raw, NULL) &&
		tx.payload.kind == PAYLOAD_VOTE;
	const bool is_new = is_vote &&
			    payload_hidden_ballots(&tx.payload) > 0 &&
			    !is_finalised(cli, &tx.id);

	for (uint32_t i = 0; is_vote && !failed && i < tx.payload.vote.count;
	     i++) {
		const struct ballot *b = &tx.payload.vote.ballots[i];

		if (!ballot_is_hidden(b))
			failed = sealing_require_public(cli, b->proposal);
		else if (is_new && (i == 0 || b[-1].proposal != b->proposal))
			failed = require_not_ended(cli, b->proposal);
	}
	arena_fini(&arena);
	return failed;
}
