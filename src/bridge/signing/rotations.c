#include "bridge/signing/rotations.h"

#include "bridge/signing/chain_keys.h"
#include "bridge/mainchain.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct signed_member {
	struct chain_member member; /* first field: the sort key */
	struct evm_signature signature;
};

static int by_address(const void *a, const void *b)
{
	const struct signed_member *x = a, *y = b;

	return evm_address_compare(&x->member.address, &y->member.address);
}

uint32_t signing_members(const struct governance *g, uint64_t chain,
			 uint64_t epoch,
			 struct chain_member members[LIMIT_VALIDATORS],
			 struct evm_signature signatures[LIMIT_VALIDATORS],
			 const struct chain_signatures *s)
{
	struct chain_signer list[LIMIT_VALIDATORS];
	struct signed_member all[LIMIT_VALIDATORS];
	uint32_t count = governance_chain_signers(g, chain, epoch, list);

	memset(all, 0, sizeof(all));
	for (uint32_t i = 0; i < count; i++) {
		all[i].member = list[i].member;
		if (s && chain_has_signed(s, i))
			all[i].signature = s->by_seat[i];
	}
	qsort(all, count, sizeof(all[0]), by_address);
	for (uint32_t i = 0; i < count; i++) {
		members[i] = all[i].member;
		if (s)
			signatures[i] = all[i].signature;
	}
	return count;
}

uint32_t gateway_members(const struct bridge_chain *c, uint64_t epoch,
			 struct chain_member members[LIMIT_VALIDATORS],
			 struct evm_signature signatures[LIMIT_VALIDATORS],
			 const struct chain_signatures *s)
{
	return signing_members(client_governance(c), c->config->chain_id, epoch,
			       members, signatures, s);
}

uint32_t gateway_place(const struct bridge_chain *c, uint64_t epoch,
		       const struct public_key *key,
		       const struct evm_address *address)
{
	struct chain_signer list[LIMIT_VALIDATORS];
	uint32_t count = governance_chain_signers(
		client_governance(c), c->config->chain_id, epoch, list);

	for (uint32_t i = 0; i < count; i++)
		if (public_key_equal(&list[i].key, key) &&
		    (!address ||
		     evm_address_equal(&list[i].member.address, address)))
			return i;
	return UINT32_MAX;
}

static void sign_one(struct bridge_chain *c, const struct chain_rotation *r)
{
	struct mainchain *m = c->main;
	struct payload p = {.kind = PAYLOAD_CHAIN_SIGN};
	uint32_t place = chain_keys_place(c, r->epoch - 1);

	if (place == UINT32_MAX || chain_has_signed(&r->signatures, place))
		return;
	p.chain_sign.chain = r->chain;
	p.chain_sign.kind = CHAIN_ROTATE;
	p.chain_sign.number = r->epoch;
	p.chain_sign.digest = r->signatures.digest;
	if (chain_keys_sign(&p.chain_sign.signature, c, r->epoch - 1,
			    &r->signatures.digest))
		mainchain_say(m, &p);
}

/* Anybody can relay a signed rotation, which would take the gateway from the
 * current validators while they still run the network. */
static bool is_premature(const struct bridge_chain *c,
			 const struct chain_rotation *r)
{
	const struct bridge_host *host = &c->main->host;

	return r->epoch > client_state(c)->epoch &&
	       host->next_set_waits(host->context);
}

void rotations_sign(struct bridge_chain *c)
{
	const struct governance *g = client_governance(c);
	const struct chain_rotation *r;

	if (!c->main->key || !client_is_open(c))
		return;
	for (uint64_t epoch = client_state(c)->first_epoch + 1;
	     (r = governance_rotation(g, c->config->chain_id, epoch)); epoch++)
		if (!r->certified && !is_premature(c, r))
			sign_one(c, r);
}

/* Name only the first missing signer, which gives the operator someone to
 * contact. */
static void name_missing(struct err_text *text, const struct bridge_chain *c,
			 const struct chain_rotation *r)
{
	struct chain_signer list[LIMIT_VALIDATORS];
	uint32_t count = governance_chain_signers(client_governance(c),
						  r->chain, r->epoch - 1, list);
	uint32_t first = count, missing = 0;
	char key[NODE_LABEL_BYTES] = "";

	for (uint32_t i = 0; i < count; i++) {
		if (chain_has_signed(&r->signatures, i))
			continue;
		missing++;
		first = first < count ? first : i;
	}
	if (first < count)
		c->main->host.label(c->main->host.context, key,
				    &list[first].key);
	err_set(text, ERR_NOT_READY,
		"the gateway is blocked until the previous validators sign the "
		"rotation: %" PRIu32
		" have not, including %s; start them with their old "
		"\"chain\" keys, or use \"chain recover\" if keys are lost",
		missing, key);
}

bool rotations_problem(const struct bridge_chain *c, struct err_text *text)
{
	const struct chain_state *state = client_state(c);
	const struct chain_rotation *r;

	if (!client_is_open(c))
		return false;
	for (uint64_t epoch = state->first_epoch + 1; epoch <= state->epoch;
	     epoch++) {
		r = governance_rotation(client_governance(c), state->id, epoch);
		/* A recovery may have moved the gateway past this epoch. */
		if (r->certified || epoch <= c->head.at.epoch)
			continue;
		name_missing(text, c, r);
		return true;
	}
	return false;
}
