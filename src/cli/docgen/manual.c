#include "cli/docgen/manual.h"

#include "cli/core/commands.h"
#include "cli/docgen/tables.h"
#include "config/version.h"

#include <ctype.h>
#include <string.h>
#include <utf8proc.h>

#define ELLIPSIS 0x2026

/* Write plain text as ASCII roff, so that nothing in it is read as a request
 * or an escape sequence. */
static void put(FILE *out, const char *text)
{
	bool starts_line = true;

	while (*text) {
		utf8proc_int32_t c;
		const utf8proc_ssize_t size =
			utf8proc_iterate((const uint8_t *)text, -1, &c);

		if (size <= 0)
			return;
		if (starts_line && (c == '.' || c == '\'' || c == ELLIPSIS))
			fputs("\\&", out);
		if (c == '\\')
			fputs("\\e", out);
		else if (c == '-')
			fputs("\\-", out);
		else if (c == '"')
			fputs("\\(dq", out);
		else if (c == ELLIPSIS)
			fputs("...", out);
		else if (c > 0x7f)
			fprintf(out, "\\[u%04X]", (unsigned)c);
		else
			fputc(c, out);
		starts_line = c == '\n';
		text += size;
	}
}

static void put_paragraph(FILE *out, const char *text)
{
	put(out, text);
	fputc('\n', out);
}

/* Write a term and its description. The caller ends the sentence. */
static void begin_entry(FILE *out, const char *term, const char *text)
{
	fputs(".TP\n.B ", out);
	put_paragraph(out, term);
	put(out, text);
}

static void put_entries(FILE *out, const struct doc_entry *entries)
{
	for (; entries->term; entries++) {
		begin_entry(out, entries->term, entries->text);
		fputs(".\n", out);
	}
}

static void put_data_files(FILE *out)
{
	fputs(".SH FILES\nAll paths are relative to the data directory.\n",
	      out);
	for (enum data_scope scope = 0; scope < DATA_SCOPES; scope++) {
		fputs(".PP\n", out);
		put_paragraph(out, DOC_DATA_SCOPES[scope]);
		for (const struct data_file *f = DATA_FILES; f->pattern; f++) {
			if (f->scope != scope)
				continue;
			begin_entry(out, f->pattern, f->doc);
			fputs(".\n", out);
		}
	}
}

static void put_options(FILE *out, const struct cli_option *options)
{
	for (; options->name; options++) {
		char label[CLI_OPTION_LABEL_BYTES];

		cli_option_label(label, options);
		begin_entry(out, label, options->doc);
		fputs(options->many ? " (repeatable).\n" : ".\n", out);
	}
}

static void put_command(FILE *out, const struct cli_command *c)
{
	fputs(".SS \"", out);
	put(out, c->words);
	if (c->arguments[0]) {
		fputc(' ', out);
		put(out, c->arguments);
	}
	fputs("\"\n", out);
	put(out, c->doc);
	fputs(".\n", out);
	if (c->details)
		put_paragraph(out, c->details);
	if (c->alias) {
		fputs("Alias:\n.BR \"", out);
		put(out, c->alias);
		fputs("\" .\n", out);
	}
	put_options(out, cli_options_of(c));
}

static void put_group(FILE *out, enum cli_group group)
{
	fputs(".SH \"", out);
	for (const char *t = cli_group_title(group); *t; t++)
		fputc(toupper((unsigned char)*t), out);
	fputs("\"\n", out);
	for (int i = 0; i < CLI_COMMAND_COUNT; i++) {
		const struct cli_command *c =
			cli_command((enum cli_command_id)i);

		if (c->group == group)
			put_command(out, c);
	}
}

static void put_actions(FILE *out)
{
	fputs(".SH ACTIONS\n", out);
	put_paragraph(out, DOC_CLI_ACTIONS);
	for (const struct cli_action *a = CLI_ACTION_FORMS; a->form; a++) {
		begin_entry(out, a->form, a->doc);
		fputs(".\n", out);
	}
}

static void put_title(FILE *out, const char *page)
{
	fprintf(out,
		".TH %s 2027-01-01 \"bcai\\-gov %s\" \"BCAI governance\"\n",
		page, version_release());
}

void manual_cli(FILE *out)
{
	put_title(out, "BCAI\\-GOV 1");
	fputs(".SH NAME\n"
	      "bcai\\-gov \\- propose, vote, verify and run nodes of a "
	      "governance network\n"
	      ".SH SYNOPSIS\n"
	      ".B bcai\\-gov\n"
	      "[\\fIOPTION\\fR...] \\fICOMMAND\\fR [\\fIARGUMENT\\fR...]\n"
	      ".br\n.B bcai\\-gov help\n"
	      "[\\fIGROUP\\fR | \\fICOMMAND\\fR | \\fB\\-\\-all\\fR]\n"
	      ".SH DESCRIPTION\n",
	      out);
	put_paragraph(out, DOC_CLI_DESCRIPTION);
	fputs(".SH OPTIONS\n", out);
	put_options(out, CLI_GLOBAL_OPTIONS);
	for (int g = 0; g < CLI_GROUP_COUNT; g++)
		put_group(out, (enum cli_group)g);
	put_actions(out);
	fputs(".SH EXIT STATUS\n", out);
	put_entries(out, DOC_CLI_EXITS);
	fputs(".SH ENVIRONMENT\n", out);
	put_entries(out, DOC_CLI_ENVIRONMENT);
	fputs(".SH EXAMPLES\n"
	      "Start a local test network, submit a proposal, vote on it and "
	      "verify the receipt of the ballot:\n"
	      ".PP\n.nf\n"
	      "bcai\\-gov testnet up \\-\\-dir /tmp/net\n"
	      "export BCAI_GOV_DATA_DIR=/tmp/net/node0\n"
	      "export BCAI_GOV_KEYS=/tmp/net/keys\n"
	      "bcai\\-gov proposal submit \\-\\-as henry_dao \\-\\-type "
	      "emergency \\-\\-title \\(dqThe roof leaks\\(dq\n"
	      "bcai\\-gov vote 1 for \\-\\-as bob_dev\n"
	      "bcai\\-gov tally 1 \\-\\-explain\n"
	      "bcai\\-gov receipt get \\fITX\\fR > receipt.json\n"
	      "bcai\\-gov receipt verify receipt.json\n"
	      ".fi\n.PP\n"
	      "Create an election, and rank its options once voting has "
	      "opened:\n"
	      ".PP\n.nf\n"
	      "bcai\\-gov election create \\-\\-as henry_dao \\-\\-title Roof "
	      "\\-\\-method schulze \\e\n"
	      "    \\-\\-option Slate \\-\\-option Tiles \\-\\-option Metal\n"
	      "bcai\\-gov election vote 2 Tiles Slate \\-\\-as bob_dev\n"
	      "bcai\\-gov election show 2\n"
	      ".fi\n"
	      ".SH SEE ALSO\n"
	      ".BR bcai\\-govd (8)\n",
	      out);
}

/* --- The daemon --- */

static void put_setting(FILE *out, const struct doc_setting *setting)
{
	const struct doc_values values = doc_values_of(setting);

	begin_entry(out, setting->key, setting->text);
	fputs(values.preset ? " (default: " : " (required", out);
	put(out, values.preset ? values.preset : "");
	if (values.range[0])
		fprintf(out, "; range: %s", values.range);
	fputs(").\n", out);
}

static void put_settings(FILE *out)
{
	fputs(".SH CONFIGURATION\n", out);
	for (const struct doc_section *s = DOC_SETTINGS; s->title; s++) {
		fprintf(out, ".SS \"%s\"\n", s->title);
		if (s->introduction)
			put_paragraph(out, s->introduction);
		for (const struct doc_setting *at = s->settings; at->key; at++)
			put_setting(out, at);
	}
}

void manual_daemon(FILE *out)
{
	put_title(out, "BCAI\\-GOVD 8");
	fputs(".SH NAME\n"
	      "bcai\\-govd \\- run a node of a governance network\n"
	      ".SH SYNOPSIS\n"
	      ".B bcai\\-govd\n"
	      "[\\fB\\-\\-config\\fR \\fIFILE\\fR] [\\fB\\-\\-data\\-dir\\fR "
	      "\\fIDIR\\fR] [\\fB\\-\\-set\\fR \\fIKEY=VALUE\\fR]... "
	      "[\\fB\\-\\-check\\-config\\fR] [\\fB\\-\\-print\\-config\\fR] "
	      "[\\fB\\-\\-version\\fR]\n"
	      ".SH DESCRIPTION\n",
	      out);
	put_paragraph(out, DOC_DAEMON_DESCRIPTION);
	fputs(".SH OPTIONS\n", out);
	put_entries(out, DOC_DAEMON_OPTIONS);
	fputs(".SH SIGNALS\n", out);
	put_entries(out, DOC_DAEMON_SIGNALS);
	put_settings(out);
	fputs(".SH EXIT STATUS\n", out);
	put_entries(out, DOC_DAEMON_EXITS);
	fputs(".SH ENVIRONMENT\n", out);
	put_entries(out, DOC_DAEMON_ENVIRONMENT);
	put_data_files(out);
	fputs(".SH SEE ALSO\n.BR bcai\\-gov (1)\n", out);
}
