#include "node/mempool/own_txs.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/lasting.h"
#include "base/log.h"
#include "consensus/evidence.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TICKET	     (UINT64_C(1) << 62)
#define UNDER_WAY    32u /* of the account's 64 nonces */
#define VALID_MS     600000u
#define FORGOTTEN_MS 60000u /* what nobody says any more */
#define NONCE_WINDOW 64u
/* A lost race with another validator ends before this many attempts, which take
 * 7 s. */
#define PERSISTENT_REFUSALS 4u
/* A step that is not requested for this long is no longer needed. */
#define NEEDED_MS 20000u

/* What it is about. */
struct subject {
	uint64_t kind; /* enum payload_kind */
	uint64_t chain;
	uint64_t part;	 /* of a signature or a report: its kind */
	uint64_t number; /* of evidence: a place in the set of epoch `part` */
};

struct item {
	struct subject subject;
	uint64_t ticket; /* 0: not under way */
	uint64_t nonce;
	bool said;
	enum err problem;
	unsigned refusals;
	/* The refusals that an operator may have to act on, and the last one's
	 * cause and remedy. */
	unsigned failures;
	char cause[ERR_TEXT_BYTES];
	uint64_t again_ms;
	uint64_t wanted_ms;
};

struct own_txs {
	struct own_txs_config config;
	struct arena arena;
	struct item *items;
	size_t count, room;
	uint64_t tickets;
	uint64_t first_height; /* of a finalised transaction; 0: none */
	/* The body with the latest ticket, in `arena`, until it is signed. */
	struct bytes unsigned_body;
	struct lasting log;
};

struct own_txs *own_txs_new(const struct own_txs_config *config)
{
	struct own_txs *o = mem_alloc(sizeof(*o));

	o->config = *config;
	arena_init(&o->arena, CODEC_TX_ARENA_BYTES);
	return o;
}

void own_txs_free(struct own_txs **po)
{
	struct own_txs *o = *po;

	if (!o)
		return;
	arena_fini(&o->arena);
	free(o->items);
	free(o);
	*po = NULL;
}

bool own_txs_is_ticket(uint64_t ticket)
{
	return (ticket & (TICKET | TICKET << 1)) == TICKET;
}

bool own_txs_choose_nonce(uint64_t *out, const struct nonce_window *window,
			  const uint64_t *taken, size_t count)
{
	for (uint64_t i = 0; i < NONCE_WINDOW; i++) {
		bool is_free = !(window->used >> i & 1);

		for (size_t k = 0; is_free && k < count; k++)
			is_free = taken[k] != window->base + i;
		if (is_free) {
			*out = window->base + i;
			return true;
		}
	}
	return false;
}

uint32_t own_txs_wait_ms(unsigned refusals)
{
	return refusals > 6 ? 60000 : 1000u << (refusals ? refusals - 1 : 0);
}

/* --- The list --- */

static struct subject subject_of(const struct payload *p)
{
	struct subject s = {.kind = p->kind};
	struct evidence e;
	struct reader r;

	assert(payload_kind_is_automatic(p->kind) ||
	       p->kind == PAYLOAD_SET_NAME);
	if (p->kind == PAYLOAD_EVIDENCE) {
		reader_init(&r, p->evidence.raw.data, p->evidence.raw.size);
		evidence_read(&r, &e);
		s.part = e.epoch;
		s.number = e.signer;
	} else if (p->kind == PAYLOAD_CHAIN_WORD) {
		s.chain = p->chain_word.chain;
	} else if (p->kind == PAYLOAD_CHAIN_SIGN) {
		s.chain = p->chain_sign.chain;
		s.part = p->chain_sign.kind;
		s.number = p->chain_sign.number;
	} else if (p->kind == PAYLOAD_CHAIN_REPORT) {
		s.chain = p->chain_report.chain;
		s.part = p->chain_report.kind;
		s.number = p->chain_report.number;
	} else if (p->kind == PAYLOAD_TRUSTEE) {
		s.part = p->trustee.part << 16 | p->trustee.round << 8 |
			 p->trustee.step;
		s.number = p->trustee.proposal;
	} else if (p->kind == PAYLOAD_POWER_PAGE) {
		s.part = p->power_page.kind;
	} else if (p->kind == PAYLOAD_POWER_CONFIRM) {
		s.number = p->power_confirm.page;
	}
	return s;
}

static struct item *find(const struct own_txs *o, const struct payload *p)
{
	const struct subject s = subject_of(p);

	for (size_t i = 0; i < o->count; i++) {
		if (memcmp(&o->items[i].subject, &s, sizeof(s)) == 0)
			return &o->items[i];
	}
	return NULL;
}

static void remove_forgotten(struct own_txs *o, uint64_t now)
{
	for (size_t i = o->count; i-- > 0;) {
		if (o->items[i].ticket == 0 &&
		    o->items[i].wanted_ms + FORGOTTEN_MS < now)
			o->items[i] = o->items[--o->count];
	}
}

static struct item *add(struct own_txs *o, const struct payload *p,
			uint64_t now)
{
	struct item *item;

	remove_forgotten(o, now);
	if (o->count == o->room) {
		o->room = 2 * o->room + 16;
		o->items = mem_resize(o->items, o->room * sizeof(o->items[0]));
	}
	item = &o->items[o->count++];
	*item = (struct item){.subject = subject_of(p)};
	return item;
}

/* --- Persistent failures --- */

static const char *step_name(uint64_t kind)
{
	static const struct {
		enum payload_kind kind;
		const char *name;
	} NAMES[] = {
		{PAYLOAD_LINK, "link of its chain key"},
		{PAYLOAD_CHAIN_WORD, "contract attestation"},
		{PAYLOAD_CHAIN_SIGN, "signature"},
		{PAYLOAD_CHAIN_REPORT, "report"},
		{PAYLOAD_DECLARE, "declaration"},
		{PAYLOAD_TRUSTEE, "trustee message"},
	};

	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++) {
		if (NAMES[i].kind == kind)
			return NAMES[i].name;
	}
	return payload_kind_name((enum payload_kind)kind);
}

/* `detail` and `hint` may be NULL. */
static void note_failure(struct item *item, enum err e, const char *detail,
			 const char *hint)
{
	if (item->subject.kind == PAYLOAD_DECLARE && e == ERR_NOT_LINKED)
		hint = "run `chain prepare` and `chain adopt`, then restart; "
		       "see doc/operations/validators.md";
	item->failures++;
	snprintf(item->cause, sizeof(item->cause), "%s; %s",
		 detail && detail[0] ? detail : error_info(e)->sentence,
		 hint ? hint : error_info(e)->hint);
}

static bool keeps_failing(const struct item *item, uint64_t now_ms)
{
	return !item->said && item->failures >= PERSISTENT_REFUSALS &&
	       now_ms <= item->wanted_ms + NEEDED_MS;
}

bool own_txs_explain(const struct own_txs *o, char out[ERR_TEXT_BYTES])
{
	const uint64_t now_ms = clock_mono_ms();
	const struct item *first = NULL;
	struct err_text text;
	char place[48] = "";

	/* A link has the lowest kind, and its failure causes the others. */
	for (size_t i = 0; i < o->count; i++) {
		const struct item *item = &o->items[i];

		if (keeps_failing(item, now_ms) &&
		    (!first || item->subject.kind < first->subject.kind))
			first = item;
	}
	if (!first)
		return false;
	if (first->subject.chain != 0)
		snprintf(place, sizeof(place), " for chain %" PRIu64,
			 first->subject.chain);
	else if (first->subject.kind == PAYLOAD_TRUSTEE)
		snprintf(place, sizeof(place), " for proposal %" PRIu64,
			 first->subject.number);
	err_set(&text, first->problem, "this node's %s%s is refused: %s",
		step_name(first->subject.kind), place, first->cause);
	memcpy(out, text.text, ERR_TEXT_BYTES);
	return true;
}

void own_txs_on_second(struct own_txs *o)
{
	char text[ERR_TEXT_BYTES];

	if (!own_txs_explain(o, text)) {
		if (lasting_is_over(&o->log))
			log_info(NODE, "this node's own transactions are no "
				       "longer refused");
	} else if (lasting_is_due(&o->log, clock_mono_ms())) {
		log_warn(NODE, "%s", text);
	}
}

/* --- Saying --- */

static bool take_nonce(struct own_txs *o, uint64_t *out)
{
	const struct nonce_window window = o->config.nonces(o->config.context);
	uint64_t taken[UNDER_WAY];
	size_t count = 0;

	for (size_t i = 0; i < o->count; i++) {
		if (o->items[i].ticket == 0)
			continue;
		if (count == UNDER_WAY)
			return false;
		taken[count++] = o->items[i].nonce;
	}
	return count < UNDER_WAY &&
	       own_txs_choose_nonce(out, &window, taken, count);
}

static bool sign_and_submit(struct own_txs *o)
{
	const struct bytes body = o->unsigned_body;
	const size_t size = body.size + TX_ENVELOPE_BYTES;
	struct signature signature;
	struct writer w;
	struct hash id;

	tx_compute_id(&id, o->config.genesis, body);
	if (!o->config.sign(o->config.context, &signature, &id))
		return false;
	o->unsigned_body.size = 0;
	writer_init(&w, mem_alloc(size), size);
	tx_join(&w, body, &signature);
	/* The pool may respond immediately, and the list may then grow. */
	txpool_submit(o->config.txpool, (struct bytes){w.data, w.size}, true,
		      TICKET | o->tickets, NULL);
	free(w.data);
	return true;
}

void own_txs_on_signature(struct own_txs *o)
{
	if (o->unsigned_body.size > 0 && sign_and_submit(o))
		o->config.decided(o->config.context);
}

static void submit(struct own_txs *o, struct item *item,
		   const struct payload *payload)
{
	struct err_text text = {""};
	struct bytes body;
	enum err e;

	arena_reset(&o->arena);
	e = codec_tx_encode_body(
		&body, &o->arena, payload, o->config.account, item->nonce,
		o->config.now_ms(o->config.context) + VALID_MS, &text);
	if (e != ERR_OK) {
		log_error(CHAIN,
			  "failed to sign this node's own transaction: %s",
			  text.text);
		item->problem = e;
		item->again_ms = UINT64_MAX;
		note_failure(item, e, text.text, text.hint);
		item->failures = PERSISTENT_REFUSALS; /* It is not retried. */
		return;
	}
	item->ticket = TICKET | ++o->tickets;
	o->unsigned_body = body;
	sign_and_submit(o);
}

bool own_txs_say(struct own_txs *o, const struct payload *payload)
{
	uint64_t now = clock_mono_ms(), nonce;
	struct item *item = find(o, payload);

	if (!item)
		item = add(o, payload, now);
	item->wanted_ms = now;
	if (item->said || item->ticket != 0 || now < item->again_ms)
		return item->said;
	if (o->unsigned_body.size > 0 || !take_nonce(o, &nonce))
		return false;
	item->nonce = nonce;
	submit(o, item, payload);
	return false;
}

void own_txs_take_back(struct own_txs *o, const struct payload *payload)
{
	struct item *item = find(o, payload);

	if (item && item->ticket == (TICKET | o->tickets))
		o->unsigned_body.size = 0;
	if (item)
		*item = o->items[--o->count];
}

enum err own_txs_problem(const struct own_txs *o, const struct payload *payload)
{
	const struct item *item = find(o, payload);

	return item && !item->said ? item->problem : ERR_OK;
}

size_t own_txs_pending(const struct own_txs *o, enum payload_kind kind)
{
	size_t count = 0;

	for (size_t i = 0; i < o->count; i++)
		count += o->items[i].ticket != 0 &&
			 o->items[i].subject.kind == kind;
	return count;
}

/* Not about what was said: the next try may do at once. */
static bool is_about_nonces(enum err e)
{
	return e == ERR_REPLAY || e == ERR_NONCE_TOO_FAR ||
	       e == ERR_RATE_LIMITED;
}

static void refused(struct item *item, const struct txpool_outcome *outcome,
		    enum err e)
{
	const struct subject *s = &item->subject;

	item->problem = e;
	item->refusals++;
	/* Other health checks report a node that is overloaded or behind. */
	if (!is_about_nonces(e) && e != ERR_BUSY && e != ERR_NOT_READY)
		note_failure(item, e, outcome->text, outcome->hint);
	/* Each declaration refers to a newer checkpoint, so a lost race does
	 * not predict the next attempt. */
	if (e == ERR_NOT_LEVEL && item->refusals >= PERSISTENT_REFUSALS)
		item->refusals = PERSISTENT_REFUSALS - 1;
	item->again_ms =
		clock_mono_ms() +
		(is_about_nonces(e) ? 100 : own_txs_wait_ms(item->refusals));
	log_debug(CHAIN,
		  "this node's own transaction (%s, chain %" PRIu64
		  ", part %" PRIu64 ", number %" PRIu64 ") was rejected: %s %s",
		  payload_kind_name((enum payload_kind)s->kind), s->chain,
		  s->part, s->number, error_name(e),
		  outcome->text ? outcome->text : "");
}

void own_txs_answer(struct own_txs *o, const struct txpool_outcome *outcome,
		    uint64_t ticket)
{
	enum err e = outcome->refused ? outcome->refused
				      : error_from_number((int)outcome->code);
	struct item *item = NULL;

	for (size_t i = 0; !item && i < o->count; i++) {
		if (o->items[i].ticket == ticket)
			item = &o->items[i];
	}
	if (!item)
		return;
	if (!e && o->first_height == 0)
		o->first_height = outcome->height;
	item->ticket = 0;
	/* Said before, or nobody needs to hear it any more. */
	item->said = e == ERR_OK || e == ERR_CHAIN_SETTLED;
	if (!item->said)
		refused(item, outcome, e);
	o->config.decided(o->config.context);
}

bool own_txs_precede(const struct own_txs *o, uint64_t height)
{
	return o->first_height > 0 && o->first_height <= height;
}
