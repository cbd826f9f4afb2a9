#include "cli/mail/notices.h"

#include "base/clock.h"
#include "cli/mail/agenda.h"
#include "cli/mail/journal.h"
#include "cli/mail/phrases.h"
#include "cli/mail/results.h"
#include "governance/members/departure.h"
#include "http/feeds/news.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct collector {
	struct mail_node *node;
	const struct mail_settings *settings;
	const struct words *words;
	const char *account;
	uint64_t now_ms, since_ms;
	/* For an excluded member, the numbers of the open votes in which the
	 * member can vote; otherwise NULL. */
	json_t *votable;
	uint64_t appeal, general_appeal; /* against that exclusion, or 0 */
	/* A person without access gets meetings. An invited person also gets
	 * notices of a restore, and with a usable link also reminders. */
	bool lacks_access, is_invited;
	bool wants_only_warnings; /* at a former address */
	const char *suffix;	  /* deliveries.h */
	const char *invitation_link;
	uint64_t requested_ms; /* of the mail with that link, or 0 */
	json_t *opened;	       /* the start of each open vote, by number */
	json_t *out;
};

/* --- The node --- */

enum err mail_node_call(struct mail_node *node, const char *method,
			json_t *params, json_t **result)
{
	struct buffer *key = buffer_new(method, strlen(method));
	const bool is_shared = !json_object_get(params, "account");
	enum err e = ERR_OK;

	buffer_add_json(key, params);
	*result = json_incref(json_object_get(node->shared, key->data));
	if (*result)
		json_decref(params);
	else
		e = cli_ask(node->cli, method, params, result, node->error);
	if (e) {
		json_decref(*result);
		*result = NULL;
	} else if (is_shared) {
		json_object_set(node->shared, key->data, *result);
	}
	buffer_drop(&key);
	return e;
}

enum err mail_node_member(struct mail_node *node, const char *key,
			  json_t **member)
{
	return mail_node_call(node, "member.get",
			      cli_params_text("account", key), member);
}

/* --- Entries --- */

static bool has(const json_t *row, const char *name, const char *word)
{
	return strcmp(json_get_text(row, name), word) == 0;
}

static json_t *new_notice(const struct atom_entry *entry)
{
	json_t *notice = json_object();

	json_put(notice, "headline", json_cstring(entry->headline));
	json_put(notice, "title", json_cstring(entry->title));
	json_put(notice, "body", json_cstring(entry->body));
	json_put(notice, "time_ms", json_u64(entry->time_ms));
	json_put(notice, "deadline_ms", json_u64(entry->deadline_ms));
	json_put_flag(notice, "hides_deadline", entry->hides_deadline);
	return notice;
}

static bool is_of_meeting(const struct atom_entry *entry)
{
	return strcmp(entry->page, "meeting") == 0;
}

static bool is_restore(const struct atom_entry *entry)
{
	return strcmp(entry->kind, "site-restored") == 0;
}

static bool concerns_invited(const struct collector *c,
			     const struct atom_entry *entry)
{
	return is_of_meeting(entry) || (c->is_invited && is_restore(entry)) ||
	       (c->invitation_link && (strcmp(entry->kind, "ending") == 0 ||
				       strcmp(entry->kind, "restored") == 0));
}

static bool concerns_excluded(const struct collector *c,
			      const struct atom_entry *entry)
{
	if (is_of_meeting(entry))
		return c->appeal > 0 || json_array_size(c->votable) > 0;
	if (strcmp(entry->page, "proposal") != 0)
		return false;
	for (size_t i = 0; i < json_array_size(c->votable); i++)
		if (json_integer_value(json_array_get(c->votable, i)) ==
		    (json_int_t)entry->number)
			return true;
	return !entry->account && (entry->number == c->appeal ||
				   entry->number == c->general_appeal);
}

static bool is_wanted(const struct collector *c, const struct atom_entry *entry,
		      bool is_urgent)
{
	if (c->votable && !concerns_excluded(c, entry))
		return false;
	if (c->wants_only_warnings && !is_urgent)
		return false;
	if (c->lacks_access && !concerns_invited(c, entry))
		return false;
	if (is_urgent && strstr(entry->kind, "-requested"))
		return true;
	if (entry->deadline_ms)
		return is_urgent || entry->deadline_ms > c->now_ms;
	return entry->time_ms >= c->since_ms;
}

/* Any member can write a title, and it arrives with the community's name. */
static void put_title(const struct collector *c, json_t *notice,
		      const char *title)
{
	struct buffer *safe = buffer_new("", 0);

	mail_add_title(safe, mail_phrases_of(c->words), title);
	json_put(notice, "title", json_text(safe->data, safe->size));
	buffer_drop(&safe);
}

static enum err add_meeting(const struct collector *c, struct buffer *out,
			    uint64_t number)
{
	const struct mail_phrases *p = mail_phrases_of(c->words);
	enum err e = mail_agenda(c->node, out, p, number);

	/* An excluded member cannot name a proxy. */
	if (!e && !c->votable)
		e = mail_proxies(c->node, out, p, number);
	if (!e && !c->votable && !c->lacks_access)
		e = mail_lapsing_proxies(c->node, out, p, number, c->account);
	if (c->lacks_access)
		buffer_print(out, "\n\n%s",
			     c->invitation_link ? p->join_first
						: p->ask_for_link);
	return e;
}

static enum err add_details(const struct collector *c, struct buffer *out,
			    const struct atom_entry *entry)
{
	const struct mail_phrases *p = mail_phrases_of(c->words);
	enum err e = ERR_OK;

	if (strcmp(entry->kind, "meeting") == 0)
		return add_meeting(c, out, entry->number);
	if (entry->headline == c->words->meeting_planned)
		return mail_planned_date(c->node, out, c->words, entry->number);
	if (entry->body == c->words->election_remains)
		return mail_remaining_elections(c->node, out, p, entry->number);
	if (entry->has_options)
		e = mail_election_count(c->node, out, c->words, entry->number);
	if (!e && entry->is_amended)
		e = mail_amended_text(c->node, out, p, entry->number);
	if (!e && entry->rejected_in > 0)
		e = mail_second_meeting(c->node, out, p, entry->rejected_in,
					entry->number);
	return e;
}

/* Add the text that the feed lacks. If a call fails, the notice waits for the
 * next round. */
static bool put_details(const struct collector *c, json_t *notice,
			const struct atom_entry *entry)
{
	struct buffer *text = buffer_new("", 0);
	const enum err e = add_details(c, text, entry);

	json_put(notice, "details", json_text(text->data, text->size));
	buffer_drop(&text);
	return !e;
}

/* A reminder takes the time of the vote's opening, because its own time moves
 * when the vote is extended. A continued or restored vote gets a second
 * reminder. */
static uint64_t created_ms(const struct collector *c,
			   const struct atom_entry *entry)
{
	char number[24];

	snprintf(number, sizeof(number), "%" PRIu64, entry->number);
	if (strcmp(entry->kind, "opened") == 0 ||
	    strcmp(entry->kind, "restored") == 0 ||
	    strcmp(entry->kind, "continued") == 0)
		json_put(c->opened, number, json_u64(entry->time_ms));
	return strcmp(entry->kind, "ending") == 0
		       ? json_get_number(c->opened, number)
		       : entry->time_ms;
}

static void add_entry(void *context, const struct atom_entry *entry)
{
	const struct collector *c = context;
	const bool is_urgent =
		strncmp(entry->kind, "key-", strlen("key-")) == 0 ||
		strncmp(entry->kind, "exclu", strlen("exclu")) == 0;
	const uint64_t since_ms = created_ms(c, entry);
	json_t *notice;

	if (!is_wanted(c, entry, is_urgent))
		return;
	notice = new_notice(entry);
	if (!put_details(c, notice, entry)) {
		json_decref(notice);
		return;
	}
	put_title(c, notice, entry->title);
	/* A future time would make every delivery seem outdated. */
	json_put(notice, "created_ms",
		 json_u64(since_ms <= c->now_ms ? since_ms : 0));
	/* A new address gets again whatever the member can still act on. */
	json_put(notice, "id",
		 json_format("%s:%" PRIu64 ":%s%s", entry->page, entry->number,
			     entry->kind,
			     is_urgent || entry->deadline_ms ? c->suffix : ""));
	json_put(notice, "link",
		 json_format("%s/#/%s/%" PRIu64, c->settings->url, entry->page,
			     entry->number));
	if (c->is_invited && is_restore(entry))
		json_put(notice, "body",
			 json_format("%s\n%s", entry->body,
				     mail_phrases_of(c->words)->join_again));
	/* A notice that left without the link is repeated with it. */
	if (strcmp(entry->kind, "meeting") == 0 &&
	    c->requested_ms > entry->time_ms)
		json_put(notice, "id",
			 json_format("%s:link-%" PRIu64,
				     json_get_text(notice, "id"),
				     c->requested_ms));
	if (c->invitation_link) {
		json_put(notice, "link", json_cstring(c->invitation_link));
		if (!is_of_meeting(entry) && !is_restore(entry))
			json_put(notice, "body",
				 json_string(mail_phrases_of(c->words)
						     ->join_to_vote));
	}
	json_put_flag(notice, "urgent", is_urgent);
	json_put_flag(notice, "convenes", strcmp(entry->kind, "meeting") == 0);
	json_put_flag(notice, "reminder", strcmp(entry->kind, "ending") == 0);
	json_put_flag(notice, "nomination",
		      strcmp(entry->kind, "nominated") == 0);
	json_put_flag(notice, "undelayed",
		      is_urgent || is_of_meeting(entry) ||
			      strstr(entry->kind, "restored"));
	json_push(c->out, notice);
}

static uint64_t link_expiry_ms(const json_t *member)
{
	return json_get_number(member,
			       json_object_get(member, "link_expires_ms")
				       ? "link_expires_ms"
				       : "expires_ms");
}

/* A new link voids the link of an earlier row. */
static bool has_working_link(const struct collector *c, const json_t *row,
			     const json_t *member)
{
	const char *key = json_get_text(
		row, json_object_get(row, "link_key") ? "link_key" : "key");

	return has(member, "state", "invited") &&
	       json_object_get(row, "link") && has(member, "account", key) &&
	       link_expiry_ms(member) > c->now_ms;
}

static void add_invitation(const struct collector *c, const json_t *row,
			   const json_t *member)
{
	const struct mail_phrases *p = mail_phrases_of(c->words);
	const struct atom_entry entry = {
		.headline = p->invitation,
		.title = c->settings->name,
		.body = p->join_until,
		.deadline_ms = link_expiry_ms(member),
	};
	json_t *notice = new_notice(&entry);

	json_put(notice, "id", json_string(MAIL_INVITATION));
	/* Each request of a registrar has its own entry. */
	json_object_set(notice, "id", json_object_get(row, "entry"));
	json_object_set(notice, "link", json_object_get(row, "link"));
	json_put_flag(notice, "undelayed", true);
	json_push(c->out, notice);
}

/* Anybody who has seen a mailed link could have used it. */
static void add_joining(const struct collector *c, const json_t *row,
			const json_t *member)
{
	const struct mail_phrases *p = mail_phrases_of(c->words);
	const struct atom_entry entry = {
		.headline = p->joined,
		.title = c->settings->name,
		.body = p->object_to_joining,
		.time_ms = json_get_number(member, "joined_ms"),
	};
	const uint64_t mailed_ms = json_get_number(
		json_object_get(row, "delivery"), "requested_ms");

	/* A registrar must not divert the notice by changing the address. */
	const bool was_diverted =
		c->wants_only_warnings &&
		json_get_number(row, "changed_ms") <= entry.time_ms;

	if (entry.time_ms < c->since_ms ||
	    !(json_object_get(row, "link") || mailed_ms || was_diverted))
		return;

	json_t *notice = new_notice(&entry);

	json_put(notice, "id",
		 json_format("member:%" PRIu64 ":joined%s", entry.time_ms,
			     c->suffix));
	json_put(notice, "link", json_cstring(c->settings->url));
	json_put_flag(notice, "urgent", c->wants_only_warnings);
	/* The subject always names this notice, unless it is a warning. */
	json_put_flag(notice, "leading", !c->wants_only_warnings);
	json_put_flag(notice, "undelayed", true);
	json_push(c->out, notice);
}

/* A message takes all waiting notices with it, so this notice leaves no later
 * than the first link to the new name. */
static void add_move(const struct collector *c)
{
	const struct mail_phrases *p = mail_phrases_of(c->words);
	const struct mail_settings *s = c->settings;
	const struct atom_entry entry = {.headline = p->moved,
					 .title = s->name,
					 .body = "",
					 .time_ms = s->moved_ms};
	json_t *notice;

	if (s->moved_ms < c->since_ms || strcmp(s->former_url, s->url) == 0)
		return;
	notice = new_notice(&entry);
	json_put(notice, "id",
		 json_format("site:%" PRIu64 ":moved", s->moved_ms));
	json_put(notice, "body",
		 json_format("%s\n%s/#/me/code\n%s", p->fetch_code,
			     s->former_url, p->enter_code));
	json_put(notice, "link", json_format("%s/#/me", s->url));
	json_push(c->out, notice);
}

static void add_address_change(const struct collector *c, uint64_t changed_ms)
{
	const struct mail_phrases *p = mail_phrases_of(c->words);
	const struct atom_entry entry = {.headline = p->readdressed,
					 .title = c->settings->name,
					 .body = p->only_warnings,
					 .time_ms = changed_ms};

	if (clock_span_ms(changed_ms, c->now_ms) > NOTICE_AGE_MAX_MS)
		return;
	json_t *notice = new_notice(&entry);

	json_put(notice, "id",
		 json_format("address:%" PRIu64 ":changed%s", changed_ms,
			     c->suffix));
	json_put(notice, "link", json_cstring(c->settings->url));
	json_put_flag(notice, "urgent", true);
	json_put_flag(notice, "undelayed", true);
	json_push(c->out, notice);
}

/* Registrars record a resignation or a death as an exclusion. The member is
 * still notified, because the record could be false. */
static bool is_departure(const json_t *act)
{
	return departure_cause(json_get_text(act, "ground")) != NULL;
}

/* The reason stays out of the mail, because it may be an accusation. */
static void add_exclusion(struct collector *c, const json_t *act)
{
	const struct mail_phrases *p = mail_phrases_of(c->words);
	struct atom_entry entry = {
		.page = "act",
		.number = json_get_number(act, "act"),
		.kind = "exclusion-requested",
		.time_ms = json_get_number(act, "created_ms"),
		.headline = is_departure(act) ? p->departing : p->excluding,
		.title = "",
		.body = p->see_act,
	};

	if (!has(act, "kind", "exclude"))
		return;
	if (has(act, "state", "delayed")) {
		entry.kind = "exclusion-approved";
		entry.body = p->excluded_from;
		entry.deadline_ms = json_get_number(act, "due_ms");
	} else if (!has(act, "state", "open")) {
		entry.kind = "excluded";
		entry.headline = is_departure(act) ? p->departed : p->excluded;
		entry.time_ms = json_get_number(act, "due_ms");
		if (json_get_flag(act, "member_may_appeal"))
			entry.deadline_ms =
				json_get_number(act, "appeal_until_ms");
		if (entry.deadline_ms)
			entry.body = p->appeal_until;
	}
	add_entry(c, &entry);
}

static enum err call(void *context, const char *method, json_t *params,
		     json_t **result)
{
	const struct collector *c = context;

	return mail_node_call(c->node, method, params, result);
}

static enum err add_news(struct collector *c, const json_t *member)
{
	const struct news_reader reader = {
		.account = json_get_text(member, "account"),
		.words = c->words,
		.complete_from_ms = c->since_ms,
		.context = c,
		.call = call,
		.visit = add_entry,
	};
	enum err e;

	c->opened = json_object();
	e = news_read(&reader);
	json_decref(c->opened);
	c->opened = NULL;
	return e;
}

static enum err find_votable(struct collector *c, const json_t *member)
{
	json_auto_t *params =
		cli_params_text("account", json_get_text(member, "account"));
	enum err e = ERR_OK;

	for (bool has_more = true; has_more;) {
		json_auto_t *page = NULL;
		const json_t *vote;
		size_t i;

		e = mail_node_call(c->node, "voter.agenda", json_copy(params),
				   &page);
		json_array_foreach (json_object_get(page, "votes"), i, vote)
			if (has(vote, "state", "voting") &&
			    (json_get_flag(vote, "may_vote") ||
			     json_object_get(vote, "voting_key")))
				json_array_append(
					c->votable,
					json_object_get(vote, "proposal"));
		has_more = json_get_text(page, "cursor")[0];
		json_object_set(params, "cursor",
				json_object_get(page, "cursor"));
	}
	return e;
}

/* An excluded member gets the exclusion, the vote on an appeal against it, and
 * the votes in which the member can still vote. SPEC authority 2.2. */
static enum err add_excluded(struct collector *c, const json_t *member)
{
	const uint64_t number = json_get_number(member, "removed_act");
	json_t *act = NULL;
	enum err e;

	if (number == 0)
		return ERR_OK;
	e = mail_node_call(c->node, "register.act",
			   json_pack("{s:I}", "act", (json_int_t)number), &act);
	if (e)
		return e;
	add_exclusion(c, act);
	c->appeal = json_get_number(act, "appeal");
	/* A general appeal is no reason to write to a member who has died. */
	if (!json_get_flag(act, "departure"))
		c->general_appeal = json_get_number(act, "general_appeal");
	c->votable = json_array();
	if (!is_departure(act))
		e = find_votable(c, member);
	if (!e &&
	    (c->appeal || c->general_appeal || json_array_size(c->votable) > 0))
		e = add_news(c, member);
	json_decref(c->votable);
	json_decref(act);
	return e;
}

static uint64_t later(uint64_t a_ms, uint64_t b_ms)
{
	return a_ms > b_ms ? a_ms : b_ms;
}

enum err mail_notices(struct mail_node *node,
		      const struct mail_settings *settings, const json_t *row,
		      const json_t *member, uint64_t since_ms, json_t *out)
{
	struct collector c = {
		.node = node,
		.settings = settings,
		.words = words_find(json_get_text(row, "language")),
		.account = json_get_text(member, "account"),
		.now_ms = clock_wall_ms(),
		.wants_only_warnings =
			json_object_get(row, "changed_ms") != NULL,
		.suffix = json_get_text(row, "suffix"),
		.out = out,
	};
	const json_t *act;
	size_t i;

	c.since_ms =
		later(later(since_ms, json_get_number(member, "joined_ms")),
		      clock_span_ms(NOTICE_AGE_MAX_MS, c.now_ms));
	/* The invitation may have expired since a joining that a restore lost.
	 */
	c.is_invited = has(member, "state", "invited") ||
		       (has(member, "state", "expired") &&
			link_expiry_ms(member) > c.since_ms);
	/* Also after joining, so that a notice keeps its id. */
	c.requested_ms = json_get_number(row, "requested_ms");
	if (has_working_link(&c, row, member)) {
		add_invitation(&c, row, member);
		c.invitation_link = json_get_text(row, "link");
	}
	c.lacks_access = has(member, "state", "invited") ||
			 has(member, "state", "expired");
	if (c.wants_only_warnings)
		add_address_change(&c, json_get_number(row, "changed_ms"));
	if (c.lacks_access)
		return add_news(&c, member);
	if (has(member, "state", "excluded"))
		return add_excluded(&c, member);
	if (!has(member, "state", "member"))
		return ERR_OK;
	json_array_foreach (json_object_get(member, "acts"), i, act)
		add_exclusion(&c, act);
	add_joining(&c, row, member);
	if (!c.wants_only_warnings)
		add_move(&c);
	return add_news(&c, member);
}
