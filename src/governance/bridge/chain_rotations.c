/* Rotation of gateway signers when the validator set changes.
 *
 * The outgoing validators sign the next set before they leave, so the rotation
 * can be relayed to a chain at any later time. SPEC main-chain 9. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

/* How long the next validator set waits for rotation signatures. After that its
 * epoch may begin, and signatures are still accepted. */
#define ROTATION_WAIT_MS (10u * 60u * 1000u)
/* For each validator within ROTATION_LIMIT_MS. The second corrects a mistake.
 */
#define ADDRESS_CHANGES_MAX 2u

/* ---- For readers ---- */

/* The rotation or the closing that leads to this epoch. */
static struct rotation_entry *step_to(const struct governance *g,
				      uint64_t chain, uint64_t epoch)
{
	const struct chain_entry *c = chain_of(g, chain);

	return c && epoch >= 2 && epoch - 2 < c->rotation_count
		       ? c->rotations[epoch - 2]
		       : NULL;
}

struct rotation_entry *rotation_of(const struct governance *g, uint64_t chain,
				   uint64_t epoch)
{
	struct rotation_entry *e = step_to(g, chain, epoch);

	return e && !e->closes ? e : NULL;
}

const struct former_contracts *former_contracts_of(const struct chain_entry *c,
						   uint64_t epoch)
{
	/* The step from `epoch` has the index epoch - 1. */
	for (uint64_t i = epoch > 0 ? epoch - 1 : 0; i + 1 < c->s.first_epoch;
	     i++)
		if (c->rotations[i]->closes)
			return &c->rotations[i]->former;
	return NULL;
}

static uint64_t step_height(const struct governance *g,
			    const struct rotation_entry *e)
{
	return e->closes ? e->former.height
			 : governance_term(g, e->r.signed_by + 1)->first_height;
}

const struct chain_rotation *governance_rotation(const struct governance *g,
						 uint64_t chain, uint64_t epoch)
{
	const struct rotation_entry *e = rotation_of(g, chain, epoch);

	return e ? &e->r : NULL;
}

uint64_t governance_chain_epoch_at(const struct governance *g, uint64_t chain,
				   uint64_t height)
{
	uint64_t epoch = governance_chain(g, chain)->epoch;
	const struct rotation_entry *e;

	while ((e = step_to(g, chain, epoch)) && step_height(g, e) > height)
		epoch--;
	return epoch;
}

static uint32_t give_signers(struct chain_signer *out,
			     const struct validator_set *set,
			     const struct evm_address *address)
{
	for (uint32_t i = 0; i < set->count; i++) {
		out[i].key = set->list[i].key;
		out[i].member.weight = set->list[i].weight;
		out[i].member.address = address[i];
	}
	return set->count;
}

uint32_t governance_chain_signers(const struct governance *g, uint64_t chain,
				  uint64_t epoch,
				  struct chain_signer out[LIMIT_VALIDATORS])
{
	const struct rotation_entry *from = rotation_of(g, chain, epoch);
	const struct rotation_entry *to = step_to(g, chain, epoch + 1);
	const struct chain_entry *c = chain_of(g, chain);

	if (to)
		return give_signers(out,
				    governance_validators(g, to->r.signed_by),
				    to->before);
	if (from)
		return give_signers(
			out, governance_validators(g, from->r.signed_by + 1),
			from->after);
	if (!g->chains.fixed || epoch != (c ? c->s.epoch : 1))
		return 0;
	for (uint32_t i = 0; i < g->chains.seat_count; i++) {
		out[i].key = *governance_seat_key(g, i, &out[i].member.weight);
		governance_member_address(g, i, &out[i].member.address);
	}
	return g->chains.seat_count;
}

/* ---- Making them ---- */

void rotation_free(struct rotation_entry *e)
{
	free(e->r.signatures.by_seat);
	free(e->before);
	free(e->after);
	free(e);
}

/* The next of its chain. */
static struct rotation_entry *rotation_add(struct chain_entry *c,
					   uint32_t signed_by)
{
	struct rotation_entry *e = mem_alloc(sizeof(*e));

	c->rotations = mem_resize(c->rotations,
				  (c->rotation_count + 1) * sizeof(void *));
	c->rotations[c->rotation_count++] = e;
	e->r.chain = c->s.id;
	e->r.epoch = c->rotation_count + 1;
	e->r.signed_by = signed_by;
	e->before = mem_alloc(LIMIT_VALIDATORS * sizeof(*e->before));
	e->after = mem_alloc(LIMIT_VALIDATORS * sizeof(*e->after));
	return e;
}

static void changed(struct governance *g, struct rotation_entry *e)
{
	pending_chain(g, PENDING_ROTATION, chain_of(g, e->r.chain)->place,
		      (uint32_t)e->r.epoch - 2, &e->pending);
}

static int by_address(const void *a, const void *b)
{
	const struct chain_member *x = a, *y = b;

	return evm_address_compare(&x->address, &y->address);
}

static void name_digest(const struct governance *g, struct rotation_entry *e,
			const struct validator_set *next)
{
	struct chain_member members[LIMIT_VALIDATORS];
	struct hash domain, hash;

	for (uint32_t i = 0; i < next->count; i++)
		members[i] = (struct chain_member){
			.address = e->after[i], .weight = next->list[i].weight};
	qsort(members, next->count, sizeof(*members), by_address);
	chain_members_hash(&hash, members, next->count);
	governance_chain_domain(g, &domain, e->r.chain, e->r.epoch);
	chain_rotate_digest(&e->r.signatures.digest, &domain, e->r.epoch,
			    &hash);
}

static void addresses_now(const struct governance *g,
			  struct evm_address out[LIMIT_VALIDATORS],
			  const struct validator_set *set)
{
	for (uint32_t i = 0; i < set->count; i++)
		member_address_now(g, &out[i], &set->list[i].key);
}

static bool are_members(const struct governance *g,
			const struct validator_set *next,
			const struct evm_address address[LIMIT_VALIDATORS])
{
	struct evm_address known;
	uint64_t weight;

	for (uint32_t i = 0; i < next->count && i < g->chains.seat_count; i++)
		if (!public_key_equal(governance_seat_key(g, i, &weight),
				      &next->list[i].key) ||
		    weight != next->list[i].weight ||
		    !governance_member_address(g, i, &known) ||
		    !evm_address_equal(&known, &address[i]))
			return false;
	return next->count == g->chains.seat_count;
}

const struct chain_entry *any_open_chain(const struct governance *g)
{
	for (uint32_t i = 0; i < g->chains.count; i++)
		if (g->chains.list[i]->s.open)
			return g->chains.list[i];
	return NULL;
}

bool rotations_are_needed(const struct governance *g,
			  const struct validator_set *next)
{
	struct evm_address after[LIMIT_VALIDATORS];

	addresses_now(g, after, next);
	return any_open_chain(g) && !are_members(g, next, after);
}

static void note_closing(struct chain_entry *c, const struct rotation_entry *e)
{
	c->s.first_epoch = e->r.epoch;
	c->s.first_nonce = e->former.end_nonce;
}

void rotations_close(struct governance *g, struct chain_entry *c)
{
	struct rotation_entry *e = rotation_add(c, g->validators.running);

	assert(e->r.epoch == c->s.epoch + 1);
	e->closes = true;
	e->former = (struct former_contracts){
		.contracts = c->s.contracts,
		.salted = c->s.salted,
		.end_nonce = c->s.next_nonce,
		.height = g->advance.height,
	};
	for (uint32_t i = 0; i < g->chains.seat_count; i++)
		governance_member_address(g, i, &e->before[i]);
	c->s.epoch++;
	note_closing(c, e);
	changed(g, e);
}

bool rotations_make(struct governance *g, const struct validator_set *next)
{
	struct evm_address after[LIMIT_VALIDATORS];

	if (!rotations_are_needed(g, next))
		return false;
	addresses_now(g, after, next);
	for (uint32_t i = 0; i < g->chains.count; i++) {
		struct chain_entry *c = g->chains.list[i];
		struct rotation_entry *e;

		if (!c->s.open)
			continue;
		e = rotation_add(c, next->epoch - 1);
		assert(e->r.epoch == c->s.epoch + 1);
		for (uint32_t k = 0; k < g->chains.seat_count; k++)
			governance_member_address(g, k, &e->before[k]);
		memcpy(e->after, after, next->count * sizeof(*after));
		name_digest(g, e, next);
		changed(g, e);
	}
	return true;
}

bool rotations_are_made(const struct governance *g)
{
	for (uint32_t i = 0; i < g->chains.count; i++) {
		const struct chain_state *c = &g->chains.list[i]->s;

		if (rotation_of(g, c->id, c->epoch + 1))
			return true;
	}
	return false;
}

/* ---- Waiting for them ---- */

static bool is_certified(const struct governance *g,
			 const struct rotation_entry *e)
{
	const struct validator_set *set =
		governance_validators(g, e->r.signed_by);
	uint64_t total = 0;

	for (uint32_t i = 0; i < set->count; i++)
		total += set->list[i].weight;
	return e->r.signatures.weight * 3 > total * 2;
}

void rotation_signed(struct governance *g, struct rotation_entry *e)
{
	e->r.certified = is_certified(g, e);
	changed(g, e);
}

uint64_t rotations_next_ms(const struct governance *g)
{
	const struct validators *v = &g->validators;

	return v->wait == WAIT_CHAIN ? later(v->terms[v->running + 1]->made_ms,
					     ROTATION_WAIT_MS)
				     : UINT64_MAX;
}

bool rotations_are_due(const struct governance *g)
{
	for (uint32_t i = 0; i < g->chains.count; i++) {
		const struct chain_entry *c = g->chains.list[i];
		const struct rotation_entry *e =
			rotation_of(g, c->s.id, c->s.epoch + 1);

		if (e && !e->r.certified)
			return g->advance.time_ms >= rotations_next_ms(g);
	}
	return true;
}

/* Whether the rotation gave the validator a new address. The address of a
 * validator that left is not new, because a replaced node key keeps it. */
static bool brings_address(const struct governance *g,
			   const struct rotation_entry *e,
			   const struct public_key *key)
{
	const struct validator_set *old =
		governance_validators(g, e->r.signed_by);
	const struct validator_set *next =
		governance_validators(g, e->r.signed_by + 1);
	const uint32_t at = validator_set_find(next, key);

	if (at == next->count)
		return false;
	for (uint32_t i = 0; i < old->count; i++) {
		const struct public_key *owner = &old->list[i].key;

		if (evm_address_equal(&e->before[i], &e->after[at]))
			return !public_key_equal(owner, key) &&
			       validator_set_find(next, owner) < next->count;
	}
	return true;
}

/* Whether recent rotations have already given the validator as many new
 * addresses as it can ask for. */
static bool is_at_address_limit(const struct governance *g, uint32_t seat)
{
	const struct chain_entry *c = any_open_chain(g);
	uint32_t changes = 0;

	for (uint64_t epoch = c ? c->s.epoch : 0;
	     epoch > 0 && changes < ADDRESS_CHANGES_MAX; epoch--) {
		const struct rotation_entry *e = rotation_of(g, c->s.id, epoch);

		if (!e || later(governance_term(g, e->r.signed_by + 1)->made_ms,
				ROTATION_LIMIT_MS) <= g->advance.time_ms)
			break;
		changes += brings_address(g, e,
					  governance_seat_key(g, seat, NULL));
	}
	return changes == ADDRESS_CHANGES_MAX;
}

/* More than a third of the weight is never limited: its old keys may be part of
 * a thief's quorum, and it could halt the network anyway. */
bool seats_want_turn(const struct governance *g)
{
	const struct validators *v = &g->validators;
	const struct chains *c = &g->chains;
	const bool is_first_set =
		v->terms[v->running]->made_ms < g->epoch_start_ms;
	const bool has_limits = rule_applies(g, PROTOCOL_ROTATION_LIMITS);
	uint64_t weight = 0;

	for (uint32_t i = 0; c->named && i < c->seat_count; i++) {
		const struct evm_address *linked =
			governance_address(g, c->seats[i].account);

		if (!linked || evm_address_equal(linked, &c->seats[i].address))
			continue;
		if (is_first_set && !(has_limits && is_at_address_limit(g, i)))
			return true;
		weight += c->seats[i].weight;
	}
	return has_limits && weight * 3 > c->weight;
}

/* ---- The turn ---- */

static void take_seats(struct governance *g, const struct validator_set *now,
		       const struct evm_address address[LIMIT_VALIDATORS])
{
	struct chains *c = &g->chains;

	c->seat_count = 0;
	c->weight = 0;
	for (uint32_t i = 0; i < now->count; i++) {
		uint32_t account;
		bool found = accounts_find(&g->accounts, &account,
					   &now->list[i].key);

		assert(found);
		seat_add(g, account, now->list[i].weight);
		c->seats[i].address = address[i];
	}
	c->named = c->fixed;
	seats_changed(g);
}

/* Restart the wait for links, because the set of unlinked validators has
 * changed. */
static void wait_anew(struct governance *g)
{
	struct chains *c = &g->chains;
	uint64_t before = c->fix_ms;

	if (c->fixed)
		return;
	c->fix_ms = 0;
	members_linked(g, g->advance.time_ms);
	if (c->fix_ms > 0 && before > 0)
		c->fix_ms = before;
}

static void turn_chain(struct governance *g, struct chain_entry *c)
{
	memset(&c->said, 0, sizeof(c->said));
	memset(&c->taken, 0, sizeof(c->taken));
	reports_fini(&c->treasury_reports);
	if (c->s.open) {
		c->s.epoch++;
		chain_batches_turn(g, c);
	}
	pending_chain(g, PENDING_CHAIN, c->place, 0, &c->pending);
}

void seats_turn(struct governance *g, const struct validator_set *now)
{
	const struct chain_entry *open = any_open_chain(g);
	const struct rotation_entry *e =
		open ? rotation_of(g, open->s.id, open->s.epoch + 1) : NULL;
	struct evm_address address[LIMIT_VALIDATORS];

	if (open && !e) /* It has the same members. */
		return;
	if (e)
		memcpy(address, e->after, now->count * sizeof(*address));
	else
		addresses_now(g, address, now);
	take_seats(g, now, address);
	wait_anew(g);
	for (uint32_t i = 0; i < g->chains.count; i++)
		turn_chain(g, g->chains.list[i]);
	if (!g->chains.main)
		return;
	anchors_turn(g);
	deposits_turn(g);
}

/* ---- Records: SPEC main-chain 8 ---- */

/* The first field of a closing's record. No consensus epoch has this number. */
#define MARK_CLOSING UINT32_MAX

static void write_addresses(struct writer *w, const struct evm_address *list,
			    uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		write_bytes(w, list[i].b, EVM_ADDRESS_BYTES);
}

void rotation_record_write(struct writer *w, const struct governance *g,
			   const struct rotation_entry *e)
{
	uint32_t by = e->r.signed_by;

	if (e->closes)
		write_u32(w, MARK_CLOSING);
	write_u32(w, by);
	write_addresses(w, e->before, governance_validators(g, by)->count);
	if (e->closes) {
		contracts_write(w, &e->former.contracts);
		write_u8(w, e->former.salted);
		write_varint(w, e->former.end_nonce);
		write_varint(w, e->former.height);
		return;
	}
	write_addresses(w, e->after, governance_validators(g, by + 1)->count);
	signatures_write(w, &e->r.signatures);
}

static void read_addresses(struct reader *r, struct evm_address *out,
			   uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		read_copy(r, out[i].b, EVM_ADDRESS_BYTES);
}

static bool closing_load(struct governance *g, struct chain_entry *c,
			 struct reader *r)
{
	const uint32_t by = read_u32(r);
	const struct validator_set *set = governance_validators(g, by);
	struct rotation_entry *e;
	uint8_t salted;

	if (!set || by > g->validators.running)
		return false;
	e = rotation_add(c, by);
	e->closes = true;
	read_addresses(r, e->before, set->count);
	contracts_read(r, &e->former.contracts);
	salted = read_u8(r);
	e->former.salted = salted == 1;
	e->former.end_nonce = read_varint_max(r, c->s.next_nonce);
	e->former.height = read_varint(r);
	if (r->bad || salted > 1 || e->former.end_nonce < c->s.first_nonce ||
	    e->r.epoch > c->s.epoch)
		return false;
	note_closing(c, e);
	return true;
}

/* Call after the chain and all validator sets are loaded. */
bool rotation_record_load(struct governance *g, uint64_t chain, uint64_t epoch,
			  struct reader *r)
{
	struct chain_entry *c = chain_of(g, chain);
	uint32_t by = read_u32(r);
	const struct validator_set *next = governance_validators(g, by + 1);
	struct rotation_entry *e;

	if (r->bad || !c || epoch != c->rotation_count + UINT64_C(2))
		return false;
	if (by == MARK_CLOSING)
		return closing_load(g, c, r);
	if (!next || by > g->validators.running)
		return false;
	e = rotation_add(c, by);
	read_addresses(r, e->before, governance_validators(g, by)->count);
	read_addresses(r, e->after, next->count);
	signatures_read(r, &e->r.signatures);
	e->r.certified = is_certified(g, e);
	return !r->bad;
}

/* Check that the signatures add up to the recorded weight. */
static bool is_whole(const struct governance *g, const struct rotation_entry *e)
{
	const struct validator_set *set =
		governance_validators(g, e->r.signed_by);
	uint64_t weight = 0;

	for (uint32_t i = 0; i < LIMIT_VALIDATORS; i++) {
		if (!chain_has_signed(&e->r.signatures, i))
			continue;
		if (i >= set->count)
			return false;
		weight += set->list[i].weight;
	}
	return weight == e->r.signatures.weight;
}

/* There must be one rotation for each epoch that the chain has had, and one to
 * the next epoch if the next set is prepared. */
bool rotations_fit(const struct governance *g, const struct chain_entry *c)
{
	uint32_t running = g->validators.running, earliest = 0;

	for (uint32_t i = 0; i < c->rotation_count; i++) {
		const struct rotation_entry *e = c->rotations[i];

		if (e->r.signed_by < earliest)
			return false;
		earliest = e->r.signed_by + !e->closes;
		if (!e->closes &&
		    (!is_whole(g, e) ||
		     (e->r.epoch > c->s.epoch) != (e->r.signed_by == running)))
			return false;
	}
	if (c->s.closed && (c->s.epoch == 1 || c->s.epoch != c->s.first_epoch ||
			    c->s.next_nonce != c->s.first_nonce))
		return false;
	return c->s.epoch == c->rotation_count + UINT64_C(1) ||
	       (c->s.open && c->s.epoch == c->rotation_count);
}
