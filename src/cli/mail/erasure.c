#include "cli/mail/erasure.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

/* --- The listed addresses, as the keys of an object. The key "RECIPIENT
 * CHECKSUM" leads to the address that the checksum stands for. --- */

static json_t *checksum_key(const json_t *channel, const char *checksum)
{
	return json_format("%" PRIu64 " %s",
			   json_get_number(channel, "recipient"), checksum);
}

static void add_checksum(json_t *listed, const json_t *row)
{
	char erased[MAIL_ERASED_BYTES];
	json_auto_t *key = checksum_key(
		row, mail_journal_erased_address(
			     erased, json_get_text(row, "address")));

	json_object_set(listed, json_string_value(key),
			json_object_get(row, "address"));
}

static void add_listed(json_t *listed, const json_t *row)
{
	char address[MAIL_ADDRESS_BYTES];
	char folded[MAIL_ADDRESS_BYTES];

	if (mail_address_parse(address, json_get_text(row, "address")))
		json_object_set_new_nocheck(listed,
					    mail_address_fold(folded, address),
					    json_true());
}

static void add_all_listed(json_t *listed, const json_t *rows)
{
	for (size_t i = 0; i < json_array_size(rows); i++)
		add_listed(listed, json_array_get(rows, i));
}

static json_t *listed_addresses(const struct mail_sender *s)
{
	json_t *listed = json_object();
	const char *key = NULL;
	json_t *delivery = NULL;
	json_t *row = NULL;

	add_all_listed(listed, s->lists.rows);
	json_object_foreach (s->deliveries, key, delivery) {
		add_listed(listed, delivery);
		add_all_listed(listed, json_object_get(delivery, "former"));
	}
	json_object_foreach (s->recipients, key, row)
		add_checksum(listed, row);
	for (size_t i = 0; i < json_array_size(s->former_recipients); i++)
		add_checksum(listed, json_array_get(s->former_recipients, i));
	return listed;
}

/* --- Records: each function returns whether it has changed something --- */

static bool is_unlisted(const json_t *listed, const char *address)
{
	char folded[MAIL_ADDRESS_BYTES];

	return strchr(address, '@') &&
	       !json_object_get(listed, mail_address_fold(folded, address));
}

/* A reply may quote the address or the name, so only its codes stay. */
static bool erase_in_message(const json_t *listed, json_t *record)
{
	const char *address = json_get_text(record, "address");
	const char *reply = json_get_text(record, "reply");
	size_t size = 0;
	char erased[MAIL_ERASED_BYTES];

	if (!is_unlisted(listed, address))
		return false;
	for (size_t i = 1; i <= strspn(reply, "0123456789.- "); i++)
		if (isdigit((unsigned char)reply[i - 1]) &&
		    (!reply[i] || reply[i] == ' '))
			size = i;
	if (reply[0])
		json_put(record, "reply", json_text(reply, size));
	json_put(record, "address",
		 json_string(mail_journal_erased_address(erased, address)));
	return true;
}

/* The keys of the state in a record "start" are "RECIPIENT SUBJECT ADDRESS". If
 * two keys become equal, the later entry is the newer, and stays. */
static bool erase_in_state(const json_t *listed, json_t *record,
			   const char *name)
{
	json_auto_t *kept = json_object();
	const char *key = NULL;
	json_t *value = NULL;
	bool has_erased = false;

	json_object_foreach (json_object_get(record, name), key, value) {
		const char *address = key;
		char erased[MAIL_ERASED_BYTES];

		for (int i = 0; i < 2 && strchr(address, ' '); i++)
			address = strchr(address, ' ') + 1;
		if (!is_unlisted(listed, address)) {
			json_object_set(kept, key, value);
			continue;
		}
		json_auto_t *new_key = json_format(
			"%.*s%s", (int)(address - key), key,
			mail_journal_erased_address(erased, address));

		erase_in_message(listed, value);
		json_object_set(kept, json_string_value(new_key), value);
		has_erased = true;
	}
	if (has_erased)
		json_object_set(record, name, kept);
	return has_erased;
}

/* A list may have been missing or half-written for a moment. */
static bool restore_in_message(const json_t *listed, json_t *record)
{
	json_auto_t *key =
		checksum_key(record, json_get_text(record, "address"));
	json_t *address = json_object_get(listed, json_string_value(key));

	if (address)
		json_object_set(record, "address", address);
	return address != NULL;
}

static bool update_record(void *listed, json_t *record)
{
	static const char *const STATE[] = {"sent", "rejected", "unsent"};
	bool has_changed = erase_in_message(listed, record) ||
			   restore_in_message(listed, record);

	for (size_t i = 0; i < sizeof(STATE) / sizeof(*STATE); i++)
		has_changed |= erase_in_state(listed, record, STATE[i]);
	return has_changed;
}

/* The journal is evidence of the notices, so a list that cannot be read must
 * not erase its addresses. */
enum err mail_erase_unlisted(struct mail_sender *s, struct err_text *text)
{
	if (!s->smtp || s->lists.is_incomplete)
		return ERR_OK;

	json_auto_t *listed = listed_addresses(s);
	struct err_text cause = {""};

	if (json_equal(listed, s->listed))
		return ERR_OK;
	json_decref(s->listed);
	s->listed = NULL;
	/* No delivery depends on the archives, so the next round tries again.
	 */
	const enum err archives = mail_journal_rewrite_archives(
		s->settings.dir, update_record, listed, &cause);

	if (archives)
		json_push(s->problems,
			  json_format("an archive may keep unlisted "
				      "addresses: %s",
				      cause.text));

	const enum err e = mail_journal_rewrite(&s->journal, s->settings.dir,
						update_record, listed, text);

	if (!archives && !e)
		s->listed = json_incref(listed);
	return e;
}
