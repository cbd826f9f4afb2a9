/* The command `power verify`: a comparison of a vote with the token, which
 * does not rely on the validators.
 *
 * Each check matches, differs or remains unchecked. An error of the endpoint is
 * always the last of these. */
#include "chain/rpc.h"
#include "chain/token_votes.h"
#include "cli/core/render.h"
#include "cli/core/verdict.h"
#include "cli/governance/record_source.h"
#include "cli/power/token_probe.h"
#include "cli/signing/attestation.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define CALLS_AT_ONCE 100U
/* Ballots can arrive while those of an open vote are listed. */
#define LIST_TRIES 3

enum verdict { MATCHES, DIFFERS, UNCHECKED, VERDICTS };
static const char *const VERDICT_NAMES[] = {"matches", "differs", "unchecked"};

struct verification {
	struct cli *cli;
	const struct power_token *token;
	struct chain_client *client;
	uint32_t proposal;
	json_t *tally;
	json_t *status; /* of power.get */
	json_t *ballots;
	uint64_t timepoint;
	struct power_token scaled; /* with the unit of the reading */
	bool lacks_state;	   /* of the reading's block */
	json_t *checks;		   /* all but those of single ballots */
	json_t *problems;	   /* the ballots that do not match */
	uint64_t ballot_counts[VERDICTS];
	uint64_t counts[VERDICTS];
	bool has_stated_base;	 /* from power.supply, so it is a rule */
	bool has_uncertain_base; /* which may be a later supply */
};

static const json_t *reading_of(const struct verification *v)
{
	return json_object_get(v->status, "reading");
}

/* Takes `text`. */
static void add_check(struct verification *v, const char *name,
		      enum verdict verdict, json_t *text)
{
	v->counts[verdict]++;
	json_push(v->checks, json_pack("{ssssso}", "name", name, "result",
				       VERDICT_NAMES[verdict], "text", text));
}

/* ---- The ledger's side ---- */

static bool ballots_add_up(const struct verification *v)
{
	unsigned __int128 power = 0;
	uint64_t voters = 0;
	const char *name;
	json_t *row;
	size_t i;

	json_object_foreach (json_object_get(v->tally, "choices"), name, row) {
		power += json_get_number(row, "weight");
		voters += json_get_number(row, "voters");
	}
	json_array_foreach (v->ballots, i, row)
		power -= json_get_number(row, "stake");
	return power == 0 && voters == json_array_size(v->ballots);
}

static int read_ballots(struct verification *v)
{
	json_decref(v->ballots);
	json_decref(v->tally);
	v->ballots = NULL;
	v->tally = NULL;

	const int failed = cli_call_pages(v->cli, "vote.list",
					  attestation_params(v->proposal),
					  "votes", 0, &v->ballots);

	return failed ? failed
		      : cli_call(v->cli, "tally.get",
				 attestation_params(v->proposal), &v->tally);
}

static int read_ledger(struct verification *v)
{
	int failed = read_ballots(v);

	for (int i = 1; !failed && i < LIST_TRIES && !ballots_add_up(v); i++)
		failed = read_ballots(v);
	if (!failed && json_get_number(v->tally, "snapshot_height") == 0)
		return cli_fail_code(v->cli, ERR_WRONG_STATE,
				     "voting has not opened, so the proposal "
				     "has no reading");
	if (!failed)
		failed = cli_call(v->cli, "power.get",
				  attestation_params(v->proposal), &v->status);
	v->timepoint = json_get_number(reading_of(v), "timepoint");
	v->scaled = power_token_scaled(
		v->token, (uint8_t)json_get_number(reading_of(v), "scale"));
	return failed;
}

/* Without this, a node could omit the ballots that have invented power. */
static void check_tally(struct verification *v)
{
	const bool is_open =
		strcmp(json_get_text(v->tally, "state"), "voting") == 0;

	if (ballots_add_up(v))
		add_check(
			v, "tally", MATCHES,
			json_string("the listed ballots add up to the tally"));
	else
		add_check(v, "tally", is_open ? UNCHECKED : DIFFERS,
			  json_format("the listed ballots do not add up to the "
				      "tally%s",
				      is_open ? "; the vote is still open, so "
						"try again"
					      : ""));
}

/* ---- The reading ---- */

static void compare_header(struct verification *v,
			   const struct token_header *header)
{
	const json_t *reading = reading_of(v);
	const char *hash = json_get_text(reading, "block_hash");
	const char *problem = NULL;
	char hex[HASH_HEX_BYTES];

	hash_hex(hex, &header->hash);
	if (strcmp(strncmp(hash, "0x", 2) == 0 ? hash + 2 : hash, hex) != 0)
		problem = "has another hash than in the reading";
	else if (header->time_s !=
		 json_get_number(reading, "time_ms") / MS_SECOND)
		problem = "has another time than in the reading";
	else if (token_timepoint(v->token, header) != v->timepoint)
		problem = "gives another timepoint than the reading's";
	add_check(
		v, "block", problem ? DIFFERS : MATCHES,
		json_format("block %s of %s %s", show_count(header->number),
			    show_time(header->time_s * MS_SECOND),
			    problem ? problem
				    : "has the reading's hash and timepoint"));
}

static void check_block(struct verification *v)
{
	const uint64_t number = json_get_number(reading_of(v), "block");
	struct err_text text = {"the endpoint did not return the block"};
	struct token_header header;
	json_t *results = NULL;
	enum err e = chain_client_each(
		v->client, &results,
		json_pack("[o]", token_request_header(number)), &text);

	if (!e)
		e = chain_result_error(json_array_get(results, 0), &text);
	if (!e && token_header(&header, json_array_get(results, 0)) &&
	    header.number == number && token_clock_at(v->token, &header) > 0)
		compare_header(v, &header);
	else
		add_check(v, "block", UNCHECKED,
			  json_cstring(e ? text.text
					 : "the endpoint did not return the "
					   "block"));
	json_decref(results);
}

/* An amount beyond the range of voting power differs from any in the ledger. */
static enum verdict compare_amount(const struct verification *v,
				   const struct u256 *amount, uint64_t power,
				   json_t **text)
{
	char whole[U256_DECIMAL_BYTES];
	char attested[POWER_TEXT_BYTES];
	uint64_t found;
	const bool is_equal =
		power_from_votes(&found, &v->scaled, amount) && found == power;

	u256_format_decimal(whole, amount, v->token->decimals);
	power_text(attested, &v->scaled, power);
	*text = is_equal ? json_cstring(attested)
			 : json_format("the ledger has %s, but the token "
				       "reports %s",
				       attested, whole);
	return is_equal ? MATCHES : DIFFERS;
}

static void check_base(struct verification *v)
{
	const uint64_t base = json_get_number(
		json_object_get(v->tally, "eligible"), "weight");
	struct err_text why = {""};
	struct u256 supply;
	json_t *text = NULL;
	enum verdict verdict = UNCHECKED;
	bool is_stated = false;
	const uint64_t block = json_get_number(reading_of(v), "block");
	const enum err e =
		v->token->source == TOKEN_SOURCE_BALANCES
			? token_read_total(&supply, &is_stated, v->client,
					   &v->token->address, &v->timepoint,
					   &why)
			: token_read(&supply, v->client,
				     token_request_base(v->token, block,
							v->timepoint),
				     &why);

	if (is_stated) {
		v->has_stated_base = true;
		cli_note(v->cli,
			 "the base is not compared: this token has no "
			 "totalSupply(), so the base comes from power.supply");
		return;
	}
	if (e)
		text = json_cstring(why.text);
	else if (u256_is_zero(&supply) &&
		 v->token->source != TOKEN_SOURCE_ERC5805)
		text = json_string("the endpoint returned no supply, so it may "
				   "lack the old state");
	else
		verdict = compare_amount(v, &supply, base, &text);
	v->lacks_state = verdict == UNCHECKED &&
			 v->token->source == TOKEN_SOURCE_BALANCES;
	if (verdict == MATCHES || v->token->source != TOKEN_SOURCE_COMPOUND) {
		add_check(v, "base", verdict, text);
		return;
	}
	v->has_uncertain_base = true;
	add_check(
		v, "base", UNCHECKED,
		json_format("%s; this token keeps no history of its supply, "
			    "so the base can be a later supply or power.supply",
			    json_string_value(text)));
	json_decref(text);
}

/* ---- Ballots ---- */

/* Returns false, and the zero address, for an account that is not a holder. */
static bool address_of(struct evm_address *out, const json_t *ballot)
{
	struct public_key account;

	*out = (struct evm_address){{0}};
	return json_get_key(json_object_get(ballot, "account"), &account) &&
	       holder_account_address(out, &account);
}

/* `failure` is NULL unless the request for all results failed. */
static void check_ballot(struct verification *v, const json_t *ballot,
			 const json_t *result, const struct err_text *failure)
{
	struct err_text why = {"the token returned no amount"};
	enum verdict verdict = UNCHECKED;
	struct evm_address address;
	struct u256 votes;
	json_t *text;

	if (!address_of(&address, ballot)) {
		verdict = DIFFERS;
		text = json_format("the account %.64s has no address",
				   json_get_text(ballot, "account"));
	} else if (failure || chain_result_error(result, &why) ||
		   !token_amount(&votes, result)) {
		text = json_cstring(failure ? failure->text : why.text);
	} else if (v->lacks_state) {
		text = json_string(
			"the endpoint lacks the state of the reading's block");
	} else {
		verdict = compare_amount(
			v, &votes, json_get_number(ballot, "stake"), &text);
	}
	v->ballot_counts[verdict]++;
	if (verdict != MATCHES)
		json_push(v->problems,
			  json_pack("{sosssO}", "address",
				    json_address(&address), "result",
				    VERDICT_NAMES[verdict], "text", text));
	json_decref(text);
}

static json_t *requests_from(const struct verification *v, size_t first)
{
	json_t *requests = json_array();

	for (size_t i = first;
	     i < json_array_size(v->ballots) && i < first + CALLS_AT_ONCE;
	     i++) {
		struct evm_address address;

		(void)address_of(&address, json_array_get(v->ballots, i));
		json_push(requests, token_request_votes(v->token, &address,
							v->timepoint));
	}
	return requests;
}

static void check_ballots(struct verification *v)
{
	const uint64_t *count = v->ballot_counts;
	struct err_text text = {""};
	json_t *results = NULL;
	const json_t *ballot;
	enum err e = ERR_OK;
	size_t i;

	json_array_foreach (v->ballots, i, ballot) {
		if (!e && i % CALLS_AT_ONCE == 0) {
			json_decref(results);
			results = NULL;
			e = chain_client_each(v->client, &results,
					      requests_from(v, i), &text);
		}
		check_ballot(v, ballot,
			     json_array_get(results, i % CALLS_AT_ONCE),
			     e ? &text : NULL);
	}
	json_decref(results);
	add_check(v, "ballots",
		  count[DIFFERS]     ? DIFFERS
		  : count[UNCHECKED] ? UNCHECKED
				     : MATCHES,
		  json_format("%" PRIu64 " matching, %" PRIu64
			      " different, %" PRIu64 " unchecked",
			      count[MATCHES], count[DIFFERS],
			      count[UNCHECKED]));
}

/* ---- The command ---- */

static void show_results(const json_t *rows, const char *subject)
{
	const json_t *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		const char *result = json_get_text(row, "result");

		printf("%s %-8s ",
		       strcmp(result, VERDICT_NAMES[UNCHECKED]) == 0
			       ? "?"
			       : show_mark(strcmp(result,
						  VERDICT_NAMES[MATCHES]) == 0),
		       json_get_text(row, subject));
		put_folded(json_get_text(row, "text"));
		putchar('\n');
	}
}

static void show_verification(struct cli *cli, const json_t *o)
{
	const char *result = json_get_text(o, "result");

	(void)cli;
	show_results(json_object_get(o, "checks"), "name");
	show_results(json_object_get(o, "problems"), "address");
	if (json_get_flag(o, "base_certified"))
		puts("The ballots match the token. The base of the quorum is "
		     "only certified.");
	else if (strcmp(result, VERDICT_NAMES[MATCHES]) == 0)
		puts("The voting power matches the token.");
	else if (strcmp(result, VERDICT_NAMES[DIFFERS]) == 0)
		puts("The vote DIFFERS from the token at this endpoint. "
		     "Confirm "
		     "that with a second endpoint.");
	else
		puts("The voting power is not proven.");
}

static int compare(struct verification *v)
{
	struct proof_gap gap = {0};
	json_t *o = json_object();

	check_block(v);
	check_base(v);
	check_ballots(v);
	check_tally(v);

	const enum verdict verdict = v->counts[DIFFERS]	    ? DIFFERS
				     : v->counts[UNCHECKED] ? UNCHECKED
							    : MATCHES;

	json_put(o, "proposal", json_count(v->proposal));
	json_put(o, "result", json_string(VERDICT_NAMES[verdict]));
	json_put(o, "timepoint", json_u64(v->timepoint));
	json_put(o, "ballots", json_count(json_array_size(v->ballots)));
	json_object_set(o, "checks", v->checks);
	json_object_set(o, "problems", v->problems);
	if (verdict == DIFFERS) {
		json_put(o, "proven", json_false());

		const int failed = cli_emit(v->cli, o, show_verification);

		return failed ? failed : CLI_EXIT_CHECK_FAILED;
	}

	const bool lacks_only_base =
		v->has_uncertain_base && v->counts[UNCHECKED] == 1;

	if (lacks_only_base)
		gap_certified(
			&gap,
			"try an archive endpoint; --trust-validators accepts "
			"the certified base",
			"the token does not confirm the base of the quorum");
	else if (verdict == UNCHECKED)
		gap.why =
			(struct err_text){"some checks could not be made",
					  "try again, or use another endpoint"};
	json_put_flag(o, "base_certified",
		      lacks_only_base ||
			      (v->has_stated_base && verdict == MATCHES));
	return verdict_emit(v->cli, o, show_verification, &gap);
}

/* An unusable endpoint is no verdict on the vote. */
static int open_chain(struct verification *v)
{
	struct err_text text = {""};
	const enum err e =
		token_open_chain(&v->client, v->cli, v->token, &text);
	const int code = e ? cli_fail_code(v->cli, e, text.text) : CLI_EXIT_OK;

	return code == CLI_EXIT_CHECK_FAILED ? CLI_EXIT_REFUSED : code;
}

static int verify(struct cli *cli)
{
	struct verification v = {.cli = cli};
	struct err_text text = {""};
	struct hash genesis;

	if (cli_word_ordinal(cli, 0, "proposals", &v.proposal, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);

	int code = attestation_network(cli, &v.token, &genesis);

	v.checks = json_array();
	v.problems = json_array();
	if (!code)
		code = open_chain(&v);
	if (!code)
		code = read_ledger(&v);
	if (!code)
		code = compare(&v);
	chain_client_close(&v.client);
	json_decref(v.tally);
	json_decref(v.status);
	json_decref(v.ballots);
	json_decref(v.checks);
	json_decref(v.problems);
	return code;
}

static int cmd_POWER_VERIFY(struct cli *cli)
{
	return record_source_run(cli, verify);
}

static const struct cli_option VERIFY_OPTIONS[] = {
	OPTION_ENDPOINT, OPTION_RECORD, OPTION_TRUST_VALIDATORS, OPTIONS_END};

static const struct cli_field VERIFY_OUTPUT[] = {
	OUT("proposal", ID),   OUT("timepoint", ID),
	OUT("ballots", COUNT), OUT("problems.address", ADDRESS),
	OUT("error.code", ID), OUT_END,
};

const struct cli_command COMMAND_POWER_VERIFY = {
	.words = "power verify",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Compare a proposal's voting power with the token",
	.details =
		"Compares the power of every ballot, the base of the quorum "
		"and the reading's block with the token. The endpoint needs "
		"old state only for balances. It does not check that a wallet "
		"linked the key that voted. Exits with 6 if anything "
		"differs, or is not proven because a call failed.",
	.options = VERIFY_OPTIONS,
	.output = VERIFY_OUTPUT,
	.run = cmd_POWER_VERIFY,
};
