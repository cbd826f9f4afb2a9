/* What every command of `bcai-gov` gets: its words and options, where to
 * print, and which node to ask.
 *
 * A command is one function with a description, see commands.h; it
 * prints its result through cli_emit() and returns the exit code. Results go
 * to stdout and everything else to stderr. */
#ifndef BCAI_CLI_CLI_H
#define BCAI_CLI_CLI_H

#include "admin/client.h"
#include "admin/json/json.h"
#include "base/bytes.h"
#include "base/files.h"
#include "cli/core/commands.h"
#include "cli/core/output.h"
#include "governance/power/token.h"

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

enum cli_format {
	FORMAT_TABLE,
	FORMAT_JSON,
	FORMAT_NDJSON,
	FORMAT_TSV,
	FORMAT_CSV
};

struct cli_given {
	const char *name;
	const char *value; /* NULL for a flag */
	uint64_t number;   /* the parsed value of a typed option */
};

struct cli {
	enum cli_command_id command;
	const char *name;   /* of the command as typed: maybe its alias */
	const char *topic;  /* group or first word that help is requested for */
	bool help_all;	    /* help --all */
	const char **words; /* arguments of the command */
	int word_count;
	struct cli_given *given;
	int given_count;

	enum cli_format format;
	char decimal;	/* '.' or ',' by --decimal, else 0 */
	bool color;	/* of stdout */
	bool terminal;	/* stdout is one */
	bool progress;	/* stderr is a terminal */
	bool finalized; /* --wait */
	bool yes;
	bool dry_run;
	bool offline; /* see cli_signs_offline */
	bool timeout_given;
	bool has_shown; /* data from the node has been displayed */
	uint64_t timeout_ms;
	char data_dir[FILE_PATH_BYTES];
	char socket[FILE_PATH_BYTES];
	char keys[FILE_PATH_BYTES];
	const char *signer; /* its key signs; NULL: that of --as */
	const struct secret_key *signer_key; /* lent; then that is a label */
	struct remote *remote;	       /* NULL: the node is on the socket */
	struct hash link_genesis;      /* that a link names; zeros: none */
	struct admin_client *client;   /* NULL until first needed */
	struct passphrase *passphrase; /* of --passphrase-file, once read */
	/* The name by which the user chose the recipient of a transfer or
	 * delegation, or NULL. For display only. */
	const char *recipient;
	/* The names of the voters of encrypted ballots, by account index, or
	 * NULL. For display only. */
	const json_t *voters;
	struct power_token token; /* of cli_power_token() */
	bool has_requested_token;
	bool knows_protocol; /* of the network at the socket */
	bool knows_token;    /* or that the network has none */
	/* Removes the command's unfinished work if memory runs out; or NULL. */
	void (*undo)(const struct cli *cli);
};

/* --- Arguments (args.c) --- */

/* Take argv apart. ERR_USAGE with a sentence. Sets cli->command to
 * CLI_COMMAND_COUNT when no command was named (help or version was asked). */
enum err cli_parse(struct cli *cli, int argc, char **argv,
		   struct err_text *text) MUST_USE;
void cli_free(struct cli *cli);
/* Then the default data directory may be another node's. */
bool cli_names_socket_alone(const struct cli *cli);
/* Does the command know an option of that name? */
bool cli_takes(const struct cli *cli, const char *name);
/* The option's last value, or NULL. The name must stand in the table. */
const char *cli_option(const struct cli *cli, const char *name);
bool cli_flag(const struct cli *cli, const char *name);
/* The values of an option that may be repeated, one after the other; begin
 * with *at = 0; NULL at the end. */
const char *cli_option_next(const struct cli *cli, const char *name, int *at);
/* The value of a typed option, or `otherwise` if it was not given. */
uint64_t cli_value(const struct cli *cli, const char *name, uint64_t otherwise);
/* Parse the typed options from `given[first]` on. ERR_USAGE. */
enum err cli_parse_values(struct cli *cli, int first, struct err_text *text);
/* "30000.5" as micro-tokens, above 0. ERR_USAGE. */
enum err cli_tokens(const char *given, uint64_t *micro,
		    struct err_text *text) MUST_USE;
/* "30d", "12h", "90m", "45s", above 0. ERR_USAGE. */
enum err cli_duration(const char *given, uint64_t *ms,
		      struct err_text *text) MUST_USE;
/* The number, from 1 on, whose name the word is in either case; 0: of none. */
uint32_t cli_named(const char *word, const char *(*name_of)(uint32_t));

/* --- Results (emit.c) --- */

/* Print `value` (stolen) in the format asked for; `table` is for people. */
int cli_emit(struct cli *cli, json_t *value,
	     void (*table)(struct cli *cli, const json_t *value));
/* Put `data` into a file that an option names: in its place all at once, or
 * into a pipe or device that stands there. */
enum err cli_save(const char *path, const void *data, size_t size,
		  struct err_text *text) MUST_USE;
/* `value` (stolen) is for the file that --file names: `saved` tells of it. With
 * none people get the same text. */
int cli_emit_file(struct cli *cli, json_t *value,
		  void (*saved)(struct cli *cli, const json_t *value));
/* Tell what went wrong, on stdout as {"error":…} for -o json and ndjson, else
 * on stderr. Returns the exit code that belongs to it. */
int cli_fail(const struct cli *cli, const struct admin_error *error);
int cli_fail_code(const struct cli *cli, enum err code, const char *context);
/* Like cli_fail_code(), but `message` and `hint` replace the error's generic
 * sentence and hint. */
int cli_fail_with(const struct cli *cli, enum err code, const char *message,
		  const char *hint);
/* What cli_fail_code tells. Returns `code`. */
enum err cli_error_set(struct admin_error *error, enum err code,
		       const char *context);
/* The same where a refusal concerns a transaction: always exit 1, except for
 * what kept it from being sent. */
int cli_refused(const struct cli *cli, const struct admin_error *error);
enum cli_exit cli_exit_of(enum err code);
/* A line for people, on stderr. */
void cli_note(const struct cli *cli, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* Ask on the terminal; true at once with --yes. Without a terminal the answer
 * is no. */
bool cli_confirm(const struct cli *cli, const char *question);

/* --- The node (node.c) --- */

/* Call a method; *result is the caller's. On failure the error was told, and
 * the return is the exit code; 0 for success. `params` is stolen. */
int cli_call(struct cli *cli, const char *method, json_t *params,
	     json_t **result);
/* The same, without telling. */
enum err cli_ask(struct cli *cli, const char *method, json_t *params,
		 json_t **result, struct admin_error *error) MUST_USE;
/* Like cli_ask(), but the socket may belong to any protocol version. */
enum err cli_ask_raw(struct cli *cli, const char *method, json_t *params,
		     json_t **result, struct admin_error *error) MUST_USE;
/* Refuse a network with an unknown protocol version. cli_ask() does so before
 * it reads the ledger. */
enum err cli_check_protocol(struct cli *cli,
			    struct admin_error *error) MUST_USE;
/* What these actions (as the node writes them) would do on their chain now,
 * for show_simulation; NULL when they are for none. `params` of
 * action.simulate are stolen. */
json_t *cli_simulate(struct cli *cli, const json_t *actions, json_t *params);
#define CLI_PAGE_ROWS 200u /* the most rows that a node returns in one page */
/* Like cli_call(), but wait for data that the node is still fetching. Borrows
 * `params`, and sets its cursor for the next page, or removes it at the end. */
int cli_next_page(struct cli *cli, const char *method, json_t *params,
		  json_t **page);
/* The same, but returns an error instead of reporting it. Waits for at most
 * *wait_ms while the node fetches the rows, and subtracts the time waited. */
enum err cli_ask_page(struct cli *cli, const char *method, json_t *params,
		      uint64_t *wait_ms, json_t **page,
		      struct admin_error *error) MUST_USE;
/* All pages of a list, at most `limit` rows (0: all). */
int cli_call_pages(struct cli *cli, const char *method, json_t *params,
		   const char *member, uint64_t limit, json_t **list);
/* The same, but rows that the node is still fetching are waited for only
 * `wait_ms` in all, and are no failure: *list has those before them, and
 * `lacking` says why. Its code is ERR_OK for a whole list. */
int cli_call_pages_held(struct cli *cli, const char *method, json_t *params,
			const char *member, uint64_t limit, uint64_t wait_ms,
			json_t **list, struct admin_error *lacking);
/* A list, shown, as many rows as --limit says. */
int cli_list(struct cli *cli, const char *method, json_t *params,
	     const char *member,
	     void (*table)(struct cli *cli, const json_t *value));
/* The same of a list that comes whole. */
int cli_list_whole(struct cli *cli, const char *method, json_t *params,
		   const char *member,
		   void (*table)(struct cli *cli, const json_t *value));
/* The method's result, shown. With --dry-run a method that changes something
 * is not called, but told. */
int cli_show(struct cli *cli, const char *method, json_t *params,
	     void (*table)(struct cli *cli, const json_t *value));
/* The same for what the first word numbers: the parameter `name`. */
int cli_show_numbered(struct cli *cli, const char *method, const char *name,
		      void (*table)(struct cli *cli, const json_t *value));
/* A word that must be a number (of a proposal, a height), also as it is shown:
 * #7, 1,234. ERR_USAGE. */
enum err cli_word_number(const struct cli *cli, int index, uint64_t *out,
			 struct err_text *text) MUST_USE;
bool cli_shown_number(const char *word, uint64_t *out);
/* The same for what counts from 1, as proposals do; `things` begin the sentence
 * that says so. */
enum err cli_word_ordinal(const struct cli *cli, int index, const char *things,
			  uint32_t *out, struct err_text *text) MUST_USE;
/* {name: number} */
json_t *cli_params_number(const char *name, uint64_t value);
json_t *cli_params_text(const char *name, const char *value);
/* One member, one vote? For wording: false when the node does not say. */
bool cli_counts_heads(struct cli *cli);
/* The token that gives voting power. NULL if the network has none, or if no
 * node responds. */
const struct power_token *cli_power_token(struct cli *cli);
/* Whether the command has already reached a node. */
bool cli_has_node(const struct cli *cli);
/* In the directory of a network that `testnet up` made. */
#define CLI_TESTNET_FILE "testnet.json"
/* Whether the socket belongs to a node of such a network. */
bool cli_is_testnet_node(const char *socket);
/* The network's time in node.status: the node's, or a later block's. */
uint64_t cli_network_ms(const json_t *status);
/* The bytes of a text; none of NULL. Borrowed. */
struct bytes cli_bytes(const char *text);

#endif
