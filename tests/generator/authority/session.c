/* A meeting from its notice to its results, which must match the test's count.
 */
#include "tests/generator/authority/session.h"

#include <stdlib.h>

#define PRESENT_MIN   3U
#define WINDOW_MS     (6 * MS_HOUR)
#define NOTICE_MIN_MS (14 * MS_DAY)
/* The time for replacing a key, in which the old key can object. */
#define RECOVERY_MS    (3 * MS_DAY + MS_HOUR)
#define COUNTING_MS    (10 * 60 * MS_SECOND)
#define WAITING_MAX_MS (13 * MS_DAY)
/* By then, the appeals and the proxies of a meeting have ended. */
#define AFTERMATH_MS (40 * MS_DAY)

void session_chair(struct assembly *a, const struct session *s,
		   struct payload_meeting step)
{
	struct payload p = {PAYLOAD_MEETING, .meeting = step};

	p.meeting.meeting = s->meeting;
	if (!world_send(&a->w, &a->chair->key, &p))
		violate(&a->w, "the chair cannot %s #%u: %s",
			meeting_step_name(step.step), step.proposal,
			a->w.refusal.text);
}

/* ---- The notice ---- */

static struct payload_submit word(struct assembly *a, const struct item *item)
{
	struct action *action = gen_alloc(a->w.gen, sizeof(*action));
	const struct election_definition board = {.method = COUNT_APPROVAL,
						  .seats = a->seats,
						  .office = OFFICE_NAMED,
						  .office_name =
							  CLUB_BOARD_NAME};
	const char *text = item->is_amended ? "Dues of 12" : "Dues of 10";

	switch (item->subject) {
	case SUBJECT_STATUTES:
		*action = (struct action){ACTION_TEXT,
					  .text.text = gen_text(text)};
		return (struct payload_submit){TYPE_CONSTITUTIONAL,
					       .title = gen_text("Statutes"),
					       .actions = {action, 1}};
	case SUBJECT_MOTION:
		return (struct payload_submit){TYPE_STANDARD,
					       .title = gen_text("Motion"),
					       .description = gen_text(text)};
	case SUBJECT_BOARD:
		if (election_pack(action, &a->w.gen->arena, &board, NULL))
			break;
		return (struct payload_submit){
			TYPE_STANDARD, .title = gen_text("Board"),
			.actions = {action, 1},
			.privacy =
				a->is_secret ? PRIVACY_SECRET : PRIVACY_PUBLIC};
	case SUBJECTS:
		break;
	}
	abort();
}

static struct fellow *
another_member(struct assembly *a, struct fellow *const *taken, uint32_t count)
{
	for (;;) {
		struct fellow *f = assembly_member(a);
		uint32_t i = 0;

		while (i < count && taken[i] != f)
			i++;
		if (i == count && f != a->chair)
			return f;
	}
}

/* Members with a task get access early, because a pending key can only vote. */
static void assign_tasks(struct assembly *a, struct session *s)
{
	a->chair = assembly_member(a);
	a->principal = another_member(a, NULL, 0);
	door_enter(a, a->chair);
	door_enter(a, a->principal);
	for (uint32_t i = 0; !s->is_repeated && i < s->candidate_count; i++)
		s->candidates[i] = another_member(a, s->candidates, i);
	for (uint32_t i = 0; i < s->candidate_count; i++)
		door_enter(a, s->candidates[i]);
	for (uint32_t i = 0; i < a->count; i++)
		if (a->list[i].is_on_board)
			door_enter(a, &a->list[i]);
	world_wait(&a->w, a->w.now_ms + RECOVERY_MS);
}

/* The board convenes, or else the registrar. */
static bool convene(struct assembly *a, const struct payload *call)
{
	struct world *w = &a->w;
	const uint32_t number = governance_meeting_count(w->g) + 1;
	const struct payload approval = {PAYLOAD_MEETING,
					 .meeting = {MEETING_APPROVE, number}};
	const struct payload *step = call;

	for (uint32_t i = 0; i < a->count; i++) {
		if (!a->list[i].is_on_board)
			continue;
		if (!world_send(w, &a->list[i].key, step))
			return false;
		if (governance_meeting(w->g, number)->state ==
		    MEETING_ANNOUNCED)
			return true;
		step = &approval;
	}
	return step == call &&
	       world_send(w, &a->list[ASSEMBLY_REGISTRAR].key, call);
}

static void give_notice(struct assembly *a, struct session *s)
{
	struct world *w = &a->w;
	struct payload_submit items[SUBJECTS];

	a->starts_ms = w->now_ms + NOTICE_MIN_MS +
		       world_span(w, (s->is_repeated ? 21 : 42) * MS_DAY);
	for (uint32_t i = 0; i < s->item_count; i++)
		items[i] = word(a, &s->items[i]);

	const struct payload call = {
		PAYLOAD_MEETING,
		.meeting = {MEETING_CALL, .title = gen_text("General meeting"),
			    .chair = a->chair->key.key,
			    .starts_ms = a->starts_ms,
			    .ends_ms = a->starts_ms + WINDOW_MS, .items = items,
			    .item_count = s->item_count}};

	if (!convene(a, &call)) {
		violate(w, "the meeting cannot be called: %s", w->refusal.text);
		w->sequence->hindrances |= HINDRANCE_NOTICE;
		return;
	}
	s->meeting = governance_meeting_count(w->g);
	for (uint32_t i = 0; i < s->item_count; i++)
		s->items[i].number =
			governance_meeting(w->g, s->meeting)->items[i];
	if (!club_delegate(w, &a->principal->key, &a->chair->key,
			   a->starts_ms + MS_DAY))
		violate(w, "@%u cannot name a proxy: %s", a->principal->account,
			w->refusal.text);
}

/* ---- Until the meeting ---- */

static void nominate(struct assembly *a, const struct session *s)
{
	struct world *w = &a->w;

	for (uint32_t i = 0; i < s->candidate_count; i++) {
		struct fellow *f = s->candidates[i];

		if (!club_stand(w, &f->key, CLUB_BOARD))
			violate(w, "@%u cannot stand: %s", f->account,
				w->refusal.text);
		club_endorse(
			w, f == a->chair ? &a->principal->key : &a->chair->key,
			CLUB_BOARD, &f->key);
	}
}

static void choose_attendance(struct assembly *a)
{
	const uint32_t percent = 4 + world_roll(&a->w, 17);
	const uint32_t count = a->count * percent / 100;

	a->present[0] = a->chair;
	for (a->present_count = 1;
	     a->present_count < (count > PRESENT_MIN ? count : PRESENT_MIN);
	     a->present_count++)
		a->present[a->present_count] =
			another_member(a, a->present, a->present_count);
}

static void await_meeting(struct assembly *a, const struct session *s)
{
	struct world *w = &a->w;
	struct fellow *candidate =
		s->candidates[world_roll(w, s->candidate_count)];

	world_wait(w, w->now_ms + world_span(w, a->starts_ms - w->now_ms));
	if (world_one_in(w, 4))
		assembly_resign_board(a);
	if (world_one_in(w, 4) && door_lose_phone(a, candidate))
		door_enter(a, candidate);
	assembly_admit(a, world_roll(w, 3));
	choose_attendance(a);
	for (uint32_t i = 0; i < a->present_count; i++) {
		if (world_one_in(w, 10))
			door_lose_phone(a, a->present[i]);
		if (world_one_in(w, 3))
			door_enter(a, a->present[i]);
	}
	world_wait(w, a->starts_ms + world_span(w, MS_HOUR));
}

/* ---- The session ---- */

static void amend(struct assembly *a, const struct session *s,
		  struct item *item)
{
	item->is_amended = true;

	const struct payload_submit text = word(a, item);

	session_chair(a, s,
		      (struct payload_meeting){
			      MEETING_AMEND, .proposal = item->number,
			      .items = &text, .item_count = 1});
	item->number = governance_proposal_count(a->w.g);
	assembly_reach(a, EPISODE_AMENDMENT);
}

/* The room amends one of the two resolutions, or drops the first. */
static void debate(struct assembly *a, struct session *s)
{
	struct world *w = &a->w;
	const uint32_t number = s->items[0].number;

	if (s->is_repeated || w->gen->protocol < PROTOCOL_LIST_VOTES)
		return;
	if (world_one_in(w, 3))
		amend(a, s, &s->items[world_roll(w, 2)]);
	else if (world_one_in(w, 3)) {
		session_chair(a, s,
			      (struct payload_meeting){MEETING_WITHDRAW,
						       .proposal = number});
		if (governance_proposal(w->g, number)->state != STATE_CANCELLED)
			violate(w, "the withdrawn item #%u remains", number);
		memmove(s->items, s->items + 1,
			--s->item_count * sizeof(*s->items));
		assembly_reach(a, EPISODE_WITHDRAWAL);
	}
	world_wait(w, w->now_ms + MS_SECOND);
}

static void await_tally(struct world *w, uint32_t number)
{
	world_wait_while(w, number, STATE_VOTING);

	const uint64_t closed_ms = w->now_ms;

	world_wait_while(w, number, STATE_DECRYPTING);
	world_wait_while(w, number, STATE_COUNTING);
	if (w->now_ms > closed_ms + COUNTING_MS)
		violate(w, "the tally of #%u is late", number);
}

static void meet(struct assembly *a, struct session *s)
{
	struct world *w = &a->w;

	debate(a, s);
	if (!a->in_meetings) {
		room_vote(a, s, s->items, s->item_count);
		return;
	}
	for (uint32_t i = 0; i < s->item_count && !world_has_failed(w); i++) {
		room_vote(a, s, &s->items[i], 1);
		await_tally(w, s->items[i].number);
	}
	if (w->now_ms > a->starts_ms + WINDOW_MS)
		violate(w, "the votes outlast the meeting");
}

/* ---- The results ---- */

static uint64_t votes(const struct proposal *p, enum choice choice)
{
	return p->tally.choice[choice - 1].voters +
	       p->tally.carried[choice - 1].tokens;
}

/* Whether the item has the quorum of the members who were listed by then. */
static bool has_quorum(const struct assembly *a, const struct item *item,
		       uint64_t listed_ms)
{
	uint64_t base = 0;

	for (uint32_t i = 0; i < a->count; i++)
		base += !a->list[i].has_left &&
			a->list[i].listed_ms <= listed_ms;
	return (item->in_favour + item->against) * UINT64_C(10000) >=
	       a->quorum_bp * base;
}

static bool holds_seat(const struct world *w, uint32_t account)
{
	const struct office *o = governance_office(w->g, CLUB_BOARD);

	for (uint32_t i = 0; i < o->rules.seats; i++)
		if (o->seats[i].holder == account)
			return true;
	return false;
}

static void check_board(struct assembly *a, const struct session *s,
			const struct proposal *p)
{
	for (uint32_t i = 0; i < a->count; i++)
		a->list[i].is_on_board = false;
	for (uint32_t i = 0; i < a->seats; i++) {
		struct fellow *f = s->candidates[i];

		f->is_on_board = true;
		/* The last losers may have removed a newcomer: see losers.c. */
		if (!option_set_has(&p->election.winners, i) ||
		    (!a->is_last_meeting && !holds_seat(&a->w, f->account)))
			violate(&a->w, "@%u has no seat after #%u", f->account,
				p->number);
	}
}

/* Returns false if the item must be repeated. */
static bool check_result(struct assembly *a, const struct session *s,
			 const struct item *item)
{
	struct world *w = &a->w;
	const bool has_passed = world_wait_for_result(w, item->number);
	const struct proposal *p = governance_proposal(w->g, item->number);

	if (p->reason == REASON_BELOW_QUORUM && !s->is_repeated &&
	    !has_quorum(a, item, a->starts_ms))
		return false;
	if (!has_passed)
		violate(w, "#%u is %s: %s", p->number,
			proposal_state_name(p->state),
			proposal_reason_text(p->reason));
	if (!s->is_repeated &&
	    !has_quorum(a, item, a->starts_ms - ASSEMBLY_LONG_MS))
		violate(w, "#%u passed without its quorum", p->number);
	if (votes(p, CHOICE_FOR) != item->in_favour ||
	    votes(p, CHOICE_AGAINST) != item->against ||
	    votes(p, CHOICE_ABSTAIN) > 0)
		violate(w, "the tally of #%u is not %u to %u", p->number,
			item->in_favour, item->against);
	if (p->ended_ms > p->voting_end_ms + WAITING_MAX_MS)
		violate(w, "the result of #%u waited too long", p->number);
	if (item->subject == SUBJECT_BOARD)
		check_board(a, s, p);
	return true;
}

static void conclude(struct assembly *a, struct session *s)
{
	const uint32_t contested =
		s->items[world_roll(&a->w, s->item_count)].number;
	uint32_t kept = 0;

	await_tally(&a->w, contested);
	if (governance_proposal(a->w.g, contested)->ended_ms == 0)
		losers_contest(a, contested);
	for (uint32_t i = 0; i < s->item_count; i++)
		if (!check_result(a, s, &s->items[i]))
			s->items[kept++] = (struct item){
				s->items[i].subject,
				.is_amended = s->items[i].is_amended};
	s->item_count = kept;
}

static void run(struct assembly *a, struct session *s)
{
	struct world *w = &a->w;

	assign_tasks(a, s);
	give_notice(a, s);
	if (world_has_failed(w))
		return;
	if (s->items[s->item_count - 1].subject == SUBJECT_BOARD)
		nominate(a, s);
	await_meeting(a, s);
	if (!world_has_failed(w))
		meet(a, s);
	if (!world_has_failed(w))
		conclude(a, s);
	world_wait(w, a->starts_ms + AFTERMATH_MS);
}

void session_hold(struct assembly *a, uint64_t notice_ms)
{
	struct session s = {.items = {{SUBJECT_STATUTES},
				      {SUBJECT_MOTION},
				      {SUBJECT_BOARD}},
			    .item_count = SUBJECTS,
			    .candidate_count = a->seats + world_roll(&a->w, 2)};

	world_wait(&a->w, notice_ms);
	run(a, &s);
	if (s.item_count == 0 || a->is_last_meeting || world_has_failed(&a->w))
		return;
	s.is_repeated = true;
	run(a, &s);
	assembly_reach(a, EPISODE_REPETITION);
}
