#include "chain/anchor_log.h"

#include "base/arena.h"
#include "base/assert.h"
#include "chain/abi.h"
#include "chain/rpc.h"
#include "chain/values.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define ANCHORED "Anchored(uint64,bytes32,bytes32,bytes32)"
#define DROPPED	 "AnchorDropped(uint64)"
#define BOUND	 "Bound(bytes32,bool)"

/* For an endpoint without the tag "finalized", if no depth is configured. */
#define ASSUMED_DEPTH 256U

#define ENCODED_HEAD_BYTES   (EVM_ADDRESS_BYTES + HASH_BYTES + sizeof(uint64_t))
#define ENCODED_ANCHOR_BYTES (3 * (HASH_BYTES + sizeof(uint64_t)))

/* The order of the first requests. lastAnchor() precedes the head, so the logs
 * up to the head must contain that anchor. */
enum { AT_LAST_ANCHOR, AT_BINDING, AT_HEAD, AT_FINAL };

struct anchor_event {
	enum { IS_ANCHOR, IS_DROP, IS_BINDING } kind;
	struct logged_anchor anchor; /* of a drop: the height and block */
	bool is_ours, is_handover;   /* of a binding */
};

/* ---- The log ---- */

void anchor_log_fini(struct anchor_log *log)
{
	free(log->anchor);
	log->anchor = NULL;
	log->count = 0;
}

static void append(struct anchor_log *log, const struct logged_anchor *a)
{
	const size_t size = log->count * sizeof(*a);

	log->anchor = mem_grow(log->anchor, size, size + sizeof(*a));
	log->anchor[log->count++] = *a;
}

static bool is_settled(const struct anchor_log *log, size_t index)
{
	return index < log->count && log->anchor[index].is_matched &&
	       log->anchor[index].block <= log->final;
}

void anchor_log_compact(struct anchor_log *log)
{
	struct anchor_log kept = {.count = 0};

	for (size_t i = 0; i < log->count; i++)
		if (!is_settled(log, i) || !is_settled(log, i + 1))
			append(&kept, &log->anchor[i]);
	free(log->anchor);
	log->anchor = kept.anchor;
	log->count = kept.count;
}

struct bytes anchor_log_encode(const struct anchor_log *log)
{
	const size_t size = ENCODED_HEAD_BYTES +
			    (log->count * ENCODED_ANCHOR_BYTES) + HASH_BYTES;
	struct hash checksum;
	struct writer w;

	assert(!log->incomplete.text[0]);
	writer_init(&w, mem_take(size), size);
	write_bytes(&w, log->gateway.b, EVM_ADDRESS_BYTES);
	write_bytes(&w, log->genesis.b, HASH_BYTES);
	write_u64(&w, log->final);
	for (size_t i = 0; i < log->count; i++) {
		const struct logged_anchor *a = &log->anchor[i];

		write_u64(&w, a->height);
		write_u64(&w, a->block);
		write_u64(&w, a->dropped_block);
		write_bytes(&w, a->roots.checkpoint.b, HASH_BYTES);
		write_bytes(&w, a->roots.state_root.b, HASH_BYTES);
		write_bytes(&w, a->roots.outcome_root.b, HASH_BYTES);
	}
	keccak256(&checksum, w.data, w.size);
	write_bytes(&w, checksum.b, HASH_BYTES);
	return (struct bytes){w.data, w.size};
}

bool anchor_log_decode(struct anchor_log *log, struct bytes data)
{
	struct evm_address gateway;
	struct hash checksum;
	struct hash genesis;
	struct reader r;

	if (data.size < ENCODED_HEAD_BYTES + HASH_BYTES)
		return false;
	data.size -= HASH_BYTES;
	keccak256(&checksum, data.data, data.size);
	reader_init(&r, data.data, data.size);
	read_copy(&r, gateway.b, EVM_ADDRESS_BYTES);
	read_copy(&r, genesis.b, HASH_BYTES);
	if (memcmp(checksum.b, data.data + data.size, HASH_BYTES) != 0 ||
	    !evm_address_equal(&gateway, &log->gateway) ||
	    !hash_equal(&genesis, &log->genesis))
		return false;
	log->final = read_u64(&r);
	while (reader_left(&r) >= ENCODED_ANCHOR_BYTES) {
		struct logged_anchor a = {.height = read_u64(&r)};

		a.block = read_u64(&r);
		a.dropped_block = read_u64(&r);
		read_copy(&r, a.roots.checkpoint.b, HASH_BYTES);
		read_copy(&r, a.roots.state_root.b, HASH_BYTES);
		read_copy(&r, a.roots.outcome_root.b, HASH_BYTES);
		append(log, &a);
	}
	return true;
}

/* ---- Merging the events into the log ---- */

static void forget_from(struct anchor_log *log, uint64_t block)
{
	while (log->count > 0 && log->anchor[log->count - 1].block >= block)
		log->count--;
	for (size_t i = 0; i < log->count; i++)
		if (log->anchor[i].dropped_block >= block)
			log->anchor[i].dropped_block = 0;
}

static void mark_dropped(struct anchor_log *log, const struct logged_anchor *d)
{
	for (size_t i = log->count; i-- > 0;) {
		if (log->anchor[i].height == d->height) {
			log->anchor[i].dropped_block = d->block;
			return;
		}
	}
}

/* Whether the oldest events are this network's. A binding that is not a
 * handover names the network that was already using the gateway. */
static bool begins_as_ours(const struct anchor_reader *r)
{
	for (size_t i = r->event_count; i-- > 0;)
		if (r->event[i].kind == IS_BINDING)
			return r->event[i].is_ours && !r->event[i].is_handover;
	return !r->is_foreign;
}

static void merge_events(struct anchor_reader *r)
{
	bool is_ours = begins_as_ours(r);

	forget_from(r->log, r->head + 1 - r->scan.blocks_read);
	for (size_t i = r->event_count; i-- > 0;) {
		const struct anchor_event *e = &r->event[i];

		if (e->kind == IS_BINDING)
			is_ours = e->is_ours;
		else if (is_ours && e->kind == IS_DROP)
			mark_dropped(r->log, &e->anchor);
		else if (is_ours)
			append(r->log, &e->anchor);
	}
}

/* dropAnchor can set lastAnchor() to any value. */
static bool lacks_last_anchor(const struct anchor_log *log)
{
	for (size_t i = 0; i < log->count; i++)
		if (log->anchor[i].height >= log->last_height ||
		    log->anchor[i].dropped_block > 0)
			return false;
	return log->last_height > 0 && !log->is_foreign;
}

static void fail(struct anchor_reader *r, enum err e, const char *reason)
{
	r->is_over = true;
	r->error = err_set(&r->text, e, "%s", reason);
}

/* `problem` is NULL if all wanted blocks were read. */
static void finish(struct anchor_reader *r, const char *problem)
{
	struct anchor_log *log = r->log;

	if (problem && r->scan.blocks_read == 0) {
		fail(r, ERR_CHAIN_ANSWER, problem);
		return;
	}
	r->is_over = true;
	merge_events(r);
	if (r->final > log->final || r->from == 0)
		log->final = r->final;
	log->last_height = r->last_height;
	log->is_foreign = r->is_foreign;
	if (problem)
		err_set(&log->incomplete, ERR_CHAIN_ANSWER, "%s", problem);
	else if (lacks_last_anchor(log))
		err_set(&log->incomplete, ERR_CHAIN_ANSWER,
			"the RPC endpoint omits the event of anchor %" PRIu64,
			log->last_height);
	else if (r->from == 0)
		log->incomplete.text[0] = '\0';
}

/* ---- Reading ---- */

void anchor_reader_init(struct anchor_reader *r, struct anchor_log *log,
			bool from_start)
{
	*r = (struct anchor_reader){.log = log};
	if (!from_start && log->final > 0)
		r->from = log->final + 1;
}

void anchor_reader_fini(struct anchor_reader *r)
{
	free(r->event);
	r->event = NULL;
	r->event_count = 0;
}

bool anchor_reader_waits(const struct anchor_reader *r)
{
	return r->is_scanning && r->scan.state == LOG_SCAN_WAITING;
}

json_t *anchor_reader_requests(struct anchor_reader *r)
{
	const struct evm_address *gateway = &r->log->gateway;
	json_t *requests;

	assert(!r->is_over);
	if (r->is_scanning)
		return log_scan_requests(&r->scan);
	requests = json_pack(
		"[oo[s[]]]", view_request(gateway, "lastAnchor()", NULL),
		view_request(gateway, "binding()", NULL), "eth_blockNumber");
	if (r->log->finality_depth == 0)
		json_array_append_new(
			requests, json_pack("[s[sb]]", "eth_getBlockByNumber",
					    "finalized", 0));
	return requests;
}

static uint64_t final_block(const struct anchor_reader *r, const json_t *block)
{
	uint64_t depth = r->log->finality_depth;
	uint64_t number;

	if (json_read_quantity(&number, json_object_get(block, "number")))
		return number < r->head ? number : r->head;
	if (depth == 0)
		depth = ASSUMED_DEPTH;
	return r->head > depth ? r->head - depth : 0;
}

static void begin_scan(struct anchor_reader *r)
{
	const struct log_query query = {
		.contract = r->log->gateway,
		.event = {ANCHORED, DROPPED, BOUND},
		.blocks = r->from > 0 ? r->head + 1 - r->from : 0,
	};

	r->is_scanning = true;
	log_scan_init(&r->scan, &query, r->head);
}

static void take_head(struct anchor_reader *r, const json_t *results)
{
	const json_t *last = json_array_get(results, AT_LAST_ANCHOR);
	struct chain_binding binding;
	struct err_text why = {""};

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
	    !json_read_quantity(&r->head, json_array_get(results, AT_HEAD))) {
		fail(r, ERR_CHAIN_ANSWER,
		     "the RPC endpoint did not return the gateway's state");
		return;
	}
	/* A finalised block is never reverted, so its anchors must be kept. */
	if (r->head < r->log->final) {
		fail(r, ERR_CHAIN_ANSWER,
		     "the RPC endpoint lacks blocks that were finalised");
		return;
	}
	r->is_foreign = !hash_is_zero(&binding.network) &&
			!hash_equal(&binding.network, &r->log->genesis);
	r->final = final_block(r, json_array_get(results, AT_FINAL));
	if (r->from > r->head)
		finish(r, NULL);
	else
		begin_scan(r);
}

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

		out->kind = IS_BINDING;
		out->is_ours = hash_equal(&log->topic[1], genesis);
		out->is_handover = !hash_is_zero(&salted);
		return is_valid;
	}
	out->anchor.height = abi_word_number(&log->topic[1]);
	out->kind = chain_log_is(log, DROPPED) ? IS_DROP : IS_ANCHOR;
	return out->kind == IS_DROP ||
	       (chain_log_word(&roots->checkpoint, log, 0) &&
		chain_log_word(&roots->state_root, log, 1) &&
		chain_log_word(&roots->outcome_root, log, 2));
}

/* Move the logs of the last page to r->event. Returns a problem, or NULL. */
static const char *take_events(struct anchor_reader *r)
{
	const struct log_list *found = &r->scan.found;

	if (r->log->count + r->event_count + found->count > ANCHOR_LOG_MAX)
		return "the gateway has too many anchors";
	for (size_t i = 0; i < found->count; i++) {
		const size_t size = r->event_count * sizeof(*r->event);

		r->event = mem_grow(r->event, size, size + sizeof(*r->event));
		if (!decode_event(&r->event[r->event_count], &found->log[i],
				  &r->log->genesis))
			return "the RPC endpoint returned invalid logs";
		r->event_count++;
	}
	return NULL;
}

void anchor_reader_take(struct anchor_reader *r, enum err e,
			const json_t *results, const struct err_text *text)
{
	const char *problem;

	if (!r->is_scanning) {
		if (e)
			fail(r, e, text->text);
		else
			take_head(r, results);
		return;
	}
	log_scan_take(&r->scan, e, results, text);
	problem = take_events(r);
	log_list_fini(&r->scan.found);
	if (!problem && r->scan.state == LOG_SCAN_FAILED)
		problem = r->scan.problem.text;
	if (problem || log_scan_is_over(&r->scan))
		finish(r, problem);
}

void anchor_reader_stop(struct anchor_reader *r, const char *reason)
{
	assert(!r->is_over);
	finish(r, reason);
}
