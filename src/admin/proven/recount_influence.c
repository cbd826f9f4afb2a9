#include "admin/proven/recount_influence.h"

#include "admin/json/count_json.h"
#include "admin/proven/internal.h"
#include "admin/proven/recount_outcome.h"
#include "base/arena.h"
#include "governance/authority/short_vote.h"
#include "governance/voting/marked.h"
#include "governance/voting/marks.h"

#include <stdlib.h>
#include <string.h>

/* For all trial counts together, in the units of count_job.h. */
#define TRIALS_WORK (UINT64_C(1) << 27)

#define OF_CHOICE(choice) (1U << (choice))
#define OF_ANY_CHOICE	  (~0U)

enum answer { ANSWER_NO, ANSWER_YES, ANSWER_UNKNOWN };

struct trial_ballot {
	enum choice choice;
	struct bytes marks;
	struct power own;
	struct power carried;
	bool is_removed;
	uint32_t removed_principals;
};

/* A vote that a trial can remove: a ballot, or one vote that it carries. */
struct doubt {
	struct trial_ballot *ballot;
	bool is_carried;
};

struct trial {
	const struct verified_vote *vote;
	struct proposal proposal; /* with the tally of the remaining votes */
	struct trial_ballot *ballots; /* Owned. */
	uint32_t ballot_count;
	/* In a decrypted secret vote, any `limit` of the ballots. */
	struct doubt *doubts; /* Owned. */
	uint32_t doubt_count;
	uint32_t limit;
	bool is_anonymous;
	uint32_t undoubted_attendance;
	struct election_definition definition;
	uint64_t work; /* that remains */
	json_t *result;
};

static struct power heads(uint64_t count)
{
	return (struct power){count, count * power_quadratic(1), 0};
}

/* --- The doubted votes --- */

static int by_contents(const void *a, const void *b)
{
	const struct trial_ballot *left = a;
	const struct trial_ballot *right = b;

	if (left->choice != right->choice)
		return left->choice < right->choice ? -1 : 1;
	if (left->marks.size != right->marks.size)
		return left->marks.size < right->marks.size ? -1 : 1;
	return left->marks.size == 0
		       ? 0
		       : memcmp(left->marks.data, right->marks.data,
				left->marks.size);
}

static void take_anonymous(struct trial *t)
{
	const struct anonymous_ballots *all = t->vote->anonymous;

	t->is_anonymous = true;
	t->ballot_count = all->count;
	t->doubt_count = all->count;
	for (uint32_t i = 0; i < all->count; i++) {
		t->ballots[i] = (struct trial_ballot){
			all->list[i].choice, all->list[i].marks, heads(1)};
		t->doubts[i] = (struct doubt){&t->ballots[i], false};
	}
	qsort(t->ballots, all->count, sizeof(*t->ballots), by_contents);
}

/* A ballot has the position of its member. That of a carried vote is empty. */
static void take_members(struct trial *t, const struct counted_members *all,
			 const bool *doubted)
{
	t->ballot_count = all->count;
	for (uint32_t i = 0; i < all->count; i++) {
		const struct counted_member *m = &all->list[i];
		const struct counted_member *proxy =
			counted_member(all, m->proxy);
		const struct ballot_record *b = &m->ballot;
		const size_t at = proxy ? (size_t)(proxy - all->list) : i;

		t->ballots[i] = (struct trial_ballot){
			b->choice,
			b->marks,
			{b->tokens, power_quadratic(b->tokens), b->reputation},
			m->carried,
			!m->has_ballot};
		if (doubted[i] || (m->has_ballot && doubted[at]))
			t->doubts[t->doubt_count++] = (struct doubt){
				&t->ballots[m->has_ballot ? i : at],
				!m->has_ballot};
		else if (m->proxy == NO_ACCOUNT)
			t->undoubted_attendance++;
	}
	t->limit = t->doubt_count;
}

static void set_removed(const struct doubt *d, bool is_removed)
{
	if (!d->is_carried)
		d->ballot->is_removed = is_removed;
	else if (is_removed)
		d->ballot->removed_principals++;
	else
		d->ballot->removed_principals--;
}

/* Remove or restore as many doubted votes with these choices as possible.
 */
static void set_choices_removed(const struct trial *t, unsigned choices,
				bool is_removed)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < t->doubt_count && count < t->limit; i++) {
		if (choices & OF_CHOICE(t->doubts[i].ballot->choice)) {
			set_removed(&t->doubts[i], is_removed);
			count++;
		}
	}
}

static struct power counted_carried(const struct proposal *p,
				    const struct trial_ballot *b)
{
	struct power carried = b->carried;
	struct power counted;

	if (b->removed_principals > 0)
		carried = heads(carried.tokens > b->removed_principals
					? carried.tokens - b->removed_principals
					: 0);
	tally_counted(&counted, &p->rules, &p->total.power, &carried);
	return counted;
}

static void add_up(struct trial *t)
{
	struct tally *tally = &t->proposal.tally;

	memset(tally, 0, sizeof(*tally));
	for (uint32_t i = 0; i < t->ballot_count; i++) {
		const struct trial_ballot *b = &t->ballots[i];
		const struct power carried = counted_carried(&t->proposal, b);

		if (b->is_removed)
			continue;
		tally_add(tally, b->choice, &b->own);
		power_add(&tally->carried[b->choice - 1], &carried);
	}
}

/* --- The thresholds --- */

/* Ballots that were never decrypted may all be in favour. */
static struct tally_result
evaluate_without(struct trial *t, const struct rules *rules, unsigned choices)
{
	struct tally_result result;

	set_choices_removed(t, choices, true);
	add_up(t);
	set_choices_removed(t, choices, false);

	const struct tally tally = tally_at_best(&t->proposal.tally);

	tally_evaluate(&result, &tally, rules, &t->proposal.total.power);
	return result;
}

/* Approval is lowest without the votes in favour, and the quorum without all.
 */
static bool could_fail(struct trial *t)
{
	const struct proposal *p = t->vote->record->proposal;
	const struct tally_result least =
		evaluate_without(t, &p->rules, OF_ANY_CHOICE);

	return !least.would_pass ||
	       !evaluate_without(t, &p->rules, OF_CHOICE(CHOICE_FOR))
			.would_pass ||
	       (short_vote_needs_attendance(p) &&
		t->undoubted_attendance <
			short_vote_quorum(p, (uint64_t)least.base));
}

static uint64_t less(uint64_t total, uint64_t part)
{
	return total > part ? total - part : 0;
}

/* The total voting power, less that of the doubted votes with these choices. */
static struct power total_without(const struct trial *t, unsigned choices)
{
	struct power total = t->proposal.total.power;
	uint32_t count = 0;

	for (uint32_t i = 0; i < t->doubt_count && count < t->limit; i++) {
		const struct doubt *d = &t->doubts[i];
		const struct power own =
			d->is_carried ? heads(1) : d->ballot->own;

		if (!(choices & OF_CHOICE(d->ballot->choice)))
			continue;
		total = (struct power){less(total.tokens, own.tokens),
				       less(total.quadratic, own.quadratic),
				       less(total.reputation, own.reputation)};
		count++;
	}
	return total;
}

/* Somebody who is no member does not belong to the base either. That helps the
 * quorum only if the vote did not count towards it. */
static bool could_pass_set(struct trial *t, struct rules set)
{
	const struct tally_result best =
		evaluate_without(t, &set, OF_CHOICE(CHOICE_AGAINST));
	const unsigned idle =
		(set.quorum_counts_abstain ? 0 : OF_CHOICE(CHOICE_ABSTAIN)) |
		(set.quorum_counts_against ? 0 : OF_CHOICE(CHOICE_AGAINST));
	const struct power total = total_without(t, idle);
	struct tally_result most;

	add_up(t);

	const struct tally tally = tally_at_best(&t->proposal.tally);

	tally_evaluate(&most, &tally, &set, &total);
	return best.approval_met && most.quorum_met && most.floor_met;
}

static bool could_pass(struct trial *t)
{
	const struct rules *rules = &t->proposal.rules;

	for (uint32_t i = 0; i <= rules->further.count; i++)
		if (!could_pass_set(t, rules_of_set(rules, i)))
			return false;
	return true;
}

/* --- The winners --- */

static bool read_ballot(const void *context, struct marked_ballot *out,
			uint32_t proposal, uint32_t position)
{
	const struct trial *t = context;
	const struct trial_ballot *b = &t->ballots[position];

	(void)proposal;
	if (b->is_removed || b->marks.size == 0)
		return false;
	out->power = counted_carried(&t->proposal, b);
	power_add(&out->power, &b->own);
	out->weight = marked_weight(&t->proposal, &out->power);
	return !marks_decode(&out->marks, b->marks, NULL);
}

static uint32_t winner_count(const struct count_decision *d)
{
	return d->rejection ? 0 : d->result->winners.count;
}

static bool has_same_winners(const struct count_decision *a,
			     const struct count_decision *b)
{
	for (uint32_t i = 0; i < winner_count(a); i++)
		if (!memchr(b->result->winners.options,
			    a->result->winners.options[i], winner_count(b)))
			return false;
	return winner_count(a) == winner_count(b);
}

/* Whether the remaining votes give other winners. */
static enum answer count_remaining(struct trial *t)
{
	const struct ballot_source source = {t->ballot_count, t, read_ballot};

	add_up(t);

	struct count_job *job = count_job_new(&t->proposal, &t->definition,
					      t->vote->progress, source);
	const struct count_decision *d = count_job_run(job, t->work);
	enum answer answer = d ? ANSWER_NO : ANSWER_UNKNOWN;

	t->work -= count_job_work(job);
	if (d && !has_same_winners(d, t->vote->decision)) {
		json_put(t->result, "other_winners",
			 json_count_options(d->result->winners.options,
					    winner_count(d)));
		answer = ANSWER_YES;
	}
	count_job_free(job);
	return answer;
}

/* Equal anonymous ballots give equal counts. */
static uint32_t next_different(const struct trial *t, uint32_t doubt)
{
	uint32_t next = doubt + 1;

	while (t->is_anonymous && next < t->doubt_count &&
	       by_contents(t->doubts[next].ballot, t->doubts[doubt].ballot) ==
		       0)
		next++;
	return next;
}

/* Count without each set of at most t->limit doubted votes, depth first. */
static enum answer try_subsets(struct trial *t)
{
	uint32_t *removed = mem_alloc((t->limit + 1) * sizeof(*removed));
	enum answer answer = ANSWER_NO;
	uint32_t depth = 0;
	uint32_t next = 0;

	while (answer == ANSWER_NO && (depth > 0 || next < t->doubt_count)) {
		if (depth < t->limit && next < t->doubt_count) {
			set_removed(&t->doubts[next], true);
			removed[depth++] = next++;
			answer = count_remaining(t);
		} else {
			set_removed(&t->doubts[removed[--depth]], false);
			next = next_different(t, removed[depth]);
		}
	}
	free(removed);
	return answer;
}

static enum answer could_change_winners(struct trial *t)
{
	uint8_t *layout = take_definition(&t->definition, t->vote->tally);

	set_choices_removed(t, OF_ANY_CHOICE, true);

	enum answer answer = layout ? count_remaining(t) : ANSWER_UNKNOWN;

	set_choices_removed(t, OF_ANY_CHOICE, false);
	if (answer == ANSWER_NO)
		answer = try_subsets(t);
	free(layout);
	return answer;
}

/* --- The answer --- */

static enum answer could_change(struct trial *t)
{
	const struct proposal *p = t->vote->record->proposal;
	const struct count_decision *decision = t->vote->decision;

	if (t->limit == 0 || !outcome_was_decided(p))
		return ANSWER_NO;
	if (!json_get_flag(t->vote->tally, "outcome_recomputed"))
		return ANSWER_UNKNOWN;
	if (!evaluate_without(t, &p->rules, 0).would_pass)
		return could_pass(t) ? ANSWER_YES : ANSWER_NO;
	if (p->state != STATE_REJECTED && could_fail(t))
		return ANSWER_YES;
	return decision ? could_change_winners(t) : ANSWER_NO;
}

static json_t *weights_without(struct trial *t)
{
	const struct tally_result r =
		evaluate_without(t, &t->proposal.rules, OF_ANY_CHOICE);
	json_t *o = json_object();

	for (uint32_t choice = CHOICE_FOR; choice <= CHOICES; choice++)
		json_put(o, choice_name(choice),
			 json_u128(r.weight[choice - 1]));
	return o;
}

json_t *recount_influence(const struct verified_vote *v,
			  const struct counted_members *members,
			  const bool *doubted)
{
	const size_t most = (size_t)members->count + v->anonymous->count + 1;
	const struct proposal *p = v->record->proposal;
	struct trial *t = mem_alloc(sizeof(*t));
	json_t *o = json_object();

	t->vote = v;
	t->proposal = *p;
	t->ballots = mem_alloc(most * sizeof(*t->ballots));
	t->doubts = mem_alloc(most * sizeof(*t->doubts));
	t->work = TRIALS_WORK;
	t->result = o;
	take_members(t, members, doubted);
	if (v->anonymous->count > 0)
		take_anonymous(t);
	else if (t->limit > 0 && p->privacy != PRIVACY_SECRET &&
		 outcome_was_decided(p))
		json_put(o, "without", weights_without(t));

	const enum answer answer = could_change(t);

	json_put(o, "could_change_outcome",
		 answer == ANSWER_UNKNOWN ? json_null()
					  : json_boolean(answer == ANSWER_YES));
	free(t->ballots);
	free(t->doubts);
	free(t);
	return o;
}
