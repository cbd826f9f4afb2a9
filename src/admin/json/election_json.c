#include "admin/json/election_json.h"

#include "admin/json/count_json.h"
#include "admin/json/marks_json.h"
#include "counting/encoding.h"
#include "governance/elections/current_rules.h"
#include "governance/voting/marked.h"

/* A result can have 65,000 figures, which would block the event loop. */
#define PAGE_FIGURES 8192U
#define PAGE_ROWS    200U

static json_t *null_if_empty(json_t *list)
{
	if (json_array_size(list) > 0)
		return list;
	json_decref(list);
	return json_null();
}

static void put_number(json_t *o, const char *name, uint32_t number)
{
	if (number > 0)
		json_put(o, name, json_count(number));
}

static void put_course(json_t *o, const struct proposal *p)
{
	const struct vote_conditions *c = &p->conditions;

	json_put_flag(o, "needs_majority", c->needs_majority);
	put_number(o, "replaces", c->replaces);
	put_number(o, "run_off_of", c->run_off_of);
	put_number(o, "continued_in", c->continued_in);
	put_number(o, "qualified_options", c->qualified_options);
	json_put_flag(o, "no_majority", p->reason == REASON_NO_MAJORITY);
	if (c->awaits_handover)
		json_put(o, "handover_ms", json_u64(p->execute_after_ms));
}

void election_put_summary(json_t *o, const struct proposal *p)
{
	const struct election_summary *s = &p->election;
	json_t *summary;
	json_t *winners;

	if (!proposal_is_election(p))
		return;
	winners = json_array();
	for (uint32_t i = 0; i < s->options; i++) {
		if (option_set_has(&s->winners, i))
			json_push(winners, json_count(i + 1));
	}
	summary = json_object();
	json_put(summary, "method", json_string(count_method_name(s->method)));
	json_put(summary, "options", json_count(s->options));
	json_put(summary, "seats",
		 s->seats ? json_count(s->seats) : json_null());
	json_put(summary, "winners", null_if_empty(winners));
	put_course(summary, p);
	json_put(o, "election", summary);
}

void election_put_labels(json_t *o, const struct proposal *p,
			 const struct election_definition *d)
{
	json_t *summary = json_object_get(o, "election");
	const size_t elected =
		json_array_size(json_object_get(summary, "winners"));
	json_t *labels = json_array();

	for (uint32_t i = 0; i < d->option_count &&
			     json_array_size(labels) < ELECTION_LABELS_MAX;
	     i++) {
		const struct bytes label = d->options[i].label;

		if (option_set_has(&p->election.winners, i))
			json_push(labels, json_text(label.data, label.size));
	}
	if (json_array_size(labels) > 0)
		json_put(summary, "labels", labels);
	else
		json_decref(labels);
	if (elected > 0 && elected < d->threshold)
		json_put(summary, "too_few_elected", json_true());
}

void election_put_marks(json_t *o, struct bytes marks)
{
	if (marks.size > 0)
		json_put(o, "marks", json_marks(marks));
}

void election_put_ballot(json_t *o, const struct proposal *p,
			 const struct ballot_record *b,
			 const struct power *delegated)
{
	struct power power;

	json_put_flag(o, "spoiled", b->spoiled);
	if (!proposal_is_election(p))
		return;
	tally_counted(&power, &p->rules, &p->total.power, delegated);
	power_add(&power, &(struct power){b->tokens, power_quadratic(b->tokens),
					  b->reputation});
	json_put(o, "counted", json_u64(marked_weight(p, &power)));
	election_put_marks(o, b->marks);
}

json_t *election_consent_value(const struct proposal *p, uint32_t option)
{
	const char *consent = "pending";
	json_t *o = json_object();

	if (option_set_has(&p->election.consented, option))
		consent = "accepted";
	else if (option_set_has(&p->election.declined, option))
		consent = "declined";
	json_put(o, "option", json_count(option + 1));
	json_put(o, "consent", json_string(consent));
	return o;
}

void election_put_progress(json_t *o, const struct proposal *p,
			   const struct election_progress *progress)
{
	static const struct election_progress UNOPENED;
	const struct marked_unit unit = marked_unit(p->rules.mechanism);
	json_t *consents = json_array();
	json_t *withdrawn = json_array();

	if (!progress)
		progress = &UNOPENED;
	for (uint32_t i = 0; i < p->election.options; i++) {
		if (p->election.office != OFFICE_NONE)
			json_push(consents, election_consent_value(p, i));
		if (election_is_withdrawn(&p->election, i))
			json_push(withdrawn, json_count(i + 1));
	}
	/* A hidden vote draws the order from its key, after voting. */
	const bool is_drawn = !proposal_is_hidden(p) ||
			      !hash_is_zero(&progress->terms.opening_block);

	json_put(o, "tie_order",
		 null_if_empty(
			 json_count_options(progress->tie_order,
					    is_drawn ? progress->options : 0)));
	json_put(o, "consents", consents);
	json_put(o, "withdrawn", withdrawn);
	json_put(o, "weight_unit", json_string(unit.name));
	json_put(o, "weight_decimals", json_count(unit.decimals));
	json_put(o, "work", json_u64(progress->work));
	json_put(o, "winners",
		 null_if_empty(json_count_options(progress->winners.options,
						  progress->winners.count)));
	put_course(o, p);
}

/* Append a row for an option to a list, which the first row creates. */
static json_t *add_row(json_t *o, const char *list, uint32_t option)
{
	json_t *row = json_object();

	if (!json_object_get(o, list))
		json_put(o, list, json_array());
	json_put(row, "option", json_count(option + 1));
	json_push(json_object_get(o, list), row);
	return row;
}

void election_put_support(json_t *o, const struct election_progress *progress)
{
	if (!progress)
		return;

	const struct count_terms *terms = &progress->terms;
	const struct shortfalls *s = &progress->shortfalls;

	if (terms->apply)
		json_put(o, "min_support_bp",
			 json_count(terms->min_support_bp));
	if (!hash_is_zero(&terms->opening_block))
		json_put(o, "opening_block", json_hash(&terms->opening_block));
	for (uint32_t i = 0; i < progress->options; i++) {
		if (!s->reason[i])
			continue;

		json_t *row = add_row(o, "unsupported", i);

		json_put(row, "reason",
			 json_string(shortfall_name(s->reason[i])));
		json_put(row, "support", json_u64(s->support[i]));
		json_put(row, "voted", json_u64(s->voted));
	}
	for (uint32_t i = 0; i < progress->options; i++)
		if (progress->payouts[i])
			json_put(
				add_row(o, "payouts", i), "state",
				json_string(payout_name(progress->payouts[i])));
}

static void put_page(json_t *o, const struct count_rules *rules,
		     const struct count_result *result, const json_t *params)
{
	const uint64_t cursor = json_get_number(params, "cursor");
	const uint64_t limit = json_get_number(params, "limit");
	uint32_t size =
		limit > 0 && limit < PAGE_ROWS ? (uint32_t)limit : PAGE_ROWS;
	uint32_t rows = result->round_count;
	uint32_t first;

	if (result->pairwise && rows < rules->options)
		rows = rules->options;
	if (!result->totals && size * rules->options > PAGE_FIGURES)
		size = PAGE_FIGURES / rules->options;
	first = cursor < rows ? (uint32_t)cursor : rows;
	json_put(o, "result",
		 json_count_page(rules, result, first, first + size));
	json_put(o, "cursor",
		 first + size < rows ? json_u64(first + size) : json_null());
}

bool election_put_result(json_t *o, const struct election_records *records,
			 const json_t *params)
{
	struct count_result result;
	struct count_rules rules;
	struct hash hash;

	progress_result_hash(&hash, records->result);
	election_current_rules(&rules, records->definition,
			       &records->proposal->election);
	if (!hash_equal(&hash, &records->progress->result_hash) ||
	    count_result_read(&result, rules.options, records->result))
		return false;
	memcpy(rules.tie_order, records->progress->tie_order, rules.options);
	for (uint32_t i = 0; i < rules.options; i++)
		if (records->progress->shortfalls.reason[i])
			rules.withdrawn[i] = true;
	put_page(o, &rules, &result, params);
	count_result_fini(&result);
	return true;
}
