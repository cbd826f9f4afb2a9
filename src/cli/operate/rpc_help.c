#include "cli/operate/rpc_help.h"

#include "admin/schema/enums.h"
#include "base/arena.h"
#include "cli/core/help.h"

#include <stdlib.h>
#include <string.h>

#define DOC_INDENT "      "

/* A paragraph that is built from pieces, and then wrapped. */
struct paragraph {
	FILE *out;
	char *text;
	size_t size;
};

static void paragraph_begin(struct paragraph *p)
{
	p->out = open_memstream(&p->text, &p->size);
	if (!p->out)
		mem_exhausted();
}

static void paragraph_print(struct paragraph *p, const char *mark)
{
	if (fclose(p->out) != 0)
		mem_exhausted();
	help_paragraph(stdout, mark, p->text);
	free(p->text);
}

static const struct rpc_method *named_method(const struct cli *cli)
{
	const enum rpc_method_id id =
		rpc_method_find(cli->words[0], strlen(cli->words[0]));

	return id == RPC_METHOD_COUNT ? NULL : rpc_method(id);
}

static void print_method_names(void)
{
	struct paragraph names;

	paragraph_begin(&names);
	for (int id = 0; id < RPC_METHOD_COUNT; id++)
		fprintf(names.out, "%s ",
			rpc_method((enum rpc_method_id)id)->name);
	puts("\nMethods:");
	paragraph_print(&names, "  ");
}

static void print_usage(const struct rpc_method *m)
{
	struct paragraph usage;

	paragraph_begin(&usage);
	fprintf(usage.out, "bcai-gov rpc %s", m->name);
	for (const struct rpc_param *p = m->params; p->name; p++)
		fprintf(usage.out, p->required ? " %s=VALUE" : " [%s=VALUE]",
			p->name);
	paragraph_print(&usage, "usage: ");
}

static void print_values(const struct rpc_enum *type)
{
	struct paragraph values;

	paragraph_begin(&values);
	for (size_t i = 0; rpc_enum_value(type, i); i++)
		fprintf(values.out, "%s %s",
			i ? "," : "Values:", rpc_enum_value(type, i));
	paragraph_print(&values, DOC_INDENT);
}

static void print_params(const struct rpc_param *p)
{
	puts(p->name ? "\nParameters:" : "\nParameters: none");
	for (; p->name; p++) {
		const struct rpc_enum *type =
			p->values ? rpc_enum_of_type(p->values) : NULL;

		printf("  %s (%s%s)\n", p->name, rpc_kind_name(p->kind),
		       p->required ? ", required" : "");
		help_paragraph(stdout, DOC_INDENT, p->doc);
		if (type)
			print_values(type);
	}
}

static void print_field(const struct rpc_field *f)
{
	const bool has_unit =
		f->unit == UNIT_TIME || field_unit_is_quantity(f->unit);
	struct paragraph head;

	paragraph_begin(&head);
	fprintf(head.out, "%s (%s%s%s)", f->name, f->type, has_unit ? ", " : "",
		has_unit ? field_unit_name(f->unit) : "");
	paragraph_print(&head, "  ");
	help_paragraph(stdout, DOC_INDENT, f->doc);
}

/* A field without a name includes an object. The schema has no cycles. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static void print_fields(const struct rpc_field *f)
{
	for (; f && f->name; f++) {
		if (f->name[0])
			print_field(f);
		else
			print_fields(rpc_object_fields(f->type));
	}
}

static void print_errors(const enum err *e)
{
	if (*e != ERR_OK)
		puts("\nErrors:");
	for (; *e != ERR_OK; e++) {
		printf("  %s\n", error_name(*e));
		help_paragraph(stdout, DOC_INDENT, error_info(*e)->sentence);
	}
}

static void print_method(const struct rpc_method *m)
{
	print_usage(m);
	putchar('\n');
	help_paragraph(stdout, "", m->doc);
	if (m->role == RPC_OPERATE)
		puts("\nRequires the role operate.");
	print_params(m->params);
	puts(m->result->name ? "\nResult:" : "\nResult: {}");
	print_fields(m->result);
	print_errors(m->errors);
	puts("\ndoc/reference/rpc.md defines the types, units and shared "
	     "objects.");
}

int rpc_help_print(const struct cli *cli)
{
	struct admin_error error;

	if (cli->word_count == 0) {
		help_command(stdout, &COMMAND_RPC, cli->name);
		print_method_names();
		return CLI_EXIT_OK;
	}

	const struct rpc_method *method = named_method(cli);

	if (method) {
		print_method(method);
		return CLI_EXIT_OK;
	}
	cli_error_set(&error, ERR_RPC_METHOD, cli->words[0]);
	return rpc_help_fail(cli, &error);
}

int rpc_help_fail(const struct cli *cli, struct admin_error *error)
{
	const struct rpc_method *method = named_method(cli);

	if (method &&
	    (error->code == ERR_USAGE || error->code == ERR_RPC_PARAMS))
		snprintf(error->hint, sizeof(error->hint),
			 "`bcai-gov rpc %s --help` describes the parameters",
			 method->name);
	else if (!method && error->code == ERR_RPC_METHOD)
		snprintf(error->hint, sizeof(error->hint),
			 "`bcai-gov rpc --help` lists the methods");
	return cli_fail(cli, error);
}
