/* The life of an honest organisation between its meetings. */
#include "tests/generator/authority/assembly.h"

#include <stdlib.h>

#define YEARS		  5U
#define YEAR_MS		  (365 * MS_DAY)
#define LARGE_SIZE	  2000U
#define DEFAULT_QUORUM_BP 1000U

/* By seed. Larger clubs are rarer, because secret ballots are costly. */
static const uint32_t SIZES[] = {150, 12, 150, 12, LARGE_SIZE, 12, 150, 12};

struct fellow *assembly_member(struct assembly *a)
{
	uint32_t index = world_roll(&a->w, a->count);

	while (a->list[index].has_left)
		index = (index + 1) % a->count;
	return &a->list[index];
}

static void admit_by(struct assembly *a, uint32_t registrar, uint32_t count)
{
	struct fellow *first = &a->list[a->count];

	assert(a->count + count <= ASSEMBLY_PEOPLE_MAX);
	a->count += count;
	door_invite(a, &a->list[registrar], first, count);
	for (uint32_t i = 0; i < count && !world_has_failed(&a->w); i++) {
		first[i].listed_ms = a->w.now_ms;
		first[i].has_link = true;
		if (world_one_in(&a->w, 8))
			door_enter(a, &first[i]);
		else
			first[i].has_link = world_one_in(&a->w, 2);
	}
}

void assembly_admit(struct assembly *a, uint32_t count)
{
	admit_by(a, ASSEMBLY_REGISTRAR, count);
}

void assembly_resign_board(struct assembly *a)
{
	const struct payload p = {PAYLOAD_OFFICE,
				  .office = {OFFICE_RESIGN, CLUB_BOARD_NAME}};

	for (uint32_t i = 0; i < a->count; i++) {
		struct fellow *f = &a->list[i];

		/* A key that a registrar has just replaced may be refused. */
		if (f->is_on_board && f->has_phone &&
		    world_send(&a->w, &f->key, &p)) {
			f->is_on_board = false;
			assembly_reach(a, EPISODE_BOARD_RESIGNS);
		}
	}
}

/* ---- Founding ---- */

static void choose_quorum(struct assembly *a, struct genesis *genesis)
{
	static const uint32_t QUORUMS_BP[] = {0, 300, 1000, 2500};

	a->quorum_bp = DEFAULT_QUORUM_BP;
	if (genesis->protocol < PROTOCOL_LIST_VOTES || world_one_in(&a->w, 4))
		return;
	a->quorum_bp = QUORUMS_BP[world_roll(&a->w, 4)];
	if (genesis_param_set(genesis, "meeting.quorum_bp", a->quorum_bp, NULL))
		abort();
}

static void set_up(struct assembly *a, struct sequence *s)
{
	struct world *w = &a->w;
	struct genesis *genesis = world_init(w, s);
	const struct actor *founder = gen_founder(w->gen, 0);

	if (world_one_in(w, 4))
		genesis->protocol = w->gen->options.protocol =
			PROTOCOL_MEMBER_PROTECTION;
	a->in_meetings = !world_one_in(w, 4);
	preset_apply_setup(genesis, a->in_meetings);
	choose_quorum(a, genesis);
	if (genesis_add_account(genesis, &founder->key, 1, 0, "", NULL))
		abort();
	genesis->registrars = (struct registrars){1, {founder->key}, 1};
	genesis->offices[genesis->office_count++] = (struct office_rules){
		.name = CLUB_BOARD_NAME,
		.seats = a->seats,
		.method = 1 + COUNT_APPROVAL,
		.groups = 1,
		.endorsers = world_roll(w, 2),
		.term_ms = YEAR_MS,
		.nomination_ms = 7 * MS_DAY,
		.limits_marks = true,
		.convenes = true,
	};
	trace(w, "setup --votes %s, protocol version %u, quorum %u bp",
	      a->in_meetings ? "meetings" : "days", genesis->protocol,
	      a->quorum_bp);
	world_start(w, genesis);
	a->list[a->count++] =
		(struct fellow){.key.key = founder->key,
				.account = gen_account(w->gen, &founder->key),
				.listed_ms = w->now_ms,
				.key_ms = w->now_ms,
				.has_phone = true};
}

/* A vote outside a meeting, which everybody with a phone supports. */
static void pass(struct assembly *a, enum proposal_type type,
		 struct action action)
{
	struct world *w = &a->w;
	const struct slate none = {0};
	const uint32_t number =
		club_propose(w, &a->list[ASSEMBLY_FOUNDER].key, type, &action);

	if (number > 0)
		world_wait_while(w, number, STATE_SUBMITTED);
	for (uint32_t i = 0; number > 0 && i < a->count; i++)
		if (a->list[i].has_phone)
			club_vote(w, &a->list[i].key, number, CHOICE_FOR,
				  &none);
	if (number == 0 || !world_wait_for_result(w, number))
		violate(w, "the unanimous action \"%s\" failed",
			action_kind_name(action.kind));
}

/* Three people try the site, and invite the others during or after the founding
 * period. */
static void found(struct assembly *a, uint32_t size)
{
	struct world *w = &a->w;
	struct public_key keys[2];

	admit_by(a, ASSEMBLY_FOUNDER, ASSEMBLY_PIONEERS - 1);
	for (uint32_t i = 0; i < ASSEMBLY_PIONEERS; i++) {
		a->list[i].has_link = true;
		door_enter(a, &a->list[i]);
	}
	keys[0] = a->list[ASSEMBLY_FOUNDER].key.key;
	keys[1] = a->list[ASSEMBLY_REGISTRAR].key.key;
	club_sort_keys(keys, 2);
	world_wait(w, w->now_ms + MS_HOUR);
	pass(a, TYPE_CONSTITUTIONAL,
	     (struct action){ACTION_REGISTRARS, .registrars = {{keys, 2}, 1}});
	world_wait(w, w->now_ms + world_span(w, 20 * MS_DAY));
	admit_by(a, ASSEMBLY_FOUNDER, size - ASSEMBLY_PIONEERS);
	if (w->gen->protocol == w->sequence->protocol)
		return;
	world_wait(w, w->now_ms + 100 * MS_DAY);
	pass(a, TYPE_TECHNICAL,
	     (struct action){ACTION_UPGRADE,
			     .upgrade = {w->sequence->protocol,
					 .height = w->height + 16}});
	world_activate_upgrade(w);
	assembly_reach(a, EPISODE_UPGRADE);
}

/* ---- The years ---- */

static void leave(struct assembly *a, struct fellow *f)
{
	const struct payload resignation = {.kind = PAYLOAD_RESIGN};

	if (f->has_left || f == &a->list[ASSEMBLY_REGISTRAR] ||
	    (f->key_ms > 0 && !door_has_current_key(a, f)))
		return;
	if (f->key_ms > 0 ? !world_send(&a->w, &f->key, &resignation)
			  : !door_withdraw(a, f))
		violate(&a->w, "@%u cannot leave", f->account);
	f->has_left = true;
	f->is_on_board = false;
	if (f == &a->list[ASSEMBLY_FOUNDER])
		assembly_reach(a, EPISODE_FOUNDER_LEAVES);
}

static void change_members(struct assembly *a, uint32_t size)
{
	struct world *w = &a->w;
	const uint32_t changes = 1 + size / 40;

	a->chair = a->principal = NULL;
	if (world_one_in(w, 4))
		assembly_resign_board(a);
	leave(a, world_one_in(w, 4) ? &a->list[ASSEMBLY_FOUNDER]
				    : assembly_member(a));
	for (uint32_t i = 1; i < changes; i++)
		leave(a, assembly_member(a));
	assembly_admit(a, changes);
	for (uint32_t i = 0; i < a->count; i++) {
		struct fellow *f = &a->list[i];

		if (!f->has_left && world_one_in(w, 5) &&
		    door_lose_phone(a, f) && world_one_in(w, 4))
			door_enter(a, f);
	}
}

void play_assembly(struct sequence *s)
{
	struct assembly *a = mem_alloc(sizeof(*a));
	struct world *w = &a->w;
	const uint32_t size = SIZES[s->seed % (sizeof(SIZES) / sizeof(*SIZES))];

	a->seats = size > 12 ? ASSEMBLY_SEATS_MAX : 3;
	set_up(a, s);
	found(a, size);

	/* The first meeting is weeks or a year after the invitations. */
	const uint64_t first_ms = w->now_ms - 60 * MS_DAY +
				  world_span(w, YEAR_MS >> world_roll(w, 3));
	const uint32_t secret_year = world_roll(w, YEARS);

	for (uint32_t year = 0; year < YEARS && !world_has_failed(w); year++) {
		const uint64_t notice_ms =
			first_ms + year * YEAR_MS + world_span(w, 90 * MS_DAY);

		world_wait(w, notice_ms - 60 * MS_DAY);
		change_members(a, size);
		a->is_secret = size < LARGE_SIZE || year == secret_year;
		a->is_last_meeting = year + 1 == YEARS;
		session_hold(a, notice_ms);
	}
	world_fini(w);
	free(a);
}
