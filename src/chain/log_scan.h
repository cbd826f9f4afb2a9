/* A search of one contract's logs, from the head of the chain backwards.
 *
 * The search ends when it has the wanted logs, or at the block in which the
 * contract was deployed. It recognises that block by the event Initialized(1),
 * so it needs no configuration and no historical state. The event also shows
 * that the endpoint has not silently dropped old logs. The module does no
 * I/O. */
#ifndef BCAI_CHAIN_LOG_SCAN_H
#define BCAI_CHAIN_LOG_SCAN_H

#include "base/error.h"
#include "chain/logs.h"

#define LOG_SCAN_EVENTS	  3u
#define LOG_SCAN_LOGS_MAX 100000u

struct log_query {
	struct evm_address contract;
	const char *event[LOG_SCAN_EVENTS]; /* signatures; unused: NULL */
	/* Optional conditions, each of which completes the search early. */
	uint64_t count;	 /* this number of logs was found */
	uint64_t blocks; /* this number of blocks was read */
	bool (*is_last)(const struct chain_log *log, const void *context);
	const void *context;
};

enum log_scan_state {
	LOG_SCAN_READING,
	LOG_SCAN_WAITING, /* the endpoint failed or lags: continue after a pause
			   */
	LOG_SCAN_COMPLETE,
	LOG_SCAN_FAILED,
};

struct log_scan {
	enum log_scan_state state;
	struct log_list found; /* newest first; the caller frees it */
	uint64_t blocks_read;
	uint64_t deployment_block; /* 0: not reached */
	struct hash deployment_tx;
	struct err_text problem; /* the reason for LOG_SCAN_FAILED */

	struct log_query query;
	const char *event[LOG_SCAN_EVENTS + 1];
	uint64_t first, head;
	struct log_pager pager;
	struct log_page page;
	unsigned outages; /* since the last page that was read */
};

void log_scan_init(struct log_scan *s, const struct log_query *query,
		   uint64_t head);
bool log_scan_is_over(const struct log_scan *s);
/* A new list of the next requests, for chain_rpc_each(). */
json_t *log_scan_requests(struct log_scan *s);
/* Process the outcome of those requests, as chain_rpc_done receives it. */
void log_scan_take(struct log_scan *s, enum err e, const json_t *results,
		   const struct err_text *text);

#endif
