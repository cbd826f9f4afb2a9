/* Proposals and ballots. */
#include "tests/generator/internal.h"

#include "governance/authority/protection.h"
#include "governance/authority/review.h"

#define RECENT_PROPOSALS 48U
#define BALLOTS_MAX	 12U
#define FEW_ACTIONS	 3U
#define NOMINATION_MS	 6000U

static uint32_t oldest_recent(const struct generator *gen)
{
	const uint32_t count = governance_proposal_count(gen->g);

	return count > RECENT_PROPOSALS ? count - RECENT_PROPOSALS : 1;
}

const struct proposal *gen_proposal(struct generator *gen,
				    bool (*filter)(const struct proposal *p))
{
	const struct proposal *p, *chosen = NULL;
	uint32_t matches = 0;

	for (uint32_t n = oldest_recent(gen);
	     (p = governance_proposal(gen->g, n)); n++)
		if (filter(p) && gen_owner(gen, p->proposer) &&
		    gen_one_in(gen, ++matches))
			chosen = p;
	return chosen;
}

static bool is_draft(const struct proposal *p)
{
	return p->state == STATE_DRAFT;
}

bool gen_action_text(struct generator *gen, struct action *a)
{
	a->text.text = gen_text(gen_one_in(gen, 2) ? "Agreed" : "Noted");
	return true;
}

/* Mostly a result that can be appealed. */
bool gen_action_appeal_result(struct generator *gen, struct action *a)
{
	const struct proposal *p;
	uint32_t matches = 0;

	for (uint32_t n = oldest_recent(gen);
	     (p = governance_proposal(gen->g, n)); n++)
		if ((review_takes_appeal(gen->g, p) || gen_one_in(gen, 200)) &&
		    gen_one_in(gen, ++matches))
			a->appeal_result.proposal = n;
	return matches > 0;
}

static struct bytes description(struct generator *gen)
{
	const size_t size = gen_one_in(gen, 60)
				    ? LIMIT_SHORT_DESCRIPTION_BYTES + 1
				    : 1 + gen_roll(gen, 80);

	return (struct bytes){memset(gen_alloc(gen, size), 'd', size), size};
}

/* The same action recurs until it passes, as a second call requires. */
static void lower_quorum(struct generator *gen, struct action *out)
{
	out->kind = ACTION_PARAMETER;
	out->parameter.key = gen_text("standard.quorum_bp");
	out->parameter.value =
		governance_param_type(governance_params(gen->g), TYPE_STANDARD,
				      PARAM_TYPE_QUORUM_BP) -
		1;
}

/* Repeats the first payment, around the limit of other lists or up to its own.
 */
static void lengthen(struct generator *gen, struct action_list *actions)
{
	const uint32_t count = gen_one_in(gen, 2)
				       ? ACTIONS_MAX
				       : LIMIT_ACTIONS + gen_roll(gen, 2);
	struct action *list = gen_alloc(gen, count * sizeof(*list));

	for (uint32_t i = 0; i < count; i++)
		list[i] = actions->list[i < actions->count ? i : 0];
	*actions = (struct action_list){list, count};
}

static bool choose_actions(struct generator *gen, struct action_list *out)
{
	struct action *list = gen_alloc(gen, FEW_ACTIONS * sizeof(*list));

	out->list = list;
	if (protection_applies(gen->g) && gen_one_in(gen, 16)) {
		out->count = 1;
		lower_quorum(gen, list);
		return true;
	}
	/* Replacements need several calls within one nomination period. */
	if (protection_applies(gen->g) && !gen->options.guide &&
	    !gen->options.live_nodes && gen_one_in(gen, 4)) {
		out->count = 1;
		return gen_office_election(gen, list);
	}
	out->count = gen_one_in(gen, 4) ? gen_roll(gen, FEW_ACTIONS + 1) : 1;
	for (uint32_t i = 0; i < out->count; i++) {
		const enum action_kind kind = i > 0 && gen_one_in(gen, 2)
						      ? list[0].kind
						      : gen_action_kind(gen);

		if (!gen_action(gen, &list[i], kind))
			return false;
	}
	if (out->count > 0 && list->kind == ACTION_TRANSFER &&
	    gen_one_in(gen, 5))
		lengthen(gen, out);
	return true;
}

/* A type that allows the actions, if there is any. */
static uint32_t choose_type(struct generator *gen,
			    const struct action_list *actions)
{
	uint32_t type = 1 + gen_roll(gen, PROPOSAL_TYPES);

	for (uint32_t i = 0; i < PROPOSAL_TYPES &&
			     actions_check(actions, type, gen->protocol, NULL);
	     i++)
		type = type % PROPOSAL_TYPES + 1;
	return type;
}

static void choose_dates(struct generator *gen, uint64_t *starts_ms,
			 uint64_t *ends_ms)
{
	if (gen_one_in(gen, 8))
		*starts_ms = gen->now_ms + 2000 + gen_roll(gen, 3000);
	if (gen_one_in(gen, 6))
		*ends_ms = gen->now_ms + 6000 + gen_roll(gen, 8000);
	if (*starts_ms > 0 && protection_applies(gen->g))
		*ends_ms = *starts_ms + 3000 +
			   gen_roll(gen, 1000); /* often short */
}

struct actor *gen_submit(struct generator *gen, struct payload *p)
{
	struct payload_submit *s = &p->submit;

	if (!choose_actions(gen, &s->actions))
		return NULL;
	s->type = choose_type(gen, &s->actions);
	s->draft = gen_one_in(gen, 7);
	s->title = gen_text("Motion");
	s->description = description(gen);
	choose_dates(gen, &s->starts_ms, &s->ends_ms);
	s->privacy = gen_privacy(gen);
	if (gen_has_few_places(&s->actions)) {
		if (s->privacy == PRIVACY_PUBLIC)
			s->privacy = PRIVACY_SEALED;
		s->starts_ms = gen->now_ms + NOMINATION_MS;
		s->ends_ms = 0;
		s->draft = false;
	}
	if (s->actions.list[0].kind == ACTION_APPEAL && gen_one_in(gen, 2))
		return gen_appellant(gen, s->actions.list[0].appeal.act);
	return gen_member(gen);
}

/* Set `number` and return the proposer, or sometimes another member. */
static struct actor *act_on(struct generator *gen, uint32_t *number,
			    const struct proposal *target)
{
	if (!target)
		return NULL;
	*number = target->number;
	return gen_one_in(gen, 6) ? gen_member(gen)
				  : gen_owner(gen, target->proposer);
}

struct actor *gen_publish(struct generator *gen, struct payload *p)
{
	return act_on(gen, &p->publish.proposal, gen_proposal(gen, is_draft));
}

struct actor *gen_amend(struct generator *gen, struct payload *p)
{
	const struct proposal *draft = gen_proposal(gen, is_draft);

	if (!draft || !choose_actions(gen, &p->amend.actions))
		return NULL;
	p->amend.title = gen_text("Amended motion");
	p->amend.description = description(gen);
	choose_dates(gen, &p->amend.starts_ms, &p->amend.ends_ms);
	p->amend.privacy = gen_privacy(gen);
	return act_on(gen, &p->amend.proposal, draft);
}

struct actor *gen_cancel(struct generator *gen, struct payload *p)
{
	const struct proposal *target = gen_proposal(
		gen, gen_one_in(gen, 2) ? is_draft : proposal_is_open);

	if (gen_one_in(gen, 2))
		p->cancel.reason = gen_text("No longer needed");
	return act_on(gen, &p->cancel.proposal, target);
}

/* Most proposals are uncontested, so that a few ballots pass them. */
static void fill_ballot(struct generator *gen, struct ballot *out,
			const struct proposal *p)
{
	struct dice mood = gen_dice_for(gen, TOPIC_PROPOSAL, p->number);

	out->proposal = p->number;
	out->choice =
		dice_one_in(&mood, 5) ? 1 + gen_roll(gen, CHOICES) : CHOICE_FOR;
	if (gen_one_in(gen, 8))
		out->reason = gen_text("See the minutes");
	if (proposal_is_election(p) && out->choice == CHOICE_FOR)
		out->marks = gen_marks(gen, p);
}

static bool wants_to_vote(struct generator *gen, uint32_t account,
			  const struct proposal *p)
{
	const struct governance_ballot *held =
		governance_ballot_of(gen->g, p->number, account, NULL);

	if (!proposal_is_open(p) || !gen_owner(gen, p->proposer))
		return false;
	/* Some votes miss their quorum, so that second calls follow. */
	if (p->conditions.call_subject > 0 &&
	    p->conditions.quorum_halvings == 0 &&
	    (!proposal_is_election(p) || p->number % 3 == 0))
		return false;
	return gen_one_in(gen, 100) ||
	       (governance_may_vote(gen->g, p, account) &&
		(!held || ballot_is_by_pending_key(held)));
}

struct actor *gen_vote(struct generator *gen, struct payload *p)
{
	struct ballot *ballots = gen_alloc(gen, BALLOTS_MAX * sizeof(*ballots));
	struct actor *voter = gen_member(gen);
	uint32_t account = gen_account(gen, &voter->key);
	struct actor *pending = gen_pending_key(gen, &account);
	struct payload_vote *v = &p->vote;
	const struct public_key *former;
	const struct proposal *target;
	struct hash ids[BALLOTS_MAX];
	bool has_hidden = false;

	if (account == NO_ACCOUNT)
		return NULL;
	v->ballots = ballots;
	v->has_ids_hash = gen_one_in(gen, 4);
	for (uint32_t n = oldest_recent(gen);
	     v->count < BALLOTS_MAX &&
	     (target = governance_proposal(gen->g, n));
	     n++) {
		struct ballot *b = &ballots[v->count];

		if (!wants_to_vote(gen, account, target))
			continue;
		fill_ballot(gen, b, target);
		b->has_id = !v->has_ids_hash &&
			    (b->marks.size > 0 || gen_one_in(gen, 2));
		b->id = ids[v->count++] = target->id;
		if (proposal_is_hidden(target))
			gen_seal(gen, b, target, account);
		has_hidden |= b->hidden.size > 0;

		uint32_t member = 0;

		while (b->hidden.size > 0 && v->count < BALLOTS_MAX &&
		       gen_proxy_member(gen, &member, target, account) &&
		       !gen_one_in(gen, 3)) {
			b = &ballots[v->count++];
			fill_ballot(gen, b, target);
			gen_seal(gen, b, target, member);
		}
	}
	v->has_ids_hash &= !has_hidden;
	if (v->count == 0)
		return NULL;
	if (v->has_ids_hash)
		proposal_ids_hash(&v->ids_hash, ids, v->count);
	target = governance_proposal(gen->g, ballots[0].proposal);
	if (pending)
		return pending;
	former = governance_voting_former_key(gen->g, target, account);
	return former ? gen_find(gen, former) : voter;
}
