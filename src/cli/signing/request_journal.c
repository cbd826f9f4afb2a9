#include "cli/signing/request_journal.h"

#include "base/assert.h"
#include "base/owner.h"
#include "cli/core/journal_path.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define JOURNAL_BYTES_MAX (64U << 20)

struct request_journal {
	char path[FILE_PATH_BYTES];
	int fd;		 /* -1: closed */
	off_t size;	 /* of the complete lines */
	off_t undo_size; /* before the last addition */
	bool has_succeeded;
};

static struct request_journal current = {.fd = -1};

static enum err read_entry(json_t **entry, struct request_journal *j,
			   struct err_text *text)
{
	uint8_t *data;
	size_t end, start;
	const enum err e =
		file_read(&data, &end, j->path, JOURNAL_BYTES_MAX, text);

	if (e)
		return e;
	/* The transaction of an incomplete line was never sent. */
	while (end > 0 && data[end - 1] != '\n')
		end--;
	start = end > 0 ? end - 1 : 0;
	while (start > 0 && data[start - 1] != '\n')
		start--;
	j->size = j->undo_size = (off_t)end;
	*entry = json_loadb((const char *)data + start, end - start, 0, NULL);
	free(data);
	if (end > 0 && !*entry)
		*entry = json_object();
	return ERR_OK;
}

static enum err load(json_t **entry, struct request_journal *j, int flags,
		     struct err_text *text)
{
	const struct owner_ids previous = owner_enter(j->path);
	struct stat st;
	enum err e;

	j->fd = open(j->path,
		     O_RDWR | O_APPEND | O_CLOEXEC | O_NOFOLLOW | flags,
		     S_IRUSR | S_IWUSR);
	owner_leave(previous);
	if (j->fd < 0)
		return file_fail(text, errno, "open", j->path);

	const bool is_locked = flock(j->fd, LOCK_EX | LOCK_NB) == 0;

	if (!is_locked && errno != EWOULDBLOCK)
		e = file_fail(text, errno, "lock", j->path);
	else if (!is_locked || fstat(j->fd, &st) != 0 || st.st_nlink == 0)
		e = err_set(text, ERR_DATA_LOCKED,
			    "the same command is already running");
	else
		e = read_entry(entry, j, text);
	if (e) {
		(void)close(j->fd);
		j->fd = -1;
	}
	return e;
}

/* If the file cannot be deleted, the next run reports its transaction again. */
static void release(struct request_journal *j, bool is_settled)
{
	if ((is_settled || j->size == 0) && owner_unlink(j->path) == 0 &&
	    j->size > 0)
		(void)!file_sync_folder(j->path, NULL);
	(void)close(j->fd);
	*j = (struct request_journal){.fd = -1};
}

enum err request_journal_open(json_t **entry, const struct cli *cli,
			      const struct hash *request, struct err_text *text)
{
	char hex[HASH_HEX_BYTES], name[HASH_HEX_BYTES];

	assert(!request_journal_is_open());
	*entry = NULL;
	hash_hex(hex, request);
	(void)snprintf(name, sizeof(name), "request-%.32s.journal", hex);
	return journal_path_choose(current.path, cli, name)
		       ? load(entry, &current, O_CREAT, text)
		       : ERR_OK;
}

bool request_journal_is_open(void)
{
	return current.fd >= 0;
}

static enum err append(const char *line, struct err_text *text)
{
	const size_t size = strlen(line);
	enum err e;

	if (ftruncate(current.fd, current.size) != 0 ||
	    !file_write_all(current.fd, line, size) ||
	    !file_write_all(current.fd, "\n", 1) || fsync(current.fd) != 0)
		return file_fail(text, errno, "write", current.path);
	e = file_sync_folder(current.path, text);
	if (!e)
		current.size += (off_t)size + 1;
	return e;
}

enum err request_journal_add(json_t *entry, struct err_text *text)
{
	char *line = json_dumps(entry, JSON_COMPACT);
	enum err e = ERR_OK;

	current.undo_size = current.size;
	if (request_journal_is_open())
		e = line ? append(line, text) : ERR_NO_MEMORY;
	free(line);
	json_decref(entry);
	return e;
}

void request_journal_undo(void)
{
	if (request_journal_is_open() &&
	    ftruncate(current.fd, current.undo_size) == 0)
		current.size = current.undo_size;
}

void request_journal_clear(void)
{
	current.undo_size = 0;
	request_journal_undo();
}

void request_journal_succeed(void)
{
	current.has_succeeded = request_journal_is_open();
}

void request_journal_close(bool is_reported)
{
	if (request_journal_is_open())
		release(&current, is_reported && current.has_succeeded);
}

static bool is_entry_of(const json_t *entry, const char *tx)
{
	return strcmp(json_get_text(entry, "tx"), tx) == 0;
}

/* The lock on another request's journal would make that request fail. */
static void forget_if_same(const char *path, const void *tx)
{
	struct request_journal j = {.fd = -1};
	json_auto_t *seen = NULL;
	json_auto_t *entry = NULL;

	(void)snprintf(j.path, sizeof(j.path), "%s", path);
	if (!read_entry(&seen, &j, NULL) && is_entry_of(seen, tx) &&
	    !load(&entry, &j, 0, NULL))
		release(&j, is_entry_of(entry, tx));
}

void request_journal_forget(const struct cli *cli, const char *tx)
{
	if (tx[0] && fflush(stdout) == 0)
		journal_path_each(cli, "request-*.journal", forget_if_same, tx);
}
