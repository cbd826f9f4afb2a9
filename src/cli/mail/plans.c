#include "cli/mail/plans.h"

#include "base/clock.h"
#include "cli/mail/problems.h"

#include <stdlib.h>

/* A notice waits for others for at most this part of its period. */
#define HOLD_DIVISOR 10

void mail_plan_fini(struct mail_plan *p)
{
	json_decref(p->record);
	json_decref(p->notices);
}

static bool contains(const json_t *list, const json_t *value)
{
	const json_t *each;
	size_t i;

	json_array_foreach (list, i, each) {
		if (json_equal(each, value))
			return true;
	}
	return false;
}

static bool is_owed(const struct mail_sender *s, const struct mail_plan *p,
		    const json_t *notice)
{
	if (json_get_flag(notice, "urgent") !=
		    json_get_flag(p->record, "urgent") ||
	    mail_journal_is_done(&s->journal, p->record,
				 json_get_text(notice, "id"),
				 json_get_number(notice, "created_ms")))
		return false;
	return !json_get_flag(notice, "reminder") ||
	       (!json_get_flag(p->row, "no_reminders") &&
		!unsubscribe_is_chosen(&s->unsubscribe,
				       json_get_number(p->row, "recipient")));
}

/* A notice waits an hour for others to share its message, counted from the
 * previous message if that is later. In a vote of ten minutes it waits one. A
 * nomination waits only after a previous message, so that a member cannot cause
 * one message with each proposal. */
static uint64_t due_ms(const struct mail_sender *s, const struct mail_plan *p,
		       const json_t *notice)
{
	const uint64_t deadline_ms = json_get_number(notice, "deadline_ms");
	const uint64_t last_ms =
		mail_journal_time(s->journal.last_sent, p->row);
	const uint64_t time_ms = json_get_number(notice, "time_ms");
	uint64_t hold_ms = clock_span_ms(time_ms, deadline_ms) / HOLD_DIVISOR;

	/* Block time may be far ahead after a wrong clock. */
	if (json_get_flag(notice, "undelayed") ||
	    time_ms > clock_wall_ms() + MAIL_HOUR_MS)
		return 0;
	if (!deadline_ms || hold_ms > MAIL_HOUR_MS)
		hold_ms = MAIL_HOUR_MS;
	if (json_get_flag(notice, "nomination"))
		return last_ms <= clock_wall_ms() ? last_ms + hold_ms : 0;
	return hold_ms + (last_ms > time_ms && last_ms <= clock_wall_ms()
				  ? last_ms
				  : time_ms);
}

static bool has_leading_notice(const struct mail_plan *p)
{
	return json_get_flag(json_array_get(p->notices, 0), "leading");
}

/* Add the owed notices that `only` lists, or all if it is NULL. The first one
 * is a leading notice, or else has the earliest deadline. */
static void choose(const struct mail_sender *s, struct mail_plan *p,
		   const json_t *notices, const json_t *only)
{
	json_t *notice;
	size_t i;

	json_array_foreach (notices, i, notice) {
		const uint64_t deadline_ms =
			json_get_number(notice, "deadline_ms");
		size_t at = json_array_size(p->notices);

		if (!is_owed(s, p, notice) ||
		    (only && !contains(only, json_object_get(notice, "id"))))
			continue;
		if (deadline_ms && deadline_ms <= p->deadline_ms) {
			p->deadline_ms = deadline_ms;
			at = has_leading_notice(p) ? 1 : 0;
		}
		if (json_get_flag(notice, "leading"))
			at = 0;
		if (due_ms(s, p, notice) < p->due_ms)
			p->due_ms = due_ms(s, p, notice);
		json_array_insert(p->notices, at, notice);
	}
}

/* The server may refuse the text of one notice, so other notices take turns
 * with a refused message. Returns whether there are any. */
static bool choose_others(const struct mail_sender *s, struct mail_plan *p,
			  const json_t *notices, const json_t *refused)
{
	json_auto_t *others = json_array();
	json_t *notice;
	size_t i;

	json_array_foreach (notices, i, notice) {
		if (is_owed(s, p, notice) &&
		    !contains(refused, json_object_get(notice, "id")))
			json_array_append(others, notice);
	}
	if (json_array_size(others) == 0)
		return false;
	json_array_clear(p->notices);
	p->deadline_ms = UINT64_MAX;
	choose(s, p, others, NULL);
	return true;
}

/* A notice that came after the last attempt waits an hour at most, because its
 * deadline could pass during a longer pause. */
static uint64_t retry_ms(const struct mail_sender *s, const struct mail_plan *p,
			 const json_t *notices, const json_t *unsent)
{
	const uint64_t now_ms = clock_wall_ms();
	const uint64_t tried_ms = json_get_number(unsent, "time_ms");
	const uint64_t regular_ms = mail_journal_retry_ms(unsent);

	if (tried_ms > now_ms)
		return 0; /* The clock was set back. */
	if (regular_ms <= tried_ms + MAIL_HOUR_MS)
		return regular_ms;
	for (size_t i = 0; i < json_array_size(notices); i++) {
		const json_t *notice = json_array_get(notices, i);
		const uint64_t time_ms = json_get_number(notice, "time_ms");

		if (time_ms > tried_ms && time_ms <= now_ms &&
		    is_owed(s, p, notice))
			return tried_ms + MAIL_HOUR_MS;
	}
	return regular_ms;
}

/* A message that may have arrived is repeated with its Message-ID, and without
 * new notices, because a mail program may discard the repetition. */
struct mail_plan mail_plan_make(const struct mail_sender *s, json_t *row,
				const json_t *notices, bool is_urgent)
{
	struct mail_plan p = {
		.row = row,
		.record = json_pack("{s:O, s:O, s:O, s:b}", "recipient",
				    json_object_get(row, "recipient"),
				    "account", json_object_get(row, "account"),
				    "address", json_object_get(row, "address"),
				    "urgent", is_urgent),
		.notices = json_array(),
		.due_ms = UINT64_MAX,
		.deadline_ms = UINT64_MAX,
	};
	json_t *unsent = mail_journal_unsent(&s->journal, p.record);

	if (mail_refused_since_ms(unsent) > 0)
		json_put(p.record, "refused_since_ms",
			 json_u64(mail_refused_since_ms(unsent)));
	if (unsent)
		choose(s, &p, notices, json_object_get(unsent, "entries"));
	if (json_array_size(p.notices) == 0) {
		choose(s, &p, notices, NULL);
		return p;
	}
	if (!json_get_flag(unsent, "sender_refused") ||
	    !choose_others(s, &p, notices, json_object_get(unsent, "entries")))
		json_object_set(p.record, "message_id",
				json_object_get(unsent, "message_id"));
	p.due_ms = retry_ms(s, &p, notices, unsent);
	json_object_set(p.record, "deferrals",
			json_object_get(unsent, "deferrals"));
	return p;
}

enum err mail_plan_read_notices(struct mail_sender *s, json_t *row, json_t *out)
{
	json_t *member;
	enum err e =
		mail_node_member(&s->node, json_get_text(row, "key"), &member);

	json_put(row, "account",
		 json_cstring(json_get_text(member, "account")));
	if (!e)
		e = mail_notices(&s->node, &s->settings, row, member,
				 mail_journal_time(s->journal.listed, row),
				 out);
	json_decref(member);
	return e;
}

static int most_urgent_first(const void *left, const void *right)
{
	const struct mail_plan *a = left, *b = right;
	const uint64_t a_index = json_get_number(a->record, "recipient");
	const uint64_t b_index = json_get_number(b->record, "recipient");
	const uint64_t a_tries = json_get_number(a->record, "deferrals");
	const uint64_t b_tries = json_get_number(b->record, "deferrals");
	const int urgency = json_get_flag(b->record, "urgent") -
			    json_get_flag(a->record, "urgent");

	if (urgency)
		return urgency;
	if (a_tries != b_tries)
		return a_tries < b_tries ? -1 : 1;
	if (a->deadline_ms != b->deadline_ms)
		return a->deadline_ms < b->deadline_ms ? -1 : 1;
	return (a_index > b_index) - (a_index < b_index);
}

static enum err add_plans(struct mail_sender *s, json_t *row,
			  struct mail_plan *plans, size_t *count,
			  json_t *current)
{
	json_auto_t *notices = json_array();
	const enum err e = mail_plan_read_notices(s, row, notices);

	for (size_t i = 0; i < json_array_size(notices); i++)
		json_put_flag(current,
			      json_get_text(json_array_get(notices, i), "id"),
			      true);
	for (int is_urgent = 0; !e && is_urgent <= 1; is_urgent++) {
		plans[*count] = mail_plan_make(s, row, notices, is_urgent);
		if (json_array_size(plans[*count].notices) > 0)
			(*count)++;
		else
			mail_plan_fini(&plans[*count]);
	}
	return e;
}

enum err mail_plans_make(struct mail_sender *s, struct mail_plan *plans,
			 size_t *count, json_t *current)
{
	enum err e = ERR_OK;
	const char *key;
	json_t *row;
	size_t i;

	json_object_foreach (s->recipients, key, row)
		if (!e && !json_get_flag(row, "is_ambiguous"))
			e = add_plans(s, row, plans, count, current);
	json_array_foreach (s->former_recipients, i, row)
		e = e ? e : add_plans(s, row, plans, count, current);
	qsort(plans, *count, sizeof(*plans), most_urgent_first);
	return e;
}
