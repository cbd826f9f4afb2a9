#include "cli/bundle/scrub.h"

#include "admin/json/json.h"
#include "backup/redact.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/text.h"
#include "crypto/sign.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS "0123456789"
#define UPPER  "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define LOWER  "abcdefghijklmnopqrstuvwxyz"
#define HEX    DIGITS "abcdefABCDEF"
#define BASE64 DIGITS UPPER LOWER "+/-_"
#define JOIN   "#/join/"

#define URL_ENDS " \t\r\n\"'"

#define KNOWN_BYTES_MIN 5u
/* A URL path segment of at most this many lower-case letters, such as "alerts",
 * is an ordinary word and not a token. */
#define WORD_BYTES_MAX 11u
/* An EVM address has 40 hex digits and is kept. A seed has 64 hex digits, or 43
 * characters in base64. */
#define HEX_KEY_MIN    41u
#define HEX_KEPT       8
#define BASE64_KEY_MIN 40u
#define BASE64_CASES   4u

void scrub_fini(struct scrub *s)
{
	for (size_t i = 0; i < s->count; i++) {
		secret_wipe(s->known[i], strlen(s->known[i]));
		free(s->known[i]);
	}
	free(s->known);
}

static void learn(struct scrub *s, const char *secret, size_t size)
{
	if (size < KNOWN_BYTES_MIN)
		return;
	s->known = mem_resize(s->known, (s->count + 1) * sizeof(*s->known));
	s->known[s->count++] = memcpy(mem_alloc(size + 1), secret, size);
}

void scrub_learn(struct scrub *s, const char *secret)
{
	learn(s, secret, strcspn(secret, "\r\n"));
}

static void learn_pieces(struct scrub *s, const char *at, const char *end,
			 bool words_too)
{
	while (at < end) {
		size_t size = strcspn(at, "/:@?&=#,]}");

		if (size > (size_t)(end - at))
			size = (size_t)(end - at);
		if (words_too || size > WORD_BYTES_MAX ||
		    strspn(at, LOWER "_-") < size)
			learn(s, at, size);
		at += size + 1;
	}
}

void scrub_learn_urls(struct scrub *s, const char *text)
{
	while ((text = strstr(text, "://"))) {
		const char *host = text + strlen("://");
		const char *path = host + strcspn(host, "/?#" URL_ENDS);
		const char *user_end =
			memrchr(host, '@', (size_t)(path - host));

		text = path + strcspn(path, URL_ENDS);
		if (user_end)
			learn_pieces(s, host, user_end, true);
		learn_pieces(s, path, text, false);
	}
}

/* The length of the longest secret that starts at `at`, or 0. */
static size_t secret_size(const struct scrub *s, const char *at)
{
	size_t most = 0;

	if (*at == JOIN[0] && strncmp(at, JOIN, strlen(JOIN)) == 0)
		most = strlen(JOIN) + strspn(at + strlen(JOIN), HEX);
	for (size_t i = 0; i < s->count; i++) {
		const char *known = s->known[i];

		if (*at == *known && strlen(known) > most &&
		    strncmp(at, known, strlen(known)) == 0)
			most = strlen(known);
	}
	return most;
}

static char *without_known(const struct scrub *s, const char *text)
{
	char *out = NULL;
	size_t size;
	FILE *f = open_memstream(&out, &size);

	assert(f);
	while (*text) {
		const size_t secret = secret_size(s, text);

		if (secret)
			fputs(SCRUB_MARK, f);
		else
			fputc(*text, f);
		text += secret ? secret : 1;
	}
	fclose(f);
	return out;
}

char *scrub_text(const struct scrub *s, const char *text)
{
	char *cut = backup_redact_text(text), *out = without_known(s, cut);

	free(cut);
	return out;
}

void scrub_json(const struct scrub *s, json_t *value)
{
	const char *name;
	json_t *member;
	size_t i;

	if (json_is_string(value)) {
		char *text = scrub_text(s, json_string_value(value));
		json_t *valid = json_text(text, strlen(text));

		json_string_set(value, json_string_value(valid));
		json_decref(valid);
		free(text);
	}
	json_object_foreach (value, name, member)
		scrub_json(s, member);
	json_array_foreach (value, i, member)
		scrub_json(s, member);
}

/* Paths and words have few capitals; random letters have many of both cases. */
static bool is_base64(const char *at, size_t size)
{
	size_t upper = 0, lower = 0;

	for (size_t i = 0; i < size; i++) {
		upper += at[i] >= 'A' && at[i] <= 'Z';
		lower += at[i] >= 'a' && at[i] <= 'z';
	}
	return size >= BASE64_KEY_MIN && upper >= BASE64_CASES &&
	       lower >= BASE64_CASES;
}

static bool is_address(const char *at, size_t size)
{
	return size == 42 && strncmp(at, "0x", 2) == 0 &&
	       strspn(at + 2, HEX) == 40;
}

/* The first digits of a hash are enough to find it elsewhere. */
static void put_word(FILE *out, const char *at, size_t size)
{
	if (is_base64(at, size) && !is_address(at, size)) {
		fputs(SCRUB_MARK, out);
		return;
	}
	for (const char *end = at + size; at < end;) {
		const size_t digits = strspn(at, HEX),
			     run = digits ? digits : 1;

		if (digits >= HEX_KEY_MIN)
			fprintf(out, "%.*s…", HEX_KEPT, at);
		else
			fwrite(at, 1, run, out);
		at += run;
	}
}

static void put_line(FILE *out, const struct scrub *s, const char *line)
{
	char *text = scrub_text(s, line);

	for (const char *at = text; *at;) {
		const size_t word = strspn(at, BASE64);

		put_word(out, at, word ? word : 1);
		at += word ? word : 1;
	}
	free(text);
}

static bool is_text(struct bytes line)
{
	for (size_t i = 0; i < line.size; i++) {
		if (line.data[i] < ' ' && line.data[i] != '\t')
			return false;
	}
	return line.size == 0 || text_is_plain(line);
}

char *scrub_log(const struct scrub *s, struct bytes log)
{
	char *out = NULL;
	bool in_key = false;
	size_t size;
	FILE *f = open_memstream(&out, &size);

	assert(f);
	for (size_t at = 0; at < log.size;) {
		const uint8_t *end = memchr(log.data + at, '\n', log.size - at);
		struct bytes raw = {log.data + at,
				    end ? (size_t)(end - log.data) - at
					: log.size - at};
		char *line =
			memcpy(mem_alloc(raw.size + 1), raw.data, raw.size);

		at += raw.size + 1;
		if (raw.size > 0 && line[raw.size - 1] == '\r')
			line[--raw.size] = '\0';
		/* A block ends with the first line that is not base64. */
		in_key = strstr(line, "PRIVATE KEY-----") ||
			 (in_key && !line[strspn(line, BASE64 "=")]);
		if (in_key || !is_text(raw))
			fputs(SCRUB_MARK, f);
		else
			put_line(f, s, line);
		fputc('\n', f);
		free(line);
	}
	fclose(f);
	return out;
}
