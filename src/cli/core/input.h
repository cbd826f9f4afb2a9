/* Readers for command input: files, standard input, signed bytes in hex or
 * JSON, passphrases and the genesis. This module never contacts a node. */
#ifndef BCAI_CLI_CORE_INPUT_H
#define BCAI_CLI_CORE_INPUT_H

#include "cli/core/cli.h"

#include "base/sheet.h"
#include "crypto/hash.h"
#include "crypto/passphrase.h"

/* Arena limit for one decoded transaction or receipt. */
#define INPUT_ARENA_MAX (16u << 20)

/* Fails with ERR_IO if `path` is a directory, which other readers would report
 * as a corrupt file. */
enum err input_check(const char *path, struct err_text *text) MUST_USE;
/* Like file_read_once(), but fails with ERR_MALFORMED if the file is empty. */
enum err input_read(const char *path, uint8_t **data, size_t *size, size_t max,
		    struct err_text *text) MUST_USE;
/* Read a text for publication as plain text (base/text.h) of at most `max`
 * bytes. The caller frees *out. Fails with ERR_TOO_LARGE, or with
 * ERR_MALFORMED, also for an empty file or control characters. */
enum err input_text(struct cli *cli, char **out, const char *path, size_t max,
		    struct err_text *text) MUST_USE;
/* The `note` of a sheet_format that prints to stderr. */
void input_note(const char *sentence);
/* Read a table according to --encoding and --decimal, and print any warnings to
 * stderr. `cli` may be NULL to ignore both options. */
enum err input_sheet(struct cli *cli, struct sheet **out, const char *path,
		     const struct sheet_column *columns, unsigned count,
		     struct err_text *text) MUST_USE;
/* Decode pasted or typed hex: in either case, with 0x, in quotes, in groups or
 * on several lines. The caller frees out->data. The text of ERR_MALFORMED gives
 * the line in `origin` but never the digits, which may be secret. */
enum err input_hex(struct bytes *out, const char *plain, const char *origin,
		   struct err_text *text) MUST_USE;
/* Decode hex, either bare or in {"name":"…"} as the commands print it. `data`
 * must be NUL-terminated. The caller frees out->data. Fails with
 * ERR_MALFORMED. */
enum err input_from_text(char *data, size_t size, const char *name,
			 struct bytes *out, struct err_text *text) MUST_USE;
/* Load an argument that is either hex or a file name. Hex and JSON are
 * converted to plain text; binary data is unchanged. The caller frees *data,
 * which is NUL-terminated. ERR_TOO_LARGE also covers JSON beyond the limits of
 * base/json_bounds.h. */
enum err input_load(const char *word, uint8_t **data, size_t *size,
		    struct err_text *text) MUST_USE;
/* Extract the signed bytes from the result of input_load(), which is text or
 * binary. Takes ownership of `data`. The caller frees out->data. Fails with
 * ERR_MALFORMED. */
enum err input_unpack_from(const char *word, uint8_t *data, size_t size,
			   const char *name, struct bytes *out,
			   struct err_text *text) MUST_USE;
/* input_load() followed by input_unpack_from(). */
enum err input_take(const char *word, const char *name, struct bytes *out,
		    struct err_text *text) MUST_USE;
/* Get the passphrase from --passphrase-file, or otherwise from
 * passphrase_obtain(). The file is read only once, however many keys it
 * opens. */
enum err input_passphrase(struct cli *cli, struct passphrase **out,
			  const char *prompt, bool confirm,
			  struct err_text *text) MUST_USE;
/* A token's PIN, from BCAI_GOV_PIN_FILE or the terminal. The sources of
 * passphrases are not used, because each wrong PIN costs an attempt. */
enum err input_pin(struct passphrase **out, const char *key_name,
		   struct err_text *text) MUST_USE;
struct key_info;
struct secret_key;
/* The passphrase of a key file; *out is NULL if it is not encrypted. */
enum err input_key_passphrase(struct cli *cli, const struct key_info *info,
			      struct passphrase **out,
			      struct err_text *text) MUST_USE;
/* Open cli->keys/NAME.key, with its passphrase or PIN. */
enum err input_key(struct cli *cli, const char *name, struct secret_key **out,
		   struct err_text *text) MUST_USE;
/* Check a passphrase before a key is encrypted with it. Warns if it would be
 * hard to type again. If it is blank, frees it and fails with
 * ERR_KEY_NO_PASSPHRASE. */
enum err input_check_new_passphrase(const struct cli *cli,
				    struct passphrase **passphrase,
				    struct err_text *text) MUST_USE;
/* Get the genesis hash from --genesis-hash, from --genesis or from the data
 * directory. If both options are given, they must agree. */
enum err input_genesis(struct cli *cli, struct hash *out,
		       struct err_text *text) MUST_USE;
/* The protocol version in that genesis. Returns 0 if only a hash is given, if
 * input_genesis() would fail, or if the file is a pipe, which must be left for
 * input_genesis() to read. */
uint32_t input_first_protocol(struct cli *cli);

#endif
