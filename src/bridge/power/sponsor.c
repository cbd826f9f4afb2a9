#include "bridge/power/sponsor.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "bridge/bridge.h"
#include "bridge/mainchain.h"
#include "bridge/power/routes.h"
#include "bridge/power/work.h"
#include "chain/token_votes.h"
#include "crypto/keyed_uthash.h"

#include <stdlib.h>
#include <string.h>

#define REQUESTS_MAX	      2048U
#define STRANGER_REQUESTS_MAX 1536U /* the rest is reserved for holders */
#define PEER_DIVISOR	      2U
#define GATHER_MS	      1000U /* between pages that are not full */
/* A page that has not settled in this time may be displaced. Otherwise four
 * entries that others cannot confirm would block this validator. */
#define DISPLACE_MS	    5000U
#define WALLET_PASS	    (MS_HOUR / MS_SECOND) /* one an hour */
#define WALLET_PASSES_BURST 12U

enum stage {
	STAGE_NEW,
	STAGE_WAITING, /* for the screening, because an allowance is spent */
	STAGE_SCREENED,
	STAGE_READY, /* for a page */
};

struct sponsored {
	struct checked_request request;
	struct public_key peer;
	uint16_t *queued; /* the count of its source; NULL for a known holder */
	enum stage stage;
	enum err refusal; /* by the screening */
	UT_hash_handle hh;
	uint8_t signature[]; /* of the grant */
};

size_t power_peer_slot(const struct public_key *peer)
{
	return table_hash(peer, sizeof(*peer)) % POWER_PEER_SLOTS;
}

static void drop(struct power_sponsor *all, struct sponsored *s)
{
	if (s->queued)
		--*s->queued;
	HASH_DEL(all->by_id, s);
	free(s);
}

void power_sponsor_fini(struct power_sponsor *sponsor)
{
	TABLE_FREE(sponsor->by_id, free);
	memset(sponsor->queued, 0, sizeof(sponsor->queued));
}

static struct sponsored *find(const struct power_sponsor *all,
			      const struct hash *id)
{
	struct sponsored *s = NULL;

	HASH_FIND(hh, all->by_id, id, sizeof(*id), s);
	return s;
}

static unsigned kind_of(const struct checked_request *r)
{
	return r->needs_wallet ? SCREEN_WALLETS : SCREEN_KEYS;
}

static uint16_t *queued_by(struct power_sponsor *all,
			   const struct checked_request *r,
			   const struct public_key *peer)
{
	return &all->queued[power_peer_slot(peer) * SCREEN_KINDS + kind_of(r)];
}

/* Drop the newest request of the source with the most requests, unless that
 * source has hardly more than `queued`. Its client repeats the request. */
static bool displace(struct power_sponsor *all, uint16_t queued)
{
	const uint16_t *most = all->queued;
	struct sponsored *newest = NULL;

	for (size_t i = 0; i < sizeof(all->queued) / sizeof(*most); i++) {
		if (all->queued[i] > *most)
			most = &all->queued[i];
	}
	if (*most <= queued + 1)
		return false;
	for (struct sponsored *s = all->by_id; s; s = s->hh.next) {
		if (s->queued == most)
			newest = s;
	}
	assert(newest);
	drop(all, newest);
	return true;
}

static void add(struct power_sponsor *all, const struct checked_request *r,
		const struct public_key *peer)
{
	const struct bytes signature = r->entry.grant.signature;
	struct sponsored *s = mem_alloc(sizeof(*s) + signature.size);

	s->request = *r;
	s->peer = *peer;
	if (!r->is_holder) {
		s->queued = queued_by(all, r, peer);
		++*s->queued;
	}
	if (signature.size > 0)
		memcpy(s->signature, signature.data, signature.size);
	s->request.entry.grant.signature.data = s->signature;
	HASH_ADD(hh, all->by_id, request.id, sizeof(r->id), s);
}

enum err power_sponsor_add(struct power_work *w,
			   const struct checked_request *request,
			   const struct public_key *peer)
{
	struct power_sponsor *all = &w->sponsor;

	if (!w->chain)
		return ERR_CHAIN_UNREACHABLE;
	if (find(all, &request->id))
		return ERR_OK;
	if (HASH_COUNT(all->by_id) >=
	    (request->is_holder ? REQUESTS_MAX : STRANGER_REQUESTS_MAX)) {
		all->limited++;
		if (!displace(all, *queued_by(all, request, peer)))
			return ERR_RATE_LIMITED;
	}
	add(all, request, peer);
	mainchain_on_block(w->main); /* polls soon, for several requests */
	return ERR_OK;
}

/* --- Checks --- */

static struct power_payer payer_of(struct power_sponsor *all,
				   const struct sponsored *s)
{
	if (s->request.is_holder)
		return (struct power_payer){&all->holders, 1, NULL};
	if (s->stage == STAGE_SCREENED)
		return (struct power_payer){&all->screened, 1, NULL};
	return (struct power_payer){&all->peers[power_peer_slot(&s->peer)],
				    PEER_DIVISOR, &all->strangers};
}

static bool is_same(const struct power_entry *a, const struct power_entry *b)
{
	return evm_address_equal(&a->address, &b->address) &&
	       a->has_grant == b->has_grant &&
	       (!a->has_grant ||
		(a->grant.issued_s == b->grant.issued_s &&
		 a->grant.kind == b->grant.kind &&
		 public_key_equal(&a->grant.key, &b->grant.key)));
}

static bool page_has(const struct power_page *page,
		     const struct power_entry *entry)
{
	struct reader in;

	reader_init(&in, page->data, page->size);
	for (uint32_t i = 0; i < page->count; i++) {
		struct power_entry other;

		power_entry_read(&in, &other);
		if (!page_bits_has(&page->settled, i) && is_same(entry, &other))
			return true;
	}
	return false;
}

static bool is_in_own_page(const struct power_work *w,
			   const struct checked_request *r)
{
	const struct governance *g = power_governance(w);
	const uint32_t seat = power_seat(w);

	for (uint32_t i = 0; governance_page_at(g, i); i++) {
		const struct power_page *page = governance_page_at(g, i);

		if (page->sponsor == seat && page->kind == PAGE_ENTRIES &&
		    page->reading == r->reading && page_has(page, &r->entry))
			return true;
	}
	return false;
}

/* An address with its own key needs no grant, so its entry omits the grant. A
 * contract's calls have a stranger's limits, because a former owner could
 * otherwise spend the allowance of all known holders. */
static enum err check_renewal(struct power_work *w, struct sponsored *s,
			      const struct reading *reading)
{
	const struct power_payer payer = payer_of(&w->sponsor, s);
	struct checked_request *r = &s->request;
	bool is_contract = false;
	const enum err e =
		power_call_holder(w, &r->entry.power, &is_contract, reading,
				  &r->entry.address, &payer);

	if (e)
		return e;
	if (!is_contract) {
		r->entry = (struct power_entry){.address = r->entry.address,
						.power = r->entry.power};
		r->needs_wallet = false;
	} else if (!r->entry.has_grant) {
		return ERR_BAD_GRANT;
	} else if (r->is_holder) {
		r->is_holder = false;
		s->queued = queued_by(&w->sponsor, r, &s->peer);
		++*s->queued;
	}
	return ERR_OK;
}

/* A wallet is called only if its address has enough power, because that call
 * runs a stranger's code. */
static enum err check(struct power_work *w, struct sponsored *s)
{
	const struct governance *g = power_governance(w);
	struct checked_request *r = &s->request;
	const struct reading *reading = governance_reading(g, r->reading);
	struct err_text unused;
	enum err e = r->is_renewal ? check_renewal(w, s, reading) : ERR_OK;
	const struct power_payer payer = payer_of(&w->sponsor, s);

	if (!e)
		e = power_call_votes(w, &r->entry.power, reading,
				     &r->entry.address, &payer);
	if (!e)
		e = governance_check_entry(g, r->reading, &r->entry,
					   power_now_ms(w), &unused);
	if (!e && r->needs_wallet)
		e = power_call_wallet(w, reading, &r->entry, &payer);
	if (!e && is_in_own_page(w, r))
		e = ERR_ALREADY_KNOWN;
	if (!e && !power_call_count_entry(w, reading, &r->entry.address))
		e = ERR_RATE_LIMITED;
	if (!e)
		power_call_refund(w, reading, &r->entry.address);
	return e;
}

static enum err advance(struct power_work *w, struct sponsored *s,
			bool can_screen)
{
	if (s->refusal || s->stage == STAGE_READY)
		return s->refusal;
	/* A screening on a lost reading would fail, and pause all others. */
	if (governance_reading(power_governance(w), s->request.reading)
		    ->is_lost)
		can_screen = false;
	if (s->stage != STAGE_WAITING) {
		const enum err e = check(w, s);

		if (!e)
			s->stage = STAGE_READY;
		if (e != ERR_RATE_LIMITED || s->stage != STAGE_NEW ||
		    s->request.is_holder)
			return e;
		s->stage = STAGE_WAITING;
	}
	return can_screen ? ERR_BUSY : ERR_RATE_LIMITED;
}

/* Returns the number of requests that are ready for a page. */
static size_t check_all(struct power_work *w)
{
	struct power_sponsor *all = &w->sponsor;
	struct sponsored *next = all->by_id;
	const bool can_screen = power_screen_is_available(w);
	size_t ready = 0;

	while (next) {
		struct sponsored *s = next;
		const enum err e = advance(w, s, can_screen);

		ready += e == ERR_OK;
		if (e != ERR_OK && e != ERR_BUSY && e != ERR_ALREADY_KNOWN)
			power_routes_report(w->main, &s->peer, &s->request, e);
		next = s->hh.next;
		all->limited += e == ERR_RATE_LIMITED;
		if (e != ERR_OK && e != ERR_BUSY)
			drop(all, s);
	}
	return ready;
}

/* --- Screening --- */

/* A stranger's contract could accept any number of grants in the screening,
 * and so spend the allowance for the single calls that follow. */
static bool count_wallet_pass(struct power_sponsor *all,
			      const struct evm_address *address)
{
	const size_t slot =
		table_hash(address, sizeof(*address)) % POWER_WALLET_SLOTS;

	return bucket_take(&all->wallets[slot], clock_mono_ms(), WALLET_PASS, 1,
			   WALLET_PASSES_BURST * WALLET_PASS);
}

void power_sponsor_screened(struct power_work *w, const struct hash *id,
			    const struct token_screened *result)
{
	struct sponsored *s = find(&w->sponsor, id);
	struct err_text unused;

	if (!s || s->stage != STAGE_WAITING)
		return;

	struct checked_request *r = &s->request;

	s->stage = STAGE_SCREENED;
	r->entry.power = result->power;
	if (result->has_power)
		s->refusal = governance_check_entry(power_governance(w),
						    r->reading, &r->entry,
						    power_now_ms(w), &unused);
	if (s->refusal || !r->needs_wallet)
		return;
	if (result->wallet_refuses)
		s->refusal = ERR_BAD_GRANT;
	else if (!count_wallet_pass(&w->sponsor, &r->entry.address))
		s->refusal = ERR_RATE_LIMITED;
}

static const struct sponsored *next_waiting(const struct sponsored *s,
					    unsigned kind)
{
	while (s && (s->stage != STAGE_WAITING || kind_of(&s->request) != kind))
		s = s->hh.next;
	return s;
}

static void screen(struct power_work *w, unsigned kind)
{
	const struct sponsored *s = next_waiting(w->sponsor.by_id, kind);

	if (!s || !power_screen_begin(w, kind))
		return;
	for (; s; s = next_waiting(s->hh.next, kind))
		power_screen_add(w, &s->request);
	power_screen_send(w);
}

/* --- Pages --- */

static bool has_slot(const struct power_work *w)
{
	const struct governance *g = power_governance(w);
	const uint32_t seat = power_seat(w);
	unsigned young = 0;

	for (uint32_t i = 0; governance_page_at(g, i); i++) {
		const struct power_page *page = governance_page_at(g, i);

		young += page->sponsor == seat &&
			 page->created_ms + DISPLACE_MS > power_now_ms(w);
	}
	return young < PAGES_PER_SEAT;
}

/* Takes the oldest request's reading. Entries that have settled in another
 * validator's page are left out. */
static void fill_page(struct power_work *w)
{
	struct power_sponsor *all = &w->sponsor;
	struct sponsored *next = all->by_id;
	uint32_t count = 0;
	struct writer out;

	writer_init(&out, all->data, sizeof(all->data));
	while (next && count < PAGE_ENTRIES_MAX &&
	       out.size + POWER_ENTRY_BYTES_MAX <= sizeof(all->data)) {
		struct sponsored *s = next;
		const struct checked_request *r = &s->request;

		next = s->hh.next;
		if (s->stage != STAGE_READY ||
		    (count > 0 && r->reading != all->entries.reading))
			continue;
		if (!power_entry_has_settled(w, r->reading, &r->entry)) {
			all->entries.reading = r->reading;
			power_entry_write(&out, &r->entry);
			count++;
		}
		drop(all, s);
	}
	all->entries.kind = count > 0 ? PAGE_ENTRIES : 0;
	all->entries.data = (struct bytes){all->data, out.size};
}

static void send_entries(struct power_work *w, size_t ready)
{
	struct power_sponsor *all = &w->sponsor;

	if (power_submit_page(w, &all->entries) || ready == 0 || !has_slot(w))
		return;
	if (ready < PAGE_ENTRIES_MAX && clock_mono_ms() < all->next_page_ms) {
		mainchain_look_at(w->main, all->next_page_ms);
		return;
	}
	all->next_page_ms = clock_mono_ms() + GATHER_MS;
	fill_page(w);
	(void)power_submit_page(w, &all->entries);
}

/* The token is also probed after a failure, so that `health` recovers without
 * a request. */
static void send_probe(struct power_work *w)
{
	const struct governance *g = power_governance(w);
	const struct reading *reading = governance_newest_reading(g);
	const uint64_t due_ms = governance_probe_due_ms(g);
	const uint64_t now_ms = power_now_ms(w);
	struct power_sponsor *all = &w->sponsor;
	const uint64_t alive_ms = governance_power_status(g)->alive_ms;
	const uint64_t turn_ms = due_ms + power_turn_ms(w);
	/* The probe at a vote's end can be due soon after another probe. */
	const bool is_due = due_ms > 0 && now_ms >= turn_ms &&
			    (now_ms >= all->next_probe_ms ||
			     alive_ms != all->probed_alive_ms);

	if (due_ms > 0 && now_ms < turn_ms)
		mainchain_look_at(w->main, clock_mono_ms() + turn_ms - now_ms);
	if (power_submit_page(w, &all->probe) || !reading ||
	    (!is_due && !w->calls.problem.text[0]) ||
	    power_call_probe(w, now_ms) != ERR_OK || !is_due)
		return;
	all->probed_alive_ms = alive_ms;
	all->next_probe_ms =
		now_ms + governance_param_global(governance_params(g),
						 PARAM_POWER_OUTAGE_MS) /
				 3;
	all->probe = (struct payload_power_page){.kind = PAGE_PROBE,
						 .reading = reading->epoch};
	(void)power_submit_page(w, &all->probe);
}

void power_sponsor_poll(struct power_work *w)
{
	send_entries(w, check_all(w));
	screen(w, SCREEN_KEYS);
	screen(w, SCREEN_WALLETS);
	send_probe(w);
}
