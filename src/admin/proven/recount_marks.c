#include "admin/proven/recount_marks.h"

#include "admin/proven/internal.h"
#include "counting/encoding.h"
#include "governance/voting/marks.h"

#include <stdlib.h>

struct recounted_ballot {
	struct bytes marks;
	struct power power;
};

struct recount_marks {
	const struct proposal *proposal;
	const struct election_progress *progress;
	uint8_t *layout; /* Owned; the definition borrows it. */
	struct election_definition definition;
	struct count_rules rules;
	struct recounted_ballot *ballots; /* Owned. */
	uint32_t count, capacity;
	struct power power; /* of all ballots */
	uint64_t weight;
	struct count_job *job; /* Owned. */
};

struct recount_marks *
recount_marks_new(const struct proposal *p,
		  const struct election_progress *progress,
		  const json_t *contents)
{
	struct recount_marks *r = mem_alloc(sizeof(*r));

	r->proposal = p;
	r->progress = progress;
	r->layout = take_definition(&r->definition, contents);
	if (!r->layout || election_check(&r->definition, NULL) ||
	    r->definition.option_count != progress->options ||
	    r->definition.office != p->election.office) {
		recount_marks_free(r);
		return NULL;
	}
	election_count_rules(&r->rules, &r->definition);
	return r;
}

void recount_marks_free(struct recount_marks *r)
{
	if (!r)
		return;
	count_job_free(r->job);
	free(r->ballots);
	free(r->layout);
	free(r);
}

/* Returns false if a sum overflows. */
static bool add_power(struct power *sum, const struct power *p)
{
	power_add(sum, p);
	return sum->tokens >= p->tokens && sum->quadratic >= p->quadratic &&
	       sum->reputation >= p->reputation;
}

bool recount_marks_add(struct recount_marks *r, struct bytes marks,
		       const struct power *power)
{
	const uint64_t weight = marked_weight(r->proposal, power);
	struct count_ballot ballot;
	struct marks decoded;

	if (marks_decode(&decoded, marks, NULL))
		return false;
	ballot = (struct count_ballot){weight, decoded.list, decoded.count};
	if (count_check_ballot(&r->rules, &ballot, NULL) ||
	    r->count == COUNT_BALLOTS_MAX ||
	    weight > COUNT_WEIGHT_MAX - r->weight ||
	    !add_power(&r->power, power))
		return false;
	if (r->count == r->capacity) {
		r->capacity = 2 * r->capacity + 1;
		r->ballots = mem_resize(r->ballots,
					r->capacity * sizeof(*r->ballots));
	}
	r->ballots[r->count++] = (struct recounted_ballot){marks, *power};
	r->weight += weight;
	return true;
}

static bool read_ballot(const void *context, struct marked_ballot *out,
			uint32_t proposal, uint32_t position)
{
	const struct recount_marks *r = context;

	(void)proposal;
	out->power = r->ballots[position].power;
	out->weight = marked_weight(r->proposal, &out->power);
	return !marks_decode(&out->marks, r->ballots[position].marks, NULL);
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
			const struct proposal *p,
			const struct count_list *in_order)
{
	const uint32_t count =
		p->state == STATE_REJECTED ? 0 : result->winners.count;
	struct option_set winners = {{0}};

	for (uint32_t i = 0; i < count; i++)
		option_set_put(&winners, result->winners.options[i], true);
	return memcmp(&winners, &p->election.winners, sizeof(winners)) == 0 &&
	       in_order->count == count &&
	       memcmp(in_order->options, result->winners.options, count) == 0;
}

const struct count_decision *recount_marks_decide(struct recount_marks *r)
{
	const struct ballot_source source = {r->count, r, read_ballot};
	const struct proposal *p = r->proposal;
	const struct count_decision *d;

	r->job = count_job_new(p, &r->definition, r->progress, source);
	d = count_job_run(r->job, UINT64_MAX);
	if (!has_hash(d->result, r->progress) ||
	    !has_winners(d->result, p, &r->progress->winners) ||
	    (d->rejection && p->state != STATE_REJECTED) ||
	    memcmp(&d->shortfalls, &r->progress->shortfalls,
		   sizeof(d->shortfalls)) != 0)
		return NULL;
	return d;
}
