#include "cli/signing/sign.h"

#include "admin/json/action_json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/input.h"
#include "cli/core/render.h"
#include "cli/core/retry.h"
#include "cli/remote/remote.h"
#include "cli/signing/attestation.h"
#include "cli/signing/byte_budget.h"
#include "cli/signing/declaration.h"
#include "cli/signing/dry_check.h"
#include "cli/signing/nonce.h"
#include "cli/signing/payload.h"
#include "cli/signing/proxies.h"
#include "cli/signing/recipients.h"
#include "cli/signing/last_registrar.h"
#include "cli/signing/obstacle.h"
#include "cli/signing/refusals.h"
#include "cli/signing/repeats.h"
#include "cli/signing/request_journal.h"
#include "cli/signing/requirements.h"
#include "cli/signing/resend.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/submission.h"
#include "cli/signing/upgrades.h"
#include "cli/signing/validator_change.h"
#include "crypto/keystore.h"
#include "governance/actions/descriptor.h"
#include "governance/governance.h"
#include "governance/proposals/actions.h"
#include "proto/codec_tx.h"
#include "cli/signing/option_trial.h"
#include "cli/signing/payment_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define VALID_DEFAULT_S	  3600u
#define REPLAY_TRIES	  3
#define DECLARATION_TRIES 10

struct signer {
	uint64_t invitations; /* of cli_check_invitations(); otherwise 0 */
	const struct secret_key *key;
	struct secret_key *opened; /* Owned; NULL: the key was lent. */
	struct hash genesis;
	uint64_t now_ms;
	struct nonce_choice choice;
	uint64_t valid_until_ms;
	bool nonce_given;
	bool tracks_refusals; /* see refusals.h */
};

int cli_open_key(struct cli *cli, const char *name, struct secret_key **out)
{
	struct err_text text = {""};
	enum err e = ERR_OK;

	*out = remote_opened_key(cli, name);
	if (!*out)
		e = input_key(cli, name, out, &text);
	if (e == ERR_KEY_KIND && cli_power_token(cli))
		return cli_fail_with(
			cli, e,
			"an EVM key cannot sign the ledger's transactions",
			"link a voting key with `bcai-gov power link KEY --evm "
			"WALLET`, and sign with --as KEY");
	if (e)
		return cli_fail_code(cli, e, text.text);
	remote_offer_key(cli, name, *out);
	return CLI_EXIT_OK;
}

int cli_sign_digest(struct cli *cli, struct signature *out,
		    const struct secret_key *key, const struct hash *digest)
{
	struct err_text text = {""};
	enum err e = sign_digest(out, key, digest, &text);

	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

int cli_open_evm_key(struct cli *cli, const char *name, struct evm_key **out)
{
	struct err_text text = {""};
	struct passphrase *passphrase = NULL;
	struct key_info info;
	enum err e = keystore_info_evm(&info, cli->keys, name, &text);

	*out = NULL;
	if (!e)
		e = input_key_passphrase(cli, &info, &passphrase, &text);
	if (!e)
		e = keystore_open_evm(out, cli->keys, name, passphrase, &text);
	passphrase_free(&passphrase);
	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

enum err cli_find_key(struct public_key *out, const char *keys,
		      const char *word, struct err_text *text)
{
	struct key_info info;
	enum err e;

	if (hex_decode(out->b, PUBLIC_KEY_BYTES, word, strlen(word)))
		return ERR_OK;
	e = keystore_info(&info, keys, word, text);
	if (!e)
		*out = info.public_key;
	if (e && id_is_shortened(word))
		e = err_set(text, ERR_USAGE,
			    "cannot sign with the abbreviated key %.70s; give "
			    "all 64 digits, as shown by voter show",
			    word);
	return e;
}

int cli_public_key(struct cli *cli, const char *word, struct public_key *out)
{
	struct err_text text = {""};
	enum err e = cli_find_key(out, cli->keys, word, &text);

	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

json_t *tx_value(const struct tx *tx)
{
	json_t *o = json_object();

	json_put(o, "tx", json_hash(&tx->id));
	json_put(o, "account", json_key(&tx->account));
	json_put(o, "nonce", json_u64(tx->nonce));
	json_put(o, "valid_until_ms", json_u64(tx->valid_until_ms));
	payload_put(o, &tx->payload);
	json_put(o, "size", json_count(tx->raw.size));
	json_put(o, "signature", json_hex(tx->signature.b, SIGNATURE_BYTES));
	return o;
}

struct people {
	struct public_key key;
	uint32_t count;
};

static void take_person(void *context, enum err outcome,
			const struct key_info *info)
{
	struct people *people = context;

	if (outcome || strcmp(info->name, "node") == 0)
		return;
	people->key = info->public_key;
	people->count++;
}

bool cli_only_key(struct cli *cli, struct public_key *out)
{
	struct people people = {.count = 0};

	if (keystore_list(cli->keys, take_person, &people, NULL) ||
	    people.count != 1)
		return false;
	*out = people.key;
	return true;
}

/* --- For which network --- */

enum err cli_known_network(struct cli *cli, struct hash *genesis,
			   struct err_text *text)
{
	return cli->remote ? remote_network(cli->remote, genesis, text)
			   : input_genesis(cli, genesis, text);
}

bool cli_signs_offline(struct cli *cli)
{
	struct admin_error error;
	json_t *status;
	enum err e;

	if (cli->offline || !cli->dry_run || !cli_takes(cli, "nonce") ||
	    !cli_option(cli, "nonce"))
		return cli->offline;
	e = cli_ask(cli, "node.status", NULL, &status, &error);
	json_decref(status);
	cli->offline = e == ERR_UNREACHABLE || e == ERR_NO_ACCESS;
	if (cli->offline)
		cli_note(cli,
			 "%s; signing with this machine's clock, without "
			 "checks against the network",
			 e == ERR_NO_ACCESS ? "this key cannot read the site"
					    : "no node is reachable");
	return cli->offline;
}

static int network_offline(struct cli *cli, struct hash *genesis,
			   uint64_t *now_ms)
{
	struct err_text text = {""};
	enum err e = cli_known_network(cli, genesis, &text);

	*now_ms = clock_wall_ms();
	return e ? cli_fail_code(cli, e == ERR_NOT_FOUND ? ERR_USAGE : e,
				 text.text)
		 : CLI_EXIT_OK;
}

int cli_network(struct cli *cli, struct hash *genesis, uint64_t *now_ms)
{
	struct admin_error error;
	json_t *status;
	int failed;

	if (cli_signs_offline(cli))
		return network_offline(cli, genesis, now_ms);
	if (cli_check_protocol(cli, &error))
		return cli_fail(cli, &error);
	failed = cli_call(cli, cli->remote ? "network.get" : "node.status",
			  NULL, &status);
	if (!failed &&
	    !json_get_hash(json_object_get(status, "genesis_hash"), genesis))
		failed = cli_fail_code(
			cli, ERR_RPC_PARSE,
			"the node's response has no genesis hash");
	*now_ms = cli_network_ms(status);
	if (cli->remote)
		*now_ms = remote_now_ms(cli->remote, *now_ms);
	json_decref(status);
	return failed;
}

int cli_network_now(struct cli *cli, uint64_t *ms)
{
	struct hash genesis;

	return cli_network(cli, &genesis, ms);
}

/* --- Signing --- */

/* The name of the key that signs; NULL: none was given. */
static const char *signer_name(const struct cli *cli)
{
	return cli->signer ? cli->signer : cli_option(cli, "as");
}

static int prepare(struct cli *cli, struct signer *s,
		   const struct payload *payload)
{
	uint64_t seconds = cli_takes(cli, "valid")
				   ? cli_value(cli, "valid", VALID_DEFAULT_S)
				   : VALID_DEFAULT_S;
	struct err_text text = {""};
	const char *as = signer_name(cli);
	int failed;
	enum err e = ERR_OK;

	/* Some commands sign more than one transaction. */
	if (cli_takes(cli, "nonce"))
		s->choice.nonce = cli_value(cli, "nonce", s->choice.nonce);
	if (!as)
		e = err_set(&text, ERR_USAGE,
			    "--as is required: give the name of the signing "
			    "key, as shown by key list");
	if (e)
		return cli_fail_code(cli, e, text.text);
	failed = cli->signer_key ? CLI_EXIT_OK
				 : cli_open_key(cli, as, &s->opened);
	s->key = cli->signer_key ? cli->signer_key : s->opened;
	if (!failed)
		failed = cli_network(cli, &s->genesis, &s->now_ms);
	if (!failed && !cli->dry_run)
		failed = attestation_prepare(cli, s->key, &s->genesis, payload);
	s->valid_until_ms = s->now_ms + seconds * 1000;
	s->nonce_given |=
		cli_takes(cli, "nonce") && cli_option(cli, "nonce") != NULL;
	if (!failed && !s->nonce_given)
		failed = nonce_choose(cli, &s->choice,
				      secret_key_public(s->key));
	return failed;
}

static void show_dry(struct cli *cli, const json_t *value)
{
	const json_t *preview = json_object_get(value, "preview");
	const json_t *outlook = json_object_get(preview, "validators");

	payment_text_show_changes(cli, preview,
				  json_object_get(value, "actions"));
	validator_change_show(stdout, outlook);
	validator_change_warn_of_weight(stdout, preview);
	validator_change_warn_of_links(cli, outlook);
	if (json_object_get(value, "simulation"))
		show_simulation(stdout, json_object_get(value, "simulation"));
	printf("signed, not sent\ntx %s\n%s\n", json_get_text(value, "tx"),
	       json_get_text(value, "raw"));
}

static const struct action_list *actions_of(const struct payload *payload)
{
	static const struct action_list NONE;

	if (payload->kind == PAYLOAD_SUBMIT)
		return &payload->submit.actions;
	if (payload->kind == PAYLOAD_AMEND)
		return &payload->amend.actions;
	if (payload->kind == PAYLOAD_COUNCIL_ACT)
		return &payload->council_act.actions;
	return &NONE;
}

json_t *cli_preview_params(const struct action_list *actions, uint32_t type)
{
	const size_t size = actions_size(actions);
	uint8_t *layout = mem_alloc(size);
	json_t *params = json_object();
	struct writer w;

	writer_init(&w, layout, size);
	actions_write(&w, actions);
	json_put(params, "actions", json_hex(layout, size));
	json_put(params, "type", json_string(proposal_type_name(type)));
	free(layout);
	return params;
}

/* NULL if there are no actions. An act may do what an emergency proposal may.
 */
static json_t *preview_params(const struct payload *payload)
{
	json_t *params;

	if (actions_of(payload)->count == 0)
		return NULL;
	params = cli_preview_params(actions_of(payload),
				    payload->kind == PAYLOAD_SUBMIT
					    ? payload->submit.type
					    : TYPE_EMERGENCY);
	if (payload->kind == PAYLOAD_AMEND) {
		json_object_del(params, "type");
		json_put(params, "proposal",
			 json_count(payload->amend.proposal));
	}
	return params;
}

/* What the actions would change here, and do on a chain, as far as the node
 * says. */
static void put_preview(struct cli *cli, json_t *o,
			const struct payload *payload)
{
	json_t *params = preview_params(payload), *result;
	struct admin_error error;

	if (!params)
		return;
	if (!cli_ask(cli, "proposal.preview", json_copy(params), &result,
		     &error))
		json_put(o, "preview", result);
	result = cli_simulate(cli, json_object_get(o, "actions"), params);
	if (result)
		json_put(o, "simulation", result);
}

static void tell_outlook(struct cli *cli, json_t *params, bool with_validators)
{
	struct admin_error error;
	json_t *result;

	if (cli_ask(cli, "proposal.preview", params, &result, &error))
		return;
	show_repeats(stderr, result);
	if (with_validators) {
		validator_change_show(stderr,
				      json_object_get(result, "validators"));
		validator_change_warn_of_links(
			cli, json_object_get(result, "validators"));
	}
	validator_change_warn_of_weight(stderr, result);
	json_decref(result);
}

/* What would become of the validators, and what a chain would make of it, for
 * whoever is about to send it. */
static void tell_trial(struct cli *cli, const struct payload *payload)
{
	json_t *params = preview_params(payload);
	json_t *actions, *result;

	/* With more of them nobody would know which it is about. */
	if (payload->kind == PAYLOAD_VOTE && payload->vote.count == 1)
		tell_outlook(
			cli,
			cli_params_number("proposal",
					  payload->vote.ballots[0].proposal),
			true);
	if (payload->kind == PAYLOAD_PUBLISH && !cli->offline)
		tell_outlook(cli,
			     cli_params_number("proposal",
					       payload->publish.proposal),
			     false);
	if (!params)
		return;
	if (actions_may_shift_weight(actions_of(payload)))
		tell_outlook(cli, json_copy(params), true);
	else if (actions_may_repeat(actions_of(payload)))
		tell_outlook(cli, json_copy(params), false);
	actions = actions_value(actions_of(payload), TOKEN_UNIT_UNKNOWN);
	result = cli_simulate(cli, actions, params);
	if (result)
		show_simulation(stderr, result);
	json_decref(result);
	json_decref(actions);
}

static void print_payments(struct cli *cli, const struct action_list *actions)
{
	struct assets assets = {0};

	assets_print_payments(&assets, cli, 0, actions);
	assets_fini(&assets);
}

static int dry_run(struct cli *cli, const struct signer *s, struct bytes raw,
		   struct arena *arena)
{
	struct err_text text = {""};
	struct tx tx;
	json_t *o;
	int failed;
	enum err e = codec_tx_decode(&tx, arena, &s->genesis, raw, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	failed = cli->offline ? CLI_EXIT_OK
			      : byte_budget_check(cli, &tx, s->now_ms);
	if (!failed && !cli->offline)
		failed = dry_check(cli, raw, s->invitations);
	if (failed || s->invitations > 0)
		return failed;
	o = tx_value(&tx);
	if (!cli->offline)
		put_preview(cli, o, &tx.payload);
	json_put(o, "raw", json_hex(raw.data, raw.size));
	return cli_emit(cli, o, show_dry);
}

static int check_refusals(struct cli *cli, const struct signer *s)
{
	return s->tracks_refusals && !s->nonce_given
		       ? refusals_check(cli, &s->genesis, &s->choice)
		       : CLI_EXIT_OK;
}

/* If an unverified refusal cannot be recorded, the journal keeps the
 * transaction. The nonce of a pending key is valid only for ballots, and the
 * report of a given nonce that is used already names the possible success. */
static void settle_refusal(struct cli *cli, const struct signer *s,
			   const struct submission *sent)
{
	struct nonce_choice choice = s->choice;

	if (cli->remote && s->tracks_refusals && !sent->has_failed_in_block &&
	    choice.nonce < PENDING_NONCE_MIN &&
	    !(s->nonce_given && sent->error.code == ERR_REPLAY)) {
		if (s->nonce_given)
			nonce_locate(cli, &choice, secret_key_public(s->key));
		if (refusals_add(cli, &s->genesis, &choice, &sent->id))
			return;
	}
	request_journal_undo();
}

/* A given nonce confirms the request, whatever became of earlier refusals. */
static void settle_success(const struct cli *cli, const struct signer *s)
{
	const uint64_t nonce = s->choice.nonce;
	const bool is_confirmed = s->tracks_refusals && s->nonce_given;

	request_journal_succeed();
	refusals_forget(cli, &s->genesis, secret_key_public(s->key),
			(struct nonce_range){is_confirmed ? 0 : nonce,
					     nonce + cli->finalized});
}

static enum err attempt(struct cli *cli, const struct signer *s,
			const struct payload *payload, struct arena *arena,
			json_t **result, struct submission *sent)
{
	struct codec_tx_request request = {
		.key = s->key,
		.genesis = &s->genesis,
		.payload = payload,
		.nonce = s->choice.nonce,
		.valid_until_ms = s->valid_until_ms,
	};
	struct err_text text = {""};
	struct bytes raw;
	struct hash id;
	enum err e = codec_tx_sign(&raw, &id, arena, &request, &text);

	*result = NULL;
	*sent = (struct submission){.is_unknown = false};
	if (e)
		return admin_error_set(&sent->error, e, text.text);
	e = resend_record(payload, &s->choice, &id, raw, &sent->error);
	if (e)
		return e;
	e = submission_send(cli, sent, result, &s->genesis, raw);
	if (!e)
		settle_success(cli, s);
	else if (!sent->is_unknown)
		settle_refusal(cli, s, sent);
	return e;
}

/* A declaration is valid for two checkpoints. On a busy network, entering a
 * passphrase or waiting for an unresponsive validator takes longer. */
static int renew_declaration(struct cli *cli, struct signer *s,
			     struct payload_declare *d)
{
	const int failed = declaration_fill(cli, d);

	return failed ? failed
		      : nonce_choose(cli, &s->choice,
				     secret_key_public(s->key));
}

/* Choose the expiry time that the ledger requires after a restore, unless the
 * transaction has it already. SPEC authority 4.1. */
static bool outlast_lost_history(struct cli *cli, struct signer *s)
{
	struct admin_error error;
	json_t *status = NULL;

	if (cli_takes(cli, "valid") && cli_option(cli, "valid"))
		return false;
	if (cli->remote)
		status = remote_peek(cli->remote, "node.status", json_object());
	else if (cli_ask(cli, "node.status", NULL, &status, &error))
		return false;

	const uint64_t restored_ms = json_get_number(status, "restored_ms");
	/* The gap may have ended while the transaction was pending. */
	const uint64_t wall_ms = clock_wall_ms();
	const uint64_t now_ms = wall_ms > s->now_ms ? wall_ms : s->now_ms;
	const uint64_t until_ms = LIMIT_VALIDITY_MS +
				  (restored_ms < now_ms ? restored_ms : now_ms);

	json_decref(status);
	if (until_ms <= s->valid_until_ms)
		return false;
	s->valid_until_ms = until_ms;
	return true;
}

/* A resubmitted lost ballot can have a nonce above the lowest free nonce.
 * Returns false if no higher nonce is used. */
static bool pass_used_nonces(struct cli *cli, struct nonce_choice *choice)
{
	struct admin_error error;
	json_t *voter = NULL;

	if (cli_ask(cli, "voter.get",
		    json_pack("{so}", "account", json_key(&choice->key)),
		    &voter, &error))
		return false;

	uint64_t nonce = json_get_number(voter, "nonce");

	for (uint64_t used = json_get_number(voter, "nonces_used"); used;
	     used >>= 1)
		nonce++;
	json_decref(voter);
	if (nonce <= choice->nonce)
		return false;
	choice->nonce = nonce;
	return true;
}

/* The transaction that used the nonce may be a proposal with the same payments,
 * which the first search could not find. */
static int replace_nonce(struct cli *cli, struct signer *s,
			 const struct payload *payload,
			 const struct admin_error *refusal)
{
	int failed =
		nonce_replace(cli, &s->choice, &s->genesis, payload, refusal);

	if (!failed)
		failed = check_refusals(cli, s);
	return failed ? failed : repeats_check(cli, payload);
}

static bool is_nonce_taken(const struct admin_error *error)
{
	return error->code == ERR_REPLAY ||
	       error->cause == REFUSAL_NONCE_PENDING;
}

/* A busy node always has a transaction pending with its lowest free nonce, so
 * waiting for that nonce may never succeed. The node fills any gap. */
static int choose_higher_nonce(struct cli *cli, struct signer *s)
{
	const uint64_t taken = s->choice.nonce;
	const int failed =
		nonce_choose(cli, &s->choice, secret_key_public(s->key));

	if (s->choice.nonce <= taken)
		s->choice.nonce = taken + 1;
	return failed;
}

/* While a ballot was being repeated, the member may have voted again. A new
 * signature with a higher nonce would replace that newer ballot. */
static bool may_be_outdated(const struct payload *payload,
			    const struct submission *sent)
{
	return payload->kind == PAYLOAD_VOTE && sent->was_repeated &&
	       sent->error.cause != REFUSAL_FINALIZED &&
	       (sent->error.code == ERR_REPLAY ||
		sent->error.code == ERR_OLDER_BALLOT);
}

static int submit(struct cli *cli, struct signer *s,
		  const struct payload *request, struct arena *arena,
		  json_t **result)
{
	struct payload current = *request;
	const struct payload *payload = &current;
	const uint64_t until_ms = clock_mono_ms() + cli->timeout_ms;
	const bool is_shared =
		!cli->remote && nonce_is_shared_with_node(payload);
	struct submission sent;
	enum err e = ERR_OK;

	for (int replays = 0, renewals = 0;;) {
		int failed;

		arena_reset(arena);
		e = attempt(cli, s, payload, arena, result, &sent);
		if (e == ERR_EXPIRED && !sent.is_unknown &&
		    renewals++ < REPLAY_TRIES && outlast_lost_history(cli, s))
			continue;
		if (!e || s->nonce_given)
			break;
		if (may_be_outdated(payload, &sent))
			return cli_fail_with(
				cli, e,
				"the account sent another transaction while "
				"this ballot was waiting, so the ballot was "
				"not cast",
				"that transaction may be a newer ballot; "
				"repeat the command if this choice still "
				"applies");
		if (e == ERR_OLDER_BALLOT && payload->kind == PAYLOAD_VOTE &&
		    !sent.is_unknown && ++replays < REPLAY_TRIES &&
		    pass_used_nonces(cli, &s->choice))
			continue;
		if (is_shared && clock_mono_ms() < until_ms &&
		    is_nonce_taken(&sent.error))
			failed = choose_higher_nonce(cli, s);
		else if (e == ERR_REPLAY && ++replays < REPLAY_TRIES)
			failed = replace_nonce(cli, s, payload, &sent.error);
		else if (e == ERR_NOT_LEVEL &&
			 payload->kind == PAYLOAD_DECLARE && !sent.is_unknown &&
			 ++renewals < DECLARATION_TRIES)
			failed = renew_declaration(cli, s, &current.declare);
		else if (is_shared &&
			 retry_pause_as_requested(RETRY_QUOTA, &sent.error,
						  until_ms))
			failed = nonce_choose(cli, &s->choice,
					      secret_key_public(s->key));
		else
			break;
		if (failed)
			return failed;
	}
	if (e == ERR_BYTE_BUDGET)
		byte_budget_explain(cli, secret_key_public(s->key),
				    &sent.error);
	if (!e)
		json_put(*result, "nonce", json_u64(s->choice.nonce));
	return e ? submission_fail(cli, &sent) : CLI_EXIT_OK;
}

static int sign_dry(struct cli *cli, const struct signer *s,
		    const struct payload *payload, struct arena *arena)
{
	struct codec_tx_request request = {s->key, &s->genesis, payload,
					   s->choice.nonce, s->valid_until_ms};
	struct err_text text = {""};
	struct bytes raw;
	enum err e = codec_tx_sign(&raw, NULL, arena, &request, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	return dry_run(cli, s, raw, arena);
}

/* People are asked, but not where they only try things: what they paste next
 * would be the answer. */
static bool is_agreed(const struct cli *cli)
{
	return !cli->progress || !cli->terminal ||
	       (!cli->remote && cli_is_testnet_node(cli->socket)) ||
	       cli_confirm(cli, "send it?");
}

static int resume(struct cli *cli, struct signer *s,
		  const struct payload *payload, json_t **result)
{
	const struct resend request = {
		.genesis = &s->genesis,
		.key = secret_key_public(s->key),
		.payload = payload,
		.now_ms = s->now_ms,
		.is_nonce_given = s->nonce_given,
		.choice = &s->choice,
	};
	bool is_covered;
	const int code = resend_earlier(cli, &request, &is_covered, result);

	s->tracks_refusals = is_covered && !payload_is_emergency(payload);
	return code;
}

static int transact(struct cli *cli, const struct payload *payload,
		    struct signer s, json_t **result)
{
	struct arena arena;
	int failed;

	/* Before the passphrase is asked for: who gives it, signs. */
	if (cli->format == FORMAT_TABLE && signer_name(cli)) {
		fprintf(stderr, "%s signs: ", signer_name(cli));
		payload_tell(stderr, payload, cli->recipient, cli->voters);
	}
	failed = prepare(cli, &s, payload);
	if (!failed)
		failed = resume(cli, &s, payload, result);
	if (*result) {
		secret_key_free(&s.opened);
		return failed;
	}
	if (!failed)
		failed = check_refusals(cli, &s);
	if (!failed)
		failed = repeats_check(cli, payload);
	if (!failed)
		failed = obstacle_check(cli, payload);
	if (!failed)
		failed = last_registrar_confirm(cli, payload,
						secret_key_public(s.key));
	if (!failed && !cli->offline && cli->format == FORMAT_TABLE)
		requirements_show(cli, payload);
	arena_init(&arena, 2 * CODEC_TX_ARENA_BYTES);
	if (!failed)
		cli->has_shown = true;
	if (!failed && !cli->offline && cli->format == FORMAT_TABLE)
		print_payments(cli, actions_of(payload));
	if (!failed && !cli->dry_run && cli->format == FORMAT_TABLE)
		tell_trial(cli, payload);
	if (!failed && !cli->offline && cli->format == FORMAT_TABLE)
		option_trial_warn(cli, actions_of(payload));
	if (!failed && cli->dry_run && !cli->offline && !cli->remote)
		outlast_lost_history(cli, &s);
	if (!failed && cli->dry_run)
		failed = sign_dry(cli, &s, payload, &arena);
	else if (!failed && !is_agreed(cli))
		failed = cli_fail_code(cli, ERR_USAGE, "nothing was sent");
	else if (!failed)
		failed = submit(cli, &s, payload, &arena, result);
	arena_fini(&arena);
	secret_key_free(&s.opened);
	return failed;
}

/* Check a proposal's actions against the network, and fill in the fields that
 * the user may omit. `actions` belongs to `payload`. */
static int complete_actions(struct cli *cli, const struct payload *payload,
			    struct action_list *actions,
			    struct action room[ACTIONS_MAX], uint64_t ends_ms)
{
	const int failed = upgrades_check(cli, actions, room, ends_ms);

	if (failed)
		return failed;
	proxies_bind(cli, actions, room, preview_params(payload));
	return CLI_EXIT_OK;
}

int cli_complete_submit(struct cli *cli, struct payload *payload,
			struct action *room)
{
	return complete_actions(cli, payload, &payload->submit.actions, room,
				payload->submit.ends_ms);
}

int cli_transact(struct cli *cli, const struct payload *payload,
		 json_t **result)
{
	struct payload bound = *payload;
	struct action room[ACTIONS_MAX];
	struct err_text text = {""};
	int failed = CLI_EXIT_OK;
	enum err e = codec_tx_check_payload(payload, &text);

	*result = NULL;
	if (e)
		return cli_fail_code(cli, e, text.text);
	failed = recipients_check(cli, payload, actions_of(payload));
	if (failed)
		return failed;
	if (payload->kind == PAYLOAD_SUBMIT)
		failed = cli_complete_submit(cli, &bound, room);
	else if (payload->kind == PAYLOAD_AMEND)
		failed = complete_actions(cli, &bound, &bound.amend.actions,
					  room, bound.amend.ends_ms);
	return failed ? failed
		      : transact(cli, &bound, (struct signer){.key = NULL},
				 result);
}

int cli_transact_with_nonce(struct cli *cli, const struct payload *payload,
			    uint64_t nonce, json_t **result)
{
	const struct signer s = {.choice.nonce = nonce, .nonce_given = true};

	*result = NULL;
	return transact(cli, payload, s, result);
}

int cli_check_invitations(struct cli *cli, const struct payload *first,
			  uint64_t count)
{
	struct signer s = {.invitations = count};
	struct err_text text = {""};
	const enum err e = codec_tx_check_payload(first, &text);
	int failed =
		e ? cli_fail_code(cli, e, text.text) : prepare(cli, &s, first);
	struct arena arena;

	arena_init(&arena, 2 * CODEC_TX_ARENA_BYTES);
	if (!failed)
		failed = sign_dry(cli, &s, first, &arena);
	arena_fini(&arena);
	secret_key_free(&s.opened);
	return failed;
}

void cli_show_sent(struct cli *cli, const json_t *value)
{
	(void)cli;
	if (json_is_string(json_object_get(value, "height")))
		printf("finalised at height %s, position %" PRIu64 "\ntx %s\n",
		       show_thousands(json_get_text(value, "height")),
		       json_get_number(value, "index"),
		       json_get_text(value, "tx"));
	else
		printf("accepted; not finalised yet\ntx %s\n",
		       json_get_text(value, "tx"));
}

int cli_transact_show(struct cli *cli, const struct payload *payload)
{
	json_t *result;
	int failed = cli_transact(cli, payload, &result);

	if (failed || !result)
		return failed;
	json_object_del(result, "proposal");
	return cli_emit(cli, result, cli_show_sent);
}
