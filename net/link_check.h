/* The transport's part of link reports. SPEC wire 5.11. */
#ifndef BCAI_NET_LINK_CHECK_H
#define BCAI_NET_LINK_CHECK_H

#include "net/net.h"

/* The values are those of the LINKS message. */
enum net_port { NET_PORT_UNKNOWN, NET_PORT_OPEN, NET_PORT_CLOSED };

/* Dial a connected peer to test whether it accepts connections, and return the
 * result so far. The test continues while it is called every second. It admits
 * nobody, and has no result if either node is behind sentries. */
enum net_port net_check_port(struct net *net, const struct public_key *peer);

#endif
