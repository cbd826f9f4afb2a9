/* SPEC backup 5 */
#include "node/backup/backup.h"

#include "base/clock.h"
#include "base/log.h"
#include "node/backup/source.h"
#include "node/chore.h"
#include "node/snapshot/snapshots.h"
#include "node/state.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

/* While its view is held, the store gives no space back. */
#define STALLED_MS     300000u
#define UNCERTIFIED_MS 20000u
#define AGAIN_US       10000u
#define LOOK_MS	       100

struct backup {
	struct chore *chore;
	struct backup_source *source;
	int fd;
	const atomic_bool *stop;
	uint64_t height, sent;
};

static enum err send_all(void *context, struct bytes data,
			 struct err_text *text)
{
	struct backup *b = context;
	struct pollfd room = {.fd = b->fd, .events = POLLOUT};
	uint64_t moved_ms = clock_mono_ms();

	while (data.size > 0) {
		ssize_t n = send(b->fd, data.data, data.size,
				 MSG_NOSIGNAL | MSG_DONTWAIT);

		if (atomic_load(b->stop))
			return ERR_SHUTTING_DOWN;
		if (n > 0) {
			data.data += n;
			data.size -= (size_t)n;
			b->sent += (uint64_t)n;
			moved_ms = clock_mono_ms();
		} else if (errno != EAGAIN) {
			return err_set(text, ERR_IO, "its reader has gone");
		} else if (clock_mono_ms() > moved_ms + STALLED_MS) {
			return err_set(text, ERR_TIMEOUT,
				       "its reader took nothing for %u s",
				       STALLED_MS / 1000);
		} else {
			(void)poll(&room, 1, LOOK_MS);
		}
	}
	return ERR_OK;
}

static enum err work(void *context, const atomic_bool *stop,
		     struct err_text *text)
{
	struct backup *b = ((struct node *)context)->backup;
	const uint64_t until_ms = clock_mono_ms() + UNCERTIFIED_MS;
	struct backup_about about;
	enum err e = backup_source_about(b->source, &about, text);

	while (e == ERR_NOT_READY && !atomic_load(stop) &&
	       clock_mono_ms() < until_ms) {
		usleep(AGAIN_US);
		e = backup_source_about(b->source, &about, text);
	}
	b->stop = stop;
	b->height = about.height;
	if (!e)
		e = backup_put_about(send_all, b, &about, text);
	if (!e)
		e = backup_source_write(b->source, send_all, b, text);
	/* Not on the loop: this may be the last hold on a large file. */
	backup_source_close(&b->source);
	return e;
}

static void on_done(void *context, enum err e, const char *text)
{
	struct node *n = context;

	if (e)
		log_warn(STORAGE, "a backup broke off: %s",
			 *text ? text : error_info(e)->sentence);
	else
		log_info(STORAGE,
			 "sent a backup of height %" PRIu64 ", %" PRIu64
			 " bytes",
			 n->backup->height, n->backup->sent);
	backup_close(n);
}

enum err backup_begin(void *node, int fd, struct err_text *text)
{
	struct node *n = node;
	const struct backup_order order = {
		.data_dir = n->config->data_dir,
		.genesis = n->genesis_hash,
		.node = *secret_key_public(n->key),
		.store = n->store,
		.snapshot = snapshots_newest(n),
		.base = n->commit.base,
	};
	const struct snapshot_file *lent;
	struct backup_source *source;
	enum err e;

	if (n->stopping)
		return ERR_SHUTTING_DOWN;
	if (n->backup)
		return err_set(text, ERR_BUSY, "another backup is being made");
	/* So the blocks behind it are not pruned before the view is taken. */
	e = order.snapshot ? snapshots_lend(n, &lent,
					    order.snapshot->head->header.height)
			   : ERR_OK;
	if (!e)
		e = backup_source_open(&source, &order, text);
	if (e == ERR_NOT_READY)
		snapshots_hurry(n);
	if (e)
		return e;
	n->backup = mem_alloc(sizeof(*n->backup));
	n->backup->source = source;
	n->backup->fd = fd;
	chore_start(&n->backup->chore, n->loop, work, on_done, n);
	return ERR_OK;
}

void backup_close(struct node *n)
{
	struct backup *b = n->backup;

	if (!b)
		return;
	chore_cancel(&b->chore);
	backup_source_close(&b->source);
	close(b->fd);
	free(b);
	n->backup = NULL;
}
