/* The real LevelDB on a simulated disk.
 *
 * Its compaction thread is a real thread. That is deterministic as long as
 * nodes see only the contents of a database, so its size is replaced. */
#include "base/arena.h"
#include "base/files.h"
#include "storage/store.h"
#include "storage/writer.h"
#include "tests/nodesim/disk.h"
#include "tests/nodesim/planted.h"
#include "tests/nodesim/task.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <leveldb/c.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <utlist.h>

static struct database {
	struct database *next;
	struct host *host;
	leveldb_t *db;
	char logs[FILE_PATH_BYTES];    /* a pattern */
	leveldb_writebatch_t *syncing; /* borrowed from the waiting thread */
	bool has_unsynced;
} * databases;

/* LevelDB cannot be closed while a killed thread has an iterator. */
static struct iterator {
	struct iterator *next;
	const struct host *host;
	leveldb_iterator_t *it;
} * iterators;

/* Replaces the opaque type, because LevelDB has no getter for the flag. */
struct leveldb_writeoptions_t {
	bool syncs;
};

WRAP(leveldb_writeoptions_create);
leveldb_writeoptions_t *wrap_leveldb_writeoptions_create(void)
{
	return mem_alloc(sizeof(leveldb_writeoptions_t));
}

WRAP(leveldb_writeoptions_set_sync);
void wrap_leveldb_writeoptions_set_sync(leveldb_writeoptions_t *o,
					uint8_t syncs)
{
	o->syncs = syncs && planted != PLANTED_UNSYNCED_STORE;
}

WRAP(leveldb_writeoptions_destroy);
void wrap_leveldb_writeoptions_destroy(leveldb_writeoptions_t *o)
{
	free(o);
}

static struct database *find(const leveldb_t *db)
{
	struct database *d;

	LL_SEARCH_SCALAR(databases, d, db, db);
	REQUIRE(d, "running: a closed database is used");
	return d;
}

static bool fails(char **error)
{
	if (!disk_is_full())
		return false;
	MUST(asprintf(error, "IO error: db: %s", strerror(ENOSPC)) < 0);
	return true;
}

WRAP(leveldb_open);
leveldb_t *wrap_leveldb_open(const leveldb_options_t *options, const char *path,
			     char **error)
{
	leveldb_t *db =
		fails(error) ? NULL : real_leveldb_open(options, path, error);
	struct database *d;

	if (!db)
		return NULL;
	d = mem_alloc(sizeof(*d));
	*d = (struct database){.host = sim.host, .db = db};
	MUST(file_path(d->logs, path, "*.log"));
	LL_PREPEND(databases, d);
	return db;
}

WRAP(leveldb_close);
void wrap_leveldb_close(leveldb_t *db)
{
	struct database *d = find(db);

	LL_DELETE(databases, d);
	free(d);
	real_leveldb_close(db);
}

static void mark_log(struct database *d, bool is_synced)
{
	glob_t found;
	int fd;

	MUST(glob(d->logs, 0, NULL, &found));
	fd = open(found.gl_pathv[found.gl_pathc - 1], O_RDWR);
	MUST(fd < 0);
	disk_mark(d->host, fd, is_synced);
	close(fd);
	globfree(&found);
	d->has_unsynced = !is_synced;
}

WRAP(leveldb_write);

static void append(struct database *d, leveldb_writebatch_t *batch,
		   bool is_synced)
{
	static leveldb_writeoptions_t *options;
	char *error = NULL;

	if (!options)
		options = real_leveldb_writeoptions_create();
	if (d->has_unsynced == is_synced)
		mark_log(d, is_synced);
	real_leveldb_write(d->db, options, batch, &error);
	REQUIRE(!error, "set-up: %s", error);
}

/* Readers see a write after its sync, and possibly before the call returns. */
void wrap_leveldb_write(leveldb_t *db, const leveldb_writeoptions_t *options,
			leveldb_writebatch_t *batch, char **error)
{
	struct database *d = find(db);

	if (fails(error))
		return;
	d->syncing = batch;
	if (options->syncs && sim.host)
		disk_spend_sync();
	d->syncing = NULL;
	append(d, batch, options->syncs);
	task_preempt();
}

WRAP(leveldb_get);
char *wrap_leveldb_get(leveldb_t *db, const leveldb_readoptions_t *options,
		       const char *key, size_t key_size, size_t *size,
		       char **error)
{
	task_preempt();
	return real_leveldb_get(db, options, key, key_size, size, error);
}

WRAP(leveldb_create_iterator);
leveldb_iterator_t *
wrap_leveldb_create_iterator(leveldb_t *db,
			     const leveldb_readoptions_t *options)
{
	struct iterator *i = mem_alloc(sizeof(*i));

	task_preempt();
	i->host = sim.host;
	i->it = real_leveldb_create_iterator(db, options);
	LL_PREPEND(iterators, i);
	return i->it;
}

WRAP(leveldb_iter_destroy);
void wrap_leveldb_iter_destroy(leveldb_iterator_t *it)
{
	struct iterator *i;

	LL_SEARCH_SCALAR(iterators, i, it, it);
	REQUIRE(i, "running: an iterator is destroyed twice");
	LL_DELETE(iterators, i);
	free(i);
	real_leveldb_iter_destroy(it);
}

void database_abandon(const struct host *h)
{
	for (struct iterator *i = iterators, *next; i; i = next) {
		next = i->next;
		if (i->host == h)
			wrap_leveldb_iter_destroy(i->it);
	}
	for (struct database *d = databases, *next; d; d = next) {
		next = d->next;
		if (d->host != h)
			continue;
		if (d->syncing && !sim_one_in(4))
			append(d, d->syncing, false);
		wrap_leveldb_close(d->db);
	}
}

/* These two only save CPU time. No simulated fault corrupts a table. */
WRAP(leveldb_options_set_compression);
void wrap_leveldb_options_set_compression(leveldb_options_t *options, int kind)
{
	real_leveldb_options_set_compression(options, leveldb_no_compression);
}

WRAP(leveldb_readoptions_set_verify_checksums);
void wrap_leveldb_readoptions_set_verify_checksums(
	leveldb_readoptions_t *options, uint8_t verifies)
{
}

/* No simulated fault removes a file of a running node, so the periodic check
 * would only cost CPU time. The checks of each write still run. */
WRAP(store_writer_verify_files);
void wrap_store_writer_verify_files(struct store_writer *w)
{
}

WRAP(store_size);
uint64_t wrap_store_size(struct store *s)
{
	return 1u << 20;
}

WRAP(store_range_size);
uint64_t wrap_store_range_size(struct store *s, struct bytes from,
			       struct bytes to)
{
	return 1u << 16;
}
