/* The members who attend a meeting: their ballots, and their mishaps. */
#include "tests/generator/authority/session.h"

#define DISSENT_ONE_IN 5U
#define VOTING_DAYS    6U

/* The open items, and one member's opinion on them. */
struct turn {
	struct assembly *a;
	struct item *items;
	uint32_t count;
	struct fellow *voter;
	bool dissents;
};

/* A dissenter marks every candidate but the first. */
static bool cast(const struct turn *t, const struct item *item,
		 const struct actor *signer, bool abstains)
{
	struct world *w = &t->a->w;
	struct option_set wanted;

	memset(&wanted, 0xff, sizeof(wanted));
	option_set_put(&wanted, 0, !t->dissents);

	const struct slate slate = club_slate(w, item->number, &wanted);
	const bool opposes = t->dissents && item->subject != SUBJECT_BOARD;

	return club_vote_for(w, signer, t->voter->account, item->number,
			     abstains  ? CHOICE_ABSTAIN
			     : opposes ? CHOICE_AGAINST
				       : CHOICE_FOR,
			     &slate);
}

static void vote(const struct turn *t, bool abstains)
{
	struct world *w = &t->a->w;
	const struct fellow *f = t->voter;

	for (uint32_t i = 0; i < t->count && !world_has_failed(w); i++) {
		if (cast(t, &t->items[i], &f->key, abstains))
			continue;
		violate(w, "@%u cannot vote on #%u: %s", f->account,
			t->items[i].number, w->refusal.text);
		if (f->replacement > 0)
			w->sequence->hindrances |= HINDRANCE_NEW_PHONE;
		else if (f->has_new_link)
			w->sequence->hindrances |= HINDRANCE_NEW_LINK;
	}
}

static void expect_refusal(const struct turn *t, const char *who)
{
	for (uint32_t i = 0; i < t->count; i++)
		if (cast(t, &t->items[i], &t->voter->key, true))
			violate(&t->a->w, "%s of @%u votes on #%u", who,
				t->voter->account, t->items[i].number);
}

/* The member abstains with a new phone, finds the old one, and corrects that.
 */
static void mislay_phone(const struct turn *t)
{
	struct assembly *a = t->a;
	struct fellow *f = t->voter;
	const struct fellow before = *f;

	if (!door_has_current_key(a, f) || !door_lose_phone(a, f))
		return;
	door_enter(a, f);
	vote(t, true);

	const struct payload objection = {
		PAYLOAD_REGISTER_OBJECT, .register_object.act = f->replacement};

	*f = before;
	if (!world_send(&a->w, &f->key, &objection))
		violate(&a->w, "@%u cannot object", f->account);
	assembly_reach(a, EPISODE_PHONE_FOUND);
}

static void take_turn(const struct turn *t)
{
	struct assembly *a = t->a;
	struct fellow *f = t->voter;
	const uint32_t mishap = world_roll(&a->w, 12 + a->present_count);

	door_enter(a, f);
	if (mishap == 0)
		mislay_phone(t);
	if (mishap == 1 && door_lose_phone(a, f))
		door_enter(a, f);
	vote(t, false);
	if (!door_has_current_key(a, f))
		assembly_reach(a, EPISODE_PENDING_KEY);
	if (mishap == 2 && door_lose_phone(a, f)) {
		door_enter(a, f);
		expect_refusal(t, "a second phone");
		assembly_reach(a, EPISODE_SECOND_PHONE);
	}
}

static void add_to_count(const struct turn *t)
{
	for (uint32_t i = 0; i < t->count; i++) {
		struct item *item = &t->items[i];

		if (t->dissents && item->subject != SUBJECT_BOARD)
			item->against++;
		else
			item->in_favour++;
	}
}

/* The chair votes for the principal, who may come and overrule that. Only a
 * secret vote needs a separate ballot. */
static void vote_as_proxy(struct turn t, struct fellow *principal)
{
	struct assembly *a = t.a;

	t.voter = principal;
	for (uint32_t i = 0; i < t.count; i++)
		if (t.items[i].subject == SUBJECT_BOARD && a->is_secret &&
		    !cast(&t, &t.items[i], &a->chair->key, false))
			violate(&a->w, "the proxy of @%u cannot vote: %s",
				principal->account, a->w.refusal.text);
	for (uint32_t i = 0; i < a->present_count; i++)
		if (a->present[i] == principal)
			return;
	add_to_count(&t);
}

static void refuse_former_member(struct turn t)
{
	for (uint32_t i = 0; i < t.a->count; i++) {
		t.voter = &t.a->list[i];
		if (t.voter->has_left && t.voter->has_phone) {
			expect_refusal(&t, "the departed holder");
			return;
		}
	}
}

void room_vote(struct assembly *a, const struct session *s, struct item *items,
	       uint32_t count)
{
	struct world *w = &a->w;
	struct turn t = {a, items, count, NULL, false};
	/* The chair is first, and closes while members may still queue. */
	const uint32_t closes_after = world_roll(w, a->present_count);
	const uint64_t pace_ms =
		a->in_meetings ? 2 * MS_SECOND
			       : VOTING_DAYS * MS_DAY / a->present_count;

	for (uint32_t i = 0; i < t.count; i++)
		session_chair(
			a, s,
			(struct payload_meeting){MEETING_OPEN,
						 .proposal = items[i].number});
	world_wait(w, w->now_ms + MS_SECOND);
	refuse_former_member(t);
	vote_as_proxy(t, a->principal);
	for (uint32_t i = 0; i < a->present_count; i++)
		if (world_one_in(w, 2))
			door_enter(a, a->present[i]);
	for (uint32_t i = 0; i < a->present_count && !world_has_failed(w);
	     i++) {
		t.voter = a->present[i];
		t.dissents = (i + 1) % DISSENT_ONE_IN == 0;
		take_turn(&t);
		add_to_count(&t);
		if (a->in_meetings && i == closes_after)
			session_chair(a, s,
				      (struct payload_meeting){
					      MEETING_CLOSE,
					      .proposal = items->number});
		world_wait(w, w->now_ms + pace_ms);
	}
}
