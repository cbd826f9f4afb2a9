#include "net/link_check.h"

#include "base/clock.h"
#include "net/internal.h"

#define KEEP_DIALLING_MS 5000U
#define CLOSED_AFTER_MS	 NET_REDIAL_MAX_MS

enum net_port net_check_port(struct net *net, const struct public_key *peer)
{
	struct peer *p = peer_find(net, peer);
	const uint64_t now_ms = clock_mono_ms();

	if (!p || !p->up || net_is_hidden(net) || sentry_hides(p) ||
	    p->sentry.is_protected)
		return NET_PORT_UNKNOWN;

	const bool is_open = p->dealer && p->dealer->link.state == LINK_UP;

	if (is_open || now_ms >= p->port_check.until_ms)
		p->port_check.since_ms = now_ms;
	p->port_check.until_ms = now_ms + KEEP_DIALLING_MS;
	if (is_open)
		return NET_PORT_OPEN;
	return now_ms >= p->port_check.since_ms + CLOSED_AFTER_MS
		       ? NET_PORT_CLOSED
		       : NET_PORT_UNKNOWN;
}
