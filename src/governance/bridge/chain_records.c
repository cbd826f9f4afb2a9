/* The records about EVM chains: SPEC main-chain 8. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/bridge/withdrawal_rounds.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

#define FLAG_EMERGENCY	      1u
#define FLAG_CERTIFIED	      2u
#define FLAG_CANCELLING	      4u
#define FLAG_CANCEL_CERTIFIED 8u
#define FLAG_CLOSED	      16u
#define FLAG_CALLS	      32u
#define FLAG_PAY_GAS	      64u /* that of PROTOCOL_PAYMENT_GAS */
#define FLAG_FOREIGN	      128u

/* Behind a chain's words, in the place of a seat: who says that its next nonce
 * is taken. */
#define MARK_TAKEN 255u
/* Before that: the fields of version 9, unless all have their initial value. */
#define MARK_LATER 254u
/* After an attestation: its binding, unless that is zero. */
#define MARK_BINDING 253u
_Static_assert(LIMIT_VALIDATORS <= MARK_BINDING, "the marks are no seats");

#define CHAIN_FLAG_SALTED  1u
#define CHAIN_FLAG_CLOSING 2u
#define CHAIN_FLAG_CLOSED  4u
#define CHAIN_FLAG_VAULT   8u  /* the main chain, once it has claims */
#define CHAIN_FLAG_CALLS   16u /* the treasury can make calls */
#define CHAIN_FLAG_REPORTS 32u /* too few validators have reported that */

/* The first byte of a deposit's record; enum deposit_loss continues it. */
#define DEPOSIT_UNSETTLED 0u
#define DEPOSIT_SETTLED	  1u
#define DEPOSIT_SHIFTED	  2u /* the vault's sequence differs from its number */

#define WITHDRAWAL_FLAG_UNSENT 128u /* added to the state */

/* ---- Parts ---- */

/* The digest, how many have signed, and their signatures while they count. */
void signatures_write(struct writer *w, const struct chain_signatures *s)
{
	write_bytes(w, s->digest.b, HASH_BYTES);
	write_u8(w, (uint8_t)s->count);
	write_varint(w, s->weight);
	write_u8(w, s->by_seat != NULL);
	for (uint32_t i = 0; i < LIMIT_VALIDATORS; i++) {
		if (!chain_has_signed(s, i))
			continue;
		write_u8(w, (uint8_t)i);
		write_bytes(w, s->by_seat[i].b, EVM_SIGNATURE_BYTES);
	}
}

void signatures_read(struct reader *r, struct chain_signatures *s)
{
	uint32_t next = 0;

	read_copy(r, s->digest.b, HASH_BYTES);
	s->count = read_u8(r);
	s->weight = read_varint(r);
	switch (read_u8(r)) {
	case 0:
		return;
	case 1:
		break;
	default:
		r->bad = true;
		return;
	}
	s->by_seat = mem_alloc(LIMIT_VALIDATORS * sizeof(*s->by_seat));
	for (uint32_t i = 0; i < s->count && !r->bad; i++) {
		uint32_t seat = read_u8(r);

		if (seat < next || seat >= LIMIT_VALIDATORS) {
			r->bad = true;
			return;
		}
		read_copy(r, s->by_seat[seat].b, EVM_SIGNATURE_BYTES);
		next = seat + 1;
	}
	if (s->count == 0)
		r->bad = true;
}

static void write_reports(struct writer *w, const struct reports *r)
{
	write_u8(w, (uint8_t)r->count);
	for (uint32_t i = 0; i < r->count; i++) {
		for (size_t k = 0; k < LIMIT_VALIDATORS / 64; k++)
			write_u64(w, r->list[i].by.bits[k]);
		write_blob(w, r->list[i].bytes, r->list[i].size);
	}
}

static void read_reports(struct reader *r, struct reports *out)
{
	uint32_t count = read_u8(r);
	struct seats all = {{0}};

	if (count > LIMIT_VALIDATORS)
		r->bad = true;
	if (count == 0 || r->bad)
		return;
	out->list = mem_alloc(count * sizeof(*out->list));
	for (; out->count < count && !r->bad; out->count++) {
		struct said *s = &out->list[out->count];
		struct payload_chain_report report;
		struct bytes raw;

		for (size_t k = 0; k < LIMIT_VALIDATORS / 64; k++) {
			s->by.bits[k] = read_u64(r);
			if ((s->by.bits[k] & all.bits[k]) != 0)
				r->bad = true;
			all.bits[k] |= s->by.bits[k];
		}
		raw = read_blob(r, REPORT_BYTES_MAX);
		if (r->bad || seats_are_none(&s->by) ||
		    !report_read(&report, raw)) {
			r->bad = true;
			return;
		}
		s->bytes = mem_copy(raw.data, raw.size);
		s->size = raw.size;
	}
}

static void write_settled(struct writer *w, const struct chain_settled *s)
{
	write_u8(w, (uint8_t)s->outcome);
	if (!chain_outcome_is_reported(s->outcome))
		return;
	write_varint(w, s->block);
	write_bytes(w, s->tx.b, HASH_BYTES);
	write_bytes(w, s->relayer.b, EVM_ADDRESS_BYTES);
	write_bytes(w, s->fee.b, U256_BYTES);
	write_blob(w, s->reason, s->reason_size);
}

static void read_settled(struct reader *r, struct chain_settled *s)
{
	struct bytes reason;

	s->outcome = (enum chain_outcome)read_u8(r);
	if (s->outcome > CHAIN_LOST)
		r->bad = true;
	if (!chain_outcome_is_reported(s->outcome))
		return;
	s->block = read_varint(r);
	read_copy(r, s->tx.b, HASH_BYTES);
	read_copy(r, s->relayer.b, EVM_ADDRESS_BYTES);
	read_copy(r, s->fee.b, U256_BYTES);
	reason = read_blob(r, CHAIN_REASON_BYTES);
	s->reason_size = (uint32_t)reason.size;
	if (reason.size > 0)
		memcpy(s->reason, reason.data, reason.size);
}

/* ---- Seats and chains ---- */

static void write_seats(struct writer *w, const struct chains *c)
{
	write_u8(w, (uint8_t)c->seat_count);
	for (uint32_t i = 0; i < c->seat_count; i++) {
		write_varint(w, c->seats[i].account);
		write_varint(w, c->seats[i].weight);
	}
	write_u8(w, c->fixed);
	write_varint(w, c->fix_ms);
	for (uint32_t i = 0; c->named && i < c->seat_count; i++)
		write_bytes(w, c->seats[i].address.b, EVM_ADDRESS_BYTES);
}

static void read_seats(struct governance *g, struct reader *r)
{
	uint32_t count = read_u8(r);
	uint8_t fixed;

	if (count > LIMIT_VALIDATORS || g->accounts.count == 0)
		r->bad = true;
	for (uint32_t i = 0; i < count && !r->bad; i++) {
		uint32_t account =
			(uint32_t)read_varint_max(r, g->accounts.count - 1);
		uint64_t weight = read_varint_max(r, LIMIT_VALIDATOR_WEIGHT);

		if (weight == 0 || seat_of(g, account) < LIMIT_VALIDATORS)
			r->bad = true;
		else
			seat_add(g, account, weight);
	}
	fixed = read_u8(r);
	g->chains.fixed = fixed == 1;
	g->chains.fix_ms = read_varint(r);
	g->chains.named = reader_left(r) > 0;
	if (fixed > 1 || (g->chains.named && !g->chains.fixed))
		r->bad = true;
	for (uint32_t i = 0; g->chains.named && i < g->chains.seat_count; i++)
		read_copy(r, g->chains.seats[i].address.b, EVM_ADDRESS_BYTES);
}

void contracts_write(struct writer *w, const struct chain_contracts *c)
{
	write_bytes(w, c->gateway.b, EVM_ADDRESS_BYTES);
	write_bytes(w, c->treasury.b, EVM_ADDRESS_BYTES);
	write_bytes(w, c->vault.b, EVM_ADDRESS_BYTES);
	write_bytes(w, c->parameters.b, EVM_ADDRESS_BYTES);
	write_bytes(w, c->token.b, EVM_ADDRESS_BYTES);
}

void contracts_read(struct reader *r, struct chain_contracts *c)
{
	read_copy(r, c->gateway.b, EVM_ADDRESS_BYTES);
	read_copy(r, c->treasury.b, EVM_ADDRESS_BYTES);
	read_copy(r, c->vault.b, EVM_ADDRESS_BYTES);
	read_copy(r, c->parameters.b, EVM_ADDRESS_BYTES);
	read_copy(r, c->token.b, EVM_ADDRESS_BYTES);
}

static bool has_binding(const struct payload_chain_word *word)
{
	return word->salted || word->first_sequence > 0 ||
	       word->first_total > 0;
}

static void write_attestation(struct writer *w,
			      const struct payload_chain_word *word)
{
	contracts_write(w, &word->contracts);
	if (!has_binding(word))
		return;
	write_u8(w, MARK_BINDING);
	write_u8(w, word->salted);
	write_varint(w, word->first_sequence);
	write_varint(w, word->first_total);
}

static void read_binding(struct reader *r, struct payload_chain_word *word)
{
	const bool repeated = has_binding(word);
	const uint8_t salted = read_u8(r);

	word->salted = salted == 1;
	word->first_sequence = read_varint(r);
	word->first_total = read_varint(r);
	if (repeated || salted > 1 || !has_binding(word))
		r->bad = true;
}

static void write_later(struct writer *w, const struct chains *all,
			const struct chain_entry *c)
{
	const bool vault = c == all->main && all->claims.begun;
	const unsigned flags =
		(c->s.salted ? CHAIN_FLAG_SALTED : 0) |
		(c->s.closing ? CHAIN_FLAG_CLOSING : 0) |
		(c->s.closed ? CHAIN_FLAG_CLOSED : 0) |
		(c->s.treasury_calls ? CHAIN_FLAG_CALLS : 0) |
		(c->treasury_reports.count ? CHAIN_FLAG_REPORTS : 0) |
		(vault ? CHAIN_FLAG_VAULT : 0);

	if (flags == 0)
		return;
	write_u8(w, MARK_LATER);
	write_u8(w, (uint8_t)flags);
	if (c->s.treasury_calls)
		write_bytes(w, c->s.safe.b, EVM_ADDRESS_BYTES);
	if (c->treasury_reports.count)
		write_reports(w, &c->treasury_reports);
	if (!vault)
		return;
	write_varint(w, c->s.first_deposit);
	write_u64(w, c->s.deposit_shift);
	write_u64(w, (uint64_t)c->s.correction);
	write_varint(w, all->claims.records);
	write_reports(w, &all->losses);
	if (!c->s.closing)
		return;
	write_bytes(w, c->s.stake_to.b, EVM_ADDRESS_BYTES);
	write_varint(w, c->last_release);
}

static void read_treasury(const struct chains *all, struct reader *r,
			  struct chain_entry *c, uint8_t flags)
{
	c->s.treasury_calls = (flags & CHAIN_FLAG_CALLS) != 0;
	if (c->s.treasury_calls) {
		read_copy(r, c->s.safe.b, EVM_ADDRESS_BYTES);
		r->bad |= c->s.closed;
	}
	if ((flags & CHAIN_FLAG_REPORTS) == 0)
		return;
	read_reports(r, &c->treasury_reports);
	r->bad |= c->s.closed || c->s.treasury_calls ||
		  c->treasury_reports.count == 0 ||
		  reports_settled(all, &c->treasury_reports);
}

static void read_later(struct chains *all, struct reader *r,
		       struct chain_entry *c)
{
	const uint8_t flags = read_u8(r);

	c->s.salted = (flags & CHAIN_FLAG_SALTED) != 0;
	c->s.closing = (flags & CHAIN_FLAG_CLOSING) != 0;
	c->s.closed = (flags & CHAIN_FLAG_CLOSED) != 0;
	c->s.open = !c->s.closed;
	if (flags == 0 || flags >= 2 * CHAIN_FLAG_REPORTS || c->opened == 0 ||
	    (c->s.closing && c->s.closed))
		r->bad = true;
	read_treasury(all, r, c, flags);
	if (r->bad || (flags & CHAIN_FLAG_VAULT) == 0)
		return;
	if (c->opened != 1 || all->claims.begun) {
		r->bad = true;
		return;
	}
	all->claims.begun = true;
	c->s.first_deposit = read_varint_max(r, c->s.next_deposit);
	c->s.deposit_shift = read_u64(r);
	c->s.correction = (int64_t)read_u64(r);
	if (c->s.correction > RECONCILE_MAX || c->s.correction < -RECONCILE_MAX)
		r->bad = true;
	all->claims.records_expected =
		(uint32_t)read_varint_max(r, LIMIT_ACCOUNTS);
	read_reports(r, &all->losses);
	if (!c->s.closing)
		return;
	read_copy(r, c->s.stake_to.b, EVM_ADDRESS_BYTES);
	c->last_release = (uint32_t)read_varint_max(r, UINT32_MAX);
}

static void write_chain(struct writer *w, const struct chains *all,
			const struct chain_entry *c)
{
	write_varint(w, c->place);
	write_varint(w, c->opened);
	if (c->opened > 0)
		contracts_write(w, &c->s.contracts);
	write_varint(w, c->s.epoch);
	write_varint(w, c->s.next_deposit);
	write_varint(w, c->s.vault);
	for (uint32_t i = 0; i < LIMIT_VALIDATORS; i++) {
		if (!seats_have(&c->said, i))
			continue;
		write_u8(w, (uint8_t)i);
		write_attestation(w, &c->words[i]);
	}
	write_later(w, all, c);
	if (seats_are_none(&c->taken))
		return;
	write_u8(w, MARK_TAKEN);
	for (size_t k = 0; k < LIMIT_VALIDATORS / 64; k++)
		write_u64(w, c->taken.bits[k]);
}

/* Some validators, and too few: else the nonce would have its chain batch. */
static void read_taken(const struct chains *all, struct reader *r,
		       struct chain_entry *c)
{
	for (size_t k = 0; k < LIMIT_VALIDATORS / 64; k++)
		c->taken.bits[k] = read_u64(r);
	for (uint32_t i = all->seat_count; i < LIMIT_VALIDATORS; i++)
		if (seats_have(&c->taken, i))
			r->bad = true;
	if (!c->s.open || c->s.closing || seats_are_none(&c->taken) ||
	    is_quorum(all, seats_weight(all, &c->taken), false))
		r->bad = true;
}

/* Batches came before; words go on to the end, or to the mark. */
static void read_chain(struct governance *g, struct reader *r, uint64_t id)
{
	struct chain_entry *c = chain_of(g, id);
	uint32_t next = 0;
	bool has_later = false;

	if (!c)
		c = chain_add(g, id);
	c->place = (uint32_t)read_varint_max(r, UINT32_MAX);
	c->opened = (uint32_t)read_varint_max(r, LIMIT_CHAINS);
	c->s.open = c->opened > 0;
	if (c->s.open)
		contracts_read(r, &c->s.contracts);
	c->s.epoch = read_varint(r);
	c->s.next_deposit = read_varint(r);
	c->s.vault = read_varint(r);
	c->words = mem_alloc(LIMIT_VALIDATORS * sizeof(*c->words));
	while (!r->bad && reader_left(r) > 0) {
		uint32_t seat = read_u8(r);

		if (seat == MARK_TAKEN) {
			read_taken(&g->chains, r, c);
			return;
		}
		if (seat == MARK_LATER && !has_later) {
			read_later(&g->chains, r, c);
			has_later = true;
			continue;
		}
		if (seat == MARK_BINDING && next > 0 && !has_later) {
			read_binding(r, &c->words[next - 1]);
			continue;
		}
		if (has_later || seat < next || seat >= g->chains.seat_count) {
			r->bad = true;
			return;
		}
		c->words[seat].chain = id;
		contracts_read(r, &c->words[seat].contracts);
		seats_put(&c->said, seat, true);
		next = seat + 1;
	}
}

/* ---- Batches, anchors ---- */

enum { TAIL_POSTPONED = 1, TAIL_DELAY_REPORTS = 2 };

static uint8_t tail_flags(const struct chain_batch_entry *b)
{
	return (b->b.postponed ? TAIL_POSTPONED : 0) |
	       (seats_are_none(&b->delay_reports) ? 0 : TAIL_DELAY_REPORTS);
}

static void write_batch_tail(struct writer *w,
			     const struct chain_batch_entry *b)
{
	const uint8_t flags = tail_flags(b);

	if (b->b.option || flags)
		write_varint(w, b->b.option);
	if (flags)
		write_u8(w, flags);
	if (flags & TAIL_DELAY_REPORTS)
		for (size_t k = 0; k < LIMIT_VALIDATORS / 64; k++)
			write_u64(w, b->delay_reports.bits[k]);
}

static void read_batch_tail(struct reader *r, struct chain_batch_entry *b)
{
	b->b.option = (uint32_t)read_varint_max(r, UINT16_MAX);
	r->bad |= b->b.option != 0 && b->b.proposal == 0;
	if (b->b.option != 0 && reader_left(r) == 0)
		return;

	const uint8_t flags = read_u8(r);

	b->b.postponed = (flags & TAIL_POSTPONED) != 0;
	if (flags & TAIL_DELAY_REPORTS)
		for (size_t k = 0; k < LIMIT_VALIDATORS / 64; k++)
			b->delay_reports.bits[k] = read_u64(r);
	r->bad |= flags == 0 || flags != tail_flags(b);
}

static void write_batch(struct writer *w, const struct chain_batch_entry *b)
{
	bool has_more = b->b.pay_gas != chain_pay_gas(PROTOCOL_VERSION_FIRST);

	write_varint(w, b->b.proposal);
	write_varint(w, b->b.epoch);
	write_varint(w, b->b.deadline_s);
	write_varint(w, b->b.made_ms);
	write_varint(w, b->b.made_height);
	write_u8(w,
		 (uint8_t)((b->b.emergency ? FLAG_EMERGENCY : 0) |
			   (b->b.certified ? FLAG_CERTIFIED : 0) |
			   (b->b.cancelling ? FLAG_CANCELLING : 0) |
			   (b->b.cancel_certified ? FLAG_CANCEL_CERTIFIED : 0) |
			   (b->b.closed ? FLAG_CLOSED : 0) |
			   (b->calls_kept ? FLAG_CALLS : 0) |
			   (has_more ? FLAG_PAY_GAS : 0) |
			   (b->b.foreign ? FLAG_FOREIGN : 0)));
	if (b->calls_kept)
		write_bytes(w, b->calls.b, HASH_BYTES);
	signatures_write(w, &b->b.signatures);
	signatures_write(w, &b->b.cancel);
	write_settled(w, &b->b.settled);
	write_reports(w, &b->reports);
	write_batch_tail(w, b);
}

static void read_batch(struct governance *g, struct reader *r, uint64_t chain,
		       uint64_t nonce)
{
	struct chain_entry *c = chain_of(g, chain);
	struct chain_batch_entry *b;
	uint8_t flags;

	if (!c)
		c = chain_add(g, chain);
	if (nonce != c->s.next_nonce) {
		r->bad = true;
		return;
	}
	b = chain_batch_add(g, c);
	b->b.proposal = (uint32_t)read_varint_max(r, UINT32_MAX);
	b->b.epoch = read_varint(r);
	b->b.deadline_s = read_varint_max(r, UINT64_MAX / MS_SECOND);
	b->b.made_ms = read_varint(r);
	b->b.made_height = read_varint(r);
	flags = read_u8(r);
	b->b.foreign = (flags & FLAG_FOREIGN) != 0;
	b->b.emergency = (flags & FLAG_EMERGENCY) != 0;
	b->b.certified = (flags & FLAG_CERTIFIED) != 0;
	b->b.cancelling = (flags & FLAG_CANCELLING) != 0;
	b->b.cancel_certified = (flags & FLAG_CANCEL_CERTIFIED) != 0;
	b->b.closed = (flags & FLAG_CLOSED) != 0;
	b->b.pay_gas = chain_pay_gas((flags & FLAG_PAY_GAS) != 0
					     ? PROTOCOL_PAYMENT_GAS
					     : PROTOCOL_VERSION_FIRST);
	b->calls_kept = (flags & FLAG_CALLS) != 0;
	if (b->calls_kept)
		read_copy(r, b->calls.b, HASH_BYTES);
	signatures_read(r, &b->b.signatures);
	signatures_read(r, &b->b.cancel);
	read_settled(r, &b->b.settled);
	read_reports(r, &b->reports);
	if (!reader_done(r))
		read_batch_tail(r, b);
}

void anchor_fields_write(struct writer *w, const struct chain_anchor *a,
			 uint32_t leaves)
{
	write_varint(w, a->data.epoch);
	write_bytes(w, a->data.checkpoint.b, HASH_BYTES);
	write_bytes(w, a->data.state_root.b, HASH_BYTES);
	write_bytes(w, a->data.outcome_root.b, HASH_BYTES);
	write_varint(w, leaves);
	write_varint(w, a->made_ms);
	write_varint(w, a->made_height);
	write_u8(w, a->certified);
	signatures_write(w, &a->signatures);
	write_settled(w, &a->settled);
}

void anchor_fields_read(struct reader *r, struct chain_anchor *a,
			uint32_t *leaves)
{
	uint8_t certified;

	a->data.epoch = read_varint(r);
	read_copy(r, a->data.checkpoint.b, HASH_BYTES);
	read_copy(r, a->data.state_root.b, HASH_BYTES);
	read_copy(r, a->data.outcome_root.b, HASH_BYTES);
	*leaves = (uint32_t)read_varint_max(r, UINT32_MAX);
	a->made_ms = read_varint(r);
	a->made_height = read_varint(r);
	certified = read_u8(r);
	a->certified = certified == 1;
	if (certified > 1)
		r->bad = true;
	signatures_read(r, &a->signatures);
	read_settled(r, &a->settled);
	if (a->settled.outcome > CHAIN_SKIPPED)
		r->bad = true;
}

static void write_anchor(struct writer *w, const struct anchor_entry *a)
{
	anchor_fields_write(w, &a->a, a->leaves);
	write_reports(w, &a->reports);
}

static void read_anchor(struct governance *g, struct reader *r, uint64_t height)
{
	struct anchor_entry *a = anchor_add(g);

	a->a.data.height = height;
	anchor_fields_read(r, &a->a, &a->leaves);
	if (a->leaves > g->chains.outcomes.count)
		r->bad = true;
	read_reports(r, &a->reports);
}

/* ---- Stake, outcomes ---- */

static uint8_t deposit_form(const struct deposit_entry *d)
{
	if (!d->d.settled)
		return DEPOSIT_UNSETTLED;
	if (d->d.lost)
		return (uint8_t)d->loss;
	return d->d.vault_sequence == d->d.sequence ? DEPOSIT_SETTLED
						    : DEPOSIT_SHIFTED;
}

static void write_deposit(struct writer *w, const struct deposit_entry *d)
{
	write_u8(w, deposit_form(d));
	if (!d->d.settled) {
		write_reports(w, &d->reports);
		return;
	}
	write_bytes(w, d->d.account.b, PUBLIC_KEY_BYTES);
	write_bytes(w, d->d.from.b, EVM_ADDRESS_BYTES);
	write_varint(w, d->d.amount);
	write_varint(w, d->d.credited);
	write_varint(w, d->d.block);
	write_bytes(w, d->d.tx.b, HASH_BYTES);
	if (deposit_form(d) != DEPOSIT_SETTLED)
		write_varint(w, d->d.vault_sequence);
}

static void read_deposit(struct governance *g, struct reader *r, uint64_t chain,
			 uint64_t sequence)
{
	struct chain_entry *c = chain_of(g, chain);
	struct deposit_entry *d;
	const uint8_t form = read_u8(r);
	const bool settled = form != DEPOSIT_UNSETTLED;

	if (!c || c->opened != 1 || sequence != g->chains.deposit_count ||
	    settled != (sequence < c->s.next_deposit) ||
	    form > (g->chains.claims.begun ? LOSS_REPAIRED : DEPOSIT_SETTLED)) {
		r->bad = true;
		return;
	}
	d = deposit_add(g);
	d->d.settled = settled;
	if (!d->d.settled) {
		read_reports(r, &d->reports);
		return;
	}
	read_copy(r, d->d.account.b, PUBLIC_KEY_BYTES);
	read_copy(r, d->d.from.b, EVM_ADDRESS_BYTES);
	d->d.amount = read_varint(r);
	d->d.credited = read_varint_max(r, d->d.amount);
	d->d.block = read_varint(r);
	read_copy(r, d->d.tx.b, HASH_BYTES);
	d->d.vault_sequence =
		form == DEPOSIT_SETTLED ? sequence : read_varint(r);
	d->d.lost = form >= LOSS_CREDITED;
	d->loss = (enum deposit_loss)form;
	if (deposit_form(d) != form ||
	    (form == LOSS_REPAIRED && d->d.credited > 0))
		r->bad = true;
	if (d->d.lost && form != LOSS_REPAIRED &&
	    sequence >= c->s.first_deposit)
		lost_deposit_add(&g->chains, (uint32_t)sequence);
}

static void write_withdrawal(struct writer *w, const struct chain_withdrawal *x)
{
	write_varint(w, x->account);
	write_bytes(w, x->to.b, EVM_ADDRESS_BYTES);
	write_varint(w, x->amount);
	write_varint(w, x->due_ms);
	write_u8(w, (uint8_t)(x->state |
			      (x->unsent ? WITHDRAWAL_FLAG_UNSENT : 0)));
	write_varint(w, x->nonce);
	if (x->claimed > 0 || x->names_owner)
		write_varint(w, x->claimed);
	/* Last, so that a state without the flag keeps its layout. */
	if (x->names_owner)
		write_u8(w, 1);
}

static void read_withdrawal(struct governance *g, struct reader *r,
			    uint32_t number)
{
	struct chain_withdrawal *x = &withdrawal_add(g)->w;
	uint8_t state;

	if (x->number != number || g->accounts.count == 0) {
		r->bad = true;
		return;
	}
	x->account = (uint32_t)read_varint_max(r, NO_ACCOUNT);
	if (x->account != NO_ACCOUNT && x->account >= g->accounts.count)
		r->bad = true;
	read_copy(r, x->to.b, EVM_ADDRESS_BYTES);
	x->amount = read_varint_max(r, x->account == NO_ACCOUNT
					       ? UINT64_MAX
					       : LIMIT_STAKE_TOTAL -
							 g->chains.leaving);
	x->due_ms = read_varint(r);
	state = read_u8(r);
	x->state = (enum withdrawal_state)(state & ~WITHDRAWAL_FLAG_UNSENT);
	x->unsent = (state & WITHDRAWAL_FLAG_UNSENT) != 0;
	x->nonce = read_varint(r);
	if (reader_left(r) > 0) {
		x->claimed = read_varint_max(r, x->amount);
		x->names_owner = reader_left(r) > 0;
		if ((x->names_owner ? read_u8(r) != 1 : x->claimed == 0) ||
		    x->account == NO_ACCOUNT)
			r->bad = true;
	}
	if (!withdrawal_state_name(x->state) ||
	    (x->unsent && x->state != WITHDRAWAL_RELEASED &&
	     (x->state != WITHDRAWAL_RETURNED || x->nonce > 0)) ||
	    ((x->unsent || x->claimed > 0) && !g->chains.claims.begun))
		r->bad = true;
	if (r->bad)
		return;
	if (x->state == WITHDRAWAL_WAITING)
		deadlines_set(&g->chains.due, number, x->due_ms);
	if (x->account != NO_ACCOUNT && withdrawal_is_open(x))
		g->chains.leaving += x->amount;
	if (withdrawal_is_open(x))
		open_withdrawals_count(g, x->account, true);
}

static void write_outcome(struct writer *w, const struct outcome *o)
{
	write_varint(w, o->proposal);
	write_u8(w, o->state);
	write_u8(w, o->reason);
	write_varint(w, o->ended_ms);
}

static void read_outcome(struct governance *g, struct reader *r, uint32_t index)
{
	struct outcome *o = outcome_make(&g->chains.outcomes);

	if (g->chains.outcomes.count != index)
		r->bad = true;
	o->proposal = (uint32_t)read_varint_max(r, UINT32_MAX);
	o->state = read_u8(r);
	o->reason = read_u8(r);
	o->ended_ms = read_varint(r);
}

/* ---- Out ---- */

static void key_small(struct governance_key *out, enum governance_record kind,
		      uint32_t number)
{
	struct writer w;

	writer_init(&w, out->data, sizeof(out->data));
	write_u8(&w, (uint8_t)kind);
	write_u32(&w, number);
	out->size = w.size;
}

static void key_wide(struct governance_key *out, enum governance_record kind,
		     uint64_t number)
{
	struct writer w;

	writer_init(&w, out->data, sizeof(out->data));
	write_u8(&w, (uint8_t)kind);
	write_u64(&w, number);
	out->size = w.size;
}

/* Something that a chain counts. */
static void key_of_chain(struct governance_key *out,
			 enum governance_record kind, uint64_t chain,
			 uint64_t number)
{
	struct writer w;

	key_wide(out, kind, chain);
	writer_init(&w, out->data + out->size, sizeof(out->data) - out->size);
	write_u64(&w, number);
	out->size += w.size;
}

void governance_key_link(struct governance_key *out, uint32_t account)
{
	key_small(out, RECORD_LINK, account);
}

void governance_key_chain(struct governance_key *out, uint64_t chain)
{
	key_wide(out, RECORD_CHAIN, chain);
}

void governance_key_chain_batch(struct governance_key *out, uint64_t chain,
				uint64_t nonce)
{
	key_of_chain(out, RECORD_CHAIN_BATCH, chain, nonce);
}

void governance_key_rotation(struct governance_key *out, uint64_t chain,
			     uint64_t epoch)
{
	key_of_chain(out, RECORD_ROTATION, chain, epoch);
}

void governance_key_anchor(struct governance_key *out, uint64_t height)
{
	key_wide(out, RECORD_ANCHOR, height);
}

void governance_key_chain_deposit(struct governance_key *out, uint64_t chain,
				  uint64_t sequence)
{
	key_of_chain(out, RECORD_CHAIN_DEPOSIT, chain, sequence);
}

void governance_key_withdrawal(struct governance_key *out, uint32_t number)
{
	key_small(out, RECORD_WITHDRAWAL, number);
}

void governance_key_outcome(struct governance_key *out, uint32_t index)
{
	key_small(out, RECORD_OUTCOME, index);
}

static void flush_chain(struct governance *g, uint32_t place,
			struct governance_key *key, struct writer *w)
{
	struct chain_entry *c;

	if (place == 0) {
		g->chains.seats_pending = 0;
		governance_key_chain(key, 0);
		write_seats(w, &g->chains);
		return;
	}
	c = g->chains.list[place - 1];
	c->pending = 0;
	governance_key_chain(key, c->s.id);
	write_chain(w, &g->chains, c);
}

static void flush_batch(struct governance *g, uint32_t place, uint32_t nonce,
			struct governance_key *key, struct writer *w)
{
	struct chain_entry *c = g->chains.list[place - 1];
	struct chain_batch_entry *b = c->batches[nonce];

	b->pending = 0;
	governance_key_chain_batch(key, c->s.id, nonce);
	write_batch(w, b);
}

/* `number`: of those that the chain has. */
static void flush_rotation(struct governance *g, uint32_t place,
			   uint32_t number, struct governance_key *key,
			   struct writer *w)
{
	struct rotation_entry *e = g->chains.list[place - 1]->rotations[number];

	e->pending = 0;
	governance_key_rotation(key, e->r.chain, e->r.epoch);
	rotation_record_write(w, g, e);
}

static void flush_anchor(struct governance *g, uint32_t place,
			 struct governance_key *key, struct writer *w)
{
	struct anchor_entry *a = g->chains.anchors[place - 1];

	a->pending = 0;
	governance_key_anchor(key, a->a.data.height);
	write_anchor(w, a);
}

static void flush_deposit(struct governance *g, uint32_t sequence,
			  struct governance_key *key, struct writer *w)
{
	struct deposit_entry *d = g->chains.deposits[sequence];

	d->pending = 0;
	governance_key_chain_deposit(key, g->chains.main->s.id, sequence);
	write_deposit(w, d);
}

void chain_record_write(struct governance *g, const struct pending *p,
			struct governance_key *key, struct writer *w)
{
	if (p->kind == PENDING_CHAIN) {
		flush_chain(g, p->number, key, w);
	} else if (p->kind == PENDING_BATCH) {
		flush_batch(g, p->number, p->account, key, w);
	} else if (p->kind == PENDING_ROTATION) {
		flush_rotation(g, p->number, p->account, key, w);
	} else if (p->kind == PENDING_ANCHOR) {
		flush_anchor(g, p->number, key, w);
	} else if (p->kind == PENDING_CHAIN_DEPOSIT) {
		flush_deposit(g, p->number, key, w);
	} else if (p->kind == PENDING_WITHDRAWAL) {
		g->chains.withdrawals[p->number - 1].pending = 0;
		governance_key_withdrawal(key, p->number);
		write_withdrawal(w, &g->chains.withdrawals[p->number - 1].w);
	} else if (p->kind == PENDING_CLAIM) {
		key_small(key, RECORD_CLAIM, p->number);
		claim_record_write(w, &g->chains.claims.list[p->number]);
	} else if (p->kind == PENDING_OUTCOME) {
		governance_key_outcome(key, p->number);
		write_outcome(w, &g->chains.outcomes.list[p->number - 1]);
	} else {
		struct link *link = link_of(&g->chains.links, p->number);

		link->pending = 0;
		governance_key_link(key, p->number);
		write_bytes(w, link->address.b, EVM_ADDRESS_BYTES);
		if (link->recovery)
			write_u8(w, 1);
	}
}

/* ---- In ---- */

bool chain_record_load(struct governance *g, uint8_t kind, struct reader *key,
		       struct bytes value)
{
	bool is_wide = kind == RECORD_CHAIN || kind == RECORD_CHAIN_BATCH ||
		       kind == RECORD_ANCHOR || kind == RECORD_CHAIN_DEPOSIT ||
		       kind == RECORD_ROTATION;
	uint64_t first = is_wide ? read_u64(key) : read_u32(key);
	struct evm_address address;
	struct reader r;

	reader_init(&r, value.data, value.size);
	if (kind == RECORD_CHAIN_BATCH) {
		read_batch(g, &r, first, read_u64(key));
	} else if (kind == RECORD_ROTATION) {
		if (!rotation_record_load(g, first, read_u64(key), &r))
			return false;
	} else if (kind == RECORD_CHAIN_DEPOSIT) {
		read_deposit(g, &r, first, read_u64(key));
	} else if (kind == RECORD_CHAIN) {
		if (first == 0)
			read_seats(g, &r);
		else
			read_chain(g, &r, first);
	} else if (kind == RECORD_ANCHOR) {
		read_anchor(g, &r, first);
	} else if (kind == RECORD_WITHDRAWAL) {
		read_withdrawal(g, &r, (uint32_t)first);
	} else if (kind == RECORD_CLAIM) {
		if (!claim_record_load(g, (uint32_t)first, &r))
			return false;
	} else if (kind == RECORD_OUTCOME) {
		read_outcome(g, &r, (uint32_t)first);
	} else {
		read_copy(&r, address.b, EVM_ADDRESS_BYTES);
		if (first >= g->accounts.count ||
		    links_find(&g->chains.links, &address) != NO_ACCOUNT)
			return false;
		links_put(&g->chains.links, (uint32_t)first, &address)
			->recovery = reader_left(&r) > 0;
		if (reader_left(&r) > 0 && read_u8(&r) != 1)
			return false;
	}
	return reader_done(key) && reader_done(&r);
}
