#include "cli/governance/record_source.h"

#include "admin/proven/signature_workers.h"
#include "cli/core/amounts.h"
#include "cli/core/epochs.h"
#include "cli/core/saved_responses.h"
#include "cli/governance/hidden_record.h"
#include "cli/governance/record_download.h"
#include "cli/governance/signature_report.h"
#include "cli/signing/sign.h"

#include <sys/stat.h>

const struct cli_option RECORD_LIST_OPTIONS[] = {
	OPTION_LIMIT, OPTION_RECORD, OPTION_TRUST_VALIDATORS, OPTIONS_END};

enum err record_recount(json_t **tally, struct bulletin *bulletin,
			const json_t *file,
			const struct recount_subject *subject,
			struct err_text *text)
{
	struct epoch_proofs epochs = {NULL, 0};
	const enum err e =
		epochs_read(&epochs, json_object_get(file, "epochs"), text)
			? ERR_CHECK_FAILED
			: recount_record(tally, bulletin, file, &epochs,
					 subject, text);

	epochs_free(&epochs);
	return e;
}

int record_fail(const struct cli *cli, enum err code,
		const struct err_text *text)
{
	struct admin_error error;

	if (!text->hint)
		return cli_fail_code(cli, code, text->text);
	cli_error_set(&error, code, text->text);
	snprintf(error.hint, sizeof(error.hint), "%s", text->hint);
	return cli_fail(cli, &error);
}

static void replace_node(struct cli *cli, const struct opened_record *r,
			 uint64_t number)
{
	cli->offline = true;
	cli->token = r->report.token;
	cli->has_requested_token = true;
	cli->knows_token = true;
	amounts_use_token(json_object_get(r->tally, "token"));
	saved_responses_use(r->report.responses, number);
}

int record_open(struct cli *cli, struct opened_record *r)
{
	struct recount_subject subject = {.genesis = &r->genesis,
					  .report = &r->report};
	struct hidden_record *hidden = hidden_record_new(cli);
	struct err_text text = {""};
	json_auto_t *file = NULL;
	enum err e = cli_word_number(cli, 0, &subject.number, &text);

	if (!e)
		e = cli_known_network(cli, &r->genesis, &text);
	if (!e)
		e = record_read_file(&file, cli_option(cli, "record"), &subject,
				     &text);
	if (!e)
		e = record_recount(&r->tally, &hidden->bulletin, file, &subject,
				   &text);
	signature_workers_free(subject.workers);
	hidden_record_free(hidden);
	if (e)
		return record_fail(cli, e, &text);
	signature_report_gap(&r->gap, r->tally);
	replace_node(cli, r, subject.number);
	return CLI_EXIT_OK;
}

void record_close(struct opened_record *r)
{
	saved_responses_use(NULL, 0);
	report_fini(&r->report);
	json_decref(r->tally);
}

int record_source_run(struct cli *cli, cli_handler *command)
{
	struct opened_record r = {0};
	struct admin_error error;

	if (!cli_option(cli, "record"))
		return command(cli);

	int code = record_open(cli, &r);

	if (!code && verdict_refuses(cli, &r.gap, &error))
		code = cli_fail(cli, &error);
	if (!code && *r.gap.why.text)
		cli_note(cli, "only certified by the validators: %s",
			 r.gap.why.text);
	if (!code)
		code = command(cli);
	record_close(&r);
	return code;
}

bool record_would_overwrite(const struct cli *cli, const char *output,
			    const char *input, struct err_text *text)
{
	const char *target = cli_option(cli, output);
	const char *source = cli_option(cli, input);
	struct stat written;
	struct stat read;

	if (!target || !source || stat(target, &written) != 0 ||
	    stat(source, &read) != 0 || !S_ISREG(read.st_mode) ||
	    written.st_dev != read.st_dev || written.st_ino != read.st_ino)
		return false;
	err_set(text, ERR_USAGE,
		"--%s would overwrite the file of --%s; choose another name",
		output, input);
	return true;
}
