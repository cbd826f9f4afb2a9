#include "cli/proof/receipt_record.h"

#include "cli/governance/hidden_record.h"
#include "cli/governance/record_download.h"
#include "cli/governance/record_source.h"
#include "cli/governance/signature_report.h"
#include "cli/proof/receipt_live.h"
#include "cli/remote/remote.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The receipt itself needs no node, so an outage must not delay it for long. */
#define LOOKUP_MS 5000u

/* The first proposal of the ballots that the file claims to prove, or 0. */
static uint32_t common_proposal(const json_t *file,
				const struct payload_vote *vote)
{
	const json_t *rows = json_object_get(
		json_array_get(json_object_get(file, "proofs"), 0), "records");
	char key[sizeof("5000000001")];

	for (uint32_t i = 0; i < vote->count; i++) {
		snprintf(key, sizeof(key), "%02x%08" PRIx32, (unsigned)'P',
			 vote->ballots[i].proposal);
		for (size_t k = 0; k < json_array_size(rows); k++)
			if (strcmp(json_get_text(json_array_get(rows, k),
						 "key"),
				   key) == 0)
				return vote->ballots[i].proposal;
	}
	return 0;
}

enum err receipt_record_compare(struct cli *cli, json_t *o,
				const struct cast_ballots *cast,
				const struct hash *genesis,
				struct err_text *text)
{
	struct hidden_record *hidden = hidden_record_new(cli);
	json_t *file = NULL;
	json_t *tally = NULL;
	enum err e =
		record_read_file(&file, cli_option(cli, "record"), NULL, text);
	const struct recount_subject subject = {
		genesis, common_proposal(file, cast->vote), cast};

	if (!e && subject.number == 0)
		e = err_set(
			text, ERR_CHECK_FAILED,
			"the receipt has no ballot on the record's proposal");
	if (!e)
		e = record_recount(&tally, &hidden->bulletin, file, &subject,
				   text);
	if (!e) {
		json_object_set(o, "record_height",
				json_object_get(tally, "checkpoint_height"));
		json_object_set(o, "ballots",
				json_object_get(tally, "statuses"));
		json_object_set(o, "signatures",
				json_object_get(tally, "signatures"));
		json_object_set(o, "binding",
				json_object_get(tally, "binding"));
	}
	hidden_record_free(hidden);
	json_decref(tally);
	json_decref(file);
	return e;
}

static const char *look_up(struct remote *r, const json_t *status,
			   const struct receipt_facts *facts)
{
	json_t *params = json_pack("{so}", "tx", json_hash(&facts->tx));
	json_t *found = NULL;
	struct admin_error error;
	const enum err e = remote_ask_raw(r, "tx.get", params, &found, &error);

	json_decref(params);
	json_decref(found);
	if (e != ERR_NOT_FOUND)
		return e ? "unknown" : "found";
	return facts->time_ms > json_get_number(status, "lost_from_ms") &&
			       facts->time_ms <
				       json_get_number(status, "restored_ms")
		       ? "lost"
		       : "not-found";
}

enum err receipt_node_compare(struct cli *cli, json_t *o,
			      const struct cast_ballots *cast,
			      const struct hash *genesis, struct proof_gap *gap,
			      struct err_text *text)
{
	struct admin_error error = {
		.message = "the node is unreachable, is private, or belongs to "
			   "another network"};
	struct hash network;
	json_t *rows = NULL;

	if (!cli->timeout_given)
		cli->timeout_ms = LOOKUP_MS;

	json_auto_t *status =
		remote_peek(cli->remote, "node.status", json_object());
	const bool is_same =
		json_get_hash(json_object_get(status, "genesis_hash"),
			      &network) &&
		hash_equal(&network, genesis);

	json_put(o, "node_report",
		 json_string(is_same ? look_up(cli->remote, status, cast->facts)
				     : "unknown"));
	if (is_same &&
	    !receipt_live_statuses(&rows, cli->remote, cast, genesis,
				   json_get_number(status, "height"), &error)) {
		json_put(o, "ballots", rows);
		return ERR_OK;
	}
	/* After a restore, the voter needs the report's advice. */
	if (error.code == ERR_CHECK_FAILED &&
	    strcmp(json_get_text(o, "node_report"), "lost") != 0)
		return err_set(text, error.code, "%s",
			       admin_error_context(&error));
	(void)err_set(&gap->why, ERR_NOT_PROVEN,
		      "the node did not prove that the ballot counts: %s",
		      error.message);
	gap->why.hint = "try another node, give --read-as KEY for a private "
			"site, or give --record for an ended vote; without "
			"--node, only the ballot's acceptance is checked";
	return ERR_OK;
}

static void show_node_report(const char *report)
{
	if (strcmp(report, "lost") == 0) {
		printf("the node reports this ballot as MISSING since a "
		       "restore %s\nif the vote is open and you have not voted "
		       "since, vote again\n",
		       show_mark(false));
		return;
	}
	if (strcmp(report, "not-found") == 0)
		puts("the node cannot find this ballot: it is missing, unless "
		     "the node is behind or has pruned its block");
	puts("to check that a ballot is in the result of an ended vote, add "
	     "--record with the file from `tally --save-record`");
}

static bool has_status(const json_t *row, const char *status)
{
	return strcmp(json_get_text(row, "status"), status) == 0;
}

static bool is_good(const json_t *row)
{
	return has_status(row, "counted") || has_status(row, "replaced");
}

static const json_t *find_status(const json_t *o, const char *status)
{
	const json_t *rows = json_object_get(o, "ballots");

	for (size_t i = 0; i < json_array_size(rows); i++)
		if (has_status(json_array_get(rows, i), status))
			return json_array_get(rows, i);
	return NULL;
}

bool receipt_record_has_failed(const json_t *o)
{
	return find_status(o, "not-counted") != NULL;
}

bool receipt_record_gap(struct proof_gap *gap, const json_t *o)
{
	const json_t *rows = json_object_get(o, "ballots");
	const json_t *unknown = find_status(o, "unknown");

	if (unknown) {
		*gap = (struct proof_gap){0};
		(void)err_set(&gap->why, ERR_NOT_PROVEN, "%s",
			      json_get_text(unknown, "explanation"));
		return true;
	}
	for (size_t i = 0; i < json_array_size(rows); i++)
		if (json_get_flag(json_array_get(rows, i), "unproven"))
			return gap_certified(
				gap,
				"ask the voter whether they voted again; "
				"--trust-validators accepts the validators' "
				"certificate alone",
				"%s",
				json_get_text(json_array_get(rows, i),
					      "explanation"));
	return json_object_get(o, "signatures") && signature_report_gap(gap, o);
}

void receipt_record_show(const json_t *o)
{
	const json_t *rows = json_object_get(o, "ballots");

	if ((!rows || (json_object_get(o, "node_report") &&
		       !json_get_flag(o, "proven"))) &&
	    json_object_get(json_object_get(o, "content"), "ballots"))
		show_node_report(json_get_text(o, "node_report"));
	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);

		printf("ballot on #%" PRIu64, json_get_number(row, "proposal"));
		if (*json_get_text(row, "name"))
			printf(" for %s", json_get_text(row, "name"));
		else if (json_array_size(rows) > 1)
			printf(" for account %" PRIu64,
			       json_get_number(row, "index"));
		printf(": %s; %s %s\n",
		       has_status(row, "not-counted")
			       ? "NOT COUNTED"
			       : json_get_text(row, "status"),
		       json_get_text(row, "explanation"),
		       json_get_flag(row, "unproven")
			       ? "(warning: not proven)"
			       : show_mark(is_good(row)));
	}
	if (!json_object_get(o, "signatures"))
		return;
	signature_report_show_warnings(o);
	record_show_height(json_get_text(o, "record_height"));
}
