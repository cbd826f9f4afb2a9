#include "bridge/power/confirm.h"

#include "base/arena.h"
#include "base/clock.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"
#include "bridge/power/sites.h"
#include "bridge/power/routes.h"
#include "bridge/power/work.h"
#include "crypto/keyed_uthash.h"

#include <stdlib.h>
#include <string.h>

/* How long confirmed entries wait for the slower ones of their page. */
#define GATHER_MS	1500U
#define GRANTS_A_POLL	16U /* about 2 ms of signature checks */
#define CANDIDATE_CALLS 10U
#define RETRY_MIN_MS	500U
#define RETRY_MAX_MS	30000U

struct page_check {
	uint64_t number;
	uint64_t seen_ms;
	uint64_t again_ms;	 /* for a candidate */
	struct page_bits proven; /* the grant's proof is valid */
	struct page_bits by_key; /* so is its ECDSA signature */
	struct page_bits good, bad;
	uint32_t reading;
	struct page_bits awaited; /* called before the ledger had the power */
	struct evm_address addresses[PAGE_ENTRIES_MAX]; /* of those bits */
	UT_hash_handle hh;
};

/* One pass over the open pages. */
struct pass {
	struct power_work *w;
	unsigned grants; /* that may still be verified */
	const struct power_page *page;
	struct page_check *check;
	struct power_payer payer;
};

static struct page_check *find(const struct power_confirm *all, uint64_t number)
{
	struct page_check *check = NULL;

	HASH_FIND(hh, all->checks, &number, sizeof(number), check);
	return check;
}

static struct page_check *add(struct power_confirm *all, uint64_t number)
{
	struct page_check *check = mem_alloc(sizeof(*check));

	check->number = number;
	check->seen_ms = clock_mono_ms();
	HASH_ADD(hh, all->checks, number, sizeof(number), check);
	return check;
}

static void drop(struct power_confirm *all, struct page_check *check)
{
	HASH_DEL(all->checks, check);
	free(check);
}

void power_confirm_fini(struct power_confirm *confirm)
{
	TABLE_FREE(confirm->checks, free);
}

static void reject(const struct pass *p, uint32_t index, const char *subject)
{
	page_bits_add(&p->check->bad, index);
	power_dispute(p->w, p->page, subject);
}

/* --- Candidates --- */

void power_confirm_candidate(struct power_work *w, uint64_t page,
			     const struct reading_point *point)
{
	const struct pass p = {
		.w = w,
		.page = governance_page(power_governance(w), page),
		.check = find(&w->confirm, page)};
	uint8_t data[CANDIDATE_BYTES_MAX];
	struct writer out;

	if (!p.page || !p.check)
		return;
	p.check->again_ms = clock_mono_ms() +
			    client_interval_ms(w->chain, p.check->seen_ms,
					       RETRY_MIN_MS, RETRY_MAX_MS);
	if (!point)
		return;
	writer_init(&out, data, sizeof(data));
	reading_candidate_write(&out, point);
	if (out.size == p.page->size &&
	    memcmp(data, p.page->data, out.size) == 0)
		page_bits_add(&p.check->good, 0);
	else
		reject(&p, 0, "a reading");
}

static void check_candidate(const struct pass *p)
{
	if (clock_mono_ms() < p->check->again_ms)
		mainchain_look_at(p->w->main, p->check->again_ms);
	else if (!p->w->readings.is_busy &&
		 power_calls_charge(p->w, &p->payer, CANDIDATE_CALLS))
		power_readings_check(p->w, p->page);
}

/* --- Entries --- */

static enum err verify_grant(struct pass *p, uint32_t index,
			     const struct power_entry *entry)
{
	struct hash digest;

	if (!entry->has_grant || page_bits_has(&p->check->proven, index))
		return ERR_OK;
	if (!power_entry_is_renewal(p->w, entry) &&
	    power_check_site(p->w->main->host.config, &entry->grant, NULL)) {
		page_bits_add(&p->check->bad, index);
		return ERR_BAD_GRANT;
	}
	if (p->grants == 0) {
		mainchain_look(p->w->main);
		return ERR_BUSY;
	}
	p->grants--;
	power_grant_digest(&digest, p->w, entry);
	if (!grant_is_proven(&entry->grant, &digest)) {
		reject(p, index, "a grant");
		return ERR_BAD_GRANT;
	}
	page_bits_add(&p->check->proven, index);
	if (grant_is_signed(&entry->grant, &digest, &entry->address))
		page_bits_add(&p->check->by_key, index);
	return ERR_OK;
}

static bool has_power(const struct power_work *w, uint32_t reading,
		      const struct evm_address *address)
{
	const struct holder *holder =
		governance_find_holder(power_governance(w), NULL, address);
	uint64_t unused = 0;

	return holder && holder_power_in(holder, reading, &unused);
}

static void note_call(const struct pass *p, uint32_t index,
		      const struct evm_address *address)
{
	if (has_power(p->w, p->page->reading, address))
		return;
	p->check->reading = p->page->reading;
	p->check->addresses[index] = *address;
	page_bits_add(&p->check->awaited, index);
}

/* A quorum can settle a page before this validator has checked it. Without this
 * refund, the slowest validator would spend its allowance on an honest
 * sponsor's entries, and then stop confirming them. */
static void refund_settled(struct power_work *w, const struct page_check *check)
{
	const struct reading *reading =
		governance_reading(power_governance(w), check->reading);

	for (uint32_t i = 0; reading && i < PAGE_ENTRIES_MAX; i++) {
		if (page_bits_has(&check->awaited, i) &&
		    has_power(w, check->reading, &check->addresses[i]))
			power_call_refund(w, reading, &check->addresses[i]);
	}
}

/* The call is queued first, so that a page needs only one batch. A wallet's
 * refusal is no dispute, because its owners can change between two calls. Nor
 * is a contract's entry without a grant, which an earlier release sponsors. */
static enum err check_entry(struct pass *p, uint32_t index,
			    const struct power_entry *entry)
{
	const struct governance *g = power_governance(p->w);
	const struct reading *reading = governance_reading(g, p->page->reading);
	struct err_text unused;
	uint64_t power = 0;
	bool lacks_grant = false;
	enum err e = governance_check_entry(g, p->page->reading, entry,
					    power_now_ms(p->w), &unused);

	if (!e && entry->has_grant)
		e = power_call_votes(p->w, &power, reading, &entry->address,
				     &p->payer);
	else if (!e)
		e = power_call_holder(p->w, &power, &lacks_grant, reading,
				      &entry->address, &p->payer);
	if (e == ERR_BUSY)
		note_call(p, index, &entry->address);
	if (!e && !reading->is_lost && power != entry->power) {
		reject(p, index, "a holder's voting power");
		return ERR_CHAIN_ANSWER;
	}
	if (!e)
		e = verify_grant(p, index, entry);
	if (e)
		return e;
	if (lacks_grant)
		e = ERR_BAD_GRANT;
	else if (entry->has_grant && !page_bits_has(&p->check->by_key, index))
		e = power_call_wallet(p->w, reading, entry, &p->payer);
	if (e == ERR_BAD_GRANT)
		page_bits_add(&p->check->bad, index);
	if (!e)
		page_bits_add(&p->check->good, index);
	/* Otherwise a sponsor could repeat more settled entries than the cache
	 * keeps, at no cost. */
	if (!e && !power_entry_has_settled(p->w, reading->epoch, entry))
		power_call_refund(p->w, reading, &entry->address);
	return e;
}

static bool is_decided(const struct page_check *check, uint32_t index)
{
	return page_bits_has(&check->good, index) ||
	       page_bits_has(&check->bad, index);
}

/* Returns whether a check is in progress. */
static bool check_entries(struct pass *p, const struct page_bits *open)
{
	bool is_busy = false;
	struct reader in;

	reader_init(&in, p->page->data, p->page->size);
	for (uint32_t i = 0; i < p->page->count; i++) {
		struct power_entry entry;

		power_entry_read(&in, &entry);
		if (page_bits_has(open, i) && !is_decided(p->check, i) &&
		    check_entry(p, i, &entry) == ERR_BUSY)
			is_busy = true;
	}
	return is_busy;
}

/* --- Pages --- */

static void check_probe(const struct pass *p)
{
	const struct governance *g = power_governance(p->w);

	if (p->page->created_ms > governance_power_status(g)->alive_ms &&
	    power_call_probe(p->w, p->page->created_ms) == ERR_OK)
		page_bits_add(&p->check->good, 0);
}

static void check_loss(const struct pass *p)
{
	p->check->good = (struct page_bits){{0}};
	if (power_history_is_lost(p->w, p->page->reading))
		page_bits_add(&p->check->good, 0);
}

static void confirm(const struct pass *p, const struct page_bits *open)
{
	const struct bridge_host *host = &p->w->main->host;
	struct payload payload = {.kind = PAYLOAD_POWER_CONFIRM,
				  .power_confirm.page = p->page->number};
	struct page_bits *bits = &payload.power_confirm.bits;

	for (size_t i = 0; i < sizeof(bits->b); i++)
		bits->b[i] = open->b[i] & p->check->good.b[i];
	/* An included confirmation had other bits, or these would not be open.
	 */
	if (!page_bits_are_empty(bits) &&
	    host->submit(host->context, &payload)) {
		host->forget(host->context, &payload);
		(void)host->submit(host->context, &payload);
	}
}

static void check_page(struct pass *p, const struct page_bits *open)
{
	struct power_confirm *all = &p->w->confirm;
	bool is_busy = false;

	p->check = find(all, p->page->number);
	if (!p->check)
		p->check = add(all, p->page->number);
	p->payer =
		(struct power_payer){.own = &all->allowances[p->page->sponsor],
				     .divisor = p->page->seats};
	if (p->page->kind == PAGE_ENTRIES)
		is_busy = check_entries(p, open);
	else if (p->page->kind == PAGE_LOSS)
		check_loss(p);
	else if (p->page->kind == PAGE_READING && !is_decided(p->check, 0))
		check_candidate(p);
	else if (!is_decided(p->check, 0))
		check_probe(p);
	if (!is_busy || clock_mono_ms() >= p->check->seen_ms + GATHER_MS)
		confirm(p, open);
}

void power_confirm_poll(struct power_work *w)
{
	const struct governance *g = power_governance(w);
	const uint32_t seat = power_seat(w);
	struct pass p = {.w = w, .grants = GRANTS_A_POLL};
	struct page_check *next = w->confirm.checks;

	while (next) {
		struct page_check *check = next;

		next = check->hh.next;
		if (governance_page(g, check->number))
			continue;
		refund_settled(w, check);
		drop(&w->confirm, check);
	}
	for (uint32_t i = 0; governance_page_at(g, i); i++) {
		struct page_bits open;

		p.page = governance_page_at(g, i);
		if (page_unconfirmed(&open, p.page, seat))
			check_page(&p, &open);
	}
}
