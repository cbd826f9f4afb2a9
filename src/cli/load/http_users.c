#include "cli/load/http_users.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/render.h"
#include "cli/load/http_connection.h"
#include "ledger/receipt.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NEVER	     UINT64_MAX
#define SECOND_US    UINT64_C(1000000)
#define PATIENCE_US  (60 * SECOND_US)
#define ARRIVING_MAX 32u /* streams that are being opened */
#define PATH_BYTES   256u
#define BODY_BYTES   1024u
#define TICK_S	     0.2

/* These values match the web app: lib/live.js, parts/tally.js,
 * protocol/client.js, protocol/http.js. */
#define SPREAD_US_PER_VOTER    10000u
#define SPREAD_MAX_US	       (120 * SECOND_US)
#define PROOF_LAG_US	       (3 * SECOND_US)
#define BACKOFF_US	       250000u
#define RESULT_DELAY_US	       300000u
#define CHECKPOINT_WAIT_MAX_MS 5000u
#define PAGE_EVENTS	       "events?types=proposal,register,tally,alert,veto&proposal=P"
#define ALL_EVENTS	       "events?types=block,tx,ballot,tally"

enum act {
	ACT_READ,    /* opens the proposal */
	ACT_CLICK,   /* casts the ballot */
	ACT_NEXT,    /* fetches the next open vote */
	ACT_RECEIPT, /* polls until the receipt has the result */
	ACT_PROVE,   /* periodically fetches a proof of the tally */
	ACTS,
};

/* In these patterns, A is the account, P the proposal, K the key of the
 * proposal's state record, and T the transaction. */
#define SUBMIT "tx.submit"
static const char *const PAGE[] = {"member.get?account=A&proof=false",
				   "proposal.get?proposal=P&proof=false",
				   "alert.list?proposal=P",
				   "council.get?proof=false",
				   "voter.agenda?account=A&proposal=P",
				   "state.proof?keys=K",
				   NULL};
static const char *const CLICK[] = {"voter.get?account=A&proof=false",
				    "network.get", SUBMIT, NULL};
static const char *const NEXT[] = {"voter.agenda?account=A&limit=200", NULL};
static const char *const RECEIPT[] = {"receipt.get?tx=T&when=true", NULL};
static const char *const PROVE[] = {"state.proof?keys=K", NULL};
static const char *const *const REQUESTS[ACTS] = {
	[ACT_READ] = PAGE,	 [ACT_CLICK] = CLICK, [ACT_NEXT] = NEXT,
	[ACT_RECEIPT] = RECEIPT, [ACT_PROVE] = PROVE,
};

struct person {
	struct crowd *crowd;
	struct http_device device;
	struct http_connection stream, link;
	ev_timer timer;
	uint64_t due_us[ACTS];
	enum act act;			       /* current or next action */
	const char *const *request;	       /* of that act */
	uint64_t act_us, request_us, click_us; /* when they were due */
	uint32_t receipts_asked;
	bool is_reusing;  /* reusing a connection that may just have closed */
	bool may_be_held; /* a submission ended with an unknown outcome */
	bool has_arrived, has_heard;
};

struct crowd {
	const struct http_users_plan *plan;
	struct http_users_report *report;
	struct http_site site;
	struct person *people; /* Owned; the voters, then slow readers. */
	uint32_t voters, count;
	uint32_t arrived;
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

/* Automatic page activity runs in real time, not compressed time, and ends with
 * the run. */
static uint64_t staggered_us(struct crowd *c, uint64_t earliest_us)
{
	uint64_t spread_us =
		(uint64_t)c->plan->ballots->count * SPREAD_US_PER_VOTER;
	uint64_t at_us = earliest_us + random_below(c, spread_us < SPREAD_MAX_US
							       ? spread_us
							       : SPREAD_MAX_US);

	return at_us < c->end_us ? at_us : NEVER;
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

	for (enum act act = 0; act < ACTS; act++) {
		if (p->due_us[act] < due_us) {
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

	for (enum act act = 0; act < ACTS; act++)
		p->due_us[act] = NEVER;
	p->due_us[ACT_READ] =
		start_us + arrival_us(c, p->device.number, minute_us);
	p->click_us = p->due_us[ACT_READ] + minute_us +
		      random_below(c, 2 * minute_us);
	p->due_us[ACT_CLICK] = p->click_us;
	p->due_us[ACT_PROVE] = staggered_us(c, start_us + PROOF_LAG_US);
	c->busy++;
	await_next_act(p);
}

/* --- Requests --- */

static void write_path(char out[PATH_BYTES], const struct person *p,
		       const char *pattern)
{
	const struct http_users_plan *plan = p->crowd->plan;

	for (out = stpcpy(out, "/api/"); *pattern; pattern++) {
		out[0] = *pattern;
		out[1] = '\0';
		if (*pattern == 'A')
			hex_encode(out, plan->keys[p->device.number].b,
				   PUBLIC_KEY_BYTES);
		else if (*pattern == 'T')
			memcpy(out, plan->ballots->items[p->device.number].tx,
			       HASH_HEX_BYTES);
		else if (*pattern == 'P')
			snprintf(out, HASH_HEX_BYTES, "%" PRIu32,
				 plan->proposal);
		else if (*pattern == 'K')
			snprintf(out, HASH_HEX_BYTES, "%02x%08" PRIx32,
				 (unsigned)RECORD_PROPOSAL, plan->proposal);
		out += strlen(out);
	}
}

static bool is_submitting(const struct person *p)
{
	return strcmp(*p->request, SUBMIT) == 0;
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
static void count_failure(struct person *p, unsigned status)
{
	struct http_users_report *r = p->crowd->report;
	const bool is_unknown = is_submitting(p) && p->may_be_held;
	char name[64];

	r->unknown += is_unknown;
	if (status == 0) {
		r->lost++;
	} else if (!is_unknown) {
		snprintf(name, sizeof(name), "%.*s %u",
			 (int)strcspn(*p->request, "?"), *p->request, status);
		json_put(r->refusals, name,
			 json_count(json_get_number(r->refusals, name) + 1));
		r->refused++;
	}
	await_next_act(p);
}

static void ask(struct person *p)
{
	char path[PATH_BYTES], body[BODY_BYTES];

	write_path(path, p, *p->request);
	if (is_submitting(p)) {
		struct bytes hex = bulk_item_hex(
			&p->crowd->plan->ballots->items[p->device.number]);

		snprintf(body, sizeof(body),
			 "{\"tx\":\"%.*s\",\"timeout_ms\":20000}",
			 (int)hex.size, (const char *)hex.data);
	}
	p->crowd->report->requests++;
	p->is_reusing = p->link.state == WEB_IDLE;
	if (!http_connection_ask(&p->link, path,
				 is_submitting(p) ? body : NULL))
		count_failure(p, 0);
}

static void on_due(struct ev_loop *loop, ev_timer *timer, int events)
{
	struct person *p = timer->data;

	(void)loop;
	(void)events;
	p->act_us = p->request_us = p->due_us[p->act];
	p->due_us[p->act] = NEVER;
	p->request = REQUESTS[p->act];
	ask(p);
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

	if (p->act == ACT_READ) {
		latencies_add(&c->report->page, p->act_us, now_us);
	} else if (p->act == ACT_CLICK) {
		latencies_add(&c->report->finality, p->click_us, now_us);
		p->due_us[ACT_NEXT] = now_us;
		p->due_us[ACT_RECEIPT] = now_us + RESULT_DELAY_US;
	} else if (p->act == ACT_RECEIPT && says_counted(c, answer)) {
		latencies_add(&c->report->receipt, p->click_us, now_us);
	} else if (p->act == ACT_RECEIPT) {
		p->due_us[ACT_RECEIPT] = now_us +
					 checkpoint_wait_us(c, answer) +
					 backoff_us(c, p->receipts_asked++) / 2;
	} else if (p->act == ACT_PROVE) {
		p->due_us[ACT_PROVE] = staggered_us(c, now_us + PROOF_LAG_US);
	}
	await_next_act(p);
}

static void on_answer(struct http_connection *link, unsigned status,
		      const char *body)
{
	struct person *p = link->owner;
	uint64_t now_us = clock_mono_us();

	if (is_submitting(p) && status != 200 &&
	    (status == 0 || !is_certain_refusal(body)))
		p->may_be_held = true;
	if (status == 0 && p->is_reusing) {
		ask(p); /* once more, as browsers do */
		return;
	}
	/* The certificate may be stored a moment after its block. */
	if (p->act == ACT_RECEIPT && status == 503 &&
	    strstr(body, "not_ready")) {
		end_act(p, body, now_us);
		return;
	}
	if (status != 200 || link->state == WEB_STREAMING) {
		http_connection_close(link);
		count_failure(p, status);
		return;
	}
	if (!is_submitting(p))
		latencies_add(&p->crowd->report->reading, p->request_us,
			      now_us);
	p->request_us = now_us;
	if (*++p->request)
		ask(p);
	else
		end_act(p, body, now_us);
}

static void on_events(struct http_connection *link, unsigned status,
		      const char *text)
{
	struct person *p = link->owner;
	struct http_users_report *r = p->crowd->report;

	if (status != 200 || strstr(text, "event: refused")) {
		http_connection_close(link);
		r->streams_lost++;
		p->crowd->lost_status = status;
		return;
	}
	p->crowd->arrived += !p->has_arrived;
	p->has_arrived = true;
	if (p->device.is_slow) {
		http_connection_stall(link);
		return;
	}
	if (!strstr(text, "\"type\":\"tally\""))
		return;
	r->tallies++;
	if (!p->has_heard && p->due_us[ACT_CLICK] == NEVER) {
		p->has_heard = true;
		r->heard++;
	}
}

/* --- The run --- */

/* Slow readers use the key of the first voter. */
static void sign_pass(const struct crowd *c, struct http_device *device)
{
	struct secret_key *key =
		c->plan->open_key(device->is_slow ? 0 : device->number);
	struct read_pass_site site = {.genesis = *c->plan->genesis};
	const char *host = strrchr(c->plan->url, '/') + 1;
	char pass[READ_PASS_CHARS + 1];

	if (read_pass_set_authority(&site, host, strlen(host)) &&
	    !read_pass_make(pass, key, &site, READ_PASS_SITE,
			    clock_wall_ms() +
				    read_pass_lifetime_ms(READ_PASS_SITE),
			    NULL))
		snprintf(device->pass, sizeof(device->pass),
			 READ_PASS_HEADER ": %s\r\n", pass);
	secret_key_free(&key);
}

static void let_in(struct crowd *c, uint32_t number)
{
	struct person *p = &c->people[number];
	char path[PATH_BYTES];

	p->crowd = c;
	p->device = (struct http_device){.site = &c->site,
					 .number = c->plan->first + number,
					 .is_slow = number >= c->voters};
	if (p->device.is_slow)
		p->device.number = c->plan->ballots->count + number - c->voters;
	if (c->plan->open_key)
		sign_pass(c, &p->device);
	p->link = (struct http_connection){
		.device = &p->device, .on_answer = on_answer, .owner = p};
	p->stream = p->link;
	p->stream.on_answer = on_events;
	ev_timer_init(&p->timer, on_due, 0, 0);
	p->timer.data = p;
	write_path(path, p, p->device.is_slow ? ALL_EVENTS : PAGE_EVENTS);
	if (!http_connection_ask(&p->stream, path, NULL))
		c->report->streams_lost++;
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
		       c->plan->url, c->arrived, c->count, cause);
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

	return (c->busy == 0 &&
		r->heard + r->streams_lost >= r->finality.count) ||
	       clock_mono_us() > c->end_us + PATIENCE_US;
}

static void pass_hour(struct crowd *c)
{
	uint64_t start_us = clock_mono_us();
	struct progress progress;

	c->end_us = start_us + c->plan->seconds * SECOND_US;
	for (uint32_t i = 0; i < c->voters; i++)
		plan_hour(&c->people[i], start_us);
	progress_begin(&progress, c->plan->cli, "ballots", "tx", c->voters);
	while (!is_over(c)) {
		ev_run(c->site.loop, EVRUN_ONCE);
		progress_step(&progress, c->report->finality.count);
	}
	progress_end(&progress, c->report->finality.count);
	c->report->lost += c->busy;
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
	for (uint32_t i = 0; i < c->count; i++) {
		http_connection_close(&c->people[i].stream);
		http_connection_close(&c->people[i].link);
		http_device_fini(&c->people[i].device);
	}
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
			  .voters = plan->users,
			  .count = plan->users + plan->slow_readers,
			  .chance = {0, (unsigned short)plan->first,
				     (unsigned short)(plan->first >> 16)}};
	ev_timer tick;
	enum err e = http_site_init(&c.site, plan->url, text);

	*out = (struct http_users_report){.refusals = json_object()};
	c.people = mem_alloc(c.count * sizeof(*c.people));
	arena_init(&c.arena, 2 * RECEIPT_BYTES_MAX);
	ev_timer_init(&tick, on_tick, TICK_S, TICK_S);
	if (!e) {
		ev_timer_start(c.site.loop, &tick);
		e = gather(&c, text);
	}
	if (!e)
		pass_hour(&c);
	disperse(&c);
	return e;
}
