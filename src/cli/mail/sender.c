#include "cli/mail/sender.h"

#include "admin/proven/proof.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/mail/compose.h"
#include "cli/mail/deliveries.h"
#include "ledger/genesis.h"
#include "cli/server/standby.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Reminders and delegates' ballots change nothing that a poll sees. */
#define ROUND_MS UINT64_C(60000)
/* A notice waits for others for at most this part of its period. */
#define HOLD_DIVISOR 10
/* This part of the rate limit is reserved for urgent messages. */
#define RESERVE_DIVISOR 20
/* This many refused messages suggest that the server refuses all mail. */
#define REFUSALS_MAX 3

/* The next message of one channel (journal.h). */
struct plan {
	json_t *row;	 /* Borrowed. */
	json_t *record;	 /* the fields for the journal */
	json_t *notices; /* empty: there is nothing to send */
	uint64_t due_ms, deadline_ms;
};

static enum err fail(struct mail_sender *s, enum err e,
		     const struct err_text *text)
{
	if (!e)
		return ERR_OK;
	s->is_fatal = true;
	return cli_error_set(&s->error, e, text->text);
}

static enum err record(struct mail_sender *s, const char *event, json_t *fields)
{
	struct err_text text = {""};

	return fail(s,
		    mail_journal_add(&s->journal, event, clock_wall_ms(),
				     fields, &text),
		    &text);
}

enum err mail_sender_open(struct mail_sender *s, struct cli *cli,
			  bool is_writer)
{
	struct err_text text = {""};
	enum err e;

	*s = (struct mail_sender){.cli = cli,
				  .node = {cli, &s->error, json_object()}};
	mail_journal_init(&s->journal);
	e = mail_settings_read(&s->settings, cli->data_dir, &text);
	if (!e && is_writer)
		e = smtp_new(&s->smtp, &s->settings, &text);
	if (!e)
		e = mail_journal_open(&s->journal, s->settings.dir, is_writer,
				      &text);
	if (!e)
		e = roster_read(&s->deliveries, s->settings.dir,
				ROSTER_DELIVERIES_FILE, &text);
	s->stored_deliveries = json_deep_copy(s->deliveries);
	if (!e)
		e = unsubscribe_open(&s->unsubscribe, cli->data_dir, is_writer,
				     &text);
	return fail(s, e, &text);
}

void mail_sender_close(struct mail_sender *s)
{
	smtp_free(&s->smtp);
	mail_journal_fini(&s->journal);
	mail_lists_fini(&s->lists);
	json_decref(s->deliveries);
	json_decref(s->stored_deliveries);
	json_decref(s->node.shared);
	json_decref(s->states);
	json_decref(s->recipients);
	json_decref(s->former_recipients);
	json_decref(s->problems);
	json_decref(s->previews);
}

/* --- The node --- */

static enum err read_lineage(struct mail_sender *s)
{
	json_t *network;
	const enum err e = mail_node_call(&s->node, "network.get",
					  json_object(), &network);
	struct genesis head;
	struct hash hash;
	uint32_t accounts;

	if (e)
		return e;
	genesis_init(&head);
	if (proof_read_network(&head, &accounts, &hash, network, NULL))
		s->lists.lineage = head.lineage;
	genesis_fini(&head);
	json_decref(network);
	return ERR_OK;
}

/* A successor continues the journal, because accounts keep their indexes. */
static enum err check_network(struct mail_sender *s, const char *network)
{
	const char *known = s->journal.network;
	const bool is_same = strcmp(known, network) == 0;
	enum err e = is_same && s->lists.stamp ? ERR_OK : read_lineage(s);
	struct err_text text;
	struct hash old;
	json_t *fields;

	if (e || is_same)
		return e;
	if (known[0] && !(hex_decode(old.b, HASH_BYTES, known, strlen(known)) &&
			  lineage_has(&s->lists.lineage, &old)))
		return fail(s,
			    err_set(&text, ERR_DATA_OTHER_NETWORK,
				    "the journal in %s", s->settings.dir),
			    &text);
	fields = cli_params_text("network", network);
	e = record(s, known[0] ? "successor" : "start", fields);
	json_decref(fields);
	return e;
}

/* A ledger that was rolled back may need weeks to reach the height of the last
 * message again. That height therefore counts only for an hour, or until the
 * ledger records a restore. */
static bool is_behind_journal(const struct mail_sender *s, const json_t *status)
{
	return s->height < s->journal.height &&
	       mail_journal_attempts(&s->journal, clock_wall_ms()) &&
	       json_get_number(status, "restored_ms") <=
		       mail_journal_last_attempt_ms(&s->journal);
}

/* A node that is behind would miss ballots, and so cause wrong reminders. Later
 * calls get fresh responses. */
static enum err check_node(struct mail_sender *s, struct hash *genesis)
{
	json_t *status;
	enum err e;

	json_object_clear(s->node.shared);
	e = mail_node_call(&s->node, "node.status", json_object(), &status);
	if (e)
		return e;
	s->height = json_get_number(status, "height");
	if (json_get_hash(json_object_get(status, "genesis_hash"), genesis))
		e = check_network(s, json_get_text(status, "genesis_hash"));
	if (!e && (!json_get_flag(status, "synced") ||
		   json_is_false(json_object_get(status, "quorum")) ||
		   is_behind_journal(s, status)))
		e = admin_error_set(&s->error, ERR_NOT_READY,
				    "it is not in sync, has no quorum, or is "
				    "below the height in the mail journal");
	json_decref(status);
	return e;
}

static enum err add_states(struct mail_sender *s, json_t *states,
			   const char *method, json_t *params, const char *list,
			   const char *number)
{
	json_t *page, *row;
	const enum err e = mail_node_call(&s->node, method, params, &page);
	size_t i;

	json_array_foreach (json_object_get(page, list), i, row) {
		json_array_append(states, json_object_get(row, number));
		json_array_append(states, json_object_get(row, "state"));
	}
	json_decref(page);
	return e;
}

enum err mail_sender_poll(struct mail_sender *s, bool *has_changed)
{
	json_t *states = json_array();
	struct hash genesis = {{0}};
	enum err e = check_node(s, &genesis);

	if (!e)
		e = add_states(s, states, "register.acts", json_object(),
			       "acts", "act");
	if (!e)
		e = add_states(s, states, "proposal.list", json_object(),
			       "proposals", "proposal");
	s->is_standby = standby_is_on(s->cli->data_dir);
	json_push(states, json_boolean(s->is_standby));
	*has_changed = false;
	if (!e) {
		*has_changed =
			mail_lists_refresh(&s->lists, &s->settings, &genesis,
					   cli_option(s->cli, "encoding")) ||
			!json_equal(states, s->states);
		json_decref(s->states);
		s->states = json_incref(states);
	}
	json_decref(states);
	return e;
}

/* --- Recipients --- */

static void add_problem(struct mail_sender *s, const json_t *row,
			const char *problem)
{
	json_push(s->problems,
		  json_format("%s: %s", json_get_text(row, "origin"), problem));
}

/* Sets *index to -1 if the register does not have the key. */
static enum err find_index(struct mail_sender *s, const char *key,
			   json_int_t *index)
{
	json_t *member;
	const enum err e = mail_node_member(&s->node, key, &member);

	*index = e ? -1 : (json_int_t)json_get_number(member, "index");
	json_decref(member);
	return e == ERR_UNKNOWN_ACCOUNT ? ERR_OK : e;
}

/* With two addresses for one account, either could be another person's. */
static void add_recipient(struct mail_sender *s, json_t *row, json_int_t index)
{
	char key[24];
	json_t *known;

	snprintf(key, sizeof(key), "%lld", (long long)index);
	known = json_object_get(s->recipients, key);
	if (!known) {
		known = json_copy(row);
		json_object_set_new(known, "recipient", json_integer(index));
		json_put(s->recipients, key, known);
	} else if (strcasecmp(json_get_text(known, "address"),
			      json_get_text(row, "address")) == 0) {
		json_object_update_missing(known, row);
	} else {
		json_put_flag(known, "is_ambiguous", true);
		json_push(s->problems,
			  json_format("%s: the account has another address in "
				      "%s, so it gets no mail",
				      json_get_text(row, "origin"),
				      json_get_text(known, "origin")));
	}
}

static enum err match_row(struct mail_sender *s, json_t *row)
{
	const char *second_key = json_get_text(row, "second_key");
	json_int_t index, second;
	enum err e = find_index(s, json_get_text(row, "key"), &index);

	second = index;
	if (!e && index >= 0 && second_key[0])
		e = find_index(s, second_key, &second);
	if (e)
		return e;
	if (index < 0 && json_get_flag(row, "is_invitation"))
		s->unregistered++;
	else if (index < 0)
		add_problem(
			s, row,
			cli_power_token(s->cli)
				? "the holder has not linked a voting key yet"
				: "no account has this key");
	else if (second != index)
		add_problem(s, row,
			    "the invitation and the key belong to different "
			    "accounts");
	else
		add_recipient(s, row, index);
	return ERR_OK;
}

/* The time of the first match keeps older notices from being sent. A time in
 * the future comes from a wrong clock, and is replaced. */
static enum err record_new_recipients(struct mail_sender *s)
{
	json_t *fresh = json_array(), *row;
	json_t *fields = json_pack("{s:o}", "recipients", fresh);
	enum err e = ERR_OK;
	const char *key;

	json_object_foreach (s->recipients, key, row) {
		const uint64_t listed_ms =
			mail_journal_time(s->journal.listed, row);

		if (!listed_ms || listed_ms > clock_wall_ms())
			json_array_append(fresh,
					  json_object_get(row, "recipient"));
	}
	if (json_array_size(fresh) > 0)
		e = record(s, "listed", fields);
	json_decref(fields);
	return e;
}

static enum err match_rows(struct mail_sender *s)
{
	enum err e = ERR_OK;

	json_decref(s->recipients);
	json_decref(s->former_recipients);
	json_decref(s->problems);
	s->recipients = json_object();
	s->former_recipients = json_array();
	s->problems = json_copy(s->lists.problems);
	s->unregistered = 0;
	for (size_t i = 0; !e && i < json_array_size(s->lists.rows); i++)
		e = match_row(s, json_array_get(s->lists.rows, i));
	if (!e)
		e = mail_deliveries_match(s);
	return e ? e : record_new_recipients(s);
}

/* --- Plans --- */

static void plan_fini(struct plan *p)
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

static bool is_owed(const struct mail_sender *s, const struct plan *p,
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
static uint64_t due_ms(const struct mail_sender *s, const struct plan *p,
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

static bool has_leading_notice(const struct plan *p)
{
	return json_get_flag(json_array_get(p->notices, 0), "leading");
}

/* Add the owed notices that `only` lists, or all if it is NULL. The first one
 * becomes the subject: a leading notice, or else the earliest deadline. */
static void choose(const struct mail_sender *s, struct plan *p,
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
static bool choose_others(const struct mail_sender *s, struct plan *p,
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

/* A message that may have arrived is repeated with its Message-ID, and without
 * new notices, because a mail program may discard the repetition. */
static struct plan make_plan(const struct mail_sender *s, json_t *row,
			     const json_t *notices, bool is_urgent)
{
	struct plan p = {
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
	p.due_ms = mail_journal_retry_ms(unsent);
	if (p.due_ms > clock_wall_ms() + MAIL_HOUR_MS)
		p.due_ms = 0; /* The clock was set back. */
	json_object_set(p.record, "deferrals",
			json_object_get(unsent, "deferrals"));
	return p;
}

/* Also stores the account's current key in the row. */
static enum err read_notices(struct mail_sender *s, json_t *row, json_t *out)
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
	const struct plan *a = left, *b = right;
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
			  struct plan *plans, size_t *count, json_t *current)
{
	json_auto_t *notices = json_array();
	const enum err e = read_notices(s, row, notices);

	for (size_t i = 0; i < json_array_size(notices); i++)
		json_put_flag(current,
			      json_get_text(json_array_get(notices, i), "id"),
			      true);
	for (int is_urgent = 0; !e && is_urgent <= 1; is_urgent++) {
		plans[*count] = make_plan(s, row, notices, is_urgent);
		if (json_array_size(plans[*count].notices) > 0)
			(*count)++;
		else
			plan_fini(&plans[*count]);
	}
	return e;
}

/* `plans` has space for two per row. The entries of all notices become keys of
 * `current`. */
static enum err make_plans(struct mail_sender *s, struct plan *plans,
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

/* --- Delivery --- */

static json_t *entries_of(const struct plan *p)
{
	json_t *entries = json_array(), *notice;
	size_t i;

	json_array_foreach (p->notices, i, notice)
		json_array_append(entries, json_object_get(notice, "id"));
	return entries;
}

/* Warnings and invitations have no unsubscribe link, because it does not affect
 * them. */
static enum err write_letter(struct mail_sender *s, const struct plan *p,
			     json_t **letter)
{
	const char *first = json_get_text(json_array_get(p->notices, 0), "id");
	char url[UNSUBSCRIBE_URL_BYTES] = "";
	struct err_text text = {""};
	enum err e = ERR_OK;

	if (!json_get_flag(p->record, "urgent") &&
	    strncmp(first, MAIL_INVITATION, strlen(MAIL_INVITATION)) != 0)
		e = unsubscribe_link(
			&s->unsubscribe, json_get_number(p->row, "recipient"),
			s->settings.url, json_get_text(p->row, "language"), url,
			&text);
	*letter = mail_compose(&s->settings, p->row, p->notices, url);
	return fail(s, e, &text);
}

static enum err preview(struct mail_sender *s, const struct plan *p)
{
	const uint64_t now_ms = clock_wall_ms();
	json_t *letter;
	const enum err e = write_letter(s, p, &letter);
	const char *text = json_get_text(letter, "body");
	char *body = mem_copy(text, strlen(text) + 1);

	mail_mask_secrets(body);
	json_put(letter, "body", json_cstring(body));
	json_object_del(letter, "unsubscribe_url");
	json_put(letter, "entries", entries_of(p));
	json_put(letter, "due_ms",
		 json_u64(p->due_ms > now_ms ? p->due_ms : now_ms));
	json_push(s->previews, letter);
	free(body);
	return e;
}

static void leave_waiting(struct mail_sender *s, uint64_t until_ms)
{
	s->waiting++;
	if (until_ms > clock_wall_ms() && until_ms < s->next_ms)
		s->next_ms = until_ms;
}

static enum err transmit(struct mail_sender *s, struct plan *p,
			 const json_t *letter)
{
	static const char *const EVENTS[] = {
		[SMTP_SENT] = "sent",
		[SMTP_DEFERRED] = "deferred",
		[SMTP_REJECTED] = "rejected",
		[SMTP_SENDER_REFUSED] = "server_failed",
		[SMTP_SERVER_FAILED] = "server_failed",
	};
	struct buffer *message = mail_compose_encode(
		&s->settings, letter, json_get_text(p->record, "message_id"));
	struct err_text reply = {""};
	const enum smtp_outcome outcome = smtp_send(
		s->smtp, json_get_text(letter, "address"), message, &reply);
	const uint64_t deferrals = json_get_number(p->record, "deferrals");
	const bool is_refused = outcome == SMTP_SENDER_REFUSED;
	enum err e;

	buffer_drop(&message);
	json_object_set_new(p->record, "deferrals",
			    json_count(deferrals + (outcome == SMTP_DEFERRED ||
						    is_refused)));
	json_put_flag(p->record, "sender_refused", is_refused);
	json_put(p->record, "reply", json_cstring(reply.text));
	e = record(s, EVENTS[outcome], p->record);
	s->sent += outcome == SMTP_SENT;
	s->refusals_in_a_row = is_refused ? s->refusals_in_a_row + 1 : 0;
	s->is_server_down = outcome == SMTP_SERVER_FAILED ||
			    s->refusals_in_a_row >= REFUSALS_MAX;
	if (outcome != SMTP_SENT && outcome != SMTP_REJECTED)
		leave_waiting(s, mail_journal_retry_ms(mail_journal_unsent(
					 &s->journal, p->record)));
	return e;
}

static enum err send_plan(struct mail_sender *s, struct plan *p)
{
	json_t *letter;
	enum err e = write_letter(s, p, &letter);

	if (!json_object_get(p->record, "message_id"))
		json_put(p->record, "message_id", mail_compose_id());
	json_put(p->record, "entries", entries_of(p));
	json_put(p->record, "height", json_u64(s->height));
	if (!e)
		e = record(s, "sending", p->record);
	if (!e)
		e = transmit(s, p, letter);
	json_decref(letter);
	return e;
}

/* The plan is made again from fresh responses, because the member may have
 * voted, left or turned reminders off while earlier messages were sent. */
static enum err deliver(struct mail_sender *s, const struct plan *old)
{
	json_t *notices = json_array();
	struct hash genesis;
	enum err e = check_node(s, &genesis);

	if (!e)
		e = read_notices(s, old->row, notices);
	if (!e) {
		struct plan p = make_plan(s, old->row, notices,
					  json_get_flag(old->record, "urgent"));
		const bool is_repeated =
			json_object_get(p.record, "message_id") ||
			json_object_get(p.record, "deferrals");

		if (p.due_ms <= clock_wall_ms())
			e = send_plan(s, &p);
		else if (json_array_size(p.notices) > 0)
			leave_waiting(s, p.due_ms);
		/* Newer notices may have waited for the repetition. */
		s->needs_round |= is_repeated && !s->is_server_down;
		plan_fini(&p);
	}
	json_decref(notices);
	return e;
}

static bool may_send(const struct mail_sender *s, const struct plan *p)
{
	const uint64_t now_ms = clock_wall_ms();
	uint64_t limit = s->settings.per_hour;

	if (!json_get_flag(p->record, "urgent") && limit > 1)
		limit -= (limit + RESERVE_DIVISOR - 1) / RESERVE_DIVISOR;
	return s->smtp && !s->is_standby && !s->is_server_down &&
	       !*s->is_stopping && p->due_ms <= now_ms &&
	       mail_journal_attempts(&s->journal, now_ms) < limit;
}

static enum err run_plans(struct mail_sender *s, const struct plan *plans,
			  size_t count)
{
	uint64_t polled_ms = clock_mono_ms();
	bool has_changed = false;
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < count; i++) {
		if (s->previews)
			e = preview(s, &plans[i]);
		if (has_changed || !may_send(s, &plans[i])) {
			leave_waiting(s, plans[i].due_ms);
			continue;
		}
		e = deliver(s, &plans[i]);
		if (!e && clock_mono_ms() - polled_ms >= MAIL_POLL_MS) {
			e = mail_sender_poll(s, &has_changed);
			polled_ms = clock_mono_ms();
		}
	}
	s->needs_round |= has_changed;
	return e;
}

enum err mail_sender_round(struct mail_sender *s)
{
	enum err e = match_rows(s);
	const size_t rows = json_object_size(s->recipients) +
			    json_array_size(s->former_recipients);
	struct plan *plans = mem_alloc((2 * rows + 1) * sizeof(*plans));
	json_t *current = json_pack("{s:b}", MAIL_INVITATION, true);
	struct err_text text = {""};
	size_t count = 0;

	s->waiting = s->refused = s->refusals_in_a_row = 0;
	s->is_server_down = s->needs_round = false;
	s->next_ms = clock_wall_ms() + ROUND_MS;
	if (!e)
		e = make_plans(s, plans, &count, current);
	if (!e && json_object_size(s->recipients) > 0)
		e = fail(s,
			 mail_journal_rotate(&s->journal, s->settings.dir,
					     clock_wall_ms(), current, &text),
			 &text);
	json_decref(current);
	/* An address is stored before its link can be used. */
	if (!e)
		e = fail(s, mail_deliveries_report(s, &text), &text);
	if (!e)
		e = run_plans(s, plans, count);
	if (!e)
		e = fail(s, mail_deliveries_report(s, &text), &text);
	if (s->smtp)
		smtp_disconnect(s->smtp);
	for (size_t i = 0; i < count; i++) {
		s->refused += json_get_flag(
			mail_journal_unsent(&s->journal, plans[i].record),
			"sender_refused");
		plan_fini(&plans[i]);
	}
	free(plans);
	return e;
}

/* --- Problems --- */

bool mail_sender_is_blocked(const struct mail_sender *s)
{
	return s->journal.failure && s->waiting > 0 &&
	       (!json_get_flag(s->journal.failure, "sender_refused") ||
		s->refused >= REFUSALS_MAX);
}

static void add_delivery_problem(const struct mail_sender *s, json_t *out,
				 json_t *row, bool is_urgent)
{
	json_t *channel = json_copy(row);
	const json_t *unsent;
	const char *event;
	bool is_refused;

	json_put_flag(channel, "urgent", is_urgent);
	unsent = mail_journal_unsent(&s->journal, channel);
	is_refused = json_get_flag(unsent, "sender_refused");
	event = is_refused ? "deferred" : json_get_text(unsent, "event");
	if (strcmp(event, "rejected") == 0 ||
	    (mail_journal_retry_ms(unsent) && s->waiting > 0))
		json_push(out, json_format("%s: %s to %s was %s: %s",
					   json_get_text(row, "origin"),
					   is_urgent ? "a warning" : "mail",
					   json_get_text(row, "address"), event,
					   json_get_text(unsent, "reply")));
	json_decref(channel);
}

json_t *mail_sender_problems(const struct mail_sender *s)
{
	json_t *out = json_array(), *row;
	const char *key;

	if (mail_sender_is_blocked(s))
		json_push(out, json_format("cannot send through %s: %s",
					   s->settings.server,
					   json_get_text(s->journal.failure,
							 "reply")));
	if (s->is_standby)
		json_push(out, json_string(STANDBY_NOTE));
	json_array_extend(out, s->problems);
	json_object_foreach (s->recipients, key, row) {
		add_delivery_problem(s, out, row, true);
		add_delivery_problem(s, out, row, false);
	}
	return out;
}
