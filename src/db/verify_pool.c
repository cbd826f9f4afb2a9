#include "db/verify_pool.h"

#include "base/assert.h"
#include "proto/codec_tx.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define THREADS_MAX 64u
/* A full chunk is about 10 ms of work. */
#define CHUNK_TXS   256u
#define CHUNK_BYTES ((size_t)2 * LIMIT_TX_BYTES)

struct entry {
	struct bytes raw; /* in the chunk's data */
	uint64_t height;
	uint64_t serial; /* in the order of adding */
	uint32_t protocol;
};

struct chunk {
	struct entry entries[CHUNK_TXS];
	size_t count, size;
	uint8_t data[CHUNK_BYTES];
};

struct verify_pool {
	struct hash genesis;
	/* Used only by the caller's thread. */
	struct chunk *filling; /* owned; may be NULL */
	uint64_t added;
	pthread_t threads[THREADS_MAX];
	size_t thread_count, threads_max;
	/* Protected by the lock. */
	pthread_mutex_t lock;
	pthread_cond_t has_work, has_space;
	struct chunk *waiting[THREADS_MAX]; /* owned; in no particular order */
	size_t waiting_count;
	bool finishing;
	struct verify_summary summary;
	uint64_t first_serial;
};

struct verify_pool *verify_pool_new(const struct hash *genesis)
{
	struct verify_pool *pool = mem_alloc(sizeof(*pool));
	const long cores = sysconf(_SC_NPROCESSORS_ONLN);

	pool->genesis = *genesis;
	pool->threads_max = cores > 0 ? (size_t)cores : 1;
	if (pool->threads_max > THREADS_MAX)
		pool->threads_max = THREADS_MAX;
	pthread_mutex_init(&pool->lock, NULL);
	pthread_cond_init(&pool->has_work, NULL);
	pthread_cond_init(&pool->has_space, NULL);
	return pool;
}

/* The result must not depend on which thread finishes first. */
static void add_invalid(struct verify_pool *pool, const struct entry *entry,
			const struct tx_verdict *verdict)
{
	struct verify_summary *sum = &pool->summary;

	pthread_mutex_lock(&pool->lock);
	if (sum->invalid++ == 0 || entry->height < sum->first_height ||
	    (entry->height == sum->first_height &&
	     entry->serial < pool->first_serial)) {
		sum->first = *verdict;
		sum->first_height = entry->height;
		pool->first_serial = entry->serial;
	}
	pthread_mutex_unlock(&pool->lock);
}

/* Frees the chunk. */
static void verify_chunk(struct verify_pool *pool, struct chunk *chunk)
{
	uint64_t valid = 0;
	struct arena arena;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	for (size_t i = 0; i < chunk->count; i++) {
		const struct entry *entry = &chunk->entries[i];
		struct tx_verdict verdict;

		tx_verify(&verdict, &arena, &pool->genesis, entry->raw);
		if (tx_verdict_is_valid(&verdict, entry->protocol))
			valid++;
		else
			add_invalid(pool, entry, &verdict);
	}
	arena_fini(&arena);
	free(chunk);
	pthread_mutex_lock(&pool->lock);
	pool->summary.valid += valid;
	pthread_mutex_unlock(&pool->lock);
}

/* Returns NULL when no more work will come. */
static struct chunk *take_chunk(struct verify_pool *pool)
{
	struct chunk *chunk = NULL;

	pthread_mutex_lock(&pool->lock);
	while (pool->waiting_count == 0 && !pool->finishing)
		pthread_cond_wait(&pool->has_work, &pool->lock);
	if (pool->waiting_count > 0)
		chunk = pool->waiting[--pool->waiting_count];
	pthread_cond_signal(&pool->has_space);
	pthread_mutex_unlock(&pool->lock);
	return chunk;
}

static void *run_thread(void *context)
{
	struct verify_pool *pool = context;

	for (struct chunk *c = take_chunk(pool); c; c = take_chunk(pool))
		verify_chunk(pool, c);
	return NULL;
}

/* Threads start on demand. If the system refuses all of them, the caller's
 * thread does the work. */
static void submit(struct verify_pool *pool, struct chunk *chunk)
{
	if (pool->thread_count < pool->threads_max &&
	    pthread_create(&pool->threads[pool->thread_count], NULL, run_thread,
			   pool) == 0)
		pool->thread_count++;
	if (pool->thread_count == 0) {
		verify_chunk(pool, chunk);
		return;
	}
	pthread_mutex_lock(&pool->lock);
	while (pool->waiting_count == pool->thread_count)
		pthread_cond_wait(&pool->has_space, &pool->lock);
	pool->waiting[pool->waiting_count++] = chunk;
	pthread_cond_signal(&pool->has_work);
	pthread_mutex_unlock(&pool->lock);
}

void verify_pool_add(struct verify_pool *pool, struct bytes raw,
		     uint64_t height, uint32_t protocol)
{
	struct chunk *c = pool->filling;

	assert(raw.size <= LIMIT_TX_BYTES);
	if (c && (c->count == CHUNK_TXS || c->size + raw.size > CHUNK_BYTES)) {
		submit(pool, c);
		c = NULL;
	}
	if (!c)
		c = pool->filling = mem_alloc(sizeof(*c));
	memcpy(&c->data[c->size], raw.data, raw.size);
	c->entries[c->count++] = (struct entry){
		.raw = {&c->data[c->size], raw.size},
		.height = height,
		.serial = pool->added++,
		.protocol = protocol,
	};
	c->size += raw.size;
}

void verify_pool_finish(struct verify_pool **pool, struct verify_summary *out)
{
	struct verify_pool *p = *pool;

	if (p->filling)
		verify_chunk(p, p->filling);
	pthread_mutex_lock(&p->lock);
	p->finishing = true;
	pthread_cond_broadcast(&p->has_work);
	pthread_mutex_unlock(&p->lock);
	for (size_t i = 0; i < p->thread_count; i++)
		pthread_join(p->threads[i], NULL);
	*out = p->summary;
	pthread_cond_destroy(&p->has_work);
	pthread_cond_destroy(&p->has_space);
	pthread_mutex_destroy(&p->lock);
	free(p);
	*pool = NULL;
}
