/* Fuzz target for the mail client's settings, lists, journal and addresses, and
 * for its encoder, whose output must have short lines of ASCII. */
#include "base/arena.h"
#include "base/assert.h"
#include "cli/mail/journal.h"
#include "cli/mail/lists.h"
#include "cli/mail/smtp.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool is_initialised;

static void check_encoder(const char *given)
{
	json_t *valid = json_cstring(given);
	const char *text = json_string_value(valid);
	const struct mail_message m = {text,
				       "a@example.org",
				       "",
				       text,
				       "b@example.org",
				       "1",
				       "en",
				       "",
				       0,
				       text,
				       text};
	struct buffer *out = mail_message_encode(&m);

	for (const char *line = out->data; *line;) {
		const size_t size = strcspn(line, "\r\n");

		assert(size <= 78 && line[0] != '.');
		assert(line[size] == '\r' && line[size + 1] == '\n');
		for (size_t i = 0; i < size; i++)
			assert(line[i] >= ' ' && line[i] <= '~');
		line += size + 2;
	}
	buffer_drop(&out);
	json_decref(valid);
}

static void check_journal(char *given, size_t size)
{
	FILE *in = fmemopen(given, size, "r");
	struct mail_journal journal;
	struct err_text text;
	uint64_t used;

	if (!in)
		return;
	mail_journal_init(&journal);
	if (!mail_journal_load(&journal, in, &used, &text))
		assert(used <= size);
	mail_journal_fini(&journal);
	fclose(in);
}

/* The input serves as a request, as the stored roster and as the deliveries. */
static void check_roster(const char *given)
{
	json_auto_t *changes = json_loads(given, 0, NULL);
	json_auto_t *roster = json_is_object(changes) ? json_deep_copy(changes)
						      : json_object();
	struct err_text text;

	if (!roster_change(roster, changes, 1, &text))
		json_decref(roster_view(roster, changes));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct mail_settings defaults = {.url = "https://example.org",
					       .words = words_find("")};
	struct mail_lists lists = {json_array(), json_array(), NULL};
	char *given = mem_alloc(size + 1), address[MAIL_ADDRESS_BYTES];
	struct mail_settings settings = {.dir = "mail"};
	const struct hash genesis = {{0}};
	struct err_text text;

	if (!is_initialised && crypto_init())
		abort();
	is_initialised = true;
	if (size > 0)
		memcpy(given, data, size);
	if (mail_address_parse(address, given))
		assert(!strpbrk(address, "\r\n <>,"));
	if (!mail_settings_parse(&settings, given, &text))
		assert(settings.per_hour > 0 && settings.words);
	mail_lists_parse(&lists, (struct bytes){data, size}, "list.csv",
			 &defaults, &genesis, NULL);
	mail_lists_fini(&lists);
	check_journal(given, size);
	check_encoder(given);
	check_roster(given);
	assert(smtp_classify_refusal(given) != SMTP_SENT);
	free(given);
	return 0;
}
