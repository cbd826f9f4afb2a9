/* Helpers for polling the contracts: sending requests, recognising events,
 * polling intervals and counting failures. */
#ifndef BCAI_BRIDGE_READING_CONTRACT_CALLS_H
#define BCAI_BRIDGE_READING_CONTRACT_CALLS_H

#include "base/error.h"
#include "chain/views.h"

#include <jansson.h>

struct bridge_chain;

/* Consecutive failed requests. */
struct failures {
	unsigned count;
	struct err_text why; /* of the last */
};

/* Send a request of chain/views.h. Takes ownership of `question`. */
void client_ask(struct bridge_chain *c, json_t *question, chain_rpc_done *done,
		void *context);
/* Whether `log` is that event of the gateway, with `topics` topics. */
bool client_log_is(const struct bridge_chain *c, const struct chain_log *log,
		   const char *signature, unsigned topics);
/* The number in topic `index`; UINT64_MAX if it exceeds 64 bits. */
uint64_t log_topic_u64(const struct chain_log *log, unsigned index);
/* The polling interval while a change is expected. */
uint64_t client_poll_ms(const struct bridge_chain *c);
/* The polling interval for a value that is unchanged since `since_ms`, within
 * the call budget. */
uint64_t client_interval_ms(const struct bridge_chain *c, uint64_t since_ms,
			    uint64_t least_ms, uint64_t most_ms);
/* Record a failure from the arguments of a chain_rpc_done. `answers` comes from
 * chain_rpc_each(), or is NULL. */
void failures_note(struct failures *f, enum err e, const json_t *answers,
		   const struct err_text *text);
/* Whether the failures persist. `text` then receives "what: why". */
bool failures_last(const struct failures *f, const char *what,
		   struct err_text *text);

#endif
