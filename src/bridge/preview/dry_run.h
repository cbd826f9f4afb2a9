/* Dry runs, which test a chain batch at the gateway without a transaction.
 *
 * The gateway is made to call its own run(). That tests the actions and the
 * limits, but not the certificate, the nonce, the delay or the order. */
#ifndef BCAI_BRIDGE_PREVIEW_DRY_RUN_H
#define BCAI_BRIDGE_PREVIEW_DRY_RUN_H

#include "base/error.h"

#include <jansson.h>
#include <stdint.h>

struct chain_batch_data;
struct chain_task;
struct evm_address;

/* The result of a dry run. */
enum dry_run_state {
	DRY_RUN_NONE,
	DRY_RUN_ASKING,
	DRY_RUN_GOOD,
	DRY_RUN_BAD,
	DRY_RUN_UNKNOWN, /* no endpoint responded */
};

struct dry_run {
	enum dry_run_state state;
	struct err_text reason; /* unless it is good */
	/* The last conclusive result, which outlasts an endpoint's failure. */
	bool is_known, fails;
	bool held;	     /* succeeds after the gateway's delay */
	bool has_completed;  /* at some endpoint, at least once */
	bool is_unsupported; /* never completed, because of EIP-3607 */
	uint64_t started_ms;
};

/* Start a dry run, unless one is in progress. */
void dry_run_ask(struct chain_task *t);
/* Whether the last dry run has no result, but a repetition can have one. */
bool dry_run_is_interrupted(const struct dry_run *run);
/* Build the request, and interpret the revert data of its response. */
json_t *dry_run_question(const struct chain_batch_data *batch,
			 const struct evm_address *gateway);
void dry_run_describe(struct err_text *out, const char *data);
/* The reason in at most `size` bytes. A longer reason ends with "..." after a
 * complete word, because a part of an amount would read as a smaller amount. */
struct err_text dry_run_reason(const struct dry_run *run, size_t size);
void dry_run_judge(struct dry_run *out, enum err e, const char *data,
		   const struct err_text *text);
/* Whether the revert data, which may be NULL, reports a failed action. */
bool dry_run_is_action_failure(const char *data);
/* Whether the gateway still refuses to settle the chain batch as failed.
 * *until_s is the end of the retry period, or 0 if it must be queued first. */
bool dry_run_is_still_tried(struct dry_run *out, uint64_t *until_s,
			    const char *data);

#endif
