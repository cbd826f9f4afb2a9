#include "cli/mail/deliveries.h"

#include "base/clock.h"
#include "base/hex.h"
#include "cli/mail/phrases.h"
#include "http/members/roster.h"

#include <inttypes.h>
#include <string.h>

#define FORMER_ADDRESSES_MAX 8U
#define GREETING_NAME_BYTES  64U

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

static bool is_same_address(const json_t *a, const json_t *b)
{
	return strcasecmp(json_get_text(a, "address"),
			  json_get_text(b, "address")) == 0;
}

/* --- Adoption --- */

/* The earliest addresses stay, so that no series of changes displaces them. */
static void keep_former(json_t *delivery)
{
	json_t *known = NULL;
	size_t i = 0;

	if (!json_is_array(json_object_get(delivery, "former")))
		json_put(delivery, "former", json_array());
	json_t *former = json_object_get(delivery, "former");

	json_array_foreach (former, i, known)
		if (is_same_address(known, delivery)) {
			json_put(known, "changed_ms",
				 json_u64(clock_wall_ms()));
			return;
		}
	if (json_array_size(former) < FORMER_ADDRESSES_MAX)
		json_push(former,
			  json_pack("{s:s, s:s, s:o}", "address",
				    json_get_text(delivery, "address"),
				    "language",
				    json_get_text(delivery, "language"),
				    "changed_ms", json_u64(clock_wall_ms())));
}

/* Whether the member has had mail, and none has failed at this address. */
static bool was_reached(const struct mail_sender *s, const json_t *delivery,
			const json_t *member)
{
	json_auto_t *channel =
		json_pack("{s:I, s:s}", "recipient",
			  (json_int_t)json_get_number(member, "index"),
			  "address", json_get_text(delivery, "address"));

	return mail_journal_time(s->journal.last_sent, channel) > 0 &&
	       !mail_journal_unsent(&s->journal, channel);
}

/* Whether the owner of the address has the account, or has learnt of it. */
static bool is_protected(const struct mail_sender *s, const json_t *delivery,
			 const json_t *member)
{
	const bool has_access = !has(member, "state", "invited") &&
				!has(member, "state", "expired");

	return json_get_text(delivery, "address")[0] &&
	       (has_access || has(delivery, "mail", "sent") ||
		was_reached(s, delivery, member));
}

static void change_address(const struct mail_sender *s, json_t *delivery,
			   const json_t *member)
{
	if (is_protected(s, delivery, member))
		keep_former(delivery);
	json_put(delivery, "changes",
		 json_count(json_get_number(delivery, "changes") + 1));
	json_object_del(delivery, "requested_ms");
	json_object_del(delivery, "mail");
	json_object_del(delivery, "reply");
}

static bool is_listed(const json_t *member)
{
	return has(member, "state", "member") ||
	       has(member, "state", "invited") ||
	       has(member, "state", "expired");
}

/* A request waits until its link is the account's current key. */
static void take_row(json_t *delivery, const char *key, const json_t *row,
		     const json_t *member)
{
	json_t *requested = json_object_get(row, "requested_ms");

	json_put(delivery, "address",
		 json_cstring(json_get_text(row, "address")));
	json_put(delivery, "language",
		 json_cstring(json_get_text(row, "language")));
	if (!requested || is_same_request(row, delivery) ||
	    !has(member, "state", "invited") ||
	    !has(member, "account", roster_link_key(row, key)))
		return;
	json_object_set(delivery, "requested_ms", requested);
	json_put(delivery, "mail", json_string("queued"));
	json_object_del(delivery, "reply");
}

static bool is_adopted(const json_t *row, const json_t *delivery)
{
	if (!delivery)
		return !json_get_text(row, "address")[0];
	return has(delivery, "address", json_get_text(row, "address")) &&
	       has(delivery, "language", json_get_text(row, "language")) &&
	       (!json_object_get(row, "requested_ms") ||
		is_same_request(row, delivery));
}

static enum err adopt(struct mail_sender *s, const char *key, const json_t *row)
{
	json_t *delivery = json_object_get(s->deliveries, key);
	json_auto_t *member = NULL;

	if (is_adopted(row, delivery))
		return ERR_OK;
	const enum err e = mail_node_member(&s->node, key, &member);

	s->unregistered += e == ERR_UNKNOWN_ACCOUNT;
	if (e || (!delivery && !is_listed(member)))
		return e == ERR_UNKNOWN_ACCOUNT ? ERR_OK : e;
	if (!delivery) {
		delivery = json_object();
		json_put(s->deliveries, key, delivery);
	} else if (!is_same_address(row, delivery)) {
		change_address(s, delivery, member);
	}
	take_row(delivery, key, row, member);
	return ERR_OK;
}

/* --- Recipients --- */

/* The link leads to this site, and has the name only in hexadecimal, so that a
 * registrar chooses no word of the message. */
static void put_link(const struct mail_sender *s, json_t *row, const char *key,
		     const json_t *request)
{
	const char *seed = json_get_text(request, "seed");
	char link[MEMBER_LINK_BYTES];
	struct invitation invitation;

	if (!json_object_get(request, "requested_ms"))
		return;
	json_object_set(row, "requested_ms",
			json_object_get(request, "requested_ms"));
	json_put(row, "entry",
		 json_format(MAIL_INVITATION ":%" PRIu64,
			     json_get_number(request, "requested_ms")));
	if (!hex_decode(invitation.seed, SEED_BYTES, seed, strlen(seed)) ||
	    !hex_decode(invitation.genesis.b, HASH_BYTES, s->journal.network,
			strlen(s->journal.network)))
		return;
	invitation_write(link, s->settings.url, &invitation);
	invitation_suggest_name(link, json_get_text(request, "name"));
	json_put(row, "link", json_cstring(link));
	json_put(row, "link_key", json_cstring(roster_link_key(request, key)));
}

/* Returns NULL for an invalid address. `source` is a delivery or one of its
 * former addresses. */
static json_t *new_row(const struct mail_sender *s, const char *key,
		       const json_t *source, uint64_t index)
{
	const char *language = json_get_text(source, "language");
	const struct words *words =
		language[0] ? mail_language_find(language) : NULL;
	char address[MAIL_ADDRESS_BYTES];

	if (!mail_address_parse(address, json_get_text(source, "address")))
		return NULL;
	return json_pack("{s:s, s:s, s:o, s:s, s:I}", "origin", ROSTER_FILE,
			 "key", key, "address", json_cstring(address),
			 "language", (words ? words : s->settings.words)->tag,
			 "recipient", (json_int_t)index);
}

static json_t *find_recipient(const struct mail_sender *s, uint64_t index)
{
	json_auto_t *number = json_u64(index);

	return json_object_get(s->recipients, json_string_value(number));
}

static json_t *refuse(json_t *delivery, const char *problem)
{
	settle(delivery, "failed", problem);
	json_put(delivery, "problem", json_string(problem));
	return NULL;
}

/* Returns the account's row in s->recipients, or NULL if it gets no mail at
 * this address. */
static json_t *add_recipient(struct mail_sender *s, const char *key,
			     json_t *delivery, uint64_t index)
{
	const uint64_t changes = json_get_number(delivery, "changes");
	json_auto_t *fresh = new_row(s, key, delivery, index);
	json_auto_t *number = json_u64(index);
	json_t *row = find_recipient(s, index);

	json_object_del(delivery, "problem");
	if (!json_get_text(delivery, "address")[0])
		return NULL;
	if (!fresh)
		return refuse(delivery, "invalid email address");
	if (row && has(row, "origin", ROSTER_FILE))
		return refuse(delivery, "this person has an earlier row");
	if (row && (json_get_flag(row, "is_ambiguous") ||
		    !is_same_address(row, fresh)))
		return refuse(delivery, "the operator's list has another "
					"address for this person");
	if (!row) {
		row = fresh;
		json_object_set(s->recipients, json_string_value(number), row);
		if (changes > 0)
			json_put(row, "suffix",
				 json_format(":address-%" PRIu64, changes));
	}
	json_object_set(row, "delivery", delivery);
	return row;
}

static void add_former_recipients(struct mail_sender *s, const char *key,
				  const json_t *delivery, uint64_t index)
{
	const json_t *listed = find_recipient(s, index);
	const json_t *former = NULL;
	size_t i = 0;

	if (listed && !has(listed, "origin", ROSTER_FILE))
		return;
	json_array_foreach (json_object_get(delivery, "former"), i, former) {
		json_auto_t *row = new_row(s, key, former, index);

		if (!row || is_same_address(row, listed))
			continue;
		json_put(row, "suffix", json_format(":former-%zu", i + 1));
		json_put(row, "changed_ms",
			 json_u64(json_get_number(former, "changed_ms")));
		json_array_append(s->former_recipients, row);
	}
}

/* A registrar chooses this name, so it is short and cannot become a link. */
static void put_name(json_t *row, const char *name)
{
	struct buffer *safe = buffer_new("", 0);
	char brief[GREETING_NAME_BYTES + 1];

	snprintf(brief, sizeof(brief), "%.*s",
		 (int)mail_prefix_size(name, GREETING_NAME_BYTES), name);
	mail_add_unlinked(safe, brief);
	json_put(row, "shared_name", json_text(safe->data, safe->size));
	buffer_drop(&safe);
}

static const char *fold_address(char out[MAIL_ADDRESS_BYTES], const json_t *row)
{
	return mail_address_fold(out, json_get_text(row, "address"));
}

/* Only people who share an address are greeted by their name in the roster. */
static void name_sharers(struct mail_sender *s)
{
	json_auto_t *counts = json_object();
	char address[MAIL_ADDRESS_BYTES];
	const char *index = NULL;
	json_t *row = NULL;

	json_object_foreach (s->recipients, index, row) {
		fold_address(address, row);
		json_object_set_new(
			counts, address,
			json_count(json_get_number(counts, address) + 1));
	}
	json_object_foreach (s->recipients, index, row)
		if (json_get_number(counts, fold_address(address, row)) > 1 &&
		    !json_get_text(row, "name")[0])
			json_object_set(row, "name",
					json_object_get(row, "shared_name"));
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

/* `listed` is NULL if the roster no longer has the row. */
static enum err match(struct mail_sender *s, const char *key, json_t *delivery,
		      const json_t *listed)
{
	json_auto_t *member = NULL;
	bool is_needed = listed != NULL;
	enum err e = mail_node_member(&s->node, key, &member);

	if (!e && !listed)
		e = find_need(s, member, &is_needed);
	if (e && e != ERR_UNKNOWN_ACCOUNT)
		return e;
	/* A registrar can issue a new link, and vote with it. */
	is_needed |= is_listed(member) && (is_protected(s, delivery, member) ||
					   json_object_get(delivery, "former"));
	if (e || !is_needed) {
		json_object_del(s->deliveries, key);
		return ERR_OK;
	}
	const uint64_t index = json_get_number(member, "index");
	const char *name = json_get_text(listed, "name");
	json_t *row = add_recipient(s, key, delivery, index);

	add_former_recipients(s, key, delivery, index);
	if (!row)
		return ERR_OK;
	put_name(row, name[0] ? name : json_get_text(member, "name"));
	if (is_same_request(listed, delivery))
		put_link(s, row, key, listed);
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
		if (!e)
			e = match(s, key, value, json_object_get(people, key));
	}
	name_sharers(s);
	return e;
}

/* --- Results --- */

static void take_rejection(const struct mail_journal *j, const json_t *row)
{
	const json_t *unsent = mail_journal_unsent(j, row);
	json_t *delivery = json_object_get(row, "delivery");

	if (delivery && has(unsent, "event", "rejected") &&
	    !has(delivery, "mail", "failed"))
		json_put(delivery, "problem",
			 json_cstring(json_get_text(unsent, "reply")));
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

	json_object_foreach (s->recipients, index, row) {
		if (!has(json_object_get(row, "delivery"), "mail", "sent"))
			take_result(&s->journal, row);
		take_rejection(&s->journal, row);
	}
	if (!s->smtp || json_equal(s->deliveries, s->stored_deliveries))
		return ERR_OK;
	json_decref(s->stored_deliveries);
	s->stored_deliveries = json_deep_copy(s->deliveries);
	return roster_write(s->deliveries, s->settings.dir,
			    ROSTER_DELIVERIES_FILE, text);
}
