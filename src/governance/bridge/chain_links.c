/* Which address of the main chain an account has: SPEC main-chain 4.1. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/hex.h"
#include "crypto/table_hash.h"
#include "governance/internal.h"
#include "governance/members/key_limits.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void links_fini(struct links *l)
{
	free(l->list);
	free(l->places);
	free(l->slots);
}

struct link *link_of(const struct links *l, uint32_t account)
{
	uint32_t place = account < l->account_room ? l->places[account] : 0;

	return place > 0 ? &l->list[place - 1] : NULL;
}

/* ---- The index ---- */

/* A slot holds a link, and counts for the address that this has now: one that
 * an account left is passed over, until the table is made anew. */
static uint32_t *seek(const struct links *l, const struct evm_address *address)
{
	uint32_t at = table_hash(address->b, sizeof(address->b)) &
		      (l->slot_count - 1);

	while (l->slots[at] != 0 &&
	       !evm_address_equal(&l->list[l->slots[at] - 1].address, address))
		at = (at + 1) & (l->slot_count - 1);
	return &l->slots[at];
}

static void make_slots(struct links *l)
{
	if (l->used + 1 <= l->slot_count / 4 * 3)
		return;
	free(l->slots);
	l->slot_count = 64;
	while (l->slot_count / 2 < l->count + 1)
		l->slot_count *= 2;
	l->slots = mem_alloc(l->slot_count * sizeof(*l->slots));
	l->used = l->count;
	for (uint32_t i = 0; i < l->count; i++)
		*seek(l, &l->list[i].address) = i + 1;
}

/* The account's link, made if there is none. */
static struct link *link_make(struct links *l, uint32_t account)
{
	uint32_t old = l->account_room;

	if (link_of(l, account))
		return link_of(l, account);
	if (account >= old) {
		l->account_room = account + account / 2 + 1;
		l->places = mem_resize(l->places,
				       l->account_room * sizeof(*l->places));
		memset(l->places + old, 0,
		       (l->account_room - old) * sizeof(*l->places));
	}
	if (l->count == l->room) {
		l->room = l->room ? 2 * l->room : 16;
		l->list = mem_resize(l->list, l->room * sizeof(*l->list));
	}
	l->list[l->count] = (struct link){.account = account};
	l->places[account] = ++l->count;
	return &l->list[l->count - 1];
}

struct link *links_put(struct links *l, uint32_t account,
		       const struct evm_address *address)
{
	struct link *link;
	uint32_t *slot;

	make_slots(l);
	link = link_make(l, account);
	slot = seek(l, address);
	assert(*slot == 0);
	*slot = l->places[account];
	l->used++;
	link->address = *address;
	return link;
}

uint32_t links_find(const struct links *l, const struct evm_address *address)
{
	uint32_t place = l->slot_count > 0 ? *seek(l, address) : 0;

	return place > 0 ? l->list[place - 1].account : NO_ACCOUNT;
}

const struct evm_address *governance_address(const struct governance *g,
					     uint32_t account)
{
	const struct link *link = link_of(&g->chains.links, account);

	return link ? &link->address : NULL;
}

uint32_t governance_linked_account(const struct governance *g,
				   const struct evm_address *address)
{
	return links_find(&g->chains.links, address);
}

/* ---- Transactions ---- */

size_t chain_link_text(char out[CHAIN_LINK_TEXT_BYTES],
		       const struct hash *genesis,
		       const struct public_key *account)
{
	char network[2 * HASH_BYTES + 1], key[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(network, genesis->b, HASH_BYTES);
	hex_encode(key, account->b, PUBLIC_KEY_BYTES);
	return (size_t)snprintf(out, CHAIN_LINK_TEXT_BYTES,
				"bcai-gov link\nnetwork %s\naccount %s",
				network, key);
}

bool chain_link_is_signed(const struct payload_link *l,
			  const struct hash *genesis,
			  const struct public_key *account)
{
	struct evm_address signer;
	struct hash digest;

	wallet_link_digest(&digest, genesis, account, l->recovery);
	return evm_recover(&signer, &digest, &l->signature) &&
	       evm_address_equal(&signer, &l->address);
}

enum err link_check(const struct governance *g,
		    const struct governance_context *ctx,
		    const struct payload_link *l, struct err_text *text)
{
	uint32_t holder = links_find(&g->chains.links, &l->address);
	char label[NODE_LABEL_BYTES];

	if (holder == ctx->account &&
	    l->recovery == governance_wallet_may_recover(g, holder))
		return err_set(text, ERR_CHAIN_SETTLED,
			       "the address is already linked to this account");
	if (holder != NO_ACCOUNT && holder != ctx->account)
		return err_set(text, ERR_ADDRESS_TAKEN,
			       "the address is linked to account %s",
			       account_label(label, g, holder));
	/* SPEC main-chain 9: from then on it is for the next members. */
	if (seat_of(g, ctx->account) < LIMIT_VALIDATORS && g->chains.fixed &&
	    !g->validators.begun)
		return err_set(
			text, ERR_WRONG_STATE, "%s",
			governance_address(g, ctx->account)
				? "the validator cannot change its address "
				  "while a gateway uses it as a signer"
				: "the gateway signers were fixed without this "
				  "validator; it can link an address with the "
				  "next set of signers");
	return l->recovery
		       ? member_check_rekey(
				 g, ctx->account,
				 wallet_replacements_max(
					 governance_protocol(g, ctx->height)),
				 text)
		       : ERR_OK;
}

void link_apply(struct governance *g, const struct governance_context *ctx,
		const struct payload_link *l)
{
	struct links *all = &g->chains.links;
	const bool is_new = links_find(all, &l->address) == NO_ACCOUNT;
	const bool moves_signer =
		is_new && seat_of(g, ctx->account) < LIMIT_VALIDATORS;
	struct link *link;

	wallet_object(g, ctx->account);
	if (moves_signer)
		seats_name(g);
	link = is_new ? links_put(all, ctx->account, &l->address)
		      : link_of(all, ctx->account);
	if (link->recovery || l->recovery)
		member_tell(g, ctx->account, MEMBER_STEP_WALLET, 0);
	link->recovery = l->recovery;
	pending_chain(g, PENDING_LINK, ctx->account, 0, &link->pending);
	if (moves_signer)
		members_linked(g, ctx->time_ms);
}
