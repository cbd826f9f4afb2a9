/* Simulated users who open the page of one proposal and vote on it.
 *
 * In the stress test, all users open an event stream before the clock starts,
 * and then read and vote in a compressed hour. At real pace, most users only
 * keep their page open, while the others arrive with an empty cache and vote.
 *
 * A user performs one action at a time. Actions are scheduled by the clock
 * rather than by responses, and every latency is measured from the time the
 * action was due. Client-side work, such as signing and verifying signatures,
 * is not included. */
#ifndef BCAI_CLI_LOAD_HTTP_USERS_H
#define BCAI_CLI_LOAD_HTTP_USERS_H

#include "cli/load/bulk.h"
#include "cli/load/http_visits.h"
#include "cli/load/latency.h"

struct http_users_plan {
	const struct cli *cli;
	const char *url;
	const struct visit *visit;
	uint32_t clients;      /* the users of all sites */
	uint32_t arrivals;     /* the first users; 0 selects the stress test */
	uint32_t first, users; /* the range of users who visit `url` */
	uint32_t proposal;
	const struct bulk *ballots;    /* one per voter */
	const struct public_key *keys; /* one per user */
	/* On a private site: returns a new copy of a user's key; else NULL. */
	struct secret_key *(*open_key)(uint64_t user);
	const struct hash *genesis;
	uint32_t slow_readers; /* subscribe to all events, never read */
	uint64_t seconds;      /* of the arrivals, or of the simulated hour */
	/* Returns the CPU time that the nodes which serve users have used. */
	uint64_t (*cpu_us)(const void *context);
	const void *context;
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
	uint64_t heard;	  /* users whose stream reported the voting */
	uint64_t handshakes; /* after the clock started */
	double cores; /* mean of plan.cpu_us, from the warm-up to plan.seconds
		       */
	bool has_http2;
};

/* Run the simulation. Returns ERR_UNREACHABLE if not all users can connect at
 * the start. Later failures are counted in the report. */
enum err http_users_run(struct http_users_report *out,
			const struct http_users_plan *plan,
			struct err_text *text) MUST_USE;

#endif
