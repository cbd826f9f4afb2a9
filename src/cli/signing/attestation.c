#include "cli/signing/attestation.h"

#include "cli/core/amounts.h"
#include "base/clock.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/grant_file.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "crypto/power_request.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define POLL_MS	      250U
#define NOTE_AFTER_MS 5000U

#define LINK_HINT                                                              \
	"link it with `bcai-gov power link KEY --evm WALLET`, or with "        \
	"--address for a hardware wallet or a Safe"

int attestation_network(struct cli *cli, const struct power_token **token,
			struct hash *genesis)
{
	uint64_t now_ms;
	const int failed = cli_network(cli, genesis, &now_ms);

	*token = failed ? NULL : cli_power_token(cli);
	if (failed || *token)
		return failed;
	return cli_fail_with(
		cli, ERR_TOKEN_POWER,
		"this network does not take its voting power from a token",
		"`bcai-gov voter power` explains an account's power");
}

int attestation_refuse(struct cli *cli, const char *subject)
{
	const struct power_token *token = cli_power_token(cli);
	struct err_text message;

	if (!token)
		return CLI_EXIT_OK;
	err_set(&message, ERR_TOKEN_POWER,
		"%s, because this network's voting power comes from the token "
		"%s",
		subject, token->symbol);
	return cli_fail_with(cli, ERR_TOKEN_POWER, message.text,
			     "holders keep their tokens, and vote after "
			     "`bcai-gov power link`");
}

json_t *attestation_params(uint32_t proposal)
{
	return proposal ? cli_params_number("proposal", proposal)
			: json_object();
}

/* ---- Errors ---- */

int attestation_fail_unlinked(struct cli *cli)
{
	(void)cli_fail_with(cli, ERR_UNKNOWN_ACCOUNT,
			    "this key is not linked to a wallet", LINK_HINT);
	return CLI_EXIT_REFUSED;
}

/* `state` is a result of power.request or power.holder. A proposal can have an
 * older reading than the one that `power show` uses by default. */
static int fail_without_power(struct cli *cli, const json_t *state,
			      uint32_t proposal)
{
	const char *address = json_get_text(state, "address");
	const struct power_token *token = cli_power_token(cli);
	char subject[32] = "";
	char option[32] = "";
	struct err_text message;
	struct err_text hint;

	if (proposal) {
		(void)snprintf(subject, sizeof(subject),
			       " for proposal #%" PRIu32, proposal);
		(void)snprintf(option, sizeof(option), " --proposal %" PRIu32,
			       proposal);
	}
	if (json_get_number(state, "power") == 0)
		err_set(&message, ERR_BELOW_MINIMUM_STAKE,
			"%.42s had no votes when the validators read the "
			"token%s",
			address, subject);
	else
		err_set(&message, ERR_BELOW_MINIMUM_STAKE,
			"%.42s had %s of votes when the validators read the "
			"token%s, but needs %s",
			address,
			amounts_show_power(json_get_text(state, "power"),
					   state),
			subject,
			amounts_show_power(json_get_text(state, "minimum"),
					   state));
	err_set(&hint, ERR_BELOW_MINIMUM_STAKE,
		"tokens count only if they were %s before that reading; "
		"`bcai-gov power show %.42s%s --endpoint URL` finds the cause",
		token && token->source == TOKEN_SOURCE_BALANCES
			? "in the wallet"
			: "delegated",
		address, option);
	return cli_fail_with(cli, ERR_BELOW_MINIMUM_STAKE, message.text,
			     hint.text);
}

static int fail_refused(struct cli *cli, const json_t *state)
{
	enum err e = ERR_RPC_PARSE;

	for (int number = 1; number < 1000; number++) {
		const enum err known = error_from_number(number);

		if (strcmp(error_name(known), json_get_text(state, "reason")) ==
		    0)
			e = known;
	}
	return cli_fail_code(cli, e ? e : ERR_RPC_PARSE,
			     json_get_text(state, "text"));
}

/* A request has no text while the calls to the token are in progress. */
static const char *waiting_cause(const json_t *state)
{
	const char *text = json_get_text(state, "text");

	return *text ? text : "they or their RPC endpoints have not responded";
}

static int fail_waiting(struct cli *cli, const json_t *state)
{
	struct err_text message;

	err_set(&message, ERR_TIMEOUT,
		"the validators have not attested the voting power yet: %.150s",
		waiting_cause(state));
	return cli_fail_with(cli, ERR_TIMEOUT, message.text,
			     "no transaction was sent; repeat the command, "
			     "with a longer --timeout or another node; an "
			     "outage of the validators' RPC endpoints extends "
			     "open votes");
}

/* ---- Requests ---- */

/* A request for the holder and the reading of a result of power.holder. */
struct request {
	const struct attestation *order;
	uint32_t reading;
	struct evm_address address;
	struct grant_scope scope;
	const struct power_grant *grant; /* of the order, `stored` or NULL */
	struct power_grant stored;
	uint8_t signature[GRANT_SIGNATURE_BYTES]; /* of `stored` */
};

static int put_grant(struct cli *cli, json_t *params, const struct request *r,
		     const struct power_grant *grant)
{
	struct signature proof;
	struct hash digest;

	grant_digest(&digest, &r->scope, grant);
	grant_proof_digest(&digest, &digest);

	const int failed = cli_sign_digest(cli, &proof, r->order->key, &digest);

	if (failed)
		return failed;
	json_put(params, "issued_s", json_u64(grant->issued_s));
	json_put(params, "proof", json_hex(proof.b, SIGNATURE_BYTES));
	if (grant->site[0])
		json_put(params, "site", json_string(grant->site));
	json_put_flag(params, "revoke", grant->kind != GRANT_LINK);
	if (grant->kind != GRANT_SURRENDER)
		json_put(
			params, "grant",
			json_hex(grant->signature.data, grant->signature.size));
	return CLI_EXIT_OK;
}

/* `grant` may be NULL. The caller frees *out, also after a failure. */
static int sign_request(struct cli *cli, json_t **out, const struct request *r,
			const struct power_grant *grant)
{
	const struct secret_key *key = r->order->key;
	struct signature signature;
	struct hash digest;

	power_request_digest(&digest, r->scope.genesis, r->reading,
			     &r->address);

	const int failed = cli_sign_digest(cli, &signature, key, &digest);

	if (failed)
		return failed;
	*out = cli_params_number("reading", r->reading);
	json_put(*out, "address", json_address(&r->address));
	json_put(*out, "key", json_key(secret_key_public(key)));
	json_put(*out, "signature", json_hex(signature.b, SIGNATURE_BYTES));
	return grant ? put_grant(cli, *out, r, grant) : CLI_EXIT_OK;
}

static bool is_bad_grant(const json_t *state)
{
	return strcmp(json_get_text(state, "reason"),
		      error_name(ERR_BAD_GRANT)) == 0;
}

static bool has_state(const json_t *response, const char *state)
{
	return strcmp(json_get_text(response, "state"), state) == 0;
}

static int fail_renewal(struct cli *cli, const json_t *state,
			const struct request *r)
{
	char address[EVM_ADDRESS_TEXT_BYTES];
	struct err_text hint;

	evm_address_format(address, &r->address);
	if (r->grant)
		err_set(&hint, ERR_BAD_GRANT,
			"no transaction was sent; the wallet's present owners "
			"must sign a new grant: `bcai-gov power link KEY "
			"--address %s`",
			address);
	else
		err_set(&hint, ERR_BAD_GRANT,
			"no transaction was sent; run `bcai-gov power link KEY "
			"--address %s` "
			"to sign again, or add --issued %" PRIu64
			" and the earlier --signature",
			address, r->stored.issued_s);
	return cli_fail_with(cli, ERR_BAD_GRANT, json_get_text(state, "text"),
			     hint.text);
}

static int conclude(struct cli *cli, const json_t *state,
		    const struct request *r)
{
	if (has_state(state, "attested"))
		return CLI_EXIT_OK;
	if (has_state(state, "no_power"))
		return fail_without_power(cli, state, r->order->proposal);
	if (!r->order->grant && is_bad_grant(state))
		return fail_renewal(cli, state, r);
	return has_state(state, "refused") ? fail_refused(cli, state)
					   : fail_waiting(cli, state);
}

/* The node forgets a request unless it is repeated. */
static int repeat_request(struct cli *cli, const json_t *request,
			  const json_t *alternative, const struct request *r)
{
	const uint64_t start_ms = clock_mono_ms();
	bool is_noted = false;

	for (;;) {
		json_t *state;
		int code = cli_call(cli, "power.request",
				    json_deep_copy(request), &state);
		const uint64_t waited_ms = clock_mono_ms() - start_ms;

		if (code)
			return code;
		if (alternative && is_bad_grant(state)) {
			request = alternative;
			alternative = NULL;
		} else if (waited_ms >= cli->timeout_ms ||
			   (!has_state(state, "pending") &&
			    !has_state(state, "unavailable"))) {
			code = conclude(cli, state, r);
			json_decref(state);
			return code;
		}
		if (!is_noted && waited_ms >= NOTE_AFTER_MS)
			cli_note(cli, "waiting for the validators: %s",
				 waiting_cause(state));
		is_noted = waited_ms >= NOTE_AFTER_MS;
		json_decref(state);
		clock_sleep_ms(POLL_MS);
	}
}

static bool has_key(const json_t *holder, const struct secret_key *key)
{
	struct public_key current;

	return json_get_key(json_object_get(holder, "key"), &current) &&
	       public_key_equal(&current, secret_key_public(key));
}

static bool has_power(const json_t *holder)
{
	return json_is_string(json_object_get(holder, "power"));
}

/* The result of power.get if the holder's reading is lost, or else NULL. */
static json_t *find_loss(struct cli *cli, const json_t *holder)
{
	json_t *state = rules_lookup(
		cli, "power.get",
		cli_params_number("reading",
				  json_get_number(holder, "reading")));

	if (json_get_flag(json_object_get(state, "reading"), "lost"))
		return state;
	json_decref(state);
	return NULL;
}

static bool is_lost(struct cli *cli, const json_t *holder)
{
	json_t *loss = find_loss(cli, holder);
	const bool is_found = loss != NULL;

	json_decref(loss);
	return is_found;
}

static bool is_fulfilled(struct cli *cli, const struct attestation *order,
			 const json_t *holder)
{
	if (order->grant && order->grant->kind != GRANT_LINK)
		return json_get_flag(holder, "revoked") &&
		       json_get_number(holder, "issued_s") >=
			       order->grant->issued_s;
	return has_key(holder, order->key) &&
	       (has_power(holder) || (order->grant && is_lost(cli, holder)));
}

/* Takes `params`, which select the reading. */
static int find_holder(struct cli *cli, const struct attestation *order,
		       json_t *params, json_t **holder)
{
	struct admin_error error;

	if (order->grant)
		json_put(params, "address", json_address(&order->address));
	else
		json_put(params, "key",
			 json_key(secret_key_public(order->key)));

	const enum err e = cli_ask(cli, "power.holder", params, holder, &error);

	if (e == ERR_UNKNOWN_ACCOUNT)
		return attestation_fail_unlinked(cli);
	return e ? cli_refused(cli, &error) : CLI_EXIT_OK;
}

/* Whether ERC-1271 decides about the request's grant. */
static bool needs_wallet(const struct request *r)
{
	struct hash digest;

	if (!r->grant || r->grant->kind != GRANT_LINK)
		return false;
	grant_digest(&digest, &r->scope, r->grant);
	return !grant_is_signed(r->grant, &digest, &r->address);
}

static int send_request(struct cli *cli, const struct request *r)
{
	json_t *params = NULL;
	json_t *alternative = NULL;
	int failed = sign_request(cli, &params, r, r->grant);

	/* The wallet may have signed the plain text before an upgrade. */
	if (!failed && needs_wallet(r) && r->grant->site[0]) {
		struct power_grant plain = *r->grant;

		plain.site[0] = '\0';
		failed = sign_request(cli, &alternative, r, &plain);
	}
	if (!failed)
		failed = repeat_request(cli, params, alternative, r);
	json_decref(alternative);
	json_decref(params);
	return failed;
}

static int store_grant(struct cli *cli, const struct request *r, bool replaces)
{
	struct err_text text = {""};
	const enum err e = grant_file_write(cli->keys, &r->scope, r->grant,
					    replaces, &text);

	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

/* The grant is stored first, because it can settle after a timeout. If the
 * ledger has it already, only a signature that the validators have verified
 * replaces the stored one, and they verify none for attested power. */
static int link_contract(struct cli *cli, const struct request *r,
			 const json_t *holder)
{
	const bool has_settled =
		has_key(holder, r->order->key) &&
		json_get_number(holder, "issued_s") == r->grant->issued_s;
	int failed = store_grant(cli, r, !has_settled);

	if (!failed)
		failed = send_request(cli, r);
	if (!failed && has_settled && !has_power(holder))
		failed = store_grant(cli, r, true);
	return failed;
}

static int request_for(struct cli *cli, const struct attestation *order,
		       const json_t *holder)
{
	struct request r = {
		.order = order,
		.reading = (uint32_t)json_get_number(holder, "reading"),
		.address = order->address,
		.scope = {&order->genesis, cli_power_token(cli), &r.address},
		.grant = order->grant,
		.stored = {.key = *secret_key_public(order->key),
			   .issued_s = json_get_number(holder, "issued_s")}};

	if (order->grant)
		return needs_wallet(&r) ? link_contract(cli, &r, holder)
					: send_request(cli, &r);
	if (!evm_address_parse(&r.address, json_get_text(holder, "address")) ||
	    r.stored.issued_s > GRANT_ISSUED_MAX_S)
		return cli_fail_code(cli, ERR_RPC_PARSE,
				     "the node's response has no valid holder");
	if (grant_file_read(&r.stored, r.signature, cli->keys, &r.scope))
		r.grant = &r.stored;
	return send_request(cli, &r);
}

/* Replace *holder by its state after the request. The node's "attested" is not
 * proven, but that state is. */
static int request(struct cli *cli, const struct attestation *order,
		   json_t **holder)
{
	const uint64_t reading = json_get_number(*holder, "reading");
	int failed = request_for(cli, order, *holder);

	if (failed)
		return failed;
	json_decref(*holder);
	failed = find_holder(cli, order, cli_params_number("reading", reading),
			     holder);
	if (failed || is_fulfilled(cli, order, *holder))
		return failed;
	return cli_fail_code(cli, ERR_CHECK_FAILED,
			     "the node reports the request as attested, "
			     "but the ledger does not have it for this key");
}

/* Select an earlier reading if the newest is lost. The grant of a known holder
 * needs no power, and so no other reading. */
static int avoid_loss(struct cli *cli, const struct attestation *order,
		      json_t **holder)
{
	if (order->proposal || has_power(*holder) ||
	    (order->grant && *json_get_text(*holder, "key")))
		return CLI_EXIT_OK;

	json_t *loss = find_loss(cli, *holder);
	int failed = CLI_EXIT_OK;

	if (json_object_get(loss, "fallback")) {
		json_decref(*holder);
		failed = find_holder(
			cli, order,
			cli_params_number("reading",
					  json_get_number(loss, "fallback")),
			holder);
	}
	json_decref(loss);
	return failed;
}

int attestation_obtain(struct cli *cli, const struct attestation *order,
		       json_t **holder)
{
	int failed = find_holder(cli, order,
				 attestation_params(order->proposal), holder);

	if (!failed)
		failed = avoid_loss(cli, order, holder);
	if (!failed && !order->grant && !has_key(*holder, order->key))
		failed = cli_fail_with(
			cli, ERR_KEY_REPLACED,
			json_get_flag(*holder, "revoked")
				? "the grant was revoked"
				: "the wallet has linked another key, "
				  "for example on another device",
			"to use this key again, " LINK_HINT);
	else if (!failed && json_is_null(json_object_get(*holder, "reading")))
		failed = cli_fail_code(cli, ERR_NO_READING, NULL);
	else if (!failed && (order->grant || !has_power(*holder)))
		failed = request(cli, order, holder);
	if (failed) {
		json_decref(*holder);
		*holder = NULL;
	}
	return failed;
}

/* ---- Before a transaction ---- */

/* The ledger has the better message for a vote that is not open. */
static bool is_open(struct cli *cli, uint32_t proposal)
{
	struct admin_error error;
	json_t *tally = NULL;
	const bool open =
		!cli_ask(cli, "tally.get", attestation_params(proposal), &tally,
			 &error) &&
		has_state(tally, "voting");

	json_decref(tally);
	return open;
}

static int obtain_some(struct cli *cli, const struct attestation *order)
{
	json_t *holder;
	int failed = attestation_obtain(cli, order, &holder);

	if (!failed && order->proposal && json_get_number(holder, "power") == 0)
		failed = fail_without_power(cli, holder, order->proposal);
	json_decref(holder);
	return failed;
}

/* Accounts of the genesis, such as council members, are not holders. */
static bool is_other_account(struct cli *cli, const struct secret_key *key)
{
	struct admin_error error;
	struct public_key account;
	json_t *voter = NULL;
	const bool is_other =
		!cli_ask(cli, "voter.get",
			 id_params_account(secret_key_public(key)), &voter,
			 &error) &&
		json_get_key(json_object_get(voter, "account"), &account) &&
		!holder_account_address(NULL, &account);

	json_decref(voter);
	return is_other;
}

/* SPEC token-power 7. */
static bool needs_power(const struct payload *payload)
{
	const enum payload_kind kind = payload->kind;

	if (kind == PAYLOAD_OFFICE)
		return payload->office.step == OFFICE_STAND ||
		       payload->office.step == OFFICE_ENDORSE;
	return kind == PAYLOAD_SUBMIT || kind == PAYLOAD_PUBLISH ||
	       kind == PAYLOAD_AMEND || kind == PAYLOAD_SET_NAME;
}

int attestation_prepare(struct cli *cli, const struct secret_key *key,
			const struct hash *genesis,
			const struct payload *payload)
{
	struct attestation order = {.key = key, .genesis = *genesis};
	const bool is_vote = payload->kind == PAYLOAD_VOTE;
	int failed = CLI_EXIT_OK;

	if ((!is_vote && !needs_power(payload)) || !cli_power_token(cli) ||
	    is_other_account(cli, key))
		return CLI_EXIT_OK;
	if (payload->kind == PAYLOAD_OFFICE)
		order.proposal = payload->office.proposal;
	if (!is_vote)
		return obtain_some(cli, &order);
	for (uint32_t i = 0; !failed && i < payload->vote.count; i++) {
		order.proposal = payload->vote.ballots[i].proposal;
		if (is_open(cli, order.proposal))
			failed = obtain_some(cli, &order);
	}
	return failed;
}
