#include "cli/mail/agenda.h"

#include "admin/json/json.h"
#include "cli/mail/compose.h"
#include "cli/mail/message.h"

#include <string.h>

/* The meeting's page has the rest of a longer motion. */
#define MOTION_BYTES_MAX 8000U
#define INDENT		 "   "

static void add_paragraph(struct buffer *motion, const char *text)
{
	if (text[0])
		buffer_print(motion, "%s%s", motion->size ? "\n" : "", text);
}

static void add_motion(struct buffer *out, const json_t *proposal)
{
	struct buffer *motion = buffer_new("", 0);
	const json_t *action = NULL;
	size_t i = 0;

	add_paragraph(motion, json_get_text(proposal, "description"));
	json_array_foreach (json_object_get(proposal, "actions"), i, action)
		add_paragraph(motion, json_get_text(action, "text"));
	const size_t size = mail_prefix_size(motion->data, MOTION_BYTES_MAX);

	mail_add_indented(out, motion->data, size, INDENT);
	if (size < motion->size)
		buffer_print(out, " […]");
	buffer_drop(&motion);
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
	const enum err e = mail_node_call(
		node, "proposal.get",
		cli_params_number("proposal",
				  json_get_number(item, "proposal")),
		&proposal);

	buffer_print(out, "\n%zu. ", position);
	mail_add_unlinked(out, json_get_text(item, "title"));
	if (strcmp(json_get_text(json_object_get(proposal, "forecast"),
				 "vote_kind"),
		   "roll") == 0)
		buffer_print(out, "\n* %s", p->roll_vote);
	if (is_repeated(meeting, item))
		buffer_print(out, "\n* %s", p->second_meeting);
	add_motion(out, proposal);
	return e;
}

static enum err add_previous_start(struct mail_node *node, struct buffer *out,
				   const struct mail_phrases *p,
				   uint64_t meeting)
{
	json_auto_t *before = NULL;
	const enum err e =
		mail_node_call(node, "meeting.get",
			       cli_params_number("meeting", meeting), &before);

	buffer_print(out, "\n%s", p->previous_start);
	mail_add_local_time(out, json_get_number(before, "starts_ms"));
	return e;
}

enum err mail_agenda(struct mail_node *node, struct buffer *out,
		     const struct mail_phrases *p, uint64_t meeting)
{
	json_auto_t *found = NULL;
	enum err e =
		mail_node_call(node, "meeting.get",
			       cli_params_number("meeting", meeting), &found);
	const json_t *agenda = json_object_get(found, "agenda");
	const uint64_t before = json_get_number(found, "postponed_from");

	if (before > 0)
		e = add_previous_start(node, out, p, before);
	buffer_print(out, "\n");
	mail_add_line(out, json_get_text(found, "place"));
	for (size_t i = 0; !e && i < json_array_size(agenda); i++)
		e = add_item(node, out, p, found, i + 1);
	return e;
}

enum err mail_remaining_elections(struct mail_node *node, struct buffer *out,
				  const struct mail_phrases *p,
				  uint64_t meeting)
{
	json_auto_t *outlook = NULL;
	const enum err e =
		mail_node_call(node, "meeting.outlook",
			       cli_params_number("meeting", meeting), &outlook);
	const json_t *item = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(outlook, "items"), i, item) {
		buffer_print(out, "\n* ");
		mail_add_unlinked(out, json_get_text(item, "title"));
		buffer_print(out, "\n  %s", p->voting_period);
		mail_add_local_time(out, json_get_number(item, "opens_ms"));
		buffer_print(out, " – ");
		mail_add_local_time(out, json_get_number(item, "ends_ms"));
	}
	return e;
}

enum err mail_second_meeting(struct mail_node *node, struct buffer *out,
			     const struct mail_phrases *p, uint64_t meeting,
			     uint64_t proposal)
{
	json_auto_t *outlook = NULL;
	const enum err e =
		mail_node_call(node, "meeting.outlook",
			       cli_params_number("meeting", meeting), &outlook);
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
