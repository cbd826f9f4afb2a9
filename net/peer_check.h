/* The checks of net_peer_add(), net_peer_remove(), net_peer_ban() and
 * net_peer_unban(). They return the same errors, and change neither the address
 * book nor a connection. */
#ifndef BCAI_NET_PEER_CHECK_H
#define BCAI_NET_PEER_CHECK_H

#include "net/net.h"

enum err net_peer_check_add(struct net *net, const char *address,
			    struct err_text *why) MUST_USE;
enum err net_peer_check_remove(struct net *net,
			       const struct public_key *peer) MUST_USE;
enum err net_peer_check_ban(struct net *net,
			    const struct public_key *peer) MUST_USE;
enum err net_peer_check_unban(struct net *net,
			      const struct public_key *peer) MUST_USE;

#endif
