#include "node/mempool/vouching.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "ledger/batch_fault.h"
#include "ledger/vouch.h"
#include "net/codec.h"
#include "node/driver/evidence.h"
#include "node/driver/payload.h"
#include "node/mempool/verify_load.h"
#include "node/state.h"

#include <stdlib.h>
#include <string.h>

/* Vouches remembered per validator, because a vouch may arrive before its batch
 * or turn out to be false. */
#define HEARD_MAX 128u
/* Invalid batches remembered, because a vouch for them may still arrive. */
#define REFUTED_MAX 16u

/* The first fallback waits PATIENCE_MS for message delivery, plus
 * PATIENCE_CHECKS times the local verification time including queueing. */
#define PATIENCE_MS	25u
#define PATIENCE_CHECKS 3u
#define PATIENCE_MAX_MS 1000u

struct heard {
	uint32_t count; /* total received; the list is a ring buffer */
	struct vouch list[HEARD_MAX];
};

/* A batch that arrived under load and is waiting for enough vouches. */
struct awaited {
	struct hash digest;
	uint64_t due_ms; /* monotonic */
	struct voter_set who;
	UT_hash_handle hh;
	struct signature signatures[]; /* by voter; checked */
};

struct refuted {
	struct batch_ref ref;
	uint8_t *content; /* owned; NULL: none */
	size_t size;
};

struct vouching {
	struct verify_load strain;
	struct heard *heard[VOTERS_MAX]; /* owned; unchecked */
	struct awaited *awaited;	 /* owned */
	struct refuted refuted[REFUTED_MAX];
	uint32_t next_refuted;
	struct ev_timer timer;
	uint64_t timer_ms;
	uint64_t checked, believed;
};

bool vouching_applies_at(const struct node *n, uint64_t height)
{
	return governance_protocol(ledger_governance(n->ledger), height) >=
	       PROTOCOL_VOUCHING;
}

static bool is_in_force(const struct node *n)
{
	return node_is_validator(n) &&
	       vouching_applies_at(n, ledger_last_block(n->ledger)->height);
}

static bool is_set_to(const struct node *n, const char *word)
{
	return strcmp(n->config->check_signatures, word) == 0;
}

static struct awaited *find_awaited(const struct vouching *v,
				    const struct hash *digest)
{
	struct awaited *a;

	HASH_FIND(hh, v->awaited, digest, sizeof(*digest), a);
	return a;
}

static void forget(struct vouching *v, struct awaited *a)
{
	HASH_DEL(v->awaited, a);
	free(a);
}

static const struct vouch *find_heard(const struct heard *h,
				      const struct hash *digest)
{
	for (uint32_t i = 0; h && i < h->count && i < HEARD_MAX; i++) {
		if (hash_equal(&h->list[i].digest, digest))
			return &h->list[i];
	}
	return NULL;
}

/* --- Accepting vouches --- */

static bool has_lied(const struct node *n, uint32_t voter)
{
	return evidence_kept(n, n->voters.epoch, voter, EVIDENCE_FALSE_VOUCH) >
	       0;
}

/* Returns false if the vouch's signature is invalid. */
static bool count_vouch(const struct node *n, struct awaited *a, uint32_t voter,
			const struct vouch *said)
{
	if (voter_set_has(&a->who, voter) || has_lied(n, voter))
		return true;
	if (!vouch_verify(said, &n->voters.voters[voter].key))
		return false;
	voter_set_add(&a->who, voter);
	a->signatures[voter] = said->signature;
	return true;
}

static void count_heard(const struct node *n, struct awaited *a)
{
	for (uint32_t i = 0;
	     i < n->voters.count && !vouch_is_enough(&n->voters, &a->who);
	     i++) {
		const struct vouch *said =
			find_heard(n->vouching->heard[i], &a->digest);

		if (said)
			(void)count_vouch(n, a, i, said);
	}
}

/* True when the wait is over. */
static bool settle(struct node *n, struct awaited *a)
{
	const struct hash digest = a->digest;

	if (!vouch_is_enough(&n->voters, &a->who))
		return false;
	forget(n->vouching, a);
	batchpool_vouched(n->batches, &digest);
	return true;
}

static void look_at(struct node *n, uint64_t at_ms)
{
	struct vouching *v = n->vouching;

	if (ev_is_active(&v->timer) && v->timer_ms <= at_ms)
		return;
	v->timer_ms = at_ms;
	node_arm(n, &v->timer, at_ms);
}

/* SPEC consensus 18: verify batches that have too few vouches. Their vouches
 * are kept until verification ends. */
static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;
	struct vouching *v = n->vouching;
	const uint64_t now = clock_mono_ms();
	struct awaited *a, *next;

	(void)loop;
	(void)events;
	HASH_ITER (hh, v->awaited, a, next) {
		const struct pooled_batch *b;

		if (a->due_ms <= now) {
			batchpool_step_in(n->batches, &a->digest);
			a->due_ms = now + PATIENCE_MAX_MS;
		}
		b = batchpool_find(n->batches, &a->digest);
		if (b && (b->withheld || b->state == BATCH_CHECKING))
			look_at(n, a->due_ms);
		else
			forget(v, a);
	}
	node_update_work(n);
}

static uint32_t my_turn(const struct node *n, const struct batch_ref *ref)
{
	struct voter_set up = {{0}};

	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (net_peer_is_up(n->net, &n->voters.voters[i].key) &&
		    !has_lied(n, i))
			voter_set_add(&up, i);
	}
	return vouch_turn(&n->voters, &up, epoch_voter_of(n, ref->origin),
			  ref->sequence, n->me);
}

static uint64_t patience_ms(const struct vouching *v, uint32_t txs,
			    uint32_t turn)
{
	const uint64_t one_ms =
		PATIENCE_MS + PATIENCE_CHECKS *
				      (v->strain.slowest_us +
				       verify_load_cost_us(&v->strain, txs)) /
				      1000;
	const uint64_t all_ms = one_ms * (turn > 0 ? turn : 1);

	return all_ms < PATIENCE_MAX_MS ? all_ms : PATIENCE_MAX_MS;
}

enum batch_plan vouching_plan(void *context, const struct pooled_batch *b)
{
	struct node *n = context;
	struct vouching *v = n->vouching;
	const bool is_loaded =
		verify_load_add(&v->strain, b->count, clock_mono_us());
	struct awaited *a = find_awaited(v, &b->ref.digest);
	uint32_t turn;

	if (a) /* Stale entry of a copy that has left the pool. */
		forget(v, a);
	if (b->count < VOUCHING_TXS_MIN || !is_in_force(n) ||
	    is_set_to(n, "all") || !(is_loaded || is_set_to(n, "share")))
		return BATCH_CHECK;
	a = mem_alloc(sizeof(*a) + n->voters.count * sizeof(a->signatures[0]));
	a->digest = b->ref.digest;
	count_heard(n, a);
	if (vouch_is_enough(&n->voters, &a->who)) {
		free(a);
		return BATCH_BELIEVE;
	}
	if (payload_wants_batch(n, &b->ref.digest)) { /* A vote needs it now. */
		free(a);
		return BATCH_CHECK;
	}
	turn = my_turn(n, &b->ref);
	a->due_ms = clock_mono_ms() + patience_ms(v, b->count, turn);
	HASH_ADD(hh, v->awaited, digest, sizeof(a->digest), a);
	look_at(n, a->due_ms);
	return turn == 0 ? BATCH_SHARE : BATCH_AWAIT;
}

/* --- Sending vouches --- */

void vouching_on_checked(void *context, uint32_t signatures, uint64_t took_us,
			 uint64_t waited_us)
{
	struct node *n = context;

	verify_load_measure(&n->vouching->strain, signatures, took_us,
			    waited_us);
}

/* SPEC consensus 18: vouch only for batches that this node verified itself. */
void vouching_on_held(struct node *n, const struct pooled_batch *b)
{
	struct vouching *v = n->vouching;
	struct vouch said = {.epoch = n->voters.epoch, .digest = b->ref.digest};
	struct awaited *a = find_awaited(v, &b->ref.digest);
	uint8_t body[VOUCH_BYTES];
	struct writer w;

	if (!b->checked) {
		v->believed += b->count;
		return;
	}
	v->checked += b->own ? 0 : b->count;
	if (b->count < VOUCHING_TXS_MIN || !is_in_force(n))
		return;
	vouch_sign(&said, n->key);
	writer_init(&w, body, sizeof(body));
	vouch_write(&w, &said);
	net_broadcast_validators(n->net, wire_kind_class(WIRE_VOUCH),
				 WIRE_VOUCH, body, w.size);
	if (!a)
		return;
	voter_set_add(&a->who, n->me);
	(void)settle(n, a);
}

/* --- False vouches --- */

/* Returns false if the vouch's signature is invalid. */
static bool convict(struct node *n, const struct refuted *r, uint32_t voter,
		    const struct vouch *said)
{
	uint8_t buffer[VOUCH_SIGN_BYTES];
	struct evidence e;

	if (has_lied(n, voter))
		return true;
	if (!vouch_verify(said, &n->voters.voters[voter].key))
		return false;
	vouch_fault_make(&e, buffer, said, voter, r->ref.sequence,
			 (struct bytes){r->content, r->size});
	evidence_keep(n, &e);
	return true;
}

void vouching_on_invalid(struct node *n, struct bytes content)
{
	struct vouching *v = n->vouching;
	struct refuted *r = &v->refuted[v->next_refuted];
	const struct awaited *a;
	struct batch_ref ref;
	struct bytes tx;

	if (!is_in_force(n) ||
	    !batch_fault_read(&ref, &tx, content, &n->genesis_hash) ||
	    !vouch_is_refuted_by(tx, &n->genesis_hash))
		return;
	v->next_refuted = (v->next_refuted + 1) % REFUTED_MAX;
	free(r->content);
	*r = (struct refuted){ref, mem_copy(content.data, content.size),
			      content.size};
	a = find_awaited(v, &ref.digest);
	for (uint32_t i = 0; i < n->voters.count; i++) {
		const struct vouch *said = find_heard(v->heard[i], &ref.digest);

		if (a && voter_set_has(&a->who, i))
			(void)convict(n, r, i,
				      &(struct vouch){n->voters.epoch,
						      ref.digest,
						      a->signatures[i]});
		else if (said)
			(void)convict(n, r, i, said);
	}
}

/* --- Receiving vouches --- */

static void remember(struct vouching *v, uint32_t voter,
		     const struct vouch *said)
{
	struct heard *h = v->heard[voter];

	if (!h)
		h = v->heard[voter] = mem_alloc(sizeof(*h));
	h->list[h->count++ % HEARD_MAX] = *said;
}

enum err vouching_take(struct node *n, uint32_t voter, struct bytes body)
{
	struct vouching *v = n->vouching;
	struct vouch said;
	struct awaited *a;
	struct reader r;

	reader_init(&r, body.data, body.size);
	vouch_read(&r, &said);
	if (!reader_done(&r))
		return ERR_PEER_MALFORMED;
	if (said.epoch != n->voters.epoch || voter == n->me || !is_in_force(n))
		return ERR_OK;
	for (uint32_t i = 0; i < REFUTED_MAX; i++) {
		const struct refuted *bad = &v->refuted[i];

		if (bad->content && hash_equal(&bad->ref.digest, &said.digest))
			return convict(n, bad, voter, &said)
				       ? ERR_OK
				       : ERR_BAD_SIGNATURE;
	}
	a = find_awaited(v, &said.digest);
	if (!a) {
		remember(v, voter, &said);
		return ERR_OK;
	}
	if (!count_vouch(n, a, voter, &said))
		return ERR_BAD_SIGNATURE;
	if (settle(n, a))
		node_update_work(n);
	return ERR_OK;
}

/* --- Opening --- */

static void forget_heard(struct vouching *v)
{
	for (uint32_t i = 0; i < VOTERS_MAX; i++) {
		free(v->heard[i]);
		v->heard[i] = NULL;
	}
}

void vouching_turn(struct node *n)
{
	struct vouching *v = n->vouching;
	struct awaited *a, *next;

	forget_heard(v);
	HASH_ITER (hh, v->awaited, a, next) {
		batchpool_step_in(n->batches, &a->digest);
		forget(v, a);
	}
}

void vouching_open(struct node *n, uint32_t threads)
{
	struct vouching *v = mem_alloc(sizeof(*v));

	verify_load_init(&v->strain, threads);
	ev_timer_init(&v->timer, on_timer, 0, 0);
	v->timer.data = n;
	n->vouching = v;
}

void vouching_close(struct node *n)
{
	struct vouching *v = n->vouching;
	struct awaited *a, *next;

	if (!v)
		return;
	ev_timer_stop(n->loop, &v->timer);
	forget_heard(v);
	HASH_ITER (hh, v->awaited, a, next)
		forget(v, a);
	for (uint32_t i = 0; i < REFUTED_MAX; i++)
		free(v->refuted[i].content);
	free(v);
	n->vouching = NULL;
}

uint64_t vouching_checked(const struct node *n)
{
	return n->vouching->checked;
}

uint64_t vouching_believed(const struct node *n)
{
	return n->vouching->believed;
}
