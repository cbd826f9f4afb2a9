/* The estimator that adapts delta to a lasting delay. SPEC consensus 9.
 *
 * It measures rounds of votes, and never the wait for a proposal: a faulty
 * validator can stretch that wait up to the timeout, which would then feed its
 * own growth. */
#include "consensus/state.h"

/* Rounds of votes in one delta. With a slow token a round is one signature, and
 * a leader may need five or six within the 2 delta of its proposal timer. */
#define ROUNDS 3u
/* A round that spans an outage is no measure of the usual delay. */
#define GROWTH_MAX 4u

/* The highest estimate that leaders with more than f of the weight reach, so
 * that at least one of them is honest and online. */
static uint64_t supported_ms(const struct consensus *c)
{
	const uint64_t *estimates = c->latency.by_leader_ms;
	uint64_t best_ms = c->config.delta_ms;

	for (uint32_t i = 0; i < c->voters.count; i++) {
		uint64_t weight = 0;

		if (estimates[i] <= best_ms)
			continue;
		for (uint32_t k = 0; k < c->voters.count; k++) {
			if (estimates[k] >= estimates[i])
				weight += c->voters.voters[k].weight;
		}
		if (weight > electorate_faulty(&c->voters))
			best_ms = estimates[i];
	}
	return best_ms;
}

void latency_start(struct consensus *c, enum round_start start)
{
	struct slot *s = views_slot(&c->views, c->view);

	if (start <= s->round_start)
		return;
	s->round_start = start;
	s->round_ms = c->now_ms;
}

/* The delta that a certificate suggests, or 0. A finalization also shows the
 * delay of this node's own votes. A faulty validator may be able to time it
 * after a NULLIFY, and likewise any other certificate of a view that has ended.
 */
static uint64_t sample_ms(const struct consensus *c, const struct slot *s,
			  enum vote_kind kind)
{
	const uint64_t elapsed_ms = c->now_ms - s->round_ms;

	if (s->round_start == ROUND_NONE || s->view <= c->root.view)
		return 0;
	if (kind == VOTE_FINALIZE)
		return views_has_vote(&c->views, s, VOTE_NULLIFY) ? 0
								  : elapsed_ms;
	return s->view == c->view ? ROUNDS * elapsed_ms : 0;
}

void latency_certified(struct consensus *c, const struct slot *s,
		       enum vote_kind kind)
{
	const uint32_t leader = electorate_leader(&c->voters, s->view);
	const uint64_t limit_ms = GROWTH_MAX * timers_delta(c);
	uint64_t *estimate_ms = &c->latency.by_leader_ms[leader];
	uint64_t ms = sample_ms(c, s, kind);

	if (ms > limit_ms)
		ms = limit_ms;
	if (s->view >= c->view)
		*estimate_ms /= 2;
	if (*estimate_ms < ms)
		*estimate_ms = ms;
	c->latency.delta_ms = supported_ms(c);
}
