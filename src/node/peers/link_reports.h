/* Link reports (SPEC wire 5.11): the connections among current and future
 * validators, as each of them reports its own.
 *
 * The roster is the list of nodes that exchange reports: the current set, the
 * next set, the plan, and the nominees, which an open proposal would add. */
#ifndef BCAI_NODE_PEERS_LINK_REPORTS_H
#define BCAI_NODE_PEERS_LINK_REPORTS_H

#include "net/link_check.h"
#include "node/epoch/link_graph.h"

struct node;

enum link_claim {
	/* The reporter is not connected to this node, or its release sends no
	 * reports. */
	LINK_CLAIM_UNKNOWN,
	LINK_CLAIM_AWAITED, /* its first report has not arrived */
	LINK_CLAIM_DOWN,
	LINK_CLAIM_UP,
};

void link_reports_open(struct node *n);
void link_reports_close(struct node *n);
void link_reports_on_second(struct node *n);
void link_reports_on_peer_up(struct node *n, const struct public_key *peer);
void link_reports_on_peer_down(struct node *n, const struct public_key *peer);
void link_reports_on_message(struct node *n, const struct public_key *peer,
			     struct bytes body);

/* Whether the key is this node's, or that of a peer that is connected and
 * responds. */
bool link_reports_reaches(const struct node *n, const struct public_key *key);
/* The reporter's claims about a peer. The reporter may be this node. */
enum link_claim link_reports_claim(const struct node *n,
				   const struct public_key *reporter,
				   const struct public_key *peer);
enum net_port link_reports_port(const struct node *n,
				const struct public_key *reporter,
				const struct public_key *peer);
/* Build the graph of a set. Each end that can report must confirm a link, so
 * that no node can invent a link or deny a link between two other nodes. */
void link_reports_graph(struct link_graph *out, const struct node *n,
			const struct validator_set *set);
/* The nominees as of the last second; borrowed. */
const struct public_key *link_reports_nominees(const struct node *n,
					       size_t *count);

#endif
