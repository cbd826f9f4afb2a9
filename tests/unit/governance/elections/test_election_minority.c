/* A seeded test of SPEC elections 4. A minority defines the election, chooses
 * the withdrawals and marks its ballots freely. The majority supports none of
 * the minority's options. */
#include "governance/elections/count_job.h"
#include "tests/unit/support/definition_fixture.h"

#include <string.h>

#include "tests/unit/support/suite.h"

#define SEEDS	  4000U
#define VOTERS	  20U
#define OPTIONS	  14U
#define SCORE_MAX 5U

struct game {
	uint64_t random;
	struct election_definition *d;
	struct proposal p;
	struct election_progress progress;
	uint32_t popular; /* the first options; the rest are the minority's */
	uint64_t minority, total; /* weights */
	bool reversed;		  /* the order of the ballots */
	struct marked_ballot ballots[VOTERS];
};

static uint32_t roll(struct game *g, uint32_t sides)
{
	g->random = g->random * UINT64_C(6364136223846793005) + 1442695041;
	return (uint32_t)((g->random >> 32) * sides >> 32);
}

static void define_office(struct game *g)
{
	struct election_definition *d = g->d;

	d->office = OFFICE_COUNCIL;
	d->threshold = 1 + roll(g, d->seats);
	d->threshold_delayed = 1 + roll(g, d->threshold);
	for (uint32_t i = 0; i < d->option_count; i++) {
		d->options[i].account.b[0] = (uint8_t)(i + 1);
		option_set_put(&g->p.election.consented, i, roll(g, 5) > 0);
	}
}

/* Each option pays another address. */
static void define_payments(struct game *g)
{
	struct election_definition *d = g->d;
	const uint32_t dearest = 1 + roll(g, 200);

	if (d->budget) {
		d->budget = 20 + roll(g, 400);
		d->decimals = d->asset_decimals = 18;
	}
	d->default_option = d->method == COUNT_SCHULZE && roll(g, 2);
	for (uint32_t i = d->default_option; i < d->option_count; i++) {
		const uint8_t amount = (uint8_t)(1 + roll(g, dearest));
		struct action a = {
			ACTION_TRANSFER,
			.transfer = {.chain = 1, .to = {{1, (uint8_t)i}}}};

		a.transfer.amount.b[U256_BYTES - 1] = amount;
		d->options[i].cost = d->budget ? amount : 0;
		if (i >= g->popular || roll(g, 2))
			definition_attach(i, a, 1);
	}
}

static void define(struct game *g)
{
	const enum count_method method = roll(g, COUNT_EQUAL_SHARES + 1);
	struct election_definition *d =
		definition_begin(method, 4 + roll(g, OPTIONS - 3));

	g->d = d;
	g->popular = 1 + roll(g, 3);
	d->max_score = method == COUNT_SCORE ? SCORE_MAX : 0;
	if (method == COUNT_POINTS || (method == COUNT_GREEDY && roll(g, 2)))
		d->points = SCORE_MAX * OPTIONS;
	if (d->seats && method != COUNT_IRV)
		d->seats = 1 + roll(g, d->option_count + 2);
	if (d->seats && roll(g, 2))
		define_office(g);
	else
		define_payments(g);
	assert_int_equal(election_check(d, NULL), ERR_OK);
	g->p.election.method = (uint8_t)method;
	g->p.election.office = (uint8_t)d->office;
	g->progress.options = d->option_count;
	for (uint32_t i = 0; i < d->option_count; i++)
		g->progress.tie_order[i] = (uint8_t)(d->option_count - 1 - i);
}

/* Mark a run of the `count` options from `first` on. */
static void mark(struct game *g, struct marks *m, uint32_t first,
		 uint32_t count)
{
	const struct election_definition *d = g->d;
	const uint32_t start = roll(g, count);

	m->count = roll(g, 2) ? count : 1 + roll(g, count);
	if (d->method == COUNT_SINGLE)
		m->count = 1;
	for (uint32_t i = 0; i < m->count; i++) {
		m->list[i].option = first + (start + i) % count;
		m->list[i].value = d->max_score || d->points ? SCORE_MAX : 1;
		if (count_method_is_ranked(d->method))
			m->list[i].value = i + 1;
	}
}

static void vote(struct game *g)
{
	const uint32_t members = 1 + roll(g, 8);
	const uint64_t unit = roll(g, 2) ? 1 : UINT64_C(1) << 40;

	for (uint32_t i = 0; i < VOTERS; i++) {
		struct marked_ballot *b = &g->ballots[i];

		b->weight = b->power.tokens = unit * (2 + roll(g, 2));
		g->total += b->weight;
		if (i < members) {
			g->minority += b->weight;
			mark(g, &b->marks, g->popular,
			     g->d->option_count - g->popular);
		} else if (roll(g, 10)) {
			mark(g, &b->marks, 0, g->popular);
		}
		/* A low score is no support. */
		if (i >= members && b->marks.count && g->d->max_score)
			b->marks.list[b->marks.count++] =
				(struct count_mark){g->popular, 2};
		tally_add(&g->p.tally,
			  b->marks.count ? CHOICE_FOR : CHOICE_AGAINST,
			  &b->power);
	}
	g->p.total.power.tokens = g->total;
}

static bool read_ballot(const void *context, struct marked_ballot *out,
			uint32_t proposal, uint32_t position)
{
	const struct game *g = context;

	(void)proposal;
	*out = g->ballots[g->reversed ? VOTERS - 1 - position : position];
	return out->marks.count > 0;
}

struct play {
	uint64_t seats, money; /* that the minority has won */
	uint64_t work;
	struct shortfalls shortfalls;
};

static struct play play(const struct game *g, uint64_t slice)
{
	struct count_job *job =
		count_job_new(&g->p, g->d, &g->progress,
			      (struct ballot_source){VOTERS, g, read_ballot});
	const struct count_decision *d = NULL;

	while (!d)
		d = count_job_run(job, slice);

	struct play out = {0, 0, count_job_work(job), d->shortfalls};

	for (uint32_t i = 0; !d->rejection && i < d->result->winners.count;
	     i++) {
		const uint32_t option = d->result->winners.options[i];

		if (option < g->popular)
			continue;
		out.seats++;
		out.money += g->d->options[option].cost;
	}
	count_job_free(job);
	return out;
}

static bool is_allowed(const struct game *g, const struct play *won)
{
	const struct election_definition *d = g->d;

	if (10 * g->minority <= g->total || (!d->budget && !d->office))
		return won->seats == 0;
	if (d->budget)
		return won->money * g->total <= 3 * g->minority * d->budget;
	return won->seats < d->threshold_delayed ||
	       (d->threshold_delayed > 1 && 3 * g->minority >= g->total);
}

static void a_minority_gains_no_more_than_the_rules_allow(void **state)
{
	static struct game g;
	uint32_t abuses = 0, gains = 0, reasons = 0;

	(void)state;
	for (uint32_t seed = 1; seed <= SEEDS; seed++) {
		g = (struct game){.random = seed,
				  .p.rules = {.mechanism = MECHANISM_TOKEN,
					      .approval_bp = 5000}};
		define(&g);
		vote(&g);

		const struct play before = play(&g, UINT64_MAX);

		g.progress.terms = (struct count_terms){.apply = true,
							.min_support_bp = 1000};

		const struct play now = play(&g, UINT64_MAX);

		g.reversed = true;

		const struct play sliced = play(&g, 1 + roll(&g, 999));

		if (!is_allowed(&g, &now) ||
		    memcmp(&now, &sliced, sizeof(now)) != 0)
			fail_msg("seed %u", seed);
		abuses += !is_allowed(&g, &before);
		gains += now.seats > 0;
		for (uint32_t i = 0; i < OPTIONS; i++)
			reasons |= 1U << now.shortfalls.reason[i];
	}
	print_message("%u abuses under version 9; %u fair gains\n", abuses,
		      gains);
	assert_true(abuses > SEEDS / 4 && gains > SEEDS / 10);
	for (uint32_t r = SHORTFALL_TALLY; r <= SHORTFALL_ALLOWANCE; r++)
		assert_true(reasons >> r & 1);
}

/* After a popular project, the budget has room for one large project. Each of
 * six voters can pay for a small or a large project but not both, so each count
 * exposes only the next voter. */
static void the_number_of_counts_is_limited(void **state)
{
	static struct game g = {
		.p.rules = {.mechanism = MECHANISM_TOKEN},
		.p.total.power.tokens = 1000,
		.progress = {.options = 13, .terms.apply = true}};
	const struct action text = {ACTION_TEXT,
				    .text = {{(const uint8_t *)"Go", 2}}};

	(void)state;
	g.d = definition_begin(COUNT_GREEDY, 13);
	g.d->budget = 1000;
	g.d->stop_at_first_misfit = true;
	g.d->options[0].cost = 847;
	g.popular = 1;
	for (uint32_t i = 1; i < 13; i++) {
		definition_attach(i, text, 1);
		g.d->options[i].cost = i % 2 ? 3 : 153 - 3 * (i / 2);
		g.progress.tie_order[i] = (uint8_t)i;
	}
	for (uint32_t i = 0; i < VOTERS; i++) {
		struct marked_ballot *b = &g.ballots[i];

		b->weight = b->power.tokens = i < 6 ? 50 - i : 50;
		b->marks.count = i < 6 ? 2 : 1;
		b->marks.list[0] =
			(struct count_mark){i < 6 ? 2 * i + 1 : 0, 1};
		b->marks.list[1] = (struct count_mark){2 * i + 2, 1};
	}

	const struct play won = play(&g, UINT64_MAX);

	assert_int_equal(won.money, 15);
	assert_int_equal(won.shortfalls.reason[11], SHORTFALL_RECOUNTS);
}

TEST_SUITE(test_election_minority)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_minority_gains_no_more_than_the_rules_allow),
		cmocka_unit_test(the_number_of_counts_is_limited),
	};

	return crypto_init() ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
