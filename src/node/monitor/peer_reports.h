/* Status reports (SPEC wire 5.9): each node's own state and its view of the
 * validators, exchanged with all peers. They feed the health model, and show
 * link_reports.h which peers respond. They never affect votes or block sync. */
#ifndef BCAI_NODE_MONITOR_PEER_REPORTS_H
#define BCAI_NODE_MONITOR_PEER_REPORTS_H

#include "base/bytes.h"
#include "node/monitor/assessment.h"

struct node;
struct report_entry;

#define REPORT_BYTES (7u + VOTER_SET_BYTES)

struct peer_reports {
	struct report_entry *by_key;	/* owned; one for each connected peer */
	uint8_t sent[REPORT_BYTES + 9]; /* with the optional fields */
	uint64_t sent_ms;		/* monotonic; 0: nothing was sent */
};

void peer_reports_fini(struct peer_reports *reports);
void peer_reports_on_peer_up(struct node *n, const struct public_key *peer);
void peer_reports_on_peer_down(struct node *n, const struct public_key *peer);
void peer_reports_on_message(struct node *n, const struct public_key *peer,
			     struct bytes body);
/* Broadcast this node's report if it has changed or is due again. */
void peer_reports_send(struct node *n, const struct status_report *report);

/* Get the facts about a peer, except those that come from its votes. */
struct peer_facts peer_reports_of(const struct node *n,
				  const struct public_key *peer);
/* Get the best report among the peers that are not validators. */
struct peer_facts peer_reports_best_relay(const struct node *n);
/* Whether any connected peer claims a block above this height. Peers that
 * report missing data themselves do not count. */
bool peer_reports_has_higher(const struct node *n, uint64_t height);
/* Whether a peer is connected that does not report being behind. The height of
 * any other peer is no evidence of the network's height. */
bool peer_reports_has_current_peer(const struct node *n);

#endif
