#include "node/mempool/txpool.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "crypto/keyed_uthash.h"
#include "governance/accounts/budget.h"
#include "ledger/batch.h"
#include "node/mempool/allowance.h"
#include "node/mempool/overload.h"
#include "node/mempool/quota.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

/* One unit of work for a worker: about 2.5 ms. */
#define CHECK_GROUP 64
/* Beyond so many signatures in the workers, further transactions of an account
 * wait in the pool, where those of other accounts can overtake them. */
#define CHECKING_MAX (16u * CHECK_GROUP)

#define BUSY_RETRY_MS 250u
#define SLOT_RETRY_MS 1000u
#define SHED_RETRY_MS 1000u

/* This fraction of the pool's bytes is only for accounts that have nothing
 * pending. */
#define RESERVE_DIVISOR 8u

/* Long descriptions pass a node one by one, so that each meets a state that has
 * counted those before it; and beyond a few only with pauses, so that ballots
 * seldom share the disk with one. */
#define LONG_BURST    4u
#define LONG_PAUSE_MS UINT64_C(4000)
#define LONG_RETRY_MS 1000u
#define LONG_TEXT                                                              \
	"proposals with long descriptions are accepted one at a time, with "   \
	"pauses; retry shortly"

/* An elected key is exempt from the byte budget for the automatic kinds, and
 * could repeat `link` or `declare` without limit. This fraction of their size
 * therefore counts as wasted. It leaves room for a declaration of the largest
 * size every 10 s, which an elected node sends until it validates. A trustee's
 * message is exempt, because it takes effect only if a vote awaits it. */
#define AUTOMATIC_DIVISOR 8u

/* Tickets that wait for a block to become durable. */
#define DEFERRED_MAX 4096u
/* Each of them may read a block, so they are answered in slices. */
#define DEFERRED_SLICE_US 1000u

enum pooled_state { POOLED_CHECKING, POOLED_READY, POOLED_SENT };

/* The precedence of a transaction during an overload. SPEC costs 2.5. */
enum rank {
	RANK_VALIDATOR,
	/* Their account had nothing pending. Each of these ranks has its own
	 * reserve, so that neither a few large transactions nor many accounts
	 * that cannot vote take the capacity that ballots need. */
	RANK_BALLOT,
	RANK_SMALL,
	RANK_LARGE,
	RANK_FURTHER,
	RANKS,
};

/* During an overload, the first queue is sealed or forwarded before the other.
 * The transactions of an account keep their order either way. */
enum ready_queue {
	QUEUE_FIRST, /* the ranks before RANK_LARGE */
	QUEUE_FURTHER,
	READY_QUEUES,
};

struct waiter {
	uint64_t ticket;
	bool until_final;
	struct waiter *next;
};

/* A refusal because of a used nonce or a replaced key. The transaction itself
 * may have caused that, in a block that is not durable yet. */
struct deferred {
	uint64_t ticket;
	uint64_t height;	 /* that must be durable first */
	uint64_t durable_height; /* at the submission */
	struct hash id;
	uint64_t nonce;
	enum err code;
	struct err_text text;
	struct deferred *prev, *next;
};

/* Only one transaction of an account with that nonce can take effect. */
struct slot {
	struct public_key account;
	uint64_t nonce;
};

struct pooled {
	struct tx tx; /* id, account, expiry, signatures and raw stay valid */
	enum pooled_state state;
	uint64_t since_ms; /* when it came into this state */
	uint64_t came_ms;  /* and into the pool */
	struct waiter *waiters;
	struct txpool_outcome *decided; /* while in a worker's hands */
	struct tx_way way;
	uint64_t batch; /* it was popped into; 0: none yet */
	bool accepting; /* in that list */
	enum rank rank;
	enum ready_queue queue;
	uint64_t turn; /* its position among those of both queues */
	bool is_long;
	bool is_repeatable;	/* see AUTOMATIC_DIVISOR */
	uint32_t verifications; /* tx_verification_cost */
	size_t charge;		/* to the byte budget, unless it is exempt */
	size_t reserved;	/* bytes of its account's allowance */
	enum txpool_limit limit;
	struct slot slot;
	size_t expiry;		       /* place in the heap */
	struct pooled *prev, *next;    /* in `unchecked`, `ready` or `sent` */
	struct pooled *before, *after; /* in `accepting` */
	UT_hash_handle hh;
	UT_hash_handle by_slot; /* once its signature is known to be good */
	uint8_t raw[];
};

struct check_job {
	struct job job;
	struct txpool *pool;
	struct check_job *prev, *next; /* in `checks` */
	bool is_done;
	unsigned count;
	struct pooled *items[CHECK_GROUP];
	bool good[CHECK_GROUP];
};

struct txpool {
	struct txpool_config config;
	struct arena arena;
	struct pooled *by_id;
	struct pooled *by_slot;
	struct pooled *ready[READY_QUEUES], *sent;
	uint64_t turns;
	struct pooled *accepting; /* somebody waits for just that */
	uint64_t kept;		  /* batches up to this are durable */
	size_t ready_count[READY_QUEUES], ready_bytes[READY_QUEUES], bytes;
	size_t sealed_count[READY_QUEUES];
	uint64_t sealed_max;	  /* for QUEUE_FURTHER; updated by each flush */
	struct pooled **expiring; /* a heap, the first to expire on top */
	size_t expiring_room;
	size_t rank_bytes[RANKS]; /* encoded sizes, in any state */
	struct overload overload;
	struct quotas quotas;
	struct allowances allowances;
	struct deferred *deferred; /* ascending by height */
	size_t deferred_count;
	struct pooled *unchecked; /* see CHECKING_MAX */
	struct check_job *filling;
	struct check_job *checks; /* in the workers, the oldest first */
	size_t checking;	  /* the signatures of `filling` and `checks` */
	bool has_long;		  /* one is on its way */
	uint64_t long_paid_ms;	  /* when the pauses of all so far are over */
};

static size_t cost_of(const struct pooled *p)
{
	return sizeof(*p) + p->tx.raw.size;
}

struct txpool *txpool_new(const struct txpool_config *config)
{
	struct txpool *pool = mem_alloc(sizeof(*pool));

	pool->config = *config;
	pool->overload.interval_ms = config->interval_ms;
	pool->sealed_max = OVERLOAD_SEALED_TXS;
	arena_init(&pool->arena, CODEC_TX_ARENA_BYTES);
	quotas_init(&pool->quotas, config->account_rate);
	return pool;
}

/* --- The heap of expiries --- */

static void expiry_place(struct txpool *pool, struct pooled *p, size_t at)
{
	pool->expiring[at] = p;
	p->expiry = at;
}

static uint64_t expires(const struct txpool *pool, size_t at)
{
	return pool->expiring[at]->tx.valid_until_ms;
}

static void expiry_rise(struct txpool *pool, struct pooled *p, size_t at)
{
	while (at > 0 && expires(pool, (at - 1) / 2) > p->tx.valid_until_ms) {
		expiry_place(pool, pool->expiring[(at - 1) / 2], at);
		at = (at - 1) / 2;
	}
	expiry_place(pool, p, at);
}

static void expiry_sink(struct txpool *pool, struct pooled *p, size_t at,
			size_t count)
{
	while (2 * at + 1 < count) {
		size_t child = 2 * at + 1;

		if (child + 1 < count &&
		    expires(pool, child + 1) < expires(pool, child))
			child++;
		if (expires(pool, child) >= p->tx.valid_until_ms)
			break;
		expiry_place(pool, pool->expiring[child], at);
		at = child;
	}
	expiry_place(pool, p, at);
}

/* Called while `p` is counted neither in one nor in the other. */
static void expiry_add(struct txpool *pool, struct pooled *p)
{
	size_t count = HASH_COUNT(pool->by_id);

	if (count == pool->expiring_room) {
		pool->expiring_room = 2 * pool->expiring_room + 64;
		pool->expiring = mem_resize(pool->expiring,
					    pool->expiring_room *
						    sizeof(*pool->expiring));
	}
	expiry_rise(pool, p, count);
}

static void expiry_remove(struct txpool *pool, struct pooled *p)
{
	size_t count = HASH_COUNT(pool->by_id) - 1, at = p->expiry;
	struct pooled *last = pool->expiring[count];

	if (last == p)
		return;
	expiry_sink(pool, last, at, count);
	expiry_rise(pool, last, last->expiry);
}

/* --- Answers, and the end --- */

static void answer_all(struct txpool *pool, struct pooled *p,
		       const struct txpool_outcome *outcome)
{
	while (p->waiters) {
		struct waiter *w = p->waiters;

		p->waiters = w->next;
		pool->config.answer(pool->config.context, w->ticket, outcome);
		free(w);
	}
}

static void send_refusal(struct txpool *pool, uint64_t ticket,
			 const struct txpool_outcome *outcome)
{
	if (ticket != 0)
		pool->config.answer(pool->config.context, ticket, outcome);
}

static void refuse(struct txpool *pool, uint64_t ticket, const struct hash *id,
		   enum err code, const char *text, uint32_t retry_after_ms)
{
	struct txpool_outcome outcome = {.refused = code,
					 .retry_after_ms = retry_after_ms,
					 .text = text,
					 .is_invalid =
						 !id && code == ERR_MALFORMED};

	if (id)
		outcome.id = *id;
	send_refusal(pool, ticket, &outcome);
}

/* --- Used nonces and replaced keys --- */

/* A block would skip such a transaction without charging anybody, so it is
 * never sealed. */
static bool is_used(enum err e)
{
	return e == ERR_REPLAY || e == ERR_KEY_REPLACED;
}

static void refuse_replay(struct txpool *pool, uint64_t ticket,
			  const struct hash *id,
			  const struct txpool_outcome *outcome)
{
	struct err_text text;
	enum err code =
		err_set(&text, ERR_REPLAY,
			"this transaction was already finalised in "
			"block %llu with result %s",
			(unsigned long long)outcome->height,
			error_name(error_from_number((int)outcome->code)));

	send_refusal(pool, ticket,
		     &(struct txpool_outcome){.id = *id,
					      .refused = code,
					      .text = text.text,
					      .cause = REFUSAL_FINALIZED});
}

/* `if_full` is the response if no more tickets can wait for the disk. */
static void refuse_used(struct txpool *pool, uint64_t ticket,
			const struct hash *id, uint64_t nonce, enum err code,
			const struct err_text *text, enum err if_full)
{
	const struct txpool_rules *rules = pool->config.rules;
	void *context = pool->config.context;
	uint64_t height = ticket ? rules->height_to_await(context, ticket) : 0;
	struct deferred *d;

	if (height <= rules->durable_height(context)) {
		struct txpool_outcome final;

		if (pool->config.find_final(context, ticket, id, &final))
			refuse_replay(pool, ticket, id, &final);
		else
			refuse(pool, ticket, id, code, text->text, 0);
		return;
	}
	if (pool->deferred_count == DEFERRED_MAX) {
		refuse(pool, ticket, id, if_full, NULL, BUSY_RETRY_MS);
		return;
	}
	d = mem_alloc(sizeof(*d));
	*d = (struct deferred){.ticket = ticket,
			       .height = height,
			       .durable_height = rules->durable_height(context),
			       .id = *id,
			       .nonce = nonce,
			       .code = code,
			       .text = *text};
	DL_APPEND(pool->deferred, d);
	pool->deferred_count++;
}

static struct deferred *pop_deferred(struct txpool *pool, uint64_t height)
{
	struct deferred *d = pool->deferred;

	if (!d || d->height > height)
		return NULL;
	DL_DELETE(pool->deferred, d);
	pool->deferred_count--;
	return d;
}

/* Returns true if the slice ended before all due tickets were answered. */
static bool answer_deferred(struct txpool *pool)
{
	void *context = pool->config.context;
	const uint64_t height = pool->config.rules->durable_height(context);
	const uint64_t until_us = clock_mono_us() + DEFERRED_SLICE_US;
	struct txpool_outcome final;
	struct deferred *d;

	while ((d = pop_deferred(pool, height))) {
		if (!pool->config.find_final(context, d->ticket, &d->id,
					     &final))
			refuse(pool, d->ticket, &d->id, d->code, d->text.text,
			       0);
		else if (final.height > d->durable_height)
			pool->config.answer(context, d->ticket, &final);
		else
			refuse_replay(pool, d->ticket, &d->id, &final);
		free(d);
		if (clock_mono_us() >= until_us)
			break;
	}
	return pool->deferred && pool->deferred->height <= height;
}

/* --- Leaving the pool --- */

static void take_out(struct txpool *pool, struct pooled *p)
{
	switch (p->state) {
	case POOLED_CHECKING:
		break;
	case POOLED_READY:
		DL_DELETE(pool->ready[p->queue], p);
		pool->ready_count[p->queue]--;
		pool->ready_bytes[p->queue] -= p->tx.raw.size;
		break;
	case POOLED_SENT:
		DL_DELETE(pool->sent, p);
		if (p->batch != 0)
			pool->sealed_count[p->queue]--;
		break;
	}
}

static void no_longer_accepting(struct txpool *pool, struct pooled *p)
{
	if (p->accepting)
		DL_DELETE2(pool->accepting, p, before, after);
	p->accepting = false;
}

/* The bytes in this node's batch that no rule of the ledger bounds. A copy of a
 * transaction that took effect in another validator's batch does not count,
 * because anybody can submit such copies. */
static size_t wasted_bytes(const struct pooled *p,
			   const struct txpool_outcome *outcome)
{
	if (p->batch == 0)
		return 0;
	if (outcome->refused != ERR_OK || outcome->code != 0)
		return p->tx.raw.size;
	return p->is_repeatable ? p->tx.raw.size / AUTOMATIC_DIVISOR : 0;
}

/* Answer all who wait for the transaction, and free it. */
static void finish(struct txpool *pool, struct pooled *p,
		   const struct txpool_outcome *outcome)
{
	const uint64_t now_ms = clock_mono_ms();

	answer_all(pool, p, outcome);
	if (p->reserved > 0)
		allowance_settle(&pool->allowances, &p->slot.account,
				 p->reserved, wasted_bytes(p, outcome), now_ms);
	take_out(pool, p);
	no_longer_accepting(pool, p);
	if (p->state != POOLED_CHECKING)
		HASH_DELETE(by_slot, pool->by_slot, p);
	if (p->state != POOLED_CHECKING && p->is_long)
		pool->has_long = false;
	expiry_remove(pool, p);
	HASH_DEL(pool->by_id, p);
	pool->bytes -= cost_of(p);
	pool->rank_bytes[p->rank] -= p->tx.raw.size;
	if (outcome->height > 0)
		overload_note_finalised(&pool->overload, p->tx.raw.size,
					now_ms);
	quota_end(&pool->quotas, &p->slot.account, p->verifications, now_ms,
		  outcome->refused != ERR_BAD_SIGNATURE);
	free(p->way.refusals);
	free(p->decided);
	free(p);
}

/* A program may show only this text, so it includes the id and the nonce. */
static const char *describe_stop(struct err_text *text, const struct hash *id,
				 uint64_t nonce)
{
	char hex[HASH_HEX_BYTES];

	hash_hex(hex, id);
	err_set(text, ERR_SHUTTING_DOWN,
		"transaction %s may still be finalised; repeat it only with "
		"the same nonce (--nonce %llu)",
		hex, (unsigned long long)nonce);
	return text->text;
}

void txpool_free(struct txpool **ppool)
{
	struct err_text text;
	struct txpool *pool = *ppool;
	struct pooled *p, *next;
	struct deferred *d;

	if (!pool)
		return;
	while ((d = pop_deferred(pool, UINT64_MAX))) {
		refuse(pool, d->ticket, &d->id, ERR_SHUTTING_DOWN,
		       describe_stop(&text, &d->id, d->nonce), 0);
		free(d);
	}
	HASH_ITER (hh, pool->by_id, p, next) {
		const struct txpool_outcome outcome = {
			.id = p->tx.id,
			.refused = ERR_SHUTTING_DOWN,
			.text = describe_stop(&text, &p->tx.id, p->slot.nonce)};

		finish(pool, p, &outcome);
	}
	free(pool->filling);
	free(pool->expiring);
	quotas_fini(&pool->quotas);
	allowances_fini(&pool->allowances);
	arena_fini(&pool->arena);
	free(pool);
	*ppool = NULL;
}

/* Hidden ballots are decoded again, because the pool keeps no ballots. */
static bool is_signed(const struct pooled *p, const struct hash *genesis)
{
	struct arena arena;
	struct tx tx;

	if (p->verifications == 1)
		return tx_is_signed(&p->tx, genesis);
	arena_init(&arena, CODEC_TX_ARENA_BYTES);

	const bool good =
		codec_tx_decode_known(&tx, &arena, &p->tx.id, p->tx.raw,
				      protocol_version_supported(),
				      NULL) == ERR_OK &&
		tx_is_signed(&tx, genesis);

	arena_fini(&arena);
	return good;
}

static void run_check(struct job *job)
{
	struct check_job *c = (struct check_job *)job;

	for (unsigned i = 0; i < c->count; i++)
		c->good[i] = is_signed(c->items[i], &c->pool->config.genesis);
}

/* It will outlast this process: tell those who wait for no more. */
static void now_kept(struct txpool *pool, struct pooled *p)
{
	struct waiter **at = &p->waiters;
	const struct txpool_outcome accepted = {.id = p->tx.id};

	no_longer_accepting(pool, p);
	while (*at) {
		struct waiter *w = *at;

		if (w->until_final) {
			at = &w->next;
			continue;
		}
		*at = w->next;
		pool->config.answer(pool->config.context, w->ticket, &accepted);
		free(w);
	}
}

static bool is_slot_taken(const struct txpool *pool, const struct slot *slot,
			  struct txpool_outcome *refusal, struct err_text *text)
{
	char id[HASH_HEX_BYTES];
	struct pooled *p;

	HASH_FIND(by_slot, pool->by_slot, slot, sizeof(*slot), p);
	if (!p)
		return false;
	hash_hex(id, &p->tx.id);
	err_set(text, ERR_RATE_LIMITED,
		"the mempool already has another transaction from this account "
		"with the same nonce: %s",
		id);
	refusal->cause = REFUSAL_NONCE_PENDING;
	refusal->retry_after_ms = SLOT_RETRY_MS;
	return true;
}

static void queue(struct txpool *pool, struct pooled *p, uint64_t now_ms)
{
	p->state = POOLED_READY;
	p->since_ms = now_ms;
	p->turn = pool->turns++;
	DL_APPEND(pool->ready[p->queue], p);
	pool->ready_count[p->queue]++;
	pool->ready_bytes[p->queue] += p->tx.raw.size;
}

static void now_ready(struct txpool *pool, struct pooled *p, uint64_t now_ms)
{
	HASH_ADD(by_slot, pool->by_slot, slot, sizeof(p->slot), p);
	queue(pool, p, now_ms);
}

static bool take_long_turn(struct txpool *pool, uint64_t now_ms)
{
	if (pool->long_paid_ms < now_ms)
		pool->long_paid_ms = now_ms;
	if (pool->has_long ||
	    pool->long_paid_ms - now_ms > (LONG_BURST - 1) * LONG_PAUSE_MS)
		return false;
	pool->long_paid_ms += LONG_PAUSE_MS;
	pool->has_long = true;
	return true;
}

/* The ledger has checked the budget without the account's pending transactions.
 * This runs after the signature check, so that nobody else can use up the
 * account's bytes. SPEC costs 2. */
static enum err reserve_bytes(struct txpool *pool, struct pooled *p,
			      uint64_t now_ms, uint32_t *retry_after_ms,
			      struct err_text *text)
{
	const struct public_key *account = &p->slot.account;
	size_t pending = 0, size = p->tx.raw.size;
	enum err e;

	if (p->limit == TXPOOL_UNLIMITED)
		return ERR_OK;
	if (p->limit == TXPOOL_BUDGET) {
		pending = allowance_pending(&pool->allowances, account);
		size = p->charge;
	}
	if (pending > 0 &&
	    pending + size > pool->config.rules->budget_left(
				     pool->config.context, tx_payer(&p->tx))) {
		*retry_after_ms = BUSY_RETRY_MS;
		return err_set(text, ERR_RATE_LIMITED,
			       "the account's %zu bytes in the mempool may use "
			       "up its byte budget; wait until they are "
			       "finalised",
			       pending);
	}
	e = allowance_reserve(&pool->allowances, account, size, now_ms,
			      retry_after_ms, text);
	if (e == ERR_OK)
		p->reserved = size;
	return e;
}

/* The checks after the signature. */
static enum err admit_signed(struct txpool *pool, struct pooled *p,
			     uint64_t now_ms, struct txpool_outcome *refusal,
			     struct err_text *text)
{
	enum err e;

	if (is_slot_taken(pool, &p->slot, refusal, text))
		return ERR_RATE_LIMITED;
	e = reserve_bytes(pool, p, now_ms, &refusal->retry_after_ms, text);
	if (e == ERR_OK && p->is_long && !take_long_turn(pool, now_ms)) {
		refusal->retry_after_ms = LONG_RETRY_MS;
		return err_set(text, ERR_BUSY, "%s", LONG_TEXT);
	}
	return e;
}

static void end_check(struct txpool *pool, struct pooled *p, bool good,
		      uint64_t now_ms)
{
	struct txpool_outcome outcome = {.id = p->tx.id,
					 .refused = ERR_BAD_SIGNATURE,
					 .is_invalid = !good};
	struct err_text text;

	if (p->decided) {
		finish(pool, p, p->decided);
		return;
	}
	if (good) {
		outcome.refused =
			admit_signed(pool, p, now_ms, &outcome, &text);
		outcome.text = text.text;
	}
	if (outcome.refused == ERR_OK)
		now_ready(pool, p, now_ms);
	else
		finish(pool, p, &outcome);
}

/* Workers finish in any order. Their results are taken in the order of arrival,
 * because a later ballot would invalidate the account's earlier ballot. */
static void done_check(struct job *job)
{
	struct check_job *c = (struct check_job *)job;
	struct txpool *pool = c->pool;
	uint64_t now_ms = clock_mono_ms();

	c->is_done = true;
	while ((c = pool->checks) && c->is_done) {
		DL_DELETE(pool->checks, c);
		pool->checking -= c->job.signatures;
		for (unsigned i = 0; i < c->count; i++)
			end_check(pool, c->items[i], c->good[i], now_ms);
		free(c);
	}
	pool->config.ready(pool->config.context);
}

static void start_checks(struct txpool *pool)
{
	struct check_job *c = pool->filling;

	if (!c)
		return;
	pool->filling = NULL;
	c->job.bytes = 1; /* The pool's own bound holds them back. */
	if (workers_submit(pool->config.workers, &c->job)) {
		DL_APPEND(pool->checks, c);
		return;
	}
	pool->checking -= c->job.signatures;
	for (unsigned i = 0; i < c->count; i++) {
		const struct txpool_outcome busy = {.id = c->items[i]->tx.id,
						    .refused = ERR_BUSY,
						    .retry_after_ms =
							    BUSY_RETRY_MS};

		finish(pool, c->items[i], &busy);
	}
	free(c);
}

static void queue_check(struct txpool *pool, struct pooled *p)
{
	struct check_job *c = pool->filling;

	if (!c) {
		c = mem_alloc(sizeof(*c));
		c->job.run = run_check;
		c->job.done = done_check;
		c->pool = pool;
		pool->filling = c;
	}
	c->items[c->count++] = p;
	c->job.ignores_bound |= p->rank == RANK_VALIDATOR;
	pool->checking += p->verifications;
	c->job.signatures += p->verifications;
	if (c->job.signatures >= CHECK_GROUP)
		start_checks(pool);
}

bool txpool_flush(struct txpool *pool)
{
	const bool has_more = answer_deferred(pool);
	struct pooled *p;

	pool->sealed_max =
		overload_sealed_max(&pool->overload, clock_mono_ms());
	while ((p = pool->unchecked) && pool->checking < CHECKING_MAX) {
		DL_DELETE(pool->unchecked, p);
		queue_check(pool, p);
	}
	start_checks(pool);
	return has_more || (pool->unchecked && !pool->checks);
}

static void add_waiter(struct txpool *pool, struct pooled *p, bool until_final,
		       uint64_t ticket)
{
	struct waiter *w;

	if (ticket == 0)
		return;
	w = mem_alloc(sizeof(*w));
	w->ticket = ticket;
	w->until_final = until_final;
	w->next = p->waiters;
	p->waiters = w;
	if (until_final || p->accepting)
		return;
	p->accepting = true;
	DL_APPEND2(pool->accepting, p, before, after);
}

/* Known and waiting: whoever asks again waits for the same end. */
static bool join_known(struct txpool *pool, const struct tx *tx,
		       bool until_final, uint64_t ticket)
{
	struct txpool_outcome outcome = {.id = tx->id};
	struct pooled *p;

	HASH_FIND(hh, pool->by_id, &tx->id, sizeof(tx->id), p);
	if (!p)
		return false;
	if (until_final || p->batch == 0 || p->batch > pool->kept)
		add_waiter(pool, p, until_final, ticket);
	else if (ticket != 0)
		pool->config.answer(pool->config.context, ticket, &outcome);
	return true;
}

/* Signatures inside the payload are still to be checked. What points into the
 * arena does not last. */
static void keep_signed_part(struct payload *p)
{
	if (p->kind == PAYLOAD_ACCEPT) {
		p->accept.name = (struct bytes){NULL, 0};
	} else if (p->kind == PAYLOAD_REGISTER_ACT) {
		p->register_act.keys = (struct key_list){NULL, 0};
		p->register_act.ground = (struct bytes){NULL, 0};
	} else if (p->kind != PAYLOAD_LINK && p->kind != PAYLOAD_RECOVER) {
		memset(p, 0, sizeof(*p));
	}
}

/* A wallet's requests count under a name derived from the account's key. The
 * thief of a wallet could otherwise use up the quota and the allowance that the
 * key needs to unlink the wallet. */
static struct slot slot_of(const struct tx *tx)
{
	struct slot slot = {*tx_payer(tx), tx->nonce};
	struct hash name;

	if (tx->payload.kind == PAYLOAD_RECOVER) {
		hash_bytes(&name, "bcai-gov/wallet-slot/1", slot.account.b,
			   PUBLIC_KEY_BYTES);
		memcpy(slot.account.b, name.b, PUBLIC_KEY_BYTES);
	}
	return slot;
}

static struct pooled *add(struct txpool *pool, const struct tx *tx,
			  enum rank rank)
{
	struct pooled *p = mem_alloc(sizeof(*p) + tx->raw.size);

	memcpy(p->raw, tx->raw.data, tx->raw.size);
	p->tx = *tx;
	p->tx.raw.data = p->raw;
	p->charge = budget_charge_of(&tx->payload, tx->raw.size);
	p->is_repeatable = payload_kind_is_automatic(tx->payload.kind) &&
			   tx->payload.kind != PAYLOAD_TRUSTEE;
	p->verifications = tx_verification_cost(tx);
	keep_signed_part(&p->tx.payload);
	p->tx.body = (struct bytes){NULL, 0};
	p->came_ms = p->since_ms = clock_mono_ms();
	p->slot = slot_of(tx);
	quota_note_nonce(&pool->quotas, &p->slot.account, tx->nonce);
	expiry_add(pool, p);
	HASH_ADD(hh, pool->by_id, tx.id, sizeof(p->tx.id), p);
	pool->bytes += cost_of(p);
	p->rank = rank;
	p->queue = rank < RANK_LARGE ? QUEUE_FIRST : QUEUE_FURTHER;
	pool->rank_bytes[rank] += tx->raw.size;
	return p;
}

static enum rank rank_of(const struct txpool *pool, const struct tx *tx)
{
	const struct slot slot = slot_of(tx);

	if (pool->config.rules->is_from_validator(pool->config.context, tx))
		return RANK_VALIDATOR;
	if (quota_pooled(&pool->quotas, &slot.account) > 0)
		return RANK_FURTHER;
	if (tx->raw.size > BUDGET_EXEMPT_BYTES)
		return RANK_LARGE;
	return tx->payload.kind == PAYLOAD_VOTE ? RANK_BALLOT : RANK_SMALL;
}

static struct backlog_size backlog_of(const struct txpool *pool, enum rank rank)
{
	struct backlog_size backlog = {.first_bytes = pool->rank_bytes[rank],
				       .oldest_ms = txpool_oldest_ms(pool)};

	/* The transactions of a single account are never an overload. Its
	 * allowance limits their bytes. */
	if (txpool_count(pool) <= QUOTA_POOLED)
		return backlog;
	for (size_t i = 0; i < RANKS; i++)
		backlog.bytes += pool->rank_bytes[i];
	return backlog;
}

/* The quota bounds the transactions of validators. Without a ticket, the
 * transaction was accepted earlier, and no client would repeat it. */
static enum err admit_load(struct txpool *pool, const struct tx *tx,
			   enum rank rank, uint64_t ticket,
			   struct txpool_outcome *refusal,
			   struct err_text *text)
{
	const size_t max = pool->config.bytes_max;
	const size_t reserve = rank < RANK_LARGE ? 0 : max / RESERVE_DIVISOR;
	const struct backlog_size backlog = backlog_of(pool, rank);
	const bool is_in_time =
		overload_admits(&pool->overload, &backlog, rank != RANK_FURTHER,
				clock_mono_ms());

	if (rank == RANK_VALIDATOR)
		return ERR_OK;
	if (pool->bytes + tx->raw.size > max - reserve)
		return err_set(text, ERR_BUSY, "the mempool is full");
	if (is_in_time || ticket == 0)
		return ERR_OK;
	refusal->retry_after_ms = SHED_RETRY_MS;
	return err_set(text, ERR_BUSY,
		       "%zu transactions are waiting, so another could not be "
		       "finalised in time",
		       txpool_count(pool));
}

/* A client that pipelines has sent further transactions before it reads `busy`.
 * If a later ballot overtook the refused ballot, the latter would become
 * invalid, and its unused nonce would stall the rest. */
static enum err admit_in_order(const struct txpool *pool, const struct tx *tx,
			       uint64_t ticket, struct txpool_outcome *refusal,
			       struct err_text *text)
{
	const struct slot slot = slot_of(tx);

	if (!pool->overload.is_active ||
	    !pool->config.rules->skips_nonce(pool->config.context, ticket,
					     tx) ||
	    quota_has_reached(&pool->quotas, &slot.account, tx->nonce - 1))
		return ERR_OK;
	refusal->retry_after_ms = SHED_RETRY_MS;
	return err_set(text, ERR_BUSY,
		       "an overloaded node accepts nonces only in order; send "
		       "nonce %llu first, or use the lowest free nonce",
		       (unsigned long long)(tx->nonce - 1));
}

static void keep(struct txpool *pool, const struct tx *tx, enum rank rank,
		 bool until_final, uint64_t ticket)
{
	struct pooled *p = add(pool, tx, rank);

	p->is_long = payload_is_long(&tx->payload);
	p->limit = pool->config.rules->limit_of(pool->config.context, tx);
	add_waiter(pool, p, until_final, ticket);
	if (p->queue == QUEUE_FURTHER &&
	    (pool->unchecked || pool->checking >= CHECKING_MAX))
		DL_APPEND(pool->unchecked, p);
	else
		queue_check(pool, p);
}

/* The step before the signature. */
static enum err admit_rates(struct txpool *pool, const struct tx *tx,
			    struct bucket *source,
			    struct txpool_outcome *refusal,
			    struct err_text *text)
{
	const struct slot slot = slot_of(tx);
	uint64_t rate = pool->config.source_rate, now = clock_mono_ms();
	bool limited = !pool->config.is_syncing(pool->config.context);
	const uint32_t cost = tx_verification_cost(tx);
	/* A full bucket admits any transaction. */
	const uint64_t tokens = cost < rate ? cost : rate;

	if (is_slot_taken(pool, &slot, refusal, text))
		return ERR_RATE_LIMITED;
	if (limited && source && rate > 0 &&
	    !bucket_take(source, now, tokens, rate, rate)) {
		refusal->retry_after_ms =
			(uint32_t)bucket_wait_ms(source, tokens, rate);
		return err_set(text, ERR_RATE_LIMITED,
			       "the connection exceeded its limit of %llu "
			       "transactions per second",
			       (unsigned long long)rate);
	}
	pool->quotas.paused = !limited;
	return quota_take(&pool->quotas, &slot.account, cost, now,
			  &refusal->retry_after_ms, text);
}

void txpool_submit(struct txpool *pool, struct bytes raw, bool until_final,
		   uint64_t ticket, struct bucket *source)
{
	void *context = pool->config.context;
	struct txpool_outcome refusal = {.retry_after_ms = BUSY_RETRY_MS};
	struct err_text text = {""};
	struct tx tx;
	enum err e;

	arena_reset(&pool->arena);
	e = codec_tx_decode_as(&tx, &pool->arena, &pool->config.genesis, raw,
			       protocol_version_supported(), &text);
	if (e != ERR_OK) {
		refuse(pool, ticket, NULL, e, text.text, 0);
		return;
	}
	if (join_known(pool, &tx, until_final, ticket))
		return;
	e = pool->config.rules->admit(context, &tx, &text);
	if (is_used(e)) {
		refuse_used(pool, ticket, &tx.id, tx.nonce, e, &text, ERR_BUSY);
		return;
	}

	const enum rank rank = rank_of(pool, &tx);

	if (e == ERR_OK)
		e = admit_load(pool, &tx, rank, ticket, &refusal, &text);
	if (e == ERR_OK && source && rank != RANK_VALIDATOR)
		e = admit_in_order(pool, &tx, ticket, &refusal, &text);
	if (e == ERR_OK)
		e = admit_rates(pool, &tx, source, &refusal, &text);
	if (e != ERR_OK) {
		refusal.id = tx.id;
		refusal.refused = e;
		refusal.text = text.text;
		refusal.hint = text.hint;
		if (e != ERR_BUSY && e != ERR_RATE_LIMITED)
			refusal.retry_after_ms = 0;
		send_refusal(pool, ticket, &refusal);
		return;
	}
	keep(pool, &tx, rank, until_final, ticket);
}

/* Nothing can overtake a transaction once it is in a batch, so the second queue
 * is sealed only as fast as the network finalises it. */
static bool is_held_back(const struct txpool *pool)
{
	return pool->sealed_count[QUEUE_FURTHER] >= pool->sealed_max;
}

static size_t sum_ready(const struct txpool *pool,
			const size_t of[READY_QUEUES])
{
	return of[QUEUE_FIRST] + (is_held_back(pool) ? 0 : of[QUEUE_FURTHER]);
}

size_t txpool_ready_count(const struct txpool *pool)
{
	return sum_ready(pool, pool->ready_count);
}

size_t txpool_ready_bytes(const struct txpool *pool)
{
	return sum_ready(pool, pool->ready_bytes);
}

static struct pooled *oldest_ready(const struct txpool *pool)
{
	struct pooled *first = pool->ready[QUEUE_FIRST];
	struct pooled *further =
		is_held_back(pool) ? NULL : pool->ready[QUEUE_FURTHER];

	return !first || (further && further->turn < first->turn) ? further
								  : first;
}

static struct pooled *next_ready(const struct txpool *pool)
{
	if (pool->overload.is_active && pool->ready[QUEUE_FIRST])
		return pool->ready[QUEUE_FIRST];
	return oldest_ready(pool);
}

uint64_t txpool_ready_since_ms(const struct txpool *pool)
{
	const struct pooled *p = oldest_ready(pool);

	return p ? p->since_ms : 0;
}

const struct tx *txpool_peek(const struct txpool *pool)
{
	const struct pooled *p = next_ready(pool);

	return p ? &p->tx : NULL;
}

static void now_sent(struct txpool *pool, struct pooled *p, uint64_t batch,
		     uint64_t now_ms)
{
	take_out(pool, p);
	p->state = POOLED_SENT;
	p->since_ms = now_ms;
	p->batch = batch;
	if (batch != 0) {
		p->way.copies++;
		pool->sealed_count[p->queue]++;
	}
	DL_APPEND(pool->sent, p);
}

void txpool_pop(struct txpool *pool, uint64_t batch, uint64_t now_ms)
{
	struct pooled *p = next_ready(pool);

	assert(p);
	/* A backlog can outlast the submissions, which detect an overload. */
	if (clock_span_ms(p->since_ms, now_ms) >= OVERLOAD_GRACE_MS)
		pool->overload.is_active = true;
	now_sent(pool, p, batch, now_ms);
}

/* The ledger's rules are not checked, because the transaction was accepted, and
 * the state may be older than it was then. */
static void restore_tx(struct txpool *pool, struct bytes raw, uint64_t batch)
{
	const uint64_t now_ms = clock_mono_ms();
	struct txpool_outcome refusal;
	struct pooled *p;
	struct slot slot;
	struct tx tx;

	arena_reset(&pool->arena);
	if (codec_tx_decode_as(&tx, &pool->arena, &pool->config.genesis, raw,
			       protocol_version_supported(), NULL) != ERR_OK ||
	    join_known(pool, &tx, true, 0))
		return;
	slot = slot_of(&tx);
	pool->quotas.paused = true;
	if (is_slot_taken(pool, &slot, &refusal, NULL) ||
	    quota_take(&pool->quotas, &slot.account, 1, now_ms,
		       &refusal.retry_after_ms, NULL) != ERR_OK)
		return;
	p = add(pool, &tx, RANK_FURTHER);
	now_ready(pool, p, now_ms);
	now_sent(pool, p, batch, now_ms);
}

void txpool_restore(struct txpool *pool, struct bytes raw_batch)
{
	struct arena arena;
	struct batch batch;

	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);
	if (batch_parse(&batch, &arena, raw_batch, NULL) == ERR_OK) {
		for (uint32_t i = 0; i < batch.count; i++)
			restore_tx(pool, batch.txs[i], batch.sequence);
		if (pool->kept < batch.sequence)
			pool->kept = batch.sequence;
	}
	arena_fini(&arena);
}

void txpool_kept(struct txpool *pool, uint64_t batch)
{
	struct pooled *p, *next;

	pool->kept = batch;
	DL_FOREACH_SAFE2(pool->accepting, p, next, after)
	{
		if (p->batch != 0 && p->batch <= batch)
			now_kept(pool, p);
	}
}

bool txpool_awaits_keeping(const struct txpool *pool)
{
	return pool->accepting != NULL;
}

const struct tx *txpool_find(const struct txpool *pool, const struct hash *id,
			     struct tx_way **way)
{
	struct pooled *p;

	HASH_FIND(hh, pool->by_id, id, sizeof(*id), p);
	*way = p ? &p->way : NULL;
	return p ? &p->tx : NULL;
}

void txpool_forget_ways(struct txpool *pool)
{
	struct pooled *p, *next;

	HASH_ITER (hh, pool->by_id, p, next) {
		free(p->way.refusals);
		p->way = (struct tx_way){.copies = p->way.copies};
	}
}

void txpool_forget_batches(struct txpool *pool, uint64_t first)
{
	struct pooled *p;

	DL_FOREACH (pool->sent, p) {
		if (p->batch == 0 || p->batch < first)
			continue;
		pool->sealed_count[p->queue]--;
		p->batch = 0;
	}
}

void txpool_take_back(struct txpool *pool, uint64_t now_ms)
{
	struct pooled *p, *next;

	DL_FOREACH_SAFE(pool->sent, p, next)
	{
		if (p->batch != 0)
			continue;
		take_out(pool, p);
		queue(pool, p, now_ms);
	}
}

void txpool_stale(struct txpool *pool, uint64_t before_ms, uint64_t now_ms,
		  void (*visit)(void *context, const struct tx *tx),
		  void *context)
{
	struct pooled *last = pool->sent ? pool->sent->prev : NULL;

	/* Oldest first; a visited one goes to the back. */
	while (pool->sent && pool->sent->since_ms < before_ms) {
		struct pooled *p = pool->sent;
		bool was_last = p == last;

		DL_DELETE(pool->sent, p);
		p->since_ms = now_ms;
		DL_APPEND(pool->sent, p);
		visit(context, &p->tx);
		if (was_last)
			break;
	}
}

/* Whether no later block can apply a transaction that a finalised state refuses
 * for this reason. A replaced key can be restored, except an invitation's.
 * After a restore, a ballot counts as expired only while it would replace
 * another. */
static bool is_permanent(const struct pooled *p,
			 const struct txpool_outcome *outcome)
{
	const enum err e = outcome->refused;

	if (e == ERR_EXPIRED)
		return !outcome->is_unexpired_vote;
	return e == ERR_REPLAY ||
	       (e == ERR_KEY_REPLACED && p->tx.payload.kind == PAYLOAD_ACCEPT);
}

/* ERR_TIMEOUT, because clients of every release treat it as unknown. */
static enum err set_unknown(struct err_text *text, enum err refusal)
{
	return err_set(text, ERR_TIMEOUT,
		       "the transaction was rejected with %s, but a peer that "
		       "received it earlier may still have it finalised",
		       error_name(refusal));
}

static void decide(struct txpool *pool, struct pooled *p,
		   const struct txpool_outcome *outcome)
{
	if (p->state == POOLED_CHECKING) {
		if (!p->decided)
			p->decided = mem_copy(outcome, sizeof(*outcome));
		p->decided->text = NULL;
		return;
	}
	finish(pool, p, outcome);
}

void txpool_give_up(struct txpool *pool, const struct txpool_outcome *refusal)
{
	struct txpool_outcome outcome = *refusal;
	struct err_text text;
	struct pooled *p;

	HASH_FIND(hh, pool->by_id, &outcome.id, sizeof(outcome.id), p);
	if (!p)
		return;
	/* Without a waiter, no client would repeat the transaction. */
	if (outcome.refused == ERR_BUSY &&
	    (p->rank == RANK_VALIDATOR || !p->waiters))
		return;
	if (p->way.copies > 0) {
		outcome.refused = set_unknown(&text, refusal->refused);
		outcome.text = text.text;
		outcome.retry_after_ms = 0;
	}
	decide(pool, p, &outcome);
}

void txpool_decided(struct txpool *pool, const struct txpool_outcome *outcome)
{
	struct pooled *p;

	HASH_FIND(hh, pool->by_id, &outcome->id, sizeof(outcome->id), p);
	if (!p)
		return;
	/* Even a single copy can return, because a leader may list its batch
	 * again. */
	if (outcome->refused != ERR_OK && !is_permanent(p, outcome))
		txpool_give_up(pool, outcome);
	else
		decide(pool, p, outcome);
}

bool txpool_drop_if_used(struct txpool *pool, const struct hash *id)
{
	struct txpool_outcome outcome = {.id = *id};
	struct err_text text = {""};
	struct waiter *waiters;
	struct pooled *p;
	struct tx tx;

	HASH_FIND(hh, pool->by_id, id, sizeof(*id), p);
	if (!p || p->state == POOLED_CHECKING)
		return false;
	arena_reset(&pool->arena);
	outcome.refused =
		codec_tx_decode_known(&tx, &pool->arena, id, p->tx.raw,
				      protocol_version_supported(), NULL);
	if (outcome.refused == ERR_OK)
		outcome.refused = pool->config.rules->admit(
			pool->config.context, &tx, &text);
	/* The checkpoint of this declaration was recent at its admission, and
	 * never becomes recent again. */
	if (outcome.refused == ERR_NOT_LEVEL) {
		outcome.text = text.text;
		finish(pool, p, &outcome);
		return true;
	}
	if (!is_used(outcome.refused))
		return false;
	if (p->way.copies > 0 && !is_permanent(p, &outcome))
		outcome.refused = set_unknown(&text, outcome.refused);
	waiters = p->waiters;
	p->waiters = NULL;
	finish(pool, p, &outcome);
	while (waiters) {
		struct waiter *w = waiters;

		waiters = w->next;
		refuse_used(pool, w->ticket, &outcome.id, tx.nonce,
			    outcome.refused, &text, ERR_TIMEOUT);
		free(w);
	}
	return true;
}

/* One in a worker's hands is looked at again when it is back. */
void txpool_expire(struct txpool *pool, uint64_t block_time_ms)
{
	quotas_sweep(&pool->quotas, clock_mono_ms());
	allowances_sweep(&pool->allowances, clock_mono_ms());
	while (pool->by_id && expires(pool, 0) < block_time_ms) {
		struct pooled *p = pool->expiring[0];
		const struct txpool_outcome outcome = {.id = p->tx.id,
						       .refused = ERR_EXPIRED};

		if (p->state == POOLED_CHECKING)
			break;
		finish(pool, p, &outcome);
	}
}

/* The table keeps the order in which they came. */
uint64_t txpool_oldest_ms(const struct txpool *pool)
{
	return pool->by_id ? pool->by_id->came_ms : 0;
}

size_t txpool_count(const struct txpool *pool)
{
	return HASH_COUNT(pool->by_id);
}

size_t txpool_bytes(const struct txpool *pool)
{
	return pool->bytes;
}
