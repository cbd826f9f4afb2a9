/* The terms of a meeting's items: the seats of an election, the quorum, and the
 * repetition of an item that missed it. SPEC meetings 2.3 and 2.4. */
#include "governance/meetings/meetings.h"

#include "governance/authority/eligibility.h"
#include "governance/offices/offices.h"

static struct item_terms *terms_of(const struct governance *g,
				   const struct proposal *p)
{
	struct meeting *m = meeting_of(g, p->conditions.meeting);

	if (!m || !m->has_terms)
		return NULL;

	const uint32_t place = item_place(m, p->number);

	return place < m->item_count ? &m->terms[place] : NULL;
}

const struct item_terms *meeting_item_terms(const struct governance *g,
					    const struct proposal *p)
{
	const struct proposal *before =
		p->conditions.meeting == 0 ? item_continued_by(g, p) : NULL;

	return terms_of(g, before ? before : p);
}

void terms_set_due_seats(struct governance *g, const struct proposal *p,
			 uint32_t seats)
{
	struct item_terms *terms = terms_of(g, p);

	assert(terms);
	terms->due_seats = seats;
	deadlines_set(&g->meetings.changed, p->conditions.meeting, 0);
}

/* ---- The second meeting ---- */

/* The question of a list vote. */
struct subject {
	const struct item_plan *plan;
	struct hash actions_hash;
	const struct office *office; /* NULL for a resolution */
	uint32_t seats;
};

static struct subject subject_of(const struct governance *g,
				 const struct item_plan *plan)
{
	struct subject s = {.plan = plan};
	struct election_definition d;

	actions_hash(&s.actions_hash, &plan->actions);
	if (election_of_actions(&d, &plan->actions) &&
	    d.office == OFFICE_NAMED) {
		s.office = office_of_election(g, &d);
		s.seats = d.seats;
	}
	return s;
}

static bool is_list_vote(const struct governance *g, const struct subject *s)
{
	struct proposal planned;

	eligibility_plan(g, &planned, &s->plan->actions, s->plan->starts_ms);
	return eligibility_kind(&planned) == VOTE_LIST;
}

static bool has_subject(const struct governance *g, const struct proposal *p,
			const struct subject *s)
{
	if (s->office)
		return p->conditions.call_subject == s->office - g->offices + 1;
	return p->type == s->plan->type &&
	       hash_equal(&p->text_hash, &s->plan->text_hash) &&
	       hash_equal(&p->actions_hash, &s->actions_hash);
}

/* A vote whose ballots were lost has decided nothing. */
static bool was_put_to_vote(const struct proposal *p)
{
	return proposal_was_opened(p) && p->state != STATE_EXPIRED &&
	       !p->conditions.is_from_floor;
}

static const struct proposal *latest_vote(const struct governance *g,
					  const struct subject *s)
{
	const struct proposal *latest = NULL;

	for (uint32_t n = 1; n <= g->meetings.count; n++) {
		const struct meeting *m = meeting_of(g, n);

		for (uint32_t i = 0; m->announced_ms > 0 && i < m->item_count;
		     i++) {
			const struct proposal *p =
				governance_proposal(g, m->items[i]);

			if (was_put_to_vote(p) && has_subject(g, p, s) &&
			    (!latest ||
			     p->voting_start_ms >= latest->voting_start_ms))
				latest = p;
		}
	}
	return latest;
}

/* Only the latest vote counts, so a decision ends the repetitions. The missed
 * election of one seat is no reason to replace all holders without a quorum. */
static uint32_t repeated_item(const struct governance *g,
			      const struct subject *s, bool all_seats)
{
	const struct proposal *p = latest_vote(g, s);

	if (!p || p->reason != REASON_BELOW_QUORUM ||
	    s->plan->starts_ms > later(p->ended_ms, MEETING_HORIZON_MS))
		return 0;
	if (s->office && (p->ended_ms <= s->office->changed_ms ||
			  (all_seats && p->election.seats < s->seats)))
		return 0;
	return p->number;
}

struct item_terms item_plan_terms(const struct governance *g,
				  const struct item_plan *plan)
{
	const struct subject s = subject_of(g, plan);
	struct item_terms terms = {
		.all_seats = rule_applies(g, PROTOCOL_MEETING_ELECTIONS) &&
			     s.office && s.seats == s.office->rules.seats,
	};

	if (rule_applies(g, PROTOCOL_SECOND_MEETINGS) && is_list_vote(g, &s))
		terms.repeats = repeated_item(g, &s, terms.all_seats);
	return terms;
}

uint32_t item_plan_awaited(const struct governance *g,
			   const struct item_plan *plan)
{
	const struct subject s = subject_of(g, plan);
	const struct proposal *p = latest_vote(g, &s);

	return p && p->state == STATE_VOTING && proposal_is_list_vote(p) &&
			       rule_applies(g, PROTOCOL_SECOND_MEETINGS)
		       ? p->number
		       : 0;
}

void terms_fix(const struct governance *g, struct meeting *m)
{
	m->has_terms = rule_applies(g, PROTOCOL_MEETING_TERMS);
	for (uint32_t i = 0; m->has_terms && i < m->item_count; i++) {
		const struct entry *e = entry_of(g, m->items[i]);
		struct action storage[ACTIONS_MAX];
		struct item_plan plan = {.type = e->p.type,
					 .text_hash = e->p.text_hash,
					 .starts_ms = m->starts_ms};

		contents_actions(e, &plan.actions, storage);
		m->terms[i] = item_plan_terms(g, &plan);
	}
}

/* ---- The quorum ---- */

static void replace_quorums(const struct governance *g, struct rules *rules,
			    const struct item_terms *terms)
{
	const uint64_t quorum_bp =
		terms->repeats > 0
			? 0
			: governance_param_global(&g->params,
						  PARAM_MEETING_QUORUM_BP);

	if (quorum_bp == PARAM_SHARE_UNSET)
		return;
	rules->quorum_bp = (uint16_t)quorum_bp;
	for (uint32_t i = 0; i < rules->further.count; i++)
		rules->further.set[i].quorum_bp = (uint16_t)quorum_bp;
}

void terms_adapt_rules(const struct governance *g, struct proposal *p)
{
	const struct item_terms *terms = meeting_item_terms(g, p);

	if (terms && proposal_is_list_vote(p) && !p->conditions.is_from_floor)
		replace_quorums(g, &p->rules, terms);
}

enum err item_terms_load(struct governance *g, struct reader *key,
			 struct bytes value, struct err_text *text)
{
	struct meeting *m = meeting_of(g, read_u32(key));

	if (!m || !reader_done(key) || !item_terms_record_read(m, value))
		return err_set(text, ERR_DATA_DAMAGED,
			       "governance state: the terms of a meeting's "
			       "items are invalid");
	return ERR_OK;
}
