#include "tests/unit/support/mainchain_world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define KEYS	   12u
#define FIRST_SEAT (WORLD_ACCOUNTS - WORLD_SEATS)

static struct evm_key *keys[KEYS];

static void set_contracts(struct chain_contracts *out, uint8_t fill)
{
	memset(out, fill, sizeof(*out));
}

static void link_to(struct payload *p, const struct governance *g,
		    uint32_t account, uint32_t key)
{
	char text[CHAIN_LINK_TEXT_BYTES];
	size_t size = chain_link_text(text, &test_genesis,
				      &governance_account(g, account)->key);
	struct hash digest;

	p->kind = PAYLOAD_LINK;
	p->link.address = *evm_key_address(keys[key]);
	evm_personal_digest(&digest, text, size);
	evm_sign(&p->link.signature, keys[key], &digest);
}

void chain_world_init(struct test_gov *n, struct chance *c)
{
	if (crypto_init())
		fail();
	for (uint8_t i = 0; i < KEYS; i++) {
		const uint8_t secret[EVM_SECRET_BYTES] = {[31] = i + 1};

		keys[i] = evm_key_from_secret(secret);
	}
	for (uint32_t i = 0; i < WORLD_SEATS; i++)
		assert_int_equal(
			governance_add_validator(
				n->g,
				&governance_account(n->g, FIRST_SEAT + i)->key,
				1 + i / 3, NULL),
			ERR_OK);
	for (uint32_t i = 0; i < WORLD_SEATS; i++) {
		struct payload p = {0};

		link_to(&p, n->g, FIRST_SEAT + i, i);
		assert_int_equal(gov_apply(n, FIRST_SEAT + i, &p, NULL),
				 ERR_OK);
	}
	for (uint32_t i = 0; i < WORLD_SEATS - chance_below(c, 2); i++) {
		struct payload p = {.kind = PAYLOAD_CHAIN_WORD};
		const struct chain_state *main = governance_main_chain(n->g);

		p.chain_word.chain = WORLD_CHAIN;
		set_contracts(&p.chain_word.contracts, 7);
		assert_int_equal(gov_apply(n, FIRST_SEAT + i, &p, NULL),
				 main ? ERR_CHAIN_SETTLED : ERR_OK);
	}
}

void chain_world_fini(void)
{
	for (uint32_t i = 0; i < KEYS; i++)
		evm_key_free(&keys[i]);
}

static uint64_t random_chain_id(struct chance *c)
{
	return chance_below(c, 5) ? WORLD_CHAIN
				  : WORLD_CHAIN_NEXT + chance_below(c, 2);
}

/* One that is open, mostly. */
static uint64_t random_nonce(struct chance *c, const struct governance *g,
			     uint64_t chain)
{
	const struct chain_state *s = governance_chain(g, chain);

	return s ? s->settled + chance_below(c, 8) / 6 : 0;
}

/* One of the last two; the older one is skipped, or there. */
static const struct chain_anchor *random_anchor(struct chance *c,
						const struct governance *g)
{
	uint32_t count = governance_anchor_count(g);

	return count > 1 ? governance_anchor_at(
				   g, count - 1 - chance_below(c, 3) / 2)
			 : NULL;
}

static void random_sign(struct payload_chain_sign *s, struct chance *c,
			const struct governance *g, uint32_t seat)
{
	const struct chain_anchor *a = random_anchor(c, g);
	const struct chain_batch *b;

	s->chain = random_chain_id(c);
	s->kind = chance_below(c, 3) ? CHAIN_BATCH : CHAIN_CANCEL;
	s->number = random_nonce(c, g, s->chain);
	b = governance_batch(g, s->chain, s->number);
	if (b)
		s->digest = s->kind == CHAIN_BATCH ? b->signatures.digest
						   : b->cancel.digest;
	if (a && chance_below(c, 4) == 0) {
		s->kind = CHAIN_ANCHOR;
		s->number = a->data.height;
		s->digest = a->signatures.digest;
	}
	if (chance_below(c, 12) == 0)
		s->digest.b[0] ^= 1;
	evm_sign(&s->signature,
		 keys[chance_below(c, 20) ? seat : chance_below(c, KEYS)],
		 &s->digest);
}

/* Most see the same: it follows from the number. */
static void random_report(struct payload_chain_report *r, struct chance *c,
			  const struct governance *g)
{
	const struct chain_state *main = governance_main_chain(g);
	const struct chain_anchor *a = random_anchor(c, g);

	r->chain = random_chain_id(c);
	r->kind = chance_below(c, 2) ? SEEN_DEPOSIT : SEEN_BATCH;
	if (a && chance_below(c, 4) == 0) {
		r->kind = SEEN_ANCHOR;
		r->number = a->data.height;
	} else if (r->kind == SEEN_BATCH) {
		r->number = random_nonce(c, g, r->chain);
		r->outcome = 1 + (uint32_t)(r->number % 5 + 1) / 3;
		if (r->outcome == CHAIN_FAILED)
			r->reason = text_of("no");
	} else {
		r->number = (main ? main->next_deposit : 0) +
			    chance_below(c, 10) / 9;
		r->amount = (1 + r->number % 4) * 700 * TOKEN;
		if (r->number % 7 > 0)
			test_key(&r->account, r->number % 15);
	}
	r->block = 50 + r->number + chance_below(c, 15) / 14;
}

void random_chain(struct random_tx *tx, struct chance *c,
		  const struct governance *g)
{
	struct payload *p = &tx->payload;
	uint32_t seat = chance_below(c, WORLD_SEATS);

	tx->ctx.account = chance_below(c, 20) ? FIRST_SEAT + seat
					      : chance_below(c, FIRST_SEAT);
	if (p->kind == PAYLOAD_LINK) {
		if (chance_below(c, 3))
			tx->ctx.account = chance_below(c, FIRST_SEAT);
		link_to(p, g, tx->ctx.account, chance_below(c, KEYS));
		p->link.signature.b[9] ^= chance_below(c, 8) == 0;
	} else if (p->kind == PAYLOAD_CHAIN_WORD) {
		p->chain_word.chain = random_chain_id(c);
		set_contracts(&p->chain_word.contracts,
			      chance_below(c, 5) ? 7 : 8);
	} else if (p->kind == PAYLOAD_CHAIN_SIGN) {
		random_sign(&p->chain_sign, c, g, seat);
	} else if (p->kind == PAYLOAD_CHAIN_REPORT) {
		random_report(&p->chain_report, c, g);
	} else {
		tx->ctx.account = chance_below(c, WORLD_ACCOUNTS);
		memset(&p->withdraw.to, 3, sizeof(p->withdraw.to));
		p->withdraw.amount = chance_below(c, 9) * TOKEN * 150;
	}
}

void random_chain_action(struct action *a, struct chance *c)
{
	memset(a, 0, sizeof(*a));
	if (chance_below(c, 2)) {
		a->kind = ACTION_CALL;
		a->call.chain = random_chain_id(c);
		a->call.gas = 1;
	} else {
		a->kind = ACTION_TRANSFER;
		a->transfer.chain = random_chain_id(c);
		a->transfer.amount.b[31] = 1;
	}
}

uint64_t chain_world_balance(const struct governance *g)
{
	const struct chain_deposit *d;
	uint64_t balance = 0;

	for (uint64_t i = 0; (d = governance_chain_deposit(g, i)); i++)
		balance += d->credited;
	for (uint32_t i = 1; i <= governance_withdrawal_count(g); i++)
		if (governance_withdrawal(g, i)->state == WITHDRAWAL_RELEASED)
			balance -= governance_withdrawal(g, i)->amount;
	return balance;
}

void chain_world_count(struct chain_counts *n, const struct governance *g)
{
	const struct chain_state *s = governance_main_chain(g);

	if (!s)
		return;
	n->batches += (uint32_t)s->next_nonce;
	n->settled += (uint32_t)s->settled;
	n->deposits += (uint32_t)s->next_deposit;
	n->withdrawals += governance_withdrawal_count(g);
	n->anchors += governance_anchor_count(g);
}
