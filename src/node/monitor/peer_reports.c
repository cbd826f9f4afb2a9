#include "node/monitor/peer_reports.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "crypto/keyed_uthash.h"
#include "node/monitor/internal.h"

#include <stdlib.h>
#include <string.h>

/* Just below a second, so that every tick of the second timer sends. */
#define REPEAT_MS 900u
/* A peer that sends no report in this time is in state sync. */
#define FIRST_REPORT_MS 1000u

struct report_entry {
	struct public_key key;
	uint64_t time_ms; /* monotonic; of the report, or else of connecting */
	bool has_report;
	struct status_report report;
	UT_hash_handle hh;
};

static struct report_entry *find(const struct peer_reports *reports,
				 const struct public_key *peer)
{
	struct report_entry *entry;

	HASH_FIND(hh, reports->by_key, peer, sizeof(*peer), entry);
	return entry;
}

void peer_reports_fini(struct peer_reports *reports)
{
	TABLE_FREE(reports->by_key, free);
}

void peer_reports_on_peer_up(struct node *n, const struct public_key *peer)
{
	struct peer_reports *reports = &n->monitor->reports;
	struct report_entry *entry = find(reports, peer);

	if (!entry) {
		entry = mem_alloc(sizeof(*entry));
		entry->key = *peer;
		entry->time_ms = clock_mono_ms();
		HASH_ADD(hh, reports->by_key, key, sizeof(entry->key), entry);
	}
	if (reports->sent_ms > 0 &&
	    net_send(n->net, peer, wire_kind_class(WIRE_STATUS), WIRE_STATUS,
		     reports->sent, sizeof(reports->sent)) != ERR_OK)
		log_debug(NET, "failed to send a status report");
}

void peer_reports_on_peer_down(struct node *n, const struct public_key *peer)
{
	struct peer_reports *reports = &n->monitor->reports;
	struct report_entry *entry = find(reports, peer);

	if (!entry)
		return;
	HASH_DEL(reports->by_key, entry);
	free(entry);
}

/* Later releases may append fields and add reasons. */
void peer_reports_on_message(struct node *n, const struct public_key *peer,
			     struct bytes body)
{
	struct report_entry *entry = find(&n->monitor->reports, peer);
	struct status_report *report;
	struct reader r;
	uint8_t absence;

	if (!entry || body.size < REPORT_BYTES)
		return;
	report = &entry->report;
	reader_init(&r, body.data, body.size);
	report->epoch = read_u32(&r);
	absence = read_u8(&r);
	report->absence = absence <= ABSENCE_REPORTED_MAX
				  ? (enum absence)absence
				  : ABSENCE_NOT_VOTING;
	report->hops = read_u8(&r);
	report->has_quorum = read_u8(&r) != 0;
	read_copy(&r, report->online.bits, VOTER_SET_BYTES);
	report->gap_until_ms = reader_left(&r) >= 8 ? read_u64(&r) : 0;
	report->has_all_blocks = reader_left(&r) > 0 && read_u8(&r) == 1;
	entry->has_report = true;
	entry->time_ms = clock_mono_ms();
}

/* While validators connect, each report changes once per validator and goes to
 * every validator, so large sets must combine changes. */
static uint64_t change_interval_ms(const struct node *n)
{
	const uint64_t ms = (uint64_t)n->voters.count * n->voters.count / 4;

	return ms < REPEAT_MS ? ms : REPEAT_MS;
}

void peer_reports_send(struct node *n, const struct status_report *report)
{
	struct peer_reports *reports = &n->monitor->reports;
	const uint64_t now_ms = clock_mono_ms();
	uint8_t body[sizeof(reports->sent)];
	struct writer w;

	writer_init(&w, body, sizeof(body));
	write_u32(&w, report->epoch);
	write_u8(&w, (uint8_t)report->absence);
	write_u8(&w, report->hops);
	write_u8(&w, report->has_quorum);
	write_bytes(&w, report->online.bits, VOTER_SET_BYTES);
	write_u64(&w, rollback_end_ms(n));
	write_u8(&w, n->recovery.still_s >= RECOVERY_LISTEN_S &&
			     n->recovery.lacking_s == 0);
	if (reports->sent_ms > 0 &&
	    now_ms < reports->sent_ms +
			     (memcmp(body, reports->sent, sizeof(body))
				      ? change_interval_ms(n)
				      : REPEAT_MS))
		return;
	memcpy(reports->sent, body, sizeof(body));
	reports->sent_ms = now_ms;
	net_broadcast_peers(n->net, wire_kind_class(WIRE_STATUS), WIRE_STATUS,
			    body, sizeof(body));
}

static struct peer_facts facts_of(const struct report_entry *entry)
{
	const uint64_t age_ms = clock_span_ms(entry->time_ms, clock_mono_ms());

	return (struct peer_facts){
		.is_linked = true,
		.is_new = !entry->has_report && age_ms < FIRST_REPORT_MS,
		.has_report = entry->has_report,
		.report_age_ms = age_ms,
		.vote_age_ms = AGE_NEVER,
		.report = entry->report,
	};
}

struct peer_facts peer_reports_of(const struct node *n,
				  const struct public_key *peer)
{
	const struct report_entry *entry = find(&n->monitor->reports, peer);

	return entry ? facts_of(entry)
		     : (struct peer_facts){.vote_age_ms = AGE_NEVER};
}

struct peer_facts peer_reports_best_relay(const struct node *n)
{
	struct peer_facts best = {0};

	for (const struct report_entry *entry = n->monitor->reports.by_key;
	     entry; entry = entry->hh.next) {
		struct peer_facts relay = facts_of(entry);

		/* Only a validator has a view of its own. */
		if (relay.report.hops == 0)
			relay.report.hops = 1;
		if (assessment_prefers(&n->voters, &relay, &best) &&
		    electorate_find(&n->voters, &entry->key) < 0)
			best = relay;
	}
	return best;
}

/* A validator adopts a view only while it is catching up. An observer always
 * does, and gives another reason when it is behind. A node sends its first
 * report after state sync. A validator that has just started without a quorum
 * cannot know yet whether it is behind. */
static bool is_behind(const struct report_entry *entry)
{
	const struct status_report *r = &entry->report;

	if (!entry->has_report)
		return true;
	if (r->hops > 0)
		return r->absence != ABSENCE_OBSERVER;
	return !r->has_quorum && (r->absence == ABSENCE_RECALLING ||
				  r->absence == ABSENCE_SIGN_LOG_OLD ||
				  r->absence == ABSENCE_SIGN_LOG_AHEAD);
}

bool peer_reports_has_current_peer(const struct node *n)
{
	const struct report_entry *entry = n->monitor->reports.by_key;

	while (entry && is_behind(entry))
		entry = entry->hh.next;
	return entry != NULL;
}

/* Such a peer may be unable to serve its last blocks, because their
 * finalization belongs to a block that it lacks. */
static bool lacks_data(const struct report_entry *entry)
{
	return entry->report.absence == ABSENCE_SIGN_LOG_AHEAD ||
	       entry->report.absence == ABSENCE_DATA_MISSING;
}

bool peer_reports_has_higher(const struct node *n, uint64_t height)
{
	const struct report_entry *entry = n->monitor->reports.by_key;

	while (entry && (lacks_data(entry) ||
			 sync_claimed_height(n, &entry->key) <= height))
		entry = entry->hh.next;
	return entry != NULL;
}
