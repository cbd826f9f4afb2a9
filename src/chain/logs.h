/* Requests for contract logs, validation of the results, and adaptation of the
 * block ranges to an RPC endpoint's limits.
 *
 * The module does no I/O. chain/follower.h uses it to read forwards, and
 * chain/log_scan.h to read backwards. */
#ifndef BCAI_CHAIN_LOGS_H
#define BCAI_CHAIN_LOGS_H

#include "base/bytes.h"
#include "chain/limit.h"
#include "crypto/evm.h"

#include <jansson.h>

#define CHAIN_TOPICS   4
#define LOG_RANGES_MAX 16u /* in one JSON-RPC batch */

struct chain_log {
	struct evm_address address;
	unsigned topic_count;
	struct hash topic[CHAIN_TOPICS]; /* the unused topics are zero */
	struct bytes data;		 /* Owned by the log's list. */
	uint64_t block;
	struct hash tx;
	uint64_t index; /* in its block */
};

/* Whether `log` is the event with this signature, such as "Paused(address)". */
bool chain_log_is(const struct chain_log *log, const char *event);
/* An EVM word of the log's data. Returns false if the data is too short. */
bool chain_log_word(struct hash *out, const struct chain_log *log,
		    size_t index);

struct log_list {
	struct chain_log *log;
	size_t count;
};

/* Takes log->data, and sets it to NULL. */
void log_list_add(struct log_list *list, struct chain_log *log);
void log_list_fini(struct log_list *list);

/* All pointers are borrowed. */
struct log_filter {
	const struct evm_address *address;
	unsigned address_count;
	const char *const *event; /* signatures */
	unsigned event_count;	  /* 0: all events */
};

/* The blocks of one JSON-RPC batch: `ranges` consecutive ranges of `span`
 * blocks, of which the last may be shorter. */
struct log_page {
	uint64_t from, to;
	unsigned ranges, span;
};

/* Append one eth_getLogs request for each range. */
void log_page_request(json_t *requests, const struct log_page *page,
		      const struct log_filter *filter);
/* Decode the results that start at index `at`, oldest log first. Returns false
 * and an empty list if a result is not a list, or if a log is malformed, out of
 * order or was not requested. */
bool log_page_read(struct log_list *out, const struct log_page *page,
		   const struct log_filter *filter, const json_t *results,
		   size_t at);

/* The page size that an endpoint accepts. */
struct log_pager {
	struct chain_limit span;
	unsigned ranges_max;
	bool has_failed; /* since the last page that passed */
};

/* A page will have at most `blocks_max` blocks. */
void log_pager_init(struct log_pager *p, unsigned blocks_max);
/* The first or the last page of the blocks `from` to `to`, inclusive. */
struct log_page log_pager_first(const struct log_pager *p, uint64_t from,
				uint64_t to);
struct log_page log_pager_last(const struct log_pager *p, uint64_t from,
			       uint64_t to);
void log_pager_passed(struct log_pager *p, const struct log_page *page);
/* The calls that `blocks` blocks need at the size that has passed, with one
 * more call in each page. */
uint64_t log_pager_calls(const struct log_pager *p, uint64_t blocks);
/* Whether the next page has the largest size that the endpoint is known to
 * accept. */
bool log_pager_is_settled(const struct log_pager *p);
/* Call this after any failure, because a wide range may be refused, time out or
 * contain too many logs. A size that has passed before is lowered only after
 * two failures in a row. Returns false if no smaller page exists. */
bool log_pager_shrink(struct log_pager *p, const struct log_page *page);

#endif
