#include "admin/proven/signature_workers.h"

#include "admin/json/json.h"
#include "admin/proven/proof.h"
#include "proto/codec_tx.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define THREADS_MAX 64U
/* About 10 ms of work, which is worth a thread. */
#define TXS_PER_THREAD 200U
#define ARENA_BYTES    ((size_t)CODEC_TX_ARENA_BYTES + LIMIT_TX_BYTES)

struct task {
	const json_t *row;
	const char *name;
	const char *hex; /* the value of that field */
	atomic_bool is_taken, is_valid;
};

struct signature_workers {
	struct hash genesis;
	json_t *rows;
	struct task *tasks; /* sorted by `hex` */
	size_t count, capacity;
	atomic_size_t next;
	pthread_t threads[THREADS_MAX];
	size_t thread_count;
	struct arena arena; /* of the caller's thread */
};

static bool decode(const struct signature_workers *w, struct arena *arena,
		   struct tx *tx, const struct task *task)
{
	arena_reset(arena);

	const struct bytes raw = proof_bytes(arena, task->row, task->name);

	return raw.data && !codec_tx_decode(tx, arena, &w->genesis, raw, NULL);
}

static bool is_signed(const struct tx *tx)
{
	return sign_verify(&tx->account, tx->id.b, HASH_BYTES, &tx->signature);
}

/* One invalid signature makes the record invalid, so it ends the work. */
static void *work(void *context)
{
	struct signature_workers *w = context;
	struct arena arena;
	struct tx tx;

	arena_init(&arena, ARENA_BYTES);
	for (size_t i = w->next++; i < w->count; i = w->next++) {
		struct task *task = &w->tasks[i];

		if (atomic_exchange(&task->is_taken, true))
			continue;
		task->is_valid = decode(w, &arena, &tx, task) && is_signed(&tx);
		if (!task->is_valid)
			w->next = w->count;
	}
	arena_fini(&arena);
	return NULL;
}

static struct task task_of(const json_t *row, const char *name)
{
	return (struct task){row, name, json_get_text(row, name), false, false};
}

static void add(struct signature_workers *w, const json_t *row,
		const char *name)
{
	if (!json_object_get(row, name))
		return;
	if (w->count == w->capacity) {
		w->capacity = 2 * w->capacity + 16;
		w->tasks =
			mem_resize(w->tasks, w->capacity * sizeof(*w->tasks));
	}
	w->tasks[w->count++] = task_of(row, name);
}

static int compare_tasks(const void *a, const void *b)
{
	const struct task *x = a;
	const struct task *y = b;

	return strcmp(x->hex, y->hex);
}

struct signature_workers *signature_workers_start(json_t *rows,
						  const struct hash *genesis)
{
	struct signature_workers *w = mem_alloc(sizeof(*w));
	const long cores = sysconf(_SC_NPROCESSORS_ONLN);

	w->genesis = *genesis;
	w->rows = json_incref(rows);
	arena_init(&w->arena, ARENA_BYTES);
	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const json_t *path = json_object_get(row, "delegations");

		add(w, row, "ballot");
		for (size_t k = 0; k < json_array_size(path); k++)
			add(w, json_array_get(path, k), "tx");
	}
	if (w->count > 0)
		qsort(w->tasks, w->count, sizeof(*w->tasks), compare_tasks);
	/* The caller's thread also works, so a refused thread only costs time.
	 */
	while ((long)w->thread_count + 1 < cores &&
	       w->thread_count < THREADS_MAX &&
	       w->thread_count < w->count / TXS_PER_THREAD &&
	       pthread_create(&w->threads[w->thread_count], NULL, work, w) == 0)
		w->thread_count++;
	return w;
}

bool signature_workers_read(struct signature_workers *w, struct tx *tx,
			    const json_t *row, const char *name)
{
	const struct task wanted = task_of(row, name);
	struct task *task = w->count > 0
				    ? bsearch(&wanted, w->tasks, w->count,
					      sizeof(wanted), compare_tasks)
				    : NULL;

	if (task)
		task->is_taken = true;
	return decode(w, &w->arena, tx, &wanted) &&
	       ((task && task->is_valid) || is_signed(tx));
}

void signature_workers_free(struct signature_workers *w)
{
	if (!w)
		return;
	w->next = w->count;
	while (w->thread_count > 0)
		pthread_join(w->threads[--w->thread_count], NULL);
	json_decref(w->rows);
	arena_fini(&w->arena);
	free(w->tasks);
	free(w);
}
