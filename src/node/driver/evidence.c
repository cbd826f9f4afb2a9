/* Evidence of misbehaviour: made here or heard of, checked, kept, told on. */
#include "node/state.h"

#include "node/driver/evidence.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/protocol.h"
#include "ledger/batch_fault.h"
#include "ledger/vouch.h"
#include "net/codec.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/epoch/upgrade.h"
#include "node/monitor/hooks.h"
#include "node/sync/serve.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>

/* To one peer at once, about one signer: nobody's pieces hide another's. */
#define TELL_BYTES (64u * 1024u)

static struct evidence_count *find_count(const struct node *n, uint32_t epoch,
					 uint32_t signer)
{
	const struct evidence_count of = {.of = {epoch, signer}};
	struct evidence_count *c;

	HASH_FIND(hh, n->evidence.counts, &of.of, sizeof(of.of), c);
	return c;
}

uint32_t evidence_kept(const struct node *n, uint32_t epoch, uint32_t signer,
		       enum evidence_kind kind)
{
	const struct evidence_count *c = find_count(n, epoch, signer);

	return c ? c->kept[kind] : 0;
}

static void count(struct node *n, uint32_t epoch, uint32_t signer, uint8_t kind)
{
	struct evidence_count *c = find_count(n, epoch, signer);

	if (!c) {
		c = mem_alloc(sizeof(*c));
		c->of.epoch = epoch;
		c->of.signer = signer;
		HASH_ADD(hh, n->evidence.counts, of, sizeof(c->of), c);
	}
	c->kept[kind]++;
}

static bool count_one(void *context, struct bytes key, struct bytes value)
{
	struct node *n = context;
	struct reader r;
	uint32_t signer, epoch;
	uint8_t kind;

	(void)value;
	reader_init(&r, key.data + 1, key.size - 1);
	signer = read_u32(&r);
	epoch = read_u32(&r);
	read_u64(&r);
	kind = read_u8(&r);
	if (!r.bad && kind <= EVIDENCE_KINDS)
		count(n, epoch, signer, kind);
	return true;
}

enum err evidence_restore(struct node *n, struct err_text *text)
{
	return store_scan(n->store, (struct bytes){(const uint8_t *)"e", 1},
			  (struct bytes){NULL, 0}, 0, count_one, n, text);
}

static bool is_known(struct node *n, const struct evidence *e)
{
	uint8_t id[EVIDENCE_ID_BYTES];

	if (evidence_kept(n, e->epoch, e->signer, e->kind) >=
	    EVIDENCE_OF_A_KIND)
		return true;
	evidence_id(id, e);
	for (unsigned int i = 0; i < EVIDENCE_RECENT; i++) {
		if (memcmp(n->evidence.recent[i], id, sizeof(id)) == 0)
			return true;
	}
	return blockstore_has_evidence(n->store, e);
}

static void remember(struct node *n, const struct evidence *e)
{
	count(n, e->epoch, e->signer, e->kind);
	evidence_id(n->evidence.recent[n->evidence.next], e);
	n->evidence.next = (n->evidence.next + 1) % EVIDENCE_RECENT;
}

/* The caller frees it. */
static struct bytes encode(const struct evidence *e)
{
	size_t room = 512 + e->first.size + e->second.size;
	uint8_t *raw = mem_alloc(room);
	struct writer w;

	writer_init(&w, raw, room);
	evidence_write(&w, e);
	assert(!w.bad);
	return (struct bytes){raw, w.size};
}

static bool send_to(struct node *n, const struct public_key *peer,
		    struct bytes raw)
{
	return net_send(n->net, peer, wire_kind_class(WIRE_EVIDENCE),
			WIRE_EVIDENCE, raw.data, raw.size) == ERR_OK;
}

void evidence_keep(struct node *n, const struct evidence *e)
{
	char label[NODE_LABEL_BYTES];
	struct admin_event event = {
		.type = ADMIN_EVENT_EVIDENCE,
		.height = commit_durable_height(n),
		.time_ms = network_time_ms(),
		.reason = evidence_kind_name(e->kind),
	};
	struct write_job *job;
	struct bytes raw;

	if (is_known(n, e) ||
	    !epoch_key(n, e->epoch, e->signer, &event.account))
		return;
	remember(n, e);
	monitor_on_evidence(n, &event.account);
	raw = encode(e);
	log_warn(CONSENSUS,
		 "EVIDENCE: misbehaviour by %svalidator %s: %s in %s %llu",
		 public_key_equal(&event.account, secret_key_public(n->key))
			 ? "THIS NODE, "
			 : "",
		 label_of_key(label, n, &event.account),
		 evidence_kind_name(e->kind),
		 e->kind >= EVIDENCE_INVALID_BATCH ? "batch" : "view",
		 (unsigned long long)e->view);
	job = write_job_new();
	blockstore_put_evidence(&job->changes, e, raw);
	drive_write(n, &job, NULL, NULL, NULL);
	net_broadcast_peers(n->net, wire_kind_class(WIRE_EVIDENCE),
			    WIRE_EVIDENCE, raw.data, raw.size);
	admin_publish(n->admin, &event);
	/* alert.list has it as an alert, too. */
	event.type = ADMIN_EVENT_ALERT;
	event.reason = ADMIN_ALERT_EQUIVOCATION;
	admin_publish(n->admin, &event);
	free((void *)raw.data);
}

/* --- What a newer program may see otherwise --- */

/* Two statements that contradict each other do so for ever, and so a false
 * vouch stays false. That a transaction is none can be said by those alone who
 * speak what its sender does. */
static bool is_judged(const struct node *n, const struct evidence *e)
{
	return e->kind != EVIDENCE_INVALID_BATCH || upgrade_may_accuse(n);
}

static void wait_for_state(struct node *n, struct bytes raw)
{
	struct waiting_evidence **at = &n->evidence.waiting, *w;

	if (raw.size > EVIDENCE_WAITING_BYTES - n->evidence.waiting_bytes)
		return; /* Others keep it. */
	while (*at)
		at = &(*at)->next;
	w = *at = mem_alloc(sizeof(*w) + raw.size);
	w->size = raw.size;
	memcpy(w->raw, raw.data, raw.size);
	n->evidence.waiting_bytes += raw.size;
}

static void drop_first(struct node *n)
{
	struct waiting_evidence *w = n->evidence.waiting;

	n->evidence.waiting = w->next;
	n->evidence.waiting_bytes -= w->size;
	free(w);
}

void evidence_judge(struct node *n)
{
	while (n->evidence.waiting && upgrade_may_accuse(n)) {
		const struct waiting_evidence *w = n->evidence.waiting;

		if (evidence_take(n, (struct bytes){w->raw, w->size}) != ERR_OK)
			log_debug(NODE, "discarded deferred evidence: "
					"verification failed");
		drop_first(n);
	}
}

void evidence_fini(struct node *n)
{
	struct evidence_count *c, *next;

	while (n->evidence.waiting)
		drop_first(n);
	HASH_ITER (hh, n->evidence.counts, c, next) {
		HASH_DEL(n->evidence.counts, c);
		free(c);
	}
}

struct telling {
	struct node *n;
	const struct public_key *peer;
	uint32_t signer, epoch;
	size_t of_signer;
	size_t bytes;
};

static bool tell_one(void *context, struct bytes key, struct bytes value)
{
	struct telling *t = context;
	struct reader r;
	uint32_t signer, epoch;

	reader_init(&r, key.data + 1, key.size - 1);
	signer = read_u32(&r);
	epoch = read_u32(&r);
	if (signer != t->signer || epoch != t->epoch)
		t->of_signer = 0;
	t->signer = signer;
	t->epoch = epoch;
	t->of_signer += value.size;
	if (t->of_signer > value.size && t->of_signer > TELL_BYTES)
		return true;
	t->bytes += value.size;
	return send_to(t->n, t->peer, value);
}

void evidence_tell(struct node *n, const struct public_key *peer)
{
	struct telling t = {.n = n, .peer = peer};

	if (!serve_may_read(n, peer))
		return;
	if (store_scan(n->store, (struct bytes){(const uint8_t *)"e", 1},
		       (struct bytes){NULL, 0}, 0, tell_one, &t,
		       NULL) != ERR_OK)
		log_error(STORAGE, "failed to read stored evidence");
	if (t.bytes > 0)
		serve_charge(n, peer, t.bytes);
}

struct judging {
	const struct node *n;
	bool is_newer; /* a program that does not know it calls it bad */
};

static bool tx_is_bad(struct judging *j, struct bytes raw)
{
	const struct node *n = j->n;
	struct arena arena;
	struct tx tx;
	bool bad;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	bad = codec_tx_decode_as(&tx, &arena, &n->genesis_hash, raw,
				 protocol_version_supported(),
				 NULL) != ERR_OK ||
	      !tx_is_signed(&tx, &n->genesis_hash);
	j->is_newer =
		!bad && payload_since(&tx.payload) > PROTOCOL_VERSION_FIRST;
	arena_fini(&arena);
	return bad;
}

/* Evidence names its signer by the place in that epoch, a batch its origin by
 * the number that its key has for ever. */
static bool batch_is_invalid(void *context, const struct evidence *e)
{
	struct judging *j = context;
	const struct node *n = j->n;
	struct evidence of_origin = *e;
	struct public_key signer;
	struct bytes raw;

	return epoch_key(n, e->epoch, e->signer, &signer) &&
	       ledger_origin_of(n->ledger, &signer, &of_origin.signer) &&
	       batch_fault_check(&raw, &of_origin, &n->genesis_hash, &signer) &&
	       tx_is_bad(j, raw);
}

/* The place of a batch's origin: in this epoch, or in the one before. False: it
 * validates only later, and has no say so far. */
static bool find_signer(const struct node *n, uint32_t origin,
			struct evidence *e)
{
	const struct public_key *key = epoch_origin(n, origin);

	for (uint32_t i = 0; key && i <= 1 && i <= n->voters.epoch; i++) {
		struct electorate room;
		const struct electorate *voters =
			epoch_voters(n, n->voters.epoch - i, &room);
		int place = voters ? electorate_find(voters, key) : -1;

		if (place < 0)
			continue;
		e->epoch = voters->epoch;
		e->signer = (uint32_t)place;
		return true;
	}
	return false;
}

enum err evidence_take(struct node *n, struct bytes body)
{
	struct judging judging = {.n = n};
	const struct evidence_checks checks = {
		.verify = drive_verify,
		.batch_is_invalid = batch_is_invalid,
		.context = &judging,
		.vouch_is_false = vouch_fault_check,
	};
	const struct electorate *voters;
	struct electorate room;
	struct evidence e;
	struct reader r;
	enum err bad;

	reader_init(&r, body.data, body.size);
	evidence_read(&r, &e);
	if (!reader_done(&r))
		return ERR_PEER_MALFORMED;
	if (is_known(n, &e))
		return ERR_OK;
	voters = epoch_voters(n, e.epoch, &room);
	if (!voters)
		return ERR_OK;
	bad = evidence_verify(&e, voters, &n->genesis_hash, &checks);
	if (judging.is_newer)
		return ERR_OK;
	if (!is_judged(n, &e)) {
		if (bad == ERR_OK)
			wait_for_state(n, body);
		return ERR_OK;
	}
	if (bad == ERR_OK)
		evidence_keep(n, &e);
	return bad;
}

void evidence_of_batch(struct node *n, struct bytes raw, uint32_t bad)
{
	uint8_t *buffer = mem_alloc(BATCH_FAULT_BYTES_MAX);
	struct arena arena;
	struct batch batch;
	struct evidence e;
	enum err err;

	arena_init(&arena, 2 * CODEC_BATCH_ARENA_BYTES);
	err = batch_parse(&batch, &arena, raw, NULL);
	if (err == ERR_OK)
		err = batch_fault_make(&e, buffer, &arena, &n->genesis_hash,
				       &batch, bad, n->voters.epoch);
	assert(err == ERR_OK); /* It was checked. */
	if (!find_signer(n, batch.origin, &e)) {
		log_debug(NODE, "no evidence recorded for an invalid batch: "
				"its origin is not a validator yet");
	} else if (is_judged(n, &e)) {
		evidence_keep(n, &e);
	} else {
		struct bytes own = encode(&e);

		wait_for_state(n, own);
		free((void *)own.data);
	}
	arena_fini(&arena);
	free(buffer);
}
