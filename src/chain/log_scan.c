#include "chain/log_scan.h"

#include "base/assert.h"
#include "chain/abi.h"
#include "chain/rpc.h"
#include "chain/values.h"

#define INITIALIZED "Initialized(uint64)"

/* The first request covers the entire chain. If it fails, the search continues
 * with a common limit, because each further failure can cost a timeout. */
#define ENTIRE_BLOCKS (1u << 30)
#define COMMON_BLOCKS 10000u
#define PAGE_BLOCKS   (LOG_RANGES_MAX * COMMON_BLOCKS)

/* A result of this size may have been truncated without an error. */
#define SUSPECT_LOGS 1000u
#define OUTAGES_MAX  5u

/* The order of the requests. */
enum { AT_HEAD, AT_LOGS };

void log_scan_init(struct log_scan *s, const struct log_query *query,
		   uint64_t head)
{
	*s = (struct log_scan){
		.query = *query,
		.event = {INITIALIZED, query->event[0], query->event[1],
			  query->event[2]},
		.head = head,
	};
	if (query->blocks > 0 && query->blocks <= head)
		s->first = head - query->blocks + 1;
	log_pager_init(&s->pager, ENTIRE_BLOCKS);
}

bool log_scan_is_over(const struct log_scan *s)
{
	return s->state == LOG_SCAN_COMPLETE || s->state == LOG_SCAN_FAILED;
}

static struct log_filter filter_of(const struct log_scan *s)
{
	struct log_filter filter = {&s->query.contract, 1, s->event, 1};

	while (filter.event_count <= LOG_SCAN_EVENTS &&
	       s->event[filter.event_count])
		filter.event_count++;
	return filter;
}

json_t *log_scan_requests(struct log_scan *s)
{
	const struct log_filter filter = filter_of(s);
	/* A server that lags silently omits the logs above its head. */
	json_t *requests = json_pack("[[s[]]]", "eth_blockNumber");

	assert(!log_scan_is_over(s));
	s->page = log_pager_last(&s->pager, s->first, s->head - s->blocks_read);
	log_page_request(requests, &s->page, &filter);
	return requests;
}

/* ---- Failures ---- */

static void fail(struct log_scan *s, const char *reason)
{
	s->state = LOG_SCAN_FAILED;
	err_set(&s->problem, ERR_CHAIN_ANSWER, "%s", reason);
}

static void take_outage(struct log_scan *s, const char *reason)
{
	s->state = LOG_SCAN_WAITING;
	if (++s->outages == OUTAGES_MAX)
		fail(s, reason);
}

static bool shrink(struct log_scan *s)
{
	if (s->page.span <= PAGE_BLOCKS)
		return log_pager_shrink(&s->pager, &s->page);
	log_pager_init(&s->pager, PAGE_BLOCKS);
	s->pager.span.size = COMMON_BLOCKS;
	return true;
}

static bool is_refused(const struct log_scan *s, const json_t *results,
		       struct err_text *reason)
{
	for (unsigned i = 0; i < s->page.ranges; i++) {
		const json_t *result = json_array_get(results, AT_LOGS + i);

		if (chain_result_error(result, reason) ||
		    (s->page.span > 1 &&
		     json_array_size(result) >= SUSPECT_LOGS))
			return true;
	}
	return false;
}

/* ---- Logs ---- */

static void take_log(struct log_scan *s, struct chain_log *log)
{
	const struct log_query *q = &s->query;
	struct hash version;

	if (chain_log_is(log, INITIALIZED)) {
		if (chain_log_word(&version, log, 0) &&
		    abi_word_number(&version) == 1) {
			s->deployment_block = log->block;
			s->deployment_tx = log->tx;
		}
		return;
	}
	if (s->found.count == LOG_SCAN_LOGS_MAX) {
		fail(s, "the contract has too many logs");
		return;
	}
	if (s->found.count + 1 == q->count ||
	    (q->is_last && q->is_last(log, q->context)))
		s->state = LOG_SCAN_COMPLETE;
	log_list_add(&s->found, log);
}

static void take_page(struct log_scan *s, const json_t *results)
{
	const struct log_filter filter = filter_of(s);
	const bool is_final_page = s->page.from == s->first;
	struct log_list list;

	if (!log_page_read(&list, &s->page, &filter, results, AT_LOGS)) {
		fail(s, "the RPC endpoint returned invalid logs");
		return;
	}
	for (size_t i = list.count; i-- > 0 && !log_scan_is_over(s);)
		take_log(s, &list.log[i]);
	log_list_fini(&list);
	log_pager_passed(&s->pager, &s->page);
	s->blocks_read = s->head - s->page.from + 1;
	s->outages = 0;
	if (log_scan_is_over(s))
		return;
	if (s->deployment_block > 0 || (is_final_page && s->query.blocks > 0))
		s->state = LOG_SCAN_COMPLETE;
	else if (is_final_page)
		fail(s, "the RPC endpoint omits old logs");
}

void log_scan_take(struct log_scan *s, enum err e, const json_t *results,
		   const struct err_text *text)
{
	struct err_text reason = {""};
	uint64_t head;
	const bool lags =
		!json_read_quantity(&head, json_array_get(results, AT_HEAD)) ||
		head < s->page.to;

	s->state = LOG_SCAN_READING;
	if (e) {
		(void)shrink(s);
		take_outage(s, text->text);
	} else if ((!lags || s->page.span > s->pager.span.good) &&
		   is_refused(s, results, &reason)) {
		if (!shrink(s))
			fail(s, reason.text);
	} else if (lags) {
		/* It may have refused a size that it otherwise accepts. */
		take_outage(s, "the RPC endpoint lacks the latest blocks");
	} else {
		take_page(s, results);
	}
}
