#include "cli/core/newer.h"

#include "admin/proven/proof.h"
#include "admin/server/public.h"
#include "base/arena.h"
#include "counting/count.h"
#include "governance/governance.h"
#include "governance/meetings/meeting.h"
#include "governance/members/members.h"
#include "ledger/genesis.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

typedef const char *name_table(uint32_t number);

/* An absent or null value is not unknown. */
static bool is_unknown(const json_t *value, name_table *name_of)
{
	if (!json_is_string(value))
		return false;
	for (uint32_t number = 0; number <= UINT8_MAX; number++) {
		const char *name = name_of(number);

		if (name && strcmp(name, json_string_value(value)) == 0)
			return false;
	}
	return true;
}

static bool has_unknown(const json_t *o, const char *field, name_table *name_of)
{
	return is_unknown(json_object_get(o, field), name_of);
}

static const char *method_name(uint32_t method)
{
	return count_method_name((enum count_method)method);
}

static bool has_newer_action(const json_t *o, const char *field)
{
	const json_t *action;
	size_t i;

	json_array_foreach (json_object_get(o, field), i, action) {
		if (has_unknown(action, "kind", action_kind_name))
			return true;
	}
	return false;
}

/* The layout also reveals a new field of a known action. */
static bool has_newer_layout(const json_t *o)
{
	const size_t digits = strlen(json_get_text(o, "actions_layout"));
	struct action actions[ACTIONS_MAX];
	struct action_list list;
	struct arena arena;
	struct bytes layout;
	bool is_newer;

	if (digits == 0)
		return false;
	arena_init(&arena, 2 * (size_t)ACTIONS_BYTES_MAX + digits);
	layout = proof_bytes(&arena, o, "actions_layout");
	is_newer = layout.data && !actions_read(&list, actions, layout);
	arena_fini(&arena);
	return is_newer;
}

/* For a proposal, a tally, an election or a ballot. */
static bool is_newer_vote(const json_t *o)
{
	const json_t *election = json_object_get(o, "election");

	return has_unknown(o, "type", proposal_type_name) ||
	       has_unknown(o, "state", proposal_state_name) ||
	       has_unknown(o, "mechanism", mechanism_name) ||
	       has_unknown(o, "choice", recorded_choice_name) ||
	       has_unknown(o, "privacy", privacy_name) ||
	       has_unknown(election, "method", method_name) ||
	       has_newer_layout(o);
}

static bool is_newer_power(const json_t *o)
{
	return is_newer_vote(json_object_get(o, "vote"));
}

static bool is_newer_council_act(const json_t *o)
{
	return has_unknown(o, "state", act_state_name) ||
	       has_newer_action(o, "actions") || has_newer_action(o, "revert");
}

static bool is_newer_register_act(const json_t *o)
{
	return has_unknown(o, "kind", register_kind_name) ||
	       has_unknown(o, "state", register_state_name);
}

static bool is_newer_meeting(const json_t *o)
{
	return has_unknown(o, "state", meeting_state_name);
}

static bool is_newer_member(const json_t *o)
{
	return has_unknown(o, "state", member_state_name);
}

static bool is_newer_delegation(const json_t *o)
{
	return has_unknown(o, "kind", delegation_kind_name);
}

static bool is_newer_param(const json_t *o)
{
	return genesis_param_find(json_get_text(o, "name")) ==
	       GENESIS_PARAM_COUNT;
}

static const struct rule {
	const char *method;
	const char *rows; /* NULL: the result itself is the record */
	bool (*is_newer)(const json_t *record);
} RULES[] = {
	{"proposal.get", NULL, is_newer_vote},
	{"proposal.list", "proposals", is_newer_vote},
	{"tally.get", NULL, is_newer_vote},
	{"election.get", NULL, is_newer_vote},
	{"vote.get", NULL, is_newer_vote},
	{"vote.list", "votes", is_newer_vote},
	{"plaintext.list", "ballots", is_newer_vote},
	{"voter.agenda", "votes", is_newer_vote},
	{"voter.ballots", "ballots", is_newer_vote},
	{"voter.power", NULL, is_newer_power},
	{"voter.power", "lent", is_newer_delegation},
	{"voter.get", "delegations", is_newer_delegation},
	{"delegation.list", "delegations", is_newer_delegation},
	{"council.act", NULL, is_newer_council_act},
	{"council.acts", "acts", is_newer_council_act},
	{"register.act", NULL, is_newer_register_act},
	{"register.acts", "acts", is_newer_register_act},
	{"meeting.get", NULL, is_newer_meeting},
	{"meeting.get", "agenda", is_newer_vote},
	{"meeting.list", "meetings", is_newer_meeting},
	{"member.get", "acts", is_newer_register_act},
	{"member.list", "members", is_newer_member},
	{"params.list", "params", is_newer_param},
	{NULL, NULL, NULL},
};

static void screen_rows(const struct rule *rule, json_t *result)
{
	json_t *rows = json_object_get(result, rule->rows), *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		if (rule->is_newer(row))
			json_array_set_new(rows, i, placeholder_new(row));
	}
}

enum err newer_screen(const struct cli *cli, const char *method,
		      json_t **result, struct admin_error *error)
{
	for (const struct rule *rule = RULES; rule->method; rule++) {
		/* No proof covers the vote in the result of voter.power. */
		if (strcmp(rule->method, method) != 0 ||
		    (cli->remote && rule->is_newer != is_newer_power))
			continue;
		if (rule->rows) {
			screen_rows(rule, *result);
		} else if (rule->is_newer(*result)) {
			json_decref(*result);
			*result = NULL;
			return newer_error(error, method);
		}
	}
	return ERR_OK;
}

static bool finds_newer(const struct rule *rule, const json_t *result)
{
	const json_t *row;
	size_t i;

	if (!rule->rows)
		return rule->is_newer(result);
	json_array_foreach (json_object_get(result, rule->rows), i, row) {
		if (rule->is_newer(row))
			return true;
	}
	return false;
}

bool newer_is_in(const char *method, const json_t *result)
{
	for (const struct rule *rule = RULES; rule->method; rule++) {
		if (strcmp(rule->method, method) == 0 &&
		    finds_newer(rule, result))
			return true;
	}
	return false;
}

void newer_screen_event(json_t *event)
{
	static const char *const KEPT[] = {"type", "height", "position",
					   "time_ms", NULL};
	json_t *kept;

	if (!has_unknown(event, "type", admin_event_name))
		return;
	kept = json_object();
	for (const char *const *name = KEPT; *name; name++)
		json_object_set(kept, *name, json_object_get(event, *name));
	json_put(kept, PLACEHOLDER_FLAG, json_true());
	json_object_clear(event);
	json_object_update_new(event, kept);
}

enum err newer_error(struct admin_error *error, const char *method)
{
	admin_error_set(error, ERR_DATA_NEWER, NULL);
	snprintf(error->message, sizeof(error->message),
		 "this record needs a newer client: %s returned a kind or "
		 "layout that this release does not know",
		 method);
	snprintf(error->hint, sizeof(error->hint),
		 "install the release of bcai-gov that the network runs");
	return ERR_DATA_NEWER;
}

int newer_refuse(struct cli *cli, const char *method, const char *parameter,
		 uint64_t number)
{
	struct admin_error error;
	json_t *record = NULL;
	const enum err e =
		cli_ask(cli, method, cli_params_number(parameter, number),
			&record, &error);

	json_decref(record);
	if (e == ERR_DATA_NEWER || e == ERR_TIMEOUT ||
	    (e && cli->remote && cli_exit_of(e) != CLI_EXIT_NOT_FOUND))
		return cli_fail(cli, &error);
	return CLI_EXIT_OK;
}

bool newer_print(const json_t *row, const char *prefix, const char *number)
{
	if (is_placeholder(row))
		printf("%s#%" PRIu64 " " NEWER_TEXT "\n", prefix,
		       json_get_number(row, number));
	return is_placeholder(row);
}
