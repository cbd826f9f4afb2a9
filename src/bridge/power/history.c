#include "bridge/power/history.h"

#include "base/arena.h"
#include "base/clock.h"
#include "bridge/reading/endpoint_check.h"
#include "bridge/mainchain.h"
#include "bridge/power/work.h"

#include <stdlib.h>
#include <utlist.h>

#define PAUSE_MS 3000U
/* Operators have this fraction of power.hold_max_ms to provide missing state.
 */
#define REPAIR_DIVISOR 30U

struct availability {
	uint32_t reading;
	bool is_pruned, is_replaced; /* its header */
	uint64_t paused_ms;
	uint64_t since_ms, failed_ms; /* of a series of failures; 0: it works */
	struct err_text problem;
	struct availability *next;
};

static struct availability *find(const struct power_work *w, uint32_t reading)
{
	struct availability *a = w->history.readings;

	while (a && a->reading != reading)
		a = a->next;
	return a;
}

static struct availability *find_or_add(struct power_work *w, uint32_t reading)
{
	struct availability *a = find(w, reading);

	if (!a) {
		a = mem_alloc(sizeof(*a));
		a->reading = reading;
		LL_PREPEND(w->history.readings, a);
	}
	return a;
}

static void drop(struct availability **link)
{
	struct availability *a = *link;

	*link = a->next;
	free(a);
}

void power_history_fini(struct power_history *history)
{
	while (history->readings)
		drop(&history->readings);
}

static uint64_t parameter(const struct power_work *w, enum param_global which)
{
	return governance_param_global(governance_params(power_governance(w)),
				       which);
}

/* Longer than the time between two probes of a reading. */
static uint64_t recent_ms(const struct power_work *w)
{
	return parameter(w, PARAM_POWER_OUTAGE_MS) / 2 + UINT64_C(2) * PAUSE_MS;
}

static bool is_recent(const struct power_work *w, uint64_t mono_ms)
{
	return mono_ms > 0 && clock_mono_ms() - mono_ms <= recent_ms(w);
}

/* --- Results of calls --- */

void power_history_note_success(struct power_work *w, uint32_t reading)
{
	struct availability *a = find_or_add(w, reading);

	a->since_ms = a->failed_ms = 0;
	if (reading == governance_newest_reading(power_governance(w))->epoch)
		w->history.newest_read_ms = clock_mono_ms();
}

/* A failure that affects the newest reading too is an outage, and no loss. */
void power_history_note_failure(struct power_work *w, uint32_t reading,
				const struct err_text *why)
{
	struct availability *a = find_or_add(w, reading);
	struct err_text unused;

	if (!is_recent(w, a->failed_ms) ||
	    endpoint_check_problem(w->chain, &unused) ||
	    (!a->is_replaced && !is_recent(w, w->history.newest_read_ms)))
		a->since_ms = clock_mono_ms();
	a->failed_ms = clock_mono_ms();
	a->problem = *why;
}

void power_history_request(struct power_work *w, struct history_check *out,
			   uint32_t reading, json_t *requests)
{
	const struct governance *g = power_governance(w);

	*out = (struct history_check){
		.token = w->token,
		.reading = *governance_reading(g, reading),
		.newest = *governance_newest_reading(g),
		.is_supply_stated =
			governance_param_global(governance_params(g),
						PARAM_POWER_SUPPLY) > 0,
		.is_pruned = find_or_add(w, reading)->is_pruned};
	history_check_request(out, requests);
}

enum err power_history_verify(struct power_work *w,
			      const struct history_check *check,
			      const json_t *results, struct err_text *text)
{
	struct availability *a = find_or_add(w, check->reading.epoch);

	switch (history_check_result(check, results, text)) {
	case HISTORY_PRESENT:
		a->is_pruned = a->is_replaced = false;
		return ERR_OK;
	case HISTORY_REPEAT:
		a->is_pruned = true;
		return ERR_BUSY;
	case HISTORY_PRESENT_PRUNED:
		/* Pruning does not undo a reorganisation. */
		if (!a->is_replaced)
			return ERR_OK;
		*text = a->problem;
		break;
	case HISTORY_REPLACED:
		if (!a->is_replaced)
			a->failed_ms = 0;
		a->is_replaced = true;
		break;
	case HISTORY_MISSING:
		if (a->is_replaced)
			a->failed_ms = 0;
		break;
	}
	a->paused_ms = clock_mono_ms() + PAUSE_MS;
	power_history_note_failure(w, a->reading, text);
	return ERR_CHAIN_ANSWER;
}

bool power_history_is_paused(const struct power_work *w, uint32_t reading)
{
	const struct availability *a = find(w, reading);

	return a && clock_mono_ms() < a->paused_ms;
}

const struct err_text *power_history_problem(const struct power_work *w)
{
	for (const struct availability *a = w->history.readings; a;
	     a = a->next) {
		if (a->failed_ms > 0 &&
		    governance_reading_is_probed(power_governance(w),
						 a->reading))
			return &a->problem;
	}
	return NULL;
}

/* --- Losses --- */

bool power_history_is_lost(const struct power_work *w, uint32_t reading)
{
	const struct availability *a = find(w, reading);

	if (!a || !is_recent(w, a->failed_ms))
		return false;

	const uint64_t span_ms = a->failed_ms - a->since_ms;

	if (a->is_replaced)
		return span_ms >= parameter(w, PARAM_POWER_OUTAGE_MS);
	return span_ms >= 2 * recent_ms(w) &&
	       span_ms >=
		       parameter(w, PARAM_POWER_HOLD_MAX_MS) / REPAIR_DIVISOR;
}

static void claim_loss(struct power_work *w, uint32_t reading)
{
	struct power_history *h = &w->history;

	if (h->loss.kind != 0 || clock_mono_ms() < h->next_loss_ms ||
	    mainchain_protocol(w->main) < PROTOCOL_LOST_READINGS)
		return;
	h->loss = (struct payload_power_page){.kind = PAGE_LOSS,
					      .reading = reading};
	h->next_loss_ms = clock_mono_ms() + recent_ms(w);
}

static void examine(struct power_work *w, const struct reading *failing)
{
	const struct governance *g = power_governance(w);
	const struct reading *newest = governance_newest_reading(g);

	if (failing != newest &&
	    !governance_reading_is_probed(g, failing->epoch))
		return;
	(void)power_call_reading(w, failing, power_now_ms(w));
	(void)power_call_reading(w, newest, power_now_ms(w));
	if (power_history_is_lost(w, failing->epoch))
		claim_loss(w, failing->epoch);
}

void power_history_poll(struct power_work *w)
{
	const struct governance *g = power_governance(w);
	struct availability **link = &w->history.readings;

	for (struct availability *a; (a = *link);) {
		const struct reading *r = governance_reading(g, a->reading);

		if (r->is_lost) {
			w->calls.problem.text[0] = '\0';
			w->history.next_loss_ms = 0;
		}
		if (r->is_lost || !governance_reading_is_live(g, r->epoch)) {
			drop(link);
			continue;
		}
		if (a->failed_ms > 0)
			examine(w, r);
		link = &a->next;
	}
	(void)power_submit_page(w, &w->history.loss);
}
