#include "node/sync/batchcheck.h"

#include "proto/codec_tx.h"

#include <stdlib.h>

/* Work is measured in bytes to hash. A signature costs as much as this many. */
#define SIGNATURE_WORK 16384u
/* Work per job: about a millisecond. */
#define PART_WORK (16u * SIGNATURE_WORK)

struct entry {
	struct bytes raw;
	struct batch_ref ref;
	struct public_key origin;
};

struct batchcheck {
	struct hash genesis;
	struct entry *entries;
	size_t count, room;
	size_t work;
	size_t parts; /* jobs in progress */
	enum err error;
	struct err_text text;
	batchcheck_done *done;
	void *context;
};

struct part {
	struct job job;
	struct batchcheck *of; /* a worker reads its genesis and entries */
	size_t from, to;
	enum err error;
	struct err_text text;
};

struct batchcheck *batchcheck_new(const struct hash *genesis)
{
	struct batchcheck *c = mem_alloc(sizeof(*c));

	c->genesis = *genesis;
	return c;
}

void batchcheck_free(struct batchcheck **c)
{
	if (*c)
		free((*c)->entries);
	free(*c);
	*c = NULL;
}

static size_t work_of(const struct entry *entry)
{
	return entry->raw.size + SIGNATURE_WORK;
}

void batchcheck_add(struct batchcheck *c, struct bytes raw,
		    const struct batch_ref *ref,
		    const struct public_key *origin)
{
	if (c->count == c->room) {
		c->room = 2 * c->room + 16;
		c->entries =
			mem_resize(c->entries, c->room * sizeof(*c->entries));
	}
	c->entries[c->count] = (struct entry){raw, *ref, *origin};
	c->work += work_of(&c->entries[c->count++]);
}

static enum err check_one(const struct entry *entry, const struct hash *genesis,
			  struct arena *arena, struct err_text *text)
{
	const struct batch_ref *ref = &entry->ref;
	struct batch batch;
	struct hash digest;
	enum err e;

	arena_reset(arena);
	e = batch_parse(&batch, arena, entry->raw, text);
	if (e == ERR_OK)
		e = batch_digest(&digest, genesis, &batch, text);
	if (e == ERR_OK &&
	    (!hash_equal(&digest, &ref->digest) ||
	     batch.origin != ref->origin || batch.sequence != ref->sequence))
		e = err_set(
			text, ERR_BAD_BLOCK,
			"a batch does not match its reference in the block");
	/* Verify the signature too: the digest does not cover it, and this node
	 * serves it to peers with the batch. */
	if (e == ERR_OK &&
	    !batch_verify(&entry->origin, &digest, &batch.signature))
		e = err_set(text, ERR_BAD_BLOCK,
			    "a batch is not signed by its origin");
	return e;
}

static enum err check_some(const struct batchcheck *c, size_t from, size_t to,
			   struct err_text *text)
{
	struct arena arena;
	enum err e = ERR_OK;

	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);
	for (size_t i = from; e == ERR_OK && i < to; i++)
		e = check_one(&c->entries[i], &c->genesis, &arena, text);
	arena_fini(&arena);
	return e;
}

enum err batchcheck_now(const struct batchcheck *c, struct err_text *text)
{
	return check_some(c, 0, c->count, text);
}

/* --- In workers --- */

static void run_part(struct job *job)
{
	struct part *p = (struct part *)job;

	p->error = check_some(p->of, p->from, p->to, &p->text);
}

static void part_is_done(struct job *job)
{
	struct part *p = (struct part *)job;
	struct batchcheck *c = p->of;

	if (c->error == ERR_OK) {
		c->error = p->error;
		c->text = p->text;
	}
	free(p);
	if (--c->parts == 0) {
		const struct err_text text = c->text;

		c->done(c->context, c->error, &text);
	}
}

/* Returns where the next part begins: at `from` when the workers are full. */
static size_t submit_part(struct batchcheck *c, struct workers *workers,
			  size_t from)
{
	struct part *p = mem_alloc(sizeof(*p));
	size_t to = from;

	for (size_t work = 0; to < c->count && work < PART_WORK; to++) {
		work += work_of(&c->entries[to]);
		p->job.bytes += c->entries[to].raw.size;
	}
	p->job.lane = JOB_PEERS;
	p->job.run = run_part;
	p->job.done = part_is_done;
	p->of = c;
	p->from = from;
	p->to = to;
	if (!workers_submit(workers, &p->job)) {
		free(p);
		return from;
	}
	c->parts++;
	return to;
}

bool batchcheck_start(struct batchcheck *c, struct workers *workers,
		      batchcheck_done *done, void *context)
{
	size_t at = 0, next;

	if (c->work < PART_WORK)
		return false;
	c->done = done;
	c->context = context;
	while (at < c->count && (next = submit_part(c, workers, at)) > at)
		at = next;
	if (at == 0)
		return false;
	/* Verify here what did not fit into the workers' queue. */
	c->error = check_some(c, at, c->count, &c->text);
	return true;
}
