#include "node/peers/link_reports.h"

#include "base/clock.h"
#include "crypto/keyed_uthash.h"
#include "governance/validators/change_preview.h"
#include "node/monitor/peer_reports.h"
#include "node/state.h"

#include <stdlib.h>
#include <string.h>

#define ROSTER_MAX   ((size_t)4 * LIMIT_VALIDATORS)
#define PREFIX_BYTES 15U
/* A message can be lost with one of a peer's two connections. */
#define REPEAT_MS      5000U
#define IDLE_REPEAT_MS 60000U

/* A connected peer, in the layout of the message. */
struct entry {
	uint8_t key[PREFIX_BYTES];
	uint8_t port; /* enum net_port */
};

struct report {
	struct public_key key;
	size_t count;
	struct entry entries[ROSTER_MAX]; /* sorted */
	UT_hash_handle hh;
};

struct link_reports {
	struct report *by_key; /* owned; only of connected peers */
	struct report own;
	uint64_t sent_ms; /* monotonic; 0: the report is due */
	struct public_key roster[ROSTER_MAX];
	size_t roster_count, first_nominee;
};

void link_reports_open(struct node *n)
{
	n->links = mem_alloc(sizeof(*n->links));
}

void link_reports_close(struct node *n)
{
	if (n->links)
		TABLE_FREE(n->links->by_key, free);
	free(n->links);
	n->links = NULL;
}

static bool is_own(const struct node *n, const struct public_key *key)
{
	return public_key_equal(key, secret_key_public(n->key));
}

static int compare_prefixes(const void *a, const void *b)
{
	return memcmp(a, b, PREFIX_BYTES);
}

static struct report *find_report(const struct node *n,
				  const struct public_key *peer)
{
	struct report *report;

	HASH_FIND(hh, n->links->by_key, peer, sizeof(*peer), report);
	return report;
}

static const struct entry *find_entry(const struct report *report,
				      const struct public_key *peer)
{
	return bsearch(peer->b, report->entries, report->count,
		       sizeof(struct entry), compare_prefixes);
}

/* --- The roster --- */

static bool is_in_roster(const struct link_reports *l,
			 const struct public_key *key)
{
	for (size_t i = 0; i < l->roster_count; i++) {
		if (public_key_equal(&l->roster[i], key))
			return true;
	}
	return false;
}

static void enrol(struct link_reports *l, const struct public_key *key)
{
	if (!is_in_roster(l, key))
		l->roster[l->roster_count++] = *key;
}

static void update_roster(struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_plan *plan = &governance_settings(g)->validators;
	const struct validator_set *next =
		governance_validators(g, n->voters.epoch + 1);
	struct public_key nominees[LIMIT_VALIDATORS];
	const size_t nominee_count = governance_validator_nominees(g, nominees);
	struct link_reports *l = n->links;

	l->roster_count = 0;
	for (uint32_t i = 0; i < n->voters.count; i++)
		enrol(l, &n->voters.voters[i].key);
	for (uint32_t i = 0; next && i < next->count; i++)
		enrol(l, &next->list[i].key);
	for (uint32_t i = 0; i < plan->count; i++)
		enrol(l, &plan->list[i].key);
	l->first_nominee = l->roster_count;
	for (size_t i = 0; i < nominee_count; i++)
		enrol(l, &nominees[i]);
}

const struct public_key *link_reports_nominees(const struct node *n,
					       size_t *count)
{
	*count = n->links->roster_count - n->links->first_nominee;
	return n->links->roster + n->links->first_nominee;
}

static bool is_seat_pending(const struct node *n)
{
	return n->links->first_nominee > n->voters.count;
}

/* --- Sending --- */

/* Status reports reveal a dead connection sooner than the transport does. */
bool link_reports_reaches(const struct node *n, const struct public_key *key)
{
	const struct peer_facts peer = peer_reports_of(n, key);

	if (!peer.is_linked)
		return is_own(n, key);
	return peer.has_report && peer.report_age_ms < ASSESSMENT_TIMEOUT_MS;
}

static void update_own_report(struct node *n)
{
	struct link_reports *l = n->links;
	struct report now = {0};

	for (size_t i = 0; i < l->roster_count; i++) {
		const struct public_key *key = &l->roster[i];

		if (is_own(n, key) || !link_reports_reaches(n, key))
			continue;

		struct entry *entry = &now.entries[now.count++];

		memcpy(entry->key, key->b, PREFIX_BYTES);
		if (i >= l->first_nominee && node_is_validator(n))
			entry->port = (uint8_t)net_check_port(n->net, key);
	}
	qsort(now.entries, now.count, sizeof(struct entry), compare_prefixes);
	if (memcmp(now.entries, l->own.entries, sizeof(now.entries)) != 0)
		l->sent_ms = 0;
	l->own = now;
}

static void send_if_due(struct node *n)
{
	struct link_reports *l = n->links;
	const uint64_t repeat_ms =
		is_seat_pending(n) ? REPEAT_MS : IDLE_REPEAT_MS;

	if (!is_in_roster(l, secret_key_public(n->key)))
		return;
	update_own_report(n);
	if (l->sent_ms > 0 && clock_mono_ms() < l->sent_ms + repeat_ms)
		return;
	l->sent_ms = clock_mono_ms();
	for (size_t i = 0; i < l->roster_count; i++) {
		if (net_peer_is_up(n->net, &l->roster[i]) &&
		    net_send(n->net, &l->roster[i], wire_kind_class(WIRE_LINKS),
			     WIRE_LINKS, l->own.entries,
			     l->own.count * sizeof(struct entry)) == ERR_BUSY)
			l->sent_ms = 0;
	}
}

void link_reports_on_second(struct node *n)
{
	update_roster(n);
	send_if_due(n);
}

void link_reports_on_peer_up(struct node *n, const struct public_key *peer)
{
	if (is_in_roster(n->links, peer))
		n->links->sent_ms = 0;
}

void link_reports_on_peer_down(struct node *n, const struct public_key *peer)
{
	struct report *report = find_report(n, peer);

	if (report) {
		HASH_DEL(n->links->by_key, report);
		free(report);
	}
	/* A leader may be about to rely on this link. */
	if (is_seat_pending(n) && find_entry(&n->links->own, peer))
		send_if_due(n);
}

/* --- Receiving --- */

/* The sender need not be in the roster, because its state may be ahead. An
 * unsorted report can hide only links of its sender. */
void link_reports_on_message(struct node *n, const struct public_key *peer,
			     struct bytes body)
{
	struct report *report = find_report(n, peer);

	if (body.size > sizeof(report->entries) ||
	    body.size % sizeof(struct entry) != 0 ||
	    !net_peer_is_up(n->net, peer))
		return;
	if (!report) {
		report = mem_alloc(sizeof(*report));
		report->key = *peer;
		HASH_ADD(hh, n->links->by_key, key, sizeof(report->key),
			 report);
	}
	report->count = body.size / sizeof(struct entry);
	if (body.size > 0)
		memcpy(report->entries, body.data, body.size);
}

enum link_claim link_reports_claim(const struct node *n,
				   const struct public_key *reporter,
				   const struct public_key *peer)
{
	const struct report *report = find_report(n, reporter);

	if (is_own(n, reporter))
		return link_reports_reaches(n, peer) ? LINK_CLAIM_UP
						     : LINK_CLAIM_DOWN;
	if (!link_reports_reaches(n, reporter))
		return LINK_CLAIM_UNKNOWN;
	if (!report)
		return LINK_CLAIM_AWAITED;
	return find_entry(report, peer) ? LINK_CLAIM_UP : LINK_CLAIM_DOWN;
}

enum net_port link_reports_port(const struct node *n,
				const struct public_key *reporter,
				const struct public_key *peer)
{
	const struct report *report =
		is_own(n, reporter) ? &n->links->own : find_report(n, reporter);
	const struct entry *entry = report ? find_entry(report, peer) : NULL;

	return entry && entry->port <= NET_PORT_CLOSED
		       ? (enum net_port)entry->port
		       : NET_PORT_UNKNOWN;
}

/* False reports must not let an offender delay its own removal. */
static bool awaits_removal(const struct node *n, const struct public_key *key)
{
	const struct offence *o =
		governance_offence(ledger_governance(n->ledger), key);

	return o && o->out == 0;
}

void link_reports_graph(struct link_graph *out, const struct node *n,
			const struct validator_set *set)
{
	*out = (struct link_graph){.set = *set};
	for (uint32_t from = 0; from < set->count; from++) {
		if (awaits_removal(n, &set->list[from].key))
			continue;
		for (uint32_t to = 0; to < set->count; to++) {
			const enum link_claim claim = link_reports_claim(
				n, &set->list[from].key, &set->list[to].key);

			if (from != to && (claim == LINK_CLAIM_DOWN ||
					   claim == LINK_CLAIM_AWAITED))
				link_graph_cut(out, from, to);
		}
	}
}
