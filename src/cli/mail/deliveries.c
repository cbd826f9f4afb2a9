#include "cli/mail/deliveries.h"

#include "base/hex.h"
#include "cli/mail/phrases.h"
#include "http/roster.h"

#include <inttypes.h>
#include <string.h>

static bool has(const json_t *object, const char *name, const char *word)
{
	return strcmp(json_get_text(object, name), word) == 0;
}

/* Only a queued message changes its state. `reply` may be empty. */
static void settle(json_t *delivery, const char *state, const char *reply)
{
	if (!has(delivery, "mail", "queued"))
		return;
	json_put(delivery, "mail", json_string(state));
	json_object_del(delivery, "reply");
	if (reply[0])
		json_put(delivery, "reply", json_cstring(reply));
}

static bool is_same_request(const json_t *request, const json_t *delivery)
{
	return json_get_number(request, "requested_ms") ==
	       json_get_number(delivery, "requested_ms");
}

static enum err adopt(struct mail_sender *s, const char *key,
		      const json_t *request)
{
	json_auto_t *member = NULL;

	if (!json_object_get(request, "requested_ms") ||
	    is_same_request(request, json_object_get(s->deliveries, key)))
		return ERR_OK;
	const enum err e = mail_node_member(&s->node, key, &member);

	if (has(member, "state", "invited"))
		json_object_set_new(
			s->deliveries, key,
			json_pack("{s:s, s:s, s:O, s:s}", "address",
				  json_get_text(request, "address"), "language",
				  json_get_text(request, "language"),
				  "requested_ms",
				  json_object_get(request, "requested_ms"),
				  "mail", "queued"));
	s->unregistered += e == ERR_UNKNOWN_ACCOUNT;
	return e == ERR_UNKNOWN_ACCOUNT ? ERR_OK : e;
}

/* The link leads to this site, and has the name only in hexadecimal, so that a
 * registrar chooses no word of the message. */
static void put_link(const struct mail_sender *s, json_t *row,
		     const json_t *request)
{
	const char *seed = json_get_text(request, "seed");
	char link[MEMBER_LINK_BYTES];
	struct invitation invitation;

	if (!hex_decode(invitation.seed, SEED_BYTES, seed, strlen(seed)) ||
	    !hex_decode(invitation.genesis.b, HASH_BYTES, s->journal.network,
			strlen(s->journal.network)))
		return;
	invitation_write(link, s->settings.url, &invitation);
	invitation_suggest_name(link, json_get_text(request, "name"));
	json_put(row, "link", json_cstring(link));
	json_put(row, "entry",
		 json_format(MAIL_INVITATION ":%" PRIu64,
			     json_get_number(request, "requested_ms")));
}

/* Returns the account's row in s->recipients, or NULL if the delivery fails. */
static json_t *add_recipient(struct mail_sender *s, const char *key,
			     json_t *delivery, uint64_t index)
{
	const char *language = json_get_text(delivery, "language");
	const struct words *words =
		language[0] ? mail_language_find(language) : NULL;
	json_auto_t *number = json_u64(index);
	json_t *row = json_object_get(s->recipients, json_string_value(number));
	char address[MAIL_ADDRESS_BYTES];

	if (!mail_address_parse(address, json_get_text(delivery, "address"))) {
		settle(delivery, "failed", "invalid email address");
		return NULL;
	}
	if (row && (json_get_flag(row, "is_ambiguous") ||
		    strcasecmp(json_get_text(row, "address"), address) != 0)) {
		settle(delivery, "failed",
		       "the operator's list has another address for this "
		       "person");
		return NULL;
	}
	if (!row) {
		row = json_pack("{s:s, s:s, s:o, s:s, s:I}", "origin",
				ROSTER_FILE, "key", key, "address",
				json_cstring(address), "language",
				(words ? words : s->settings.words)->tag,
				"recipient", (json_int_t)index);
		json_object_set_new(s->recipients, json_string_value(number),
				    row);
	}
	json_object_set(row, "delivery", delivery);
	return row;
}

/* Whether the account still needs warnings, or notices about its appeal. */
static enum err find_need(struct mail_sender *s, const json_t *member,
			  bool *is_needed)
{
	json_auto_t *act = NULL;
	enum err e = ERR_OK;

	if (has(member, "state", "excluded") &&
	    json_get_number(member, "removed_act") > 0)
		e = mail_node_call(
			&s->node, "register.act",
			cli_params_number(
				"act", json_get_number(member, "removed_act")),
			&act);
	*is_needed = has(member, "state", "member") ||
		     json_get_flag(act, "member_may_appeal") ||
		     has(act, "appeal_state", "submitted") ||
		     has(act, "appeal_state", "voting");
	return e;
}

/* `request` is NULL if the roster no longer has it. */
static enum err match(struct mail_sender *s, const char *key, json_t *delivery,
		      const json_t *request)
{
	json_auto_t *member = NULL;
	bool is_needed = request != NULL;
	enum err e = mail_node_member(&s->node, key, &member);

	if (!e && !request)
		e = find_need(s, member, &is_needed);
	if (e && e != ERR_UNKNOWN_ACCOUNT)
		return e;
	/* A link that was mailed can be used without its row. */
	is_needed |= has(member, "state", "invited") &&
		     has(delivery, "mail", "sent");
	if (e || !is_needed) {
		json_object_del(s->deliveries, key);
		return ERR_OK;
	}
	json_t *row = add_recipient(s, key, delivery,
				    json_get_number(member, "index"));

	if (row)
		put_link(s, row, request);
	return ERR_OK;
}

/* Adopted addresses get their mail even if the roster is unreadable. */
enum err mail_deliveries_match(struct mail_sender *s)
{
	struct err_text text = {""};
	json_auto_t *roster = NULL;
	const char *key = NULL;
	json_t *value = NULL;
	void *next = NULL;
	enum err e = ERR_OK;

	if (roster_read(&roster, s->settings.dir, ROSTER_FILE, &text))
		json_push(s->problems, json_cstring(text.text));
	json_t *people = json_object_get(roster, "people");

	json_object_foreach (people, key, value)
		e = e ? e : adopt(s, key, value);
	json_object_foreach_safe(s->deliveries, next, key, value)
	{
		const json_t *request = json_object_get(people, key);

		if (!e)
			e = match(s, key, value,
				  is_same_request(request, value) ? request
								  : NULL);
	}
	return e;
}

static void take_result(const struct mail_journal *j, const json_t *row)
{
	json_t *delivery = json_object_get(row, "delivery");
	const char *entry = json_get_text(row, "entry");
	const json_t *unsent = mail_journal_unsent(j, row);

	if (!entry[0])
		return;
	json_put(delivery, "mail", json_string("queued"));
	if (mail_journal_is_sent(j, row, entry))
		settle(delivery, "sent", "");
	else if (mail_journal_is_done(j, row, entry, 0))
		settle(delivery, "failed", json_get_text(unsent, "reply"));
	else
		settle(delivery, "queued",
		       json_get_text(mail_journal_retry_ms(unsent) ? unsent
								   : j->failure,
				     "reply"));
}

enum err mail_deliveries_report(struct mail_sender *s, struct err_text *text)
{
	const char *index = NULL;
	json_t *row = NULL;

	json_object_foreach (s->recipients, index, row)
		if (!has(json_object_get(row, "delivery"), "mail", "sent"))
			take_result(&s->journal, row);
	if (!s->smtp || json_equal(s->deliveries, s->stored_deliveries))
		return ERR_OK;
	json_decref(s->stored_deliveries);
	s->stored_deliveries = json_deep_copy(s->deliveries);
	return roster_write(s->deliveries, s->settings.dir,
			    ROSTER_DELIVERIES_FILE, text);
}
