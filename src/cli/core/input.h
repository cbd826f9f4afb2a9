/* What commands are given to read: files, stdin, signed bytes as hex or within
 * JSON, and which network they are of. Nothing here asks a node. */
#ifndef BCAI_CLI_CORE_INPUT_H
#define BCAI_CLI_CORE_INPUT_H

#include "cli/core/cli.h"

#include "base/sheet.h"
#include "crypto/hash.h"
#include "crypto/passphrase.h"

/* What a decoded transaction or receipt may take of an arena. */
#define INPUT_ARENA_MAX (16u << 20)

/* ERR_IO for a folder, which whoever reads it elsewhere takes for a damaged
 * file. */
enum err input_check(const char *path, struct err_text *text) MUST_USE;
/* What file_read_once gives. ERR_MALFORMED when it is empty. */
enum err input_read(const char *path, uint8_t **data, size_t *size, size_t max,
		    struct err_text *text) MUST_USE;
/* A text that is to be published, as plain text (base/text.h) of at most `max`
 * bytes; *out is the caller's. ERR_MALFORMED, also for an empty file and for
 * control characters; ERR_TOO_LARGE. */
enum err input_text(struct cli *cli, char **out, const char *path, size_t max,
		    struct err_text *text) MUST_USE;
/* A table, read by --encoding and --decimal; its notes go to stderr. `cli` may
 * be NULL for neither option. */
enum err input_sheet(struct cli *cli, struct sheet **out, const char *path,
		     const struct sheet_column *columns, unsigned count,
		     struct err_text *text) MUST_USE;
/* Hex as it is pasted or typed: in either case, behind 0x, in quotes, in groups
 * or over several lines. out->data is the caller's. ERR_MALFORMED names the
 * line of `origin`, but none of the digits. */
enum err input_hex(struct bytes *out, const char *plain, const char *origin,
		   struct err_text *text) MUST_USE;
/* Hex, or the same within {"name":"…"} as our own commands print it. A zero
 * stands behind `data`; out->data is the caller's. ERR_MALFORMED. */
enum err input_from_text(char *data, size_t size, const char *name,
			 struct bytes *out, struct err_text *text) MUST_USE;
/* A word that is hex itself, or the file that it names: hex and JSON as plain
 * text, anything else as it is. *data is the caller's, and a zero stands behind
 * it. ERR_TOO_LARGE also for JSON beyond the limits of base/json_bounds.h. */
enum err input_load(const char *word, uint8_t **data, size_t *size,
		    struct err_text *text) MUST_USE;
/* What was loaded from `word` holds it as text or as bytes. `data` is taken;
 * out->data is the caller's. ERR_MALFORMED. */
enum err input_unpack_from(const char *word, uint8_t *data, size_t size,
			   const char *name, struct bytes *out,
			   struct err_text *text) MUST_USE;
/* Both. */
enum err input_take(const char *word, const char *name, struct bytes *out,
		    struct err_text *text) MUST_USE;
/* From --passphrase-file, which is read once however many keys it opens, else
 * as passphrase_obtain. */
enum err input_passphrase(struct cli *cli, struct passphrase **out,
			  const char *prompt, bool confirm,
			  struct err_text *text) MUST_USE;
/* Before anything is sealed under it: warn of what cannot be typed again, and
 * free one that is blank (ERR_KEY_NO_PASSPHRASE). */
enum err input_check_new_passphrase(const struct cli *cli,
				    struct passphrase **passphrase,
				    struct err_text *text) MUST_USE;
/* The network's hash: --genesis-hash, or that of --genesis or of the data
 * directory; both must agree when both are given. */
enum err input_genesis(struct cli *cli, struct hash *out,
		       struct err_text *text) MUST_USE;
/* The version of the protocol in that genesis; 0 where only its hash is given,
 * where input_genesis fails, and for a pipe, which is left for that to read. */
uint32_t input_first_protocol(struct cli *cli);

#endif
