#include "cli/evm/tx_journal.h"

#include "base/arena.h"
#include "base/files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

struct tx_journal {
	char *path;
	int lock;
	struct journal *journal;       /* NULL until the file is locked */
	struct chain_attempt *attempt; /* with their raw bytes */
	size_t count;
};

static void keep(void *context, const struct chain_attempt *a)
{
	struct tx_journal *b = context;
	struct chain_attempt copy = *a;

	copy.data = (struct bytes){NULL, 0};
	copy.raw.data = mem_copy(a->raw.data, a->raw.size);
	b->attempt = mem_resize(b->attempt, (b->count + 1) * sizeof(copy));
	b->attempt[b->count++] = copy;
}

/* Drop the attempts for `goal`, or all attempts if it is NULL. */
static void drop(void *context, const struct hash *goal)
{
	struct tx_journal *b = context;
	size_t kept = 0;

	for (size_t i = 0; i < b->count; i++) {
		if (goal && !hash_equal(&b->attempt[i].goal, goal))
			b->attempt[kept++] = b->attempt[i];
		else
			free((void *)(uintptr_t)b->attempt[i].raw.data);
	}
	b->count = kept;
}

static enum err lock(struct tx_journal *b, struct err_text *text)
{
	struct stat st;

	b->lock = open(b->path, O_RDWR | O_CLOEXEC);
	if (b->lock < 0)
		return file_fail(text, errno, "open", b->path);
	if (flock(b->lock, LOCK_EX | LOCK_NB) != 0 ||
	    fstat(b->lock, &st) != 0 || st.st_nlink == 0)
		return err_set(
			text, ERR_DATA_LOCKED,
			"the same command is already running and has locked %s",
			b->path);
	return ERR_OK;
}

enum err tx_journal_open(struct tx_journal **out, const char *path,
			 uint64_t chain, const struct evm_address *payer,
			 struct err_text *text)
{
	struct tx_journal *b = mem_alloc(sizeof(*b));
	const struct journal_reader reader = {keep, drop, b};
	/* Open the journal twice: first to create the file so that it can be
	 * locked, then to read its complete contents under the lock. */
	enum err e =
		journal_open(&b->journal, path, chain, payer, &reader, text);

	journal_close(&b->journal);
	drop(b, NULL);
	b->path = mem_copy(path, strlen(path) + 1);
	b->lock = -1;
	if (!e)
		e = lock(b, text);
	if (!e)
		e = journal_open(&b->journal, path, chain, payer, &reader,
				 text);
	if (e)
		tx_journal_close(&b, false);
	*out = b;
	return e;
}

void tx_journal_close(struct tx_journal **owned, bool told)
{
	struct tx_journal *b = *owned;
	struct err_text unused;

	if (!b)
		return;
	*owned = NULL;
	/* If the file is kept, the next run reports the same transaction
	 * again. */
	if (b->journal && (told || b->count == 0) && unlink(b->path) == 0)
		(void)!file_sync_folder(b->path, &unused);
	journal_close(&b->journal);
	if (b->lock >= 0)
		close(b->lock);
	drop(b, NULL);
	free(b->attempt);
	free(b->path);
	free(b);
}

const char *tx_journal_path(const struct tx_journal *b)
{
	return b->path;
}

const struct chain_attempt *tx_journal_attempt(const struct tx_journal *b,
					       const struct hash *goal,
					       unsigned index)
{
	for (size_t i = 0; i < b->count; i++)
		if (hash_equal(&b->attempt[i].goal, goal) && index-- == 0)
			return &b->attempt[i];
	return NULL;
}

enum err tx_journal_add(struct tx_journal *b, const struct chain_attempt *a,
			struct err_text *text)
{
	enum err e = journal_attempt(b->journal, a, text);

	if (!e)
		keep(b, a);
	return e;
}

enum err tx_journal_forget(struct tx_journal *b, const struct hash *goal,
			   struct err_text *text)
{
	enum err e = journal_drop(b->journal, goal, text);

	if (!e)
		drop(b, goal);
	return e;
}
