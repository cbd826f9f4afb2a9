/* Streaming of a backup from a running node. SPEC backup 5 */
#include "node/api/backup_stream.h"

#include "backup/source.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "config/config_peers.h"
#include "node/commit/commit.h"
#include "node/state.h"
#include "node/sync/snapshots.h"
#include "storage/backupmark.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

/* A stalled backup is aborted, because the store cannot reclaim space while the
 * backup's read view is open. */
#define STALLED_MS     300000u
#define UNCERTIFIED_MS 20000u
#define SNAPSHOT_MS    120000u
#define AGAIN_MS       10u
#define LOOK_MS	       100

struct backup {
	uint64_t snapshot, asked_ms; /* `snapshot` is the awaited height */
	ev_timer timer;
	struct background_job *chore;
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
			return err_set(text, ERR_IO, "the client disconnected");
		} else if (clock_mono_ms() > moved_ms + STALLED_MS) {
			return err_set(
				text, ERR_TIMEOUT,
				"timeout: the client read no data for %u s",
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
		usleep(AGAIN_MS * 1000);
		e = backup_source_about(b->source, &about, text);
	}
	b->stop = stop;
	b->height = about.height;
	if (!e)
		e = backup_put_about(send_all, b, &about, text);
	if (!e)
		e = backup_source_write(b->source, send_all, b, text);
	/* Close it off the event loop: releasing the last reference to a large
	 * file can be slow. */
	backup_source_close(&b->source);
	return e;
}

static void on_done(void *context, enum err e, const char *text)
{
	struct node *n = context;

	if (e)
		log_warn(STORAGE, "backup failed: %s",
			 *text ? text : error_info(e)->sentence);
	else
		log_info(STORAGE,
			 "sent a backup of height %" PRIu64 ", %" PRIu64
			 " bytes",
			 n->backup->height, n->backup->sent);
	n->backed_up.sent_ms = e ? n->backed_up.sent_ms : clock_wall_ms();
	backup_close(n);
}

static enum err start(struct node *n, const struct snapshot_file *snapshot,
		      struct err_text *text)
{
	const struct backup_order order = {
		.data_dir = n->config->data_dir,
		.genesis = n->genesis_hash,
		.node = *secret_key_public(n->key),
		.store = n->store,
		.snapshot = snapshot,
		.base = commit_base(n),
	};
	struct backup *b = n->backup;
	enum err e = backup_source_open(&b->source, &order, text);

	if (!e)
		background_job_start(&b->chore, n->loop, work, on_done, n);
	return e;
}

/* Request the newest state snapshot, as a joining node does, because every
 * verification of the backup replays the blocks after the snapshot. */
static enum err start_or_wait(struct node *n, struct err_text *text)
{
	struct backup *b = n->backup;
	const struct snapshot_file *fresh = NULL;
	enum err e = snapshots_lend(n, &fresh, b->snapshot);
	const uint64_t now = clock_mono_ms();

	if (e != ERR_NOT_READY || now > b->asked_ms + SNAPSHOT_MS)
		return start(n, e ? snapshots_newest(n) : fresh, text);
	node_arm(n, &b->timer, now + AGAIN_MS);
	return ERR_OK;
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct err_text text = {""};
	enum err e = start_or_wait(w->data, &text);

	(void)loop;
	(void)events;
	if (e)
		on_done(w->data, e, text.text);
}

enum err backup_begin(void *node, int fd, bool *is_private,
		      struct err_text *text)
{
	struct node *n = node;
	struct backup *b;
	enum err e;

	*is_private = config_is_private(n->config);
	if (n->stopping)
		return ERR_SHUTTING_DOWN;
	if (n->backup)
		return err_set(text, ERR_BUSY, "another backup is in progress");
	b = n->backup = mem_alloc(sizeof(*b));
	b->fd = fd;
	b->snapshot = snapshots_offer(n);
	b->asked_ms = clock_mono_ms();
	ev_timer_init(&b->timer, on_timer, 0, 0);
	b->timer.data = n;
	e = start_or_wait(n, text);
	if (e) {
		free(b);
		n->backup = NULL;
	}
	return e;
}

void backup_open(struct node *n)
{
	n->backed_up.verified_ms = backup_mark_read(n->config->data_dir);
}

enum err backup_verified(void *node, struct err_text *text)
{
	struct node *n = node;
	/* The client's confirmation may arrive before on_done has run. */
	const uint64_t time_ms =
		n->backup ? clock_wall_ms() : n->backed_up.sent_ms;
	enum err e;

	if (time_ms == 0)
		return err_set(
			text, ERR_NOT_FOUND,
			"this node has not sent a backup since it started");
	e = backup_mark_keep(n->config->data_dir, time_ms, text);
	if (!e)
		n->backed_up.verified_ms = time_ms;
	return e;
}

void backup_close(struct node *n)
{
	struct backup *b = n->backup;

	if (!b)
		return;
	ev_timer_stop(n->loop, &b->timer);
	background_job_cancel(&b->chore);
	backup_source_close(&b->source);
	close(b->fd);
	free(b);
	n->backup = NULL;
}
