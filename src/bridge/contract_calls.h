/* Helpers for read-only contract calls: building requests, parsing results,
 * polling intervals and counting failures. */
#ifndef BCAI_BRIDGE_CONTRACT_CALLS_H
#define BCAI_BRIDGE_CONTRACT_CALLS_H

#include "base/bytes.h"
#include "base/error.h"
#include "chain/rpc.h"

#include <jansson.h>

struct chain_client;
struct chain_log;
struct evm_address;

/* Consecutive failed requests. */
struct failures {
	unsigned count;
	struct err_text why; /* of the last */
};

/* [method, params] of an eth_call without value; `block` NULL: the latest. */
json_t *client_question(const struct evm_address *from,
			const struct evm_address *to, struct bytes data,
			const uint64_t *block);
/* The same of a function without arguments, such as "epoch()". */
json_t *client_question_of(const struct evm_address *to, const char *function,
			   const uint64_t *block);
/* The same at the latest block, for a function whose arguments are `number`
 * (NULL if it has no such argument) and `address`. */
json_t *client_question_about(const struct evm_address *to,
			      const char *function, const uint64_t *number,
			      const struct evm_address *address);
/* Send one such request. Takes ownership of `question`. */
void client_ask(struct chain_client *c, json_t *question, chain_rpc_done *done,
		void *context);
/* Decode a returned word. Returns false unless it is a 64-bit number. */
bool answer_u64(uint64_t *out, const json_t *word);
/* The same for exactly `count` words, at most 8. */
bool answer_words(uint64_t *out, size_t count, const json_t *words);
/* Whether `log` is that event of the gateway, with `topics` topics. */
bool client_log_is(const struct chain_client *c, const struct chain_log *log,
		   const char *signature, unsigned topics);
/* The number in topic `index`; UINT64_MAX if it exceeds 64 bits. */
uint64_t log_topic_u64(const struct chain_log *log, unsigned index);
/* The polling interval while a change is expected. */
uint64_t client_poll_ms(const struct chain_client *c);
/* The polling interval for a value that is unchanged since `since_ms`, within
 * the call budget. */
uint64_t client_interval_ms(const struct chain_client *c, uint64_t since_ms,
			    uint64_t least_ms, uint64_t most_ms);
/* Record a failure from the arguments of a chain_rpc_done. `answers` comes from
 * chain_rpc_each(), or is NULL. */
void failures_note(struct failures *f, enum err e, const json_t *answers,
		   const struct err_text *text);
/* Whether the failures persist. `text` then receives "what: why". */
bool failures_last(const struct failures *f, const char *what,
		   struct err_text *text);

#endif
