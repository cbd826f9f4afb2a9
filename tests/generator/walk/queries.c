#include "tests/generator/walk/queries.h"

#include "admin/json/json.h"
#include "admin/server/server.h"
#include "base/arena.h"
#include "governance/meetings/meeting.h"
#include "governance/members/members.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define QUERIES_PER_BLOCK 2U
/* Most proposals have long been closed. */
#define RECENT_PROPOSALS 8U

enum subject { NOTHING, ACCOUNT, PROPOSAL, REGISTER_ACT };

static const struct query {
	const char *method;
	enum subject subject;
	const char *params; /* beside the subject */
} QUERIES[] = {
	{"voter.list", NOTHING, "{\"by\":\"stake\"}"},
	{"voter.list", NOTHING, "{\"by\":\"reputation\"}"},
	{"delegate.list", NOTHING, "{}"},
	{"proposal.list", NOTHING, "{}"},
	{"member.list", NOTHING, "{}"},
	{"register.acts", NOTHING, "{\"pending\":true}"},
	{"registrars.get", NOTHING, "{}"},
	{"office.list", NOTHING, "{}"},
	{"meeting.list", NOTHING, "{}"},
	{"council.get", NOTHING, "{}"},
	{"council.acts", NOTHING, "{}"},
	{"params.list", NOTHING, "{}"},
	{"stats.get", NOTHING, "{}"},
	{"exposure.get", NOTHING, "{}"},
	{"alert.list", NOTHING, "{}"},
	{"proposal.forecast", NOTHING, "{\"type\":\"standard\"}"},
	{"delegation.list", ACCOUNT, "{}"},
	{"delegation.list", ACCOUNT, "{\"received\":true}"},
	{"member.get", ACCOUNT, "{}"},
	{"voter.get", ACCOUNT, "{}"},
	{"proposal.get", PROPOSAL, "{}"},
	{"proposal.forecast", PROPOSAL, "{}"},
	{"tally.get", PROPOSAL, "{}"},
	{"register.act", REGISTER_ACT, "{}"},
};

/* The linker routes clock_wall_ms() here, so that queries use block time. */
uint64_t stopped_clock(void) __asm__("__wrap_clock_wall_ms");
uint64_t stopped_clock(void)
{
	return 0;
}

/* Before PROTOCOL_DATED_NAMES, no record has the time at which a member took a
 * name, so a reload forgets which names to hide. twins.c compares stored times.
 */
void keep_later_names(void) __asm__("__wrap_call_hide_later_names");
void keep_later_names(void)
{
}

static const struct ledger *get_ledger(void *twin)
{
	return ((const struct twin *)twin)->ledger;
}

static enum err get_record(void *twin, struct bytes key,
			   struct admin_bytes *out)
{
	const struct records *all = &((const struct twin *)twin)->records;

	for (size_t i = 0; i < all->count; i++) {
		const struct bytes other = records_key(all, i);
		const struct bytes value = records_value(all, i);

		if (other.size == key.size &&
		    memcmp(other.data, key.data, key.size) == 0) {
			*out = (struct admin_bytes){
				mem_copy(value.data, value.size), value.size};
			return ERR_OK;
		}
	}
	return ERR_NOT_FOUND;
}

static size_t get_no_evidence(void *twin, struct admin_evidence *out,
			      size_t max)
{
	(void)twin;
	(void)out;
	(void)max;
	return 0;
}

/* The running twin defers the records of closed ballots. */
static enum err refuse_closed_ballots(void *twin, uint32_t number,
				      struct err_text *text)
{
	(void)twin;
	(void)number;
	return err_set(text, ERR_NOT_READY, "closed ballots are not compared");
}

static void get_status(void *twin, struct admin_status *out)
{
	(void)twin;
	(void)out;
}

static void describe_refusal(void *twin, char *out, size_t size,
			     struct bytes reason)
{
	(void)twin;
	(void)snprintf(out, size, "a reason of %zu bytes", reason.size);
}

/* The caller frees the response, which is the result or the error. */
static char *run_query(struct twin *twin, const char *method,
		       const json_t *params)
{
	static const struct admin_backend BACKEND = {
		.ledger = get_ledger,
		.state_record = get_record,
		.evidence = get_no_evidence,
		.closed_ready = refuse_closed_ballots,
		.status = get_status,
		.describe_refusal = describe_refusal,
	};
	const enum rpc_method_id id = rpc_method_find(method, strlen(method));
	struct admin_server server = {.backend = &BACKEND, .ctx = twin};
	struct admin_conn conn = {0};
	struct rpc_call call = {.server = &server,
				.conn = &conn,
				.method = rpc_method(id),
				.params = params};
	const enum err e = rpc_handle(&call, id);
	char *response = e ? strdup(error_name(e))
			   : json_dumps(call.result, JSON_COMPACT);

	json_decref(call.result);
	return response;
}

/* Returns false if the ledger has no such subject yet. */
static bool add_subject(json_t *params, enum subject subject, struct twins *t)
{
	const struct governance *g = ledger_governance(t->running.ledger);
	const uint32_t proposals = governance_proposal_count(g);
	const uint32_t acts = governance_register_count(g);
	const uint32_t account =
		dice_roll(&t->dice, governance_account_count(g));
	const uint32_t age = dice_roll(&t->dice, RECENT_PROPOSALS);

	if (subject == ACCOUNT)
		json_put(params, "account",
			 json_key(&governance_account(g, account)->key));
	else if (subject == PROPOSAL && age < proposals)
		json_put(params, "proposal", json_count(proposals - age));
	else if (subject == REGISTER_ACT && acts > 0)
		json_put(params, "act",
			 json_count(1 + dice_roll(&t->dice, acts)));
	else
		return subject == NOTHING;
	return true;
}

static void compare_query(struct twins *t, const struct query *q)
{
	json_auto_t *params = json_loads(q->params, 0, NULL);

	if (!add_subject(params, q->subject, t))
		return;

	char *running = run_query(&t->running, q->method, params);
	char *reloaded = run_query(&t->reloaded, q->method, params);
	/* Only the running twin may still have closed ballots in memory. */
	const bool is_equal = strcmp(running, reloaded) == 0 ||
			      strcmp(reloaded, error_name(ERR_NOT_READY)) == 0;

	if (!is_equal)
		fprintf(stderr, "%s\nrunning:  %s\nreloaded: %s\n", q->method,
			running, reloaded);
	twins_require(t, is_equal, "the responses differ");
	twins_require(t, strcmp(running, error_name(ERR_RPC_PARAMS)) != 0,
		      "a query has invalid parameters");
	free(running);
	free(reloaded);
}

void walk_compare_queries(struct twins *t)
{
	for (unsigned i = 0; i < QUERIES_PER_BLOCK; i++)
		compare_query(
			t,
			&QUERIES[dice_roll(
				&t->dice, sizeof(QUERIES) / sizeof(*QUERIES))]);
}
