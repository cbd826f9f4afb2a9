/* Expected responses for elections (SPEC proofs 3.7). */
#include "admin/proven/internal.h"

#include "admin/json/election_json.h"
#include "base/arena.h"
#include "base/hex.h"

#include <stdlib.h>
#include <string.h>

static const char *const COURSE_FIELDS[] = {
	"needs_majority", "replaces",	 "run_off_of", "continued_in",
	"no_majority",	  "handover_ms", NULL};

/* Decode a field; invalid hex gives no bytes. The caller frees the result. */
static uint8_t *take_hex(struct bytes *out, const json_t *o, const char *name)
{
	const char *digits = json_get_text(o, name);
	const size_t count = strlen(digits);
	uint8_t *data = mem_alloc(count / 2 + 1);

	*out = (struct bytes){data, hex_decode(data, count / 2, digits, count)
					    ? count / 2
					    : 0};
	return data;
}

uint8_t *take_definition(struct election_definition *out, const json_t *o)
{
	struct action room[ACTIONS_MAX];
	struct action_list list;
	struct bytes layout;
	uint8_t *memory = take_hex(&layout, o, "actions_layout");

	if (actions_decode(&list, room, layout) &&
	    election_of_actions(out, &list))
		return memory;
	free(memory);
	return NULL;
}

void expect_summary(json_t *o, const struct proposal *p, const json_t *said)
{
	json_t *summary;

	election_put_summary(o, p);
	summary = json_object_get(o, "election");
	if (summary)
		expect_absent(summary, json_object_get(said, "election"),
			      COURSE_FIELDS);
	if (json_is_null(json_object_get(summary, "winners")))
		expect_absent(summary, json_object_get(said, "election"),
			      (const char *const[]){"labels", "too_few_elected",
						    "partly_paid", NULL});
	expect_absent(o, said, (const char *const[]){"election", NULL});
}

void expect_labels(json_t *o, const struct proposal *p)
{
	struct election_definition definition;
	uint8_t *memory;

	if (!proposal_is_election(p))
		return;
	memory = take_definition(&definition, o);
	if (memory)
		election_put_labels(o, p, &definition);
	free(memory);
}

/* The rounds are not in the state. They come from the response, and are
 * verified by their hash. */
static bool put_result(json_t *o, struct election_records records,
		       const json_t *params, const json_t *said)
{
	struct election_definition definition;
	uint8_t *actions = take_definition(&definition, o);
	uint8_t *result = take_hex(&records.result, said, "result_layout");
	bool is_valid;

	records.definition = &definition;
	is_valid = actions && election_put_result(o, &records, params);
	if (is_valid)
		json_put(o, "result_layout",
			 json_hex(records.result.data, records.result.size));
	free(actions);
	free(result);
	return is_valid;
}

/* Replace the proven "actions" by "definition". Only the first page has it. */
static void put_definition(json_t *o, uint64_t offset, const json_t *said)
{
	json_t *definition = json_array_get(json_object_get(o, "actions"), 0);

	if (definition && offset == 0)
		json_put(o, "definition", json_incref(definition));
	else
		expect_absent(o, said,
			      (const char *const[]){"definition", NULL});
	json_object_del(o, "actions");
}

static bool read_progress(struct proven *s, struct election_progress *out,
			  const struct proposal *p)
{
	struct bytes record;
	struct bytes terms;

	if (!proposal_was_opened(p))
		return false;
	record = record_numbered(s, RECORD_PROGRESS, p->number);
	terms = record_numbered(s, RECORD_COUNT_TERMS, p->number);
	if (!record.data ||
	    !record_is_read(s, !progress_record_read(out, record)))
		return false;
	if (terms.data &&
	    !record_is_read(s, count_terms_read(out, &p->id, terms)))
		return false;
	/* The count ended between the checkpoints of the two records. */
	if (out->counted && proposal_needs_ballots(p))
		s->torn = true;
	return true;
}

json_t *expect_election(struct proven *s, const json_t *params,
			const json_t *said)
{
	const uint64_t offset = json_get_number(params, "cursor");
	struct election_progress progress;
	struct proposal p;
	struct election_records records = {.proposal = &p};
	bool is_counted;
	json_t *o;

	if (!record_proposal(s, &p, json_get_number(params, "proposal")) ||
	    !proposal_is_election(&p))
		return NULL;
	if (read_progress(s, &progress, &p))
		records.progress = &progress;
	is_counted = records.progress && progress.counted;
	o = expect_heading(s, &p, said);
	put_definition(o, offset, said);
	election_put_progress(o, &p, records.progress);
	expect_absent(o, said, COURSE_FIELDS);
	json_put(o, "offset", json_u64(offset));
	election_put_support(o, records.progress);
	expect_absent(o, said,
		      (const char *const[]){"min_support_bp", "opening_block",
					    "unsupported", "payouts", NULL});
	/* A node only looks for records. A response from before the end of the
	 * count has no result, which therefore remains unproven. */
	if (!s->head ||
	    (is_counted && json_is_null(json_object_get(said, "result"))))
		return o;
	if (!is_counted) {
		json_put(o, "result", json_null());
		json_put(o, "cursor", json_null());
	} else if (!put_result(o, records, params, said)) {
		/* See answer_defies_later(). */
		json_put(o, "result", json_null());
		json_put(o, "result_layout", json_null());
	}
	return o;
}
