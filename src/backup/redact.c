#include "backup/redact.h"

#include "base/arena.h"
#include "base/files.h"
#include "base/text.h"
#include "chain/rpc.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define BLANKS	" \t\r\n"
#define NO_HOST "https://removed.invalid"
/* Maximum growth factor when NO_HOST replaces a malformed URL. */
#define GROWTH 4u
/* A shorter URL cannot contain a secret, and would exceed GROWTH. */
#define URL_BYTES_MIN 6u
/* If the word before :// is longer, only its end counts as the scheme. */
#define SCHEME_BYTES_MAX 24u

/* curl accepts a single slash after the scheme. */
static bool is_http(const char *at)
{
	if (strncasecmp(at, "http", 4) != 0)
		return false;
	at += at[4] == 's' || at[4] == 'S' ? 5 : 4;
	return at[0] == ':' && (at[1] == '/' || at[1] == '\\');
}

/* JSON, which is YAML too, may have a backslash before each slash. */
static bool is_url(const char *at)
{
	size_t n = 1;

	if (!isalpha((unsigned char)at[0]))
		return false;
	while (n < SCHEME_BYTES_MAX && at[n] &&
	       (isalnum((unsigned char)at[n]) || strchr("+-.", at[n])))
		n++;
	return is_http(at) || strncmp(at + n, "://", 3) == 0 ||
	       strncmp(at + n, ":\\/\\/", 5) == 0;
}

static size_t quoted_size(const char *url, char quote)
{
	size_t n = 0;

	while (url[n] && !strchr(BLANKS, url[n])) {
		if (quote == '"' && url[n] == '\\' && url[n + 1]) {
			size_t folded = strspn(url + n + 1, BLANKS);

			n += 1 + (folded ? folded : 1);
		} else if (quote == '\'' && strncmp(url + n, "''", 2) == 0) {
			n += 2;
		} else if (url[n] == quote) {
			break;
		} else {
			n++;
		}
	}
	return n;
}

/* A comma ends a URL between brackets, unless the @ of its credentials is still
 * to come. */
static size_t listed_size(const char *url)
{
	size_t n = strcspn(url, BLANKS ",]}"), end = n;

	while (url[n] == ',' && !is_url(url + n + 1)) {
		const size_t more = strcspn(url + n + 1, BLANKS ",]}\"'");

		if (memchr(url + n + 1, '@', more))
			end = n + 1 + more;
		n += 1 + more;
	}
	return end;
}

/* Outside a list, a comma may be part of a password. A trailing quote belongs
 * to a quoted string that ends with the URL. */
static size_t url_size(const char *url, char before, bool in_list)
{
	size_t n;

	if (before == '"' || before == '\'')
		return quoted_size(url, before);
	n = in_list ? listed_size(url) : strcspn(url, BLANKS);
	return n - (url[n - 1] == '"' || url[n - 1] == '\'');
}

static bool write_url(struct writer *w, const char *at, size_t size)
{
	char shown[512], *url = mem_alloc(size + 1);
	size_t kept;
	bool is_bare;

	memcpy(url, at, size);
	chain_url_redact(shown, sizeof(shown), url);
	if (!is_url(shown))
		memcpy(shown, NO_HOST, sizeof(NO_HOST));
	kept = strlen(shown);
	is_bare = strncasecmp(url, shown, kept) == 0 &&
		  (!url[kept] || strcmp(url + kept, "/") == 0);
	write_bytes(w, is_bare ? url : shown, is_bare ? size : kept);
	free(url);
	return !is_bare;
}

uint32_t backup_redact(struct writer *w, const char *config)
{
	bool in_list = false, in_mapping = false, in_comment = false;
	char before = '\n';
	uint32_t cut = 0;

	for (const char *at = config; *at; before = at[-1]) {
		const bool in_flow = (in_list || in_mapping) && !in_comment;
		const size_t size =
			is_url(at) ? url_size(at, before, in_flow) : 0;

		if (size >= URL_BYTES_MIN) {
			cut += write_url(w, at, size);
			at += size;
			continue;
		}
		if (*at == '\n' || (*at == '#' && strchr(BLANKS, before)))
			in_comment = *at == '#';
		if (!in_comment && (*at == '[' || *at == ']'))
			in_list = *at == '[';
		if (!in_comment &&
		    (*at == '}' || (*at == '{' && strchr(BLANKS, before))))
			in_mapping = *at == '{';
		write_u8(w, (uint8_t)*at++);
	}
	return cut;
}

char *backup_redact_text(const char *text)
{
	const size_t room = GROWTH * strlen(text);
	struct writer w;

	writer_init(&w, mem_alloc(room + 1), room);
	backup_redact(&w, text);
	return (char *)w.data;
}

enum err backup_redact_file(struct backup_about *about, const char *path,
			    struct err_text *text)
{
	struct writer w;
	char *raw;
	size_t size;
	enum err e =
		text_read(&raw, path, BACKUP_CONFIG_BYTES_MAX / GROWTH, text);

	if (e)
		return e;
	size = strlen(raw);
	writer_init(&w, mem_alloc(GROWTH * size + 1), GROWTH * size);
	about->urls_cut = backup_redact(&w, raw);
	about->config = (struct bytes){w.data, w.size};
	free(raw);
	return ERR_OK;
}
