/* Classification of what contract calls return, to detect functions that report
 * a failure by returning false instead of reverting. The module does no I/O. */
#ifndef BCAI_CHAIN_CALL_RESULT_H
#define BCAI_CHAIN_CALL_RESULT_H

#include "governance/bridge/mainchain.h"

/* The return type that a call's selector suggests. */
enum call_returns {
	CALL_RETURNS_UNKNOWN,
	/* A boolean. Some tokens, such as USDT, return nothing instead. */
	CALL_RETURNS_BOOLEAN,
	/* A boolean and further values. The gateway cannot check it. */
	CALL_RETURNS_BOOLEAN_FIRST,
};

/* The call that the treasury would make, or `call` itself. */
struct chain_call call_unwrap(const struct chain_call *call);
/* The call as its action states it. Only a treasury-call is unwrapped. */
struct chain_call call_as_proposed(const struct chain_call *call);

enum call_returns call_returns_of(struct bytes data);
/* Whether widely used tokens, such as USDT and all ERC-721 tokens, implement
 * this function without its boolean result. */
bool call_may_return_nothing(struct bytes data);

/* 0 or 1 if `returned` is exactly that word; otherwise -1. */
int call_result_bit(struct bytes returned);

enum call_verdict {
	CALL_SUCCEEDED,
	CALL_DOUBTFUL, /* the word 0, which is either false or a number */
	CALL_FAILED,
};

/* Evaluate a call that did not revert. `*reason` is a static text, and empty
 * for CALL_SUCCEEDED. */
enum call_verdict call_result_evaluate(const char **reason,
				       const struct chain_call *call,
				       struct bytes returned);

#endif
