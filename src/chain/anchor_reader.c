#include "chain/anchor_reader.h"

#include "base/arena.h"
#include "base/assert.h"
#include "chain/abi.h"
#include "chain/rpc.h"
#include "chain/values.h"

#include <inttypes.h>
#include <stdlib.h>

#define ANCHORED "Anchored(uint64,bytes32,bytes32,bytes32)"
#define DROPPED	 "AnchorDropped(uint64)"
#define BOUND	 "Bound(bytes32,bool)"

/* For an endpoint without the tag "finalized", if no depth is configured. */
#define ASSUMED_DEPTH 256U

/* The order of the first requests. lastAnchor() precedes the head, so the logs
 * up to the head must contain that anchor. */
enum { AT_LAST_ANCHOR, AT_BINDING, AT_HEAD, AT_FINAL };

void anchor_reader_init(struct anchor_reader *r, struct anchor_log *log)
{
	*r = (struct anchor_reader){.log = log};
	log_scan_init(&r->scan, &(struct log_query){.count = 0}, 0);
}

void anchor_reader_restart(struct anchor_reader *r)
{
	const struct log_pager pager = r->scan.pager;
	/* Failures shrink the ranges, whatever their cause was. */
	const bool is_reliable = !r->error && r->scan.outages == 0;

	anchor_reader_init(r, r->log);
	if (is_reliable)
		r->scan.pager = pager;
}

bool anchor_reader_is_over(const struct anchor_reader *r)
{
	return r->state == ANCHOR_READ_ALL || r->state == ANCHOR_READ_FAILED;
}

bool anchor_reader_waits(const struct anchor_reader *r)
{
	return r->state == ANCHOR_READS_PAGES &&
	       r->scan.state == LOG_SCAN_WAITING;
}

uint64_t anchor_reader_new_left(const struct anchor_reader *r)
{
	if (r->has_extended)
		return block_set_size(&r->log->unread, r->new_blocks.from);
	return r->new_blocks.to + 1 - r->new_blocks.from;
}

static void fail(struct anchor_reader *r, enum err e, const char *reason)
{
	r->state = ANCHOR_READ_FAILED;
	r->error = err_set(&r->text, e, "%s", reason);
	if (r->has_extended)
		r->log->incomplete = r->text;
}

void anchor_reader_stop(struct anchor_reader *r, const char *reason)
{
	assert(!anchor_reader_is_over(r));
	fail(r, ERR_CHAIN_ANSWER, reason);
}

/* ---- The position ---- */

static void begin_scan(struct anchor_reader *r, struct block_range blocks)
{
	const struct log_pager pager = r->scan.pager;
	const struct log_query query = {
		.contract = r->log->gateway,
		.event = {ANCHORED, DROPPED, BOUND},
		.blocks = blocks.from > 0 ? blocks.to + 1 - blocks.from : 0,
	};

	r->state = ANCHOR_READS_PAGES;
	log_scan_init(&r->scan, &query, blocks.to);
	r->scan.pager = pager;
}

/* This waits for the first page, so that an endpoint which returns no logs
 * cannot erase the anchors that are not finalised. */
static void extend_log(struct anchor_reader *r)
{
	if (r->has_extended)
		return;
	r->has_extended = true;
	anchor_log_extend(r->log, r->new_blocks.to, r->final);
	r->log->last_height = r->last_height;
	r->log->is_foreign = r->is_foreign;
}

/* dropAnchor can set lastAnchor() to any value. */
static bool lacks_last_anchor(const struct anchor_log *log)
{
	for (size_t i = 0; i < log->count; i++)
		if (log->anchor[i].height >= log->last_height ||
		    log->anchor[i].dropped_block > 0)
			return false;
	return log->last_height > 0 && !log->is_foreign && log->drop_count == 0;
}

/* Fail, and keep the blocks unread whose logs the endpoint has withheld. */
static void fail_omitted(struct anchor_reader *r, struct block_range blocks,
			 const char *reason)
{
	block_set_add(&r->log->unread, blocks);
	fail(r, ERR_CHAIN_ANSWER, reason);
}

static void choose_next_blocks(struct anchor_reader *r)
{
	struct anchor_log *log = r->log;
	const struct block_range latest = {
		log->count > 0 ? log->anchor[log->count - 1].block : 0,
		r->new_blocks.to};
	struct err_text reason;

	if (!block_set_overlaps(&log->unread, latest) &&
	    lacks_last_anchor(log)) {
		err_set(&reason, ERR_CHAIN_ANSWER,
			"the RPC endpoint omits the event of anchor %" PRIu64,
			log->last_height);
		fail_omitted(r, latest, reason.text);
	} else if (log->unread.count == 0) {
		r->state = ANCHOR_READ_ALL;
		log->incomplete.text[0] = '\0';
	} else {
		begin_scan(r, log->unread.range[log->unread.count - 1]);
		if (!log->incomplete.text[0])
			err_set(&log->incomplete, ERR_NOT_PROVEN,
				"older blocks are unread");
	}
}

/* ---- The head ---- */

static json_t *head_requests(const struct anchor_log *log)
{
	json_t *requests = json_pack(
		"[oo[s[]]]", view_request(&log->gateway, "lastAnchor()", NULL),
		view_request(&log->gateway, "binding()", NULL),
		"eth_blockNumber");

	if (log->finality_depth == 0)
		json_array_append_new(
			requests, json_pack("[s[sb]]", "eth_getBlockByNumber",
					    "finalized", 0));
	return requests;
}

static uint64_t final_block(const struct anchor_reader *r, const json_t *block)
{
	const uint64_t head = r->new_blocks.to;
	uint64_t depth = r->log->finality_depth;
	uint64_t number;

	if (json_read_quantity(&number, json_object_get(block, "number")))
		return number < head ? number : head;
	if (depth == 0)
		depth = ASSUMED_DEPTH;
	return head > depth ? head - depth : 0;
}

static void take_head(struct anchor_reader *r, const json_t *results)
{
	const json_t *last = json_array_get(results, AT_LAST_ANCHOR);
	struct chain_binding binding;
	struct err_text why = {""};
	uint64_t head;

	if (chain_result_error(last, &why) == ERR_CHAIN_REFUSED) {
		fail(r, ERR_CHAIN_REFUSED, why.text);
		return;
	}
	if (!view_number(&r->last_height, last)) {
		fail(r, ERR_CHAIN_CONTRACTS,
		     "no gateway contract was found at that address");
		return;
	}
	if (!view_binding(&binding, json_array_get(results, AT_BINDING)) ||
	    !json_read_quantity(&head, json_array_get(results, AT_HEAD))) {
		fail(r, ERR_CHAIN_ANSWER,
		     "the RPC endpoint did not return the gateway's state");
		return;
	}
	/* A finalised block is never reverted, so its anchors must be kept. */
	if (head < r->log->final) {
		fail(r, ERR_CHAIN_ANSWER,
		     "the RPC endpoint lacks blocks that were finalised");
		return;
	}
	r->is_foreign = !hash_is_zero(&binding.network) &&
			!hash_equal(&binding.network, &r->log->genesis);
	r->new_blocks = anchor_log_new_blocks(r->log, head);
	r->final = final_block(r, json_array_get(results, AT_FINAL));
	if (anchor_reader_new_left(r) > 0) {
		begin_scan(r, r->new_blocks);
		return;
	}
	extend_log(r);
	choose_next_blocks(r);
}

/* ---- Pages ---- */

static bool decode_event(struct anchor_event *out, const struct chain_log *log,
			 const struct hash *genesis)
{
	struct gateway_anchor *roots = &out->anchor.roots;
	struct hash salted = {{0}};

	*out = (struct anchor_event){.anchor.block = log->block};
	if (log->topic_count != 2)
		return false;
	if (chain_log_is(log, BOUND)) {
		const bool is_valid = chain_log_word(&salted, log, 0);

		out->kind = ANCHOR_BOUND;
		out->is_ours = hash_equal(&log->topic[1], genesis);
		out->is_handover = !hash_is_zero(&salted);
		return is_valid;
	}
	out->anchor.height = abi_word_number(&log->topic[1]);
	out->kind = chain_log_is(log, DROPPED) ? ANCHOR_DROPPED : ANCHOR_STORED;
	return out->kind == ANCHOR_DROPPED ||
	       (chain_log_word(&roots->checkpoint, log, 0) &&
		chain_log_word(&roots->state_root, log, 1) &&
		chain_log_word(&roots->outcome_root, log, 2));
}

/* Add the page that the scan has read. Returns a problem, or NULL. */
static const char *add_page(struct anchor_reader *r)
{
	const struct log_scan *s = &r->scan;
	const struct anchor_log *log = r->log;
	const size_t count = s->found.count;
	struct block_range blocks = {s->page.from, s->page.to};
	struct anchor_event *event;
	bool is_valid = true;

	if (count == LOG_SCAN_LOGS_MAX ||
	    log->count + log->drop_count + log->binding_count + count >
		    ANCHOR_LOG_MAX)
		return "the gateway has too many anchors";
	event = mem_take(count * sizeof(*event));
	for (size_t i = 0; i < count && is_valid; i++)
		is_valid = decode_event(&event[count - 1 - i], &s->found.log[i],
					&log->genesis);
	if (is_valid) {
		extend_log(r);
		/* Only the oldest range ends at the deployment, because an
		 * upgrade of the gateway could emit that event again. */
		if (s->deployment_block > 0 && log->unread.count > 0 &&
		    log->unread.range[0].from == 0 &&
		    log->unread.range[0].to >= s->deployment_block)
			blocks.from = 0;
		anchor_log_add_page(r->log, blocks, event, count);
		r->blocks_read += s->blocks_read;
	}
	free(event);
	return is_valid ? NULL : "the RPC endpoint returned invalid logs";
}

/* Every page has a scan of its own, which ends with the page. */
static void take_page(struct anchor_reader *r, enum err e,
		      const json_t *results, const struct err_text *text)
{
	struct log_scan *s = &r->scan;
	const char *problem;

	log_scan_take(s, e, results, text);
	if (s->blocks_read == 0) {
		if (s->state == LOG_SCAN_FAILED)
			fail(r, ERR_CHAIN_ANSWER, s->problem.text);
		return;
	}
	problem = add_page(r);
	log_list_fini(&s->found);
	if (problem)
		fail(r, ERR_CHAIN_ANSWER, problem);
	else if (s->state == LOG_SCAN_FAILED) /* It found no deployment. */
		fail_omitted(r, (struct block_range){0, r->new_blocks.to},
			     s->problem.text);
	else
		choose_next_blocks(r);
}

bool anchor_reader_accepts(struct anchor_reader *r, const char *url)
{
	if (!anchor_log_set_source(r->log, url) ||
	    r->state != ANCHOR_READS_PAGES || !r->has_extended)
		return true;
	choose_next_blocks(r);
	return false;
}

json_t *anchor_reader_requests(struct anchor_reader *r, uint64_t calls_max)
{
	struct log_pager *pager = &r->scan.pager;

	assert(!anchor_reader_is_over(r) && calls_max >= ANCHOR_PAGE_CALLS);
	if (r->state == ANCHOR_READS_HEAD)
		return head_requests(r->log);
	if (pager->ranges_max >= calls_max)
		pager->ranges_max = (unsigned)calls_max - 1;
	return log_scan_requests(&r->scan);
}

void anchor_reader_take(struct anchor_reader *r, enum err e,
			const json_t *results, const struct err_text *text)
{
	if (r->state == ANCHOR_READS_PAGES)
		take_page(r, e, results, text);
	else if (e)
		fail(r, e, text->text);
	else
		take_head(r, results);
}
