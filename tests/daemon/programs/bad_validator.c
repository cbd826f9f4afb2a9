/* A faulty bcai-govd validator. The faults are injected with the linker's
 * --wrap, so the node's own code is unaware of them. The current contents of
 * the file $BCAI_BAD_VALIDATOR select the fault:
 *
 *   mute   drop its broadcasts to the validators, but stay connected
 *   state  sign checkpoints with a wrong state root
 *   lax    accept 64 bytes of FORGED_BYTE as anybody's signature
 *   hide   the same, and store no signatures for vote records
 *   flip   count a public ballot as "for", whatever it says
 *   drop   confirm a ballot without counting it
 *   order  let an older ballot replace a newer ballot */
#include "base/files.h"
#include "db/vote_signatures.h"
#include "governance/voting/cast.h"
#include "ledger/checkpoint.h"
#include "net/net.h"

#include <stdlib.h>
#include <string.h>

typedef size_t broadcaster(struct net *net, enum net_class class_, uint8_t kind,
			   const void *data, size_t size);
broadcaster real_broadcast __asm__("__real_net_broadcast_validators");
broadcaster bad_broadcast __asm__("__wrap_net_broadcast_validators");

typedef void signer(struct checkpoint_vote *out, const struct secret_key *key,
		    uint32_t voter, const struct hash *genesis,
		    const struct checkpoint *c);
signer real_sign __asm__("__real_checkpoint_vote_sign");
signer bad_sign __asm__("__wrap_checkpoint_vote_sign");

typedef bool verifier(const struct public_key *key, const void *message,
		      size_t size, const struct signature *signature);
verifier real_verify __asm__("__real_sign_verify");
verifier bad_verify __asm__("__wrap_sign_verify");

__typeof__(vote_signatures_put) real_keep __asm__("__real_vote_signatures_put");
__typeof__(vote_signatures_put) bad_keep __asm__("__wrap_vote_signatures_put");
__typeof__(cast_ballot) real_cast __asm__("__real_cast_ballot");
__typeof__(cast_ballot) bad_cast __asm__("__wrap_cast_ballot");
__typeof__(governance_check) real_check __asm__("__real_governance_check");
__typeof__(governance_check) bad_check __asm__("__wrap_governance_check");

#define FORGED_BYTE 0x46

static bool has_fault(const char *fault)
{
	const char *path = getenv("BCAI_BAD_VALIDATOR");
	uint8_t *word;
	size_t size;
	bool has;

	if (!path || file_read(&word, &size, path, 16, NULL) != ERR_OK)
		return false;
	has = strcmp((const char *)word, fault) == 0;
	free(word);
	return has;
}

bool bad_verify(const struct public_key *key, const void *message, size_t size,
		const struct signature *signature)
{
	struct signature forged;

	memset(forged.b, FORGED_BYTE, SIGNATURE_BYTES);
	if (memcmp(signature->b, forged.b, SIGNATURE_BYTES) == 0 &&
	    (has_fault("lax") || has_fault("hide")))
		return true;
	return real_verify(key, message, size, signature);
}

size_t bad_broadcast(struct net *net, enum net_class class_, uint8_t kind,
		     const void *data, size_t size)
{
	return has_fault("mute")
		       ? 0
		       : real_broadcast(net, class_, kind, data, size);
}

void bad_sign(struct checkpoint_vote *out, const struct secret_key *key,
	      uint32_t voter, const struct hash *genesis,
	      const struct checkpoint *c)
{
	struct checkpoint told = *c;

	if (has_fault("state"))
		told.state_root.b[0] ^= 1;
	real_sign(out, key, voter, genesis, &told);
}

void bad_keep(struct store_batch *to, const struct governance *g,
	      const struct tx *tx, uint64_t height, struct tx_place place)
{
	if (!has_fault("hide"))
		real_keep(to, g, tx, height, place);
}

void bad_cast(struct governance *g, const struct governance_context *ctx,
	      const struct ballot *ballot)
{
	struct ballot counted = *ballot;

	if (has_fault("flip"))
		counted.choice = CHOICE_FOR;
	if (!has_fault("drop"))
		real_cast(g, ctx, &counted);
}

enum err bad_check(const struct governance *g,
		   const struct governance_context *ctx,
		   const struct payload *payload, struct err_text *text)
{
	const enum err e = real_check(g, ctx, payload, text);

	return e == ERR_OLDER_BALLOT && has_fault("order") ? ERR_OK : e;
}
