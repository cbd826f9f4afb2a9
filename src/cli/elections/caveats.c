#include "cli/elections/caveats.h"

#include "cli/core/names.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/sign.h"
#include "governance/elections/progress.h"
#include "governance/proposals/proposal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char PARTLY_PAID[] =
	"has taken effect in part, because each winner is paid separately";

/* A result of election.get has these fields itself; others have a summary. */
static const json_t *course_of(const json_t *o)
{
	const json_t *summary = json_object_get(o, "election");

	return summary ? summary : o;
}

void caveat_show_course(const json_t *o)
{
	const json_t *course = course_of(o);
	const uint64_t replaces = json_get_number(course, "replaces");
	const uint64_t first = json_get_number(course, "run_off_of");
	const uint64_t next = json_get_number(course, "continued_in");
	const uint64_t handover_ms = json_get_number(course, "handover_ms");

	if (replaces > 0)
		printf("replaces election #%" PRIu64 "\n", replaces);
	if (first > 0)
		printf("run-off  of election #%" PRIu64 "\n", first);
	if (next > 0)
		printf("%s election #%" PRIu64 "\n",
		       json_get_flag(course, "no_majority") ? "run-off  in"
							    : "replaced by",
		       next);
	if (handover_ms > 0)
		printf("handover %s, or as soon as a seat is vacant\n",
		       show_time(handover_ms));
}

static const char *rejection(const json_t *o)
{
	const json_t *tally = json_object_get(o, "tally");

	if (strcmp(json_get_text(o, "reason"),
		   proposal_reason_text(REASON_NO_WINNER)) == 0)
		return "the count gave no winner";
	if (json_get_flag(course_of(o), "no_majority"))
		return proposal_reason_text(REASON_NO_MAJORITY);
	/* Only an election that passes its tally is counted. */
	if (json_is_object(json_object_get(o, "result")) ||
	    json_get_flag(tally ? tally : o, "would_pass"))
		return "no option wins: an option led the count, but its own "
		       "support missed the approval threshold or the quorum";
	return "no option wins, because the election was rejected";
}

/* A result of election.get has the definition; others have a summary. */
static bool has_too_few_winners(const json_t *o)
{
	if (json_get_flag(json_object_get(o, "election"), "too_few_elected"))
		return true;
	return json_array_size(json_object_get(o, "winners")) <
	       json_get_number(json_object_get(o, "definition"), "threshold");
}

/* `o` is a result of election.get that lists separate payments. */
static const char *payment_caveat(const json_t *o)
{
	const json_t *payouts = json_object_get(o, "payouts"), *row;
	size_t counts[PAYOUT_UNKNOWN + 1] = {0};
	size_t i;

	json_array_foreach (payouts, i, row)
		counts[cli_named(json_get_text(row, "state"), payout_name)]++;
	if (counts[PAYOUT_PAID] == json_array_size(payouts))
		return NULL;
	if (counts[PAYOUT_PAID] > 0)
		return PARTLY_PAID;
	if (counts[PAYOUT_UNPAID] < json_array_size(payouts))
		return "has no confirmed payment; each winner is paid "
		       "separately";
	if (json_array_size(json_object_get(o, "winners")) >
	    json_array_size(payouts))
		return "has taken effect only for the winners without a "
		       "payment; "
		       "nobody was paid";
	return "has not taken effect, because nobody was paid";
}

const char *caveat_of_result(const json_t *o)
{
	static const char *const SENTENCES[PROPOSAL_STATES + 1] = {
		[STATE_DRAFT] = "none yet: the election is a draft",
		[STATE_SUBMITTED] = "none yet: voting has not opened",
		[STATE_VOTING] =
			"none yet: the marks are counted after voting ends",
		[STATE_DECRYPTING] =
			"none yet: the ballots are being decrypted",
		[STATE_COUNTING] = "none yet: the count is in progress",
		[STATE_CANCELLED] =
			"has no effect, because the election was cancelled",
		[STATE_EXPIRED] =
			"has no effect, because the election has expired",
		[STATE_QUEUED] = "takes effect only if the execution succeeds",
		[STATE_EXECUTION_FAILED] =
			"has not taken effect, because the execution failed",
	};
	const uint32_t state =
		cli_named(json_get_text(o, "state"), proposal_state_name);

	if (json_is_array(json_object_get(o, "payouts")))
		return payment_caveat(o);
	if (json_get_flag(json_object_get(o, "election"), "partly_paid"))
		return PARTLY_PAID;
	if (state == STATE_REJECTED)
		return rejection(o);
	if (state == STATE_QUEUED && has_too_few_winners(o))
		return "cannot take effect, because fewer candidates won than "
		       "an act needs";
	if (json_get_number(course_of(o), "handover_ms") > 0)
		return "takes effect when the current term ends";
	return SENTENCES[state];
}

void caveat_warn_of_amendment(struct cli *cli, const json_t *draft)
{
	const uint64_t number = json_get_number(draft, "proposal");
	json_t *election, *row;
	size_t i, accepted = 0;

	if (!json_is_object(json_object_get(draft, "election")) ||
	    strcmp(json_get_text(draft, "state"), "draft") != 0)
		return;
	election = rules_lookup(cli, "election.get",
				cli_params_number("proposal", number));
	json_array_foreach (json_object_get(election, "consents"), i, row)
		accepted +=
			strcmp(json_get_text(row, "consent"), "accepted") == 0;
	if (accepted > 0)
		cli_note(cli,
			 "warning: an amendment clears all consents; %s must "
			 "consent again",
			 show_some(accepted, "candidate"));
	json_decref(election);
}

static void warn_of_label(struct cli *cli, const struct election_option *option,
			  uint32_t number)
{
	json_t *label = json_text(option->label.data, option->label.size);
	json_t *key = json_key(&option->account);
	const char *name = names_find(cli, json_string_value(key));
	json_t *named =
		name && strcmp(name, json_string_value(label)) == 0
			? NULL
			: rules_lookup(cli, "member.get",
				       json_pack("{sO}", "name", label));
	json_t *candidate = NULL;

	/* The keys also differ after the candidate has replaced a key. */
	if (named && !json_equal(json_object_get(named, "account"), key))
		candidate = rules_lookup(cli, "member.get",
					 json_pack("{sO}", "account", key));
	if (candidate && !json_equal(json_object_get(named, "account"),
				     json_object_get(candidate, "account")))
		cli_note(cli,
			 "warning: option %u is labelled \"%s\", but its seat "
			 "would not go to the member with that name",
			 number, json_string_value(label));
	json_decref(candidate);
	json_decref(key);
	json_decref(named);
	json_decref(label);
}

void caveat_warn_of_labels(struct cli *cli, const struct election_definition *d)
{
	if (!d->office || cli_signs_offline(cli))
		return;
	for (uint32_t i = 0; i < d->option_count; i++)
		warn_of_label(cli, &d->options[i], i + 1);
}

void caveat_warn_of_rules(struct cli *cli, const struct election_definition *d)
{
	const uint32_t enough = d->seats * (d->seats + 1);
	json_t *stats;

	if (d->threshold > d->option_count)
		cli_note(cli,
			 "warning: an act needs %u winners, so a list of %s "
			 "cannot take office; %s",
			 d->threshold, show_some(d->option_count, "candidate"),
			 !cli_signs_offline(cli)
				 ? "more members must run `office stand` "
				   "before voting opens"
				 : "add candidates or lower --threshold");
	if (d->method != COUNT_STV || d->seats == 1 || cli_signs_offline(cli) ||
	    !rules_has_equal_votes(cli))
		return;
	stats = rules_lookup(cli, "stats.get", NULL);
	if (stats && json_get_number(stats, "voters") < enough)
		cli_note(cli,
			 "warning: with fewer than %u voters, stv can leave "
			 "the last seat to the tie order; use --method meek",
			 enough);
	json_decref(stats);
}
