/* The phases of an election's decision, in slices. */
#include "governance/elections/count_job.h"

#include "base/assert.h"
#include "governance/elections/allowance.h"
#include "governance/elections/current_rules.h"

#include <stdlib.h>
#include <string.h>

/* These numbers are part of the protocol. */
#define START_WORK  4096U
#define BALLOT_WORK 64U
#define MARK_WORK   8U
#define COUNTS_MAX  6U

enum phase { PHASE_LOAD, PHASE_COUNT, PHASE_CHARGE, PHASE_DONE };

struct count_job {
	struct ballot_source source;
	bool enforces_support;
	struct support support;
	struct count_decision decision;

	enum phase phase;
	uint32_t counts;	       /* begun so far */
	uint32_t position;	       /* of the next ballot in this pass */
	uint64_t granted, used;	       /* a step may overdraw the grant */
	struct count *count;	       /* Owned. */
	struct allowances *allowances; /* Owned; may be NULL. */
};

static void require(enum err err)
{
	if (err == ERR_NO_MEMORY)
		mem_exhausted();
	assert(err == ERR_OK);
}

static void begin_pass(struct count_job *job, enum phase phase)
{
	job->phase = phase;
	job->position = 0;
	job->used += START_WORK;
}

static void begin_count(struct count_job *job)
{
	free(job->allowances);
	job->allowances = NULL;
	count_free(job->count);
	require(count_new(&job->count, &job->decision.rules, NULL));
	job->counts++;
	begin_pass(job, PHASE_LOAD);
}

/* Without terms, the default serves only to set `is_supported`. */
static uint32_t minimum_of(const struct count_terms *terms)
{
	return terms->apply ? terms->min_support_bp : PARAM_MIN_SUPPORT_DEFAULT;
}

struct count_job *count_job_new(const struct proposal *p,
				const struct election_definition *d,
				const struct election_progress *progress,
				struct ballot_source source)
{
	struct count_job *job = mem_alloc(sizeof(*job));
	struct count_rules *rules = &job->decision.rules;

	job->source = source;
	job->enforces_support = progress->terms.apply;
	support_init(&job->support, p, d, minimum_of(&progress->terms));
	election_current_rules(rules, d, &p->election);
	memcpy(rules->tie_order, progress->tie_order, rules->options);
	rules->work_limit = ELECTION_WORK_LIMIT;
	begin_count(job);
	return job;
}

void count_job_free(struct count_job *job)
{
	if (!job)
		return;
	count_free(job->count);
	free(job->allowances);
	free(job);
}

static void leave_out(struct count_job *job, uint32_t option,
		      enum shortfall reason)
{
	struct count_decision *d = &job->decision;

	if (reason == SHORTFALL_NONE || d->rules.withdrawn[option])
		return;
	d->rules.withdrawn[option] = true;
	d->shortfalls.voted = support_voted(&job->support);
	d->shortfalls.support[option] = support_weight(&job->support, option);
	d->shortfalls.reason[option] = (uint8_t)reason;
}

/* The remaining option with the most support, other than `leader`; `leader` if
 * no such option has support. */
static uint32_t runner_up(const struct count_job *job, uint32_t leader)
{
	const struct count_rules *rules = &job->decision.rules;
	uint32_t best = leader;
	uint64_t most = 0;

	for (uint32_t i = 0; i < rules->options; i++) {
		const uint32_t option = rules->tie_order[i];
		const uint64_t weight = support_weight(&job->support, option);

		if (option != leader && !rules->withdrawn[option] &&
		    weight > most) {
			best = option;
			most = weight;
		}
	}
	return best;
}

static bool lacks_majority(const struct count_job *job, uint32_t leader)
{
	const struct support *s = &job->support;

	return s->proposal.conditions.needs_majority &&
	       support_shortfall(s, leader) == SHORTFALL_MAJORITY &&
	       support_shortfall(s, runner_up(job, leader)) ==
		       SHORTFALL_MAJORITY;
}

static struct count_list finalists_of(const struct count_job *job,
				      uint8_t leader)
{
	const uint8_t second = (uint8_t)runner_up(job, leader);

	return (struct count_list){second == leader ? 1 : 2, {leader, second}};
}

/* SPEC elections 3.5. The only seat does not pass to the runner-up, because the
 * voters preferred another option. */
static enum proposal_reason rejection_of(const struct count_job *job,
					 const struct count_list *winners)
{
	const struct support *s = &job->support;
	const uint32_t first = winners->options[0];

	if (winners->count == 0)
		return REASON_NO_WINNER;
	if (lacks_majority(job, first))
		return REASON_NO_MAJORITY;
	if (option_set_has(&s->restricted, first) ||
	    (job->enforces_support && job->decision.rules.seats == 1 &&
	     s->needs[first].tally))
		return proposal_reason_of(support_verdict(s, first));
	return job->enforces_support ? proposal_reason_of(support_acceptance(s))
				     : REASON_NONE;
}

static bool has_shortfall(const struct support *s,
			  const struct count_list *winners)
{
	for (uint32_t i = 0; i < winners->count; i++)
		if (support_shortfall(s, winners->options[i]))
			return true;
	return false;
}

static void end_count(struct count_job *job)
{
	const struct support *s = &job->support;
	const struct count_list *winners = &count_result(job->count)->winners;
	const bool falls_short = has_shortfall(s, winners);
	struct count_decision *d = &job->decision;

	d->result = count_result(job->count);
	d->rejection = rejection_of(job, winners);
	d->lead = support_lead(s, winners);
	if (d->rejection == REASON_NO_MAJORITY)
		d->finalists = finalists_of(job, winners->options[0]);
	d->is_supported = !falls_short && !allowance_needs_check(s, winners) &&
			  support_acceptance(s) == TALLY_PASSES;
	if (d->rejection || d->is_supported || !job->enforces_support ||
	    job->counts == COUNTS_MAX) {
		job->phase = PHASE_DONE;
	} else if (falls_short) {
		for (uint32_t i = 0; i < d->rules.options; i++)
			leave_out(job, i, support_shortfall(s, i));
		begin_count(job);
	} else {
		job->allowances = allowances_new(s, winners, job->source.count);
		begin_pass(job, PHASE_CHARGE);
	}
}

static bool is_unpaid(const struct count_job *job, uint32_t option)
{
	return allowance_applies(&job->support, option) &&
	       !allowances_have_paid(job->allowances, option);
}

/* The last count is not checked, so it gets only options that can all win
 * together. */
static enum shortfall shortfall_after_charges(const struct count_job *job,
					      uint32_t option)
{
	const enum shortfall own = support_shortfall(&job->support, option);

	if (own || !is_unpaid(job, option))
		return own;
	if (!allowances_can_pay(job->allowances, option))
		return SHORTFALL_ALLOWANCE;
	return job->counts + 1 == COUNTS_MAX ? SHORTFALL_RECOUNTS
					     : SHORTFALL_NONE;
}

static void end_charges(struct count_job *job)
{
	const struct count_list *winners = &job->decision.result->winners;
	bool exceeds = false;

	for (uint32_t i = 0; i < winners->count; i++)
		exceeds |= is_unpaid(job, winners->options[i]);
	if (!exceeds) {
		job->phase = PHASE_DONE;
		return;
	}
	for (uint32_t i = 0; i < job->decision.rules.options; i++)
		leave_out(job, i, shortfall_after_charges(job, i));
	begin_count(job);
}

static void visit_ballot(struct count_job *job)
{
	const uint32_t position = job->position++;
	struct marked_ballot b;

	job->used += BALLOT_WORK;
	if (!job->source.read(job->source.context, &b,
			      job->support.proposal.number, position))
		return;
	job->used += MARK_WORK * b.marks.count;
	if (job->phase == PHASE_CHARGE) {
		allowances_visit(job->allowances, position, &b);
		return;
	}

	const struct count_ballot ballot = {b.weight, b.marks.list,
					    b.marks.count};

	require(count_add(job->count, &ballot, NULL));
	if (job->counts == 1)
		support_add(&job->support, &b);
}

static void continue_pass(struct count_job *job)
{
	if (job->position < job->source.count) {
		visit_ballot(job);
	} else if (job->phase == PHASE_LOAD) {
		require(count_start(job->count, NULL));
		job->phase = PHASE_COUNT;
	} else if (allowances_next_pass(job->allowances)) {
		begin_pass(job, PHASE_CHARGE);
	} else {
		end_charges(job);
	}
}

/* Returns true if the count has ended. */
static bool continue_count(struct count_job *job)
{
	const uint64_t before = count_work(job->count);
	const bool has_ended = count_run(job->count, job->granted - job->used);

	job->used += count_work(job->count) - before;
	return has_ended;
}

const struct count_decision *count_job_run(struct count_job *job, uint64_t work)
{
	job->granted += work;
	while (job->used <= job->granted) {
		if (job->phase == PHASE_DONE)
			return &job->decision;
		if (job->phase != PHASE_COUNT)
			continue_pass(job);
		else if (continue_count(job))
			end_count(job);
		else
			break;
	}
	return NULL;
}

uint64_t count_job_work(const struct count_job *job)
{
	return job->used < job->granted ? job->used : job->granted;
}
