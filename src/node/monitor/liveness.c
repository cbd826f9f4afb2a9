#include "node/monitor/liveness.h"

/* A single view without a vote proves nothing: in an idle network, a validator
 * that was slightly late has no later view to vote in. */
static bool is_overdue(const struct liveness *s,
		       const struct liveness_moment *m)
{
	const uint64_t next = s->heard_view + 1 > s->excused_view
				      ? s->heard_view + 1
				      : s->excused_view;

	return m->is_stalled ? s->heard_view < m->view
			     : m->view >= next + LIVENESS_SILENT_VIEWS;
}

void liveness_look(struct liveness *s, bool is_linked,
		   const struct liveness_moment *m)
{
	const uint64_t due = m->is_stalled ? m->view : m->view - 1;

	if (!is_linked || !s->was_linked)
		s->excused_view = m->view;
	s->was_linked = is_linked;
	if (!is_linked || s->heard_view >= s->owed_view)
		s->owed_view = 0;
	if (is_linked && s->owed_view == 0 && s->heard_view < due) {
		s->owed_view = due;
		s->owed_ms = m->now_ms;
	}
	s->is_silent = s->owed_view > 0 &&
		       m->now_ms >= s->owed_ms + LIVENESS_SILENT_MS &&
		       is_overdue(s, m);
}

int liveness_may_fail(const struct electorate *voters,
		      const struct voter_set *online)
{
	struct voter_set failed = {0};

	for (int count = -1;; count++) {
		uint64_t left = 0, most = 0;
		uint32_t heaviest = 0;

		for (uint32_t v = 0; v < voters->count; v++) {
			const uint64_t weight = voters->voters[v].weight;

			if (!voter_set_has(online, v) ||
			    voter_set_has(&failed, v))
				continue;
			left += weight;
			if (weight > most) {
				most = weight;
				heaviest = v;
			}
		}
		if (left < electorate_quorum(voters))
			return count;
		voter_set_add(&failed, heaviest);
	}
}
