/* The check that peers can supply every block, for a node that replays the
 * history from the genesis. It relies on the heights that the peers report. */
#include "statesync/steps.h"

#include "base/clock.h"

#include <inttypes.h>

/* Time to discover an archive node after a named peer has connected. */
#define DISCOVERY_MS 3000u

/* A peer that is joining reports no first height. */
static uint64_t first_height(const struct join_peers *s,
			     const struct join_source *p)
{
	const uint64_t first = net_peer_first(s->net, &p->peer->key);

	return first > 0 ? first : 1;
}

/* The lowest block that the connected peers cannot supply, one after the other,
 * starting from the genesis. */
static uint64_t first_missing(const struct join_peers *s)
{
	uint64_t next = 1;

	for (bool advanced = true; advanced;) {
		advanced = false;
		for (size_t i = 0; i < s->count; i++) {
			const struct join_source *p = &s->list[i];
			const uint64_t height =
				net_peer_height(s->net, &p->peer->key);

			if (p->up && !p->dropped &&
			    first_height(s, p) <= next && height >= next &&
			    height < UINT64_MAX) {
				next = height + 1;
				advanced = true;
			}
		}
	}
	return next;
}

/* The connected, named peer with the greatest height, or NULL. Other peers do
 * not count, so that they cannot make the join fail. */
static const struct join_source *newest_named(const struct join_peers *s)
{
	const struct join_source *best = NULL;

	for (size_t i = 0; i < s->count; i++) {
		const struct join_source *p = &s->list[i];

		if (p->named && p->up &&
		    (!best ||
		     net_peer_height(s->net, &p->peer->key) >
			     net_peer_height(s->net, &best->peer->key)))
			best = p;
	}
	return best;
}

enum err full_history_check(struct join_peers *s, struct err_text *text)
{
	uint64_t until_ms = clock_mono_ms() + s->order->patience_ms;
	const struct join_source *newest;

	do {
		join_peers_turn(s);
		newest = newest_named(s);
		if (newest && first_height(s, newest) <= first_missing(s))
			return ERR_OK;
		if (newest && until_ms > clock_mono_ms() + DISCOVERY_MS)
			until_ms = clock_mono_ms() + DISCOVERY_MS;
	} while (clock_mono_ms() < until_ms);
	if (!newest)
		return err_set(text, ERR_TIMEOUT,
			       "none of the given peers responded, so it is "
			       "unknown whether a peer has all blocks");
	return err_set(text, ERR_PRUNED,
		       "--full needs all blocks, but no reachable peer has "
		       "block %" PRIu64 ", and peer %s starts at %" PRIu64
		       "; name a peer that has all blocks, or omit --full",
		       first_missing(s), newest->name, first_height(s, newest));
}
