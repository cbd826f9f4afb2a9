/* Transactions: final ones shown, signed ones taken apart and handed in. */
#include "cli/proof/tx.h"

#include "base/arena.h"
#include "cli/core/amounts.h"
#include "cli/core/call_text.h"
#include "cli/core/input.h"
#include "cli/core/names.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/dry_check.h"
#include "cli/signing/mark_text.h"
#include "cli/signing/request_journal.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sealing.h"
#include "cli/signing/sign.h"
#include "cli/signing/submission.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static uint64_t number_of(const char *digits)
{
	uint64_t v = 0;

	return parse_u64(digits, &v) ? v : 0;
}

/* What a person is told of a transaction, in this order. */
static const struct {
	const char *member, *label;
	enum {
		LINE_TEXT,
		LINE_ACCOUNT,
		LINE_TIME,
		LINE_COUNT,
		LINE_TOKENS
	} kind;
} LINES[] = {
	{"tx", "tx", LINE_TEXT},
	{"account", "signed by", LINE_ACCOUNT},
	{"nonce", "nonce", LINE_COUNT},
	{"valid_until_ms", "valid until", LINE_TIME},
	{"height", "height", LINE_COUNT},
	{"proposal", "proposal", LINE_COUNT},
	{"act", "act", LINE_COUNT},
	{"delegation", "delegation", LINE_TEXT},
	{"chain", "chain", LINE_TEXT},
	{"of", "about", LINE_TEXT},
	{"number", "number", LINE_TEXT},
	{"gateway", "gateway", LINE_TEXT},
	{"address", "address", LINE_TEXT},
	{"chain_tx", "chain tx", LINE_TEXT},
	{"target", "target", LINE_ACCOUNT},
	{"principal", "principal", LINE_ACCOUNT},
	{"to", "to", LINE_ACCOUNT},
	{"office", "office", LINE_TEXT},
	{"step", "step", LINE_TEXT},
	{"statement", "statement", LINE_TEXT},
	{"member", "member", LINE_ACCOUNT},
	{"new_key", "new key", LINE_TEXT},
	{"new_name", "new name", LINE_TEXT},
	{"threshold", "threshold", LINE_COUNT},
	{"amount", "tokens", LINE_TOKENS},
	{"expires_ms", "expires", LINE_TIME},
	{"starts_ms", "opens", LINE_TIME},
	{"ends_ms", "closes", LINE_TIME},
	{"privacy", "privacy", LINE_TEXT},
	{"ground", "reason", LINE_TEXT},
	{"reason", "reason", LINE_TEXT},
	{"description", "description", LINE_TEXT},
};

static void show_line(struct cli *cli, size_t i, const json_t *value)
{
	const char *text = json_string_value(value);
	char number[24];

	if (!text) {
		snprintf(number, sizeof(number), "%lld",
			 (long long)json_integer_value(value));
		text = number;
	}
	printf("%-12s ", LINES[i].label);
	switch (LINES[i].kind) {
	case LINE_TEXT:
		put_indented(text, 13);
		break;
	case LINE_ACCOUNT:
		if (strncmp(text, "0x", 2) == 0)
			puts(text);
		else
			printf("%s (%s)\n", show_account(cli, text), text);
		break;
	case LINE_TIME:
		puts(show_time(number_of(text)));
		break;
	case LINE_COUNT:
		puts(show_thousands(text));
		break;
	case LINE_TOKENS:
		puts(show_decimal(text, amounts_places(UNIT_TOKENS)));
		break;
	}
}

void tx_show_ballots(const json_t *o)
{
	const json_t *list = json_object_get(o, "ballots"), *row;
	size_t i;

	json_array_foreach (list, i, row) {
		printf("%-12s %s on #%" PRIu64 "%s", "ballot",
		       json_get_text(row, "choice"),
		       json_get_number(row, "proposal"),
		       json_get_text(row, "reason")[0] ? ", reason: " : "");
		put_folded(json_get_text(row, "reason"));
		putchar('\n');
		marks_print(stdout, json_object_get(row, "marks"));
		if (json_get_text(row, "ciphertext")[0])
			printf("%-12s %s\n%-12s alone, this shows that the "
			       "ballot was "
			       "cast for account index %" PRIu64
			       ", but not its choice, "
			       "nor that no later ballot replaced it\n",
			       "ciphertext", json_get_text(row, "ciphertext"),
			       "", json_get_number(row, "voter_index"));
		if (json_get_text(row, "id")[0])
			printf("%-12s %s\n", "proposal id",
			       json_get_text(row, "id"));
	}
	if (json_get_text(o, "ids_hash")[0])
		printf("%-12s %s\n", "hash of ids",
		       json_get_text(o, "ids_hash"));
}

static void show_words(const char *label, const json_t *list)
{
	const json_t *word;
	size_t i;

	if (json_array_size(list) == 0)
		return;
	printf("%-12s", label);
	json_array_foreach (list, i, word) {
		if (json_is_string(word))
			printf(" %s", json_string_value(word));
		else
			printf(" %lld", (long long)json_integer_value(word));
	}
	putchar('\n');
}

static void list_actions(const char *label, const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		printf("%-12s %s\n", label, json_get_text(row, "words"));
		call_text_print_json(stdout, row);
		show_words("", json_object_get(row, "members"));
	}
}

void tx_show_kind(const json_t *o)
{
	if (json_get_text(o, "kind")[0])
		printf("%-12s %s%s%s%s%s%s\n", "kind", json_get_text(o, "kind"),
		       json_get_text(o, "type")[0] ? ", " : "",
		       json_get_text(o, "type"),
		       json_get_text(o, "title")[0] ? ": \"" : "",
		       json_get_text(o, "title"),
		       json_get_text(o, "title")[0] ? "\"" : "");
}

/* The label of the peer that supplied a pruned transaction. */
static const char *reporter_of(struct cli *cli, const json_t *o)
{
	struct admin_error error;
	json_t *peers;

	if (!cli->remote && !cli_ask(cli, "peer.list", NULL, &peers, &error)) {
		names_learn(peers);
		json_decref(peers);
	}
	return show_node(o, "told_by");
}

static void show_tx(struct cli *cli, const json_t *o)
{
	const json_t *outcome = json_object_get(o, "result");
	const json_t *valid = json_object_get(o, "signature_valid");

	tx_show_kind(o);
	for (size_t i = 0; i < sizeof(LINES) / sizeof(LINES[0]); i++) {
		const json_t *value = json_object_get(o, LINES[i].member);

		if (json_is_integer(value) ||
		    (json_is_string(value) && json_string_length(value) > 0))
			show_line(cli, i, value);
	}
	if (json_get_flag(o, "recovery"))
		puts("recovery     the address can replace the account's key");
	tx_show_ballots(o);
	list_actions("action", json_object_get(o, "actions"));
	list_actions("revert", json_object_get(o, "revert"));
	show_words("guardians", json_object_get(o, "guardians"));
	show_words("invitations", json_object_get(o, "keys"));
	show_words("types", json_object_get(o, "types"));
	show_words("serials", json_object_get(o, "serials"));
	if (json_is_object(outcome))
		printf("%-12s %s\n", "outcome", json_get_text(outcome, "name"));
	if (json_object_get(o, "told_by"))
		printf("%-12s peer %s; the proposal number is not verified\n",
		       "reported by", reporter_of(cli, o));
	if (json_is_boolean(valid))
		printf("%-12s %s\n", "signature",
		       json_is_true(valid) ? "valid ✓" : "INVALID ✗");
	else if (valid)
		printf("%-12s not verified; specify the network with "
		       "--genesis-hash\n",
		       "signature");
}

/* Once the user has seen a transaction's result, the command that signed it is
 * a new request. `value` is stolen. */
static int emit_result(struct cli *cli, json_t *value)
{
	json_auto_t *kept = json_incref(value);
	const int failed = cli_emit(cli, value, show_tx);

	if (!failed && json_is_object(json_object_get(kept, "result")))
		request_journal_forget(cli, json_get_text(kept, "tx"));
	return failed;
}

/* What the node has of it, with its content taken apart here. */
static int cmd_TX_SHOW(struct cli *cli)
{
	struct admin_error error;
	struct arena arena;
	struct bytes raw = {NULL, 0};
	struct hash genesis = {{0}};
	json_t *o, *status;
	struct tx tx;
	int failed;
	json_t *params = id_params(cli, ID_TX, cli->words[0], &failed);

	if (failed)
		return failed;
	if (cli_ask(cli, "tx.get", params, &o, &error)) {
		submission_explain_missing(&error);
		return cli_fail(cli, &error);
	}
	arena_init(&arena, INPUT_ARENA_MAX);
	if (!cli_ask(cli, "node.status", NULL, &status, &error)) {
		json_get_hash(json_object_get(status, "genesis_hash"),
			      &genesis);
		json_decref(status);
	}
	if (json_is_string(json_object_get(o, "raw")) &&
	    !input_from_text((char *)(uintptr_t)json_get_text(o, "raw"),
			     strlen(json_get_text(o, "raw")), "raw", &raw,
			     NULL) &&
	    !codec_tx_decode(&tx, &arena, &genesis, raw, NULL)) {
		json_t *content = tx_value(&tx);

		json_object_del(content, "tx");
		json_object_update_missing(o, content);
		json_decref(content);
	}
	arena_fini(&arena);
	free((void *)(uintptr_t)raw.data);
	return emit_result(cli, o);
}

const struct cli_command COMMAND_TX_SHOW = {
	.words = "tx show",
	.group = CLI_GROUP_PROOF,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "TX",
	.doc = "Show a finalised transaction and its outcome",
	.details = "TX may be abbreviated to its first digits, or to the form "
		   "shown in tables (447e31…0180).",
	.output = TX_OUTPUT,
	.run = cmd_TX_SHOW,
};

/* Say what it does, and free it. */
static int decode(struct cli *cli, struct bytes raw)
{
	struct err_text text = {""}, none = {""};
	struct hash genesis = {{0}};
	struct arena arena;
	struct tx tx;
	bool known;
	json_t *o;
	enum err e;

	known = cli_known_network(cli, &genesis, &none) == ERR_OK;
	arena_init(&arena, INPUT_ARENA_MAX);
	e = codec_tx_decode(&tx, &arena, &genesis, raw, &text);
	if (!e) {
		o = tx_value(&tx);
		/* Without the network its id and signature mean nothing. */
		if (!known)
			json_put(o, "tx", json_null());
		json_put(o, "signature_valid",
			 known ? json_boolean(tx_is_signed(&tx, &genesis))
			       : json_null());
	}
	arena_fini(&arena);
	free((void *)(uintptr_t)raw.data);
	if (e)
		return cli_fail_code(cli, e, text.text);
	return cli_emit(cli, o, show_tx);
}

static int cmd_TX_DECODE(struct cli *cli)
{
	struct err_text text = {""};
	struct bytes raw;
	enum err e = input_take(cli->words[0], "raw", &raw, &text);

	return e ? cli_fail_code(cli, e, text.text) : decode(cli, raw);
}

#define OPTION_GENESIS_HASH                                                    \
	{                                                                      \
		"genesis-hash", "HASH", false,                                 \
			"Genesis hash of the network, needed to verify the "   \
			"signature "                                           \
			"(default: the hash of --genesis, or of the genesis "  \
			"in the data "                                         \
			"directory)"                                           \
	}

static const struct cli_option DECODE_OPTIONS[] = {
	OPTION_GENESIS, OPTION_GENESIS_HASH, OPTIONS_END};

static const struct cli_option SUBMIT_OPTIONS[] = {
	OPTION_GENESIS,
	OPTION_GENESIS_HASH,
	{"public", NULL, false,
	 "Send unencrypted ballots without a proof that their votes are "
	 "public, for example to a node that has no proofs yet"},
	OPTIONS_END};

const struct cli_command COMMAND_TX_DECODE = {
	.words = "tx decode",
	.group = CLI_GROUP_PROOF,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "HEX|FILE|-",
	.doc = "Show the contents of a signed transaction",
	.details = "The signature is verified if the genesis hash of the "
		   "network is known. Works offline.",
	.options = DECODE_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_TX_DECODE,
};

/* Without a node, the transaction is only decoded. */
static int rehearse(struct cli *cli, struct bytes raw)
{
	struct err_text text = {""};
	struct admin_error error;
	struct arena arena;
	struct hash genesis;
	uint64_t now_ms;
	json_t *status;
	struct tx tx;
	int failed;
	enum err e = cli_ask(cli, "network.get", NULL, &status, &error);

	json_decref(status);
	if (e == ERR_UNREACHABLE) {
		cli_note(cli, "no node is reachable; only decoding");
		return CLI_EXIT_OK;
	}
	failed = cli_network(cli, &genesis, &now_ms);
	if (failed)
		return failed;
	arena_init(&arena, INPUT_ARENA_MAX);
	e = codec_tx_decode(&tx, &arena, &genesis, raw, &text);
	if (!e && !tx_is_signed(&tx, &genesis))
		e = ERR_BAD_SIGNATURE;
	arena_fini(&arena);
	failed = e ? cli_fail_code(cli, e, text.text)
		   : sealing_check_signed(cli, &genesis, raw);
	return failed ? failed : dry_check(cli, raw, 0);
}

static int cmd_TX_SUBMIT(struct cli *cli)
{
	struct submission sent;
	struct err_text text = {""};
	struct bytes raw = {NULL, 0};
	struct hash genesis;
	json_t *result = NULL;
	uint64_t now_ms;
	int failed = CLI_EXIT_OK;
	enum err e = input_take(cli->words[0], "raw", &raw, &text);

	if (e)
		return cli_fail_code(cli, e, text.text);
	if (cli->dry_run) {
		failed = rehearse(cli, raw);
		if (!failed)
			return decode(cli, raw);
		free((void *)(uintptr_t)raw.data);
		return failed;
	}
	if (!cli->remote || cli_known_network(cli, &genesis, &text))
		failed = cli_network(cli, &genesis, &now_ms);
	if (!failed)
		failed = sealing_check_signed(cli, &genesis, raw);
	if (!failed && submission_send(cli, &sent, &result, &genesis, raw))
		failed = submission_fail(cli, &sent);
	free((void *)(uintptr_t)raw.data);
	return failed ? failed : emit_result(cli, result);
}

const struct cli_command COMMAND_TX_SUBMIT = {
	.words = "tx submit",
	.group = CLI_GROUP_PROOF,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "HEX|FILE|-",
	.doc = "Submit a transaction that was signed elsewhere",
	.details = "With --dry-run, the transaction is decoded, and checked if "
		   "a node is reachable. An unencrypted ballot is sent only if "
		   "its vote is public; with --node, that needs a proof.",
	.options = SUBMIT_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_TX_SUBMIT,
};
