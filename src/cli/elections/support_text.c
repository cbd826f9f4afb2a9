#include "cli/elections/support_text.h"

#include "base/protocol.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/sign.h"
#include "governance/elections/support.h"

#define LEAD "support   "

static struct support_needs needs_of_any(const struct election_definition *d)
{
	struct support_needs any = {0};

	for (uint32_t i = 0; i < d->option_count; i++) {
		const struct support_needs own = support_needs(d, i);

		/* The definition's text has the rule for restricted actions. */
		any.tally |= own.tally &&
			     !election_option_needs_approval(&d->options[i]);
		any.majority |= own.majority;
		any.minimum |= own.minimum;
		any.allowance |= own.allowance;
	}
	return any;
}

static void print_needs(FILE *out, const struct election_definition *d,
			const json_t *state, uint64_t minimum_bp)
{
	const struct support_needs needs = needs_of_any(d);

	if (minimum_bp < d->min_support_bp)
		minimum_bp = d->min_support_bp;
	if ((needs.majority || json_get_flag(state, "needs_majority")) &&
	    minimum_bp < BP_ONE / 2)
		minimum_bp = BP_ONE / 2;
	if (needs.tally)
		fprintf(out,
			LEAD "an option with %s must itself meet the quorum "
			     "and the approval threshold\n",
			d->budget ? "awards" : "actions");
	if (needs.minimum)
		fprintf(out,
			LEAD "a winner%s needs more than %s of marked+none\n",
			d->office || d->min_support_bp ? "" : " with actions",
			show_bp(minimum_bp));
	if (needs.allowance)
		fputs(d->office ? LEAD "less than a third of the votes cannot "
				       "elect enough winners to act\n"
				: LEAD "voters can direct at most three times "
				       "their share of the budget\n",
		      out);
	if (d->max_score)
		fprintf(out, LEAD "a score of %u or more supports an option\n",
			d->max_score - d->max_score / 2);
	else if (count_method_is_ranked(d->method) && !d->default_option)
		fputs(LEAD "every rank is support, so leave out the options "
			   "that you oppose\n",
		      out);
}

/* `out` is NULL to print only the warning. */
void support_print_rules(FILE *out, struct cli *cli,
			 const struct election_definition *d,
			 const json_t *state)
{
	const struct support_needs needs = needs_of_any(d);
	const uint32_t stage =
		cli_named(json_get_text(state, "state"), proposal_state_name);
	const bool is_open = !state || stage == STATE_DRAFT ||
			     stage == STATE_SUBMITTED || stage == STATE_VOTING;
	uint64_t minimum_bp = json_get_number(state, "min_support_bp");
	uint64_t protocol = 0;

	if ((!needs.tally && !needs.minimum) || cli_signs_offline(cli))
		return;
	if (json_is_integer(json_object_get(state, "min_support_bp"))) {
		if (out)
			print_needs(out, d, state, minimum_bp);
		return;
	}
	if (is_open)
		protocol = rules_protocol(cli);
	else if (stage == STATE_COUNTING || stage == STATE_QUEUED)
		protocol = PROTOCOL_ELECTIONS;
	if (protocol == PROTOCOL_ELECTIONS)
		cli_note(cli,
			 "warning: under protocol version 9, a winner needs no "
			 "minimum support, so very few votes can win %s; %s",
			 d->office ? "a seat" : "an option's actions",
			 is_open ? "only `election vote --none` opposes that"
				 : "the council can veto the result");
	else if (out && protocol >= PROTOCOL_WINNER_SUPPORT &&
		 rules_param(cli, "election.min_support_bp", &minimum_bp))
		print_needs(out, d, state, minimum_bp);
}

void support_present(struct cli *cli, const struct election_definition *d,
		     const json_t *state)
{
	support_print_rules(cli->format == FORMAT_TABLE ? stderr : NULL, cli, d,
			    state);
}

static void show_option(const char *lead, const struct election_definition *d,
			const json_t *row)
{
	const uint32_t n = (uint32_t)json_get_number(row, "option");

	if (d && n >= 1 && n <= d->option_count)
		printf("%s %.*s (%u): ", lead,
		       (int)d->options[n - 1].label.size,
		       (const char *)d->options[n - 1].label.data, n);
	else
		printf("%s option %u: ", lead, n);
}

/* The ledger lists payments only after one of them was missed. Without that
 * list, the election's state applies to all. The caller owns the result. */
static json_t *payouts_of(const struct election_definition *d,
			  const json_t *state)
{
	const uint32_t stage =
		cli_named(json_get_text(state, "state"), proposal_state_name);
	const json_t *summary = json_object_get(state, "election"), *winner;
	json_t *list = json_object_get(state, "payouts");
	size_t i;

	if (list || !d ||
	    (stage != STATE_EXECUTED && stage != STATE_EXECUTION_FAILED))
		return json_incref(list);
	list = json_array();
	/* Only a result of election.get shows that the ledger has no list. */
	if (summary && stage != STATE_EXECUTED)
		return list;
	json_array_foreach (
		json_object_get(summary ? summary : state, "winners"), i,
		winner) {
		const json_int_t n = json_integer_value(winner);

		if (n >= 1 && n <= d->option_count &&
		    election_option_has(&d->options[n - 1], ACTION_TRANSFER))
			json_push(list,
				  json_pack("{sIss}", "option", n, "state",
					    payout_name(
						    stage == STATE_EXECUTED
							    ? PAYOUT_PAID
							    : PAYOUT_UNPAID)));
	}
	return list;
}

void support_show_outcome(const struct election_definition *d,
			  const json_t *state)
{
	static const char *const SHORTFALLS[] = {
		[SHORTFALL_NONE] = "was not enough",
		[SHORTFALL_TALLY] =
			"missed the quorum or the approval threshold",
		[SHORTFALL_MAJORITY] = "is no majority, which this seat needs",
		[SHORTFALL_MINIMUM] = "does not exceed the minimum",
		[SHORTFALL_COST] = "is too little for its cost",
		[SHORTFALL_ALLOWANCE] = "is too little beside the other "
					"options that the same voters support",
		[SHORTFALL_RECOUNTS] = "is below a third, and the limit on "
				       "repeated counts was reached",
	};
	static const char *const PAYOUTS[] = {
		[PAYOUT_NONE] = "unknown",
		[PAYOUT_PENDING] = "pending",
		[PAYOUT_PAID] = "paid",
		[PAYOUT_UNPAID] = "NOT PAID",
		[PAYOUT_UNKNOWN] = "unknown, because its chain was closed",
	};
	json_t *payouts = payouts_of(d, state);
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(state, "unsupported"), i, row) {
		show_option("left out", d, row);
		printf("its support of %s %s\n",
		       show_percent(json_get_text(row, "support"),
				    json_get_text(row, "voted")),
		       SHORTFALLS[cli_named(json_get_text(row, "reason"),
					    shortfall_name)]);
	}
	json_array_foreach (payouts, i, row) {
		show_option("payment ", d, row);
		puts(PAYOUTS[cli_named(json_get_text(row, "state"),
				       payout_name)]);
	}
	json_decref(payouts);
}

static void add_column(json_t *rows, const char *column, const json_t *list,
		       const char *field)
{
	const json_t *entry;
	json_t *row;
	size_t i;

	json_array_foreach (rows, i, row)
		json_put(row, column, json_null());
	json_array_foreach (list, i, entry) {
		row = json_array_get(rows,
				     json_get_number(entry, "option") - 1);
		if (row)
			json_put(row, column,
				 json_cstring(json_get_text(entry, field)));
	}
}

void support_add_columns(json_t *rows, const struct election_definition *d,
			 const json_t *state)
{
	json_t *payouts = payouts_of(d, state);

	add_column(rows, "unsupported", json_object_get(state, "unsupported"),
		   "reason");
	add_column(rows, "payout", payouts, "state");
	json_decref(payouts);
}
