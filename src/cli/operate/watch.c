/* The stream of events, a line each. A reader that was too slow, or a node
 * that restarted, is no reason to end: the stream goes on behind the last
 * event shown, which its height and its position in the block name. A
 * rollback of the node ends the stream with an error. */
#include "cli/core/cli.h"

#include "admin/schema/results.h"
#include "base/clock.h"
#include "cli/core/amounts.h"
#include "cli/core/csv.h"
#include "cli/core/names.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/tally.h"
#include "cli/operate/event_names.h"
#include "cli/remote/remote.h"
#include "cli/core/choices.h"
#include "cli/core/retry.h"
#include "cli/operate/rollback.h"

#include <stdio.h>
#include <string.h>

#define WAIT_MS	 60000u
#define AGAIN_MS 500u
#define QUIET_MS 20u

static bool ends_with(const char *name, const char *end)
{
	return strlen(name) >= strlen(end) &&
	       strcmp(name + strlen(name) - strlen(end), end) == 0;
}

static const char *value_text(struct cli *cli, const json_t *e,
			      const char *name, const char *text)
{
	const struct rpc_field *f = rpc_field_find(
		rpc_event_fields_named(json_get_text(e, "type")), name);
	const enum field_unit unit = f ? f->unit : UNIT_NONE;

	if (unit == UNIT_NODE)
		return show_node(e, name);
	if (unit == UNIT_TOKENS)
		return show_tokens(text);
	if (unit == UNIT_POINTS)
		return show_amount(text, field_unit_places(unit), "point");
	if (unit == UNIT_ID && strlen(text) == 2 * HASH_BYTES)
		return show_short(text);
	return show_in_unit(cli, text, unit);
}

static void show_text(struct cli *cli, const json_t *e, const char *name,
		      const char *text)
{
	uint64_t ms;

	if (strcmp(name, "account") == 0) {
		printf("  %s", show_account(cli, text));
	} else if (strcmp(name, "title") == 0) {
		fputs("  \"", stdout);
		put_folded(text);
		putchar('"');
	} else if (strcmp(name, "action") == 0) {
		fputs("  ", stdout);
		put_folded(text);
	} else if ((strcmp(name, "closes_ms") == 0 ||
		    strcmp(name, "voting_end_ms") == 0) &&
		   parse_u64(text, &ms)) {
		printf("  closes %s%s", show_time(ms), tally_end_suffix(e));
	} else if (strcmp(name, "extended_ms") == 0 && parse_u64(text, &ms)) {
		printf("  deadlines extended by %s", show_duration(ms));
	} else if (strcmp(name, "value") == 0 &&
		   strcmp(json_get_text(e, "type"), "parameter") == 0) {
		printf("  value %s", amounts_parameter(json_get_text(e, "name"),
						       json_get_number(e, name))
					     .text);
	} else {
		printf("  %s ", name);
		put_folded(value_text(cli, e, name, text));
	}
}

/* A name is shown in the place of its key. */
static bool is_shown_elsewhere(const json_t *e, const char *name)
{
	return strcmp(name, "type") == 0 || strcmp(name, "height") == 0 ||
	       strcmp(name, "time_ms") == 0 || ends_with(name, "_name") ||
	       (strcmp(name, "name") == 0 && json_object_get(e, "account"));
}

static void show_event(struct cli *cli, const json_t *e)
{
	const char *name, *type = json_get_text(e, "type");
	json_t *value;

	color_begin(cli, COLOR_DIM);
	printf("%s", show_time(json_get_number(e, "time_ms")));
	color_end(cli);
	printf("  %-10s height %s", type,
	       show_thousands(json_get_text(e, "height")));
	json_object_foreach ((json_t *)(uintptr_t)e, name, value) {
		if (is_shown_elsewhere(e, name))
			continue;
		if (strcmp(name, "choice") == 0)
			show_text(cli, e, name, choice_text(e, e));
		else if (strcmp(name, "marks") == 0)
			printf("  marks %s", choice_marks(value));
		else if (strcmp(name, "election") == 0 ||
			 strcmp(name, "advisory") == 0)
			printf("  %s", name);
		else if (strcmp(name, "ended_early") == 0)
			fputs("  ended early, because the outcome was certain",
			      stdout);
		else if (json_is_string(value))
			show_text(cli, e, name, json_string_value(value));
		else if (json_is_integer(value))
			printf("  %s %lld", name,
			       (long long)json_integer_value(value));
		else if (json_is_object(value))
			printf("  %s", json_get_text(value, "name"));
	}
	putchar('\n');
}

struct stream {
	struct cli *cli;
	uint64_t from; /* 0: with the next block */
	uint64_t from_position;
	uint64_t seq;  /* of what was shown, however often it broke */
	uint64_t left; /* events to show */
	bool counted;
	struct event_names names;
	struct seen_block seen;
	uint64_t until_ms; /* by the monotonic clock; with --timeout */
};

static void emit_event(struct stream *s, json_t *event)
{
	s->seq++;
	names_learn(event);
	if (s->cli->format == FORMAT_TABLE) {
		show_event(s->cli, event);
	} else if (s->cli->format == FORMAT_CSV) {
		csv_print_event(s->cli, event);
	} else {
		json_put(event, "seq", json_count(s->seq));
		json_dumpf(event, stdout, JSON_COMPACT);
		putchar('\n');
	}
	fflush(stdout);
}

static bool is_block(const json_t *event)
{
	return strcmp(json_get_text(event, "type"), "block") == 0;
}

/* Block events are always subscribed to, for their hashes. */
static bool hides_blocks(const struct cli *cli)
{
	for (int i = 0; i < cli->word_count; i++) {
		if (strcmp(cli->words[i], "block") == 0)
			return false;
	}
	return cli->word_count > 0;
}

/* Events of no block stand nowhere. */
static void remember(struct stream *s, const json_t *event)
{
	if (!json_object_get(event, "position"))
		return;
	s->from = json_get_number(event, "height");
	s->from_position = json_get_number(event, "position") + 1;
	if (is_block(event))
		rollback_note_block(&s->seen, event);
}

static enum err subscribe(struct stream *s, struct admin_error *error)
{
	json_t *params = json_object(), *types, *result;
	enum err e;

	if (s->cli->word_count > 0) {
		types = json_array();
		for (int i = 0; i < s->cli->word_count; i++)
			json_push(types, json_cstring(s->cli->words[i]));
		if (hides_blocks(s->cli))
			json_push(types, json_string("block"));
		json_put(params, "types", types);
	}
	if (s->from)
		json_put(params, "from_height", json_u64(s->from));
	if (s->from_position)
		json_put(params, "from_position", json_u64(s->from_position));
	e = cli_ask(s->cli, "events.subscribe", params, &result, error);
	/* Should it break before anything comes, this is where to go on. */
	if (!e && !s->from)
		s->from = json_get_number(result, "from_height");
	json_decref(result);
	return e;
}

static enum err open_stream(struct stream *s, struct admin_error *error)
{
	enum err e = rollback_check(&s->seen, s->cli, error);

	if (!e)
		e = subscribe(s, error);
	/* Over HTTP, the node may have restarted between the two requests. */
	if (!e && s->cli->remote)
		e = rollback_check(&s->seen, s->cli, error);
	return e;
}

/* An idle network sends no block event, so the latest block is requested. */
static enum err next_event(struct stream *s, uint64_t wait_ms, json_t **params,
			   struct admin_error *error)
{
	if (!s->seen.is_known && wait_ms > QUIET_MS) {
		enum err e = admin_client_next(s->cli->client, QUIET_MS, params,
					       error);

		if (e != ERR_TIMEOUT)
			return e;
		e = rollback_note_latest(&s->seen, s->cli, error);
		/* Events that arrived meanwhile have not been shown. */
		error->from_height = 0;
		if (e)
			return e;
	}
	return admin_client_next(s->cli->client, wait_ms, params, error);
}

/* Until the stream breaks, enough was shown (ERR_OK), or time is up. */
static enum err follow(struct stream *s, struct admin_error *error)
{
	enum err e = ERR_OK;
	json_t *params;

	while (!s->counted || s->left > 0) {
		uint64_t wait = WAIT_MS, now = clock_mono_ms();

		if (s->until_ms && s->until_ms < now + wait)
			wait = s->until_ms > now ? s->until_ms - now : 0;
		e = next_event(s, wait, &params, error);
		if (e == ERR_TIMEOUT &&
		    (!s->until_ms || clock_mono_ms() < s->until_ms))
			continue;
		if (e)
			break;
		if (hides_blocks(s->cli) &&
		    is_block(json_object_get(params, "event"))) {
			remember(s, json_object_get(params, "event"));
			json_decref(params);
			continue;
		}
		if (!cli_flag(s->cli, "no-names") &&
		    !event_names_add(&s->names, s->cli,
				     json_object_get(params, "event"))) {
			json_decref(params);
			return admin_error_set(error, ERR_UNREACHABLE, NULL);
		}
		emit_event(s, json_object_get(params, "event"));
		remember(s, json_object_get(params, "event"));
		if (s->counted)
			s->left--;
		json_decref(params);
	}
	return e;
}

/* "HEIGHT" or "HEIGHT.POSITION". */
static enum err take_from(struct stream *s, struct err_text *text)
{
	const char *given = cli_option(s->cli, "from");
	char height[24] = "";
	const char *dot = given ? strchr(given, '.') : NULL;
	size_t size = !given ? 0 : dot ? (size_t)(dot - given) : strlen(given);

	if (!given)
		return ERR_OK;
	if (size < sizeof(height))
		memcpy(height, given, size);
	if (!parse_u64(height, &s->from) ||
	    (dot && !parse_u64(dot + 1, &s->from_position)))
		return err_set(text, ERR_USAGE,
			       "--from takes HEIGHT or HEIGHT.POSITION");
	if (s->from == 0)
		s->from = 1;
	return ERR_OK;
}

/* With nothing shown yet, where the subscription began, or where the node says
 * that it broke. */
static void note_break(struct stream *s, uint64_t height)
{
	if (height > s->from) {
		s->from = height;
		s->from_position = 0;
	}
}

static bool can_resume(const struct stream *s, enum err e)
{
	if (s->until_ms && clock_mono_ms() >= s->until_ms)
		return false;
	return retry_covers(RETRY_OUTAGE | RETRY_NOT_READY | RETRY_OVERLOAD |
				    RETRY_TIMEOUT,
			    e);
}

static int cmd_WATCH(struct cli *cli)
{
	struct stream s = {.cli = cli};
	struct err_text text = {""};
	struct admin_error error;
	bool begun = false, was_behind = false;
	enum err e = take_from(&s, &text);

	s.left = cli_value(cli, "count", s.left);
	if (e)
		return cli_fail_code(cli, e, text.text);
	if (csv_check_event_columns(cli))
		return CLI_EXIT_USAGE;
	s.counted = cli_option(cli, "count") != NULL;
	if (cli->timeout_given)
		s.until_ms = clock_mono_ms() + cli->timeout_ms;
	for (;;) {
		e = open_stream(&s, &error);
		if (!e) {
			begun = true;
			e = follow(&s, &error);
			event_names_fini(&s.names);
		}
		if (!e)
			return CLI_EXIT_OK;
		if (begun && (e == ERR_TIMEOUT || e == ERR_NOT_READY) &&
		    s.until_ms && clock_mono_ms() >= s.until_ms)
			return cli_fail_with(
				cli, ERR_TIMEOUT,
				"stopped watching because --timeout expired",
				"without --timeout, watch runs until it is "
				"interrupted or has printed --count events");
		if (!begun || !can_resume(&s, e))
			return cli_fail(cli, &error);
		note_break(&s, error.from_height);
		if (e != ERR_NOT_READY || !was_behind)
			cli_note(cli, "%s; resuming at height %llu",
				 error.message, (unsigned long long)s.from);
		was_behind = e == ERR_NOT_READY;
		admin_client_close(&cli->client);
		clock_sleep_ms(AGAIN_MS);
	}
}

static const struct cli_option WATCH_OPTIONS[] = {
	{"from", "HEIGHT[.POSITION]", false,
	 "Start at this block, or at this event within it (default: the next "
	 "block)"},
	{"count", "N", false, "Exit after N events (default: no limit)",
	 VALUE_NUMBER, 0, UINT64_MAX},
	{"no-names", NULL, false,
	 "Do not look up names and titles; use this for thousands of events "
	 "per second"},
	OPTIONS_END};

static const struct cli_field WATCH_OUTPUT[] = {
	OUT_FROM("", "event"),	  OUT("name", TEXT), OUT("title", TEXT),
	OUT("closes_ms", TIME),	  OUT("seq", ID),    OUT("may_end_early", NONE),
	OUT("ended_early", NONE), OUT_END,
};

const struct cli_command COMMAND_WATCH = {
	.words = "watch",
	.group = CLI_GROUP_STREAM,
	.arguments_max = CLI_MANY,
	.arguments = "[TYPE…]",
	.doc = "Print events as they happen",
	.details = "Prints one line per event, only of the given TYPEs if "
		   "there are any. If the connection breaks, it reconnects and "
		   "resumes after the last event printed. Runs until it is "
		   "interrupted, unless --count or --timeout is given. "
		   "Exits with 6 if the node's history was rolled back.",
	.options = WATCH_OPTIONS,
	.output = WATCH_OUTPUT,
	.run = cmd_WATCH,
};
