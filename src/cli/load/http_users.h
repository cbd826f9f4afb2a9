/* People who have the page of one proposal open, and vote there.
 *
 * Each holds an event stream and makes the requests of src/web, one after the
 * other on a second connection. What they do is planned by the clock, not by
 * answers, and every time counts from when it was due. Work that a phone does
 * itself, signing and checking signatures, is no part of it. */
#ifndef BCAI_CLI_LOAD_HTTP_USERS_H
#define BCAI_CLI_LOAD_HTTP_USERS_H

#include "cli/load/bulk.h"
#include "cli/load/latency.h"

struct http_users_plan {
	const struct cli *cli;
	const char *url;
	uint32_t proposal;
	const struct bulk *ballots;    /* one for each person */
	const struct public_key *keys; /* the same */
	uint32_t slow_readers;	       /* ask for all events, and read none */
	uint64_t seconds;	       /* into which the hour is pressed */
};

/* What it holds is the caller's, also after an error. */
struct http_users_report {
	struct latencies finality; /* from the click */
	struct latencies reading;  /* of each request that reads */
	struct latencies page;	   /* of all that open the proposal */
	struct latencies receipt;  /* from the click until it has the result */
	json_t *refusals;	   /* how many by method and status */
	uint64_t requests, refused, lost, streams_lost;
	uint64_t tallies; /* that streams brought */
	uint64_t heard;	  /* people who saw the tally move after their click */
};

/* ERR_UNREACHABLE when not all can connect at first; later failures are
 * counted. */
enum err http_users_run(struct http_users_report *out,
			const struct http_users_plan *plan,
			struct err_text *text) MUST_USE;

#endif
