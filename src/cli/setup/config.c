/* The configuration, as the daemon reads it. */
#include "cli/core/cli.h"

#include "base/arena.h"
#include "base/hex.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/setup/daemon.h"
#include "config/preflight.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define OUTPUT_MAX 65536u

static void show_good(struct cli *cli, const json_t *o)
{
	(void)cli;
	if (json_object_get(o, "genesis_missing"))
		puts(PREFLIGHT_NO_GENESIS);
	else
		printf("the configuration is valid %s\n", show_mark(true));
	if (json_object_get(o, "database_in_use"))
		puts(PREFLIGHT_IN_USE);
}

/* Scripts get the error `config` whichever check fails. The message does not
 * predict the start, which may still succeed on a nearly full disk. */
static int fail(struct cli *cli, enum err e, const struct err_text *text)
{
	struct admin_error error;

	if (e != ERR_CHECK_FAILED)
		return cli_fail_code(cli, e, text->text);
	cli_error_set(&error, ERR_CONFIG, NULL);
	snprintf(error.message, sizeof(error.message), "the check failed: %s",
		 text->text);
	snprintf(error.hint, sizeof(error.hint),
		 "resolve that cause, then run the check again");
	return cli_fail(cli, &error);
}

static int cmd_CONFIG_CHECK(struct cli *cli)
{
	struct err_text text = {""};
	char out[4096], *at = out, *line;
	json_t *o;
	enum err e = daemon_ask(cli, "--check-config", out, sizeof(out), &text);

	if (e) {
		const char *hint = daemon_hint(out);

		return hint ? cli_fail_with(cli, e, text.text, hint)
			    : fail(cli, e, &text);
	}
	o = json_object();
	json_put(o, "ok", json_true());
	while ((line = strsep(&at, "\n"))) {
		if (daemon_warning(line))
			cli_note(cli, "%s", line);
		else if (strcmp(line, PREFLIGHT_IN_USE) == 0)
			json_put(o, "database_in_use", json_true());
		else if (strcmp(line, PREFLIGHT_NO_GENESIS) == 0)
			json_put(o, "genesis_missing", json_true());
	}
	return cli_emit(cli, o, show_good);
}

const struct cli_command COMMAND_CONFIG_CHECK = {
	.words = "config check",
	.group = CLI_GROUP_SETUP,
	.arguments_max = 1,
	.arguments = "[FILE]",
	.doc = "Check a configuration file",
	.details = "FILE defaults to config.yaml in the data directory. Also "
		   "checks the ports, sockets, keys, permissions and free "
		   "space that a start needs, and the database if the node is "
		   "stopped. Exits "
		   "with 6 if a check fails. A directory without a genesis "
		   "passes, so that a file can be checked before \"init\"; the "
		   "JSON output then has genesis_missing. Needs bcai-govd to "
		   "be installed, but no running node.",
	.output = PLAIN_OUTPUT,
	.run = cmd_CONFIG_CHECK,
};

static void show_settings(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"KEY", "key", CELL_TEXT, NULL},
		{"SOURCE", "source", CELL_TEXT, NULL},
		{"VALUE", "value", CELL_TEXT, NULL},
	};

	SHOW_ROWS(cli, list, COLUMNS);
}

/* Undo config_print_quoted() in place. An empty list gives "". */
static char *unquote(char *value)
{
	char *to = value, *from = value;

	if (strcmp(value, "[]") == 0)
		return value + 2;
	if (*from != '"')
		return value;
	for (from++; *from && *from != '"'; from++) {
		const bool is_escape = *from == '\\' && from[1];
		uint8_t byte = (uint8_t)from[is_escape];

		from += is_escape;
		if (is_escape && byte == 'n')
			byte = '\n';
		else if (is_escape && byte == 'x' && strnlen(from, 3) == 3 &&
			 hex_decode(&byte, 1, from + 1, 2))
			from += 2;
		*to++ = (char)byte;
	}
	*to = '\0';
	return value;
}

static char *last_of(char *line, const char *mark)
{
	char *found = NULL;

	for (char *at = line; (at = strstr(at, mark)); at++)
		found = at;
	return found;
}

/* "key: "value"  # source" and, below a list's key, "  - "value"". */
static void take_setting(json_t *list, char *line)
{
	json_t *last = json_array_get(list, json_array_size(list) - 1), *o;
	char *source = last_of(line, "  # "), *value;

	if (strncmp(line, "  - ", 4) == 0 && last) {
		const char *old = json_get_text(last, "value");

		json_put(last, "value",
			 json_sprintf("%s%s%s", old, *old ? " " : "",
				      unquote(line + 4)));
		return;
	}
	if (source)
		*source = '\0';
	value = strchr(line, ':');
	if (!value)
		return;
	*value++ = '\0';
	value = unquote(value + strspn(value, " "));
	o = json_object();
	json_put(o, "key", json_cstring(line));
	json_put(o, "value", json_text(value, strlen(value)));
	json_put(o, "source", json_cstring(source ? source + 4 : ""));
	json_push(list, o);
}

static int cmd_CONFIG_SHOW(struct cli *cli)
{
	struct err_text text = {""};
	char *out = mem_alloc(OUTPUT_MAX), *at = out, *line;
	json_t *list = json_array();
	enum err e = daemon_ask(cli, "--print-config", out, OUTPUT_MAX, &text);

	while (!e && (line = strsep(&at, "\n")))
		take_setting(list, line);
	free(out);
	if (!e)
		return cli_emit(cli, list, show_settings);
	json_decref(list);
	return fail(cli, e, &text);
}

static const struct cli_field CONFIG_SHOW_OUTPUT[] = {
	OUT("value", VARIES),
	OUT_END,
};

const struct cli_command COMMAND_CONFIG_SHOW = {
	.words = "config show",
	.group = CLI_GROUP_SETUP,
	.arguments_max = 1,
	.arguments = "[FILE]",
	.doc = "Show each setting and the source of its value",
	.details = "FILE defaults to config.yaml in the data directory. Needs "
		   "bcai-govd to be installed, but no running node.",
	.output = CONFIG_SHOW_OUTPUT,
	.run = cmd_CONFIG_SHOW,
};
