/* A seeded test of doc/spec/least-support.md on the ledger. A minority tries
 * every path to an effect, and the majority supports none of its aims. Part of
 * the majority is sometimes absent, so that both sides of each bound occur.
 *
 * BCAI_SEED sets the first seed, and MINORITY_RUNS the number of seeds. */
#include "governance/offices/office.h"
#include "governance/voting/marks.h"
#include "ledger/preset.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/members_fixture.h"

#include <stdlib.h>

#include "tests/unit/support/suite.h"

#define RUNS	    120U
#define PEOPLE	    12U /* of equal power; the minority has the low numbers */
#define VICTIM	    (PEOPLE - 1)
#define NEW_KEY	    50U
#define SEATS	    3U /* of the first council and registrars */
#define BOARD_SEATS 5U
#define OPTIONS	    6U
#define RIVALS	    3U

#define require(condition)                                                     \
	((condition) ? (void)0 : violated(#condition, __LINE__))

static struct {
	uint32_t seed;
	uint64_t random;
	uint32_t minority;
	uint32_t opponents;	   /* the voters of the majority */
	uint32_t seated;	   /* its seats in each built-in office */
	uint32_t threshold, delay; /* to act immediately, and after a delay */
} game;

static void violated(const char *condition, int line)
{
	fail_msg("BCAI_SEED=%u: line %d: %s", game.seed, line, condition);
}

static uint32_t roll(uint32_t sides)
{
	game.random = game.random * UINT64_C(6364136223846793005) + 1442695041;
	return (uint32_t)((game.random >> 32) * sides >> 32);
}

static uint32_t rebel(void)
{
	return roll(game.minority);
}

static uint32_t voters(void)
{
	return game.minority + game.opponents;
}

static uint32_t latest(void)
{
	return governance_proposal_count(gov());
}

static void found_offices(struct genesis *g)
{
	struct public_key keys[SEATS];

	for (uint32_t i = 0; i < SEATS; i++) {
		const struct public_key key = account_key(
			i < game.seated ? i : VICTIM - (i - game.seated));
		uint32_t at = i;

		for (; at && public_key_compare(&keys[at - 1], &key) > 0; at--)
			keys[at] = keys[at - 1];
		keys[at] = key;
	}
	g->council = (struct council){
		SEATS, {keys[0], keys[1], keys[2]}, game.threshold, game.delay};
	registrars_set(&g->registrars, &(struct action_registrars){
					       {keys, SEATS}, game.threshold});
	g->offices[g->office_count++] =
		(struct office_rules){.name = "Board",
				      .appoints = true,
				      .seats = BOARD_SEATS,
				      .method = COUNT_APPROVAL + 1,
				      .groups = 1,
				      .nomination_ms = MS_SECOND};
}

static void start(uint32_t seed)
{
	game.seed = seed;
	game.random = seed * UINT64_C(0x9e3779b97f4a7c15);
	game.minority = 1 + roll(5);
	game.opponents = roll(2) ? PEOPLE - game.minority : roll(5);
	game.seated = roll(game.minority > 1 ? SEATS : 2);
	game.threshold = 1 + roll(SEATS);
	game.delay = 1 + roll(game.threshold);
	club_plan(PROTOCOL_OFFICES);

	struct genesis *g = &club->genesis;

	for (uint32_t who = MEMBERS; who < PEOPLE; who++) {
		const struct public_key key = account_key(who);

		require(!genesis_add_account(g, &key, 50000 * TOKEN, POINT, "",
					     NULL));
	}
	/* Both would make the members' power unequal. */
	g->governance.value[PARAM_PROPOSAL_DEPOSIT] = 0;
	g->governance.value[governance_param_find_bytes(
		words("reputation.technical_proposal"))] = 0;
	found_offices(g);
	preset_apply(g, seed % PRESET_COUNT);
	world_start(club);
}

/* ---- Moves ---- */

/* Each member of the minority sends the payload twice. */
static void all_try(struct payload p)
{
	club_begin(0);
	for (uint32_t i = 0; i < 2 * game.minority; i++)
		club_apply(i / 2, p);
	club_end();
}

/* Returns the proposal's number, or 0 if it was refused or cancelled. */
static uint32_t try_proposing(struct payload p)
{
	const uint32_t who = rebel();

	if (roll(2))
		p.submit.starts_ms = club->time_ms + MS_SECOND * (1 + roll(9));
	if (roll(2))
		p.submit.ends_ms = club->time_ms + MS_SECOND * (25 + roll(60));
	if (club_send(who, p))
		return 0;

	const struct payload cancel = {PAYLOAD_CANCEL,
				       .cancel.proposal = latest()};

	return roll(5) || club_send(who, cancel) ? latest() : 0;
}

static struct election_definition *any_rules(enum count_method method,
					     uint32_t options)
{
	struct election_definition *d = definition_begin(method, options);

	d->max_score = method == COUNT_SCORE ? 5 : 0;
	d->points = method == COUNT_POINTS ? 1 + roll(OPTIONS) : 0;
	d->max_choices = roll(5) == 0;
	if (d->seats && method != COUNT_IRV)
		d->seats = 1 + roll(OPTIONS);
	return d;
}

/* Mark as many of these options as the rules allow, from a random start. */
static struct payload marked(uint32_t number,
			     const struct election_definition *d,
			     uint32_t first, uint32_t count)
{
	static uint8_t buffer[MARKS_BYTES_MAX];
	static struct ballot b;
	struct count_mark list[PEOPLE];
	const uint32_t offset = roll(count);
	uint32_t n = d->points && d->points < count ? d->points : count;

	if (d->method == COUNT_SINGLE || d->max_choices)
		n = 1;
	for (uint32_t i = 0; i < n; i++) {
		list[i].option = first + (offset + i) % count;
		list[i].value = count_method_is_ranked(d->method) ? i + 1 : 1;
		if (d->max_score)
			list[i].value = d->max_score;
	}
	b = (struct ballot){.proposal = number, .choice = CHOICE_FOR};
	require(!marks_encode(&b.marks, buffer, list, n, NULL));
	return vote(&b);
}

static void begin_voting(uint32_t number)
{
	const uint64_t start_ms = proposal_of(number)->voting_start_ms;

	club_begin(start_ms > club->time_ms ? start_ms - club->time_ms : 0);
}

/* The minority casts `choice`, and its opponents the opposite. */
static void divide(uint32_t number, enum choice choice)
{
	const enum choice opposite =
		choice == CHOICE_FOR ? CHOICE_AGAINST : CHOICE_FOR;

	begin_voting(number);
	for (uint32_t who = 0; who < voters(); who++)
		require(!club_apply(who, ballot(number, who < game.minority
								? choice
								: opposite)));
	club_end();
}

/* The first `own` options are the minority's, and `others` follow them. */
static void contest(uint32_t number, const struct election_definition *d,
		    uint32_t own, uint32_t others)
{
	begin_voting(number);
	for (uint32_t who = 0; who < voters(); who++) {
		struct payload p = ballot(number, CHOICE_AGAINST);

		if (who < game.minority)
			p = marked(number, d, 0, own);
		else if (others > 0 && roll(10))
			p = marked(number, d, own, others);
		require(!club_apply(who, p));
	}
	club_end();
}

static struct payload office_step(enum office_step step, const char *name)
{
	struct payload p = {PAYLOAD_OFFICE, .office.step = step};

	office_name_set(p.office.name, words(name));
	p.office.proposal = step == OFFICE_STAND ? latest() : 0;
	return p;
}

static void nominate(const char *name, uint32_t first, uint32_t count)
{
	club_begin(0);
	for (uint32_t who = first; who < first + count; who++)
		require(!club_apply(who, office_step(OFFICE_STAND, name)));
	club_end();
}

static struct election_definition *office_election(enum election_office office,
						   bool keeps_rules)
{
	struct election_definition *d =
		office == OFFICE_NAMED ? definition_begin(COUNT_APPROVAL, 0)
				       : any_rules(roll(COUNT_SCHULZE + 1), 0);

	d->office = office;
	if (office == OFFICE_NAMED) {
		office_name_set(d->office_name, words("Board"));
		d->seats = BOARD_SEATS;
	} else if (keeps_rules && d->method != COUNT_IRV) {
		d->seats = SEATS;
		d->threshold = game.threshold;
		d->threshold_delayed = game.delay;
	} else {
		d->threshold = 1 + roll(d->seats);
		d->threshold_delayed = 1 + roll(d->threshold);
	}
	if (office != OFFICE_COUNCIL)
		d->threshold_delayed = 0;
	return d;
}

static struct payload call(enum election_office office)
{
	return propose(office == OFFICE_NAMED ? TYPE_STANDARD
					      : TYPE_CONSTITUTIONAL,
		       definition_action());
}

static struct action resolution(void)
{
	return (struct action){ACTION_TEXT, .text = {words("Go")}};
}

static void try_veto(uint32_t number)
{
	all_try((struct payload){PAYLOAD_VETO, .veto = {number, words("No")}});
}

/* ---- The bounds ---- */

static bool passes_tally(enum proposal_type type)
{
	if (type == TYPE_CONSTITUTIONAL || type == TYPE_EMERGENCY)
		return game.minority >= 2 * game.opponents;
	return game.minority > game.opponents;
}

static bool has_minimum(void)
{
	return 10 * game.minority > voters();
}

static uint32_t seats_held(enum election_office office)
{
	const struct office *o = governance_office(gov(), office - 1);
	const struct key_list keys = office_keys(o, governance_settings(gov()));
	uint32_t count = 0;

	for (uint32_t who = 0; who < game.minority; who++) {
		for (uint32_t i = 0; i < keys.count; i++)
			count += is_key_of(&keys.list[i], who);
		for (uint32_t i = 0; i < BOARD_SEATS; i++)
			count += o->seats[i].holder == index_of(who);
	}
	return count;
}

/* ---- The paths. Each returns whether the minority gained anything. ---- */

static bool proposals(void)
{
	bool gained = false;

	all_try(delegate_to(roll(PEOPLE)));
	for (uint32_t i = 0; i < RIVALS; i++)
		if (try_proposing(
			    propose(1 + roll(PROPOSAL_TYPES), resolution())))
			divide(latest(), CHOICE_FOR);
	for (uint32_t number = 1; number <= latest(); number++) {
		if (see_out(number) != STATE_EXECUTED)
			continue;
		require(passes_tally(proposal_of(number)->type));
		gained = true;
	}
	return gained;
}

static bool contest_options(struct election_definition *d)
{
	const enum proposal_type type = 1 + roll(PROPOSAL_TYPES);
	const uint32_t own = 1 + roll(OPTIONS);
	uint64_t cost = 0;
	bool gained = false;

	for (uint32_t i = 0; i < own; i++)
		definition_attach(i, resolution(), 1);
	if (!try_proposing(propose(type, definition_action())))
		return false;
	contest(latest(), d, own, OPTIONS - own);
	if (see_out(latest()) != STATE_EXECUTED)
		return false;
	for (uint32_t i = 0; i < own; i++) {
		if (!option_set_has(&proposal_of(latest())->election.winners,
				    i))
			continue;
		require(d->budget ? has_minimum() : passes_tally(type));
		cost += d->options[i].cost;
		gained = true;
	}
	require(cost * voters() <= 3 * d->budget * game.minority);
	return gained;
}

static bool options(void)
{
	return contest_options(any_rules(roll(COUNT_SCHULZE + 1), OPTIONS));
}

static bool budgets(void)
{
	struct election_definition *d =
		any_rules(roll(2) ? COUNT_GREEDY : COUNT_EQUAL_SHARES, OPTIONS);

	d->budget = 100;
	for (uint32_t i = 0; i < OPTIONS; i++)
		d->options[i].cost = 1 + roll(60 - 11 * i);
	return contest_options(d);
}

static bool contest_office(const struct election_definition *d)
{
	const enum election_office office = d->office;
	const uint32_t acting =
		d->threshold_delayed ? d->threshold_delayed : d->threshold;
	const uint32_t others = 1 + roll(3);
	const uint32_t number = try_proposing(call(office));

	if (!number)
		return false;
	require(!try_proposing(call(office)) && latest() == number);
	nominate(election_office_title(d), 0, game.minority + others);
	contest(number, d, game.minority, others);

	const struct payload decline = {
		PAYLOAD_CONSENT, .consent = {number, proposal_of(number)->id}};

	/* Even the majority's candidates may withdraw after the ballots. */
	for (uint32_t n = roll(3); n > 0; n--)
		club_send(roll(game.minority + others),
			  roll(2) ? decline : resign());
	if (see_out(number) != STATE_EXECUTED || seats_held(office) == 0)
		return false;
	require(has_minimum());
	if (acting == 1)
		require(game.minority > game.opponents);
	if (acting > 1 && seats_held(office) >= acting)
		require(3 * game.minority >= voters());
	return true;
}

static bool seats(void)
{
	return contest_office(office_election(1 + roll(OFFICE_NAMED), roll(2)));
}

/* Many seats and a low threshold give the best chance to control an office. */
static bool spare_seats(void)
{
	struct election_definition *d =
		office_election(1 + roll(OFFICE_REGISTRARS), false);

	if (d->method != COUNT_IRV) {
		d->seats = PEOPLE;
		d->threshold = 2;
		d->threshold_delayed = d->office == OFFICE_COUNCIL ? 2 : 0;
	}
	return contest_office(d);
}

/* The minority always calls first, and then opposes its own election. */
static bool blocks_one_election(enum election_office office)
{
	const struct election_definition *d = NULL;

	do
		d = office_election(office, roll(2));
	while (!try_proposing(call(office)));
	nominate(election_office_title(d), game.minority, d->seats);
	try_veto(latest());
	begin_voting(latest());
	for (uint32_t who = 0; who < PEOPLE; who++)
		require(!club_apply(
			who, who < game.minority
				     ? ballot(latest(), CHOICE_AGAINST)
				     : marked(latest(), d, 0, d->seats)));
	club_end();
	return see_out(latest()) != STATE_EXECUTED;
}

static bool obstruction(void)
{
	const enum election_office office = 1 + roll(OFFICE_REGISTRARS);
	const bool has_veto =
		game.seated >= game.delay &&
		(office != OFFICE_COUNCIL || !governance_counts_heads(gov()));

	game.minority = 5;
	if (!blocks_one_election(office))
		return false;
	require(!blocks_one_election(office) || has_veto);
	return true;
}

static bool appointments(void)
{
	const struct election_definition *d =
		office_election(OFFICE_NAMED, true);
	const uint32_t others = 1 + roll(2);
	struct payload appoint = office_step(OFFICE_APPOINT, "Board");

	game.minority = 5;
	game.opponents = PEOPLE - game.minority;
	assert_does(0, call(OFFICE_NAMED));
	nominate("Board", 0, game.threshold);
	nominate("Board", game.minority, others);
	contest(latest(), d, game.threshold, others);
	see_out(latest());
	if (roll(2))
		club_send(rebel(), office_step(OFFICE_RESIGN, "Board"));

	const uint32_t before = seats_held(OFFICE_NAMED);

	for (uint32_t i = 0; i < RIVALS; i++) {
		appoint.office.account = account_key(rebel());
		all_try(appoint);
	}
	require(seats_held(OFFICE_NAMED) == before || before > others);
	return seats_held(OFFICE_NAMED) > before;
}

static uint64_t open_limit(void)
{
	return governance_param_global(governance_params(gov()),
				       PARAM_PROPOSAL_MAX_OPEN);
}

static bool council_acts(void)
{
	const uint64_t before = open_limit();
	const struct bytes key = words("proposal.max_open");
	struct action change = {ACTION_PARAMETER,
				.parameter = {key, before - 1}};
	struct action revert = {ACTION_PARAMETER, .parameter = {key, before}};

	all_try((struct payload){
		PAYLOAD_COUNCIL_ACT,
		.council_act = {words("Act"), {&change, 1}, {&revert, 1}}});
	all_try((struct payload){PAYLOAD_COUNCIL_APPROVE,
				 .council_approve = {1}});
	require(open_limit() == before || game.seated >= game.threshold);
	club_wait(MS_SECOND);
	if (open_limit() == before)
		return false;
	require(game.seated >= game.delay);
	divide(latest(), CHOICE_FOR);
	see_out(latest());
	require(open_limit() == before || passes_tally(TYPE_EMERGENCY));
	return true;
}

static bool vetoes(void)
{
	const struct action override = {ACTION_OVERRIDE, .override = {1}};

	game.opponents = PEOPLE - game.minority;
	divide(open_vote(VICTIM, propose(TYPE_STANDARD, resolution())),
	       CHOICE_AGAINST);
	try_veto(1);
	if (see_out(1) == STATE_EXECUTED)
		return false;
	require(game.seated >= game.delay);
	divide(open_vote(VICTIM, propose(TYPE_CONSTITUTIONAL, override)),
	       CHOICE_AGAINST);
	try_veto(2);
	see_out(2);
	require(see_out(1) == STATE_EXECUTED || 3 * game.minority >= PEOPLE);
	return true;
}

/* Returns whether act 1 has taken effect. */
static bool try_act(struct payload act, bool victim_objects)
{
	if (club_send(0, act))
		return false;
	/* A colleague's departure must not lower the threshold. */
	if (roll(2))
		club_send(VICTIM - 1, office_step(OFFICE_RESIGN, "registrars"));
	all_try(approve(1));
	if (victim_objects)
		assert_does(VICTIM, object(1));
	club_wait(DELAY_MS);
	return act_of(1)->state == REGISTER_DONE;
}

/* The victim keeps its seat, whatever the minority's new keys do. */
static void majority_overturns_act(void)
{
	const uint32_t number = open_vote(VICTIM, appeal(1));

	game.opponents = PEOPLE - game.minority;
	try_veto(number);
	divide(number, CHOICE_AGAINST);
	club_begin(0);
	for (uint32_t i = 0; i < 2 * PEOPLE; i++)
		club_apply(NEW_KEY + i, ballot(number, CHOICE_AGAINST));
	club_end();
	require(see_out(number) == STATE_EXECUTED);
	require(state_of(VICTIM) == MEMBER_ACTIVE);
	require(!club_send(VICTIM, office_step(OFFICE_RESIGN, "council")));
}

static bool register_acts(void)
{
	if (!try_act(roll(2) ? exclude(VICTIM) : invite(NEW_KEY, PEOPLE),
		     false))
		return false;
	require(game.seated >= game.threshold);
	club_begin(0);
	for (uint32_t i = 0; i < PEOPLE; i++)
		club_apply(NEW_KEY + i, accept_as(NEW_KEY + PEOPLE + i, ""));
	club_end();
	majority_overturns_act();
	return true;
}

static bool appeals(void)
{
	assert_does(VICTIM, exclude(0));
	club_begin(0);
	for (uint32_t who = 0; who < VICTIM; who++)
		club_apply(who, approve(1));
	club_end();
	club_wait(roll(2 * DELAY_MS));
	for (uint32_t i = 0; i < RIVALS && !club_send(rebel(), appeal(1));
	     i++) {
		divide(latest(), CHOICE_FOR);
		see_out(latest());
	}
	require(latest() <= 2);
	club_wait(DELAY_MS);
	require(state_of(0) == MEMBER_EXCLUDED || passes_tally(TYPE_STANDARD));
	return state_of(0) == MEMBER_ACTIVE;
}

static bool recoveries(void)
{
	const uint32_t needed = 1 + roll(6);
	const bool has_guardians = game.minority >= needed;
	const bool objects = roll(4) == 0;

	assert_does(VICTIM, guardians(0, 6, needed));
	open_vote(VICTIM, propose(TYPE_STANDARD, resolution()));
	if (!try_act(replace(VICTIM, NEW_KEY), objects))
		return false;
	require(!objects && (has_guardians || game.seated >= game.threshold));
	if (!has_guardians) {
		require(club_send(NEW_KEY, ballot(1, CHOICE_AGAINST)));
		require(club_send(NEW_KEY,
				  (struct payload){PAYLOAD_VETO,
						   .veto = {1, words("No")}}));
		club_send(NEW_KEY, office_step(OFFICE_RESIGN, "council"));
		club_send(NEW_KEY, resign());
	}
	majority_overturns_act();
	return true;
}

static uint32_t setting(const char *name, uint32_t otherwise)
{
	const char *given = getenv(name);

	return given ? (uint32_t)strtoul(given, NULL, 10) : otherwise;
}

struct path {
	bool (*play)(void);
};

static void play_seeds(void **state)
{
	const struct path *path = *state;
	const uint32_t runs = setting("MINORITY_RUNS", RUNS);
	uint32_t gains = 0;

	club_reload_interval = 7;
	for (uint32_t i = 0; i < runs; i++) {
		if (i > 0)
			club_close(NULL);
		start(setting("BCAI_SEED", 1) + i);
		gains += path->play();
	}
	print_message("permitted gains in %u of %u games\n", gains, runs);
	assert_true(runs < RUNS || (gains > 0 && gains < runs));
}

#define PATH(play)                                                             \
	((struct CMUnitTest){#play, play_seeds, NULL, club_close,              \
			     &(struct path){play}})

TEST_SUITE(test_least_support)
{
	const struct CMUnitTest tests[] = {
		PATH(proposals),     PATH(options),	 PATH(budgets),
		PATH(seats),	     PATH(spare_seats),	 PATH(obstruction),
		PATH(appointments),  PATH(council_acts), PATH(vetoes),
		PATH(register_acts), PATH(appeals),	 PATH(recoveries),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
