/* The `pass` command: read passes for scripts, feed readers and calendars. */
#include "cli/core/cli.h"

#include "cli/core/render.h"
#include "cli/remote/remote.h"

#include <stdio.h>

static void show_pass(struct cli *cli, const json_t *o)
{
	if (cli_flag(cli, "feeds"))
		printf("%s\n%s\n", json_get_text(o, "feed"),
		       json_get_text(o, "calendar"));
	else
		puts(json_get_text(o, "pass"));
	cli_note(cli,
		 "valid until %s; keep it secret, because it gives access in "
		 "your name",
		 show_time(json_get_number(o, "expires_ms")));
}

static enum err take_lifetime(const struct cli *cli, struct remote_pass *pass,
			      struct err_text *text)
{
	const uint64_t max_ms = read_pass_lifetime_ms(pass->scope);

	pass->lifetime_ms = cli_value(cli, "valid", max_ms);
	if (pass->lifetime_ms > max_ms)
		return err_set(text, ERR_USAGE,
			       "--valid must be at most 24h, or 400d with "
			       "--feeds");
	return ERR_OK;
}

/* The feeds of a key without an account have no personal entries. */
static void put_feeds(struct cli *cli, json_t *o, const struct remote_pass *p)
{
	static const char *const FEEDS[][2] = {{"feed", "feed.atom"},
					       {"calendar", "calendar.ics"}};
	json_t *voter = remote_peek(cli->remote, "voter.get",
				    json_pack("{s:o, s:b}", "account",
					      json_key(&p->key), "proof", 0));

	for (size_t i = 0; i < sizeof(FEEDS) / sizeof(FEEDS[0]); i++)
		json_put(o, FEEDS[i][0],
			 json_sprintf("%s/api/%s?pass=%s%s%s", p->url,
				      FEEDS[i][1], p->chars,
				      voter ? "&account=" : "",
				      voter ? json_get_text(o, "key") : ""));
	json_decref(voter);
}

static int cmd_PASS(struct cli *cli)
{
	struct remote_pass pass = {.scope = cli_flag(cli, "feeds")
						    ? READ_PASS_FEEDS
						    : READ_PASS_SITE};
	struct err_text text = {""};
	struct admin_error error;
	json_t *o;

	if (!cli->remote)
		return cli_fail_code(
			cli, ERR_USAGE,
			"give the address of the site with --node");
	if (take_lifetime(cli, &pass, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	if (remote_make_pass(cli->remote, &pass, &error))
		return cli_fail(cli, &error);
	o = json_pack("{s:s, s:o, s:o, s:n, s:n}", "pass", pass.chars, "key",
		      json_key(&pass.key), "expires_ms",
		      json_u64(pass.expires_ms), "feed", "calendar");
	if (pass.scope == READ_PASS_FEEDS)
		put_feeds(cli, o, &pass);
	return cli_emit(cli, o, show_pass);
}

static const struct cli_option PASS_OPTIONS[] = {
	{"feeds", NULL, false,
	 "Print the URLs of your news feed and calendar, with a pass that "
	 "opens nothing else"},
	{"valid", "TIME", false,
	 "Time until the pass expires (default and maximum: 24h, or 400d with "
	 "--feeds)",
	 VALUE_DURATION, 1},
	OPTIONS_END};

static const struct cli_field PASS_OUTPUT[] = {
	OUT("pass", TEXT), OUT("key", KEY),	  OUT("expires_ms", TIME),
	OUT("feed", TEXT), OUT("calendar", TEXT), OUT_END,
};

const struct cli_command COMMAND_PASS = {
	.words = "pass",
	.group = CLI_GROUP_KEYS,
	.arguments = "",
	.doc = "Print a read pass for a members-only site",
	.details =
		"A script sends the pass in the HTTP header Bcai-Pass. It is "
		"valid only at the address of --node, and only while the "
		"key has access. Other commands sign their own passes.",
	.options = PASS_OPTIONS,
	.no_dry_run = true,
	.output = PASS_OUTPUT,
	.run = cmd_PASS,
};
