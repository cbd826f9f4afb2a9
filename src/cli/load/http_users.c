#include "cli/load/http_users.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/render.h"
#include "cli/load/http_app_files.h"
#include "http/buffer.h"
#include "ledger/receipt.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NEVER	     UINT64_MAX
#define SECOND_US    UINT64_C(1000000)
#define PATIENCE_US  (60 * SECOND_US)
#define ARRIVING_MAX 32u /* streams that are being opened */
/* At real pace, a user votes one to two times this long after the page is
 * shown. The load is steady once the first users have voted and their
 * tally has reached every page. */
#define THINKING_US (2 * SECOND_US)
#define WARM_UP_US  (10 * SECOND_US)
#define TICK_S	    0.2

/* These values match the web app. */
#define SPREAD_US_PER_VOTER    10000u
#define SPREAD_MAX_US	       (120 * SECOND_US)
#define PROOF_LAG_US	       (3 * SECOND_US)
#define BUSY_PATIENCE_US       (30 * SECOND_US)
#define BACKOFF_US	       250000u
#define CHECKPOINT_WAIT_MAX_MS 5000u
#define ALL_EVENTS	       "events?types=block,tx,ballot,tally"

struct call {
	struct http_exchange exchange;
	struct person *person;
	const struct visit_step *step;
};

struct person {
	struct crowd *crowd;
	struct http_device device;
	struct call stream, calls[VISIT_ROUND_MAX];
	ev_timer timer;
	uint64_t due_us[VISIT_ACTS];
	enum visit_act act;	       /* current or next action */
	const struct visit_step *step; /* begins the next round of that act */
	uint32_t pending;	       /* responses of the current round */
	uint64_t act_us, round_us, click_us; /* when they were due */
	uint32_t receipts_asked;
	bool has_failed;  /* the current act is abandoned */
	bool may_be_held; /* a submission ended with an unknown outcome */
	bool has_arrived, has_heard, has_lost_stream;
};

struct crowd {
	const struct http_users_plan *plan;
	struct http_users_report *report;
	struct http_site site;
	struct app_files files;
	struct visit_step open_page;
	struct person *people; /* Owned; the users, then slow readers. */
	uint32_t users, count;
	uint32_t arrived;     /* people who are ready for the clock to start */
	unsigned lost_status; /* of the last lost stream; 0: no response */
	uint32_t busy;	      /* people who have something left to do */
	uint64_t end_us;
	unsigned short chance[3]; /* the same in every run */
	struct arena arena;
};

/* --- Scheduling --- */

static uint64_t random_below(struct crowd *c, uint64_t bound)
{
	return (uint64_t)(erand48(c->chance) * (double)bound);
}

/* A third of the users arrive in the first ten minutes of the simulated hour, a
 * third in the last ten, and a third in the forty between. */
static uint64_t arrival_us(struct crowd *c, uint32_t number, uint64_t minute_us)
{
	static const struct {
		uint64_t from, minutes;
	} WAVES[] = {{0, 10}, {10, 40}, {50, 10}};

	return WAVES[number % 3].from * minute_us +
	       random_below(c, WAVES[number % 3].minutes * minute_us);
}

/* Polls run in real time, not compressed time, and end with the run. */
static void plan_proof(struct person *p, uint64_t now_us)
{
	struct crowd *c = p->crowd;
	const uint64_t spread_us =
		(uint64_t)c->plan->clients * SPREAD_US_PER_VOTER;
	const uint64_t us =
		now_us + PROOF_LAG_US +
		random_below(c, spread_us < SPREAD_MAX_US ? spread_us
							  : SPREAD_MAX_US);

	p->due_us[VISIT_PROVE] = us < c->end_us ? us : NEVER;
}

static uint64_t backoff_us(struct crowd *c, uint32_t attempt)
{
	uint64_t us = (uint64_t)BACKOFF_US << (attempt < 3 ? attempt : 3);

	return us + random_below(c, us / 2);
}

/* Time until the checkpoint announced in the response, plus a jitter of at most
 * that time and at most a second. */
static uint64_t checkpoint_wait_us(struct crowd *c, const char *answer)
{
	static const char BEFORE[] = "\"checkpoint_in_ms\":\"";
	const char *at = strstr(answer, BEFORE);
	uint64_t ms = at ? strtoull(at + strlen(BEFORE), NULL, 10) : 0;

	if (ms > CHECKPOINT_WAIT_MAX_MS)
		ms = CHECKPOINT_WAIT_MAX_MS;
	return 1000 * ms + random_below(c, ms < 1000 ? 1000 * ms : SECOND_US);
}

static void await_next_act(struct person *p)
{
	uint64_t now_us = clock_mono_us(), due_us = NEVER;

	for (enum visit_act act = 0; act < VISIT_ACTS; act++) {
		if (p->due_us[act] < due_us &&
		    p->crowd->plan->visit->acts[act]) {
			due_us = p->due_us[act];
			p->act = act;
		}
	}
	if (due_us == NEVER) {
		p->crowd->busy--;
		return;
	}
	/* Otherwise the timer counts from the start of this event-loop
	 * iteration and fires early. */
	ev_now_update(p->crowd->site.loop);
	ev_timer_set(&p->timer,
		     due_us > now_us ? (double)(due_us - now_us) / 1e6 : 0, 0);
	ev_timer_start(p->crowd->site.loop, &p->timer);
}

/* A user votes one to three simulated minutes after reading the proposal. */
static void plan_hour(struct person *p, uint64_t start_us)
{
	struct crowd *c = p->crowd;
	uint64_t minute_us = (c->end_us - start_us) / 60;

	p->due_us[VISIT_READ] =
		start_us + arrival_us(c, p->device.number, minute_us);
	p->click_us = p->due_us[VISIT_READ] + minute_us +
		      random_below(c, 2 * minute_us);
	p->due_us[VISIT_CLICK] = p->click_us;
	plan_proof(p, start_us);
}

static bool is_visitor(const struct person *p)
{
	return p->device.number < p->crowd->plan->arrivals;
}

static void plan_user(struct person *p, uint64_t start_us)
{
	struct crowd *c = p->crowd;

	for (enum visit_act act = 0; act < VISIT_ACTS; act++)
		p->due_us[act] = NEVER;
	if (c->plan->arrivals == 0)
		plan_hour(p, start_us);
	else if (is_visitor(p))
		p->due_us[VISIT_READ] =
			start_us + random_below(c, c->end_us - start_us);
	c->busy++;
	await_next_act(p);
}

/* --- Requests --- */

static void add_variable(struct buffer *out, const struct person *p, char name)
{
	const struct http_users_plan *plan = p->crowd->plan;
	const struct app_files *files = &p->crowd->files;
	const uint32_t user = p->device.number;
	char account[2 * PUBLIC_KEY_BYTES + 1];
	struct bytes ballot;

	switch (name) {
	case 'A':
		hex_encode(account, plan->keys[user].b, PUBLIC_KEY_BYTES);
		buffer_add_text(out, account);
		break;
	case 'B':
		ballot = bulk_item_hex(&plan->ballots->items[user]);
		buffer_add(out, ballot.data, ballot.size);
		break;
	case 'T':
		buffer_add_text(out, plan->ballots->items[user].tx);
		break;
	case 'P':
		buffer_print(out, "%" PRIu32, plan->proposal);
		break;
	case 'K':
		buffer_print(out, "%02x%08" PRIx32, (unsigned)RECORD_PROPOSAL,
			     plan->proposal);
		break;
	default:
		assert(name == 'V');
		buffer_add_text(out, files->version);
	}
}

static struct buffer *expand(const struct person *p, const char *prefix,
			     const char *pattern)
{
	struct buffer *out = buffer_new(prefix, strlen(prefix));

	while (*pattern) {
		const size_t plain = strcspn(pattern, "$'");

		buffer_add(out, pattern, plain);
		pattern += plain;
		if (*pattern == '$') {
			add_variable(out, p, pattern[1]);
			pattern += 2;
		} else if (*pattern) {
			buffer_add_text(out, "\"");
			pattern++;
		}
	}
	return out;
}

/* A batch has status 200 even if its calls fail. */
static bool is_batch(const struct visit_step *step)
{
	return strcmp(step->path, "batch") == 0;
}

static http_response_handler on_response, on_events;

static void send_step(struct person *p, struct call *call,
		      const struct visit_step *step)
{
	const bool is_stream = step->flags & STEP_STREAM;
	struct buffer *path =
		expand(p, step->path[0] == '/' ? "" : "/api/", step->path);
	struct buffer *body = step->body ? expand(p, "", step->body) : NULL;

	call->person = p;
	call->step = step;
	call->exchange = (struct http_exchange){
		.on_response = is_stream ? on_events : on_response,
		.owner = call,
		.is_stream = is_stream,
		.needs_text = p->act == VISIT_RECEIPT || is_batch(step)};
	p->crowd->report->requests += !is_stream || is_visitor(p);
	http_device_send(&p->device, &call->exchange, path->data,
			 body ? body->data : NULL);
	buffer_drop(&path);
	buffer_drop(&body);
}

/* Returns false if the act has no further request. */
static bool send_round(struct person *p)
{
	uint32_t used = 0;

	for (; p->step->path &&
	       (p->pending == 0 || (p->step->flags & STEP_ALONG));
	     p->step++) {
		assert(used < VISIT_ROUND_MAX);
		p->pending++;
		send_step(p,
			  p->step->flags & STEP_STREAM ? &p->stream
						       : &p->calls[used++],
			  p->step);
	}
	return p->pending > 0;
}

static bool is_certain_refusal(const char *body)
{
	json_t *o = json_loads(body, 0, NULL);
	const json_int_t code = json_integer_value(
		json_object_get(json_object_get(o, "error"), "code"));

	json_decref(o);
	return code != 0 &&
	       !error_leaves_outcome_unknown(error_from_number((int)code));
}

/* Count a failed request and abandon the current action. */
static void count_failure(struct person *p, const struct visit_step *step,
			  unsigned status)
{
	struct http_users_report *r = p->crowd->report;
	const bool is_unknown = (step->flags & STEP_SUBMIT) && p->may_be_held;
	char name[64];

	r->unknown += is_unknown;
	if (status == 0) {
		r->lost++;
	} else if (!is_unknown) {
		snprintf(name, sizeof(name), "%.*s %u",
			 (int)strcspn(step->path, "?"), step->path, status);
		json_put(r->refusals, name,
			 json_count(json_get_number(r->refusals, name) + 1));
		r->refused++;
	}
	p->has_failed = true;
}

static void on_due(struct ev_loop *loop, ev_timer *timer, int events)
{
	struct person *p = timer->data;

	(void)loop;
	(void)events;
	p->act_us = p->round_us = p->due_us[p->act];
	p->due_us[p->act] = NEVER;
	p->step = p->crowd->plan->visit->acts[p->act];
	p->has_failed = false;
	send_round(p);
}

/* --- Responses --- */

static bool says_counted(struct crowd *c, const char *answer)
{
	static const char BEFORE[] = "\"receipt\":\"";
	const char *hex = strstr(answer, BEFORE);
	struct receipt receipt;
	uint8_t *raw;
	size_t size;

	if (!hex)
		return false;
	hex += strlen(BEFORE);
	size = strcspn(hex, "\"") / 2;
	arena_reset(&c->arena);
	raw = arena_alloc(&c->arena, size);
	return raw && hex_decode(raw, size, hex, 2 * size) &&
	       !receipt_read(&receipt, &c->arena, (struct bytes){raw, size},
			     NULL) &&
	       receipt.has_outcome && receipt.code == ERR_OK;
}

static void end_act(struct person *p, const char *answer, uint64_t now_us)
{
	struct crowd *c = p->crowd;

	if (p->act == VISIT_READ) {
		latencies_add(&c->report->page, p->act_us, now_us);
		if (is_visitor(p)) {
			p->click_us = now_us + THINKING_US +
				      random_below(c, THINKING_US);
			p->due_us[VISIT_CLICK] = p->click_us;
		}
	} else if (p->act == VISIT_CLICK) {
		latencies_add(&c->report->finality, p->click_us, now_us);
		p->due_us[VISIT_NEXT] = now_us + c->plan->visit->next_delay_us;
		p->due_us[VISIT_RECEIPT] =
			now_us + c->plan->visit->receipt_delay_us;
	} else if (p->act == VISIT_RECEIPT && says_counted(c, answer)) {
		latencies_add(&c->report->receipt, p->click_us, now_us);
	} else if (p->act == VISIT_RECEIPT) {
		p->due_us[VISIT_RECEIPT] =
			now_us + checkpoint_wait_us(c, answer) +
			backoff_us(c, p->receipts_asked++) / 2;
	} else if (p->act == VISIT_PROVE) {
		plan_proof(p, now_us);
	}
	await_next_act(p);
}

static void end_step(struct person *p, const char *body)
{
	if (--p->pending > 0)
		return;
	p->round_us = clock_mono_us();
	if (p->has_failed)
		await_next_act(p);
	else if (!send_round(p))
		end_act(p, body, p->round_us);
}

static void on_response(struct http_exchange *exchange, unsigned status,
			const char *body)
{
	struct call *call = exchange->owner;
	struct person *p = call->person;
	const bool is_submission = call->step->flags & STEP_SUBMIT;
	/* The certificate may be stored a moment after its block. */
	const bool is_early = p->act == VISIT_RECEIPT && status == 503 &&
			      strstr(body, "not_ready");

	if (is_submission && status != 200 && !is_certain_refusal(body))
		p->may_be_held = true;
	if (status == 0 && exchange->may_repeat) {
		send_step(p, call, call->step); /* as browsers do */
		return;
	}
	if (is_submission && status == 503 && strstr(body, "\"busy\"") &&
	    clock_mono_us() < p->click_us + BUSY_PATIENCE_US) {
		/* As in the app. The pause counts towards the finality. */
		p->due_us[p->act] = clock_mono_us() + SECOND_US +
				    random_below(p->crowd, SECOND_US / 2);
		p->has_failed = true;
	} else if ((status != 200 && !is_early) ||
		   (is_batch(call->step) && strstr(body, "{\"error\":")))
		count_failure(p, call->step, status);
	if (status == 200 && !is_submission)
		latencies_add(&p->crowd->report->reading, p->round_us,
			      clock_mono_us());
	end_step(p, body);
}

/* A ballot page shows no tally, and receives the user's own ballot instead. A
 * page that subscribes to proofs must receive a proof. */
static void count_events(struct person *p, const char *text)
{
	struct http_users_report *r = p->crowd->report;
	const bool has_tally = strstr(text, "\"type\":\"tally\"");

	r->tallies += has_tally;
	if (p->has_heard || p->due_us[VISIT_CLICK] != NEVER ||
	    (is_visitor(p) && p->click_us == 0))
		return;
	if (strstr(p->stream.step->path, "proof"))
		p->has_heard = strstr(text, "\"type\":\"proof\"");
	else
		p->has_heard = has_tally || strstr(text, "\"type\":\"ballot\"");
	r->heard += p->has_heard;
}

static void on_events(struct http_exchange *exchange, unsigned status,
		      const char *text)
{
	struct call *call = exchange->owner;
	struct person *p = call->person;
	const bool is_first = !p->has_arrived;

	if (p->has_lost_stream)
		return;
	if (status == 0 && exchange->may_repeat) {
		send_step(p, call, call->step);
		return;
	}
	p->has_arrived = true;
	p->has_lost_stream = status != 200 || strstr(text, "event: refused");
	if (p->has_lost_stream) {
		p->crowd->report->streams_lost++;
		p->crowd->lost_status = status;
	} else if (!p->device.is_slow) {
		count_events(p, text);
	}
	if (is_first && is_visitor(p))
		end_step(p, "");
	else if (is_first && !p->has_lost_stream)
		p->crowd->arrived++;
}

/* --- The run --- */

/* Slow readers use the key of the first voter. */
static void sign_pass(const struct crowd *c, struct http_device *device)
{
	struct secret_key *key =
		c->plan->open_key(device->is_slow ? 0 : device->number);
	struct read_pass_site site = {.genesis = *c->plan->genesis};
	const char *host = c->site.authority;

	if (!read_pass_set_authority(&site, host, strlen(host)) ||
	    read_pass_make(device->pass, key, &site, READ_PASS_SITE,
			   clock_wall_ms() +
				   read_pass_lifetime_ms(READ_PASS_SITE),
			   NULL))
		device->pass[0] = '\0';
	secret_key_free(&key);
}

static void let_in(struct crowd *c, uint32_t number)
{
	static const struct visit_step SLOW = {STEP_STREAM, ALL_EVENTS, NULL};
	struct person *p = &c->people[number];

	p->crowd = c;
	p->device = (struct http_device){.site = &c->site,
					 .number = c->plan->first + number,
					 .is_browser = c->plan->arrivals > 0,
					 .is_slow = number >= c->users};
	if (p->device.is_slow)
		p->device.number = c->plan->clients + number - c->users;
	if (c->plan->open_key)
		sign_pass(c, &p->device);
	ev_timer_init(&p->timer, on_due, 0, 0);
	p->timer.data = p;
	if (is_visitor(p))
		c->arrived++;
	else
		send_step(p, &p->stream,
			  p->device.is_slow ? &SLOW : &c->open_page);
}

static enum err explain_missing_streams(const struct crowd *c,
					struct err_text *text)
{
	char cause[64] = "a connection got no response";

	if (c->lost_status == 200)
		strcpy(cause, "the node ended one with the event \"refused\"");
	else if (c->lost_status != 0)
		snprintf(cause, sizeof(cause),
			 "one was refused with HTTP status %u", c->lost_status);
	return err_set(text, ERR_UNREACHABLE,
		       "%s accepted only %" PRIu32 " of %" PRIu32
		       " event streams; %s",
		       c->plan->url, c->arrived - c->plan->arrivals,
		       c->count - c->plan->arrivals, cause);
}

static enum err gather(struct crowd *c, struct err_text *text)
{
	struct progress progress;
	uint64_t until_us = NEVER;
	uint32_t next = 0;

	progress_begin(&progress, c->plan->cli, "connecting", "", c->count);
	while (c->arrived < c->count) {
		if (c->report->streams_lost > 0 || clock_mono_us() > until_us)
			return explain_missing_streams(c, text);
		while (next < c->count && next - c->arrived < ARRIVING_MAX) {
			let_in(c, next++);
			until_us = clock_mono_us() + PATIENCE_US;
		}
		ev_run(c->site.loop, EVRUN_ONCE);
		progress_step(&progress, c->arrived);
	}
	progress_end(&progress, c->count);
	return ERR_OK;
}

static bool is_over(const struct crowd *c)
{
	const struct http_users_report *r = c->report;
	const uint32_t watchers =
		c->plan->arrivals ? c->users - c->plan->arrivals : 0;

	return (c->busy == 0 &&
		r->heard + r->streams_lost >= r->finality.count + watchers) ||
	       clock_mono_us() > c->end_us + PATIENCE_US;
}

static void run_until(struct crowd *c, struct progress *progress,
		      uint64_t until_us)
{
	while (clock_mono_us() < until_us) {
		ev_run(c->site.loop, EVRUN_ONCE);
		progress_step(progress, c->report->finality.count);
	}
}

static void measure_cores(struct crowd *c, struct progress *progress)
{
	const uint64_t from_us = clock_mono_us();
	const double before = (double)c->plan->cpu_us(c->plan->context);

	run_until(c, progress, c->end_us);
	c->report->cores =
		((double)c->plan->cpu_us(c->plan->context) - before) /
		(double)(clock_mono_us() - from_us + 1);
}

static void run_clock(struct crowd *c)
{
	uint64_t start_us = clock_mono_us();
	struct progress progress;

	c->end_us = start_us + c->plan->seconds * SECOND_US;
	c->site.handshakes = 0;
	for (uint32_t i = 0; i < c->users; i++)
		plan_user(&c->people[i], start_us);
	progress_begin(&progress, c->plan->cli, "ballots", "tx",
		       c->plan->arrivals ? c->plan->arrivals : c->users);
	if (c->plan->arrivals > 0 && start_us + WARM_UP_US < c->end_us)
		run_until(c, &progress, start_us + WARM_UP_US);
	measure_cores(c, &progress);
	while (!is_over(c)) {
		ev_run(c->site.loop, EVRUN_ONCE);
		progress_step(&progress, c->report->finality.count);
	}
	progress_end(&progress, c->report->finality.count);
	c->report->lost += c->busy;
	c->report->handshakes = c->site.handshakes;
	c->report->has_http2 = c->site.has_http2;
}

/* Makes ev_run() return periodically, so that its callers can check
 * timeouts. */
static void on_tick(struct ev_loop *loop, ev_timer *timer, int events)
{
	(void)timer;
	(void)events;
	ev_break(loop, EVBREAK_ONE);
}

static void disperse(struct crowd *c)
{
	for (uint32_t i = 0; i < c->count; i++)
		http_device_fini(&c->people[i].device);
	http_site_fini(&c->site);
	arena_fini(&c->arena);
	free(c->people);
}

enum err http_users_run(struct http_users_report *out,
			const struct http_users_plan *plan,
			struct err_text *text)
{
	struct crowd c = {.plan = plan,
			  .report = out,
			  .open_page = {STEP_STREAM, plan->visit->events, NULL},
			  .users = plan->users,
			  .count = plan->users + plan->slow_readers,
			  .chance = {0, (unsigned short)plan->first,
				     (unsigned short)(plan->first >> 16)}};
	ev_timer tick;
	enum err e = http_site_init(&c.site, plan->url, text);

	*out = (struct http_users_report){.refusals = json_object()};
	c.people = mem_alloc(c.count * sizeof(*c.people));
	arena_init(&c.arena, 2 * RECEIPT_BYTES_MAX);
	ev_timer_init(&tick, on_tick, TICK_S, TICK_S);
	if (!e)
		ev_timer_start(c.site.loop, &tick);
	if (!e && plan->arrivals > 0)
		e = app_files_find(&c.files, &c.site, text);
	if (!e)
		e = gather(&c, text);
	if (!e)
		run_clock(&c);
	disperse(&c);
	return e;
}
