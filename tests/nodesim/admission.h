/* The peers that a simulated node knows, dials and admits. The address book,
 * its file and its admission rule are those of net/. Dialling and gossip are
 * models of net/dial.c, without its limits. */
#ifndef BCAI_NODESIM_ADMISSION_H
#define BCAI_NODESIM_ADMISSION_H

#include "tests/nodesim/network.h"

void admission_open(struct net *net, const struct net_config *config);
/* Write the address book to its file, if it has changed. */
void admission_save(struct net *net);

/* Whether the node accepts a connection from the peer. */
bool admission_accepts(const struct net *net, const struct host *peer);
/* Whether it keeps an open connection. */
bool admission_keeps(const struct net *net, const struct host *peer);
bool admission_dials(const struct net *net, const struct host *peer);
/* Learn the addresses that the peer sends on a new connection. */
void admission_greet(struct net *net, const struct net *peer);

#endif
