#include "cli/mail/compose.h"

#include "admin/json/json.h"
#include "base/clock.h"
#include "cli/mail/phrases.h"

#define ID_BYTES 16

void mail_add_local_time(struct buffer *out, uint64_t ms)
{
	struct tm date = words_date(ms);
	const time_t seconds = timegm(&date);
	char text[64] = "";

	if (localtime_r(&seconds, &date))
		strftime(text, sizeof(text), "%Y-%m-%d %H:%M %Z", &date);
	buffer_print(out, "%s", text);
}

static void add_heading(struct buffer *out, const json_t *notice)
{
	buffer_print(out, "%s", json_get_text(notice, "headline"));
	mail_add_line(out, json_get_text(notice, "title"));
}

static void add_notice(struct buffer *out, const json_t *notice)
{
	add_heading(out, notice);
	buffer_print(out, "\n%s", json_get_text(notice, "body"));
	if (json_get_number(notice, "deadline_ms") &&
	    !json_get_flag(notice, "hides_deadline"))
		mail_add_local_time(out,
				    json_get_number(notice, "deadline_ms"));
	buffer_print(out, "%s\n%s\n\n", json_get_text(notice, "details"),
		     json_get_text(notice, "link"));
}

/* The formal notice of a meeting gives the subject, or else the first notice.
 */
static void add_subject(struct buffer *out, const json_t *notices)
{
	const json_t *first = json_array_get(notices, 0), *chosen = first;
	size_t unnamed = json_array_size(notices) - 1;

	for (size_t i = json_array_size(notices); i-- > 0;)
		if (json_get_flag(json_array_get(notices, i), "convenes"))
			chosen = json_array_get(notices, i);
	add_heading(out, chosen);
	if (chosen != first && json_get_flag(first, "leading")) {
		buffer_print(out, " / ");
		add_heading(out, first);
		unnamed--;
	}
	if (unnamed > 0)
		buffer_print(out, " (+%zu)", unnamed);
}

static json_t *take_text(struct buffer *text)
{
	json_t *value = json_text(text->data, text->size);

	buffer_drop(&text);
	return value;
}

json_t *mail_compose(const struct mail_settings *settings, const json_t *row,
		     const json_t *notices, const char *unsubscribe_url)
{
	const char *language = json_get_text(row, "language");
	const struct mail_phrases *p = mail_phrases_of(words_find(language));
	struct buffer *subject = buffer_new("", 0), *body = buffer_new("", 0);
	const char *name = json_get_text(row, "name");
	const json_t *notice;
	size_t i;

	add_subject(subject, notices);
	if (name[0]) {
		buffer_print(body, "%s", p->greeting);
		mail_add_line(body, name);
		buffer_print(body, "%s\n\n", p->after_greeting);
	}
	json_array_foreach (notices, i, notice)
		add_notice(body, notice);
	buffer_print(body, "-- \n");
	mail_add_line(body, settings->name);
	buffer_print(body, "\n");
	if (unsubscribe_url[0])
		buffer_print(body, "%s%s\n", p->unsubscribe, unsubscribe_url);
	return json_pack("{s:s, s:s, s:s, s:s, s:o, s:o}", "name", name,
			 "address", json_get_text(row, "address"), "language",
			 language, "unsubscribe_url", unsubscribe_url,
			 "subject", take_text(subject), "body",
			 take_text(body));
}

json_t *mail_compose_test(const struct mail_settings *settings,
			  const char *address)
{
	const struct mail_phrases *p = mail_phrases_of(settings->words);
	json_t *row = json_pack("{s:o, s:s}", "address", json_cstring(address),
				"language", p->tag);
	json_t *notices =
		json_pack("[{s:s, s:o, s:s, s:s}]", "headline", p->test,
			  "title", json_cstring(settings->name), "body",
			  p->test_body, "link", settings->url);
	json_t *letter = mail_compose(settings, row, notices, "");

	json_decref(row);
	json_decref(notices);
	return letter;
}

struct buffer *mail_compose_encode(const struct mail_settings *settings,
				   const json_t *letter, const char *id)
{
	const struct mail_message message = {
		.from_name = settings->name,
		.from = settings->from,
		.reply_to = settings->reply_to,
		.to_name = json_get_text(letter, "name"),
		.to = json_get_text(letter, "address"),
		.id = id,
		.language = json_get_text(letter, "language"),
		.unsubscribe_url = json_get_text(letter, "unsubscribe_url"),
		.time_ms = clock_wall_ms(),
		.subject = json_get_text(letter, "subject"),
		.body = json_get_text(letter, "body"),
	};

	return mail_message_encode(&message);
}

json_t *mail_compose_id(void)
{
	uint8_t id[ID_BYTES];

	random_bytes(id, sizeof(id));
	return json_hex(id, sizeof(id));
}
