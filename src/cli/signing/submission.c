#include "cli/signing/submission.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/interrupt.h"
#include "cli/core/render.h"
#include "cli/core/retry.h"
#include "cli/remote/remote.h"
#include "cli/signing/nonce.h"
#include "cli/signing/request_journal.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define WAIT_MAX_MS 600000u
/* A longer transaction is printed only in JSON. */
#define SHOWN_BYTES_MAX 512u
#define REPORT_BYTES	4096u

/* --- The report of an unknown outcome --- */

static bool prints_json(const struct cli *cli)
{
	return cli->format == FORMAT_JSON || cli->format == FORMAT_NDJSON;
}

static void describe_repeat(char out[REPORT_BYTES / 2], const struct cli *cli,
			    const struct submission *s)
{
	const size_t size = REPORT_BYTES / 2;
	char hex[2 * SHOWN_BYTES_MAX + 1];

	if (cli->command == CLI_TX_SUBMIT) {
		snprintf(out, size,
			 "it is safe to submit the same bytes again");
	} else if (request_journal_is_open()) {
		snprintf(out, size,
			 "repeat the command on this machine; it resends this "
			 "transaction, and reports its result");
	} else if (cli_takes(cli, "nonce") && cli_option(cli, "nonce")) {
		snprintf(out, size,
			 "an earlier run with this nonce may be executed "
			 "instead, under its own id; repeat the command with "
			 "--nonce %" PRIu64
			 " to learn which transaction used the nonce",
			 s->nonce);
	} else if (cli_takes(cli, "nonce")) {
		snprintf(out, size,
			 "if you repeat the command, add --nonce %" PRIu64
			 " so that it cannot be executed twice",
			 s->nonce);
	} else if (s->raw.size <= SHOWN_BYTES_MAX) {
		hex_encode(hex, s->raw.data, s->raw.size);
		snprintf(out, size,
			 "it is safe to send it again with `bcai-gov tx submit "
			 "%s`",
			 hex);
	} else {
		snprintf(out, size, "check it before you repeat the command");
	}
}

static char *unknown_as_json(const struct cli *cli, const struct submission *s,
			     const char *hint)
{
	const struct admin_error *e = &s->error;
	json_t *o = json_object(), *line = json_object();
	char *text;

	json_put(o, "code", json_integer(e->number));
	json_put(o, "name", json_cstring(e->name));
	json_put(o, "message", json_text(e->message, strlen(e->message)));
	json_put(o, "hint", json_cstring(hint));
	if (e->retry_after_ms)
		json_put(o, "retry_after_ms", json_integer(e->retry_after_ms));
	json_put(o, "outcome", json_cstring("unknown"));
	json_put(o, "tx", json_hash(&s->id));
	if (s->valid_until_ms) {
		json_put(o, "nonce", json_u64(s->nonce));
		json_put(o, "valid_until_ms", json_u64(s->valid_until_ms));
	}
	json_put(o, "raw", json_hex(s->raw.data, s->raw.size));
	json_put(line, "error", o);
	text = json_dumps(line, cli->format == FORMAT_JSON ? JSON_INDENT(2)
							   : JSON_COMPACT);
	json_decref(line);
	return text;
}

/* Formatted in advance, because a signal handler can only write. */
struct report {
	char note[REPORT_BYTES];
	char *json; /* owned; NULL unless the output is JSON */
};

static void report_unknown(struct report *out, const struct cli *cli,
			   const struct submission *s)
{
	char id[HASH_HEX_BYTES], repeat[REPORT_BYTES / 2];

	hash_hex(id, &s->id);
	describe_repeat(repeat, cli, s);
	snprintf(out->note, sizeof(out->note),
		 "bcai-gov: the outcome is unknown: the transaction may have "
		 "been finalised, or may still be until %s\n"
		 "  %s %s\n  hint: %s",
		 s->valid_until_ms ? show_time(s->valid_until_ms)
				   : "it expires",
		 request_journal_is_open() ? "transaction:"
					   : "check: bcai-gov tx show",
		 id, repeat);
	out->json = prints_json(cli) ? unknown_as_json(cli, s, repeat) : NULL;
}

static void write_line(int fd, const char *text)
{
	const char *const parts[] = {text, "\n"};

	for (size_t i = 0; text && text[0] && i < 2; i++) {
		if (write(fd, parts[i], strlen(parts[i])) < 0)
			return;
	}
}

static void report_write(const struct report *report)
{
	write_line(STDERR_FILENO, report->note);
	write_line(STDOUT_FILENO, report->json);
}

/* --- Signals --- */

static struct report last_success;
static const struct report *_Atomic on_interrupt = &last_success;

static void report_interruption(void)
{
	report_write(on_interrupt);
}

void submission_remind(void)
{
	report_write(&last_success);
}

void submission_forget_success(void)
{
	last_success.note[0] = '\0';
}

void submission_add_effect(const char *effect)
{
	const size_t used = strlen(last_success.note);

	snprintf(last_success.note + used, sizeof(last_success.note) - used,
		 "; %s", effect);
}

/* --- Sending --- */

/* The node validates the bytes, because it may know more kinds than this
 * release. */
static void identify(struct submission *s, const struct hash *genesis)
{
	struct signature signature;
	struct arena arena;
	struct bytes body;
	struct tx tx;

	if (tx_split(&body, &signature, s->raw, NULL) == ERR_OK)
		tx_compute_id(&s->id, genesis, body);
	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	if (codec_tx_decode(&tx, &arena, genesis, s->raw, NULL) == ERR_OK) {
		s->nonce = tx.nonce;
		s->valid_until_ms = tx.valid_until_ms;
	}
	arena_fini(&arena);
}

static enum err take_result(struct submission *s, json_t **result)
{
	const int code = (int)json_integer_value(
		json_object_get(json_object_get(*result, "result"), "code"));

	if (code == 0)
		return ERR_OK;
	s->has_failed_in_block = true;
	admin_error_set(&s->error, error_from_number(code), NULL);
	s->error.number = code;
	json_decref(*result);
	*result = NULL;
	return s->error.code;
}

static enum err call_once(struct cli *cli, struct submission *s,
			  json_t **result)
{
	json_t *params = json_object();
	enum err e;

	json_put(params, "tx", json_hex(s->raw.data, s->raw.size));
	json_put(params, "wait",
		 json_string(cli->finalized ? "finalized" : "accepted"));
	json_put(params, "timeout_ms",
		 json_count(cli->timeout_ms < WAIT_MAX_MS ? cli->timeout_ms
							  : WAIT_MAX_MS));
	e = cli_ask(cli, "tx.submit", params, result, &s->error);
	s->is_unknown = error_leaves_outcome_unknown(e);
	return e ? e : take_result(s, result);
}

/* A busy node has not kept the transaction, so the same bytes are sent again.
 * Each attempt has the full timeout, because a short wait would turn a certain
 * refusal into an unknown outcome. With --node, remote/retry.c does this. */
static enum err call_node(struct cli *cli, struct submission *s,
			  json_t **result)
{
	const uint64_t until_ms = clock_mono_ms() + cli->timeout_ms;
	enum err e = call_once(cli, s, result);

	s->was_repeated =
		cli->remote ? remote_was_repeated(cli->remote) : e == ERR_BUSY;
	if (e != ERR_BUSY || cli->remote)
		return e;
	if (clock_mono_ms() + s->error.retry_after_ms <= until_ms)
		cli_note(cli, "%s; retrying", s->error.message);
	while (e && retry_pause_as_requested(RETRY_BUSY, &s->error, until_ms))
		e = call_once(cli, s, result);
	return e;
}

static void succeed(const struct cli *cli, const struct submission *s,
		    json_t *result)
{
	/* The output has the same fields with either value of --wait. */
	static const char *const LATER[] = {"height", "index", "result"};
	char id[HASH_HEX_BYTES];

	for (size_t i = 0; i < sizeof(LATER) / sizeof(LATER[0]); i++) {
		if (!json_object_get(result, LATER[i]))
			json_put(result, LATER[i], json_null());
	}
	hash_hex(id, &s->id);
	snprintf(last_success.note, sizeof(last_success.note),
		 "bcai-gov: the command did not complete, but its transaction "
		 "%s was %s",
		 id, cli->finalized ? "finalised" : "accepted");
	if (!cli->finalized && s->valid_until_ms)
		cli_note(
			cli,
			"the transaction expires at %s; if it is not finalised "
			"by then, sign it again with the same nonce, %" PRIu64,
			show_time(s->valid_until_ms), s->nonce);
}

enum err submission_send(struct cli *cli, struct submission *out,
			 json_t **result, const struct hash *genesis,
			 struct bytes raw)
{
	static struct report interrupted;
	enum err e;

	*out = (struct submission){.raw = raw, .genesis = *genesis};
	identify(out, genesis);
	admin_error_set(&out->error, ERR_TIMEOUT, "a signal ended the wait");
	report_unknown(&interrupted, cli, out);
	fflush(stdout);
	on_interrupt = &interrupted;
	interrupt_catch(report_interruption);
	e = call_node(cli, out, result);
	if (!e)
		succeed(cli, out, *result);
	on_interrupt = &last_success;
	free(interrupted.json);
	return e;
}

enum err submission_find(struct cli *cli, struct submission *s, json_t **result)
{
	struct admin_error error;
	enum err e;

	nonce_await_stored(cli, clock_mono_ms() + cli->timeout_ms);
	e = cli_ask(cli, "tx.get", json_pack("{so}", "tx", json_hash(&s->id)),
		    result, &error);
	if (e && e != ERR_NOT_FOUND) {
		s->error = error;
		s->is_unknown = true;
	}
	if (e)
		return s->error.code;
	json_object_del(*result, "raw");
	if (json_is_null(json_object_get(*result, "proposal")))
		json_object_del(*result, "proposal");
	e = take_result(s, result);
	if (!e)
		succeed(cli, s, *result);
	return e;
}

/* --- Failures --- */

static int fail_unknown(const struct cli *cli, const struct submission *s)
{
	const enum cli_exit code = cli_exit_of(s->error.code);
	struct report report;

	if (!prints_json(cli))
		cli_note(cli, "%s", s->error.message);
	/* The hints of other errors invite a plain retry, or repeat the report.
	 */
	if (s->error.code == ERR_CHECK_FAILED)
		cli_note(cli, "%s", s->error.hint);
	report_unknown(&report, cli, s);
	report_write(&report);
	free(report.json);
	return (int)(code == CLI_EXIT_REFUSED ? CLI_EXIT_UNREACHABLE : code);
}

static void explain_pending(struct admin_error *error)
{
	const char *context = admin_error_context(error);

	memmove(error->message, context, strlen(context) + 1);
	snprintf(error->hint, sizeof(error->hint),
		 "the pending transaction may be an earlier run of this "
		 "command; wait until `bcai-gov tx show` finds it, and "
		 "check its contents");
}

/* A refusal without a cause can also be due to a pending transaction, for
 * example if another node has forwarded it. */
static void explain_limit(const struct cli *cli, struct submission *s)
{
	struct admin_error *error = &s->error;

	if (error->cause == REFUSAL_NONCE_PENDING)
		explain_pending(error);
	else if (cli_takes(cli, "nonce"))
		snprintf(error->hint, sizeof(error->hint),
			 "try again %s%s with the same nonce (--nonce %" PRIu64
			 "), because an earlier run of this command may be "
			 "pending",
			 error->retry_after_ms ? "in " : "later",
			 error->retry_after_ms
				 ? show_duration(error->retry_after_ms)
				 : "",
			 s->nonce);
	else
		return;
	/* People would be shown the delay instead of the hint. */
	if (!prints_json(cli))
		error->retry_after_ms = 0;
}

static void explain_busy(const struct cli *cli, struct admin_error *error)
{
	snprintf(error->hint, sizeof(error->hint),
		 "the transaction was not accepted; repeat the command with a "
		 "longer --timeout, or use another node");
	/* People would be shown the delay instead of the hint. */
	if (!prints_json(cli))
		error->retry_after_ms = 0;
}

void submission_explain_missing(struct admin_error *error)
{
	if (error->code != ERR_NOT_FOUND)
		return;
	/* A longer message states the limits of the search. */
	if (strcmp(error->message, error_info(ERR_NOT_FOUND)->sentence) == 0)
		snprintf(error->message, sizeof(error->message),
			 "not found: according to this node, the transaction "
			 "is in no finalised block");
	snprintf(error->hint, sizeof(error->hint),
		 "%s; the transaction may be pending and still take effect, or "
		 "another run of its command may have been finalised under "
		 "another id; follow the hint that the command printed",
		 error->searched_from ? "query an archive node for older blocks"
				      : "check the id");
}

int submission_fail(struct cli *cli, struct submission *s)
{
	struct admin_error *error = &s->error;

	if (s->is_unknown)
		return fail_unknown(cli, s);
	if (error->code == ERR_REPLAY)
		return nonce_fail_used(cli, &s->genesis, s->raw, error);
	if (error->code == ERR_RATE_LIMITED)
		explain_limit(cli, s);
	if (error->code == ERR_BUSY)
		explain_busy(cli, error);
	/* The node checks the expiry before the nonce. */
	if (error->code == ERR_EXPIRED &&
	    (cli->command == CLI_TX_SUBMIT || cli_takes(cli, "nonce")))
		snprintf(error->hint, sizeof(error->hint),
			 "sign it again with the same nonce (--nonce %" PRIu64
			 "), because an earlier submission may have been "
			 "finalised; if it was just signed, check the clock of "
			 "the machine that signed it",
			 s->nonce);
	return cli_refused(cli, error);
}
