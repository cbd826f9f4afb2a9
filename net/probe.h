/* Probes: short connections to admitted peers that this node dials in vain.
 * SPEC wire 1.9.
 *
 * A probe uses a CURVE key that every node of the network derives, so the
 * peer's decision about this node's own key is unaffected. It delivers one
 * introduction (introduction.h), and shows that the peer is running. */
#ifndef BCAI_NET_PROBE_H
#define BCAI_NET_PROBE_H

#include "net/address.h"
#include "net/resolve.h"

struct dealer;
struct peer;

struct probe_target {
	char host[ADDRESS_HOST_BYTES];
	char number[RESOLVE_NUMBER_BYTES]; /* "": no target */
	uint16_t port;
};

struct peer_probes {
	struct probe_target previous; /* of the last accepted connection */
	uint64_t next_ms;	      /* 0: the peer needs no probe */
	uint32_t reached; /* probes since the peer's port was last closed */
};

struct probes {
	uint8_t curve_public[CURVE_KEY_BYTES], curve_secret[CURVE_KEY_BYTES];
	struct probe *open;
	struct probe *sending; /* during on_peer_refuses() */
};

void probes_init(struct net *n);
/* Note the address of a dealer whose HELLO was accepted. */
void probes_on_accepted(const struct dealer *d);
void probes_tick(struct net *n, uint64_t now_ms);
void probes_close(struct net *n);

#endif
