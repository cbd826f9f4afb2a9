/* The requests of a simulated user. test_load_visit.py compares the visit at
 * real pace with Chromium's. */
#ifndef BCAI_CLI_LOAD_HTTP_VISITS_H
#define BCAI_CLI_LOAD_HTTP_VISITS_H

#include <stdint.h>

#define VISIT_ROUND_MAX 6U /* requests that are sent together */

enum visit_act {
	VISIT_READ,    /* opens the proposal */
	VISIT_CLICK,   /* casts the ballot */
	VISIT_NEXT,    /* fetches the next open vote */
	VISIT_RECEIPT, /* polls until the receipt has the result */
	VISIT_PROVE,   /* polls a proof of the tally */
	VISIT_ACTS,
};

enum visit_flag {
	STEP_FIRST = 0,	 /* begins a round, after all earlier responses */
	STEP_ALONG = 1,	 /* belongs to the round of the previous step */
	STEP_STREAM = 2, /* opens the event stream */
	STEP_SUBMIT = 4,
};

/* A path without a leading slash is below /api/. In a body, ' stands for ".
 * Both can contain these variables:
 *
 *   $A  account       $P  proposal   $K  key of the proposal's state record
 *   $B  signed ballot $T  its id     $V  see struct app_files */
struct visit_step {
	unsigned flags;
	const char *path; /* NULL ends an act */
	const char *body; /* NULL: a GET request */
};

struct visit {
	const char *events; /* the stream of a page that is already open */
	const struct visit_step *acts[VISIT_ACTS]; /* NULL: omitted */
	/* From finality to VISIT_NEXT and to VISIT_RECEIPT. */
	uint64_t next_delay_us, receipt_delay_us;
};

/* The stress test: API requests only, one at a time. It does not follow changes
 * of the app, so that its results remain comparable. */
extern const struct visit VISIT_STRESS;
/* A first visit with the app of this release. */
extern const struct visit VISIT_CURRENT;

#endif
