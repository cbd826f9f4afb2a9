/* Two imaginary EVM chains. Their events are a function of the seed, so the
 * reports of different validators agree. */
#include "tests/generator/internal.h"

#include "governance/bridge/lost_nonces.h"
#include "governance/bridge/stake_release.h"

#include <string.h>

static const struct evm_address OUTSIDER = {{0xee}};
static const struct evm_address SAFE = {{0x5a}};

static uint64_t chain_id(struct generator *gen)
{
	return governance_main_chain(gen->g) && gen_one_in(gen, 8) ? 2 : 1;
}

static const struct chain_state *open_chain(struct generator *gen)
{
	const struct chain_state *c = governance_chain(gen->g, chain_id(gen));

	return c && c->open ? c : NULL;
}

static struct actor *validator(struct generator *gen)
{
	const uint32_t seat = gen_roll(gen, governance_seat_count(gen->g));
	uint64_t weight;

	return gen_find(gen, governance_seat_key(gen->g, seat, &weight));
}

static const struct chain_anchor *pending_anchor(const struct generator *gen)
{
	const uint32_t count = governance_anchor_count(gen->g);
	const struct chain_anchor *a =
		count > 0 ? governance_anchor_at(gen->g, count - 1) : NULL;

	return a && a->settled.outcome == CHAIN_PENDING ? a : NULL;
}

/* Whether chains lose blocks and run foreign chain batches in this run. */
static bool has_rollbacks(const struct generator *gen)
{
	struct dice dice = gen_dice_for(gen, TOPIC_ROLLBACK, 0);

	return dice_one_in(&dice, 3);
}

struct actor *gen_chain_word(struct generator *gen, struct payload *p)
{
	const uint64_t id = chain_id(gen);
	const struct chain_state *c = governance_chain(gen->g, id);
	const uint8_t deployment = c && c->closed ? (uint8_t)c->epoch : 0;

	p->chain_word.chain = id;
	p->chain_word.salted = gen->protocol >= PROTOCOL_BOUND_GATEWAYS;
	p->chain_word.contracts = (struct chain_contracts){
		.gateway = {{1, deployment}},
		.treasury = {{2, deployment}},
		.vault = {{3, deployment}},
		.parameters = {{4, deployment}},
		.token = {{5}},
	};
	return validator(gen);
}

/* ---- Signatures ---- */

/* Each of these functions sets the subject of `s`, and returns the signatures
 * collected so far, or NULL if there is nothing to sign. */

static const struct chain_signatures *sign_batch(struct generator *gen,
						 struct payload_chain_sign *s,
						 const struct chain_state *c)
{
	const uint64_t nonce = c->settled + gen_one_in(gen, 4);
	const struct chain_batch *b = governance_batch(gen->g, c->id, nonce);

	if (!b ||
	    (s->kind == CHAIN_CANCEL && !b->cancelling && !gen_one_in(gen, 30)))
		return NULL;
	s->number = nonce;
	return s->kind == CHAIN_CANCEL ? &b->cancel : &b->signatures;
}

static const struct chain_signatures *
sign_lost_batch(struct generator *gen, struct payload_chain_sign *s,
		const struct chain_state *c)
{
	const uint64_t nonce = gen_recent(gen, (uint32_t)c->settled) - 1;
	const struct chain_batch *b = governance_batch(gen->g, c->id, nonce);
	struct chain_signatures *empty = gen_alloc(gen, sizeof(*empty));
	enum chain_kind kind;

	if (!b || !governance_batch_again(gen->g, c->id, nonce, &kind,
					  &empty->digest))
		return NULL;
	s->kind = kind;
	s->number = nonce;
	s->lost = governance_batch_has_expired(gen->g, b);
	return empty;
}

static const struct chain_signatures *sign_any(struct generator *gen,
					       struct payload_chain_sign *s,
					       const struct chain_state *c)
{
	const struct chain_rotation *rotation =
		governance_rotation(gen->g, c->id, c->epoch + 1);
	const struct chain_anchor *anchor = pending_anchor(gen);

	if (has_rollbacks(gen) && gen_one_in(gen, 20))
		return sign_lost_batch(gen, s, c);
	s->kind = 1 + gen_roll(gen, CHAIN_ROTATE);
	switch ((enum chain_kind)s->kind) {
	case CHAIN_BATCH:
	case CHAIN_CANCEL:
		return sign_batch(gen, s, c);
	case CHAIN_ANCHOR:
		if (!anchor || c != governance_main_chain(gen->g))
			return NULL;
		s->number = anchor->data.height;
		return &anchor->signatures;
	case CHAIN_ROTATE:
		s->number = c->epoch + 1;
		return rotation ? &rotation->signatures : NULL;
	}
	return NULL;
}

struct actor *gen_chain_sign(struct generator *gen, struct payload *p)
{
	struct payload_chain_sign *s = &p->chain_sign;
	const struct chain_state *c = open_chain(gen);
	const struct chain_signatures *so_far = c ? sign_any(gen, s, c) : NULL;
	struct chain_signer signers[LIMIT_VALIDATORS];
	const struct evm_key *wallet;
	uint32_t count, seat;

	if (!so_far)
		return NULL;
	count = governance_chain_signers(gen->g, c->id, c->epoch, signers);
	seat = gen_roll(gen, count);
	if (count == 0 ||
	    (chain_has_signed(so_far, seat) && !gen_one_in(gen, 20)))
		return NULL;
	wallet = gen_find_wallet(gen, &signers[seat].member.address);
	if (!wallet)
		return NULL;
	s->chain = c->id;
	s->digest = so_far->digest;
	if (gen_one_in(gen, 100))
		s->digest.b[0] ^= 1; /* raises a misconduct alert */
	evm_sign(&s->signature, wallet, &s->digest);
	return gen_find(gen, &signers[seat].key);
}

/* ---- Reports ---- */

/* The lost blocks have paid a round under this nonce. In half of these rounds,
 * the first withdrawal is lost too, and may exceed its owner's stake. */
static void report_lost_release(struct generator *gen,
				struct payload_chain_report *r,
				struct dice *fate)
{
	uint8_t *list = arena_alloc(&gen->arena, RELEASES_BYTES_MAX);
	struct stake_release release = {.to = {{GEN_LOST_RECIPIENT}}};
	struct writer w;

	writer_init(&w, list, RELEASES_BYTES_MAX);
	if (dice_one_in(fate, 2)) {
		release.amount = TOKEN << dice_roll(fate, 24);
		release.owner =
			gen_founder(gen, dice_roll(fate, GEN_FOUNDERS))->key;
		releases_add(&w, &release);
	}
	r->amount = release.amount;
	for (uint32_t n = 1; n <= governance_withdrawal_count(gen->g) &&
			     w.size < RELEASES_BYTES_MAX;
	     n++) {
		const struct chain_withdrawal *x =
			governance_withdrawal(gen->g, n);

		if (x->state != WITHDRAWAL_WAITING || n % 3 == 0)
			continue;
		release = release_of(gen->g, x);
		releases_add(&w, &release);
		r->amount += x->amount;
	}
	r->releases = (struct bytes){list, w.size};
}

static bool report_batch(struct generator *gen, struct payload_chain_report *r,
			 const struct chain_state *c)
{
	const struct chain_batch *b =
		governance_batch(gen->g, c->id, c->settled);
	struct dice fate = gen_dice_for(gen, TOPIC_BATCH, c->settled);

	if (!b || !(b->certified || b->cancel_certified || b->foreign ||
		    b->postponed))
		return false;
	r->number = b->nonce;
	/* A thief can cancel a nonce without the state's certificate. */
	if (b->cancel_certified || (b->postponed && !b->certified)) {
		r->outcome = CHAIN_CANCELLED;
	} else if (dice_one_in(&fate, 5)) {
		r->outcome = CHAIN_FAILED;
		r->reason = gen_text("reverted");
	} else {
		r->outcome = CHAIN_EXECUTED;
		r->amount = b->foreign ? dice_roll(&fate, 100) * TOKEN : 0;
		if (b->foreign && nonce_may_be_lost(gen->g, c->id, b->nonce))
			report_lost_release(gen, r, &fate);
	}
	return true;
}

/* The chain has lost a failure or a cancellation, and executed the calls. */
static bool report_late_execution(struct generator *gen,
				  struct payload_chain_report *r,
				  const struct chain_state *c)
{
	for (uint64_t nonce = 0; nonce < c->settled; nonce++) {
		r->number = nonce;
		r->outcome = CHAIN_EXECUTED;
		if (governance_batch_is_unpaid(
			    gen->g, governance_batch(gen->g, c->id, nonce)))
			return true;
	}
	return false;
}

/* A freeze blocks a third of the chain batches. */
static bool report_freeze(struct generator *gen, struct payload_chain_report *r,
			  const struct chain_state *c)
{
	struct dice fate = gen_dice_for(gen, TOPIC_ROLLBACK, 1 + c->settled);

	r->number = c->settled;
	return c->settled < c->next_nonce && dice_one_in(&fate, 3);
}

static void report_deposit(struct generator *gen,
			   struct payload_chain_report *r, uint64_t number)
{
	struct dice fate = gen_dice_for(gen, TOPIC_DEPOSIT, number);
	const uint32_t recipient = dice_roll(&fate, GEN_FOUNDERS + 1);

	r->number = number;
	r->amount = 1 + dice_roll(&fate, 8) * 1000 * TOKEN;
	if (recipient < GEN_FOUNDERS)
		r->account = gen_founder(gen, recipient)->key;
	/* A deposit for an unusable key is refunded. */
	if (gen->options.lost_releases && !dice_one_in(&fate, 5))
		r->account = (struct public_key){.b[PUBLIC_KEY_BYTES - 1] = 1};
}

/* Report enough refunds to overfill a round, and then a lost nonce. */
static bool report_lost_history(struct generator *gen,
				struct payload_chain_report *r,
				const struct chain_state *c)
{
	if (c->settled < c->next_nonce) {
		r->kind = SEEN_BATCH;
		return report_batch(gen, r, c);
	}
	if (governance_withdrawal_count(gen->g) >
	    (c->next_nonce + 1) * (LIMIT_ACTIONS + 1)) {
		r->kind = SEEN_TAKEN;
		r->number = c->next_nonce;
	} else {
		r->kind = SEEN_DEPOSIT;
		report_deposit(gen, r, c->next_deposit);
	}
	return true;
}

static bool report_any(struct generator *gen, struct payload_chain_report *r,
		       const struct chain_state *c)
{
	const struct chain_anchor *anchor = pending_anchor(gen);

	if (gen->options.lost_releases &&
	    nonce_may_be_lost(gen->g, c->id, c->settled) && !gen_one_in(gen, 8))
		return report_lost_history(gen, r, c);
	r->kind = 1 + gen_roll(gen,
			       c->treasury_calls ? SEEN_FROZEN : SEEN_TREASURY);
	if (r->kind == SEEN_TAKEN && gen->protocol >= PROTOCOL_DELAY_REPORTS &&
	    c->settled < c->next_nonce && gen_one_in(gen, 2))
		r->kind = SEEN_DELAYED;
	switch ((enum chain_seen)r->kind) {
	case SEEN_DELAYED:
		r->number = c->settled;
		return true;
	case SEEN_BATCH:
		return has_rollbacks(gen) && gen_one_in(gen, 3)
			       ? report_late_execution(gen, r, c)
			       : report_batch(gen, r, c);
	case SEEN_ANCHOR:
		r->number = anchor ? anchor->data.height : 0;
		return anchor && anchor->certified;
	case SEEN_DEPOSIT:
		report_deposit(gen, r, c->next_deposit + gen_one_in(gen, 8));
		return gen_one_in(gen, 3);
	case SEEN_TAKEN:
		r->number = c->next_nonce;
		return has_rollbacks(gen) && gen_one_in(gen, 8);
	case SEEN_LOST:
		r->number = c->next_deposit - 1;
		return has_rollbacks(gen) && gen_one_in(gen, 4);
	case SEEN_FROZEN:
		return report_freeze(gen, r, c);
	case SEEN_TREASURY:
		r->number = c->epoch;
		r->address = gen_one_in(gen, 10) ? OUTSIDER : SAFE;
		return true;
	}
	return false;
}

struct actor *gen_chain_report(struct generator *gen, struct payload *p)
{
	struct payload_chain_report *r = &p->chain_report;
	const struct chain_state *c = open_chain(gen);

	if (!c || !report_any(gen, r, c))
		return NULL;
	r->chain = c->id;
	if (chain_seen_has_transaction(r->kind)) {
		r->block = 1 + r->number;
		r->tx.b[0] = (uint8_t)r->kind;
		r->address = OUTSIDER;
	}
	return validator(gen);
}

/* ---- Withdrawals and decisions ---- */

struct actor *gen_withdraw(struct generator *gen, struct payload *p)
{
	struct actor *member = gen_member(gen);
	const uint32_t account = gen_account(gen, &member->key);

	p->withdraw.to = OUTSIDER;
	p->withdraw.amount = (1 + gen_roll(gen, 1000)) * TOKEN;
	if (account != NO_ACCOUNT && gen_one_in(gen, 4))
		p->withdraw.amount = governance_withdrawable(gen->g, account);
	return member;
}

bool gen_action_transfer(struct generator *gen, struct action *a)
{
	struct action_transfer *t = &a->transfer;

	t->chain = chain_id(gen);
	t->to = OUTSIDER;
	t->amount.b[sizeof(t->amount.b) - 1] = (uint8_t)(1 + gen_roll(gen, 10));
	t->has_token = gen_one_in(gen, 3);
	t->token.b[0] = t->has_token ? 0xcc : 0;
	return true;
}

bool gen_action_call(struct generator *gen, struct action *a)
{
	const struct chain_state *c = open_chain(gen);

	if (!c)
		return false;
	a->call.chain = c->id;
	a->call.target = gen_one_in(gen, 5) ? c->contracts.treasury : OUTSIDER;
	a->call.data = gen_text("call");
	a->call.gas = 100000;
	a->call.require_true = gen_one_in(gen, 4);
	if (gen_one_in(gen, 4))
		a->call.signature = gen_text("call()");
	return true;
}

bool gen_action_treasury_call(struct generator *gen, struct action *a)
{
	if (!gen_action_call(gen, a))
		return false;
	if (gen_one_in(gen, 6))
		a->call.target = SAFE;
	a->call.value.b[U256_BYTES - 1] = (uint8_t)gen_roll(gen, 3);
	return true;
}

bool gen_action_reconcile(struct generator *gen, struct action *a)
{
	const int64_t tokens = (int64_t)gen_roll(gen, 2000) - 500;

	a->reconcile.chain = chain_id(gen);
	a->reconcile.correction = tokens * (int64_t)TOKEN;
	return true;
}

bool gen_action_close_chain(struct generator *gen, struct action *a)
{
	a->close_chain.chain = chain_id(gen);
	if (gen_one_in(gen, 2))
		a->close_chain.stake_to = OUTSIDER;
	return true;
}
