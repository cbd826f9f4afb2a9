/* A statement is identified by its signature, so the check needs no parser. */
#include "tests/nodesim/sign_log.h"

#include "base/files.h"
#include "node/state.h"
#include "storage/signlog.h"
#include "tests/nodesim/disk.h"
#include "tests/nodesim/planted.h"

#include <stdlib.h>
#include <string.h>

static struct sent_list {
	struct sent {
		struct statement what;
		struct signature signature;
	} * items;
	size_t count;
} unfinalised[HOSTS];

static void drop_finalised(struct sent_list *list, const struct node *n)
{
	for (size_t i = list->count; n && i-- > 0;) {
		const struct statement *s = &list->items[i].what;

		if (s->epoch == n->commit.durable_epoch
			    ? s->view <= n->commit.durable_view
			    : s->epoch < n->commit.durable_epoch)
			list->items[i] = list->items[--list->count];
	}
}

void sign_log_on_sent(const struct statement *s,
		      const struct signature *signature)
{
	struct sent_list *list = &unfinalised[sim.host - hosts];

	for (size_t i = 0; i < list->count; i++) {
		if (memcmp(list->items[i].signature.b, signature->b,
			   SIGNATURE_BYTES) == 0)
			return;
	}
	list->items =
		mem_resize(list->items, ++list->count * sizeof(*list->items));
	list->items[list->count - 1] = (struct sent){*s, *signature};
	drop_finalised(list, sim.host->node);
}

static struct sent *find_missing(const struct host *h)
{
	const struct sent_list *list = &unfinalised[h - hosts];
	char path[FILE_PATH_BYTES];
	struct sent *missing = NULL;
	uint8_t *data = NULL;
	size_t size = 0;

	if (list->count == 0)
		return NULL;
	MUST(file_path(path, h->name, "keys/sign.log"));
	if (file_read(&data, &size, path, INT32_MAX, NULL))
		return list->items;
	size = disk_synced_size(path);
	for (size_t i = 0; i < list->count && !missing; i++) {
		if (!memmem(data, size, list->items[i].signature.b,
			    SIGNATURE_BYTES))
			missing = &list->items[i];
	}
	free(data);
	return missing;
}

void sign_log_check(const struct host *h)
{
	drop_finalised(&unfinalised[h - hosts], h->node);

	const struct sent *missing = find_missing(h);

	REQUIRE(!missing,
		"sign log: %s sent a statement of kind %u in view %" PRIu64
		", and has no durable record of it",
		h->name, missing->what.kind, missing->what.view);
}

void sign_log_on_start(const struct host *h)
{
	struct sent_list *list = &unfinalised[h - hosts];

	for (struct sent *lost; (lost = find_missing(h));)
		*lost = list->items[--list->count];
}

void sign_log_compact(struct host *h)
{
	struct node *n = host_enter(h);

	if (!n)
		return;
	n->drive.compact_at = 0;
	drive_compact(n);
	host_leave();
}

static bool keep_nothing(void *context, struct bytes payload)
{
	return false;
}

/* The next block would hide a loss, unless a crash came first. */
WRAP(signlog_compact);
enum err wrap_signlog_compact(struct signlog *log,
			      bool (*keep)(void *context, struct bytes payload),
			      void *context, struct err_text *text)
{
	drop_finalised(&unfinalised[sim.host - hosts], sim.host->node);

	const enum err e = real_signlog_compact(
		log,
		planted == PLANTED_COMPACTION_DROPS_ALL ? keep_nothing : keep,
		context, text);

	sign_log_check(sim.host);
	return e;
}
