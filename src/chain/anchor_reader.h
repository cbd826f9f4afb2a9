/* The reading of a gateway's events into an anchor log: first the state of the
 * gateway and the head of the chain, then the unread blocks, newest first.
 *
 * The log is valid after every request, so the caller may pause or stop there.
 * The module does no I/O. The caller sends the requests through chain/rpc.h or
 * chain/blocking.h. */
#ifndef BCAI_CHAIN_ANCHOR_READER_H
#define BCAI_CHAIN_ANCHOR_READER_H

#include "chain/anchor_log.h"
#include "chain/log_scan.h"

/* The calls of the request for the head, and of the smallest page. */
#define ANCHOR_HEAD_CALLS 4U
#define ANCHOR_PAGE_CALLS 2U

enum anchor_reader_state {
	ANCHOR_READS_HEAD,
	ANCHOR_READS_PAGES,
	ANCHOR_READ_ALL,
	ANCHOR_READ_FAILED,
};

struct anchor_reader {
	enum anchor_reader_state state;
	/* The log contains this reading's head. It is unchanged until then. */
	bool has_extended;
	/* Of ANCHOR_READ_FAILED. ERR_CHAIN_CONTRACTS means that the address is
	 * not a gateway. */
	enum err error;
	struct err_text text;
	struct block_range new_blocks; /* known after the head */
	uint64_t blocks_read;

	struct anchor_log *log;
	struct log_scan scan;
	bool is_foreign;
	uint64_t final, last_height;
};

/* Borrows `log`. A reader owns no memory. */
void anchor_reader_init(struct anchor_reader *r, struct anchor_log *log);
/* Begin again at the head, and keep the endpoint's known limits. */
void anchor_reader_restart(struct anchor_reader *r);
bool anchor_reader_is_over(const struct anchor_reader *r);
/* Whether the endpoint failed, so that the next request needs a pause. */
bool anchor_reader_waits(const struct anchor_reader *r);
/* The number of new blocks that are still unread. */
uint64_t anchor_reader_new_left(const struct anchor_reader *r);
/* A new list of the next requests, for chain_rpc_each(). A page has at most
 * `calls_max` calls, which must be at least ANCHOR_PAGE_CALLS. */
json_t *anchor_reader_requests(struct anchor_reader *r, uint64_t calls_max);
/* Call with the endpoint that has responded. Returns false if the response must
 * be dropped, because that endpoint has to read later blocks first. */
bool anchor_reader_accepts(struct anchor_reader *r, const char *url);
/* Process the outcome of those requests, as chain_rpc_done receives it. */
void anchor_reader_take(struct anchor_reader *r, enum err e,
			const json_t *results, const struct err_text *text);
/* End the reading early. The log keeps the anchors that were read. */
void anchor_reader_stop(struct anchor_reader *r, const char *reason);

#endif
