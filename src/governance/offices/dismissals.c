/* The removal of a holder by vote. SPEC authority 2.8. */
#include "governance/offices/offices.h"

#include <string.h>

enum err dismissal_check(const struct governance *g,
			 const struct action_dismiss *a, struct err_text *text)
{
	const struct office *o = office_find(g, a->name);
	uint32_t account = NO_ACCOUNT;

	if (!o)
		return err_set(text, ERR_UNKNOWN_OFFICE,
			       "no office is named \"%s\"", a->name);
	if (!accounts_find(&g->accounts, &account, &a->account) ||
	    seat_find(g, o, account) == NO_SEAT)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "the account to dismiss has no seat in the "
			       "office \"%s\"",
			       a->name);
	return ERR_OK;
}

/* A built-in office can list several keys of one account. */
static void unseat(struct governance *g, struct office *o, uint32_t account)
{
	while (seat_find(g, o, account) != NO_SEAT)
		seat_vacate(g, o, seat_find(g, o, account), OFFICE_REMOVED);
}

/* A holder who resigned during the vote is recorded too, because the others
 * could appoint that holder again. */
void dismissal_apply(struct governance *g, const struct action_dismiss *a)
{
	struct office *o = office_find(g, a->name);
	uint32_t account = NO_ACCOUNT;

	if (!o || !accounts_find(&g->accounts, &account, &a->account))
		return;
	if (o->dismissal_count == OFFICE_SEATS_MAX)
		memmove(o->dismissals, o->dismissals + 1,
			--o->dismissal_count * sizeof(*o->dismissals));
	o->dismissals[o->dismissal_count++] =
		(struct dismissal){account, g->advance.time_ms};
	office_touch(g, o);
	unseat(g, o, account);
}

bool dismissal_is_routine(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (actions->list[i].kind != ACTION_DISMISS)
			return false;
	return actions->count > 0;
}

/* A full list may have lost entries, so it bars everybody. */
bool dismissal_bars(const struct office *o, uint32_t account)
{
	for (uint32_t i = 0; i < o->dismissal_count; i++)
		if (o->dismissals[i].account == account)
			return true;
	return o->dismissal_count == OFFICE_SEATS_MAX;
}

void dismissals_settle(struct governance *g, struct office *o,
		       const struct proposal *election)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < o->dismissal_count; i++) {
		if (o->dismissals[i].time_ms <= election->voting_end_ms)
			continue;
		unseat(g, o, o->dismissals[i].account);
		o->dismissals[kept++] = o->dismissals[i];
	}
	o->dismissal_count = kept;
}
