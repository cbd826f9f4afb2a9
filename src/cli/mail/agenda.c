#include "cli/mail/agenda.h"

#include "admin/json/json.h"
#include "cli/mail/compose.h"
#include "cli/mail/message.h"
#include "governance/voting/tally.h"

#include <inttypes.h>
#include <string.h>

/* The meeting's page has the rest of a longer motion. */
#define MOTION_BYTES_MAX 8000U
#define INDENT		 "   "

static void add_paragraph(struct buffer *motion, const char *text)
{
	if (text[0])
		buffer_print(motion, "%s%s", motion->size ? "\n" : "", text);
}

/* The caller drops the text. It is empty if the operator has hidden it. */
static struct buffer *motion_of(const json_t *proposal)
{
	struct buffer *motion = buffer_new("", 0);
	const json_t *action = NULL;
	size_t i = 0;

	if (json_get_flag(proposal, "text_hidden"))
		return motion;
	add_paragraph(motion, json_get_text(proposal, "description"));
	json_array_foreach (json_object_get(proposal, "actions"), i, action)
		add_paragraph(motion, json_get_text(action, "text"));
	return motion;
}

/* Takes ownership of `motion`. */
static void add_motion(struct buffer *out, struct buffer *motion)
{
	const size_t size = mail_prefix_size(motion->data, MOTION_BYTES_MAX);

	mail_add_indented(out, motion->data, size, INDENT);
	if (size < motion->size)
		buffer_print(out, " […]");
	buffer_drop(&motion);
}

static enum err read_proposal(struct mail_node *node, uint64_t number,
			      json_t **proposal)
{
	return mail_node_call(node, "proposal.get",
			      cli_params_number("proposal", number), proposal);
}

static bool is_repeated(const json_t *meeting, const json_t *item)
{
	const json_t *terms = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(meeting, "terms"), i, terms)
		if (json_get_number(terms, "proposal") ==
		    json_get_number(item, "proposal"))
			return json_get_number(terms, "repeats") > 0;
	return false;
}

static enum err add_item(struct mail_node *node, struct buffer *out,
			 const struct mail_phrases *p, const json_t *meeting,
			 size_t position)
{
	const json_t *item = json_array_get(json_object_get(meeting, "agenda"),
					    position - 1);
	json_auto_t *proposal = NULL;
	const enum err e = read_proposal(
		node, json_get_number(item, "proposal"), &proposal);

	buffer_print(out, "\n%zu. ", position);
	mail_add_title(out, p, json_get_text(item, "title"));
	if (strcmp(json_get_text(json_object_get(proposal, "forecast"),
				 "vote_kind"),
		   "roll") == 0)
		buffer_print(out, "\n* %s", p->roll_vote);
	if (is_repeated(meeting, item))
		buffer_print(out, "\n* %s", p->second_meeting);
	add_motion(out, motion_of(proposal));
	return e;
}

static enum err read_meeting(struct mail_node *node, uint64_t number,
			     json_t **meeting)
{
	return mail_node_call(node, "meeting.get",
			      cli_params_number("meeting", number), meeting);
}

static enum err add_previous_start(struct mail_node *node, struct buffer *out,
				   const struct mail_phrases *p,
				   const json_t *meeting)
{
	json_auto_t *before = NULL;
	const enum err e = read_meeting(
		node, json_get_number(meeting, "postponed_from"), &before);

	buffer_print(out, "\n%s", p->previous_start);
	mail_add_local_time(out, json_get_number(before, "starts_ms"));
	if (json_array_size(json_object_get(meeting, "items")) <
	    json_array_size(json_object_get(before, "items")))
		buffer_print(out, "\n%s", p->items_dropped);
	return e;
}

enum err mail_agenda(struct mail_node *node, struct buffer *out,
		     const struct mail_phrases *p, uint64_t meeting)
{
	json_auto_t *found = NULL;
	enum err e = read_meeting(node, meeting, &found);
	const json_t *agenda = json_object_get(found, "agenda");

	if (json_get_number(found, "postponed_from") > 0)
		e = add_previous_start(node, out, p, found);
	buffer_print(out, "\n");
	mail_add_line(out, json_get_text(found, "place"));
	for (size_t i = 0; !e && i < json_array_size(agenda); i++)
		e = add_item(node, out, p, found, i + 1);
	return e;
}

/* Returns 0 for a parameter that was never set, which the list omits. */
static uint64_t param_value(const json_t *params, const char *name)
{
	const json_t *row = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(params, "params"), i, row)
		if (strcmp(json_get_text(row, "name"), name) == 0)
			return json_get_number(row, "value");
	return 0;
}

/* A cap on delegated voting power can leave a proxy less than one vote. In a
 * secret vote, a proxy casts separate ballots, which have no cap. */
static bool counts_proxies(const json_t *params, const json_t *proposal)
{
	const json_t *eligible =
		json_object_get(json_object_get(proposal, "tally"), "eligible");
	char name[64];

	snprintf(name, sizeof(name), "%s.carry_cap_bp",
		 json_get_text(proposal, "type"));

	const struct rules rules = {
		.carry_cap_bp = (uint16_t)param_value(params, name)};
	const struct power total = {
		.tokens = json_get_number(eligible, "voters")};
	const struct power one_vote = {.tokens = 1};
	struct power counted;

	tally_counted(&counted, &rules, &total, &one_vote);
	return counted.tokens > 0 ||
	       strcmp(json_get_text(proposal, "privacy"), "secret") == 0;
}

enum err mail_proxies(struct mail_node *node, struct buffer *out,
		      const struct mail_phrases *p, uint64_t meeting)
{
	json_auto_t *found = NULL;
	json_auto_t *params = NULL;
	enum err e =
		mail_node_call(node, "meeting.get",
			       cli_params_number("meeting", meeting), &found);
	const json_t *agenda = json_object_get(found, "agenda");
	bool is_allowed = false;

	if (!e)
		e = mail_node_call(node, "params.list", json_object(), &params);
	for (size_t i = 0; !e && !is_allowed && i < json_array_size(agenda);
	     i++) {
		json_auto_t *proposal = NULL;

		e = read_proposal(
			node,
			json_get_number(json_array_get(agenda, i), "proposal"),
			&proposal);
		is_allowed = !e && counts_proxies(params, proposal);
	}
	if (!is_allowed)
		return e;

	const uint64_t limit = param_value(params, "delegation.max_proxies");

	buffer_print(out, "\n\n%s", p->proxies);
	if (limit > 0)
		buffer_print(out, " %s%" PRIu64 ".", p->proxy_limit, limit);
	return ERR_OK;
}

enum err mail_lapsing_proxies(struct mail_node *node, struct buffer *out,
			      const struct mail_phrases *p, uint64_t meeting,
			      const char *account)
{
	json_auto_t *shared = NULL;
	json_auto_t *own = NULL;
	enum err e = read_meeting(node, meeting, &shared);
	const json_t *proxy = NULL;
	size_t i = 0;

	if (e || json_get_number(shared, "postponed_from") == 0)
		return e;
	e = mail_node_call(node, "meeting.get",
			   json_pack("{s:I, s:s}", "meeting",
				     (json_int_t)meeting, "account", account),
			   &own);
	json_array_foreach (json_object_get(own, "lapsing_proxies"), i, proxy) {
		const char *name = json_get_text(proxy, "target_name");

		buffer_print(out, "\n\n%s", p->proxy_lapses);
		mail_add_title(out, p,
			       name[0] ? name : json_get_text(proxy, "target"));
		buffer_print(out, "\n%s",
			     json_get_flag(proxy, "renewable")
				     ? p->renew_proxy
				     : p->replace_proxy);
	}
	return e;
}

enum err mail_amended_text(struct mail_node *node, struct buffer *out,
			   const struct mail_phrases *p, uint64_t number)
{
	json_auto_t *proposal = NULL;
	const enum err e = read_proposal(node, number, &proposal);
	struct buffer *motion = motion_of(proposal);
	struct buffer *safe = buffer_new("", 0);

	mail_add_unlinked(safe, motion->data);
	buffer_drop(&motion);
	if (safe->size > 0)
		buffer_print(out, "\n%s", p->amended_text);
	add_motion(out, safe);
	return e;
}

static enum err read_outlook(struct mail_node *node, uint64_t meeting,
			     json_t **outlook)
{
	return mail_node_call(node, "meeting.outlook",
			      cli_params_number("meeting", meeting), outlook);
}

enum err mail_remaining_elections(struct mail_node *node, struct buffer *out,
				  const struct mail_phrases *p,
				  uint64_t meeting)
{
	json_auto_t *outlook = NULL;
	const enum err e = read_outlook(node, meeting, &outlook);
	const json_t *item = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(outlook, "items"), i, item) {
		buffer_print(out, "\n* ");
		mail_add_title(out, p, json_get_text(item, "title"));
		buffer_print(out, "\n  %s", p->voting_period);
		mail_add_local_time(out, json_get_number(item, "opens_ms"));
		buffer_print(out, " – ");
		mail_add_local_time(out, json_get_number(item, "ends_ms"));
	}
	return e;
}

enum err mail_planned_date(struct mail_node *node, struct buffer *out,
			   const struct words *words, uint64_t meeting)
{
	const struct mail_phrases *p = mail_phrases_of(words);
	json_auto_t *plan = NULL;
	json_auto_t *before = NULL;
	enum err e = read_meeting(node, meeting, &plan);
	const uint64_t old = json_get_number(plan, "postponed_from");

	if (e || old == 0)
		return e;
	buffer_print(out, "\n%s", words->meeting_begins);
	mail_add_local_time(out, json_get_number(plan, "starts_ms"));
	e = add_previous_start(node, out, p, plan);
	if (!e)
		e = read_meeting(node, old, &before);
	if (e || !json_get_flag(before, "elections_remain"))
		return e;
	buffer_print(out, "\n%s", p->keeps_date);
	return mail_remaining_elections(node, out, p, old);
}

enum err mail_second_meeting(struct mail_node *node, struct buffer *out,
			     const struct mail_phrases *p, uint64_t meeting,
			     uint64_t proposal)
{
	json_auto_t *outlook = NULL;
	const enum err e = read_outlook(node, meeting, &outlook);
	const json_t *item = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(outlook, "missed_quorum"), i,
			    item) {
		if (json_get_number(item, "proposal") != proposal)
			continue;
		buffer_print(out, "\n%s", p->second_meeting_by);
		mail_add_local_time(out, json_get_number(item, "until_ms"));
	}
	return e;
}
