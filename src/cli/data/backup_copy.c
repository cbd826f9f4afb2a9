#include "cli/data/backup_copy.h"

#include "backup/redact.h"
#include "base/clock.h"
#include "base/subprocess.h"
#include "base/text.h"
#include "cli/core/render.h"
#include "cli/server/site.h"
#include "crypto/passphrase.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

/* A copy that hangs delays the next backup, so its time is limited. */
#define BASE_MS		 120000u
#define BYTES_PER_MS	 100u
#define OUTPUT_BYTES_MAX (4u << 20)
#define NAME_BYTES	 64

static void on_end(void *failure, const struct subprocess_end *end)
{
	char *output, *line;

	if (end->exited && end->code == 0)
		return;
	output = backup_redact_text(end->output);
	make_harmless(output);
	line = text_trim(output);
	if (strchr(line, '\n'))
		line = strrchr(line, '\n') + 1;
	err_set(failure, ERR_CHECK_FAILED, "%s%s%s", end->how,
		line[0] ? ": " : "", line);
	free(output);
}

/* The name of the copy repeats each month, but never after a restore, because a
 * restore writes genesis.json again. */
static enum err name_copy(char out[NAME_BYTES], const char *data_dir,
			  struct err_text *text)
{
	const time_t now = (time_t)(clock_wall_ms() / 1000);
	char path[FILE_PATH_BYTES], since[24];
	struct tm parts;
	struct stat st;

	if (file_path(path, data_dir, "genesis.json") || stat(path, &st) != 0)
		return file_fail(text, errno, "read", "genesis.json");
	strftime(since, sizeof(since), "%F-%H%M%S",
		 gmtime_r(&st.st_mtim.tv_sec, &parts));
	gmtime_r(&now, &parts);
	snprintf(out, NAME_BYTES, "since-%s%03u-day-%02d.backup", since,
		 (unsigned)(st.st_mtim.tv_nsec / 1000000), parts.tm_mday);
	return ERR_OK;
}

enum err backup_copy_run(const struct cli *cli, const char *command,
			 const char *path, struct err_text *text)
{
	char name[NAME_BYTES] = "";
	struct subprocess_order order = {
		.words = (const char *[]){"/usr/bin/env", "-C", cli->data_dir,
					  "-u", PASSPHRASE_ENVIRONMENT,
					  "/bin/sh", "-ec", command,
					  "backup_copy", path, name, NULL},
		.input = "",
		.output_max = OUTPUT_BYTES_MAX};
	struct subprocess *child = NULL;
	struct ev_loop *loop;
	struct stat st;
	enum err e = site_become_owner(cli->data_dir, text);

	if (!e)
		e = name_copy(name, cli->data_dir, text);
	if (e)
		return e;
	if (stat(path, &st) != 0)
		return file_fail(text, errno, "read", path);
	order.environment = environ;
	order.timeout_ms = cli->timeout_given ? cli->timeout_ms
					      : BASE_MS + (uint64_t)st.st_size /
								  BYTES_PER_MS;
	text->text[0] = '\0';
	loop = ev_default_loop(EVFLAG_AUTO);
	e = subprocess_start(&child, loop, &order, on_end, text, text);
	while (child)
		ev_run(loop, EVRUN_ONCE);
	ev_loop_destroy(loop);
	return !e && text->text[0] ? ERR_CHECK_FAILED : e;
}
