/* What validators saw on a chain, until enough saw the same: SPEC main-chain
 * 4.4. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/bridge/stake_release.h"
#include "governance/bridge/treasury_calls.h"
#include "governance/internal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* ---- The versions of one thing ---- */

void reports_fini(struct reports *r)
{
	for (uint32_t i = 0; i < r->count; i++)
		free(r->list[i].bytes);
	free(r->list);
	memset(r, 0, sizeof(*r));
}

static struct said *said_by(const struct reports *r, uint32_t seat)
{
	for (uint32_t i = 0; i < r->count; i++)
		if (seats_have(&r->list[i].by, seat))
			return &r->list[i];
	return NULL;
}

bool reports_have(const struct reports *r, uint32_t seat)
{
	return said_by(r, seat) != NULL;
}

static bool is_version(const struct said *s, struct bytes what)
{
	return s->size == what.size &&
	       memcmp(s->bytes, what.data, what.size) == 0;
}

static void take_back(struct reports *r, uint32_t seat)
{
	struct said *s = said_by(r, seat);

	if (!s)
		return;
	seats_put(&s->by, seat, false);
	if (!seats_are_none(&s->by))
		return;
	free(s->bytes);
	r->count--;
	memmove(s, s + 1, (size_t)(r->list + r->count - s) * sizeof(*s));
}

void reports_put(struct reports *r, uint32_t seat, struct bytes what)
{
	uint32_t i = 0;

	take_back(r, seat);
	while (i < r->count && !is_version(&r->list[i], what))
		i++;
	if (i == r->count) {
		r->list = mem_resize(r->list, (i + 1) * sizeof(struct said));
		memset(&r->list[i], 0, sizeof(r->list[i]));
		r->list[i].bytes = mem_copy(what.data, what.size);
		r->list[i].size = what.size;
		r->count++;
	}
	seats_put(&r->list[i].by, seat, true);
}

const struct said *reports_settled(const struct chains *c,
				   const struct reports *r)
{
	for (uint32_t i = 0; i < r->count; i++)
		if (is_quorum(c, seats_weight(c, &r->list[i].by), false))
			return &r->list[i];
	return NULL;
}

/* ---- The layout ---- */

static struct bytes report_write(uint8_t out[REPORT_BYTES_MAX],
				 const struct payload_chain_report *r)
{
	struct writer w;

	writer_init(&w, out, REPORT_BYTES_MAX);
	write_u8(&w, (uint8_t)r->outcome);
	write_varint(&w, r->block);
	write_bytes(&w, r->tx.b, HASH_BYTES);
	write_bytes(&w, r->address.b, EVM_ADDRESS_BYTES);
	/* All reports of losses share one subject, and differ in the number. */
	write_varint(&w, r->kind == SEEN_LOST ? r->number : r->amount);
	if (r->releases.size > 0) {
		struct hash digest;

		hash_bytes(&digest, "bcai-gov/releases/1", r->releases.data,
			   r->releases.size);
		write_bytes(&w, digest.b, HASH_BYTES);
	} else {
		write_bytes(&w, r->account.b, PUBLIC_KEY_BYTES);
	}
	write_bytes(&w, r->fee.b, U256_BYTES);
	write_blob(&w, r->reason.data, r->reason.size);
	assert(!w.bad);
	return (struct bytes){w.data, w.size};
}

bool report_read(struct payload_chain_report *out, struct bytes raw)
{
	struct reader r;

	memset(out, 0, sizeof(*out));
	reader_init(&r, raw.data, raw.size);
	out->outcome = read_u8(&r);
	out->block = read_varint(&r);
	read_copy(&r, out->tx.b, HASH_BYTES);
	read_copy(&r, out->address.b, EVM_ADDRESS_BYTES);
	out->amount = read_varint(&r);
	read_copy(&r, out->account.b, PUBLIC_KEY_BYTES);
	read_copy(&r, out->fee.b, U256_BYTES);
	out->reason = read_blob(&r, CHAIN_REASON_BYTES);
	return reader_done(&r) && out->outcome <= CHAIN_CANCELLED;
}

void settled_from(struct chain_settled *out, const struct said *said)
{
	struct payload_chain_report r;
	bool good = report_read(&r, (struct bytes){said->bytes, said->size});

	assert(good);
	memset(out, 0, sizeof(*out));
	/* An anchor that was seen has no other outcome. */
	out->outcome =
		r.outcome ? (enum chain_outcome)r.outcome : CHAIN_EXECUTED;
	out->block = r.block;
	out->tx = r.tx;
	out->relayer = r.address;
	out->fee = r.fee;
	out->reason_size = (uint32_t)r.reason.size;
	if (r.reason.size > 0)
		memcpy(out->reason, r.reason.data, r.reason.size);
}

/* ---- Transactions ---- */

static bool fits_outcome(const struct payload_chain_report *r)
{
	if (r->kind != SEEN_BATCH)
		return r->outcome == CHAIN_PENDING && r->reason.size == 0;
	return r->outcome >= CHAIN_EXECUTED && r->outcome <= CHAIN_CANCELLED &&
	       (r->reason.size == 0 || r->outcome == CHAIN_FAILED);
}

static bool names_no_transaction(const struct payload_chain_report *r)
{
	static const struct hash none;

	return r->block == 0 && hash_equal(&r->tx, &none) &&
	       (r->kind == SEEN_TREASURY || evm_address_is_zero(&r->address)) &&
	       u256_is_zero(&r->fee);
}

bool chain_report_is_formed(const struct payload_chain_report *r)
{
	static const struct public_key nobody;

	if (r->chain == 0 || r->reason.size > CHAIN_REASON_BYTES ||
	    r->kind < SEEN_BATCH || r->kind > SEEN_DELAYED || !fits_outcome(r))
		return false;
	if (!chain_seen_has_transaction(r->kind) && !names_no_transaction(r))
		return false;
	if (r->releases.size > 0 &&
	    (r->kind != SEEN_BATCH ||
	     !releases_are_valid(r->releases, r->amount)))
		return false;
	if (r->kind == SEEN_DEPOSIT)
		return r->amount > 0 && u256_is_zero(&r->fee);
	return (r->amount == 0 || r->kind == SEEN_BATCH) &&
	       public_key_equal(&r->account, &nobody);
}

/* What a report can be of. */
struct thing {
	const struct reports *reports; /* NULL: nothing was said yet */
	const struct seats *by; /* instead, where there is only one version */
	bool settled;
};

static enum err unknown(const struct payload_chain_report *r,
			struct err_text *text)
{
	return err_set(text, ERR_UNKNOWN_BATCH,
		       "number %" PRIu64 " of chain %" PRIu64, r->number,
		       r->chain);
}

static enum err find_deposit(const struct governance *g, struct thing *out,
			     const struct payload_chain_report *r,
			     struct err_text *text)
{
	const struct chain_state *main = governance_main_chain(g);

	if (!main || main->id != r->chain || !main->open)
		return unknown(r, text);
	out->settled = r->number < main->next_deposit;
	if (!out->settled &&
	    r->number - main->next_deposit >= LIMIT_DEPOSITS_OPEN)
		return err_set(text, ERR_TOO_FAR,
			       "the report is for deposit %" PRIu64
			       ", but the next deposit is %" PRIu64,
			       r->number, main->next_deposit);
	if (r->number < g->chains.deposit_count)
		out->reports = &g->chains.deposits[r->number]->reports;
	return ERR_OK;
}

static enum err find_loss(const struct governance *g, struct thing *out,
			  const struct payload_chain_report *r,
			  struct err_text *text)
{
	const struct chain_state *main = governance_main_chain(g);

	if (!main || main->id != r->chain || !main->open ||
	    r->number < main->first_deposit || r->number >= main->next_deposit)
		return unknown(r, text);
	out->settled = g->chains.deposits[r->number]->d.lost;
	out->reports = &g->chains.losses;
	return ERR_OK;
}

static enum err find_nonce(const struct governance *g, struct thing *out,
			   const struct payload_chain_report *r,
			   struct err_text *text)
{
	const struct chain_entry *c = chain_of(g, r->chain);

	if (!c || !c->s.open)
		return unknown(r, text);
	if (c->s.closing)
		return chain_check_usable(g, r->chain, text);
	if (r->number > c->s.next_nonce)
		return err_set(text, ERR_TOO_FAR,
			       "the report is for gateway nonce %" PRIu64
			       ", but the next nonce is %" PRIu64,
			       r->number, c->s.next_nonce);
	out->settled = r->number < c->s.next_nonce;
	if (!out->settled)
		out->by = &c->taken;
	return ERR_OK;
}

/* The number is the gateway epoch, so that a late report cannot apply to the
 * next contracts. */
static enum err find_treasury(const struct governance *g, struct thing *out,
			      const struct payload_chain_report *r,
			      struct err_text *text)
{
	const struct chain_entry *c = chain_of(g, r->chain);

	if (!c || !c->s.open || r->number > c->s.epoch)
		return unknown(r, text);
	out->settled = c->s.treasury_calls || r->number < c->s.epoch;
	out->reports = &c->treasury_reports;
	return ERR_OK;
}

static bool is_correction(const struct governance *g,
			  const struct payload_chain_report *r,
			  const struct chain_batch *b)
{
	return r->outcome == CHAIN_EXECUTED && r->amount == 0 &&
	       governance_batch_is_unpaid(g, b) &&
	       rule_applies(g, PROTOCOL_LOST_FAILURES);
}

static enum err find_thing(const struct governance *g, struct thing *out,
			   const struct payload_chain_report *r,
			   struct err_text *text)
{
	const struct chain_batch_entry *b;
	const struct anchor_entry *a;

	memset(out, 0, sizeof(*out));
	if (r->kind == SEEN_DEPOSIT)
		return find_deposit(g, out, r, text);
	if (r->kind == SEEN_TAKEN)
		return find_nonce(g, out, r, text);
	if (r->kind == SEEN_LOST)
		return find_loss(g, out, r, text);
	if (r->kind == SEEN_TREASURY)
		return find_treasury(g, out, r, text);
	if (r->kind == SEEN_ANCHOR) {
		a = anchor_of(g, r->number);
		if (!a || g->chains.main->s.id != r->chain ||
		    a->a.data.epoch < g->chains.main->s.first_epoch)
			return unknown(r, text);
		out->reports = &a->reports;
		/* One that was skipped may have got there all the same. */
		out->settled = a->a.settled.outcome == CHAIN_EXECUTED;
		return ERR_OK;
	}
	b = chain_batch_of(g, r->chain, r->number);
	if (!b)
		return unknown(r, text);
	if (r->kind == SEEN_DELAYED) {
		out->by = &b->delay_reports;
		out->settled =
			b->b.proposal == 0 || !batch_nonce_is_open(g, &b->b);
		return ERR_OK;
	}
	out->reports = &b->reports;
	out->settled = b->b.settled.outcome != CHAIN_PENDING &&
		       !is_correction(g, r, &b->b);
	if (r->kind != SEEN_FROZEN)
		return ERR_OK;
	out->settled |= b->b.postponed || b->b.foreign;
	return chain_check_usable(g, r->chain, text);
}

bool governance_chain_reported(const struct governance *g, uint64_t chain,
			       enum chain_seen kind, uint64_t number,
			       uint32_t validator)
{
	const struct payload_chain_report r = {
		.chain = chain, .kind = kind, .number = number};
	struct thing thing;

	if (validator >= LIMIT_VALIDATORS || find_thing(g, &thing, &r, NULL))
		return false;
	if (thing.by)
		return seats_have(thing.by, validator);
	/* A report of a freeze is stored with the reports of the outcome. */
	if (kind == SEEN_BATCH) {
		const struct said *own = said_by(thing.reports, validator);

		return own && own->bytes[0] != CHAIN_PENDING;
	}
	if (kind == SEEN_LOST || kind == SEEN_FROZEN) {
		const struct said *own = said_by(thing.reports, validator);
		uint8_t bytes[REPORT_BYTES_MAX];

		return own && is_version(own, report_write(bytes, &r));
	}
	return thing.reports && reports_have(thing.reports, validator);
}

bool governance_chain_report_exists(const struct governance *g,
				    const struct payload_chain_report *r)
{
	uint8_t bytes[REPORT_BYTES_MAX];
	const struct bytes what = report_write(bytes, r);
	struct thing thing;

	if (find_thing(g, &thing, r, NULL) || !thing.reports)
		return false;
	for (uint32_t i = 0; i < thing.reports->count; i++)
		if (is_version(&thing.reports->list[i], what))
			return true;
	return false;
}

enum err chain_report_check(const struct governance *g,
			    const struct governance_context *ctx,
			    const struct payload_chain_report *r,
			    struct err_text *text)
{
	uint8_t bytes[REPORT_BYTES_MAX];
	const struct said *before;
	struct thing thing;
	uint32_t seat;
	enum err err = seat_check(g, ctx->account, &seat, text);

	if (err)
		return err;
	if (!chain_report_is_formed(r))
		return err_set(
			text, ERR_MALFORMED,
			"the fields of the chain report are inconsistent");
	err = find_thing(g, &thing, r, text);
	if (err)
		return err;
	if (thing.settled)
		return err_set(text, ERR_CHAIN_SETTLED,
			       "number %" PRIu64 " is already settled",
			       r->number);
	before = thing.reports ? said_by(thing.reports, seat) : NULL;
	if ((before && is_version(before, report_write(bytes, r))) ||
	    (thing.by && seats_have(thing.by, seat)))
		return err_set(
			text, ERR_CHAIN_SETTLED,
			"the validator has already submitted this report");
	return ERR_OK;
}

void chain_report_apply(struct governance *g,
			const struct governance_context *ctx,
			const struct payload_chain_report *r)
{
	uint8_t bytes[REPORT_BYTES_MAX];
	const struct bytes what = report_write(bytes, r);
	uint32_t seat = seat_of(g, ctx->account);

	if (r->kind == SEEN_DEPOSIT) {
		struct deposit_entry *d = deposit_at(g, r->number);

		reports_put(&d->reports, seat, what);
		deposits_settle(g, ctx);
	} else if (r->kind == SEEN_TAKEN) {
		chain_nonce_taken(g, chain_of(g, r->chain), seat);
	} else if (r->kind == SEEN_LOST) {
		deposits_report_loss(g, seat, what);
	} else if (r->kind == SEEN_TREASURY) {
		treasury_report_apply(g, chain_of(g, r->chain), seat, what);
	} else if (r->kind == SEEN_DELAYED) {
		chain_batch_note_delay(
			g, chain_batch_of(g, r->chain, r->number), seat);
	} else if (r->kind == SEEN_ANCHOR) {
		struct anchor_entry *a = anchor_of(g, r->number);

		reports_put(&a->reports, seat, what);
		anchor_settle(g, a);
	} else {
		struct chain_batch_entry *b =
			chain_batch_of(g, r->chain, r->number);

		reports_put(&b->reports, seat, what);
		chain_batch_settle(g, ctx, b, r);
	}
}
