/* Tests of the mail client's encoder, journal, lists and settings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "cli/mail/erasure.h"
#include "cli/mail/journal.h"
#include "cli/mail/lists.h"
#include "cli/mail/smtp.h"
#include "http/feeds/news.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/unit/support/suite.h"

#define HEX16(d) d d d d d d d d d d d d d d d d
#define HEX64(d) HEX16(d d d d)
#define LINK	 "/#/join/" HEX64("a") "/" HEX64("0")
#define REQUIRED "from: a@example.org\nurl: https://example.org/\n"
#define SMTPS	 "server: smtps://example.org\n"

static void assert_has(const char *text, const char *part)
{
	if (!strstr(text, part))
		fail_msg("\"%s\" is not in:\n%s", part, text);
}

/* --- The encoder --- */

static struct buffer *encode(const char *name, const char *subject,
			     const char *body)
{
	const struct mail_message m = {
		.from_name = "Club",
		.from = "club@example.org",
		.reply_to = "",
		.to_name = name,
		.to = "ana@example.org",
		.id = "7",
		.language = "en",
		.unsubscribe_url = "",
		.time_ms = UINT64_C(1798761600000),
		.subject = subject,
		.body = body,
	};

	return mail_message_encode(&m);
}

static void plain_message_is_exact(void **state)
{
	struct buffer *m = encode("Rao, Dev", "Passed: Roof", "Hello\n");

	(void)state;
	assert_string_equal(m->data,
			    "Date: Fri, 1 Jan 2027 00:00:00 +0000\r\n"
			    "From: \"Club\"\r\n <club@example.org>\r\n"
			    "To: \"Rao, Dev\"\r\n <ana@example.org>\r\n"
			    "Subject: Passed: Roof\r\n"
			    "Message-ID: <7@example.org>\r\n"
			    "Auto-Submitted: auto-generated\r\n"
			    "MIME-Version: 1.0\r\n"
			    "Content-Language: en\r\n"
			    "Content-Type: text/plain; charset=utf-8\r\n"
			    "Content-Transfer-Encoding: quoted-printable\r\n"
			    "\r\nHello\r\n");
	buffer_drop(&m);
}

static void user_text_stays_text(void **state)
{
	struct buffer *m = encode("\"<x@y>", "a\r\nBcc: =?b?=", ".\r\n. \né=");

	(void)state;
	assert_has(m->data, "To: =?utf-8?Q?=22=3Cx=40y=3E?=\r\n <ana@");
	assert_has(m->data,
		   "Subject: =?utf-8?Q?a__Bcc=3A_=3D=3Fb=3F=3D?=\r\nMessage");
	assert_has(m->data, "\r\n\r\n=2E=0D\r\n=2E=20\r\n=C3=A9=3D\r\n");
	buffer_drop(&m);
}

static void motions_stay_indented_and_whole(void **state)
{
	static const char MOTION[] = "Fee\r55 €\n\n-- \nBoard";
	struct buffer *out = buffer_new("", 0);

	(void)state;
	mail_add_indented(out, MOTION, strlen(MOTION), "  ");
	assert_string_equal(out->data, "\n  Fee 55 €\n\n  -- \n  Board");
	assert_int_equal(mail_prefix_size("5€", 3), 1);
	assert_int_equal(mail_prefix_size("5€", 4), 4);
	assert_int_equal(mail_prefix_size("5€", 9), 4);
	buffer_drop(&out);
}

static void titles_contain_no_link(void **state)
{
	static const char *const CASES[][2] = {
		{"Renew at https://example.org/a",
		 "Renew at https[:]//example[.]org/a"},
		{"www.example.рф", "www[.]example[.]рф"},
		{"No. 3.1: z.B. 5.000 €... ok.",
		 "No. 3.1: z.B. 5.000 €... ok."},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct buffer *out = buffer_new("", 0);

		mail_add_unlinked(out, CASES[i][0]);
		assert_string_equal(out->data, CASES[i][1]);
		buffer_drop(&out);
	}
}

static void long_text_is_folded_between_characters(void **state)
{
	struct buffer *m = encode("", "x" HEX64("🗳"), HEX64("..."));

	(void)state;
	assert_has(m->data, "=B3?=\r\n =?utf-8?Q?=F0");
	assert_null(strstr(m->data, "?Q?=9"));
	assert_null(strstr(m->data, "?Q?=B"));
	assert_null(strstr(m->data, "\n."));
	for (const char *at = m->data; *at; at = strchr(at, '\n') + 1)
		assert_in_range(strcspn(at, "\r"), 0, 76);
	buffer_drop(&m);
}

static void addresses_are_read_or_refused(void **state)
{
	static const char *const GOOD[][2] = {
		{" Ana.B+x@Example.ORG ", "Ana.B+x@example.org"},
		{"Rao, Dev <dev@example.org>", "dev@example.org"},
		{"mailto:o'neil@example.org", "o'neil@example.org"},
		{"zoë@Bücher.example", "zoë@xn--bcher-kva.example"},
	};
	static const char *const BAD[] = {
		"ana",		"@example.org",	   "ana@",
		"a b@c.org",	"a@b.org c@d.org", "a@b.org\r\nDATA",
		"a\r\nb@c.org", "a@b..org",	   "a@b.org/c",
		"a>@b.org",	"a@b,org",	   "x" HEX64("a") "@b.org",
	};
	char out[MAIL_ADDRESS_BYTES];

	(void)state;
	for (size_t i = 0; i < sizeof(GOOD) / sizeof(GOOD[0]); i++) {
		assert_true(mail_address_parse(out, GOOD[i][0]));
		assert_string_equal(out, GOOD[i][1]);
	}
	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++) {
		if (mail_address_parse(out, BAD[i]))
			fail_msg("accepted %s", BAD[i]);
	}
}

/* --- The journal --- */

static json_t *message_to(const char *address)
{
	return json_pack("{s:i, s:s, s:s, s:[s, s]}", "recipient", 3, "address",
			 address, "message_id", "m", "entries", MAIL_INVITATION,
			 "proposal:1:opened");
}

static void add(struct mail_journal *j, const char *event, uint64_t ms,
		json_t *fields)
{
	struct err_text text;

	assert_int_equal(mail_journal_add(j, event, ms, fields, &text), ERR_OK);
}

static enum err begin(struct mail_journal *j, const char *dir)
{
	json_t *fields = json_pack("{s:s}", "network", "ab");
	struct err_text text;
	enum err e = ERR_OK;

	mail_journal_init(j);
	if (dir)
		e = mail_journal_open(j, dir, true, &text);
	if (!e && !j->network[0])
		add(j, "start", 1, fields);
	json_decref(fields);
	return e;
}

static void a_deleted_journal_accepts_no_record(void **state)
{
	char dir[] = "/tmp/test_mail.XXXXXX";
	json_t *m = message_to("a@example.org");
	struct mail_journal j;

	(void)state;
	assert_int_equal(begin(&j, mkdtemp(dir)), ERR_OK);
	assert_false(file_remove_tree("/tmp", strrchr(dir, '/') + 1, NULL));
	assert_int_equal(mail_journal_add(&j, "sending", 2, m, NULL), ERR_IO);
	mail_journal_fini(&j);
	json_decref(m);
}

static bool has_address(const char *path, const char *address)
{
	char content[4096] = "";
	FILE *in = fopen(path, "re");

	assert_non_null(in);
	assert_true(fread(content, 1, sizeof(content) - 1, in) > 0);
	fclose(in);
	return strstr(content, address) != NULL;
}

static void failed_erasure_is_repeated(void **state)
{
	char path[FILE_PATH_BYTES], away[FILE_PATH_BYTES];
	json_auto_t *m = message_to("gone@example.org");
	/* An erasure only checks that there is a client. */
	struct mail_sender s = {.smtp = (void *)m,
				.settings.dir = "/tmp/test_mail.XXXXXX"};
	char *dir = s.settings.dir;
	struct err_text text;

	(void)state;
	assert_int_equal(begin(&s.journal, mkdtemp(dir)), ERR_OK);
	add(&s.journal, "sending", 2, m);
	assert_false(file_path(path, dir, "journal.ndjson"));
	assert_false(file_path(away, dir, "away"));

	assert_false(rename(path, away));
	assert_int_not_equal(mail_erase_unlisted(&s, &text), ERR_OK);
	assert_false(rename(away, path));
	assert_true(has_address(path, "gone@example.org"));

	assert_int_equal(mail_erase_unlisted(&s, &text), ERR_OK);
	assert_false(has_address(path, "gone@example.org"));
	json_decref(s.listed);
	mail_journal_fini(&s.journal);
	assert_false(file_remove_tree("/tmp", strrchr(dir, '/') + 1, NULL));
}

static void journal_survives_any_truncation(void **state)
{
	char dir[] = "/tmp/test_mail.XXXXXX", path[FILE_PATH_BYTES];
	json_t *m = message_to("a@example.org");
	struct mail_journal j, other;
	struct err_text text;
	size_t size, lines = 0;
	uint8_t *data;

	(void)state;
	assert_false(file_path(path, mkdtemp(dir), "journal.ndjson"));
	assert_int_equal(begin(&j, dir), ERR_OK);
	add(&j, "sending", 2, m);
	add(&j, "sent", 3, m);
	assert_true(roster_has_sender(dir));
	assert_int_equal(begin(&other, dir), ERR_DATA_LOCKED);
	mail_journal_fini(&other);
	mail_journal_fini(&j);
	assert_false(roster_has_sender(dir));
	assert_false(file_read(&data, &size, path, 4096, &text));
	for (size_t cut = 1; cut <= size; cut++) {
		FILE *in = fmemopen(data, cut, "r");
		uint64_t used;

		lines += data[cut - 1] == '\n';
		mail_journal_init(&j);
		assert_false(mail_journal_load(&j, in, &used, &text));
		assert_int_equal(
			mail_journal_is_done(&j, m, MAIL_INVITATION, 0),
			lines == 3);
		assert_int_equal(mail_journal_unsent(&j, m) != NULL,
				 lines == 2);
		mail_journal_fini(&j);
		fclose(in);
	}
	/* A writer removes the torn record before it appends. */
	assert_false(truncate(path, (off_t)size - 9));
	assert_int_equal(begin(&j, dir), ERR_OK);
	add(&j, "sent", 4, m);
	mail_journal_fini(&j);
	assert_int_equal(begin(&j, dir), ERR_OK);
	assert_true(mail_journal_is_done(&j, m, MAIL_INVITATION, 0));
	mail_journal_fini(&j);

	data[size / 2] = '\n';
	assert_false(file_replace(path, data, size, 0600, &text));
	assert_int_equal(begin(&j, dir), ERR_DATA_DAMAGED);
	mail_journal_fini(&j);
	assert_false(file_replace(path, "{\"format\":2}\n", 13, 0600, &text));
	assert_int_equal(begin(&j, dir), ERR_DATA_NEWER);
	mail_journal_fini(&j);
	assert_false(unlink(path) || rmdir(dir));
	free(data);
	json_decref(m);
}

static void corrected_address_gets_what_is_missing(void **state)
{
	json_t *typo = message_to("a@exmple.org");
	json_t *right = message_to("a@example.org");
	struct mail_journal j;

	(void)state;
	assert_int_equal(begin(&j, NULL), ERR_OK);
	add(&j, "rejected", 2, typo);
	assert_true(mail_journal_is_done(&j, typo, "proposal:1:opened", 0));
	assert_false(mail_journal_is_done(&j, right, "proposal:1:opened", 0));
	add(&j, "retry", 3, NULL);
	assert_false(mail_journal_is_done(&j, typo, "proposal:1:opened", 0));
	add(&j, "sent", 4, typo);
	assert_true(mail_journal_is_done(&j, right, "proposal:1:opened", 0));
	assert_false(mail_journal_is_done(&j, right, MAIL_INVITATION, 0));
	mail_journal_fini(&j);
	json_decref(typo);
	json_decref(right);
}

static void reused_number_is_announced_again(void **state)
{
	json_t *m = message_to("a@example.org");
	struct mail_journal j;

	(void)state;
	assert_int_equal(begin(&j, NULL), ERR_OK);
	add(&j, "sent", 2, m);
	assert_true(mail_journal_is_done(&j, m, "proposal:1:opened", 60000));
	assert_false(
		mail_journal_is_done(&j, m, "proposal:1:opened", MAIL_HOUR_MS));
	mail_journal_fini(&j);
	json_decref(m);
}

static void count_result(void *context, const json_t *record)
{
	(void)record;
	++*(unsigned *)context;
}

static void rotation_keeps_the_state_and_the_records(void **state)
{
	const uint64_t now_ms = 2 * NOTICE_AGE_MAX_MS;
	char dir[] = "/tmp/test_mail.XXXXXX", path[FILE_PATH_BYTES],
	     copy[FILE_PATH_BYTES];
	json_t *old = message_to("a@example.org"), *fresh = json_copy(old);
	json_t *current = json_pack("{s:b}", MAIL_INVITATION, true);
	struct mail_journal j;
	struct err_text text;
	unsigned count = 0;

	(void)state;
	json_put(fresh, "recipient", json_integer(4));
	assert_int_equal(begin(&j, mkdtemp(dir)), ERR_OK);
	add(&j, "sent", 2, old);
	add(&j, "sent", now_ms - NOTICE_AGE_MAX_MS, fresh);
	add(&j, "sending", now_ms, fresh);
	assert_false(mail_journal_rotate(&j, dir, now_ms, current, &text));
	assert_true(mail_journal_is_done(&j, old, "proposal:1:opened", 0));
	j.grown_bytes = UINT32_MAX;
	assert_false(mail_journal_rotate(&j, dir, now_ms, current, &text));
	assert_true(roster_has_sender(dir));
	add(&j, "deferred", now_ms, old);
	mail_journal_fini(&j);

	assert_int_equal(begin(&j, dir), ERR_OK);
	assert_false(mail_journal_is_done(&j, old, "proposal:1:opened", 0));
	assert_true(mail_journal_is_done(&j, old, MAIL_INVITATION, 0));
	assert_true(mail_journal_is_done(&j, fresh, "proposal:1:opened", 0));
	assert_non_null(mail_journal_unsent(&j, fresh));
	assert_non_null(mail_journal_unsent(&j, old));
	assert_int_equal(mail_journal_attempts(&j, now_ms), 1);
	mail_journal_fini(&j);

	/* A crash during the next rotation leaves a second name. */
	assert_false(file_path(path, dir, "journal.ndjson"));
	assert_false(file_path(copy, dir, "journal-9.ndjson") ||
		     link(path, copy));
	assert_false(
		mail_journal_each_result(dir, count_result, &count, &text));
	assert_int_equal(count, 3);
	assert_false(file_replace(copy, "x\n", 2, 0600, &text));
	assert_int_equal(
		mail_journal_each_result(dir, count_result, &count, &text),
		ERR_DATA_DAMAGED);
	assert_has(text.text, "mail/journal-9.ndjson:1: invalid");
	assert_false(file_remove_tree("/tmp", dir + strlen("/tmp/"), &text));
	json_decref(old);
	json_decref(fresh);
	json_decref(current);
}

static void backoff_and_rate_follow_the_records(void **state)
{
	static const uint64_t MINUTES[] = {1, 2, 4, 8, 16, 32, 64, 128};
	json_t *m = message_to("a@example.org");
	struct mail_journal j;

	(void)state;
	assert_int_equal(begin(&j, NULL), ERR_OK);
	for (uint64_t i = 0; i < 8; i++) {
		add(&j, "sending", 10 + i, m);
		json_put(m, "deferrals", json_count(i + 1));
		add(&j, "deferred", 10 + i, m);
		assert_int_equal(
			mail_journal_retry_ms(mail_journal_unsent(&j, m)),
			10 + i + MINUTES[i] * 60000);
	}
	add(&j, "sending", 20, m);
	add(&j, "server_failed", 20, m);
	assert_int_equal(mail_journal_attempts(&j, 20), 8);
	assert_int_equal(mail_journal_attempts(&j, MAIL_HOUR_MS + 12), 5);
	json_put(m, "deferrals", json_count(100));
	json_put(m, "sender_refused", json_true());
	add(&j, "server_failed", 30, m);
	assert_int_equal(mail_journal_retry_ms(mail_journal_unsent(&j, m)),
			 30 + 24 * MAIL_HOUR_MS);
	json_put(m, "server_blocked", json_true());
	add(&j, "server_failed", 40, m);
	assert_int_equal(mail_journal_retry_ms(mail_journal_unsent(&j, m)),
			 40 + MAIL_HOUR_MS);
	mail_journal_fini(&j);
	json_decref(m);
}

/* --- Lists and settings --- */

static struct mail_lists parse_list(const char *csv)
{
	const struct mail_settings settings = {.url = "https://example.org",
					       .words = words_find("fr")};
	struct mail_lists lists = {json_array(), json_array(), NULL};
	const struct hash genesis = {{0}};

	mail_lists_parse(&lists,
			 (struct bytes){(const uint8_t *)csv, strlen(csv)},
			 "l.csv", &settings, &genesis, NULL);
	return lists;
}

static const char *cell(const struct mail_lists *l, size_t row,
			const char *name)
{
	return json_get_text(json_array_get(l->rows, row), name);
}

static void lists_match_only_by_key(void **state)
{
	static const char *const PROBLEMS[] = {
		"l.csv:4: the row has neither", "l.csv:6: the row needs",
		"l.csv:7: the invitation link", "l.csv:8: the invitation is",
		"l.csv:9: the language",	"l.csv:10: reminders"};
	/* clang-format off */
	struct mail_lists l = parse_list(
		"Name;E-Mail;Sprache;Erinnerungen;Account;Link\n"
		"Zoë;z@example.org;Deutsch;nein;;" LINK "/5a6f\n"
		"Al;a@example.org;;;" HEX64("B") ";\n"
		"Bo;b@example.org;;;;\n"
		"Cy;;;;;\n"
		"Di;d@example.org, e@example.org;;;" HEX64("c") ";\n"
		"Ed;e@example.org;;;;/#/join/" HEX64("d") "\n"
		"Fe;f@example.org;;;;/#/join/" HEX64("d") "/" HEX64("1") "\n"
		"Gi;g@example.org;it;;" HEX64("e") ";\n"
		"Ha;h@example.org;es-MX;maybe;" HEX64("f") ";\n");
	/* clang-format on */

	(void)state;
	assert_int_equal(json_array_size(l.rows), 4);
	assert_string_equal(cell(&l, 0, "link"),
			    "https://example.org" LINK "/5a6f");
	assert_string_equal(cell(&l, 0, "language"), "de");
	assert_true(json_get_flag(json_array_get(l.rows, 0), "no_reminders"));
	assert_string_equal(cell(&l, 1, "key"), HEX64("b"));
	assert_string_equal(cell(&l, 2, "language"), "fr");
	assert_string_equal(cell(&l, 3, "language"), "es");
	assert_int_equal(json_array_size(l.problems), 6);
	for (size_t i = 0; i < 6; i++)
		assert_has(json_string_value(json_array_get(l.problems, i)),
			   PROBLEMS[i]);
	mail_lists_fini(&l);

	l = parse_list("Name,Link\nz@example.org," LINK "\n");
	assert_string_equal(cell(&l, 0, "address"), "z@example.org");
	mail_lists_fini(&l);
	l = parse_list("Name,Link\nZoë," LINK "\n");
	assert_has(json_string_value(json_array_get(l.problems, 0)),
		   "no column \"email\"");
	mail_lists_fini(&l);
}

static void settings_name_the_problem(void **state)
{
	static const char *const CASES[][2] = {
		{"", "empty"},
		{SMTPS REQUIRED "pasword: x", "pasword"},
		{REQUIRED "server: example.org", "server must be"},
		{REQUIRED "server: smtp://u:p@example.org", "credentials"},
		{REQUIRED "server: smtp://example.org\ntls: none", "loopback"},
		{REQUIRED "server: smtp://127.0.0.1.example.org\ntls: none",
		 "loopback"},
		{SMTPS REQUIRED "tls: off", "tls must"},
		{SMTPS "from: a@example.org", "url must be the"},
		{SMTPS "url: https://bücher.example", "ASCII"},
		{SMTPS "url: https://example.org", "from must"},
		{SMTPS REQUIRED "reply_to: x", "reply_to"},
		{SMTPS REQUIRED "language: it", "language"},
		{SMTPS REQUIRED "per_hour: 0", "per_hour"},
		{SMTPS REQUIRED "time_zone: Europe/Atlantis", "time_zone"},
		{SMTPS REQUIRED "time_zone: America/Argentina", "time_zone"},
		{SMTPS REQUIRED "name: Club: North", "double quotes"},
	};
	struct mail_settings s = {.dir = "mail"};
	struct err_text text;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		s.url[0] = '\0';
		assert_int_equal(mail_settings_parse(&s, CASES[i][0], &text),
				 ERR_CONFIG);
		assert_has(text.text, CASES[i][1]);
	}
	assert_false(mail_settings_parse(
		&s, REQUIRED "server: smtp://[::1]:25\ntls: none", &text));
	assert_string_equal(s.url, "https://example.org");
	assert_string_equal(s.password_file, "mail/password");
}

static void only_a_bad_recipient_is_given_up(void **state)
{
	static const struct {
		const char *reply;
		enum smtp_outcome outcome;
	} CASES[] = {
		{"550-5.4.5 Try again tomorrow", SMTP_SENDER_REFUSED},
		{"550 5.1.8 Access denied", SMTP_SENDER_REFUSED},
		{"454 Daily message quota exceeded", SMTP_SENDER_REFUSED},
		{"553 5.7.1 Sender address rejected", SMTP_SENDER_REFUSED},
		{"421 Closing", SMTP_SENDER_REFUSED},
		{"550 5.1.1 <sender@example.org>: unknown", SMTP_REJECTED},
		{"556-5.1.10 Null MX", SMTP_REJECTED},
		{"550 5.2.1", SMTP_REJECTED},
		{"450 4.1.1 Unverified", SMTP_DEFERRED},
		{"452 Full", SMTP_DEFERRED},
		{"550 5.4.6 Unusual sending activity", SMTP_SENDER_REFUSED},
		{"550 5.1.11 Other", SMTP_SENDER_REFUSED},
		{"550 Refused", SMTP_SENDER_REFUSED},
		{"550", SMTP_SENDER_REFUSED},
		{"552 5.2.2 Quota exceeded at 10.5.1.1 ", SMTP_SENDER_REFUSED},
		{"452 4.2.2 Over quota", SMTP_DEFERRED},
		{"", SMTP_DEFERRED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		assert_int_equal(smtp_classify_refusal(CASES[i].reply),
				 CASES[i].outcome);
}

/* A node on which endless cancelled proposals sort before the open vote 7. */
static enum err call_flooded(void *context, const char *method, json_t *params,
			     json_t **result)
{
	(void)context;
	if (strcmp(method, "proposal.list") != 0)
		*result = json_object();
	else if (strcmp(json_get_text(params, "state"), "voting") == 0)
		*result = json_pack("{s[{sissss}]}", "proposals", "proposal", 7,
				    "state", "voting", "snapshot_height", "1");
	else
		*result = json_pack("{s[{ss}]ss}", "proposals", "state",
				    "cancelled", "cursor", "1");
	json_decref(params);
	return ERR_OK;
}

static void take_opening(void *number, const struct atom_entry *entry)
{
	assert_string_equal(entry->kind, "opened");
	*(uint64_t *)number = entry->number;
}

static void cancelled_proposals_hide_no_open_vote(void **state)
{
	uint64_t number = 0;
	const struct news_reader reader = {.account = HEX64("a"),
					   .words = words_find("en"),
					   .context = &number,
					   .call = call_flooded,
					   .visit = take_opening};

	(void)state;
	assert_int_equal(news_read(&reader), ERR_OK);
	assert_int_equal(number, 7);
}

TEST_SUITE(test_mail)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(plain_message_is_exact),
		cmocka_unit_test(user_text_stays_text),
		cmocka_unit_test(long_text_is_folded_between_characters),
		cmocka_unit_test(addresses_are_read_or_refused),
		cmocka_unit_test(a_deleted_journal_accepts_no_record),
		cmocka_unit_test(failed_erasure_is_repeated),
		cmocka_unit_test(journal_survives_any_truncation),
		cmocka_unit_test(corrected_address_gets_what_is_missing),
		cmocka_unit_test(backoff_and_rate_follow_the_records),
		cmocka_unit_test(motions_stay_indented_and_whole),
		cmocka_unit_test(titles_contain_no_link),
		cmocka_unit_test(reused_number_is_announced_again),
		cmocka_unit_test(rotation_keeps_the_state_and_the_records),
		cmocka_unit_test(cancelled_proposals_hide_no_open_vote),
		cmocka_unit_test(lists_match_only_by_key),
		cmocka_unit_test(settings_name_the_problem),
		cmocka_unit_test(only_a_bad_recipient_is_given_up),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
