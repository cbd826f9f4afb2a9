#include "node/api/spent_links.h"

#include "base/background_job.h"
#include "base/files.h"
#include "base/log.h"
#include "governance/members/members.h"
#include "http/members/roster.h"
#include "node/state.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define TICK_S	       1.0
#define LINKS_PER_TICK 1024U

/* While the job runs, only its thread uses the JSON values. */
struct spent_links {
	const struct node *node;
	ev_timer timer;
	struct background_job *job;
	char dir[FILE_PATH_BYTES];
	char path[FILE_PATH_BYTES];
	struct stat seen; /* of the file, before it was last read */
	json_t *stored;	  /* Owned; the keys of the links that have a secret. */
	json_t *spent;	  /* Owned; the set of those to delete. */
	size_t next;	  /* in `stored` */
	bool has_failed;
};

/* Returns whether the roster has changed. */
static bool sift(struct spent_links *l, json_t *roster)
{
	bool has_changed = false;
	const char *key = NULL;
	json_t *row = NULL;

	json_object_foreach (json_object_get(roster, "people"), key, row) {
		const char *link = roster_link_key(row, key);

		if (json_object_get(l->spent, link))
			has_changed |= json_object_del(row, "seed") == 0;
		else if (json_object_get(row, "seed"))
			json_push(l->stored, json_string(link));
	}
	return has_changed;
}

static enum err update(void *context, const atomic_bool *stop,
		       struct err_text *text)
{
	struct spent_links *l = context;
	json_auto_t *roster = NULL;
	enum err e = ERR_OK;
	int lock = -1;

	(void)stop;
	json_array_clear(l->stored);
	if (json_object_size(l->spent) > 0)
		e = roster_lock(&lock, l->dir, text);
	if (!e)
		e = roster_read(&roster, l->dir, ROSTER_FILE, text);
	if (!e && sift(l, roster))
		e = roster_write(roster, l->dir, ROSTER_FILE, text);
	if (lock >= 0)
		close(lock);
	if (!e)
		json_object_clear(l->spent);
	return e;
}

static void on_updated(void *context, enum err e, const char *text)
{
	struct spent_links *l = context;

	if (e && !l->has_failed)
		log_warn(NODE,
			 "cannot delete the secrets of spent links, and will "
			 "retry: %s",
			 text);
	l->has_failed = e != ERR_OK;
}

/* A link that the ledger does not know may still be approved. */
static bool is_spent(const struct governance *g, const json_t *link)
{
	struct public_key key;
	uint32_t account = 0;

	return json_get_key(link, &key) &&
	       governance_find_account(g, &account, &key) &&
	       (!public_key_equal(&key, &governance_account(g, account)->key) ||
		governance_member_state(g, account) != MEMBER_INVITED);
}

static void collect(struct spent_links *l)
{
	const struct governance *g = ledger_governance(l->node->ledger);
	const size_t count = json_array_size(l->stored);

	for (size_t i = 0; i < count && i < LINKS_PER_TICK; i++) {
		const json_t *link =
			json_array_get(l->stored, l->next++ % count);

		if (is_spent(g, link))
			json_put(l->spent, json_string_value(link),
				 json_true());
	}
}

static bool is_same_file(const struct stat *a, const struct stat *b)
{
	return a->st_ino == b->st_ino && a->st_size == b->st_size &&
	       a->st_ctim.tv_sec == b->st_ctim.tv_sec &&
	       a->st_ctim.tv_nsec == b->st_ctim.tv_nsec;
}

static void on_tick(struct ev_loop *loop, ev_timer *timer, int events)
{
	struct spent_links *l = timer->data;
	struct stat now;

	(void)events;
	if (l->job || l->node->stopping || stat(l->path, &now) != 0)
		return;
	collect(l);
	if (!l->has_failed && json_object_size(l->spent) == 0 &&
	    is_same_file(&now, &l->seen))
		return;
	l->seen = now;
	background_job_start(&l->job, loop, update, on_updated, l);
}

struct spent_links *spent_links_new(const struct node *n)
{
	struct spent_links *l = mem_alloc(sizeof(*l));

	l->node = n;
	l->stored = json_array();
	l->spent = json_object();
	ev_timer_init(&l->timer, on_tick, TICK_S, TICK_S);
	l->timer.data = l;
	if (!file_path(l->dir, n->config->data_dir, ROSTER_DIRECTORY) &&
	    !file_path(l->path, l->dir, ROSTER_FILE))
		ev_timer_start(n->loop, &l->timer);
	return l;
}

void spent_links_free(struct spent_links **links)
{
	struct spent_links *l = *links;

	ev_timer_stop(l->node->loop, &l->timer);
	background_job_cancel(&l->job);
	json_decref(l->stored);
	json_decref(l->spent);
	free(l);
	*links = NULL;
}
