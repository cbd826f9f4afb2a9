#include "cli/core/cli.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/default_dir.h"
#include "base/nearest.h"
#include "base/span.h"
#include "cli/core/help.h"
#include "cli/core/option_values.h"
#include "crypto/passphrase.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define WORDS_MAX 2 /* in a command's name */

struct parse {
	struct cli *cli;
	int argc;
	char **argv;
	int at;
	bool named; /* the command is known */
	bool plain; /* after "--": no more options */
	struct err_text *text;
};

/* --- Lookup --- */

static const struct cli_option *find_in(const struct cli_option *options,
					const char *name, size_t size)
{
	for (; options->name; options++) {
		if (strlen(options->name) == size &&
		    memcmp(options->name, name, size) == 0)
			return options;
	}
	return NULL;
}

static const struct cli_option *find_option(const struct cli *cli,
					    const char *name, size_t size)
{
	const struct cli_option *found = NULL;

	if (cli->command != CLI_COMMAND_COUNT)
		found = find_in(cli_options_of(cli_command(cli->command)), name,
				size);
	return found ? found : find_in(CLI_GLOBAL_OPTIONS, name, size);
}

/* Select the command that has this name or alias. */
static bool select_command(struct cli *cli, const char *words)
{
	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)id);

		if (strcmp(c->words, words) == 0)
			cli->name = c->words;
		else if (c->alias && strcmp(c->alias, words) == 0)
			cli->name = c->alias;
		else
			continue;
		cli->command = (enum cli_command_id)id;
		return true;
	}
	return false;
}

#define NAME_BYTES 32

/* A name is suggested only for a typing error. A more distant name often means
 * something else: "proposal get" must not lead to "proposal veto". */
struct suggestion {
	char name[NAME_BYTES]; /* "" until a candidate is close enough */
};

/* Prefers swapped letters, because "stauts" is "status" rather than "stats". */
static void consider(struct suggestion *best, const char *typed,
		     const char *name, size_t size)
{
	struct suggestion candidate;

	snprintf(candidate.name, sizeof(candidate.name), "%.*s", (int)size,
		 name);
	if (nearest_is_swap(typed, candidate.name) ||
	    (!best->name[0] && nearest_distance(typed, candidate.name) <= 1))
		*best = candidate;
}

static bool signs(const struct cli_command *c)
{
	for (const struct cli_option *o = cli_options_of(c); o->name; o++)
		if (strcmp(o->name, "as") == 0 || strcmp(o->name, "payer") == 0)
			return true;
	return false;
}

/* A command that signs is suggested only for a missing letter or swapped
 * letters. Other edits give words for reading: "delegate get", "election
 * votes". */
static void consider_command(struct suggestion *best, const char *typed,
			     const struct cli_command *c, const char *name)
{
	if (!signs(c) || strlen(typed) < strlen(name) ||
	    nearest_is_swap(typed, name))
		consider(best, typed, name, strlen(name));
}

/* The command or first word that is closest to `typed`. Group names are
 * candidates only `for_help`, because they cannot be run. */
static struct suggestion nearest_command(const char *typed, bool for_help)
{
	struct suggestion best = {""};

	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)id);
		const char *name = c->words;

		consider_command(&best, typed, c, name);
		consider(&best, typed, name, strcspn(name, " "));
	}
	for (int g = 0; for_help && g < CLI_GROUP_COUNT; g++) {
		const char *name = cli_group_name((enum cli_group)g);

		consider(&best, typed, name, strlen(name));
	}
	return best;
}

/* The option that other programs call `name`, or else `name` itself. */
static const char *translate_option(const char *name)
{
	if (strcmp(name, "json") == 0 || strcmp(name, "format") == 0)
		return "output";
	return strcmp(name, "key") == 0 ? "as" : name;
}

static enum err unknown_option(const struct cli *cli, const char *word,
			       struct err_text *text)
{
	const bool named = cli->command != CLI_COMMAND_COUNT;
	const struct cli_option *lists[] = {
		CLI_GLOBAL_OPTIONS,
		named ? cli_options_of(cli_command(cli->command)) : NULL};
	const char *typed = word + strspn(word, "-");
	struct suggestion near = {""};

	for (int i = 0; i < 2 && lists[i]; i++) {
		for (const struct cli_option *o = lists[i]; o->name; o++)
			consider(&near, translate_option(typed), o->name,
				 strlen(o->name));
	}
	return err_set(text, ERR_USAGE, "%s%s option %.64s%s%s%s%s",
		       named ? cli->name : "unknown", named ? " has no" : "",
		       word, near.name[0] ? "; did you mean --" : "", near.name,
		       strcmp(typed, "json") == 0 ? " json" : "",
		       near.name[0] ? "?" : "");
}

/* --- Parsing --- */

static void give(struct cli *cli, const char *name, const char *value)
{
	cli->given = mem_resize(cli->given, ((size_t)cli->given_count + 1) *
						    sizeof(*cli->given));
	cli->given[cli->given_count++] = (struct cli_given){name, value};
}

static void add_word(struct cli *cli, const char *word)
{
	cli->words = mem_resize(cli->words, ((size_t)cli->word_count + 1) *
						    sizeof(*cli->words));
	cli->words[cli->word_count++] = word;
}

/* "help testnet", "testnet --help" */
static bool wants_help(const struct parse *p)
{
	for (int i = p->at; i < p->argc; i++) {
		if (strcmp(p->argv[i], "--help") == 0 ||
		    strcmp(p->argv[i], "-h") == 0)
			return true;
	}
	return cli_flag(p->cli, "help");
}

static enum err take_option(struct parse *p, const char *word)
{
	const char *name = word + 2;
	const char *equals = strchr(name, '=');
	size_t size = equals ? (size_t)(equals - name) : strlen(name);
	const struct cli_option *o;

	if (strcmp(word, "-h") == 0 || strcmp(word, "--help") == 0) {
		give(p->cli, "help", NULL); /* It may follow "help". */
		return ERR_OK;
	}
	if (strcmp(word, "--all") == 0 &&
	    p->cli->command == CLI_COMMAND_COUNT && wants_help(p)) {
		p->cli->help_all = true;
		return ERR_OK;
	}
	if (strcmp(word, "-o") == 0) {
		name = "output";
		size = 6;
	} else if (word[1] != '-') {
		return unknown_option(p->cli, word, p->text);
	}
	o = find_option(p->cli, name, size);
	if (!o && !p->named)
		return err_set(p->text, ERR_USAGE,
			       "%s is not a global option; put a command's own "
			       "options after the command",
			       word);
	if (!o)
		return unknown_option(p->cli, word, p->text);
	if (!o->value && equals)
		return err_set(p->text, ERR_USAGE, "--%s takes no value",
			       o->name);
	if (!o->many && cli_option(p->cli, o->name))
		return err_set(p->text, ERR_USAGE, "--%s is given twice",
			       o->name);
	if (!o->value) {
		give(p->cli, o->name, NULL);
		return ERR_OK;
	}
	if (!equals && p->at >= p->argc)
		return err_set(p->text, ERR_USAGE, "--%s needs a value (%s)",
			       o->name, o->value);
	give(p->cli, o->name, equals ? equals + 1 : p->argv[p->at++]);
	return ERR_OK;
}

/* The command that a near miss means: "peers" for "peer list", "restore" for
 * "backup restore", and "key list" for "list keys". NULL if there is none. */
static const char *intended_command(const char *first, const char *second)
{
	const int stem = (int)strlen(second) - 1;
	struct cli probe = {0};
	char names[3][64] = {""};

	if (strcmp(second, "list") == 0)
		snprintf(names[0], sizeof(names[0]), "%ss", first);
	snprintf(names[1], sizeof(names[1]), "%s %s", second, first);
	if (stem > 0 && second[stem] == 's')
		snprintf(names[2], sizeof(names[2]), "%.*s %s", stem, second,
			 first);
	for (size_t i = 0; i < 3; i++) {
		if (select_command(&probe, names[i]))
			return probe.name;
	}
	if (!select_command(&probe, second))
		return NULL;
	/* "validator stop" must not lead to an unrelated command. */
	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)id);

		if (strcmp(first, "list") == 0 ||
		    (cli_subcommand_of(c, first) &&
		     c->group == cli_command(probe.command)->group))
			return probe.name;
	}
	return NULL;
}

/* `first` has subcommands, and `second` is empty or not one of them. */
static enum err unknown_subcommand(struct parse *p, const char *first,
				   const char *second)
{
	struct suggestion near = {""};
	char list[160] = "";
	size_t used = 0;

	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)id);
		const char *word = cli_subcommand_of(c, first);

		if (!word || used + strlen(", ") + strlen(word) >= sizeof(list))
			continue;
		consider_command(&near, second, c, word);
		used += (size_t)snprintf(list + used, sizeof(list) - used,
					 "%s%s", used ? ", " : "", word);
	}
	if (!second[0])
		return err_set(p->text, ERR_USAGE, "%s needs a subcommand: %s",
			       first, list);
	if (near.name[0])
		return err_set(
			p->text, ERR_USAGE,
			"unknown command \"%s %.32s\"; did you mean \"%s %s\"? "
			"The subcommands are: %s",
			first, second, first, near.name, list);
	return err_set(p->text, ERR_USAGE,
		       "unknown command \"%s %.32s\"; the subcommands are: %s",
		       first, second, list);
}

/* The command that a single word means: "vote list" for "votes", and "members
 * invite" for "invite". NULL unless exactly one command matches. */
static const char *command_with_word(const char *word)
{
	const int stem = (int)strlen(word) - 1;
	const char *found = NULL;
	struct cli probe = {0};
	char name[64];

	if (stem > 0 && word[stem] == 's') {
		snprintf(name, sizeof(name), "%.*s list", stem, word);
		if (select_command(&probe, name))
			return probe.name;
	}
	for (int id = 0; id < CLI_COMMAND_COUNT; id++) {
		const char *words = cli_command((enum cli_command_id)id)->words;
		const char *space = strchr(words, ' ');

		if (!space || strcmp(space + 1, word) != 0)
			continue;
		if (found)
			return NULL;
		found = words;
	}
	return found;
}

static enum err unknown_command(struct parse *p, const char *first,
				const char *both)
{
	const bool for_help = wants_help(p);
	const char *kind = for_help ? "command or group" : "command";
	struct suggestion near = nearest_command(both, for_help);

	/* Before the groups, because "keys list" is meant as "key list". */
	if (strchr(both, ' ') && strchr(near.name, ' '))
		return err_set(p->text, ERR_USAGE,
			       "unknown command \"%s\"; did you mean \"%s\"?",
			       both, near.name);
	if (cli_group_find(first) != CLI_GROUP_COUNT)
		return err_set(p->text, ERR_USAGE,
			       "\"%s\" is a help group, not a command; "
			       "\"bcai-gov help %s\" lists its commands",
			       first, first);

	const char *meant = command_with_word(first);

	if (meant)
		snprintf(near.name, sizeof(near.name), "%s", meant);
	else if (!near.name[0])
		near = nearest_command(first, for_help);
	if (near.name[0])
		return err_set(p->text, ERR_USAGE,
			       "unknown %s \"%.64s\"; did you mean \"%s\"?",
			       kind, first, near.name);
	return err_set(p->text, ERR_USAGE,
		       "unknown %s \"%.64s\"; \"bcai-gov help --all\" lists "
		       "all commands",
		       kind, first);
}

/* Whether the words begin a proposal action, as "validator add" and "upgrade"
 * do. */
static bool is_action(const char *first, const char *second)
{
	struct cli probe = {0};

	if (!help_has_actions(first))
		return false;
	if (!cli_has_subcommands(first) && !select_command(&probe, first))
		return true;
	for (const struct cli_action *a = CLI_ACTION_FORMS; a->form; a++) {
		const char *verb = strchr(a->form, ' ') + 1;

		if (strncmp(a->form, first, strlen(first)) == 0 &&
		    strcspn(verb, " ") == strlen(second) &&
		    strncmp(verb, second, strlen(second)) == 0)
			return true;
	}
	return false;
}

static enum err refuse_action(const char *first, const char *second,
			      struct err_text *text)
{
	const char *other = command_with_word(first);

	if (other)
		return err_set(
			text, ERR_USAGE,
			"\"%s\" is an action of a proposal, which "
			"\"bcai-gov help %s\" describes; or did you mean "
			"\"%s\"?",
			first, first, other);
	return err_set(
		text, ERR_USAGE,
		"\"%s%s%.32s\" is no command, but an action of a proposal; "
		"\"bcai-gov help %s\" shows how to submit it",
		first, second[0] ? " " : "", second, first);
}

/* The first words name the command, the longest name first. */
static enum err take_name(struct parse *p, const char *first)
{
	const char *next = p->at < p->argc ? p->argv[p->at] : "";
	const char *second = next[0] == '-' ? "" : next;
	const bool has_subcommands = cli_has_subcommands(first);
	char both[64];

	if (strcmp(first, "help") == 0) {
		give(p->cli, "help", NULL);
		return ERR_OK;
	}
	snprintf(both, sizeof(both), "%s%s%s", first, second[0] ? " " : "",
		 second);
	p->named = true;
	if (second[0] && select_command(p->cli, both)) {
		p->at++;
		return ERR_OK;
	}
	if (select_command(p->cli, first))
		return ERR_OK;
	if (!second[0] && wants_help(p) &&
	    (has_subcommands || cli_group_find(first) != CLI_GROUP_COUNT ||
	     help_has_actions(first))) {
		p->cli->topic = first;
		return ERR_OK;
	}

	const char *intended = intended_command(first, second);

	if (intended)
		return err_set(p->text, ERR_USAGE,
			       "unknown command \"%s\"; did you mean \"%s\"?",
			       both, intended);
	if (is_action(first, second))
		return refuse_action(first, second, p->text);
	return has_subcommands ? unknown_subcommand(p, first, second)
			       : unknown_command(p, first, both);
}

static enum err take(struct parse *p)
{
	const char *word = p->argv[p->at++];

	if (p->plain || word[0] != '-' || word[1] == '\0') {
		if (p->named) {
			add_word(p->cli, word);
			return ERR_OK;
		}
		return take_name(p, word);
	}
	if (strcmp(word, "--") == 0) {
		p->plain = true;
		return ERR_OK;
	}
	return take_option(p, word);
}

static enum err check_words(const struct cli *cli, struct err_text *text)
{
	const struct cli_command *c = cli_command(cli->command);

	if (cli->word_count >= c->arguments_min &&
	    cli->word_count <= c->arguments_max)
		return ERR_OK;
	if (c->arguments_max == 0 && is_action(cli->name, cli->words[0]))
		return refuse_action(cli->name, cli->words[0], text);
	if (c->arguments_max == 0)
		return err_set(
			text, ERR_USAGE,
			"%s takes no arguments, but \"%.64s\" was "
			"given%s",
			cli->name, cli->words[0],
			cli->given_count
				? "; quote option values that contain spaces"
				: "");
	if (cli_group_find(cli->name) == c->group)
		return err_set(
			text, ERR_USAGE,
			"usage: bcai-gov %s %s; it is also a help group, "
			"and \"bcai-gov help %s\" lists its commands",
			cli->name, c->arguments, cli->name);
	return err_set(text, ERR_USAGE, "usage: bcai-gov %s %s", cli->name,
		       c->arguments);
}

/* --- Settings that all commands share --- */

static enum err take_format(struct cli *cli, struct err_text *text)
{
	static const char *const NAMES[] = {"table", "json", "ndjson", "tsv",
					    "csv"};
	const char *name = cli_option(cli, "output");

	if (!name)
		return ERR_OK;
	for (int i = 0; i <= FORMAT_CSV; i++) {
		if (strcmp(NAMES[i], name) == 0) {
			cli->format = (enum cli_format)i;
			return ERR_OK;
		}
	}
	return err_set(
		text, ERR_USAGE,
		"-o must be table, json, ndjson, tsv or csv, not \"%.32s\"",
		name);
}

static enum err take_decimal(struct cli *cli, struct err_text *text)
{
	const char *mark = cli_option(cli, "decimal");

	if (!mark)
		return ERR_OK;
	if (strcmp(mark, "point") != 0 && strcmp(mark, "comma") != 0)
		return err_set(text, ERR_USAGE,
			       "--decimal must be point or comma");
	cli->decimal = strcmp(mark, "comma") == 0 ? ',' : '.';
	return ERR_OK;
}

enum err cli_parse_values(struct cli *cli, int first, struct err_text *text)
{
	enum err e = ERR_OK;

	for (int i = first; !e && i < cli->given_count; i++) {
		struct cli_given *g = &cli->given[i];

		if (g->value)
			e = option_value_parse(
				&g->number,
				find_option(cli, g->name, strlen(g->name)),
				g->value, text);
	}
	return e;
}

static enum err take_wait(struct cli *cli, struct err_text *text)
{
	const char *wait = cli_option(cli, "wait");

	cli->finalized = true;
	if (wait && !find_option(cli, "wait", strlen("wait"))->value)
		wait = NULL; /* The command has its own option of this name. */
	if (wait && strcmp(wait, "accepted") == 0)
		cli->finalized = false;
	else if (wait && strcmp(wait, "finalized") != 0 &&
		 strcmp(wait, "finalised") != 0)
		return err_set(text, ERR_USAGE,
			       "--wait must be accepted or finalized");
	cli->timeout_given = cli_option(cli, "timeout") != NULL;
	cli->timeout_ms = cli_value(cli, "timeout", 30) * 1000;
	return ERR_OK;
}

static const char *from(const struct cli *cli, const char *option,
			const char *variable)
{
	const char *value = cli_option(cli, option);

	return value ? value : getenv(variable);
}

bool cli_names_socket_alone(const struct cli *cli)
{
	return from(cli, "socket", "BCAI_GOV_SOCKET") &&
	       !from(cli, "data-dir", "BCAI_GOV_DATA_DIR");
}

/* Root means the site of this server, unless it has a node of its own, creates
 * one, or names another. */
static bool means_site(const struct cli *cli)
{
	const enum cli_command_id c = cli->command;

	return geteuid() == 0 && c != CLI_SETUP && c != CLI_INIT &&
	       c != CLI_JOIN && c != CLI_RESTORE && c != CLI_GENESIS_ENTRY &&
	       c != CLI_VALIDATOR_IMPORT &&
	       !from(cli, "node", "BCAI_GOV_NODE") &&
	       file_is_there(DEFAULT_DIR_SERVICE, "public-url.json") &&
	       !file_is_there(cli->data_dir, "genesis.json") &&
	       !file_is_there(cli->data_dir, "keys/node.key");
}

static enum err take_places(struct cli *cli, struct err_text *text)
{
	const char *dir = from(cli, "data-dir", "BCAI_GOV_DATA_DIR");
	const char *socket = from(cli, "socket", "BCAI_GOV_SOCKET");
	const char *keys = from(cli, "keys", "BCAI_GOV_KEYS");
	enum err e = ERR_OK;

	if (dir)
		e = file_path(cli->data_dir, dir, "");
	else
		e = default_dir(cli->data_dir);
	if (dir && !e)
		snprintf(cli->data_dir, sizeof(cli->data_dir), "%s", dir);
	if (!e && socket && strlen(socket) < sizeof(cli->socket))
		snprintf(cli->socket, sizeof(cli->socket), "%s", socket);
	else if (!e)
		e = file_path(cli->socket, cli->data_dir, "admin.sock");
	if (!e && keys && strlen(keys) < sizeof(cli->keys))
		snprintf(cli->keys, sizeof(cli->keys), "%s", keys);
	else if (!e)
		e = file_path(cli->keys, cli->data_dir, "keys");
	/* Root's own keys stay out of the service's reach. */
	if (!e && !dir && !socket && means_site(cli)) {
		snprintf(cli->data_dir, sizeof(cli->data_dir),
			 DEFAULT_DIR_SERVICE);
		e = file_path(cli->socket, DEFAULT_DIR_SERVICE, "admin.sock");
	}
	if (e)
		return err_set(text, ERR_USAGE,
			       "the path of the data directory, socket or key "
			       "directory is too long");
	return ERR_OK;
}

enum err cli_parse(struct cli *cli, int argc, char **argv,
		   struct err_text *text)
{
	struct parse p = {
		.cli = cli, .argc = argc, .argv = argv, .at = 1, .text = text};
	enum err e = ERR_OK;

	memset(cli, 0, sizeof(*cli));
	cli->command = CLI_COMMAND_COUNT;
	cli->finalized = true;
	cli->terminal = isatty(STDOUT_FILENO);
	cli->progress = isatty(STDERR_FILENO);
	cli->color = cli->terminal && !getenv("NO_COLOR");
	while (!e && p.at < argc)
		e = take(&p);
	/* Known before anything else can go wrong, so that errors come in the
	 * format asked for. */
	if (take_format(cli, e ? NULL : text) && !e)
		e = ERR_USAGE;
	cli->yes = cli_flag(cli, "yes");
	cli->dry_run = cli_flag(cli, "dry-run");
	if (!e)
		e = take_decimal(cli, text);
	if (!e && !cli_flag(cli, "help"))
		e = cli_parse_values(cli, 0, text);
	if (!e)
		e = take_wait(cli, text);
	if (!e)
		e = take_places(cli, text);
	if (e || cli_flag(cli, "help") || cli_flag(cli, "version"))
		return e;
	if (cli->command == CLI_COMMAND_COUNT)
		return err_set(text, ERR_USAGE, "no command was given");
	return check_words(cli, text);
}

void cli_free(struct cli *cli)
{
	admin_client_close(&cli->client);
	passphrase_free(&cli->passphrase);
	free(cli->words);
	free(cli->given);
	cli->words = NULL;
	cli->given = NULL;
}

/* --- Options --- */

bool cli_takes(const struct cli *cli, const char *name)
{
	return find_option(cli, name, strlen(name)) != NULL;
}

const char *cli_option(const struct cli *cli, const char *name)
{
	const char *value = NULL;

	assert(find_option(cli, name, strlen(name)));
	for (int i = 0; i < cli->given_count; i++) {
		if (strcmp(cli->given[i].name, name) == 0)
			value = cli->given[i].value ? cli->given[i].value : "";
	}
	return value;
}

bool cli_flag(const struct cli *cli, const char *name)
{
	return cli_option(cli, name) != NULL;
}

const char *cli_option_next(const struct cli *cli, const char *name, int *at)
{
	assert(find_option(cli, name, strlen(name)));
	for (; *at < cli->given_count; (*at)++) {
		if (strcmp(cli->given[*at].name, name) == 0)
			return cli->given[(*at)++].value;
	}
	return NULL;
}

uint64_t cli_value(const struct cli *cli, const char *name, uint64_t otherwise)
{
	assert(find_option(cli, name, strlen(name))->type != VALUE_TEXT);
	for (int i = 0; i < cli->given_count; i++) {
		if (strcmp(cli->given[i].name, name) == 0)
			otherwise = cli->given[i].number;
	}
	return otherwise;
}

enum err cli_duration(const char *given, uint64_t *ms, struct err_text *text)
{
	if (span_parse(ms, given))
		return ERR_OK;
	return err_set(
		text, ERR_USAGE,
		"\"%.32s\" is not a duration such as 30d, 12h, 90m or 45s",
		given);
}

uint32_t cli_named(const char *word, const char *(*name_of)(uint32_t))
{
	for (uint32_t i = 1; name_of(i); i++) {
		if (strcasecmp(name_of(i), word) == 0)
			return i;
	}
	return 0;
}

enum err cli_tokens(const char *given, uint64_t *micro, struct err_text *text)
{
	if (!option_value_tokens(micro, given) || *micro == 0)
		return err_set(
			text, ERR_USAGE,
			"\"%.64s\" is not a token amount; write a positive "
			"number with at most 6 decimals and no thousands "
			"separators, such as 1500.25",
			given);
	return ERR_OK;
}
