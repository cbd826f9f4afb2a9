#include "node/monitor/availability.h"

#include "base/arena.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/lasting.h"
#include "base/log.h"
#include "db/availability_period.h"
#include "governance/proposals/halt.h"
#include "node/commit/commit.h"
#include "node/monitor/internal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <utlist.h>

/* Of the sockets and of HTTP each, so that visitors cannot lock operators out.
 */
#define REQUESTS_MAX 8U
/* The metrics are refreshed after a hundredth of the time that they cover,
 * within these bounds. */
#define REFRESH_DIVISOR 100U
#define REFRESH_MIN_MS	5000U
#define REFRESH_MAX_MS	60000U

_Static_assert(METRIC_VALIDATORS_MAX == LIMIT_VALIDATORS, "one series each");

enum requester { FOR_SOCKET, FOR_PUBLIC, FOR_METRICS, REQUESTER_COUNT };

struct pending_report {
	enum requester requester;
	uint64_t ticket;
	uint64_t deadline_ms; /* monotonic */
	struct availability_history history;
	struct availability_period period;
	struct availability_report *report; /* NULL until the period is read */
	struct pending_report *prev, *next;
};

struct availability {
	struct node *node;
	struct pending_report *queue;
	unsigned queued[REQUESTER_COUNT];
	/* While the job runs, only it may use `current` and the cache. */
	struct background_job *job;
	struct pending_report *current;
	struct availability_cache cache;

	struct availability_report *metrics; /* NULL: absent */
	uint64_t metrics_height;
	uint64_t refresh_ms; /* monotonic; no new report before then */
	struct lasting failing;
};

/* --- The job --- */

static struct availability_row *find_row(struct availability_report *r,
					 const struct public_key *key)
{
	for (size_t i = 0; i < r->count; i++) {
		if (public_key_equal(&r->rows[i].node_id, key))
			return &r->rows[i];
	}
	return NULL;
}

static void add_row(struct availability_report *r, const struct public_key *key,
		    const struct availability_times *times)
{
	struct availability_row *row = find_row(r, key);

	if (!row && r->count == AVAILABILITY_ROWS)
		return;
	if (!row)
		row = &r->rows[r->count++];
	row->node_id = *key;
	row->filled_ms += times->filled_ms;
	row->missed_ms += times->missed_ms;
}

/* Later epochs come first, so that a full report lacks only early validators.
 */
static struct availability_report *make_report(const struct pending_report *p)
{
	const struct availability_tally *sum = &p->period.sum;
	struct availability_report *r = mem_alloc(sizeof(*r));

	r->from_ms = p->period.from_ms;
	r->to_ms = p->period.to_ms;
	r->halts = sum->halts;
	r->halted_ms = sum->halted_ms;
	r->missing_ms = p->period.missing_ms;
	for (size_t end = sum->count; end > 0;) {
		const struct validator_set *set =
			p->history.sets[sum->list[end - 1].epoch];

		end -= set->count;
		for (uint32_t i = 0; i < set->count; i++)
			add_row(r, &set->list[i].key, &sum->list[end + i]);
	}
	return r;
}

static enum err read_step(void *context, const atomic_bool *stop,
			  struct err_text *text)
{
	struct availability *a = context;
	struct pending_report *p = a->current;
	const enum err e = availability_period_step(&p->period, &a->cache,
						    &p->history, stop, text);

	if (!e && availability_period_is_read(&p->period))
		p->report = make_report(p);
	return e;
}

/* --- The queue --- */

static void forget(struct availability *a, struct pending_report *p)
{
	a->queued[p->requester]--;
	availability_period_fini(&p->period);
	free((void *)p->history.sets);
	free(p->report);
	free(p);
}

static void finish_metrics(struct availability *a, struct pending_report *p,
			   enum err e, const char *text)
{
	const uint64_t now_ms = clock_mono_ms();
	uint64_t rest_ms =
		(p->period.to_ms - p->period.from_ms) / REFRESH_DIVISOR;

	if (e || rest_ms > REFRESH_MAX_MS)
		rest_ms = REFRESH_MAX_MS;
	a->refresh_ms =
		now_ms + (rest_ms < REFRESH_MIN_MS ? REFRESH_MIN_MS : rest_ms);
	a->metrics_height = e ? 0 : p->history.height;
	free(a->metrics);
	a->metrics = p->report;
	p->report = NULL;
	if (e && lasting_is_due(&a->failing, now_ms))
		log_warn(NODE, "cannot measure availability: %s: %s",
			 error_info(e)->sentence, text);
	else if (!e && lasting_is_over(&a->failing))
		log_info(NODE, "availability is measured again");
}

static void finish(struct availability *a, struct pending_report *p, enum err e,
		   const char *text)
{
	if (p->requester == FOR_METRICS)
		finish_metrics(a, p, e, text);
	else if (e)
		admin_answer(a->node->admin, p->ticket, e, text, NULL);
	else
		admin_answer_availability(a->node->admin, p->ticket, p->report);
	forget(a, p);
}

static void give_up(struct availability *a, struct pending_report *p)
{
	const struct availability_period *period = &p->period;
	struct err_text text;

	err_set(&text, ERR_NOT_READY,
		"the node has read %" PRIu64 "%% of the period's blocks so "
		"far; repeat the request to continue",
		100 * (period->read_ms - period->from_ms) /
			(period->to_ms - period->from_ms));
	finish(a, p, ERR_NOT_READY, text.text);
}

static background_job_done on_step_done;

static void start_next(struct availability *a)
{
	if (a->current || !a->queue)
		return;
	a->current = a->queue;
	DL_DELETE(a->queue, a->current);
	background_job_start(&a->job, a->node->loop, read_step, on_step_done,
			     a);
}

static void on_step_done(void *context, enum err e, const char *text)
{
	struct availability *a = context;
	struct pending_report *p = a->current;

	a->current = NULL;
	if (e || p->report)
		finish(a, p, e, text);
	else if (p->requester != FOR_METRICS &&
		 clock_mono_ms() >= p->deadline_ms)
		give_up(a, p);
	else
		DL_APPEND(a->queue, p);
	start_next(a);
}

/* The sets of past epochs never change or move, so the job may read them. */
static void describe_history(struct availability_history *h,
			     const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const uint64_t *params = ledger_params(n->ledger)->value;

	h->store = n->store;
	h->height = commit_durable_height(n);
	h->set_count = n->commit.durable_epoch + 1;
	h->sets = (const struct validator_set **)mem_alloc(h->set_count *
							   sizeof(void *));
	for (uint32_t epoch = 0; epoch < h->set_count; epoch++)
		h->sets[epoch] = governance_validators(g, epoch);
	h->halt_limit_ms = governance_halt_limit_ms(g);
	h->has_heartbeat = params[NETWORK_CONSENSUS_HEARTBEAT_MS] > 0;
}

static void enqueue(struct availability *a, enum requester requester,
		    const struct availability_request *request, uint64_t ticket)
{
	const struct node *n = a->node;
	const uint64_t genesis_ms = n->genesis->time_ms;
	const uint64_t last_ms = commit_durable_height(n) > 0
					 ? commit_durable_time_ms(n)
					 : genesis_ms;
	const uint64_t until_ms =
		request->until_ms ? request->until_ms : last_ms;
	struct pending_report *p = mem_alloc(sizeof(*p));

	p->requester = requester;
	p->ticket = ticket;
	p->deadline_ms = clock_mono_ms() + AVAILABILITY_WAIT_MS;
	describe_history(&p->history, n);
	availability_period_init(&p->period,
				 until_ms > genesis_ms + request->period_ms
					 ? until_ms - request->period_ms
					 : genesis_ms,
				 until_ms < last_ms ? until_ms : last_ms);
	a->queued[requester]++;
	DL_APPEND(a->queue, p);
	start_next(a);
}

void availability_submit(void *ctx, const struct availability_request *request,
			 uint64_t ticket)
{
	const struct node *n = ctx;
	struct availability *a = n->monitor->availability;
	const enum requester requester =
		request->is_public ? FOR_PUBLIC : FOR_SOCKET;

	if (a->queued[requester] < REQUESTS_MAX)
		enqueue(a, requester, request, ticket);
	else
		admin_answer(n->admin, ticket, ERR_BUSY,
			     "too many requests for availability are waiting; "
			     "retry later",
			     NULL);
}

void availability_open(struct node *n)
{
	struct availability *a = mem_alloc(sizeof(*a));

	a->node = n;
	n->monitor->availability = a;
}

void availability_close(struct node *n)
{
	struct availability *a = n->monitor->availability;
	struct pending_report *p, *next;

	background_job_cancel(&a->job);
	if (a->current)
		forget(a, a->current);
	DL_FOREACH_SAFE(a->queue, p, next)
	forget(a, p);
	availability_cache_fini(&a->cache);
	free(a->metrics);
	free(a);
	n->monitor->availability = NULL;
}

/* --- Metrics --- */

void availability_on_second(struct node *n)
{
	static const struct availability_request REQUEST = {
		.period_ms = AVAILABILITY_DEFAULT_MS};
	struct availability *a = n->monitor->availability;

	if (a->queued[FOR_METRICS] == 0 && clock_mono_ms() >= a->refresh_ms &&
	    a->metrics_height != commit_durable_height(n))
		enqueue(a, FOR_METRICS, &REQUEST, 0);
}

void availability_measure(const struct node *n, struct readings *out)
{
	struct availability_report *r = n->monitor->availability->metrics;

	if (!r)
		return;
	readings_set(out, METRIC_AVAILABILITY_HALTED, seconds_of(r->halted_ms));
	readings_set(out, METRIC_AVAILABILITY_MISSING,
		     seconds_of(r->missing_ms));
	for (uint32_t v = 0; v < n->voters.count; v++) {
		const struct public_key *key = &n->voters.voters[v].key;
		const struct availability_row *row = find_row(r, key);
		uint64_t ppm;

		if (!row || !availability_row_ppm(row, &ppm))
			continue;
		hex_encode(out->validators[v], key->b, sizeof(key->b));
		readings_set_at(out, METRIC_AVAILABILITY, v, (double)ppm / 1e6);
	}
}
