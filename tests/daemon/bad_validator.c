/* bcai-govd with a fault that it does not know of: linked with --wrap, it does
 * what the file named by BCAI_BAD_VALIDATOR says at that moment.
 *
 *	mute    what it says to all validators is lost; its links stay up
 *	state   it signs checkpoints with another state root
 */
#include "base/files.h"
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
