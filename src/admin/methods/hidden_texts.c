#include "admin/methods/hidden_texts.h"

#include "admin/methods/values.h"
#include "base/hidden_list.h"
#include "base/span.h"
#include "governance/members/departure.h"

#include <string.h>

/* An election is called again with other candidates, so only its title and
 * description identify it. Next year's election may have the same ones. */
#define ELECTION_REPEAT_MS (90 * MS_DAY)

_Static_assert(HIDDEN_KEY_BYTES == sizeof(struct public_key), "an account key");

enum err admin_hide_texts(struct admin_server *server, const char *setting,
			  struct err_text *text)
{
	return hidden_list_parse(&server->hidden, setting, text);
}

/* admin_put_title() makes calls without a method and parameters. */
static bool needs_texts(const struct rpc_call *call)
{
	return call->method == rpc_method(RPC_PROPOSAL_GET) ||
	       json_get_flag(call->params, "proof");
}

/* Postponements, second meetings and repeated votes give a text a new number.
 */
static bool repeats(const struct proposal *p, const struct proposal *earlier)
{
	if (earlier->number > p->number ||
	    !hash_equal(&p->text_hash, &earlier->text_hash))
		return false;
	return hash_equal(&p->actions_hash, &earlier->actions_hash) ||
	       (proposal_is_election(p) && proposal_is_election(earlier) &&
		(earlier->ended_ms == 0 ||
		 p->submitted_ms <= earlier->ended_ms + ELECTION_REPEAT_MS));
}

/* An earlier election that was decided had its own candidates' statements. */
static bool is_copy(const struct proposal *p, const struct proposal *listed)
{
	if (!listed)
		return false;
	return repeats(p, listed) ||
	       (repeats(listed, p) &&
		(hash_equal(&p->actions_hash, &listed->actions_hash) ||
		 !proposal_was_opened(p) || p->state == STATE_REJECTED));
}

bool proposal_text_is_hidden(const struct rpc_call *call,
			     const struct proposal *p)
{
	const struct hidden_list *list = &call->server->hidden;

	for (size_t i = 0; i < list->count; i++) {
		const struct hidden_entry *entry = &list->entries[i];

		if (entry->kind == HIDDEN_PROPOSAL &&
		    is_copy(p, governance_proposal(call_governance(call),
						   entry->number)))
			return true;
	}
	return false;
}

bool call_hides_proposal(const struct rpc_call *call, const struct proposal *p)
{
	return proposal_text_is_hidden(call, p) && !needs_texts(call);
}

/* NOLINTNEXTLINE(misc-no-recursion): the JSON parser bounds the depth. */
void admin_hide_titles(struct admin_server *server, json_t *stored)
{
	const json_t *labels = json_object_get(stored, "labels");
	const char *name = NULL;
	json_t *part = NULL;

	if (json_object_get(stored, "title")) {
		const struct rpc_call call = {.server = server};
		const struct proposal *p = governance_proposal(
			call_governance(&call),
			(uint32_t)json_get_number(labels ? labels : stored,
						  "proposal"));

		if (p && proposal_text_is_hidden(&call, p))
			json_put(stored, "title", json_string(HIDDEN_TEXT));
	}
	json_object_foreach (stored, name, part)
		admin_hide_titles(server, part);
	for (size_t i = 0; i < json_array_size(stored); i++)
		admin_hide_titles(server, json_array_get(stored, i));
}

static bool names_account(const struct rpc_call *call,
			  const struct hidden_entry *entry, uint32_t account)
{
	uint32_t found = NO_ACCOUNT;
	struct public_key key;

	memcpy(&key, entry->key, sizeof(key));
	return governance_find_account(call_governance(call), &found, &key) &&
	       found == account;
}

/* An empty reason is replaced too, because the page of a receipt hides the
 * reason of an earlier ballot only if the current ballot has the placeholder.
 */
json_t *ballot_reason_value(const struct rpc_call *call, uint32_t proposal,
			    uint32_t account, struct bytes reason)
{
	const struct hidden_list *list = &call->server->hidden;

	for (size_t i = 0; i < list->count; i++) {
		const struct hidden_entry *entry = &list->entries[i];

		if (entry->kind == HIDDEN_BALLOT && entry->number == proposal &&
		    !needs_texts(call) && names_account(call, entry, account))
			return json_string(HIDDEN_TEXT);
	}
	return json_text(reason.data, reason.size);
}

static void hide_field(json_t *o, const char *name)
{
	if (json_get_text(o, name)[0])
		json_put(o, name, json_string(HIDDEN_TEXT));
}

static void hide_resolutions(const json_t *actions)
{
	json_t *action = NULL;
	size_t i = 0;

	json_array_foreach (actions, i, action) {
		if (strcmp(json_get_text(action, "kind"), "text") != 0)
			continue;
		hide_field(action, "text");
		hide_field(action, "words");
	}
}

/* The label of a candidate is a name, and stays. */
void definition_hide_texts(json_t *definition)
{
	json_t *option = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(definition, "options"), i, option) {
		if (!json_get_text(option, "account")[0])
			json_put(option, "label",
				 json_format(HIDDEN_TEXT " %zu", i + 1));
		hide_field(option, "description");
		hide_resolutions(json_object_get(option, "actions"));
	}
}

static bool lists_act(const struct hidden_list *list, uint64_t number)
{
	for (size_t i = 0; i < list->count; i++)
		if (list->entries[i].kind == HIDDEN_ACT &&
		    list->entries[i].number == number)
			return true;
	return false;
}

/* The first word of a departure report stays, because it decides the act's
 * rules and the mail that the member gets. */
static void hide_ground(const struct hidden_list *list, json_t *act)
{
	const char *ground = json_get_text(act, "ground");

	if (!lists_act(list, json_get_number(act, "act")))
		return;
	if (departure_cause(ground))
		json_put(act, "ground",
			 json_format("%.*s: " HIDDEN_TEXT,
				     (int)strcspn(ground, ":"), ground));
	else
		hide_field(act, "ground");
}

void call_hide_grounds(struct rpc_call *call, enum rpc_method_id method)
{
	const json_t *acts = json_object_get(call->result, "acts");

	if ((method != RPC_REGISTER_ACT && method != RPC_REGISTER_ACTS &&
	     method != RPC_MEMBER_GET) ||
	    needs_texts(call))
		return;
	hide_ground(&call->server->hidden, call->result);
	for (size_t i = 0; i < json_array_size(acts); i++)
		hide_ground(&call->server->hidden, json_array_get(acts, i));
}
