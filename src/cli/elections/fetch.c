#include "cli/elections/fetch.h"

#include "cli/core/network_rules.h"
#include "cli/core/saved_responses.h"
#include "cli/signing/payload.h"
#include "cli/signing/sign.h"

/* Each page has at least one round or one row of the pairwise table. */
#define PAGES_MAX (4 * COUNT_OPTIONS_MAX)

/* The verification of the record has covered the id. */
static int take_recorded(struct cli *cli, struct verified_proposal *p)
{
	const int failed =
		cli_call(cli, "proposal.get",
			 cli_params_number("proposal", p->number), &p->shown);

	if (failed || !proposal_actions(p->shown, &p->actions, &p->arena, NULL))
		return failed;
	return cli_fail_code(cli, ERR_CHECK_FAILED,
			     "the actions in the vote record are invalid");
}

static int take_proposal(struct cli *cli, struct verified_proposal *p)
{
	const char *file = cli_takes(cli, "definition")
				   ? cli_option(cli, "definition")
				   : NULL;
	struct hash genesis;
	uint64_t now_ms;

	if (saved_responses_are_used())
		return take_recorded(cli, p);
	if (!file && cli_signs_offline(cli))
		return cli_fail_code(
			cli, ERR_USAGE,
			"without a node, give --definition with the saved "
			"output of `proposal show NUMBER -o json`");

	const int failed = cli_network(cli, &genesis, &now_ms);

	if (failed)
		return failed;
	return file ? verified_proposal_load(p, cli, &genesis, file)
		    : verified_proposal_fetch(p, cli, &genesis);
}

int election_open(struct cli *cli, struct fetched_election *e)
{
	struct err_text text = {""};

	*e = (struct fetched_election){.state = NULL};
	verified_proposal_init(&e->proposal, 0);
	if (cli_word_ordinal(cli, 0, "proposals", &e->proposal.number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);

	const int failed = take_proposal(cli, &e->proposal);

	if (failed || election_of_actions(&e->definition, &e->proposal.actions))
		return failed;
	err_set(&text, ERR_USAGE, "proposal #%u is not an election",
		e->proposal.number);
	return cli_fail_with(
		cli, ERR_USAGE, text.text,
		"use `bcai-gov proposal show` and `bcai-gov vote`");
}

void election_close(struct fetched_election *e)
{
	json_decref(e->state);
	verified_proposal_fini(&e->proposal);
}

int election_run(struct cli *cli,
		 int (*command)(struct cli *, struct fetched_election *))
{
	struct fetched_election e;
	int failed = election_open(cli, &e);

	if (!failed)
		failed = command(cli, &e);
	election_close(&e);
	return failed;
}

static void append(json_t *state, const json_t *page, const char *list)
{
	json_array_extend(
		json_object_get(json_object_get(state, "result"), list),
		json_object_get(json_object_get(page, "result"), list));
}

void election_append_page(json_t *state, const json_t *page)
{
	append(state, page, "rounds");
	append(state, page, "pairwise");
}

json_t *election_lookup_counted(struct cli *cli, uint64_t number)
{
	json_t *state = rules_lookup(cli, "election.get",
				     cli_params_number("proposal", number));
	json_t *page = json_incref(state);

	for (unsigned i = 0;
	     i < PAGES_MAX && json_is_object(json_object_get(page, "result"));
	     i++) {
		json_t *cursor = json_object_get(page, "cursor"), *params;

		if (!json_is_string(cursor)) {
			json_decref(page);
			return state;
		}
		params = cli_params_number("proposal", number);
		json_put(params, "cursor", json_incref(cursor));
		json_decref(page);
		page = rules_lookup(cli, "election.get", params);
		election_append_page(state, page);
	}
	json_decref(page);
	json_decref(state);
	return NULL;
}

int election_fetch_state(struct cli *cli, struct fetched_election *e)
{
	json_t *params = cli_params_number("proposal", e->proposal.number);
	int failed = cli_next_page(cli, "election.get", params, &e->state);

	for (unsigned i = 0; !failed && json_object_get(params, "cursor");
	     i++) {
		json_t *page = NULL;

		failed = i < PAGES_MAX ? cli_next_page(cli, "election.get",
						       params, &page)
				       : cli_fail_code(cli, ERR_CHECK_FAILED,
						       "the node's result has "
						       "too many pages");
		if (!failed && !json_is_object(json_object_get(page, "result")))
			failed = cli_fail_code(cli, ERR_CHECK_FAILED,
					       "a page of the node's result is "
					       "missing or invalid");
		election_append_page(e->state, page);
		json_decref(page);
	}
	json_decref(params);
	json_object_del(e->state, "cursor");
	return failed;
}
