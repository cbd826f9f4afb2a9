/* Key recovery by the linked wallet. SPEC members 4.7. */
#include "governance/members/wallets.h"

#include "base/hex.h"
#include "governance/internal.h"
#include "governance/members/records.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define CONSENT		   "\nThis wallet can replace the voting key of this account."
#define RECOVER_TEXT_BYTES 384
#define KEY_HEX_BYTES	   (2 * PUBLIC_KEY_BYTES + 1)

/* ---- Signed texts ---- */

void wallet_link_digest(struct hash *out, const struct hash *genesis,
			const struct public_key *account, bool recovery)
{
	char text[CHAIN_LINK_TEXT_BYTES + sizeof(CONSENT)];
	size_t size = chain_link_text(text, genesis, account);

	if (recovery) {
		memcpy(text + size, CONSENT, sizeof(CONSENT));
		size += sizeof(CONSENT) - 1;
	}
	evm_personal_digest(out, text, size);
}

void wallet_recover_digest(struct hash *out, const struct hash *genesis,
			   const struct public_key *member,
			   const struct public_key *fresh, uint64_t nonce)
{
	char text[RECOVER_TEXT_BYTES], network[HASH_HEX_BYTES];
	char account[KEY_HEX_BYTES], key[KEY_HEX_BYTES];

	hash_hex(network, genesis);
	hex_encode(account, member->b, PUBLIC_KEY_BYTES);
	hex_encode(key, fresh->b, PUBLIC_KEY_BYTES);
	snprintf(text, sizeof(text),
		 "bcai-gov replace voting key\nnetwork %s\naccount %s\n"
		 "new key %s\nnonce %" PRIu64 "\n"
		 "The new key will control this account and its stake.",
		 network, account, key, nonce);
	evm_personal_digest(out, text, strlen(text));
}

bool wallet_recover_is_signed(const struct payload_recover *p,
			      const struct hash *genesis,
			      const struct public_key *fresh, uint64_t nonce)
{
	struct evm_address signer;
	struct hash digest;

	wallet_recover_digest(&digest, genesis, &p->member, fresh, nonce);
	return evm_recover(&signer, &digest, &p->signature) &&
	       evm_address_equal(&signer, &p->address);
}

/* ---- The wallet's authority ---- */

bool governance_wallet_may_recover(const struct governance *g, uint32_t account)
{
	const struct link *link = link_of(&g->chains.links, account);

	return link && link->recovery;
}

uint32_t governance_key_changes(const struct governance *g, uint32_t account)
{
	return accounts_former_count(&g->accounts, account);
}

/* An account has at most one pending replacement by its wallet. */
static struct register_act *find_request(const struct governance *g,
					 uint32_t account)
{
	struct register_act *a = register_act_of(
		g, governance_profile(g, account)->last_pending);

	while (a && !a->by_wallet)
		a = register_act_of(g, a->previous_pending);
	return a;
}

void wallet_revoke(struct governance *g, uint32_t account)
{
	struct link *link = link_of(&g->chains.links, account);
	struct register_act *a = find_request(g, account);

	if (a) {
		a->failure = ERR_KEY_REPLACED;
		register_become(g, a, REGISTER_FAILED, g->advance.time_ms);
	}
	if (!link || !link->recovery)
		return;
	link->recovery = false;
	pending_chain(g, PENDING_LINK, account, 0, &link->pending);
	member_tell(g, account, MEMBER_STEP_WALLET, 0);
}

void wallet_object(struct governance *g, uint32_t account)
{
	const struct register_act *a = find_request(g, account);

	if (a)
		register_object_apply(g, account, a->number);
}

/* ---- The transaction ---- */

/* The account counts as the author, but never in the role of a registrar. */
static struct register_act draft_act(const struct governance_context *ctx,
				     const struct payload_recover *p)
{
	return (struct register_act){
		.kind = REGISTER_REPLACE,
		.state = REGISTER_OPEN,
		.author = ctx->account,
		.nonce = ctx->nonce,
		.created_ms = ctx->time_ms,
		.approval_count = 1,
		.approvals = {ctx->account},
		.not_registrars = 1,
		.first_account = NO_ACCOUNT,
		.member = ctx->account,
		.old_key = p->member,
		.new_key = *ctx->new_key,
		.by_wallet = true,
		.has_guardians = true,
	};
}

enum err wallet_recover_check(const struct governance *g,
			      const struct governance_context *ctx,
			      const struct payload_recover *p,
			      struct err_text *text)
{
	const struct register_act *pending = find_request(g, ctx->account);
	struct register_act a;
	enum err err;

	if (!ctx->new_key || !governance_wallet_may_recover(g, ctx->account) ||
	    links_find(&g->chains.links, &p->address) != ctx->account)
		return err_set(text, ERR_UNAUTHORISED,
			       "the account has not allowed this address to "
			       "replace its key");
	a = draft_act(ctx, p);
	err = REPLACE_EFFECT.check(g, &a, ctx->time_ms, text);
	if (!err && pending)
		err = err_set(text, ERR_TOO_MANY_OPEN,
			      "the wallet's act %u is still pending",
			      pending->number);
	return err ? err : register_check_pace(g, &a, text);
}

void wallet_recover_apply(struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_recover *p)
{
	struct register_act a = draft_act(ctx, p);

	register_act_keep(&a, (struct bytes){NULL, 0}, NULL);
	register_propose(g, &a);
}
