#include "cli/docgen/reference.h"

#include "admin/admin.h"
#include "admin/schema/commands.h"
#include "admin/schema/results.h"
#include "base/error.h"
#include "cli/core/commands.h"
#include "cli/docgen/manual.h"
#include "cli/operate/grafana.h"
#include "governance/detectors/detect.h"
#include "monitor/alerting.h"
#include "monitor/metrics_page.h"
#include "monitor/runbook.h"

#include <string.h>

/* --- Errors --- */

static const char *domain_of(int code)
{
	static const char *const DOMAINS[] = {
		"JSON-RPC",   "Node",
		"Peers",      "Consensus",
		"Governance", "Keys",
		"Chain",      "Storage",
		"Audit",      "Configuration and usage"};

	return code < 0 ? DOMAINS[0] : DOMAINS[code / 100];
}

static void write_errors(FILE *out)
{
	const char *domain = "";
	size_t count;
	const struct error_info *rows = error_table(&count);

	fputs("# Errors\n\n"
	      "Made from `src/base/error.h` by `make reference`.\n\n"
	      "Every error has a number and a name that never change, a "
	      "sentence and, where there\nis something to do, a hint. On the "
	      "socket an error is `{\"code\", \"message\",\n\"data\": "
	      "{\"name\", \"hint\", \"retry_after_ms\"}}`; the outcome of a "
	      "transaction carries the same\nnumbers. `bcai-gov -o json` "
	      "prints `{\"error\": {\"code\", \"name\", \"message\",\n"
	      "\"hint\"}}`.\n",
	      out);
	for (size_t i = 0; i < count; i++) {
		const char *here = domain_of((int)rows[i].code);

		if (rows[i].code == ERR_OK)
			continue;
		if (strcmp(here, domain) != 0)
			fprintf(out,
				"\n## %s\n\n| number | name | what happened | "
				"what to do |\n|---|---|---|---|\n",
				here);
		domain = here;
		fprintf(out, "| %d | `%s` | %s | %s |\n", (int)rows[i].code,
			rows[i].name, rows[i].sentence, rows[i].hint);
	}
}

/* --- Methods --- */

static void put_errors(FILE *out, const enum err *errors)
{
	for (const char *gap = ""; *errors != ERR_OK; errors++, gap = ", ")
		fprintf(out, "%s`%s` %d", gap, error_name(*errors),
			(int)*errors);
}

static bool is_object_name(const char *word, size_t size)
{
	for (const struct rpc_object *o = rpc_objects(); o->name; o++) {
		if (strlen(o->name) == size && memcmp(o->name, word, size) == 0)
			return true;
	}
	return false;
}

/* The name of an object, its first word, leads to its table. */
static void put_link(FILE *out, const char *type)
{
	int size = (int)strcspn(type, " ");

	fprintf(out, "[%.*s](#%.*s)", size, type, size, type);
}

static void put_type(FILE *out, const char *type)
{
	size_t size = strcspn(type, " ");

	if (is_object_name(type, size)) {
		put_link(out, type);
		type += size;
	}
	fputs(type, out);
}

static void put_fields(FILE *out, const struct rpc_field *fields)
{
	for (; fields->name; fields++) {
		fprintf(out, "| `%s` | ", fields->name);
		put_type(out, fields->type);
		fprintf(out, " | %s |\n", fields->doc);
	}
}

static void write_fields(FILE *out, const struct rpc_field *fields)
{
	if (!fields->name)
		return;
	fputs("\n| member | type | what |\n|---|---|---|\n", out);
	put_fields(out, fields);
}

/* With what another object has, too, where the first row says so. */
static void write_answer(FILE *out, const char *of,
			 const struct rpc_field *fields)
{
	bool is_more = fields->name && !fields->name[0];

	fprintf(out, "\n%s", of);
	if (is_more) {
		fputs(" the members of ", out);
		put_link(out, fields->type);
		fields++;
	}
	if (!fields->name)
		fputs(is_more ? ".\n" : " {}.\n", out);
	else
		fputs(is_more ? ", and\n" : "\n", out);
	write_fields(out, fields);
}

static void write_method(FILE *out, enum rpc_method_id id)
{
	const struct rpc_method *m = rpc_method(id);

	fprintf(out, "\n## %s\n\n%s\n\nRole: %s%s.", m->name, m->doc,
		m->role == RPC_OPERATE ? "operate" : "read",
		m->audited ? ", audited" : "");
	if (m->errors[0] != ERR_OK) {
		fputs(" Errors: ", out);
		put_errors(out, m->errors);
		fputs(".", out);
	}
	fputs("\n", out);
	if (m->params->name)
		fputs("\n| parameter | kind | required | what |\n"
		      "|---|---|---|---|\n",
		      out);
	for (const struct rpc_param *p = m->params; p->name; p++)
		fprintf(out, "| `%s` | %s | %s | %s |\n", p->name,
			rpc_kind_name(p->kind), p->required ? "yes" : "no",
			p->doc);
	write_answer(out, "Answer:", rpc_result_fields(id));
}

static void write_rpc_head(FILE *out)
{
	fputs("# The admin socket\n\n"
	      "Made from the tables in `src/admin/schema` by "
	      "`make reference`.\n\n"
	      "A Unix stream socket, JSON-RPC 2.0, one object a line, at most "
	      "1 MiB a line. Many\nrequests may be on their way at once; "
	      "answers come in any order and carry the id\nof their request. "
	      "Arrays of requests are not taken. Lists are paged: `limit`, "
	      "and\n`cursor` from one answer to the next, null at the end; a "
	      "page that takes long ends\nbefore its limit. An answer that "
	      "needs a block which is on its way to the disk waits\nfor it; "
	      "`not_ready` when that takes too long.\n\n"
	      "`admin.sock` is for the owner, root and the members of "
	      "`socket_group`;\n`socket_ro`, when set, is for everybody and "
	      "only reads. Calls that change the node are\nwritten to its "
	      "audit log, refused ones too; a transaction stands in its "
	      "block\ninstead.\n\n"
	      "[errors.md](errors.md) explains the errors. Of all methods: ",
	      out);
	put_errors(out, rpc_common_errors());
	fputs(".\n\n"
	      "A member named `checks[].name` is the `name` of each object of "
	      "the list `checks`,\n`weight.signed` the `signed` of the object "
	      "`weight`; `states{}` is an object with a\nmember for each name. "
	      "Pages like `governance.md` stand in [spec](../spec). Types:\n\n"
	      "| type | as JSON |\n|---|---|\n"
	      "| number | an integer |\n"
	      "| decimal | a string of decimal digits: an integer that may be "
	      "too large for a number |\n"
	      "| time | the same: milliseconds since 1970, UTC |\n"
	      "| hash | a string of 64 lower-case hex digits: a hash, an id or "
	      "a public key |\n"
	      "| hex | a string of lower-case hex digits: bytes |\n"
	      "| data | the same behind `0x`, as EVM chains write bytes |\n"
	      "| address | `0x` and 40 hex digits, in mixed case (EIP-55) |\n"
	      "| string, boolean, object | as they are |\n"
	      "| another word | an object of the table below that has this "
	      "name "
	      "|\n"
	      "| … or null, … or absent | null, or no such member, where there "
	      "is nothing to tell |\n",
	      out);
}

/* --- Events --- */

static void write_events(FILE *out)
{
	static const enum admin_event_type TYPES[] = {
#define EVENT_TYPE(symbol, name) ADMIN_EVENT_##symbol,
		RPC_EVENTS(EVENT_TYPE)
#undef EVENT_TYPE
	};
	static const char *const NAMES[] = {
#define EVENT_TYPE(symbol, name) name,
		RPC_EVENTS(EVENT_TYPE)
#undef EVENT_TYPE
	};

	fputs("\n# Events\n\nThe `event` of a notification, by its `type`.\n",
	      out);
	for (size_t i = 0; i < sizeof(TYPES) / sizeof(TYPES[0]); i++) {
		char head[128];

		snprintf(head, sizeof(head), "`%s`: %s;", NAMES[i],
			 rpc_event_doc(TYPES[i]));
		write_answer(out, head, rpc_event_fields(TYPES[i]));
	}
}

static void write_rpc(FILE *out)
{
	write_rpc_head(out);
	for (int i = 0; i < RPC_METHOD_COUNT; i++)
		write_method(out, (enum rpc_method_id)i);
	fputs("\n# Objects\n\nWhat several answers contain.\n", out);
	for (const struct rpc_object *o = rpc_objects(); o->name; o++) {
		fprintf(out, "\n## %s\n", o->name);
		write_fields(out, o->fields);
	}
	write_events(out);
}

/* --- Completion --- */

static void write_first_words(FILE *out)
{
	const char *gap = "";

	for (int i = 0; i < CLI_COMMAND_COUNT; i++) {
		const char *words = cli_command((enum cli_command_id)i)->words;
		size_t size = strcspn(words, " ");
		bool seen = false;

		for (int k = 0; k < i && !seen; k++) {
			const char *other =
				cli_command((enum cli_command_id)k)->words;

			seen = strcspn(other, " ") == size &&
			       memcmp(other, words, size) == 0;
		}
		if (!seen) {
			fprintf(out, "%s%.*s", gap, (int)size, words);
			gap = " ";
		}
	}
}

/* The second words of commands that begin like command `id`; "" when a
 * command before it did. */
static void write_verbs(FILE *out, int id)
{
	const char *words = cli_command((enum cli_command_id)id)->words;
	size_t size = strcspn(words, " ");
	bool any = false;

	for (int k = 0; k < CLI_COMMAND_COUNT; k++) {
		const char *other = cli_command((enum cli_command_id)k)->words;

		if (strncmp(other, words, size) != 0 || other[size] != ' ')
			continue;
		if (!any && k < id)
			return;
		if (!any)
			fprintf(out, "\t%.*s) verbs=\"", (int)size, words);
		fprintf(out, "%s%s", any ? " " : "", other + size + 1);
		any = true;
	}
	if (any)
		fputs("\" ;;\n", out);
}

static void write_options(FILE *out, const struct cli_option *options)
{
	for (const char *gap = ""; options->name; options++, gap = " ")
		fprintf(out, "%s--%s", gap, options->name);
}

static void write_valued(FILE *out)
{
	for (const struct cli_option *o = CLI_GLOBAL_OPTIONS; o->name; o++) {
		if (o->value)
			fprintf(out, "--%s|", o->name);
	}
	fputs("-o", out);
}

#define EVENT_WORD(symbol, name)	      name " "
#define EVENT_WORDS			      RPC_EVENTS(EVENT_WORD)
#define ALERT_WORD(symbol, number, name, ...) name " "
#define ALERT_WORDS			      DETECTORS(ALERT_WORD)

/* Which words are there already; values of options. */
static void write_completion_head(FILE *out)
{
	fputs("# bash completion for bcai-gov, made from its table of "
	      "commands.\n"
	      "# The names of the keys in the folder that the words name.\n"
	      "_bcai_gov_keys() {\n"
	      "\tlocal i args=()\n"
	      "\tfor ((i = 1; i < ${#COMP_WORDS[@]}; i++)); do\n"
	      "\t\tcase ${COMP_WORDS[i]} in\n"
	      "\t\t--keys|--data-dir) args+=(\"${COMP_WORDS[@]:i:2}\") ;;\n"
	      "\t\tesac\n"
	      "\tdone\n"
	      "\tbcai-gov \"${args[@]}\" key list -o tsv 2>/dev/null |\n"
	      "\t\ttail -n +2 | cut -f 1\n"
	      "}\n"
	      "_bcai_gov() {\n"
	      "\tlocal cur=${COMP_WORDS[COMP_CWORD]}\n"
	      "\tlocal prev=${COMP_WORDS[COMP_CWORD-1]}\n"
	      "\tlocal first= cmd= verbs= options= words= i\n"
	      "\tfor ((i = 1; i < COMP_CWORD; i++)); do\n"
	      "\t\tcase ${COMP_WORDS[i]} in\n"
	      "\t\t",
	      out);
	write_valued(out);
	fputs(") ((i++)) ;;\n"
	      "\t\t-*) ;;\n"
	      "\t\t*)\n"
	      "\t\t\tif [ -z \"$first\" ]; then\n"
	      "\t\t\t\tfirst=${COMP_WORDS[i]}\n"
	      "\t\t\telif [ -z \"$cmd\" ]; then\n"
	      "\t\t\t\tcmd=\"$first ${COMP_WORDS[i]}\"\n"
	      "\t\t\tfi\n"
	      "\t\t\t;;\n"
	      "\t\tesac\n"
	      "\tdone\n"
	      "\tcase $prev in\n"
	      "\t-o|--output) COMPREPLY=($(compgen -W \"table json ndjson "
	      "tsv csv\" -- \"$cur\")); return ;;\n"
	      "\t--wait) COMPREPLY=($(compgen -W \"accepted finalized\" -- "
	      "\"$cur\")); return ;;\n"
	      "\t--type) COMPREPLY=($(compgen -W \"standard technical "
	      "emergency constitutional treasury parameter crosschain\" -- "
	      "\"$cur\")); return ;;\n"
	      "\t--state) COMPREPLY=($(compgen -W \"draft submitted voting "
	      "passed rejected cancelled expired queued executed "
	      "execution-failed\" -- \"$cur\")); return ;;\n"
	      "\t--kind) COMPREPLY=($(compgen -W \"" ALERT_WORDS
		      ADMIN_ALERT_EQUIVOCATION "\" -- \"$cur\")); return ;;\n"
	      "\t--sort) COMPREPLY=($(compgen -W \"number submitted closing "
	      "turnout\" -- \"$cur\")); return ;;\n"
	      "\t--by) COMPREPLY=($(compgen -W \"stake reputation\" -- "
	      "\"$cur\")); return ;;\n"
	      "\t--role) COMPREPLY=($(compgen -W \"auto observer\" -- "
	      "\"$cur\")); return ;;\n"
	      "\t--as|--not-voted|--proposer) COMPREPLY=($(compgen -W "
	      "\"$(_bcai_gov_keys)\" -- \"$cur\")); return ;;\n"
	      "\tesac\n",
	      out);
}

/* The words of a command, then what follows them. */
static void write_completion_words(FILE *out)
{
	fputs("\tif [ -z \"$first\" ] && [[ $cur != -* ]]; then\n"
	      "\t\tCOMPREPLY=($(compgen -W \"",
	      out);
	write_first_words(out);
	fputs("\" -- \"$cur\"))\n\t\treturn\n\tfi\n\tcase $first in\n", out);
	for (int i = 0; i < CLI_COMMAND_COUNT; i++)
		write_verbs(out, i);
	fputs("\tesac\n"
	      "\tif [ -n \"$verbs\" ] && [ -z \"$cmd\" ] && [[ $cur != -* ]]; "
	      "then\n"
	      "\t\tCOMPREPLY=($(compgen -W \"$verbs\" -- \"$cur\"))\n"
	      "\t\treturn\n"
	      "\tfi\n"
	      "\tif [[ $cur != -* ]]; then\n"
	      "\t\tcase ${cmd:-$first} in\n"
	      "\t\tkey*|voter*|delegate*|stake*) "
	      "words=$(_bcai_gov_keys) ;;\n"
	      "\t\tvote*) words=\"for against abstain\" ;;\n"
	      "\t\twatch*) words=\"" EVENT_WORDS "\" ;;\n"
	      "\t\twait*) words=\"height synced proposal draft submitted "
	      "voting passed rejected cancelled expired queued executed "
	      "execution-failed\" ;;\n"
	      "\t\t\"log level\"*) words=\"error warn info debug\" ;;\n"
	      "\t\tblock*) words=latest ;;\n"
	      "\t\t*) COMPREPLY=($(compgen -f -- \"$cur\")); return ;;\n"
	      "\t\tesac\n"
	      "\t\tCOMPREPLY=($(compgen -W \"$words\" -- \"$cur\"))\n"
	      "\t\treturn\n"
	      "\tfi\n",
	      out);
}

static void write_completion_options(FILE *out)
{
	fputs("\tcase ${cmd:-$first} in\n", out);
	for (int i = 0; i < CLI_COMMAND_COUNT; i++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)i);

		if (!cli_options_of(c)->name)
			continue;
		fprintf(out, "\t\"%s\"%s) options=\"", c->words,
			strcmp(c->words, "vote") == 0 ? "|\"vote \"[0-9]*"
						      : "");
		write_options(out, cli_options_of(c));
		fputs("\" ;;\n", out);
	}
	fputs("\tesac\n\tCOMPREPLY=($(compgen -W \"$options ", out);
	write_options(out, CLI_GLOBAL_OPTIONS);
	fputs("\" -- \"$cur\"))\n", out);
}

void reference_completion(FILE *out)
{
	write_completion_head(out);
	write_completion_words(out);
	write_completion_options(out);
	fputs("}\n"
	      "complete -o filenames -F _bcai_gov bcai-gov\n",
	      out);
}

/* --- The table of pages --- */

const struct reference *reference_table(void)
{
	static const struct reference TABLE[] = {
		{"errors", "doc/reference/errors.md", write_errors},
		{"rpc", "doc/reference/rpc.md", write_rpc},
		{"metrics", "doc/reference/metrics.md", metrics_page_write},
		{"runbook", "doc/runbook.md", runbook_write},
		{"rules", "contrib/prometheus/rules.yml",
		 alerting_write_default},
		{"scrape", "contrib/prometheus/prometheus.yml",
		 alerting_write_example},
		{"board", "contrib/grafana/board.json",
		 grafana_dashboard_write},
		{"bcai-gov.1", "doc/man/bcai-gov.1", manual_cli},
		{"bcai-govd.8", "doc/man/bcai-govd.8", manual_daemon},
		{"completion", "contrib/bcai-gov", reference_completion},
		{NULL, NULL, NULL},
	};

	return TABLE;
}
