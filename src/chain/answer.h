/* The text of JSON-RPC: questions written, answers checked, URLs shown.
 *
 * For rpc.c; no I/O. */
#ifndef BCAI_CHAIN_ANSWER_H
#define BCAI_CHAIN_ANSWER_H

#include "base/error.h"

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* One HTTP request: `count` questions from `first` on. */
struct chain_request {
	unsigned first, count;
	bool proves; /* eth_chainId goes before them */
	bool bare;   /* its only call is not put in a list */
	uint64_t chain;
	const char *url; /* Lent. Words that hold its secrets are not told. */
	size_t values;	 /* in the answers to the questions before `first` */
};
unsigned chain_request_calls(const struct chain_request *r);
/* The body, out of `[[method, params], …]`; the caller's. */
char *chain_request_write(const struct chain_request *r,
			  const json_t *questions);

enum chain_verdict {
	CHAIN_ANSWERED, /* each question has a result or an error of its own */
	CHAIN_BUSY,	/* calls come too fast */
	CHAIN_FLAKY,	/* a failure that may be over in a moment */
	CHAIN_TOO_MANY, /* several calls were refused for their number, */
	CHAIN_ONE_OF_THEM, /* for what one of them asks, */
	CHAIN_UNCLEAR,	   /* or for either */
	CHAIN_INCOMPLETE,  /* some of several calls got no response */
	CHAIN_UNUSABLE,
};

/* error, text: as of chain_rpc_done, unless CHAIN_ANSWERED. results: as of
 * chain_rpc_each. seen_id: with ERR_CHAIN_WRONG_ID. */
struct chain_answer {
	enum chain_verdict verdict;
	enum err error;
	struct err_text text;
	json_t *results;
	uint64_t seen_id;
	size_t values; /* with those of the request */
};
void chain_answer_read(struct chain_answer *out, const struct chain_request *r,
		       unsigned status, const char *text, size_t size);
void chain_answer_free(struct chain_answer *a);

/* The reason why a result does not contain the requested data. */
enum chain_gap {
	CHAIN_GAP_NONE,	   /* a result or a revert */
	CHAIN_GAP_NULL,	   /* an unknown transaction, receipt or block */
	CHAIN_GAP_HISTORY, /* an error about pruned or unindexed data */
	CHAIN_GAP_REFUSED, /* any other error */
};
/* `question` is [method, params], and `item` its element of `results`. */
enum chain_gap chain_result_gap(const json_t *question, const json_t *item);

/* Whether the words hold a part of the URL that nobody may see. */
bool chain_url_leaks(const char *url, const char *words);

#endif
