/* Elections by totals and by the Schulze method. SPEC counting 7 to 9. */
#include "tests/nodesim/recount/poll.h"

#include <sys/param.h>

wide poll_total(const struct poll *poll, uint32_t option)
{
	wide total = 0;

	EACH_ACCOUNT (a, poll)
		total += (wide)a->weight * a->marks[option];
	return poll->rules.withdrawn[option] ? 0 : total;
}

/* Seats are a budget in which each option costs 1. */
static struct count_list by_totals(const struct poll *poll)
{
	const struct count_rules *rules = &poll->rules;
	uint64_t left = rules->budget + rules->seats;
	wide totals[POLL_OPTIONS_MAX] = {0};
	struct count_list winners = {0};

	for (uint32_t i = 0; i < rules->options; i++)
		totals[i] = poll_total(poll, i);
	for (;;) {
		uint8_t best = rules->tie_order[0];

		for (uint32_t i = 1; i < rules->options; i++) {
			if (totals[rules->tie_order[i]] > totals[best])
				best = rules->tie_order[i];
		}

		const uint64_t cost = MAX(rules->costs[best], 1);

		if (!totals[best] ||
		    (cost > left && rules->stop_at_first_misfit))
			return winners;
		totals[best] = 0;
		if (cost <= left) {
			left -= cost;
			winners.options[winners.count++] = best;
		}
	}
}

/* --- Schulze --- */

struct paths {
	struct count_list remaining; /* in the tie order */
	bool is_elected[POLL_OPTIONS_MAX];
	wide strength[POLL_OPTIONS_MAX][POLL_OPTIONS_MAX];
};

static uint64_t preferring(const struct poll *poll, uint32_t x, uint32_t y)
{
	uint64_t weight = 0;

	EACH_ACCOUNT (a, poll) {
		if (a->marks[x] && (!a->marks[y] || a->marks[x] < a->marks[y]))
			weight += a->weight;
	}
	return weight;
}

/* More support is stronger, and then less opposition. 0: there is no link. */
static wide link_strength(const struct poll *poll, uint32_t x, uint32_t y)
{
	const uint64_t support = preferring(poll, x, y);
	const uint64_t opposition = preferring(poll, y, x);

	return support > opposition ? ((wide)support << 64) - opposition : 0;
}

static void find_paths(struct paths *p, const struct poll *poll)
{
	const uint32_t count = p->remaining.count;

	for (uint32_t i = 0; i < count * count; i++)
		p->strength[i / count][i % count] =
			link_strength(poll, p->remaining.options[i / count],
				      p->remaining.options[i % count]);
	for (uint32_t via = 0; via < count; via++) {
		for (uint32_t i = 0; i < count * count; i++) {
			wide *from = p->strength[i / count];
			const uint32_t to = i % count;
			const wide detour =
				MIN(from[via], p->strength[via][to]);

			from[to] = MAX(from[to], detour);
		}
	}
}

static bool is_beaten(const struct paths *p, uint32_t x)
{
	for (uint32_t y = 0; y < p->remaining.count; y++) {
		if (!p->is_elected[y] && p->strength[y][x] > p->strength[x][y])
			return true;
	}
	return false;
}

/* The ledger's elections have no quorum or ratio against the default option. */
static struct count_list by_schulze(const struct poll *poll)
{
	const struct count_rules *rules = &poll->rules;
	const bool has_default = rules->default_option != COUNT_NO_OPTION;
	struct count_list winners = {0};
	struct paths p = {0};

	for (uint32_t i = 0; i < rules->options; i++) {
		const uint8_t option = rules->tie_order[i];

		if (poll_total(poll, option) &&
		    (!has_default ||
		     link_strength(poll, option, rules->default_option)))
			p.remaining.options[p.remaining.count++] = option;
	}
	find_paths(&p, poll);
	while (winners.count < MIN(rules->seats, p.remaining.count)) {
		uint32_t next = 0;

		while (p.is_elected[next] || is_beaten(&p, next))
			next++;
		p.is_elected[next] = true;
		winners.options[winners.count++] = p.remaining.options[next];
	}
	if (winners.count == 0 && has_default)
		winners.options[winners.count++] =
			(uint8_t)rules->default_option;
	return winners;
}

struct count_list poll_winners(const struct poll *poll)
{
	switch (poll->rules.method) {
	case COUNT_STV:
	case COUNT_IRV:
		return poll_stv(poll);
	case COUNT_MEEK:
		return poll_meek(poll);
	case COUNT_SCHULZE:
		return by_schulze(poll);
	case COUNT_EQUAL_SHARES:
		return poll_equal_shares(poll);
	case COUNT_SINGLE:
	case COUNT_APPROVAL:
	case COUNT_SCORE:
	case COUNT_POINTS:
	case COUNT_GREEDY:
		break;
	}
	return by_totals(poll);
}
