#include "cli/core/cli.h"

#include "base/arena.h"
#include "base/text.h"
#include "cli/core/advice.h"
#include "cli/core/columns.h"
#include "cli/core/csv.h"
#include "cli/core/names.h"
#include "cli/core/protected_files.h"
#include "cli/core/render.h"
#include "governance/prose.h"
#include "storage/store.h"

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* --- Machine formats --- */

/* Measured figures: 32.151, not 32.151000000000003. */
#define FLAGS (JSON_ENCODE_ANY | JSON_REAL_PRECISION(9))

static void print_json(const json_t *value, size_t flags)
{
	json_dumpf(value, stdout, flags | FLAGS);
	putchar('\n');
}

static void print_lines(const json_t *value)
{
	const json_t *item;
	size_t i;

	if (!json_is_array(value)) {
		print_json(value, JSON_COMPACT);
		return;
	}
	json_array_foreach (value, i, item) {
		print_json(item, JSON_COMPACT);
	}
}

/* Tabs, newlines and backslashes are escaped, so a field stays a field. */
static void print_field(const json_t *value)
{
	char *text;

	if (json_is_null(value) || !value)
		return;
	if (!json_is_string(value)) {
		text = json_dumps(value, JSON_COMPACT | FLAGS);
		fputs(text ? text : "", stdout);
		free(text);
		return;
	}
	for (const char *at = json_string_value(value); *at; at++) {
		if (*at == '\t')
			fputs("\\t", stdout);
		else if (*at == '\n')
			fputs("\\n", stdout);
		else if (*at == '\\')
			fputs("\\\\", stdout);
		else
			putchar(*at);
	}
}

static void print_row(const json_t *row, const json_t *columns)
{
	const char *name;
	json_t *unused;
	const char *gap = "";

	json_object_foreach ((json_t *)(uintptr_t)columns, name, unused) {
		(void)unused;
		fputs(gap, stdout);
		print_field(json_object_get(row, name));
		gap = "\t";
	}
	putchar('\n');
}

/* Scripts count columns, so members' names stand behind all others. */
static void move_names_last(json_t *columns)
{
	json_t *before = json_copy(columns), *value;
	char beside[NAMES_MEMBER_BYTES];
	const char *member;

	json_object_foreach (before, member, value) {
		names_beside(beside, member, value);
		if (json_object_del(columns, beside) == 0)
			json_put(columns, beside, json_null());
	}
	json_decref(before);
	/* This column of `vote list` is newer than the names. */
	if (json_object_del(columns, "delegated") == 0)
		json_put(columns, "delegated", json_null());
}

/* A header with the members of all rows, and the rows. */
static int print_rows(const struct cli *cli, const json_t *list)
{
	json_t *columns = json_object(), *row, *unused;
	const char *name, *gap = "";
	size_t i;

	json_array_foreach (list, i, row)
		json_object_update_missing(columns, row);
	move_names_last(columns);
	csv_move_elections_last(columns);
	if (columns_arrange(cli, columns)) {
		json_decref(columns);
		return CLI_EXIT_USAGE;
	}
	json_object_foreach (columns, name, unused) {
		(void)unused;
		printf("%s%s", gap, name);
		gap = "\t";
	}
	putchar('\n');
	json_array_foreach (list, i, row)
		print_row(row, columns);
	json_decref(columns);
	return CLI_EXIT_OK;
}

/* A list: a header and a row each. An object: a line a member. */
static int print_tsv(const struct cli *cli, const json_t *value)
{
	const json_t *item;
	const char *name;
	json_t *member;
	size_t i;

	if (json_is_object(value)) {
		if (columns_refuse(cli))
			return CLI_EXIT_USAGE;
		json_object_foreach ((json_t *)(uintptr_t)value, name, member) {
			printf("%s\t", name);
			print_field(member);
			putchar('\n');
		}
		return CLI_EXIT_OK;
	}
	if (json_is_object(json_array_get(value, 0)) ||
	    cli_option(cli, "columns"))
		return print_rows(cli, value);
	json_array_foreach (value, i, item) {
		print_field(item);
		putchar('\n');
	}
	return CLI_EXIT_OK;
}

/* The network takes no control characters in texts, but a peer's version, a
 * contract's reason or a node that lies may bring them. */
static void disarm(json_t *value)
{
	const char *name, *text = json_string_value(value);
	json_t *item;
	size_t i;

	json_array_foreach (value, i, item)
		disarm(item);
	json_object_foreach (value, name, item)
		disarm(item);
	if (text && !prose_is_text(cli_bytes(text))) {
		char *copy = mem_copy(text, strlen(text) + 1);

		make_harmless(copy);
		json_string_set(value, copy);
		free(copy);
	}
}

int cli_emit(struct cli *cli, json_t *value,
	     void (*table)(struct cli *cli, const json_t *value))
{
	int failed = CLI_EXIT_OK;

	if (cli->format != FORMAT_JSON && cli->format != FORMAT_NDJSON) {
		disarm(value);
		names_learn(value);
	}
	cli->has_shown = true;
	switch (cli->format) {
	case FORMAT_TABLE:
		table(cli, value);
		break;
	case FORMAT_JSON:
		print_json(value, JSON_INDENT(2));
		break;
	case FORMAT_NDJSON:
		print_lines(value);
		break;
	case FORMAT_CSV:
		failed = csv_print(cli, value);
		break;
	case FORMAT_TSV:
		failed = print_tsv(cli, value);
		break;
	}
	json_decref(value);
	if (fflush(stdout) != 0) {
		cli_note(cli, "cannot write to standard output");
		return CLI_EXIT_REFUSED;
	}
	return failed;
}

enum err cli_save(const char *path, const void *data, size_t size,
		  struct err_text *text)
{
	enum err e = ERR_OK;
	struct stat st;
	int fd;

	if (stat(path, &st) != 0 || S_ISREG(st.st_mode)) {
		e = protected_check(path, text);
		return e ? e : file_replace(path, data, size, 0644, text);
	}
	fd = open(path, O_WRONLY | O_CLOEXEC | O_NOCTTY);
	if (fd < 0)
		return file_fail(text, errno, "open", path);
	if (!file_write_all(fd, data, size))
		e = file_fail(text, errno, "write", path);
	close(fd);
	return e;
}

static void show_whole(struct cli *cli, const json_t *value)
{
	(void)cli;
	json_dumpf(value, stdout, JSON_INDENT(2));
	putchar('\n');
}

int cli_emit_file(struct cli *cli, json_t *value,
		  void (*saved)(struct cli *cli, const json_t *value))
{
	const char *file = cli_option(cli, "file");
	struct err_text text = {""};
	char *dump;
	enum err e;

	if (!file || strcmp(file, "-") == 0 || strcmp(file, "/dev/stdout") == 0)
		return cli_emit(cli, value, show_whole);
	dump = json_dumps(value, JSON_INDENT(2));
	e = dump ? cli_save(file, dump, strlen(dump), &text) : ERR_NO_MEMORY;
	free(dump);
	if (!e)
		return cli_emit(cli, value, saved);
	json_decref(value);
	return cli_fail_code(cli, e, text.text);
}

/* --- Errors --- */

static const struct {
	enum err code;
	enum cli_exit exit;
} EXITS[] = {
	{ERR_UNREACHABLE, CLI_EXIT_UNREACHABLE},
	{ERR_RPC_SLOW_READER, CLI_EXIT_UNREACHABLE},
	{ERR_DATABASE_AWAY, CLI_EXIT_UNREACHABLE},
	{ERR_RPC_BUSY, CLI_EXIT_UNREACHABLE},
	{ERR_USAGE, CLI_EXIT_USAGE},
	{ERR_KEY_NAME, CLI_EXIT_USAGE},
	{ERR_KEY_KIND, CLI_EXIT_USAGE},
	{ERR_KEY_IN_TOKEN, CLI_EXIT_USAGE},
	{ERR_PEER_ADDRESS, CLI_EXIT_USAGE},
	{ERR_RPC_PARAMS, CLI_EXIT_USAGE},
	{ERR_RPC_FORBIDDEN, CLI_EXIT_FORBIDDEN},
	{ERR_PASS_REQUIRED, CLI_EXIT_FORBIDDEN},
	{ERR_PASS_INVALID, CLI_EXIT_FORBIDDEN},
	{ERR_PASS_EXPIRED, CLI_EXIT_FORBIDDEN},
	{ERR_NO_ACCESS, CLI_EXIT_FORBIDDEN},
	{ERR_KEY_PERMISSIONS, CLI_EXIT_FORBIDDEN},
	{ERR_KEY_PASSPHRASE, CLI_EXIT_FORBIDDEN},
	{ERR_TOKEN_PIN, CLI_EXIT_FORBIDDEN},
	{ERR_KEY_NO_PASSPHRASE, CLI_EXIT_FORBIDDEN},
	{ERR_WITHHELD, CLI_EXIT_FORBIDDEN},
	{ERR_NOT_FOUND, CLI_EXIT_NOT_FOUND},
	{ERR_PRUNED, CLI_EXIT_NOT_FOUND},
	{ERR_UNKNOWN_PROPOSAL, CLI_EXIT_NOT_FOUND},
	{ERR_UNKNOWN_ACCOUNT, CLI_EXIT_NOT_FOUND},
	{ERR_UNKNOWN_ACT, CLI_EXIT_NOT_FOUND},
	{ERR_UNKNOWN_BATCH, CLI_EXIT_NOT_FOUND},
	{ERR_PEER_UNKNOWN, CLI_EXIT_NOT_FOUND},
	{ERR_KEY_UNKNOWN, CLI_EXIT_NOT_FOUND},
	{ERR_CHECK_FAILED, CLI_EXIT_CHECK_FAILED},
	{ERR_NOT_PROVEN, CLI_EXIT_CHECK_FAILED},
	{ERR_NOT_READY, CLI_EXIT_CHECK_FAILED},
	{ERR_SIGNATURE_RULE, CLI_EXIT_CHECK_FAILED},
	{ERR_BAD_CERTIFICATE, CLI_EXIT_CHECK_FAILED},
	{ERR_INVALID_FINAL_TX, CLI_EXIT_CHECK_FAILED},
	{ERR_KEY_DAMAGED, CLI_EXIT_CHECK_FAILED},
	{ERR_DATA_DAMAGED, CLI_EXIT_CHECK_FAILED},
	{ERR_DATA_NEWER, CLI_EXIT_CHECK_FAILED},
	{ERR_DATA_OLDER, CLI_EXIT_CHECK_FAILED},
	{ERR_DATA_OTHER_NETWORK, CLI_EXIT_CHECK_FAILED},
	{ERR_AUDIT_DAMAGED, CLI_EXIT_CHECK_FAILED},
	{ERR_CONFIG, CLI_EXIT_CHECK_FAILED},
	{ERR_GENESIS, CLI_EXIT_CHECK_FAILED},
	{ERR_TIMEOUT, CLI_EXIT_TIMEOUT},
	{ERR_NO_SOURCE, CLI_EXIT_TIMEOUT},
};

enum cli_exit cli_exit_of(enum err code)
{
	for (size_t i = 0; i < sizeof(EXITS) / sizeof(EXITS[0]); i++) {
		if (EXITS[i].code == code)
			return EXITS[i].exit;
	}
	return CLI_EXIT_REFUSED;
}

/* Sentences about a transaction's bytes or a call's parameters. People wrote
 * words, options and files; what was wrong with them stands behind these. */
static bool is_of_programs(const struct cli *cli, enum err code)
{
	if (code == ERR_MALFORMED || code == ERR_TOO_LARGE)
		return cli->command != CLI_TX_SUBMIT &&
		       cli->command != CLI_TX_DECODE;
	return code == ERR_RPC_PARAMS;
}

/* Advice after a semicolon fits better than the general hint of an error with
 * many unrelated causes. */
static bool has_own_advice(const struct admin_error *error)
{
	return (strcmp(error->hint, error_info(ERR_NOT_FOUND)->hint) == 0 ||
		strcmp(error->hint, error_info(ERR_FILE_EXISTS)->hint) == 0) &&
	       strstr(error->message, "; ");
}

static void tell_people(const struct cli *cli, const struct admin_error *error)
{
	const char *context = admin_error_context(error);
	const char *message = error->message, *hint = error->hint;
	const char *advice = advice_for(cli, error);

	if ((advice || is_of_programs(cli, error->code)) &&
	    context != message) {
		message = context;
		if (strcmp(hint, error_info(error->code)->hint) == 0)
			hint = advice ? advice : error_info(ERR_USAGE)->hint;
	}
	cli_note(cli, "%s", message);
	if (error->retry_after_ms)
		fprintf(stderr, "  hint: try again in %s\n",
			show_duration(error->retry_after_ms));
	else if (hint[0] && !has_own_advice(error))
		fprintf(stderr, "  hint: %s\n", hint);
}

static void tell(const struct cli *cli, const struct admin_error *error)
{
	json_t *o, *line;

	if (cli->format != FORMAT_JSON && cli->format != FORMAT_NDJSON) {
		tell_people(cli, error);
		return;
	}
	o = json_object();
	json_put(o, "code", json_integer(error->number));
	json_put(o, "name", json_cstring(error->name));
	json_put(o, "message",
		 json_text(error->message, strlen(error->message)));
	json_put(o, "hint", json_text(error->hint, strlen(error->hint)));
	if (error->retry_after_ms)
		json_put(o, "retry_after_ms",
			 json_integer(error->retry_after_ms));
	if (error->searched_from)
		json_put(o, "searched_from", json_u64(error->searched_from));
	if (error->cause != REFUSAL_UNSPECIFIED)
		json_put(o, "cause",
			 json_string(refusal_cause_name(error->cause)));
	line = json_object();
	json_put(line, "error", o);
	print_json(line,
		   cli->format == FORMAT_JSON ? JSON_INDENT(2) : JSON_COMPACT);
	json_decref(line);
	fflush(stdout);
}

static bool is_about_link(const struct admin_error *error, const char *path)
{
	struct err_text text;

	return path && file_fail(&text, ENOENT, "open", path) == ERR_IO &&
	       strstr(error->message, text.text);
}

/* Whether the error is that an argument names a link without a target. */
static bool is_dangling_argument(const struct cli *cli,
				 const struct admin_error *error)
{
	bool found = false;

	for (int i = 0; i < cli->word_count; i++)
		found = found || is_about_link(error, cli->words[i]);
	for (int i = 0; i < cli->given_count; i++)
		found = found || is_about_link(error, cli->given[i].value);
	return found;
}

int cli_fail(const struct cli *cli, const struct admin_error *error)
{
	struct admin_error missing;

	/* Scripts get the same error as for any other missing file. */
	if (error->code == ERR_IO && is_dangling_argument(cli, error)) {
		missing = *error;
		missing.code = ERR_NOT_FOUND;
		error = &missing;
	}
	tell(cli, error);
	return (int)cli_exit_of(error->code);
}

enum err cli_error_set(struct admin_error *error, enum err code,
		       const char *context)
{
	admin_error_set(error, code, context);
	/* Which words are off says it all. */
	if (code == ERR_USAGE && context && context[0])
		snprintf(error->message, sizeof(error->message), "%s", context);
	/* It may quote a file, and be cut within a letter. */
	make_harmless(error->message);
	return code;
}

/* Where a transaction is given in a file, a fault of the file begins with its
 * name. */
static bool is_of_input(const struct cli *cli, const char *context)
{
	const char *file =
		cli->word_count > 0 ? text_origin(cli->words[0]) : "";
	size_t size = strlen(file);

	return is_of_programs(cli, ERR_MALFORMED) ||
	       (strncmp(context, file, size) == 0 &&
		strchr(": ", context[size]));
}

/* The text after the name of `file` at the start of `context`, or "". */
static const char *after_file(const char *context, const char *file)
{
	const char *name = file ? text_origin(file) : "";
	const size_t size = strlen(name);

	return size > 0 && strncmp(context, name, size) == 0 ? context + size
							     : "";
}

static bool names_line_of(const char *context, const char *file)
{
	const char *rest = after_file(context, file);

	return rest[0] == ':' && rest[1] >= '1' && rest[1] <= '9';
}

/* Whether the error is in the content of a list that the user supplied. A
 * genesis file does not count, because a joining user must not edit it. */
static bool is_of_list(const struct cli *cli, enum err code,
		       const char *context)
{
	bool found = false;

	if (code == ERR_GENESIS) {
		const char *option =
			cli_takes(cli, "voters") ? "voters" : "accounts";

		return cli_takes(cli, option) &&
		       after_file(context, cli_option(cli, option))[0];
	}
	if (code != ERR_MALFORMED && code != ERR_TOO_LARGE && code != ERR_USAGE)
		return false;
	for (int i = 0; i < cli->word_count; i++)
		found = found || names_line_of(context, cli->words[i]);
	for (int i = 0; i < cli->given_count; i++)
		found = found || (strcmp(cli->given[i].name, "genesis") != 0 &&
				  names_line_of(context, cli->given[i].value));
	return found;
}

/* A hint that fits better than the error's generic hint, or NULL. */
static const char *specific_hint(const struct cli *cli, enum err code,
				 const char *context)
{
	if (code == ERR_USAGE && cli->command == CLI_COMMAND_COUNT)
		return "`bcai-gov help` gives an overview of the commands";
	if (code == ERR_DATA_DAMAGED && context &&
	    store_error_has_repair(context))
		return "run that command as the node's user, and then "
		       "`bcai-gov db check`";
	if (context && is_of_list(cli, code, context) &&
	    cli_takes(cli, "layout"))
		return "doc/reference/ballot-files.md describes ballot files";
	if (context && is_of_list(cli, code, context))
		return "correct the file and run the command again; "
		       "doc/reference/files.md describes the input files";
	return NULL;
}

int cli_fail_with(const struct cli *cli, enum err code, const char *message,
		  const char *hint)
{
	struct admin_error error;

	admin_error_set(&error, code, NULL);
	snprintf(error.message, sizeof(error.message), "%s", message);
	snprintf(error.hint, sizeof(error.hint), "%s", hint);
	make_harmless(error.message);
	return cli_fail(cli, &error);
}

int cli_fail_code(const struct cli *cli, enum err code, const char *context)
{
	const char *hint = specific_hint(cli, code, context);
	struct admin_error error;

	cli_error_set(&error, code, context);
	/* In JSON too, a fault of a file is none of a transaction's. */
	if ((code == ERR_MALFORMED || code == ERR_TOO_LARGE) && context &&
	    context[0] && is_of_input(cli, context)) {
		snprintf(error.message, sizeof(error.message), "%s", context);
		snprintf(error.hint, sizeof(error.hint), "%s",
			 error_info(ERR_USAGE)->hint);
		make_harmless(error.message);
	}
	if (hint)
		snprintf(error.hint, sizeof(error.hint), "%s", hint);
	return cli_fail(cli, &error);
}

int cli_refused(const struct cli *cli, const struct admin_error *error)
{
	enum cli_exit code = cli_exit_of(error->code);

	tell(cli, error);
	if (code == CLI_EXIT_NOT_FOUND || code == CLI_EXIT_CHECK_FAILED)
		return error->code == ERR_NOT_READY ? CLI_EXIT_CHECK_FAILED
						    : CLI_EXIT_REFUSED;
	return (int)code;
}

void cli_note(const struct cli *cli, const char *format, ...)
{
	va_list args;
	char *line;
	int size;

	(void)cli;
	va_start(args, format);
	size = vasprintf(&line, format, args);
	va_end(args);
	if (size < 0)
		return;
	make_harmless(line);
	fprintf(stderr, "bcai-gov: %s\n", line);
	free(line);
}

bool cli_confirm(const struct cli *cli, const char *question)
{
	char answer[16];

	if (cli->yes)
		return true;
	if (!isatty(STDIN_FILENO) || !isatty(STDERR_FILENO))
		return false;
	fprintf(stderr, "%s [y/N] ", question);
	if (!fgets(answer, sizeof(answer), stdin))
		return false;
	return answer[0] == 'y' || answer[0] == 'Y';
}
