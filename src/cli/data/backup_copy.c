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
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

/* A copy that hangs delays the next backup, so its time is limited. */
#define BASE_MS		 120000u
#define BYTES_PER_MS	 100u
#define OUTPUT_BYTES_MAX (4u << 20)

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

/* A restore writes genesis.json again, but may leave the record in place. */
static json_t *copies_of_series(json_t *state, uint64_t series_ms)
{
	if (json_get_number(json_object_get(state, "copies"), "series_ms") !=
	    series_ms)
		json_put(state, "copies",
			 json_pack("{s:o}", "series_ms", json_u64(series_ms)));
	return json_object_get(state, "copies");
}

static enum err run(const struct cli *cli, const char *command,
		    const char *path, const char *obsolete,
		    struct err_text *text)
{
	struct subprocess_order order = {
		.words = (const char *[]){"/usr/bin/env", "-C", cli->data_dir,
					  "-u", PASSPHRASE_ENVIRONMENT,
					  "/bin/sh", "-ec", command,
					  "backup_copy", path, basename(path),
					  obsolete, NULL},
		.input = "",
		.output_max = OUTPUT_BYTES_MAX};
	struct subprocess *child = NULL;
	struct ev_loop *loop;
	struct stat st;
	enum err e = site_become_owner(cli->data_dir, text);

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

/* Names never repeat, and only a recorded copy becomes obsolete. A snapshot of
 * the whole machine has no record of later copies, so it cannot remove them. */
enum err backup_copy_run(const struct cli *cli, const char *command,
			 json_t *state, uint64_t series_ms,
			 struct err_text *text)
{
	const time_t now = (time_t)(clock_wall_ms() / 1000);
	const char *path = json_get_text(state, "file");
	json_t *copies = copies_of_series(state, series_ms ? series_ms
							   : clock_wall_ms());
	struct tm parts;
	char day[4];

	strftime(day, sizeof(day), "%d", gmtime_r(&now, &parts));

	const enum err e =
		run(cli, command, path, json_get_text(copies, day), text);

	if (!e)
		json_object_set_new(copies, day, json_cstring(basename(path)));
	return e;
}
