#include "node/sync/fetch_peer.h"

#include "base/arena.h"
#include "node/state.h"

#include <stdlib.h>

#define PEERS_MAX 256u

static void choose(struct peer_rotation *r, const struct node *n)
{
	struct net_peer_info *all = mem_alloc(PEERS_MAX * sizeof(*all));
	const size_t count = net_peers(n->net, all, PEERS_MAX);
	struct public_key keys[PEERS_MAX] = {0};
	uint32_t up = 0;

	for (size_t i = 0; i < count && i < PEERS_MAX; i++) {
		if (all[i].state == NET_PEER_UP)
			keys[up++] = all[i].key;
	}
	free(all);
	peer_rotation_choose(r, keys, up);
}

bool fetch_peer_find(struct peer_rotation *r, const struct node *n)
{
	if (!sync_is_whole(n) || n->sync.syncing || drive_is_full(n))
		return false;
	if (!r->has_peer)
		choose(r, n);
	return r->has_peer;
}
