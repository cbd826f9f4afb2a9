#include "chain/logs.h"

#include "base/arena.h"
#include "base/assert.h"
#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

static uint64_t least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

static struct hash topic_of(const char *event)
{
	struct hash topic;

	keccak256(&topic, event, strlen(event));
	return topic;
}

bool chain_log_is(const struct chain_log *log, const char *event)
{
	const struct hash topic = topic_of(event);

	return log->topic_count > 0 && hash_equal(&log->topic[0], &topic);
}

bool chain_log_word(struct hash *out, const struct chain_log *log, size_t index)
{
	if (index >= log->data.size / HASH_BYTES)
		return false;
	memcpy(out->b, log->data.data + index * HASH_BYTES, HASH_BYTES);
	return true;
}

void log_list_add(struct log_list *list, struct chain_log *log)
{
	const size_t size = list->count * sizeof(*log);

	list->log = mem_grow(list->log, size, size + sizeof(*log));
	list->log[list->count++] = *log;
	log->data = (struct bytes){NULL, 0};
}

void log_list_fini(struct log_list *list)
{
	for (size_t i = 0; i < list->count; i++)
		free((void *)list->log[i].data.data);
	free(list->log);
	*list = (struct log_list){NULL, 0};
}

/* ---- Requests ---- */

static json_t *range_request(const struct log_filter *f, uint64_t from,
			     uint64_t to)
{
	json_t *addresses = json_array();
	json_t *topics = f->event_count > 0 ? json_pack("[[]]") : NULL;

	for (unsigned i = 0; i < f->address_count; i++)
		json_array_append_new(addresses, json_data(f->address[i].b,
							   EVM_ADDRESS_BYTES));
	for (unsigned i = 0; i < f->event_count; i++) {
		const struct hash topic = topic_of(f->event[i]);

		json_array_append_new(json_array_get(topics, 0),
				      json_data(topic.b, HASH_BYTES));
	}
	return json_pack("[s[{soso*soso}]]", "eth_getLogs", "address",
			 addresses, "topics", topics, "fromBlock",
			 json_quantity(from), "toBlock", json_quantity(to));
}

void log_page_request(json_t *requests, const struct log_page *page,
		      const struct log_filter *filter)
{
	for (uint64_t i = 0; i < page->ranges; i++) {
		const uint64_t from = page->from + i * page->span;
		const uint64_t to =
			from + least(page->span - 1, page->to - from);

		json_array_append_new(requests,
				      range_request(filter, from, to));
	}
}

/* ---- Results ---- */

static bool read_topics(struct chain_log *out, const json_t *topics)
{
	size_t count = json_array_size(topics);

	if (!json_is_array(topics) || count > CHAIN_TOPICS)
		return false;
	out->topic_count = (unsigned)count;
	for (size_t i = 0; i < count; i++)
		if (!json_read_data(out->topic[i].b, HASH_BYTES,
				    json_array_get(topics, i)))
			return false;
	return true;
}

/* On success, the caller owns out->data. */
static bool read_log(struct chain_log *out, const json_t *log)
{
	memset(out, 0, sizeof(*out));
	return json_read_data(out->address.b, EVM_ADDRESS_BYTES,
			      json_object_get(log, "address")) &&
	       json_read_quantity(&out->block,
				  json_object_get(log, "blockNumber")) &&
	       json_read_quantity(&out->index,
				  json_object_get(log, "logIndex")) &&
	       json_read_data(out->tx.b, HASH_BYTES,
			      json_object_get(log, "transactionHash")) &&
	       !json_is_true(json_object_get(log, "removed")) &&
	       read_topics(out, json_object_get(log, "topics")) &&
	       json_read_bytes(&out->data, json_object_get(log, "data"));
}

static bool matches(const struct log_filter *f, const struct chain_log *log)
{
	bool address = false, event = f->event_count == 0;

	for (unsigned i = 0; i < f->address_count; i++)
		address |= evm_address_equal(&f->address[i], &log->address);
	for (unsigned i = 0; i < f->event_count; i++)
		event |= chain_log_is(log, f->event[i]);
	return address && event;
}

static bool follows(const struct chain_log *log, const struct chain_log *before)
{
	return log->block > before->block ||
	       (log->block == before->block && log->index > before->index);
}

static bool read_range(struct log_list *out, const struct log_page *page,
		       const struct log_filter *filter, const json_t *result)
{
	for (size_t i = 0; i < json_array_size(result); i++) {
		struct chain_log log;

		if (!read_log(&log, json_array_get(result, i)))
			return false;
		log_list_add(out, &log);
		if (!matches(filter, &log) || log.block < page->from ||
		    log.block > page->to ||
		    (out->count > 1 &&
		     !follows(&log, &out->log[out->count - 2])))
			return false;
	}
	return json_is_array(result);
}

bool log_page_read(struct log_list *out, const struct log_page *page,
		   const struct log_filter *filter, const json_t *results,
		   size_t at)
{
	*out = (struct log_list){NULL, 0};
	for (unsigned i = 0; i < page->ranges; i++) {
		if (!read_range(out, page, filter,
				json_array_get(results, at + i))) {
			log_list_fini(out);
			return false;
		}
	}
	return true;
}

/* ---- Page sizes ---- */

void log_pager_init(struct log_pager *p, unsigned blocks_max)
{
	chain_limit_init(&p->span, blocks_max);
	p->ranges_max = LOG_RANGES_MAX;
	p->has_failed = false;
}

struct log_page log_pager_first(const struct log_pager *p, uint64_t from,
				uint64_t to)
{
	struct log_page page = {.from = from};
	uint64_t ranges = 1;

	assert(from <= to);
	page.span = (unsigned)least(p->span.size - 1, to - from) + 1;
	/* A size that has not been accepted yet is tried alone. */
	if (page.span <= p->span.good)
		ranges = least(p->ranges_max, p->span.most / page.span);
	page.to = from + least(ranges * page.span - 1, to - from);
	page.ranges = (unsigned)((page.to - from) / page.span) + 1;
	return page;
}

struct log_page log_pager_last(const struct log_pager *p, uint64_t from,
			       uint64_t to)
{
	struct log_page page = log_pager_first(p, from, to);

	page.from += to - page.to;
	page.to = to;
	return page;
}

void log_pager_passed(struct log_pager *p, const struct log_page *page)
{
	chain_limit_passed(&p->span, page->span);
	p->has_failed = false;
	p->ranges_max =
		(unsigned)least(2 * (uint64_t)p->ranges_max, LOG_RANGES_MAX);
}

uint64_t log_pager_calls(const struct log_pager *p, uint64_t blocks)
{
	const uint64_t span = p->span.good > 0 ? p->span.good : p->span.size;
	const uint64_t ranges = (blocks + span - 1) / span;
	const uint64_t in_page = least(LOG_RANGES_MAX, p->span.most / span);

	return ranges + ((ranges + in_page - 1) / in_page);
}

bool log_pager_is_settled(const struct log_pager *p)
{
	const struct chain_limit *span = &p->span;

	/* Passes are counted only after the bisection has ended. */
	return span->size == span->good &&
	       (span->refused == 0 || span->passes > 0) &&
	       p->ranges_max == LOG_RANGES_MAX;
}

bool log_pager_shrink(struct log_pager *p, const struct log_page *page)
{
	const bool may_pass = !p->has_failed && page->span <= p->span.good;

	p->has_failed = true;
	if (page->ranges > 1)
		p->ranges_max = 1;
	else if (page->span > 1 && !may_pass)
		chain_limit_refused(&p->span, page->span);
	return page->ranges > 1 || page->span > 1;
}
