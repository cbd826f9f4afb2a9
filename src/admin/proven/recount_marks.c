#include "admin/proven/recount_marks.h"

#include "admin/proven/internal.h"
#include "counting/encoding.h"
#include "governance/elections/current_rules.h"
#include "governance/voting/marks.h"

#include <stdlib.h>

/* A lack of memory must not be reported as a wrong result. */
static bool succeeds(enum err err)
{
	if (err == ERR_NO_MEMORY)
		mem_exhausted();
	return err == ERR_OK;
}

struct count *recount_marks_new(struct count_rules *rules,
				const struct proposal *p,
				const struct election_progress *progress,
				const json_t *contents)
{
	struct election_definition definition;
	uint8_t *layout = take_definition(&definition, contents);
	const bool is_valid = layout &&
			      election_check(&definition, NULL) == ERR_OK &&
			      definition.option_count == progress->options;
	struct count *count;

	if (is_valid)
		election_current_rules(rules, &definition, &p->election);
	free(layout);
	if (!is_valid)
		return NULL;
	memcpy(rules->tie_order, progress->tie_order, rules->options);
	rules->work_limit = ELECTION_WORK_LIMIT;
	return succeeds(count_new(&count, rules, NULL)) ? count : NULL;
}

bool recount_marks_add(struct count *count, struct bytes marks, uint64_t weight)
{
	struct count_ballot ballot;
	struct marks decoded;

	if (marks_decode(&decoded, marks, NULL))
		return false;
	ballot = (struct count_ballot){weight, decoded.list, decoded.count};
	return succeeds(count_add(count, &ballot, NULL));
}

static bool has_hash(const struct count_result *result,
		     const struct election_progress *progress)
{
	const size_t capacity = COUNT_RESULT_BYTES(progress->options);
	struct writer w;
	struct hash hash;

	writer_init(&w, mem_take(capacity), capacity);
	count_result_write(&w, result, progress->options);
	progress_result_hash(&hash, (struct bytes){w.data, w.size});
	free(w.data);
	return hash_equal(&hash, &progress->result_hash);
}

/* A rejected election has no winners, whatever its count gave. */
static bool has_winners(const struct count_result *result,
			const struct proposal *p)
{
	struct option_set winners = {{0}};

	for (uint32_t i = 0; i < result->winners.count; i++)
		option_set_put(&winners, result->winners.options[i],
			       p->state != STATE_REJECTED);
	return memcmp(&winners, &p->election.winners, sizeof(winners)) == 0;
}

bool recount_marks_match(struct count *count, const struct proposal *p,
			 const struct election_progress *progress)
{
	return succeeds(count_start(count, NULL)) &&
	       count_run(count, UINT64_MAX) &&
	       has_hash(count_result(count), progress) &&
	       has_winners(count_result(count), p);
}
