#include "cli/core/input.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/hex.h"
#include "base/json_bounds.h"
#include "base/text.h"
#include "cli/core/amounts.h"
#include "crypto/keystore.h"
#include "governance/prose.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* A receipt brings what proves each epoch before it. */
#define INPUT_MAX (64u << 20)
#define SHEET_MAX (UINT64_C(4) << 30)
/* A line end takes eight bytes as CR LF in UTF-32. */
#define TEXT_SHRINKS 8u

/* *protocol stays as it is where the hash alone is given. */
static enum err read_genesis(struct cli *cli, struct hash *out,
			     uint32_t *protocol, struct err_text *text)
{
	const char *given = cli_option(cli, "genesis-hash");
	const char *file = cli_option(cli, "genesis");
	char path[FILE_PATH_BYTES];
	struct genesis *g;
	struct hash wanted;
	enum err e;

	if (given && !hex_decode(wanted.b, HASH_BYTES, given, strlen(given)))
		return err_set(
			text, ERR_USAGE,
			"--genesis-hash must be 64 hex digits; `bcai-gov "
			"status -o json` prints the full hash as genesis_hash");
	if (given && !file) {
		*out = wanted;
		return ERR_OK;
	}
	e = file_path(path, cli->data_dir, "genesis.json");
	if (e)
		return e;
	g = mem_alloc(sizeof(*g));
	genesis_init(g);
	e = genesis_json_read(g, file ? file : path, text);
	if (!e) {
		genesis_hash(out, g);
		*protocol = g->protocol;
		if (!given || hash_equal(out, &wanted))
			amounts_use_genesis(&g->token);
	}
	genesis_fini(g);
	free(g);
	if (e == ERR_NOT_FOUND && !file) {
		err_set(text, e,
			"cannot identify the network: %s does not "
			"exist; pass --genesis or --genesis-hash",
			path);
		return err_advise(text, e,
				  "take the hash from the founding minutes or "
				  "another source that you trust, not from "
				  "whoever sent the file");
	}
	if (!e && given && !hash_equal(out, &wanted))
		e = err_set(text, ERR_CHECK_FAILED,
			    "the hash of the genesis does not match "
			    "--genesis-hash");
	return e;
}

enum err input_genesis(struct cli *cli, struct hash *out, struct err_text *text)
{
	uint32_t protocol;

	return read_genesis(cli, out, &protocol, text);
}

uint32_t input_first_protocol(struct cli *cli)
{
	const char *file = cli_option(cli, "genesis");
	uint32_t protocol = 0;
	struct hash hash;
	struct stat st;

	if (file && (strcmp(file, "-") == 0 || stat(file, &st) != 0 ||
		     !S_ISREG(st.st_mode)))
		return 0;
	return read_genesis(cli, &hash, &protocol, NULL) ? 0 : protocol;
}

enum err input_check(const char *path, struct err_text *text)
{
	struct stat st;

	if (stat(path, &st) == 0 && S_ISDIR(st.st_mode))
		return err_set(text, ERR_IO, "%s is a directory", path);
	return ERR_OK;
}

enum err input_read(const char *path, uint8_t **data, size_t *size, size_t max,
		    struct err_text *text)
{
	enum err e = file_read_once(data, size, path, max, text);

	if (e || *size > 0)
		return e;
	free(*data);
	return err_set(text, ERR_MALFORMED, "%s is empty", text_origin(path));
}

/* --- Texts and tables --- */

static const char *encoding_of(const struct cli *cli)
{
	const char *named = cli ? cli_option(cli, "encoding") : NULL;

	return named ? named : TEXT_ENCODING_UNNAMED;
}

static enum err check_prose(const char *plain, const char *origin, size_t max,
			    struct err_text *text)
{
	if (!plain[0])
		return err_set(text, ERR_MALFORMED, "%s is empty", origin);
	if (strlen(plain) > max)
		return err_set(text, ERR_TOO_LARGE,
			       "%s has %zu bytes of text and is longer than "
			       "the limit of %zu; shorten it",
			       origin, strlen(plain), max);
	for (unsigned line = 1; *plain; line++) {
		size_t size = strcspn(plain, "\n");

		if (!prose_is_text(
			    (struct bytes){(const uint8_t *)plain, size}))
			return err_set(
				text, ERR_MALFORMED,
				"%s:%u: the text contains a control character; "
				"remove it, or check the file's encoding",
				origin, line);
		plain += size + (plain[size] == '\n');
	}
	return ERR_OK;
}

enum err input_text(struct cli *cli, char **out, const char *path, size_t max,
		    struct err_text *text)
{
	enum err e = text_read_once(out, path, TEXT_SHRINKS * (max + 1),
				    encoding_of(cli), text);

	if (e == ERR_TOO_LARGE)
		return file_too_long(text, path, max);
	if (e)
		return e;
	/* The page and line breaks of word processors. */
	for (char *at = *out; (at = strpbrk(at, "\f\v"));)
		*at = '\n';
	e = check_prose(*out, text_origin(path), max, text);
	if (e) {
		free(*out);
		*out = NULL;
	}
	return e;
}

void input_note(const char *sentence)
{
	cli_note(NULL, "%s", sentence);
}

enum err input_sheet(struct cli *cli, struct sheet **out, const char *path,
		     const struct sheet_column *columns, unsigned count,
		     struct err_text *text)
{
	struct sheet_format format = {.columns = columns,
				      .column_count = count,
				      .encoding = encoding_of(cli),
				      .note = input_note};
	uint8_t *data;
	size_t size;
	enum err e = input_read(path, &data, &size, SHEET_MAX, text);

	*out = NULL;
	if (e)
		return e;
	if (cli)
		format.decimal = cli->decimal;
	e = sheet_parse(out, (struct bytes){data, size}, path, &format, text);
	free(data);
	return e;
}

/* --- Passphrases --- */

enum err input_check_new_passphrase(const struct cli *cli,
				    struct passphrase **passphrase,
				    struct err_text *text)
{
	size_t size;
	const char *bytes = passphrase_bytes(*passphrase, &size);

	if (passphrase_is_blank(*passphrase)) {
		passphrase_free(passphrase);
		return err_set(text, ERR_KEY_NO_PASSPHRASE,
			       "the first line of the passphrase is empty");
	}
	if (!prose_is_text((struct bytes){(const uint8_t *)bytes, size}))
		cli_note(cli, "the passphrase is not Unicode text and cannot "
			      "be typed; keep the passphrase file");
	else if (strchr(" \t", bytes[0]) || strchr(" \t", bytes[size - 1]))
		cli_note(cli, "the passphrase begins or ends with white space, "
			      "which counts as part of it");
	return ERR_OK;
}

enum err input_passphrase(struct cli *cli, struct passphrase **out,
			  const char *prompt, bool confirm,
			  struct err_text *text)
{
	const char *file = cli_option(cli, "passphrase-file");
	enum err e = ERR_OK;

	if (!file)
		e = passphrase_obtain(out, NULL, prompt, confirm, text);
	else if (!cli->passphrase)
		e = passphrase_from_pipe(&cli->passphrase, file, text);
	if (e)
		return e;
	if (file)
		*out = passphrase_copy(cli->passphrase);
	return confirm ? input_check_new_passphrase(cli, out, text) : ERR_OK;
}

enum err input_pin(struct passphrase **out, const char *key_name,
		   struct err_text *text)
{
	const char *file = getenv("BCAI_GOV_PIN_FILE");
	char prompt[128];

	if (file && file[0]) {
		enum err e = passphrase_from_pipe(out, file, text);

		return e == ERR_KEY_NO_PASSPHRASE ? ERR_TOKEN_PIN : e;
	}
	snprintf(prompt, sizeof(prompt), "Token PIN for %s: ", key_name);
	if (passphrase_from_terminal(out, prompt, false, text))
		return err_set(text, ERR_TOKEN_PIN,
			       "no PIN was given; enter it at a terminal, or "
			       "set BCAI_GOV_PIN_FILE");
	return ERR_OK;
}

/* --- Signed bytes --- */

/* Past what may stand around and between hex digits. */
static const char *skip_gaps(const char *at, unsigned *line)
{
	while (text_blank_size(at) || (*at && strchr("\"-:", *at))) {
		*line += *at == '\n';
		at += text_blank_size(at) ? text_blank_size(at) : 1;
	}
	return at;
}

enum err input_hex(struct bytes *out, const char *plain, const char *origin,
		   struct err_text *text)
{
	uint8_t *raw = mem_alloc(strlen(plain) / 2 + 1);
	unsigned line = 1;
	size_t digits = 0;
	const char *at = skip_gaps(plain, &line);
	char pair[2];

	if (strncasecmp(at, "0x", 2) == 0)
		at += 2;
	for (; isxdigit((unsigned char)*at); at = skip_gaps(at + 1, &line)) {
		pair[digits % 2] = *at;
		if (digits % 2 == 1 &&
		    !hex_decode(raw + digits / 2, 1, pair, 2))
			break;
		digits++;
	}
	if (!*at && digits > 0 && digits % 2 == 0) {
		*out = (struct bytes){raw, digits / 2};
		return ERR_OK;
	}
	secret_wipe(raw, digits / 2);
	free(raw);
	if (*at && digits == 0)
		return err_set(text, ERR_MALFORMED,
			       "%s:%u: the input is neither hex nor JSON",
			       origin, line);
	if (*at)
		return err_set(text, ERR_MALFORMED,
			       "%s:%u: invalid character after %zu hex digits; "
			       "expected 0-9 or a-f",
			       origin, line, digits);
	return err_set(text, ERR_MALFORMED,
		       "%s is incomplete: it has %zu hex digits", origin,
		       digits);
}

static bool is_json(const char *plain)
{
	return plain[strspn(plain, " \t\n")] == '{';
}

static enum err from_text(const char *plain, size_t size, const char *name,
			  const char *origin, struct bytes *out,
			  struct err_text *text)
{
	json_error_t wrong;
	json_t *o;
	enum err e;

	if (!is_json(plain))
		return input_hex(out, plain, origin, text);
	o = json_loadb(plain, size, 0, &wrong);
	if (!o)
		return err_set(text, ERR_MALFORMED, "%s:%d: %s", origin,
			       wrong.line, wrong.text);
	e = input_hex(out, json_get_text(o, name), origin, NULL);
	if (e &&
	    strcmp(json_get_text(o, "format"), "bcai-gov/vote-record/1") == 0)
		err_set(text, e,
			"%s is a vote record, not a %s; pass a vote record "
			"with --record",
			origin, name);
	else if (e)
		err_set(text, e, "%s is neither hex nor {\"%s\": …}", origin,
			name);
	json_decref(o);
	return e;
}

enum err input_from_text(char *data, size_t size, const char *name,
			 struct bytes *out, struct err_text *text)
{
	return from_text(data, size, name, "the input", out, text);
}

static bool is_hex_word(const char *word)
{
	size_t size;

	word += strncasecmp(word, "0x", 2) == 0 ? 2 : 0;
	size = strlen(word);
	return size > 0 &&
	       strspn(word, "0123456789abcdefABCDEF \r\n") == size &&
	       (size % 2 == 0 || size > 128);
}

/* Replace text in any encoding by plain text, and leave binary data alone. */
static void decode_if_text(uint8_t **data, size_t *size)
{
	char *plain;

	if (text_decode(&plain, (struct bytes){*data, *size}, "", NULL, NULL))
		return;
	if (!prose_is_text(cli_bytes(plain))) {
		free(plain);
		return;
	}
	free(*data);
	*data = (uint8_t *)plain;
	*size = strlen(plain);
}

enum err input_load(const char *word, uint8_t **data, size_t *size,
		    struct err_text *text)
{
	enum err e = ERR_OK;

	*size = strlen(word);
	if (is_hex_word(word) && access(word, F_OK) != 0)
		*data = mem_copy(word, *size + 1);
	else
		e = input_read(word, data, size, INPUT_MAX, text);
	if (e)
		return e;
	decode_if_text(data, size);
	e = json_bounds_check((struct bytes){*data, *size}, JSON_BOUNDS_VALUES,
			      text_origin(word), text);
	if (e)
		free(*data);
	return e;
}

/* Signed bytes are never text: their tags and lengths are control characters.
 */
enum err input_unpack_from(const char *word, uint8_t *data, size_t size,
			   const char *name, struct bytes *out,
			   struct err_text *text)
{
	enum err e;

	*out = (struct bytes){data, size};
	if (data[0] != '{' && !prose_is_text(*out))
		return ERR_OK;
	*out = (struct bytes){NULL, 0};
	e = from_text((char *)data, size, name,
		      is_hex_word(word) ? "the argument" : text_origin(word),
		      out, text);
	free(data);
	return e;
}

enum err input_take(const char *word, const char *name, struct bytes *out,
		    struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e = input_load(word, &data, &size, text);

	*out = (struct bytes){NULL, 0};
	return e ? e : input_unpack_from(word, data, size, name, out, text);
}

enum err input_key_passphrase(struct cli *cli, const struct key_info *info,
			      struct passphrase **out, struct err_text *text)
{
	char prompt[96];

	*out = NULL;
	if (!info->encrypted)
		return ERR_OK;
	snprintf(prompt, sizeof(prompt), "Passphrase for %s: ", info->name);
	return input_passphrase(cli, out, prompt, false, text);
}

enum err input_key(struct cli *cli, const char *name, struct secret_key **out,
		   struct err_text *text)
{
	struct passphrase *passphrase = NULL;
	struct key_info info;
	enum err e = keystore_info(&info, cli->keys, name, text);

	*out = NULL;
	if (!e)
		e = info.token[0] ? input_pin(&passphrase, name, text)
				  : input_key_passphrase(cli, &info,
							 &passphrase, text);
	if (!e && info.token[0])
		*out = secret_key_in_token(&info, passphrase);
	else if (!e)
		e = keystore_open(out, cli->keys, name, passphrase, text);
	passphrase_free(&passphrase);
	return e;
}
