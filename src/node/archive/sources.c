/* Peer selection, based on the heights that peers advertise and on their past
 * responses. */
#include "node/archive/internal.h"

#include "admin/server/public.h"
#include "base/clock.h"
#include "node/sync/sync.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define PEERS_MAX 256u /* those that are connected come first */
#define SHUN_MS	  300000u
#define LINKS_MS  3000u /* after the start, for links to come up */
#define NAMED_MAX 3u

/* The caller frees it. */
static struct net_peer_info *list_peers(const struct archive *a, size_t *count)
{
	struct net_peer_info *list =
		mem_resize(NULL, PEERS_MAX * sizeof(*list));

	*count = net_peers(a->node->net, list, PEERS_MAX);
	if (*count > PEERS_MAX)
		*count = PEERS_MAX;
	return list;
}

bool sources_is_shunned(const struct archive *a, const struct public_key *peer)
{
	for (uint32_t i = 0; i < PEERS_SHUNNED; i++)
		if (public_key_equal(&a->shunned[i].key, peer) &&
		    clock_mono_ms() < a->shunned[i].until_ms)
			return true;
	return false;
}

void sources_shun(struct archive *a, const struct public_key *peer)
{
	if (sources_is_shunned(a, peer))
		return;
	a->shunned[a->shunned_next].key = *peer;
	a->shunned[a->shunned_next].until_ms = clock_mono_ms() + SHUN_MS;
	a->shunned_next = (a->shunned_next + 1) % PEERS_SHUNNED;
}

void sources_blame(struct archive *a, const struct public_key *peer,
		   uint64_t height, const char *what)
{
	char why[ERR_TEXT_BYTES];

	(void)snprintf(why, sizeof(why),
		       "sent invalid data for height %" PRIu64 ": %.160s",
		       height, what);
	sources_shun(a, peer);
	net_peer_penalise(a->node->net, peer, 100, why);
}

bool sources_holds(const struct archive *a, const struct public_key *peer,
		   uint64_t first, uint64_t last)
{
	const struct node *n = a->node;
	const uint64_t from = net_peer_first(n->net, peer);

	return net_peer_is_up(n->net, peer) && from != 0 && from <= first &&
	       (net_peer_height(n->net, peer) >= last ||
		sync_claimed_height(n, peer) >= last);
}

static bool was_asked(const struct asked *asked, const struct public_key *peer)
{
	for (uint32_t i = 0; i < asked->count; i++)
		if (public_key_equal(&asked->list[i], peer))
			return true;
	return false;
}

/* The lowest is asked first. The distance between the keys decides last, so
 * that not all nodes ask the same peer. SPEC archive 5. */
static uint64_t rank(const struct archive *a, const struct net_peer_info *p,
		     bool is_partial)
{
	const struct public_key *own = secret_key_public(a->node->key);
	uint64_t value = sources_is_shunned(a, &p->key);

	value = value << 1 | is_partial;
	value = value << 1 | (p->first > 1);
	value = value << 1 | !p->validator;
	for (size_t i = 0; i < 7; i++)
		value = value << 8 | (uint8_t)(own->b[i] ^ p->key.b[i]);
	return value;
}

uint64_t sources_height_for(const struct archive *a,
			    const struct public_key *peer,
			    const struct archive_question *q)
{
	const uint64_t last = net_peer_height(a->node->net, peer);

	return q->topic == ARCHIVE_PLACES && last < q->height &&
			       !sources_holds(a, peer, q->height, q->height)
		       ? last
		       : q->height;
}

enum err sources_next(struct archive *a, struct public_key *out,
		      struct asked *asked, const struct archive_question *q)
{
	uint64_t best = UINT64_MAX;
	struct net_peer_info *list;
	size_t count;

	if (asked->count == PEERS_ASKED_MAX)
		return ERR_NOT_FOUND;
	list = list_peers(a, &count);
	for (const struct net_peer_info *p = list; p < list + count; p++) {
		const uint64_t height = sources_height_for(a, &p->key, q);
		const uint64_t value = rank(a, p, height < q->height);

		if (sources_holds(a, &p->key, height, height) &&
		    !was_asked(asked, &p->key) && value < best) {
			best = value;
			*out = p->key;
		}
	}
	free(list);
	if (best == UINT64_MAX)
		return asked->count == 0 &&
				       clock_mono_ms() < a->opened_ms + LINKS_MS
			       ? ERR_BUSY
			       : ERR_NOT_FOUND;
	asked->list[asked->count++] = *out;
	return ERR_OK;
}

uint64_t sources_next_height(const struct archive *a, uint64_t height)
{
	uint64_t next = UINT64_MAX;
	size_t count;
	struct net_peer_info *list = list_peers(a, &count);

	for (const struct net_peer_info *p = list; p < list + count; p++) {
		const uint64_t from = p->first > height ? p->first : height + 1;

		/* One that is silent would be waited for at every height. */
		if (from < next && sources_holds(a, &p->key, from, from) &&
		    (p->first > height || !sources_is_shunned(a, &p->key)))
			next = from;
	}
	free(list);
	return next;
}

/* False when there is no room for it. */
static bool name_peer(struct err_text *text, const struct node *n,
		      const struct net_peer_info *p, bool first)
{
	const size_t used = strlen(text->text), room = ERR_TEXT_BYTES - used;
	char key[NODE_LABEL_BYTES];
	int size;

	label_of_key(key, n, &p->key);
	size = snprintf(text->text + used, room, "%s%s%s%s",
			first ? PUBLIC_PEERS_FOLLOW : ", ", key,
			p->address[0] ? " at " : "", p->address);
	if (size > 0 && (size_t)size < room)
		return true;
	text->text[used] = '\0';
	return false;
}

void sources_suggest(const struct archive *a, struct err_text *text,
		     uint64_t height)
{
	uint32_t named = 0;
	size_t count;
	struct net_peer_info *list = list_peers(a, &count);

	/* First the peers that advertise the height, then those that advertise
	 * nothing. */
	for (size_t i = 0; i < 2 * count && named < NAMED_MAX; i++) {
		const struct net_peer_info *p =
			&list[i < count ? i : i - count];

		if (p->state != NET_PEER_BANNED &&
		    p->state != NET_PEER_REFUSED && p->first <= height &&
		    (p->first != 0) == (i < count))
			named += name_peer(text, a->node, p, named == 0);
	}
	free(list);
	if (named == 0) {
		size_t used = strlen(text->text);

		(void)snprintf(text->text + used, ERR_TEXT_BYTES - used,
			       "; no known peer keeps blocks that old");
	}
}
