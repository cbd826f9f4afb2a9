#include "cli/chain/open_decisions.h"

#include "admin/json/json.h"
#include "cli/core/waiting_text.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/elections/summary.h"

#include <inttypes.h>
#include <string.h>

static bool is_listed(const json_t *decisions, uint64_t proposal, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (json_get_number(json_array_get(decisions, i), "proposal") ==
		    proposal)
			return true;
	return false;
}

/* Takes ownership of `text`. */
static void add(json_t *decisions, uint64_t proposal, json_t *text)
{
	json_push(decisions, json_pack("{soso}", "proposal", json_u64(proposal),
				       "text", text));
}

static bool add_batch(json_t *decisions, struct cli *cli, uint64_t chain,
		      uint64_t nonce)
{
	json_t *b = rules_lookup(cli, "execution.show",
				 json_pack("{soso}", "chain", json_u64(chain),
					   "nonce", json_u64(nonce)));
	const uint64_t proposal = json_get_number(b, "proposal");
	const char *cause = waiting_text_cause(b);

	if (!b)
		return false;
	if (proposal && !json_is_object(json_object_get(b, "settled")))
		add(decisions, proposal,
		    json_format("nonce %" PRIu64 ", %s", nonce,
				cause[0] ? cause : "due now"));
	json_decref(b);
	return true;
}

static bool add_proposal(json_t *decisions, struct cli *cli, uint64_t chain,
			 uint64_t number)
{
	json_t *p = rules_lookup(cli, "proposal.get",
				 cli_params_number("proposal", number));
	json_t *actions, *action;
	bool is_for_chain = false;
	size_t i;

	if (!p)
		return false;
	actions = summary_enacted_actions(p);
	json_array_foreach (actions, i, action)
		is_for_chain |= json_get_number(action, "chain") == chain;
	if (is_for_chain && strcmp(json_get_text(p, "state"), "queued") != 0)
		add(decisions, number, json_string("its vote has not ended"));
	else if (is_for_chain)
		add(decisions, number,
		    json_format("due at %s", show_time(json_get_number(
						     p, "execute_after_ms"))));
	json_decref(actions);
	json_decref(p);
	return true;
}

/* The states are read in the order in which a proposal passes through them, so
 * that a change meanwhile hides no proposal. Returns NULL after an error. */
static json_t *read_proposals(struct cli *cli)
{
	static const char *const STATES[] = {
		"submitted", "voting", "decrypting", "counting", "queued"};
	json_t *all = json_array();

	for (size_t i = 0; all && i < sizeof(STATES) / sizeof(STATES[0]); i++) {
		json_t *rows = rules_lookup_rows(
			cli, "proposal.list",
			json_pack("{ss}", "state", STATES[i]), "proposals");

		if (json_array_extend(all, rows) != 0) {
			json_decref(all);
			all = NULL;
		}
		json_decref(rows);
	}
	return all;
}

/* The proposals are read after `chain`, so a timelock that has ended meanwhile
 * hides no decision. */
json_t *open_decisions_read(struct cli *cli, const json_t *chain)
{
	const uint64_t id = json_get_number(chain, "chain");
	json_t *proposals = read_proposals(cli);
	json_t *decisions = json_array(), *row;
	bool is_complete = proposals != NULL;
	size_t i;

	for (uint64_t nonce = json_get_number(chain, "settled");
	     is_complete && nonce < json_get_number(chain, "next_nonce");
	     nonce++)
		is_complete = add_batch(decisions, cli, id, nonce);
	json_array_foreach (proposals, i, row) {
		const uint64_t number = json_get_number(row, "proposal");

		if (is_complete &&
		    !is_listed(decisions, number, json_array_size(decisions)))
			is_complete = add_proposal(decisions, cli, id, number);
	}
	json_decref(proposals);
	if (is_complete)
		return decisions;
	json_decref(decisions);
	return NULL;
}

json_t *open_decisions_numbers(const json_t *decisions)
{
	json_t *text = json_string("");
	const json_t *row;
	size_t i;

	json_array_foreach (decisions, i, row) {
		const uint64_t number = json_get_number(row, "proposal");
		json_t *before = text;

		if (is_listed(decisions, number, i))
			continue;
		text = json_format("%s%s#%" PRIu64, json_string_value(before),
				   i ? ", " : "", number);
		json_decref(before);
	}
	return text;
}

void open_decisions_report(json_t *findings, const json_t *decisions)
{
	const json_t *row;
	size_t i;

	if (!decisions)
		add_finding_warning(findings, "decision",
				    "the node did not list the decisions that "
				    "could still execute");
	json_array_foreach (decisions, i, row)
		add_finding(findings, "decision", true,
			    "proposal #%" PRIu64 " could still execute: %s",
			    json_get_number(row, "proposal"),
			    json_get_text(row, "text"));
}
