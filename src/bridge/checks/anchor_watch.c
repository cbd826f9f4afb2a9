#include "bridge/checks/anchor_watch.h"

#include "admin/admin.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/span.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"
#include "chain/anchor_check.h"
#include "chain/anchor_file.h"
#include "chain/anchor_reader.h"
#include "governance/records/retired.h"
#include "monitor/readings.h"

#include <inttypes.h>
#include <stdlib.h>

/* Half a minute and eight minutes with the default stagger_ms. */
#define SOON_POLLS    16U
#define ROUTINE_POLLS 256U
/* chain/rpc.h does not use a failed endpoint for one second. */
#define PAUSE_MS 1100U
/* Two pages of retired anchors in one iteration of the event loop. */
#define SLICE_ANCHORS ((size_t)2 * ANCHOR_PAGE_ANCHORS)
#define SLICE_REST_MS 5U
/* The time within which a new anchor must reach the gateway. */
#define OVERDUE_MS     UINT64_C(3600000)
#define BACKOFF_MAX_MS UINT64_C(86400000)

#define SPENT "the daily allowance of calls for anchors is spent"

struct anchor_watch {
	struct bridge_chain *chain;
	struct anchor_log log;
	struct anchor_reader reader;
	struct anchor_check check;
	struct anchor_horizon horizon;
	enum { WATCH_IDLE, WATCH_WAIT, WATCH_COMPARE } step;
	/* A pass reads the head and the new blocks. Old blocks are read between
	 * passes. */
	bool is_in_pass;

	struct scan_allowance allowance;
	enum scan_share share; /* that pays for the pass or the request */
	uint64_t prepaid;      /* calls of the request in progress */
	bool is_unsaved;
	struct lasting save_failure;

	/* Monotonic times. */
	uint64_t resume_ms; /* of the next request */
	uint64_t ended_ms;  /* of the last pass; 0: none */
	uint64_t retry_ms;  /* of old blocks after a failure; 0: no failure */
	uint64_t backoff_ms;
	uint64_t unread_at_failure;

	uint64_t began_wall_ms;
	uint64_t confirmed; /* the ledger's newest anchor when the pass began */
	uint32_t page_number; /* of `page`; 0: none */
	struct anchor_page page;

	struct err_text unreadable; /* why the last pass read nothing */
	/* The result of the last comparison. */
	bool has_verdict;
	bool is_progress; /* the verdict only waits for unread blocks */
	enum anchor_verdict verdict;
	struct err_text text;
	uint64_t newest_made_ms;	   /* 0: no anchor matches */
	uint64_t overdue, overdue_made_ms; /* a height, or 0 */
};

static bool is_watched(const struct bridge_chain *c)
{
	return client_is_open(c) && client_is_main(c);
}

bool anchor_watch_is_only_use(const struct bridge_chain *c)
{
	const struct bridge_host *host = &c->main->host;

	return is_watched(c) && !config_chain_has_contracts(c->config) &&
	       !host->is_validator(host->context);
}

/* The operator's configuration takes precedence over the checked ledger. */
static const struct evm_address *gateway_of(const struct bridge_chain *c)
{
	return config_chain_has_contracts(c->config)
		       ? &c->config->contracts.gateway
		       : &client_state(c)->contracts.gateway;
}

/* ---- The file ---- */

static enum err find_file(char path[FILE_PATH_BYTES],
			  const struct anchor_watch *w)
{
	return file_path(path, w->chain->main->host.config->data_dir,
			 "anchors.checked");
}

static void load(struct anchor_watch *w)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data;
	size_t size;

	if (find_file(path, w) != ERR_OK ||
	    file_read(&data, &size, path, ANCHOR_FILE_BYTES_MAX, NULL) !=
		    ERR_OK)
		return;
	(void)anchor_file_decode(&w->log, &w->allowance,
				 (struct bytes){data, size});
	free(data);
}

static void save(struct anchor_watch *w)
{
	char path[FILE_PATH_BYTES];
	struct err_text problem = {""};
	struct bytes data;

	w->is_unsaved = false;
	if (find_file(path, w) != ERR_OK)
		return;
	data = anchor_file_encode(&w->log, &w->allowance);
	if (file_replace(path, data.data, data.size, 0600, &problem) == ERR_OK)
		(void)lasting_is_over(&w->save_failure);
	else if (lasting_is_due(&w->save_failure, clock_mono_ms()))
		log_warn(CHAIN, "%s", problem.text);
	free((void *)data.data);
}

/* ---- The allowance ---- */

static uint64_t calls_left(const struct anchor_watch *w, enum scan_share share)
{
	return scan_allowance_left(&w->allowance, share, network_time_ms());
}

static void spend(struct anchor_watch *w, uint64_t calls)
{
	scan_allowance_spend(&w->allowance, w->share, calls, network_time_ms());
	w->is_unsaved = true;
}

/* These calls also count against calls_per_day. Once that budget slows the
 * polling for new work, they continue only at an even pace. */
static bool may_spend(const struct anchor_watch *w, enum scan_share share,
		      uint64_t calls)
{
	const uint64_t poll_ms = client_poll_ms(w->chain);

	return calls_left(w, share) >= calls &&
	       (scan_allowance_is_on_pace(&w->allowance, share,
					  network_time_ms()) ||
		(share == SCAN_OLD &&
		 chain_rpc_pace(w->chain->rpc, poll_ms) == poll_ms));
}

/* A pass uses the share of old blocks only if no old block waits for it. */
static bool choose_share_of_pass(struct anchor_watch *w)
{
	const uint64_t calls = ANCHOR_HEAD_CALLS + ANCHOR_PAGE_CALLS;

	w->share = may_spend(w, SCAN_NEW, calls) ? SCAN_NEW : SCAN_OLD;
	return w->share == SCAN_NEW || (w->reader.state != ANCHOR_READS_PAGES &&
					may_spend(w, SCAN_OLD, calls));
}

/* ---- The ledger ---- */

static bool load_page(struct anchor_watch *w, uint32_t number)
{
	const struct bridge_host *host = &w->chain->main->host;
	const struct retired_id id = {RECORD_ANCHOR_PAGE, number, 0};
	struct governance_key key;
	uint8_t *data;
	size_t size;
	enum err e;

	if (w->page_number == number)
		return true;
	if (host->read_retired(host->context, &data, &size,
			       retired_key(&key, id)) != ERR_OK)
		return false;
	e = anchor_page_read(
		&w->page,
		governance_anchors_summary(client_governance(w->chain), number),
		(struct bytes){data, size});
	free(data);
	w->page_number = e == ERR_OK ? number : 0;
	return e == ERR_OK;
}

static enum anchor_presence find(void *context, const struct logged_anchor *a,
				 uint64_t *made_ms)
{
	struct anchor_watch *w = context;
	const struct governance *g = client_governance(w->chain);
	const struct chain_anchor *record = governance_anchor(g, a->height);
	const uint32_t page = governance_anchor_page_of(g, a->height);

	if (page > 0) {
		uint32_t at;

		if (!load_page(w, page))
			return ANCHOR_UNAVAILABLE;
		at = anchor_page_find(&w->page, a->height);
		record = at < ANCHOR_PAGE_ANCHORS ? &w->page.anchors[at] : NULL;
	}
	return anchor_presence_of(
		a, record,
		ledger_checkpoint_height(w->chain->main->host.ledger), made_ms);
}

static uint64_t newest_confirmed(const struct governance *g)
{
	for (uint32_t i = governance_anchor_count(g); i-- > 0;) {
		const struct chain_anchor *a = governance_anchor_at(g, i);

		if (a->settled.outcome == CHAIN_EXECUTED)
			return a->data.height;
	}
	return 0;
}

/* The oldest anchor that the ledger has made for this gateway, and that the
 * gateway has neither stored nor superseded. Returns NULL if there is none. */
static const struct chain_anchor *oldest_unsent(const struct anchor_watch *w)
{
	const struct governance *g = client_governance(w->chain);
	const struct chain_state *state = client_state(w->chain);
	const struct chain_anchor *oldest = NULL;

	if (state->closing ||
	    !evm_address_equal(&state->contracts.gateway, &w->log.gateway))
		return NULL;
	for (uint32_t i = governance_anchor_count(g); i-- > 0;) {
		const struct chain_anchor *a = governance_anchor_at(g, i);

		if (a->data.height <= w->log.last_height ||
		    a->data.epoch < state->first_epoch)
			break;
		oldest = a;
	}
	return oldest;
}

static const struct chain_anchor *overdue_at(const struct anchor_watch *w,
					     uint64_t time_ms)
{
	const struct chain_anchor *a = oldest_unsent(w);

	return a && time_ms > a->made_ms + OVERDUE_MS ? a : NULL;
}

/* ---- The comparison ---- */

static void begin_comparison(struct anchor_watch *w)
{
	w->check = (struct anchor_check){.next = 0};
	w->step = WATCH_COMPARE;
}

/* start_block only estimates the end, which is the deployment's event. */
static void describe_progress(struct err_text *out,
			      const struct anchor_watch *w)
{
	const struct block_set *unread = &w->log.unread;
	const uint64_t start = w->chain->config->start_block;
	const bool knows_end = start > 0 && unread->range[0].to >= start;

	err_set(out, ERR_NOT_PROVEN,
		"the scan of old anchors is at block %" PRIu64
		", with %s%" PRIu64 " blocks left and up to %" PRIu64
		" calls a day; wider log ranges or a higher calls_per_day "
		"speed it up",
		unread->range[unread->count - 1].to,
		knows_end ? "" : "at most ",
		block_set_size(unread, knows_end ? start : 0),
		scan_allowance_per_day(&w->allowance, SCAN_OLD));
}

static void conclude(struct anchor_watch *w)
{
	const enum anchor_verdict before = w->verdict;
	const bool was_progress = w->is_progress;

	w->verdict = anchor_check_verdict(&w->check, &w->log, &w->text);
	w->is_progress = w->verdict == ANCHORS_NOT_PROVEN &&
			 w->log.unread.count > 0 && w->retry_ms == 0;
	if (w->is_progress)
		describe_progress(&w->text, w);
	if (w->verdict >= ANCHORS_NOT_PROVEN && !w->is_progress &&
	    (w->verdict != before || was_progress))
		log_warn(CHAIN, "%s: %s", w->chain->name, w->text.text);
	else if (w->is_progress != was_progress)
		log_info(CHAIN, "%s: %s", w->chain->name, w->text.text);
	w->has_verdict = true;
	w->newest_made_ms = w->check.newest_made_ms;
	anchor_log_compact(&w->log);
	w->step = WATCH_IDLE;
}

static void compare_slice(struct anchor_watch *w)
{
	const struct anchor_history history = {
		.find = find,
		.context = w,
		.gap = gap_last(client_governance(w->chain)),
		.current_to = w->horizon.current_to,
	};

	if (anchor_check_step(&w->check, &w->log, &history, SLICE_ANCHORS))
		conclude(w);
	else
		mainchain_look_at(w->chain->main,
				  clock_mono_ms() + SLICE_REST_MS);
}

/* ---- Reading ---- */

static void end_pass(struct anchor_watch *w)
{
	const struct chain_anchor *unsent = overdue_at(w, w->began_wall_ms);

	w->is_in_pass = false;
	w->ended_ms = clock_mono_ms();
	if (!w->reader.has_extended) {
		if (!w->reader.error)
			anchor_reader_stop(&w->reader, SPENT);
		w->unreadable = w->reader.text;
		/* The saved anchors can already contradict the ledger. */
		if (!w->has_verdict) {
			w->log.incomplete = w->unreadable;
			begin_comparison(w);
		}
		return;
	}
	w->unreadable.text[0] = '\0';
	w->overdue = unsent ? unsent->data.height : 0;
	w->overdue_made_ms = unsent ? unsent->made_ms : 0;
	anchor_horizon_advance(
		&w->horizon, w->log.final,
		ledger_last_block(w->chain->main->host.ledger)->time_ms,
		w->began_wall_ms);
	begin_comparison(w);
}

/* After a long outage, most of the new blocks are left to be read as old
 * blocks, so that they do not use the calls for the next anchors. */
static bool is_pass_over(const struct anchor_watch *w)
{
	const struct anchor_reader *r = &w->reader;
	const uint64_t calls =
		log_pager_calls(&r->scan.pager, anchor_reader_new_left(r));

	return anchor_reader_is_over(r) ||
	       (r->has_extended &&
		(calls == 0 || calls > scan_allowance_burst(&w->allowance)));
}

/* An endpoint may never return some logs, so the pause grows until the scan
 * gets further than before. */
static void back_off(struct anchor_watch *w)
{
	const uint64_t unread = block_set_size(&w->log.unread, 0);

	if (unread < w->unread_at_failure)
		w->backoff_ms = 0;
	w->unread_at_failure = unread;
	w->backoff_ms =
		(2 * w->backoff_ms) + (SOON_POLLS * client_poll_ms(w->chain));
	if (w->backoff_ms > BACKOFF_MAX_MS)
		w->backoff_ms = BACKOFF_MAX_MS;
	w->retry_ms = clock_mono_ms() + w->backoff_ms;
}

static void on_response(void *context, enum err e, const json_t *results,
			const char *data, const struct err_text *text)
{
	struct anchor_watch *w = context;
	const struct anchor_reader *r = &w->reader;
	const uint64_t read_before = r->blocks_read;
	struct chain_rpc_status rpc;

	(void)data;
	chain_rpc_status(w->chain->rpc, &rpc);
	if (!e)
		spend(w, rpc.request_calls > w->prepaid
				 ? rpc.request_calls - w->prepaid
				 : 0);
	if (e || anchor_reader_accepts(&w->reader,
				       w->chain->config->endpoints[rpc.in_use]))
		anchor_reader_take(&w->reader, e, results, text);
	w->step = WATCH_IDLE;
	w->resume_ms =
		clock_mono_ms() + (anchor_reader_waits(r) ? PAUSE_MS : 0);
	mainchain_look_at(w->chain->main, w->resume_ms);
	if (r->state == ANCHOR_READ_ALL)
		w->retry_ms = w->backoff_ms = 0;
	else if (r->error && r->has_extended)
		back_off(w);
	else if (!w->is_in_pass && r->blocks_read > read_before)
		w->retry_ms = 0;
	if (w->is_in_pass) {
		if (is_pass_over(w))
			end_pass(w);
	} else if (r->error || r->blocks_read > read_before) {
		begin_comparison(w);
	}
}

/* A page is paid and saved before it is requested, so that a crash does not
 * return its calls. The head is paid only if the endpoint responds, so that an
 * outage costs nothing. */
static void send_requests(struct anchor_watch *w)
{
	const bool is_page = w->reader.state == ANCHOR_READS_PAGES;
	json_t *requests =
		anchor_reader_requests(&w->reader, calls_left(w, w->share));

	w->prepaid = is_page ? json_array_size(requests) : 0;
	if (is_page) {
		spend(w, w->prepaid);
		save(w);
	}
	w->step = WATCH_WAIT;
	chain_rpc_each(w->chain->rpc, requests, on_response, w);
}

static bool is_due(const struct anchor_watch *w, uint64_t now)
{
	const struct bridge_chain *c = w->chain;
	const bool is_urgent =
		w->unreadable.text[0] || w->check.awaited.count > 0 ||
		w->check.unavailable.count > 0 ||
		(w->overdue == 0 && overdue_at(w, network_time_ms())) ||
		w->confirmed != newest_confirmed(client_governance(c)) ||
		(w->reader.error && now >= w->retry_ms);
	const uint64_t polls = is_urgent ? SOON_POLLS : ROUTINE_POLLS;

	return w->ended_ms == 0 ||
	       now >= w->ended_ms + chain_rpc_pace(c->rpc,
						   polls * client_poll_ms(c));
}

/* An endpoint with a rate limit serves the events of payments first. The wait
 * is bounded, so that a stalled follower does not disable the comparison. */
static bool may_read(const struct anchor_watch *w, uint64_t now)
{
	const struct bridge_chain *c = w->chain;
	const bool yields = c->follower && chain_follower_lag(c->follower) > 0;

	return now >=
	       w->resume_ms + (yields ? SOON_POLLS * client_poll_ms(c) : 0);
}

static void begin_pass(struct anchor_watch *w, uint64_t now)
{
	anchor_reader_restart(&w->reader);
	w->began_wall_ms = network_time_ms();
	w->confirmed = newest_confirmed(client_governance(w->chain));
	w->resume_ms = now;
	w->is_in_pass = true;
}

static void continue_pass(struct anchor_watch *w)
{
	if (calls_left(w, w->share) < ANCHOR_PAGE_CALLS)
		w->share = SCAN_NEW;
	if (calls_left(w, w->share) < ANCHOR_PAGE_CALLS)
		end_pass(w);
	else
		send_requests(w);
}

static void read_next(struct anchor_watch *w, uint64_t now)
{
	scan_allowance_follow_clock(&w->allowance, network_time_ms());
	if (!w->is_in_pass && is_due(w, now)) {
		if (choose_share_of_pass(w))
			begin_pass(w, now);
		else if (w->ended_ms == 0)
			end_pass(w);
	}
	if (!may_read(w, now))
		return;
	if (w->is_in_pass) {
		continue_pass(w);
	} else if (w->reader.state == ANCHOR_READS_PAGES &&
		   now >= w->retry_ms &&
		   may_spend(w, SCAN_OLD, ANCHOR_PAGE_CALLS)) {
		w->share = SCAN_OLD;
		send_requests(w);
	}
}

static struct anchor_watch *watch_new(struct bridge_chain *c)
{
	struct anchor_watch *w = mem_alloc(sizeof(*w));

	w->chain = c;
	w->log.gateway = *gateway_of(c);
	w->log.genesis = c->main->host.genesis_hash;
	w->log.finality_depth = c->config->finality_depth;
	w->allowance.budget = c->config->calls_per_day;
	load(w);
	anchor_reader_init(&w->reader, &w->log);
	return w;
}

void anchor_watch_free(struct anchor_watch **watch)
{
	struct anchor_watch *w = *watch;

	if (!w)
		return;
	chain_rpc_forget(w->chain->rpc, w);
	anchor_log_fini(&w->log);
	free(w);
	*watch = NULL;
}

void anchor_watch_poll(struct bridge_chain *c)
{
	const uint64_t now = clock_mono_ms();
	struct anchor_watch *w = c->anchors;

	if (w && (!is_watched(c) ||
		  !evm_address_equal(&w->log.gateway, gateway_of(c))))
		anchor_watch_free(&c->anchors);
	if (!is_watched(c))
		return;
	if (!c->anchors)
		c->anchors = watch_new(c);
	w = c->anchors;
	/* Anchors arrive again, and the next pass checks that. */
	if (w->overdue > 0 &&
	    w->confirmed != newest_confirmed(client_governance(c)))
		w->overdue = 0;
	if (w->step == WATCH_COMPARE)
		compare_slice(w);
	if (w->step == WATCH_IDLE)
		read_next(w, now);
	if (w->step == WATCH_IDLE && w->is_unsaved)
		save(w);
}

/* ---- Reports ---- */

static uint64_t age_ms(uint64_t made_ms)
{
	return clock_span_ms(made_ms, network_time_ms());
}

/* Returns true if the description is a warning. */
static bool describe(struct err_text *out, const struct anchor_watch *w)
{
	char age[SPAN_BYTES];

	if (w->has_verdict && w->verdict >= ANCHORS_ACKNOWLEDGED) {
		*out = w->text;
		return true;
	}
	if (w->unreadable.text[0]) {
		err_set(out, ERR_NOT_PROVEN,
			"not proven: cannot read the gateway's anchors: %.150s",
			w->unreadable.text);
		return true;
	}
	if (!w->has_verdict)
		err_set(out, ERR_OK, "reading the gateway's anchors");
	else if (w->verdict == ANCHORS_MATCH)
		err_set(out, ERR_OK, "%.150s; the newest is %s old",
			w->text.text,
			span_text(age, age_ms(w->newest_made_ms)));
	else
		err_set(out, ERR_OK, "%s%.220s",
			w->verdict == ANCHORS_NOT_PROVEN ? "not proven: " : "",
			w->text.text);
	return w->verdict == ANCHORS_NOT_PROVEN;
}

bool anchor_watch_health(struct admin_check *out, const struct bridge_chain *c)
{
	const struct anchor_watch *w = c->anchors;
	struct err_text text;
	char age[SPAN_BYTES];
	bool is_warning;

	if (!w)
		return false;
	*out = (struct admin_check){
		.name = "anchors",
		.ok = w->verdict != ANCHORS_CONTRADICTED && w->overdue == 0,
	};
	is_warning = describe(&text, w);
	out->is_warning = out->ok && is_warning;
	if (w->overdue > 0 && w->verdict != ANCHORS_CONTRADICTED)
		err_set(&text, ERR_TIMEOUT,
			"anchor %" PRIu64
			" is overdue: the ledger made it %s ago, but the "
			"gateway lacks it; run \"bcai-gov chain doctor\" on "
			"the validators",
			w->overdue, span_text(age, age_ms(w->overdue_made_ms)));
	(void)snprintf(out->text, sizeof(out->text), "%s", text.text);
	return true;
}

void anchor_watch_measure(struct readings *out, const struct bridge_chain *c)
{
	const struct anchor_watch *w = c->anchors;

	if (!w || !w->has_verdict)
		return;
	if (w->verdict != ANCHORS_NOT_PROVEN)
		readings_set(out, METRIC_ANCHOR_CONTRADICTED,
			     w->verdict == ANCHORS_CONTRADICTED);
	readings_set(out, METRIC_ANCHOR_OVERDUE, w->overdue > 0);
	if (w->newest_made_ms > 0)
		readings_set(out, METRIC_ANCHOR_AGE,
			     (double)age_ms(w->newest_made_ms) / 1000.);
}
