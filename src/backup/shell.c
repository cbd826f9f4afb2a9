#include "backup/shell.h"

#include "backup/format.h"
#include "backup/name.h"
#include "backup/redact.h"
#include "backup/rotated.h"
#include "base/arena.h"
#include "base/text.h"
#include "crypto/passphrase.h"
#include "governance/prose.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define OUTPUT_BYTES_MAX (4U << 20)

/* The first frame of a backup, up to the height in its metadata. */
#define START_NODE   (BACKUP_FRAME_BYTES + HASH_BYTES)
#define START_HEIGHT (START_NODE + PUBLIC_KEY_BYTES + sizeof(uint64_t))
#define START_BYTES  (START_HEIGHT + sizeof(uint64_t))
_Static_assert(START_BYTES == 89, "BACKUP_LIST_DIRECTORY prints these bytes");

/* A name of an earlier release is followed by those bytes in hex. They come
 * after the first zero byte, which ends the text header. */
const char BACKUP_LIST_DIRECTORY[] =
	"cd \"$1\" || exit 0\n"
	"for f in *.backup; do case $f in\n"
	"*-*-*-*-*-*) printf '%s\\n' \"$f\";;\n"
	"[0-9a-f]*-*-*-*-*) [ ! -f \"$f\" ] || printf '%s;;%s\\n' \"$f\" "
	"\"$(head -c 8192 \"$f\" | tail -z -n +2 | od -An -v -tx1 -N 89 | "
	"tr -d ' \\n')\";;\n"
	"esac; done";

enum err backup_shell_start(struct subprocess **slot, struct ev_loop *loop,
			    const struct backup_shell *shell,
			    subprocess_done *done, void *context,
			    struct err_text *text)
{
	const struct subprocess_order order = {
		.words = (const char *[]){"/usr/bin/env", "-C", shell->data_dir,
					  "-u", PASSPHRASE_ENVIRONMENT,
					  "/bin/sh", "-ec", shell->command,
					  "backup_copy", shell->path,
					  basename(shell->path),
					  shell->obsolete, NULL},
		.environment = environ,
		.input = "",
		.timeout_ms = shell->timeout_ms,
		.output_max = OUTPUT_BYTES_MAX};

	return subprocess_start(slot, loop, &order, done, context, text);
}

enum err backup_shell_result(const struct subprocess_end *end,
			     struct err_text *text)
{
	if (end->exited && end->code == 0)
		return ERR_OK;

	char *output = backup_redact_text(end->output);
	char *line = text_trim(output);

	if (strchr(line, '\n'))
		line = strrchr(line, '\n') + 1;
	prose_fold(line);
	err_set(text, ERR_CHECK_FAILED, "%s%s%s", end->how, line[0] ? ": " : "",
		line);
	free(output);
	return ERR_CHECK_FAILED;
}

static json_t *parse_size(const char *text)
{
	return text && text[0] && !text[strspn(text, "0123456789")]
		       ? json_integer(strtoll(text, NULL, 10))
		       : json_null();
}

static json_t *parse_start(const char *hex)
{
	if (strlen(hex) != 2 * START_BYTES)
		return json_null();
	return json_pack("{s:s#,s:I}", "node", hex + (2 * START_NODE),
			 BACKUP_ID_DIGITS, "height",
			 strtoll(hex + (2 * START_HEIGHT), NULL, 16));
}

/* Other lines, such as warnings, are ignored. */
void backup_shell_parse_list(json_t *list, const struct subprocess_end *end)
{
	char *all = mem_copy(end->output, end->size + 1);

	for (char *rest = all; rest;) {
		char *size = text_trim(strsep(&rest, "\n"));
		const char *name = basename(strsep(&size, ";"));

		if (backup_has_rotated_name(name))
			json_object_set_new(list, name,
					    size && size[0] == ';'
						    ? parse_start(size + 1)
						    : parse_size(size));
	}
	free(all);
}
