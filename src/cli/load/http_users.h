/* Simulated users who open the page of one proposal and vote on it.
 *
 * Each user keeps an event stream open and sends the requests of src/web
 * sequentially on a second connection. Actions are scheduled by the clock
 * rather than by responses, and every latency is measured from the time the
 * action was due. Client-side work, such as signing and verifying signatures,
 * is not included. */
#ifndef BCAI_CLI_LOAD_HTTP_USERS_H
#define BCAI_CLI_LOAD_HTTP_USERS_H

#include "cli/load/bulk.h"
#include "cli/load/latency.h"

struct http_users_plan {
	const struct cli *cli;
	const char *url;
	uint32_t first, users; /* the range of users who visit `url` */
	uint32_t proposal;
	const struct bulk *ballots;    /* one per user */
	const struct public_key *keys; /* one per user */
	/* On a private site: returns a new copy of a user's key; else NULL. */
	struct secret_key *(*open_key)(uint64_t user);
	const struct hash *genesis;
	uint32_t slow_readers; /* subscribe to all events, never read */
	uint64_t seconds;      /* duration of the simulated hour */
};

/* The caller owns the contents, even after an error. */
struct http_users_report {
	struct latencies finality; /* from the click */
	struct latencies reading;  /* of each read request */
	struct latencies page;	   /* of loading the proposal page */
	struct latencies receipt;  /* from the click to a full receipt */
	json_t *refusals;	   /* counts by method and status */
	uint64_t requests, refused, lost, streams_lost;
	uint64_t unknown; /* failed submissions that may still be finalised */
	uint64_t tallies; /* tally events received */
	uint64_t heard;	  /* users who saw the tally change after voting */
};

/* Run the simulation. Returns ERR_UNREACHABLE if not all users can connect at
 * the start. Later failures are counted in the report. */
enum err http_users_run(struct http_users_report *out,
			const struct http_users_plan *plan,
			struct err_text *text) MUST_USE;

#endif
