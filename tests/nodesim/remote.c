#include "tests/nodesim/remote.h"

#include "backup/name.h"
#include "base/subprocess.h"
#include "node/state.h"
#include "tests/nodesim/holds.h"
#include "tests/nodesim/task.h"

#include <stdio.h>
#include <string.h>

#define LIST_BYTES (1U << 18)

struct remote remote;

static char list[LIST_BYTES];
static size_t list_size;

static struct subprocess {
	ev_timer timer;
	struct ev_loop *loop;
	struct subprocess **slot;
	subprocess_done *done;
	void *context;
	bool fails;
} listings[HOSTS];

void remote_upload(struct host *h)
{
	const struct node *n = host_enter(h);
	char name[BACKUP_NAME_BYTES];
	struct block_header header;
	struct hash digest;

	if (!n)
		return;
	if (list_size + sizeof(name) < sizeof(list) &&
	    !blockstore_header(n->store, &header, commit_durable_height(n))) {
		block_digest(&digest, &n->genesis_hash, &header);
		backup_name_begin(name, &n->genesis_hash, host_wall_ms(h));
		MUST(!backup_name_complete(name, sizeof(name), host_key(h),
					   header.height, &digest));
		list_size += (size_t)snprintf(list + list_size,
					      sizeof(name) + 1, "%s\n", name);
	}
	host_leave();
}

static void *upload_repeatedly(void *unused)
{
	while (list_size < sizeof(list) / 2) {
		struct host *h = &hosts[sim_below(NODES)];

		task_sleep(sim_below(10 * SECOND));
		if (h->is_enabled && !h->is_byzantine && !remote.pauses_uploads)
			remote_upload(h);
	}
	return NULL;
}

void remote_plan(void)
{
	remote.is_configured = true;
	EACH_HOST (h)
		MUST(config_set_value(h->config, "backup_list", "list",
				      CONFIG_FILE, NULL));
	task_spawn(NULL, upload_repeatedly, NULL);
}

static void on_end(struct ev_loop *loop, ev_timer *w, int events)
{
	const struct subprocess *p = w->data;
	const struct subprocess_end failure = {true, 1, "exit code 1", "", 0};
	const struct subprocess_end success = {true, 0, "", list, list_size};

	*p->slot = NULL;
	if (!p->fails)
		holds_on_listing();
	p->done(p->context, p->fails ? &failure : &success);
}

WRAP(subprocess_start);
enum err wrap_subprocess_start(struct subprocess **slot, struct ev_loop *loop,
			       const struct subprocess_order *order,
			       subprocess_done *done, void *context,
			       struct err_text *text)
{
	struct subprocess *p = &listings[sim.host - hosts];
	const uint64_t delay = remote.is_unreachable && sim_one_in(8)
				       ? order->timeout_ms * MS
				       : sim_delay(200 * MS);

	*p = (struct subprocess){.loop = loop,
				 .slot = slot,
				 .done = done,
				 .context = context,
				 .fails = remote.is_unreachable};
	ev_timer_init(&p->timer, on_end, (double)delay / SECOND, 0);
	p->timer.data = p;
	ev_timer_start(loop, &p->timer);
	*slot = p;
	return ERR_OK;
}

WRAP(subprocess_cancel);
void wrap_subprocess_cancel(struct subprocess **slot)
{
	if (*slot)
		ev_timer_stop((*slot)->loop, &(*slot)->timer);
	*slot = NULL;
}
