/* Waiting for a height, for a node to be synced, or for a proposal. */
#include "cli/core/cli.h"

#include "admin/schema/unknown_name.h"
#include "base/clock.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/core/retry.h"
#include "governance/types.h"
#include "cli/governance/review.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define POLL_MS	       50u
#define REMOTE_POLL_MS 500u

static uint32_t state_number(const char *name)
{
	return cli_named(name, proposal_state_name);
}

enum goal { GOAL_HEIGHT, GOAL_SYNCED, GOAL_PROPOSAL };

struct goal_of {
	enum goal kind;
	uint64_t number;       /* of the height or the proposal; what others had
				* when the node was first synced */
	const char *state;     /* of the proposal */
	uint64_t submitted_ms; /* of the proposal; 0 until it is known */
};

static enum err take_goal(const struct cli *cli, struct goal_of *g,
			  struct err_text *text)
{
	const char *word = cli->words[0];

	if (strcmp(word, "synced") == 0 && cli->word_count == 1) {
		g->kind = GOAL_SYNCED;
		return ERR_OK;
	}
	if (strcmp(word, "height") == 0 && cli->word_count == 2) {
		g->kind = GOAL_HEIGHT;
		return cli_word_number(cli, 1, &g->number, text);
	}
	if (strcmp(word, "proposal") != 0 || cli->word_count != 3)
		return err_set(text, ERR_USAGE,
			       "expected \"height N\", \"synced\" or "
			       "\"proposal NUMBER STATE\"");
	g->kind = GOAL_PROPOSAL;
	g->state = cli->words[2];
	if (state_number(g->state) == 0)
		return unknown_name_error(text, ERR_USAGE, "state", g->state,
					  proposal_state_name);
	return cli_word_number(cli, 1, &g->number, text);
}

static const char *const *goal_members(const struct goal_of *g)
{
	static const char *const NODE[] = {"height", "synced", NULL};
	static const char *const PROPOSAL[] = {"proposal", "state", "reason",
					       "voting_end_ms", NULL};

	return g->kind == GOAL_PROPOSAL ? PROPOSAL : NODE;
}

/* The position of a state in a proposal's life. The numbers of the states are
 * in that order, except that decrypting and counting follow voting. */
static uint32_t stage_of(uint32_t state)
{
	if (state == STATE_DECRYPTING)
		return 3 * STATE_VOTING + 1;
	return state == STATE_COUNTING ? 3 * STATE_VOTING + 2 : 3 * state;
}

/* What was passed stays so, whatever becomes of its actions. */
static bool is_in_state(uint32_t state, uint32_t goal)
{
	return state == goal || (goal == STATE_PASSED &&
				 stage_of(state) >= stage_of(STATE_QUEUED));
}

/* An appeal can still cancel a waiting result. */
static bool is_still_to_pass(const json_t *o, uint32_t goal)
{
	return goal == STATE_PASSED && review_shows_waiting(o);
}

/* A node is synced with a block or two to go. Whoever waited for it wants to
 * find there what was final before. */
static bool is_level(struct goal_of *g, const json_t *o)
{
	if (!json_get_flag(o, "synced"))
		return false;
	if (g->number == 0)
		g->number = json_get_number(o, "sync_target");
	return json_get_number(o, "height") >= g->number;
}

static bool is_reached(struct goal_of *g, const json_t *o)
{
	switch (g->kind) {
	case GOAL_HEIGHT:
		return json_get_number(o, "height") >= g->number;
	case GOAL_SYNCED:
		return is_level(g, o);
	case GOAL_PROPOSAL:
		return !is_still_to_pass(o, state_number(g->state)) &&
		       is_in_state(state_number(json_get_text(o, "state")),
				   state_number(g->state));
	}
	return false;
}

/* A veto is never final: a constitutional vote may bring the proposal back,
 * as passed, or to be executed when it has actions. */
static bool may_come_back(const json_t *o, uint32_t goal)
{
	const json_t *vetoes = json_object_get(o, "vetoes");

	return json_get_flag(vetoes, "cancelled_it") &&
	       (goal == STATE_PASSED ||
		(stage_of(goal) >= stage_of(STATE_QUEUED) &&
		 json_get_number(o, "action_count") > 0));
}

/* A proposal goes one way: a state that lies behind it never comes again, but
 * for a veto that is overridden. Until its end it may be cancelled, or expire.
 */
static bool is_missed(const struct goal_of *g, const json_t *o)
{
	uint32_t goal;

	if (g->kind != GOAL_PROPOSAL)
		return false;
	goal = state_number(g->state);
	if (may_come_back(o, goal) || is_still_to_pass(o, goal))
		return false;
	return json_get_number(o, "ended_ms") > 0 ||
	       (goal != STATE_CANCELLED && goal != STATE_EXPIRED &&
		stage_of(state_number(json_get_text(o, "state"))) >
			stage_of(goal));
}

static void tell_where(char *out, size_t size, const struct goal_of *g,
		       const json_t *o)
{
	if (g->kind == GOAL_PROPOSAL)
		snprintf(out, size, "proposal #%" PRIu64 " is %s%s",
			 json_get_number(o, "proposal"),
			 json_get_text(o, "state"),
			 may_come_back(o, state_number(g->state))
				 ? " by a veto, which a constitutional vote "
				   "can override"
			 : review_shows_waiting(o) ? ", and waits for appeals"
						   : "");
	else
		snprintf(out, size, "the node is at height %s, %s",
			 show_thousands(json_get_text(o, "height")),
			 json_get_flag(o, "synced") ? "in sync" : "syncing");
}

/* Report that the proposal can no longer reach the state that was waited for.
 * Returns the exit code. */
static int fail_missed(const struct cli *cli, const struct goal_of *g,
		       const json_t *o)
{
	static const struct {
		const char *reached, *wanted;
	} PHRASES[PROPOSAL_STATES + 1] = {
		[STATE_DRAFT] = {"is a draft", "be a draft"},
		[STATE_SUBMITTED] = {"is waiting for voting to open",
				     "be in the state submitted"},
		[STATE_VOTING] = {"is open for voting", "open for voting"},
		[STATE_DECRYPTING] = {"is being decrypted",
				      "be in the state decrypting"},
		[STATE_COUNTING] = {"is being counted",
				    "be in the state counting"},
		[STATE_PASSED] = {"has passed", "pass"},
		[STATE_REJECTED] = {"was rejected", "be rejected"},
		[STATE_CANCELLED] = {"was cancelled", "be cancelled"},
		[STATE_EXPIRED] = {"has expired", "expire"},
		[STATE_QUEUED] = {"is queued for execution", "be queued"},
		[STATE_EXECUTED] = {"was executed", "be executed"},
		[STATE_EXECUTION_FAILED] = {"failed to execute",
					    "fail to execute"},
	};
	const uint32_t state = state_number(json_get_text(o, "state"));
	const bool has_cause =
		state == STATE_EXPIRED && *json_get_text(o, "privacy");
	char message[ERR_TEXT_BYTES];

	snprintf(message, sizeof(message),
		 "proposal #%" PRIu64 " %s and can no longer %s%s%.80s",
		 g->number, state ? PHRASES[state].reached : "has ended",
		 PHRASES[state_number(g->state)].wanted, has_cause ? ": " : "",
		 has_cause ? json_get_text(o, "reason") : "");
	return cli_fail_with(
		cli, ERR_CHECK_FAILED, message,
		"`bcai-gov proposal show` shows the state of the proposal");
}

static void show_waited(struct cli *cli, const json_t *o)
{
	(void)cli;
	if (json_object_get(o, "proposal"))
		printf("proposal #%" PRIu64 " is %s\n",
		       json_get_number(o, "proposal"),
		       json_get_text(o, "state"));
	else
		printf("height %s, %s\n",
		       show_thousands(json_get_text(o, "height")),
		       json_get_flag(o, "synced") ? "in sync" : "syncing");
}

/* After a rollback, another proposal can have the same number. */
static bool is_other_proposal(struct goal_of *g, const json_t *o)
{
	const uint64_t submitted_ms = json_get_number(o, "submitted_ms");

	if (!g->submitted_ms)
		g->submitted_ms = submitted_ms;
	return submitted_ms && submitted_ms != g->submitted_ms;
}

static enum err ask_goal(struct cli *cli, struct goal_of *g, json_t **out,
			 struct admin_error *error)
{
	enum err e = g->kind == GOAL_PROPOSAL
			     ? cli_ask(cli, "proposal.get",
				       cli_params_number("proposal", g->number),
				       out, error)
			     : cli_ask(cli, "node.status", NULL, out, error);

	if (!e && is_other_proposal(g, *out)) {
		json_decref(*out);
		*out = NULL;
		return cli_error_set(error, ERR_CHECK_FAILED,
				     "the node's history was rolled back, and "
				     "another proposal now has this number");
	}
	/* The node may return with a lower height. */
	if (e && g->kind == GOAL_SYNCED)
		g->number = 0;
	if (e == ERR_UNREACHABLE)
		admin_client_close(&cli->client);
	return e;
}

/* A node that is just starting, or does not have the proposal yet, is waited
 * for, too. */
static int cmd_WAIT(struct cli *cli)
{
	uint64_t until = clock_mono_ms() + cli->timeout_ms;
	struct goal_of goal = {.kind = GOAL_HEIGHT};
	struct err_text text = {""};
	char where[128] = "";
	struct admin_error error;
	json_t *answer, *o;
	bool told = false;

	if (take_goal(cli, &goal, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	for (;;) {
		enum err e = ask_goal(cli, &goal, &answer, &error);

		if (e && !retry_covers(RETRY_OUTAGE | RETRY_NOT_READY, e))
			return cli_fail(cli, &error);
		if (!e && is_reached(&goal, answer))
			break;
		if (!e)
			tell_where(where, sizeof(where), &goal, answer);
		if (!e && is_missed(&goal, answer)) {
			const int code = fail_missed(cli, &goal, answer);

			json_decref(answer);
			return code;
		}
		if (!e && !told && goal.kind == GOAL_PROPOSAL &&
		    may_come_back(answer, state_number(goal.state))) {
			cli_note(cli, "%s; still waiting", where);
			told = true;
		}
		json_decref(answer);
		if (clock_mono_ms() >= until)
			return e ? cli_fail(cli, &error)
				 : cli_fail_code(cli, ERR_TIMEOUT, where);
		clock_sleep_ms(cli->remote ? REMOTE_POLL_MS : POLL_MS);
	}
	o = json_object();
	for (const char *const *m = goal_members(&goal); *m; m++)
		json_object_set(o, *m, json_object_get(answer, *m));
	json_decref(answer);
	return cli_emit(cli, o, show_waited);
}

static const struct cli_field WAIT_OUTPUT[] = {
	OUT_FROM("", "node.status"),
	OUT_FROM("", "proposal.get"),
	OUT_END,
};

const struct cli_command COMMAND_WAIT = {
	.words = "wait",
	.group = CLI_GROUP_NODE,
	.arguments_min = 1,
	.arguments_max = 3,
	.arguments = "height N | synced | proposal NUMBER STATE",
	.doc = "Wait for a height, for sync or for a proposal state",
	.details = "Waits until the node reaches height N, until it is in "
		   "sync, or until a proposal reaches STATE. Exits with 6 if "
		   "the proposal can no longer reach that state, and with 7 "
		   "when --timeout expires. A veto does not end the wait as "
		   "long as overriding it could still lead to STATE. A result "
		   "that waits for appeals counts as passed only when it is "
		   "final.",
	.output = WAIT_OUTPUT,
	.run = cmd_WAIT,
};
