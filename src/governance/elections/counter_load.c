/* Loading of progress records, and their checks against the proposals. */
#include "governance/elections/counter.h"

#include "base/arena.h"
#include "governance/elections/progress.h"
#include "governance/internal.h"

#include <string.h>

static bool has_winners(const struct proposal *p,
			const struct count_list *winners)
{
	struct option_set set = {0};

	for (uint32_t i = 0; i < winners->count; i++)
		option_set_put(&set, winners->options[i], true);
	return memcmp(set.bits, p->election.winners.bits, sizeof(set.bits)) ==
	       0;
}

/* The bound keeps the ballots' weights within the limit of a count. */
static bool is_countable(const struct proposal *p)
{
	struct tally_result tally;

	tally_evaluate(&tally, &p->tally, &p->rules, &p->total.power);
	return tally.weight[CHOICE_FOR - 1] <= tally.base;
}

static bool fits_state(const struct proposal *p,
		       const struct election_progress *progress)
{
	const bool accepted =
		tally_would_pass(&p->tally, &p->rules, &p->total.power);
	const bool cancelled = p->state == STATE_CANCELLED &&
			       p->reason != REASON_VETOED &&
			       p->reason != REASON_APPEALED;

	if (p->state == STATE_COUNTING)
		return accepted && !progress->counted;
	if (p->state == STATE_VOTING || p->state == STATE_DECRYPTING ||
	    p->reason == REASON_NOT_DECRYPTED || p->reason == REASON_KEY_LOST ||
	    cancelled || (p->state == STATE_REJECTED && !accepted))
		return !progress->counted && progress->work == 0;
	return progress->counted &&
	       (progress->winners.count == 0) == (p->state == STATE_REJECTED);
}

bool counter_load(struct governance *g, struct entry *e, struct bytes value)
{
	const struct proposal *p = &e->p;
	struct election_progress progress;

	if (progress_record_read(&progress, value) || !proposal_was_opened(p) ||
	    progress.options != p->election.options || !is_countable(p) ||
	    !fits_state(p, &progress) || !has_winners(p, &progress.winners))
		return false;
	e->progress = mem_copy(&progress, sizeof(progress));
	if (p->state == STATE_COUNTING)
		counter_add(g, e);
	return true;
}

bool counter_load_finish(const struct governance *g)
{
	for (uint32_t i = 0; i < g->entry_count; i++) {
		const struct proposal *p = &g->entries[i].p;

		if (!g->entries[i].progress &&
		    (p->state == STATE_COUNTING ||
		     (proposal_is_election(p) && proposal_was_opened(p))))
			return false;
	}
	return true;
}
