/* Whom the gateways count on: SPEC main-chain 1 and 4.1. */
#include "governance/bridge/chains.h"

#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

/* ---- Addresses ---- */

/* Whoever had a key for it would have found a preimage. */
static void nobodys_address(struct evm_address *out,
			    const struct public_key *key)
{
	static const char domain[] = "bcai-gov nobody";
	uint8_t text[sizeof(domain) - 1 + PUBLIC_KEY_BYTES];
	struct hash hash;

	memcpy(text, domain, sizeof(domain) - 1);
	memcpy(text + sizeof(domain) - 1, key->b, PUBLIC_KEY_BYTES);
	keccak256(&hash, text, sizeof(text));
	memcpy(out->b, hash.b + HASH_BYTES - EVM_ADDRESS_BYTES,
	       EVM_ADDRESS_BYTES);
}

bool is_nobodys(const struct evm_address *address, const struct public_key *key)
{
	struct evm_address nobodys;

	nobodys_address(&nobodys, key);
	return evm_address_equal(address, &nobodys);
}

void member_address_now(const struct governance *g, struct evm_address *out,
			const struct public_key *key)
{
	const struct evm_address *linked = NULL;
	uint32_t account;

	if (accounts_find(&g->accounts, &account, key))
		linked = governance_address(g, account);
	if (linked)
		*out = *linked;
	else
		nobodys_address(out, key);
}

const struct evm_address *seat_address(const struct governance *g,
				       uint32_t seat)
{
	const struct seat *s = &g->chains.seats[seat];

	if (!g->chains.named)
		return governance_address(g, s->account);
	return is_nobodys(&s->address, &g->accounts.list[s->account].key)
		       ? NULL
		       : &s->address;
}

bool governance_seat_signs_as(const struct governance *g, uint32_t validator,
			      const struct evm_address *address)
{
	const struct evm_address *known = validator < g->chains.seat_count
						  ? seat_address(g, validator)
						  : NULL;

	return known && evm_address_equal(known, address);
}

void seats_name(struct governance *g)
{
	struct chains *c = &g->chains;

	if (c->named || !c->fixed)
		return;
	for (uint32_t i = 0; i < c->seat_count; i++)
		member_address_now(g, &c->seats[i].address,
				   governance_seat_key(g, i, NULL));
	c->named = true;
	seats_changed(g);
}

bool governance_member_address(const struct governance *g, uint32_t validator,
			       struct evm_address *out)
{
	const struct evm_address *linked;

	if (validator >= g->chains.seat_count)
		return false;
	if (g->chains.named) {
		*out = g->chains.seats[validator].address;
		return true;
	}
	linked = governance_address(g, g->chains.seats[validator].account);
	if (linked)
		*out = *linked;
	else if (g->chains.fixed)
		nobodys_address(out, governance_seat_key(g, validator, NULL));
	return linked || g->chains.fixed;
}

static int by_address(const void *a, const void *b)
{
	const struct chain_member *x = a, *y = b;

	return evm_address_compare(&x->address, &y->address);
}

uint32_t governance_chain_members(const struct governance *g,
				  struct chain_member out[LIMIT_VALIDATORS])
{
	const struct chains *c = &g->chains;

	if (!c->fixed)
		return 0;
	for (uint32_t i = 0; i < c->seat_count; i++) {
		bool has = governance_member_address(g, i, &out[i].address);

		assert(has);
		out[i].weight = c->seats[i].weight;
	}
	qsort(out, c->seat_count, sizeof(*out), by_address);
	return c->seat_count;
}

/* ---- When they are fixed ---- */

bool governance_members_fixed(const struct governance *g, uint64_t *at_ms)
{
	if (at_ms)
		*at_ms = g->chains.fix_ms;
	return g->chains.fixed;
}

enum err members_check_fixed(const struct governance *g, struct err_text *text)
{
	char label[NODE_LABEL_BYTES];

	for (uint32_t i = 0; !g->chains.fixed && i < g->chains.seat_count; i++)
		if (!governance_address(g, g->chains.seats[i].account))
			return err_set(
				text, ERR_NOT_LINKED,
				"validator %s has not linked an EVM address",
				account_label(label, g,
					      g->chains.seats[i].account));
	return ERR_OK;
}

void seats_changed(struct governance *g)
{
	pending_chain(g, PENDING_CHAIN, 0, 0, &g->chains.seats_pending);
}

void members_linked(struct governance *g, uint64_t time_ms)
{
	struct chains *c = &g->chains;
	uint64_t weight = 0;

	for (uint32_t i = 0; i < c->seat_count; i++)
		if (governance_address(g, c->seats[i].account))
			weight += c->seats[i].weight;
	if (c->fixed || !is_quorum(c, weight, false))
		return;
	if (weight == c->weight)
		c->fixed = true;
	else if (c->fix_ms == 0)
		c->fix_ms = later(
			time_ms,
			governance_param_global(&g->params, PARAM_LINK_GRACE));
	else
		return;
	seats_changed(g);
}

uint64_t members_next_ms(const struct governance *g)
{
	return g->chains.fixed || g->chains.fix_ms == 0 ? UINT64_MAX
							: g->chains.fix_ms;
}

bool members_do_next_due(struct governance *g, uint64_t time_ms)
{
	if (g->chains.fixed || g->chains.fix_ms == 0 ||
	    g->chains.fix_ms > time_ms)
		return false;
	g->chains.fixed = true;
	seats_changed(g);
	return true;
}
