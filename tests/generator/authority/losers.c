/* The losers of an honest vote. They collect proxies, and appeal unopposed. */
#include "tests/generator/authority/assembly.h"

#include "governance/members/general_appeal.h"

#define PROXIES_EACH 2U

struct losers {
	struct fellow *list[ASSEMBLY_PEOPLE_MAX];
	uint32_t count;
	bool has[ASSEMBLY_PEOPLE_MAX]; /* by row of the list */
};

static bool has_old_key(const struct assembly *a, const struct fellow *f)
{
	return !f->has_left && f->has_phone &&
	       f->key_ms + ASSEMBLY_LONG_MS < a->starts_ms;
}

static void gather(struct losers *out, struct assembly *a)
{
	for (uint32_t i = 0; i < a->present_count; i++)
		if (has_old_key(a, a->present[i]))
			out->list[out->count++] = a->present[i];
	out->count /= 2;
	for (uint32_t i = 0; i < out->count; i++)
		out->has[out->list[i] - a->list] = true;
}

static void collect_proxies(struct assembly *a, const struct losers *l)
{
	uint32_t given = 0;

	for (uint32_t i = 0; i < a->count && given < PROXIES_EACH * l->count;
	     i++)
		if (!l->has[i] && has_old_key(a, &a->list[i]))
			club_delegate(&a->w, &a->list[i].key,
				      &l->list[given++ % l->count]->key,
				      a->w.now_ms + 14 * MS_DAY);
}

static void support(struct assembly *a, const struct losers *l, uint32_t number)
{
	struct world *w = &a->w;
	const struct slate none = {0};

	if (number == 0)
		return;
	world_wait_while(w, number, STATE_SUBMITTED);
	if (world_one_in(w, 2))
		world_wait(w, governance_proposal(w->g, number)->voting_end_ms -
				      MS_SECOND);
	for (uint32_t i = 0; i < l->count; i++)
		club_vote(w, &l->list[i]->key, number, CHOICE_FOR, &none);
}

void losers_contest(struct assembly *a, uint32_t number)
{
	struct world *w = &a->w;
	const struct action general = {ACTION_APPEAL,
				       .appeal.act = APPEAL_GENERAL};
	struct losers l = {0};

	gather(&l, a);
	if (l.count == 0 || w->gen->protocol < PROTOCOL_LIST_VOTES)
		return;
	collect_proxies(a, &l);
	if (world_one_in(w, 2))
		world_wait(w, governance_proposal(w->g, number)->voting_end_ms +
				      3 * MS_DAY - MS_SECOND);

	const struct actor *leader = &l.list[0]->key;
	const uint32_t appeal = club_appeal_result(w, leader, number);
	const uint32_t against_acts =
		world_one_in(w, 2)
			? club_propose(w, leader, TYPE_STANDARD, &general)
			: 0;

	if (appeal > 0)
		assembly_reach(a, EPISODE_LOSERS_APPEAL);
	support(a, &l, appeal);
	/* An unopposed general appeal removes newcomers and their access. */
	if (a->is_last_meeting)
		support(a, &l, against_acts);
	/* Further general appeals must not prolong the wait. */
	if (against_acts > 0 && !world_wait_for_result(w, against_acts))
		club_propose(w, leader, TYPE_STANDARD, &general);
}
