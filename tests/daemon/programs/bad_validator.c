/* A faulty bcai-govd validator. The faults are injected with the linker's
 * --wrap, so the node's own code is unaware of them. The current contents of
 * the file $BCAI_BAD_VALIDATOR select the fault:
 *
 *   mute      drop its broadcasts to the validators, but stay connected
 *   state     sign checkpoints with a wrong state root
 *   reticent  vouch for no batch
 *   noisy     send each vouch with duplicates, and with vouches for other
 *             epochs and for batches that do not exist
 *   unsigned  send vouches with invalid signatures */
#include "base/files.h"
#include "ledger/checkpoint.h"
#include "ledger/vouch.h"
#include "net/codec.h"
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

typedef void voucher(struct vouch *v, const struct secret_key *key);
voucher real_vouch __asm__("__real_vouch_sign");
voucher bad_vouch __asm__("__wrap_vouch_sign");

/* More vouches than a node stores per validator. */
#define NOISE_VOUCHES 300u

/* The node's most recent vouch, and its signing key. */
static struct vouch vouched;
static const struct secret_key *own_key;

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

void bad_vouch(struct vouch *v, const struct secret_key *key)
{
	real_vouch(v, key);
	v->signature.b[0] ^= has_fault("unsigned");
	vouched = *v;
	own_key = key;
}

static void make_noise(struct net *net, enum net_class class_)
{
	for (uint32_t i = 0; i < NOISE_VOUCHES; i++) {
		struct vouch said = vouched;
		uint8_t raw[VOUCH_BYTES];
		struct writer w;

		if (i < 2) {
			said.epoch += i == 0 ? 1 : UINT32_MAX;
			real_vouch(&said, own_key);
		} else if (i >= 8) {
			random_bytes(&said.digest, sizeof(said.digest));
		}
		writer_init(&w, raw, sizeof(raw));
		vouch_write(&w, &said);
		real_broadcast(net, class_, WIRE_VOUCH, raw, w.size);
	}
}

size_t bad_broadcast(struct net *net, enum net_class class_, uint8_t kind,
		     const void *data, size_t size)
{
	if (kind == WIRE_VOUCH && has_fault("reticent"))
		return 0;
	if (kind == WIRE_VOUCH && has_fault("noisy"))
		make_noise(net, class_);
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
